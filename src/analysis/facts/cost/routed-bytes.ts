import { accessOf } from '../../../language/model/network/access.ts';
import type { Network, System } from '../../../language/model/system.ts';
import { arcsOf } from '../../../theory/paths/arcs.ts';
import type { Gauge, LoadedNetwork } from '../../../theory/paths/gauges.ts';
import { gaugeAt, listCapacities, measureGauges } from '../../../theory/paths/gauges.ts';
import type { Flow } from '../../../theory/paths/link-loads.ts';
import type { PathFaults } from '../../../theory/paths/paths.ts';
import { type Line, lineAt } from './lines.ts';
import type { PathTable } from './path-table.ts';

/** Bytes per second by the number of a line. */
export type ByteRates = ReadonlyMap<number, number>;

export interface LineLoad extends Gauge {
  /** Bits per second. */
  readonly bandwidth: number;
  readonly utilisation: number;
  /** The utilization caused by each call, and by background traffic. */
  readonly shares: readonly number[];
  readonly background: number;
}

type LineRate = Required<Line> & { readonly rate: number };

/** The network of a system, with what some causes send over it. */
export class RoutedBytes {
  private readonly network: Network;
  private readonly capacity: Float64Array;
  private readonly causes: readonly (readonly LineRate[])[];

  /** @param causes the last of them includes the `traffic` lines. */
  constructor(
    private readonly system: System,
    private readonly ways: PathTable,
    causes: readonly ByteRates[],
    private readonly down: Uint8Array,
  ) {
    this.causes = causes.map((rates) => Array.from(rates, ([line, bytes]) => addRate(lineAt(line, ways.nodeCount), 8 * bytes)));
    this.network = system.network.complete ? listUsedLinks(system, causes) : system.network;
    this.capacity = listCapacities(this.network, accessOf(system));
  }

  /** The lines that have a bandwidth and carry anything, the busiest first. */
  measure(faults: PathFaults): LineLoad[] {
    const parts = this.causes.map((_, cause) => this.select(cause));
    const rates = parts.map((part) => measureGauges(part, faults));
    const { network, nodeCount, capacity } = parts[0]!;
    const arcs = arcsOf(network, nodeCount);
    const loads: LineLoad[] = [];
    capacity.forEach((bandwidth, gauge) => {
      if (bandwidth === Infinity || rates.every((rate) => rate[gauge]! <= 0)) return;
      const shares = rates.map((rate) => Math.max(0, rate[gauge]!) / bandwidth);
      const background = shares.pop() as number;
      const total = shares.reduce((sum, share) => sum + share, background);
      loads.push({ bandwidth, shares, background, utilisation: total, ...gaugeAt(arcs, gauge) });
    });
    return loads.sort((a, b) => b.utilisation - a.utilisation || a.from - b.from || a.to - b.to);
  }

  /** What one cause sends, or all of them. */
  select(cause?: number): LoadedNetwork {
    const { system, network, capacity, causes } = this;
    const { nodeCount, layers } = this.ways;
    const rates = cause === undefined ? causes.flat() : causes[cause]!;
    const pairs = rates.filter(({ kind, to, rate }) => kind === 'link' && rate > 0 && !this.down[to]);
    const flows = Array.from(
      Map.groupBy(pairs, ({ layer }) => layer),
      ([layer, own]): Flow => ({
        ...listEnds(own),
        rate: new Float64Array(own.map(({ rate }) => rate)),
        hosts: layer === 0 ? network.hosts : layers[layer]!.hosts,
      }),
    );
    if (system.demands && (cause === undefined || cause === causes.length - 1)) flows.push({ ...system.demands, hosts: network.hosts });
    // A node's own bytes on its uplink and downlink are counted more exactly than its pairs, which they replace.
    const extra = new Float64Array(capacity.length);
    const first = { uplink: extra.length - 2 * nodeCount, downlink: extra.length - nodeCount };
    for (const { kind, to, rate } of rates) if (kind !== 'link') extra[first[kind] + to]! += rate;
    for (const { from, to, rate } of pairs) {
      extra[first.uplink + from]! -= rate;
      extra[first.downlink + to]! -= rate;
    }
    return { network, nodeCount, flows, capacity, extra };
  }
}

/** A spread would give objects that are several times slower to read. */
function addRate({ kind, from, to, layer }: Required<Line>, rate: number): LineRate {
  return { kind, from, to, layer, rate };
}

/** The links of a full mesh that carry anything. Nothing takes a detour there. */
function listUsedLinks({ network, nodes }: System, causes: readonly ByteRates[]): Network {
  const lines = Array.from(new Set(causes.flatMap((rates) => [...rates.keys()])), (line) => lineAt(line, nodes.length));
  const { from, to } = listEnds(lines.filter(({ kind }) => kind === 'link'));
  const arcs = arcsOf(network, nodes.length);
  const linkClass = from.map((node, row) => arcs.classOf(node, to[row]!));
  const [directed, hosts] = [new Uint8Array(from.length).fill(1), new Uint8Array(nodes.length).fill(1)];
  return { ...network, complete: false, from, to, linkClass, directed, hosts };
}

function listEnds(pairs: readonly Line[]): Pick<Flow, 'from' | 'to'> {
  return { from: new Int32Array(pairs.map(({ from }) => from)), to: new Int32Array(pairs.map(({ to }) => to)) };
}
