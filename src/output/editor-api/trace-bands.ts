// Extracts the lasting faults of a trace as bands, each with a start and an end time.

import type { FaultReach } from '../../execution/simulator/trace/annex.ts';
import { EventKind, type Trace } from '../../execution/simulator/trace/trace.ts';
import type { Slowdown } from '../../execution/simulator/traffic/slowdowns.ts';
import { type BandKind, type FaultActionName, faultActionWords, isFaultAction } from '../../language/model/builtins/fault-actions.ts';
import type { BandView, TopologyView } from './view-model.ts';

interface OpenBand extends Omit<BandView, 'toMs'> {
  /** An id that the fault's start and end events share, or -1. */
  readonly link: number;
  /** Whether a global heal ends the fault. It is undefined for faults that don't affect links. */
  readonly heals?: boolean;
}

/** The kind of band for a fault action. Unknown actions, as in a trace from another version, are drawn as `slow`. */
function bandOf(action: string): BandKind {
  return (isFaultAction(action) ? faultActionWords[action].band : undefined) ?? 'slow';
}

/** Node faults that are ended by an empty event of the same kind, each with its action and a function that labels it. */
const ofNodes = new Map<number, readonly [FaultActionName, (text: string) => string]>([
  [EventKind.byzantine, ['byzantine', (behavior) => `Byzantine: ${behavior}`]],
  [EventKind.pause, ['pause', () => 'paused']],
  [EventKind.drift, ['drift', (rate) => `clock ${rate}`]],
  [EventKind.omit, ['omission', (share) => `loses ${share}`]],
  [EventKind.slow, ['slow', (factor) => `slow ${factor}`]],
]);

/** Nearly all rows are of these kinds. */
const usual: ReadonlySet<number> = new Set([EventKind.send, EventKind.deliver, EventKind.state, EventKind.timeout]);

/** A fault without an end event lasts until the end of the run. */
export function bandsOf(
  trace: Trace,
  topology: TopologyView,
  durationMs: number,
  externals: readonly Slowdown[] = [],
): readonly BandView[] {
  const bands: BandView[] = externals.map((slowdown) => toBand(slowdown, durationMs));
  let begun: OpenBand[] = [];
  const everyNode = topology.nodes.map((_, node) => node);
  const reaches = new Map(trace.annex?.faults.map((reach) => [reach.id, reach]));
  const end = (toMs: number, ends: (fault: OpenBand) => boolean): void => {
    for (const { link: _, heals: __, ...fault } of begun.filter(ends)) bands.push({ ...fault, toMs });
    begun = begun.filter((fault) => !ends(fault));
  };

  for (let event = 0; event < trace.length; event += 1) {
    const kind = trace.kind[event] as number;
    if (usual.has(kind)) continue;
    const node = trace.node[event] as number;
    const link = trace.link[event] as number;
    const fromMs = (trace.time[event] as number) / 1e6;
    const name = trace.names[trace.name[event] as number] ?? '';
    const detail = trace.details[trace.detail[event] as number] ?? '';
    const nodeName = trace.nodes[node] ?? '';
    switch (kind) {
      case EventKind.crash:
        // The outage's band already shows that the zone's nodes are down.
        if (begun.some((fault) => fault.kind === 'outage' && fault.nodes.includes(node))) break;
        begun.push({ kind: 'crash', label: `${nodeName} crashed`, fromMs, nodes: [node], link });
        break;
      case EventKind.recover:
        end(fromMs, (fault) => fault.kind === 'crash' && fault.nodes[0] === node);
        break;
      case EventKind.outage:
        begun.push({ kind: 'outage', label: `outage of ${name}`, fromMs, nodes: nodesIn(topology, name), link, domain: name });
        break;
      case EventKind.outageEnd:
        end(fromMs, (fault) => fault.kind === 'outage' && fault.link === link);
        break;
      case EventKind.partition:
        begun.push({
          kind: 'partition',
          label: `partition ${detail}`.trim(),
          fromMs,
          nodes: everyNode,
          link,
          heals: true,
          reach: reaches.get(link),
        });
        break;
      case EventKind.heal:
        // A heal without an id ends every partition.
        end(fromMs, (fault) => (link < 0 ? fault.heals === true : fault.kind === 'partition' && fault.link === link));
        break;
      case EventKind.links: {
        const reach = reaches.get(link);
        const band = {
          kind: bandOf(name),
          label: `${name} ${detail}`,
          fromMs,
          nodes: nodesReached(reach),
          link,
          reach,
          action: name,
        };
        begun.push({ ...band, heals: name === 'cut' });
        break;
      }
      case EventKind.linksEnd:
        end(fromMs, (fault) => fault.heals !== undefined && fault.link === link);
        break;
      default: {
        const [action, label] = ofNodes.get(kind) ?? [];
        if (!action || !label) break;
        const band = bandOf(action);
        end(fromMs, (fault) => fault.kind === band && fault.heals === undefined && fault.nodes[0] === node);
        if (name || detail) begun.push({ kind: band, label: `${nodeName} ${label(detail || name)}`, fromMs, nodes: [node], link });
      }
    }
  }
  end(durationMs, () => true);
  return bands.sort((a, b) => a.fromMs - b.fromMs);
}

function toBand({ nodes: [name], from, to, factor }: Slowdown, durationMs: number): BandView {
  const period = { fromMs: from / 1e6, toMs: Math.min(durationMs, to / 1e6) };
  return { kind: 'slow', label: `${name} is ${factor} times slower`, ...period, nodes: [], external: `${name}` };
}

function nodesReached(reach: FaultReach | undefined): readonly number[] {
  if (reach?.kind === 'links') return [...new Set([...reach.from, ...reach.to])].sort((a, b) => a - b);
  return reach?.kind === 'nodes' ? reach.nodes : [];
}

/** The nodes of a zone, including those of nested zones. */
function nodesIn(topology: TopologyView, zoneName: string): readonly number[] {
  const domain = topology.domains?.find(({ name }) => name === zoneName);
  if (domain) return domain.nodes;
  const outer = topology.zones.findIndex(({ name }) => name === zoneName);
  const within = (zone: number): boolean => zone >= 0 && (zone === outer || within(topology.zones[zone]?.parent ?? -1));
  return topology.nodes.flatMap(({ zone }, node) => (within(zone) ? [node] : []));
}
