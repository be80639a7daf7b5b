import type { Fact } from '../../findings/explanation/explanation.ts';
import type { Source } from '../services/graph.ts';
import { componentAt, leavesOf } from '../services/graph.ts';
import { linesOf, reliedOnBy } from '../services/stores.ts';
import type { Timeline } from '../services/timeline/timeline.ts';
import { jamsOf } from '../services/traffic/congestion.ts';
import { explainJam } from '../services/traffic/jam-facts.ts';
import { isLayered } from '../services/traffic/pools.ts';
import type { Jam } from '../services/traffic/queues.ts';
import { findSuccess } from '../services/traffic/timeouts.ts';

/** What keeps the service, or something that it relies on, congested at the end. */
export function findLastingCongestion({ scope: { graph }, moments, jams }: Timeline, service: number): Jam | Source | undefined {
  const reliedOn = reliedOnBy(graph, [service]);
  const nodes = new Set(leavesOf([...reliedOn].flatMap((each) => linesOf(graph, each))).nodes);
  const jam = jams.find(({ to, station }) => to === Infinity && station.pool.nodes.some((node) => nodes.has(node)));
  return jam ?? moments.at(-1)?.late.find(({ component }) => reliedOn.has(component));
}

export function explainCongestion(timeline: Timeline, service: number): Fact[] {
  const { graph } = timeline.scope;
  const found = findLastingCongestion(timeline, service);
  if (found === undefined) return [];
  if ('station' in found) return [explainJam(graph, found)];
  return [{ kind: 'timeouts', name: componentAt(graph, found.component).name, share: null, timeout: found.timeout }];
}

/** What slowness, waiting workers or limits do to the requests of a service. */
export function explainWaiting({ scope: { graph }, incident, moments, jams }: Timeline, service: number): Fact | null {
  if (!incident.slowness && !isLayered(graph)) return null;
  const overloads = jamsOf(graph, moments, jams, service).filter(({ cause }) => cause.kind === 'overload');
  // Workers that wait for a jam are only its consequence, and come first on the way.
  const root = overloads.findLast(({ from }) => from === overloads[0]?.from);
  if (root) return explainJam(graph, root);
  for (const { late, hops } of moments) {
    const source = late.find(({ component }) => component === service);
    if (source === undefined) continue;
    const share = 1 - findSuccess(graph, hops.get(service) ?? [], source);
    return { kind: 'timeouts', name: componentAt(graph, service).name, share, timeout: null };
  }
  return null;
}
