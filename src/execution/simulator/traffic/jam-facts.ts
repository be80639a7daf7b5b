import { foldNodeNames, listNodeNames } from '../../../analysis/services/chain-facts.ts';
import { componentAt, type ServiceGraph } from '../../../analysis/services/graph.ts';
import type { Hop } from '../../../analysis/services/traffic/hops.ts';
import { nameHop } from '../../../analysis/services/traffic/jam-facts.ts';
import type { Fact } from '../../../findings/explanation/explanation.ts';
import type { Requests } from './requests.ts';

/** If the last fact is a jam whose workers spend most of their time waiting for one need, adds that. */
export function addHeldWorkers(
  graph: ServiceGraph,
  { journeys: { queues }, epochs }: Requests,
  service: number,
  facts: readonly Fact[],
): readonly Fact[] {
  const jam = facts.at(-1);
  if (jam?.kind !== 'pile-up') return facts;
  const pools = [...queues].flatMap(([node, { held }]) =>
    held && jam.nodes?.includes(graph.nodes[node]?.name ?? '') ? { node, held } : [],
  );
  const busy = pools.reduce((sum, { held }) => sum + held.busy, 0);
  const waits = pools.flatMap(({ held }) => Array.from(held.waits, ([hop, time]) => ({ awaited: nameHop(graph, hop), time })));
  const byNeed = [...Map.groupBy(waits, ({ awaited }) => awaited.join()).values()];
  const awaited = byNeed.find((same) => 2 * same.reduce((sum, { time }) => sum + time, 0) > busy)?.[0]?.awaited;
  if (!awaited?.length) return facts;
  const nodes = pools.map(({ node }) => node).sort((a, b) => a - b);
  const workers = pools.reduce((sum, { held }) => sum + held.count, 0);
  const reaches = (component: number, isWanted: (hop: Hop) => boolean): boolean =>
    listReached(epochs.flatMap(({ hops }) => hops.get(component) ?? [])).some(isWanted);
  const isAwaited = (hop: Hop): boolean => nameHop(graph, hop).some((name) => awaited.includes(name));
  const isPool = (hop: Hop): boolean => hop.kind === 'station' && hop.nodes.some((node) => nodes.includes(node));
  const called = new Set(graph.traffic?.sources.map(({ component }) => component));
  const names = [...called]
    .filter((each) => reaches(each, isPool) && reaches(each, isAwaited))
    .map((each) => componentAt(graph, each).name);
  const { name } = componentAt(graph, service);
  const isBystander = names.length > 0 && !awaited.includes(name) && reaches(service, isPool) && !reaches(service, isAwaited);
  const shared: Fact[] = isBystander ? [{ kind: 'shared-workers', name, names, awaited }] : [];
  return [
    ...facts,
    ...shared,
    { kind: 'held-workers', names: foldNodeNames(graph, nodes), nodes: listNodeNames(graph, nodes), workers, awaited },
  ];
}

function listReached(hops: readonly Hop[]): Hop[] {
  const reached = new Set(hops);
  for (const hop of reached) {
    if (hop.kind === 'external') continue;
    for (const next of hop.kind === 'station' ? hop.behind.flat() : hop.hops) reached.add(next);
  }
  return [...reached];
}
