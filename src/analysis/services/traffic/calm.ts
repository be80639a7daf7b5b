import { WeakMemo } from '../../../base/memo.ts';
import { once } from '../../../base/once.ts';
import { strongComponents } from '../../../base/strong-components.ts';
import { componentsIn, type GraphNode, type ServiceGraph, type Source } from '../graph.ts';
import { linesOf } from '../stores.ts';
import { lastingIncident } from '../timeline/incident.ts';
import { graphIndexOf, wholeScopeOf } from '../timeline/scope.ts';
import { State, View } from '../timeline/state.ts';
import { listCachedCalls } from './flows.ts';
import { type Hop, Hops } from './hops.ts';
import { entranceOf } from './latency.ts';
import { LoadedHops } from './layers.ts';
import { isLayered } from './pools.ts';
import { Retries } from './retries.ts';

/** Where requests go while nothing fails, with warm and with empty caches. */
export interface Calm {
  readonly graph: ServiceGraph;
  readonly warm: Routes;
  readonly cold: Routes;
  /** The nodes of the caches that get no request, such as those of a standby. They are empty when they are first used. */
  idleCaches(): readonly number[];
}

export interface Routes {
  readonly hops: LoadedHops;
  readonly retries: Retries;
}

const known = new WeakMemo<ServiceGraph, Calm>();

export function calmOf(graph: ServiceGraph): Calm {
  return known.get(graph, () => {
    const state = new State(wholeScopeOf(graph), lastingIncident({}), () => false);
    const view = new View(state, 'serving');
    const { sources = [], caches = [] } = graph.traffic ?? {};
    const order = sortCalleesFirst(graph);
    const routesOf = (routes: Hops): Routes => {
      // Starting from its first service, a long chain of calls would overflow the stack.
      for (const component of order) routes.of(component);
      const hops = new LoadedHops(state, routes);
      return { hops, retries: new Retries(graph, sources, ({ component }) => hops.of(component)) };
    };
    const warm = routesOf(new Hops(state, view, new Set()));
    const idleCaches = once(() => {
      const used = new Set(sources.flatMap(({ component }) => cachesOn(graph, warm.hops.of(component) ?? [])));
      return [...caches].filter((node) => !used.has(node));
    });
    return { graph, warm, cold: routesOf(new Hops(state, view, { has: () => true })), idleCaches };
  });
}

/** Leaves out the components that lead to a cycle, whose hops depend on where a request enters it. */
function sortCalleesFirst(graph: ServiceGraph): ReadonlySet<number> {
  const callees = graphIndexOf(graph).needed.map((needed, at) => [...needed, ...componentsIn(graph, linesOf(graph, at))]);
  const sorted = new Set<number>();
  for (const [component = -1] of strongComponents(callees.keys(), (each) => callees[each] ?? [])) {
    if (callees[component]?.every((callee) => sorted.has(callee))) sorted.add(component);
  }
  return sorted;
}

/** The nodes of the caches along these hops, also those that are down. */
export function cachesOn(graph: ServiceGraph, hops: readonly Hop[]): number[] {
  const calls = graph.traffic?.caches.length ? listCachedCalls(hops) : [];
  return [...new Set(calls.flatMap(({ cache }) => cache?.station.pool.nodes ?? []))];
}

/** The node whose queue the requests of a source wait in during an outage, if that can matter. */
export function findFirstNode(graph: ServiceGraph, { component }: Source): GraphNode | undefined {
  const entrance = isLayered(graph) ? entranceOf(calmOf(graph).warm.hops.of(component) ?? []) : null;
  return entrance ? graph.nodes[entrance.nodes[0] ?? -1] : undefined;
}
