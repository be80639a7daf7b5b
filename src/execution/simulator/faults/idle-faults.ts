import type { PlainAction } from '../../../language/model/builtins/fault-actions.ts';
import { targetedLinks } from '../../../language/model/fault-targets.ts';
import type { FaultAction } from '../../../language/model/scenario.ts';
import { spanKey } from '../../../language/model/span-key.ts';
import type { Kernel } from '../kernel.ts';

/** When each node last did something that a fault can change, in ns, or -1. */
export class Exposures {
  readonly readWallClock: Float64Array;
  readonly readAnyClock: Float64Array;
  /** A pause has held back one of its messages, timers or handlers. */
  readonly waited: Float64Array;

  constructor(nodes: number) {
    this.readWallClock = new Float64Array(nodes).fill(-1);
    this.readAnyClock = new Float64Array(nodes).fill(-1);
    this.waited = new Float64Array(nodes).fill(-1);
  }
}

/**
 * The span keys of the scenario's lines whose faults had nothing to act on in this run. A line such as `chaos` is idle only if
 * all of its faults were.
 */
export function idleFaults(kernel: Kernel, applied: readonly FaultAction[]): string[] {
  const idle = new Set(applied.map(({ span }) => spanKey(span)));
  for (const fault of applied) if (idle.has(spanKey(fault.span)) && hasActed(kernel, fault)) idle.delete(spanKey(fault.span));
  return [...idle];
}

function hasActed(kernel: Kernel, { action, at }: FaultAction): boolean {
  const { system, hosts, exposures, effective } = kernel;
  const hostsOf = (node: number): Kernel['hosts'] => hosts.filter(({ instances }) => instances[node] !== undefined);
  const isSince = (times: Float64Array, node: number): boolean => (times[node] as number) >= at;
  const hasTimers = (node: number): boolean => hostsOf(node).some(({ timersPerCopy }) => timersPerCopy > 0);
  switch (action.kind) {
    case 'crash':
    case 'outage': {
      const nodes = action.kind === 'crash' ? action.nodes : (system.zones[action.zone]?.nodes ?? []);
      return mattersBeyondProtocols(kernel, nodes) || nodes.some((node) => hostsOf(node).length > 0);
    }
    case 'pause':
      return mattersBeyondProtocols(kernel, action.nodes) || action.nodes.some((node) => isSince(exposures.waited, node));
    case 'skew':
      return action.nodes.some((node) => isSince(exposures.readWallClock, node));
    case 'drift':
      return action.nodes.some((node) => isSince(exposures.readAnyClock, node) || hasTimers(node));
    default:
      return !actsOnMessages(action) || effective.has(action);
  }
}

/** Whether services, dependencies, relayed messages or calls can depend on these nodes. */
function mattersBeyondProtocols({ system, scenario, services, links }: Kernel, nodes: readonly number[]): boolean {
  if (services !== null || system.services.length + system.dependencies.length > 0 || !links.complete) return true;
  const callers = [...scenario.calls, ...(scenario.workloads === 'all' ? system.workloads : [])];
  return callers.some(({ clients }) => clients.some((client) => nodes.includes(client)));
}

/** Whether a fault changes only the messages that it meets. Such a fault adds itself to `Kernel.effective` when it meets one. */
function actsOnMessages(action: PlainAction): boolean {
  if (action.kind === 'slow') return targetedLinks(action) !== null;
  return ['byzantine', 'partition', 'isolate', 'cut', 'loss', 'duplicate', 'reorder', 'delay', 'hold'].includes(action.kind);
}
