import { getOrInsert } from '../../../base/get-or-insert.ts';
import type { Fact } from '../../../findings/explanation/explanation.ts';
import { noTrigger } from '../../../findings/explanation/trigger.ts';
import type { Finding } from '../../../findings/finding.ts';
import { tell } from '../../../findings/words/findings.ts';
import type { Service } from '../../../language/model/service.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import { noDamage } from '../../../theory/paths/failures.ts';
import { Paths } from '../../../theory/paths/paths.ts';
import type { Engine } from '../../engine/index.ts';
import { explainCarriers } from '../../harms/carriers.ts';
import { foldNodeNames } from '../../services/chain-facts.ts';
import { calmOf } from '../../services/traffic/calm.ts';
import type { Hop, Station } from '../../services/traffic/hops.ts';
import { entranceOf } from '../../services/traffic/latency.ts';

/** Some nodes have no route to the nodes that they call, or back. */
interface UnroutedCall {
  readonly from: readonly number[];
  readonly to: readonly number[];
}

/** DS3912. The first nodes of a service make its later calls, and a host between them doesn't pass those on. */
export function findUnroutedCall(engine: Engine, service: Service): Finding | null {
  const { system, graph } = engine;
  if (system.network.complete || !graph.traffic?.sources.some(({ component }) => component === service.index)) return null;
  if (engine.assess(service.index, null).stop) return null;
  const call = new CallSearch(new Paths(system.network, system.nodes.length)).find(
    calmOf(graph).warm.hops.of(service.index) ?? [],
    [],
    false,
  );
  if (call === null) return null;
  const { from, to } = call;
  const missing: Fact = {
    kind: 'no-path',
    from: foldNodeNames(graph, from),
    to: foldNodeNames(graph, to),
    nodes: nodeNames(system, [...from, ...to]),
  };
  const subject = { kind: 'service', name: service.name } as const;
  return {
    code: 'DS3912',
    severity: 'error',
    span: service.nameSpan,
    service: service.name,
    ...tell({
      subject,
      outcome: { kind: 'unrouted-calls' },
      trigger: noTrigger,
      facts: [missing, ...explainCarriers(system, noDamage, [from, to])],
    }),
    help: 'Link these nodes, or move the item into a service whose first need is the nodes that call it.',
    replay: { faults: [], faultModel: null, measure: { kind: 'load', subject, metric: 'success', predicted: null, goal: 1 } },
  };
}

class CallSearch {
  private readonly searched = new Map<readonly Hop[], Set<string>>();

  constructor(private readonly paths: Paths) {}

  /** @param callers empty for clients, which have a goal of their own. */
  find(hops: readonly Hop[], callers: readonly number[], isPreferred: boolean): UnroutedCall | null {
    const searched = getOrInsert(this.searched, hops, () => new Set<string>());
    if (searched.size === searched.add(`${callers} ${isPreferred}`).size) return null;
    const inside = entranceOf(hops)?.nodes ?? callers;
    for (const [at, hop] of hops.entries()) {
      const found = this.findAt(hop, at === 0 ? callers : inside, isPreferred);
      if (found) return found;
    }
    return null;
  }

  private findAt(hop: Hop, callers: readonly number[], isPreferred: boolean): UnroutedCall | null {
    if (hop.kind === 'external') return null;
    if (hop.kind === 'station') return this.findAtStation(hop, callers, isPreferred);
    if (hop.kind === 'service') return this.find(hop.hops, callers, isPreferred);
    // The request goes on once such a call has timed out.
    if (hop.isOptional && hop.hops.every((inner) => inner.kind === 'calls' && inner.limits?.timeout)) return null;
    const ofCache = hop.cache && this.findAtStation(hop.cache.station, callers, true);
    return ofCache ?? this.find(hop.hops, callers, isPreferred || hop.isPreferred === true);
  }

  /** Requests avoid a node that can't reach its needs, but not one that can't reach a preferred item or a cache. */
  private findAtStation({ pool, nodes, behind }: Station, callers: readonly number[], countsEach: boolean): UnroutedCall | null {
    const { paths } = this;
    const called = pool.routing === 'one' ? nodes.slice(0, 1) : nodes;
    const listUnreached = (from: number): number[] => called.filter((to) => !paths.reaches(from, to) || !paths.reaches(to, from));
    const isStuck = (from: number): boolean => listUnreached(from).length >= (pool.routing === 'any' || !countsEach ? called.length : 1);
    const stuck = called.length === 0 ? [] : callers.filter(isStuck);
    const [first] = stuck;
    if (first !== undefined && (countsEach || stuck.length === callers.length)) {
      const to = listUnreached(first);
      return { from: stuck.filter((from) => `${listUnreached(from)}` === `${to}`), to };
    }
    for (const hops of new Set(behind)) {
      const found = this.find(
        hops,
        nodes.filter((_, at) => behind[at] === hops),
        false,
      );
      if (found) return found;
    }
    return null;
  }
}
