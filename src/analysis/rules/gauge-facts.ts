import { uniqueBy } from '../../base/unique-by.ts';
import type { Fact } from '../../findings/explanation/explanation.ts';
import { endsOf, identifyLink, type LinkId } from '../../language/model/network/link-id.ts';
import { nameLink } from '../../language/model/network/link-names.ts';
import type { System } from '../../language/model/system.ts';
import { nodeNames } from '../../language/model/text/node-names.ts';
import { arcsOf } from '../../theory/paths/arcs.ts';
import type { Gauge, LoadedNetwork } from '../../theory/paths/gauges.ts';
import { findCarried, gaugeAt, measureGauges, roundingError, roundShare } from '../../theory/paths/gauges.ts';
import type { Unrouted } from '../../theory/paths/link-loads.ts';
import type { PathFaults } from '../../theory/paths/paths.ts';

export function explainUnrouted(system: System, { largest, rate: total }: Unrouted): Fact[] {
  if (!largest) return [];
  const [from = '', to = ''] = nodeNames(system, [largest.from, largest.to]);
  return [{ kind: 'no-route', from, to, rate: largest.rate, total, nodes: [from, to] }];
}

/** The load of a gauge, and of all others with the same figures. */
export function explainGauge(system: System, sent: LoadedNetwork, load: Float64Array, gauge: number, limit: number | null): Fact {
  const { kind } = gaugeAt(arcsOf(sent.network, sent.nodeCount), gauge);
  const [offered, capacity] = [roundShare(load[gauge]!), sent.capacity[gauge]!];
  const lines = listGauges(sent, kind, (other) => sent.capacity[other] === capacity && roundShare(load[other]!) === offered);
  const names = lines.map((line) => nameGauge(system, line));
  const links = lines.map(({ from, to }) => nodeNames(system, [from, to]) as [string, string]);
  return { kind: 'link-load', line: kind, names, offered, capacity, limit, ...(kind === 'link' ? { links } : { nodes: names }) };
}

/** What a gauge gains through the cuts. */
export function explainDetour(
  system: System,
  sent: LoadedNetwork,
  load: Float64Array,
  gauge: number,
  { down, cut }: { readonly down: Iterable<number>; readonly cut: readonly LinkId[] },
): Fact[] {
  const rate = cut.length === 0 ? 0 : load[gauge]! - measureGauges(sent, { down })[gauge]!;
  if (rate <= roundingError * load[gauge]!) return [];
  const { from, to } = gaugeAt(arcsOf(sent.network, sent.nodeCount), gauge);
  const ends = new Set(cut.flatMap(endsOf));
  const relays = [...new Set([from, to])].filter((node) => !ends.has(node));
  const via = nodeNames(system, relays);
  return [{ kind: 'detour', failed: cut.map((link) => nameLink(system, link)), rate, via, nodes: via }];
}

export function explainCarried(system: System, sent: LoadedNetwork, gauge: number, faults: PathFaults): Fact[] {
  const carried = findCarried(sent, gauge, faults);
  if (!carried) return [];
  const [from = '', to = ''] = nodeNames(system, [carried.from, carried.to]);
  return [{ kind: 'carried', from, to, rate: roundShare(carried.rate) }];
}

/** The name of its link, or of its node. */
export function nameGauge(system: System, { kind, from, to, copy }: Gauge): string {
  return kind === 'link' ? nameLink(system, identifyLink(from, to, copy)) : system.nodes[from]!.name;
}

/** One direction of each. */
export function listGauges(
  { network, nodeCount, capacity }: LoadedNetwork,
  kind: Gauge['kind'],
  isWanted: (gauge: number) => boolean,
): Gauge[] {
  const arcs = arcsOf(network, nodeCount);
  const lines = [...capacity.keys()].filter(isWanted).map((gauge) => gaugeAt(arcs, gauge));
  return uniqueBy(
    lines.filter((line) => line.kind === kind),
    ({ from, to, copy }) => `${identifyLink(from, to, copy)}`,
  );
}
