import type { Work } from '../../../base/work.ts';
import type { Handler, ProtocolCode } from '../../../language/model/code.ts';
import { deploymentEnvironment } from '../../../language/model/environment.ts';
import type { Environment } from '../../../language/model/evaluate/evaluate.ts';
import type { Deployment, System } from '../../../language/model/system.ts';
import type { Workload, WorkloadCall } from '../../../language/model/workload.ts';
import { tryEvaluate } from '../../facts/expressions.ts';
import { roleNodes } from '../../fixes/timer-fixes.ts';
import { expressionsReached } from '../lint/reached.ts';
import type { Hop } from './chain-code.ts';
import { hopTimes, leastRoundTrip, movedByRetries, soonest } from './chain-times.ts';

/** A party that retries on the path of a call: the client (if `hop` is null) or a waiting node. */
export interface RetryLayer {
  readonly hop: Hop | null;
  /** The most requests for one call that leave this layer while the client waits. */
  readonly requests: number;
  /** The shortest time between two requests, in nanoseconds. */
  readonly shortest: number;
}

export interface Amplification {
  /** The layers that retry, the client first. */
  readonly layers: readonly RetryLayer[];
  /** Whether some layer retries each retry of the previous layer separately. Retries that only add up are harmless. */
  readonly multiplies: boolean;
  /** How long the client waits for all attempts together, in nanoseconds. */
  readonly total: number;
}

/**
 * The number of requests that one call can turn into, along the worst chain of waits. Null if the call has no timeout,
 * if no node waits on its path, or if a layer's behavior is unknown. Throws `OutOfWork`.
 */
export function amplificationOf(system: System, workload: Workload, call: WorkloadCall, work: Work): Amplification | null {
  const deployment = system.deployments[call.deployment];
  const protocol = deployment && system.protocols[deployment.protocol];
  if (deployment === undefined || protocol === undefined || call.timeout === null) return null;
  const { timeout, retries, targets } = call;
  const chain = hopTimes(system, deployment, call.operation, work);
  if (chain === null || chain.length === 0) return null;
  const total = timeout * (retries + 1);
  const trip = leastRoundTrip(system, workload.clients, call.targets, work);
  const client: Amplification = {
    layers: retries > 0 ? [{ hop: null, requests: retries + 1, shortest: timeout }] : [],
    multiplies: false,
    total,
  };
  const found = new Map<Hop | null, Amplification>([[null, client]]);
  for (const times of chain) {
    const { hop, shortest } = times;
    const before = found.get(hop.outer) ?? client;
    const limit = turnsOf(system, deployment, protocol, hop);
    if (limit === null) return null;
    const pause = soonest(system, deployment, shortest);
    const more = (since: number): number => Math.min(limit, Math.max(0, Math.floor((total - trip - since) / pause)));
    if (more(0) === 0 || movedByRetries(system, deployment, workload.clients, call, times, work)) {
      found.set(hop, before);
      continue;
    }
    const asked = before.layers.at(-1)?.requests ?? 1;
    // A node that merges duplicate requests retries them only once, however often they arrive.
    const nodes = hop.by.trigger.kind === 'operation' ? targets.length : roleNodes(deployment, hop.by.role).length;
    const apart = hop.merges ? Math.min(asked, nodes) : asked;
    let requests = asked;
    // The client's attempts are sequential, so later ones have less time left.
    for (let k = 0; k < apart && k < maxCounted; k++) requests += more(hop.outer === null ? k * timeout : 0);
    const layers = [...before.layers, { hop, requests, shortest }];
    found.set(hop, { layers, multiplies: before.multiplies || apart > 1, total });
  }
  return [...found.values()].reduce((most, each) => (last(each) > last(most) ? each : most), client);
}

/** Counting more requests than this for one call would add no information. */
const maxCounted = 100_000;

function last({ layers }: Amplification): number {
  return layers.at(-1)?.requests ?? 1;
}

/** The maximum number of retries of a wait, or null if its retry counter isn't understood. */
function turnsOf(system: System, deployment: Deployment, protocol: ProtocolCode, hop: Hop): number | null {
  if (hop.again === 'never') return 0;
  return hop.again === 'once' ? 1 : countedTurns(protocol, hop.timeout, deploymentEnvironment(system, deployment));
}

/**
 * How often a timeout repeats at most, by a counter that it compares with a number (`if tries < 3`). Infinity if it compares
 * none, null if the number is unknown.
 */
function countedTurns(protocol: ProtocolCode, timeout: Handler, environment: Environment): number | null {
  let limit = Number.NEGATIVE_INFINITY;
  for (const part of expressionsReached(protocol, timeout.body)) {
    if (part.kind !== 'binary' || !comparisons.has(part.operator) || part.left.type.kind !== 'Int') continue;
    const bound = [part.left, part.right].map((side) => tryEvaluate(side, environment)).find((side) => typeof side === 'number');
    if (bound === undefined) return null;
    // A comparison with zero, such as `tries > 0` or `queue.size == 0`, isn't a retry limit.
    if (bound > 0) limit = Math.max(limit, part.operator === '<=' || part.operator === '>' ? bound + 1 : bound);
  }
  return limit === Number.NEGATIVE_INFINITY ? Number.POSITIVE_INFINITY : limit;
}

const comparisons: ReadonlySet<string> = new Set(['<', '<=', '>', '>=', '==', '!=']);
