import { WeakMemo } from '../../../base/memo.ts';
import { once } from '../../../base/once.ts';
import type { ServiceGraph } from '../graph.ts';
import { lastingIncident } from '../timeline/incident.ts';
import { wholeScopeOf } from '../timeline/scope.ts';
import { State, View } from '../timeline/state.ts';
import { type Hop, Hops } from './hops.ts';
import { Retries } from './retries.ts';
import { visitsOf } from './visits.ts';

/** Where requests go while nothing fails, with warm and with empty caches. */
export interface Calm {
  readonly graph: ServiceGraph;
  readonly warm: Routes;
  readonly cold: Routes;
  /** The nodes of the caches that get no request, such as those of a standby. They are empty when they are first used. */
  idleCaches(): readonly number[];
}

export interface Routes {
  readonly hops: Hops;
  readonly retries: Retries;
}

const known = new WeakMemo<ServiceGraph, Calm>();

export function calmOf(graph: ServiceGraph): Calm {
  return known.get(graph, () => {
    const state = new State(wholeScopeOf(graph), lastingIncident({}), () => false);
    const view = new View(state, 'serving');
    const { sources = [], caches = [] } = graph.traffic ?? {};
    const routesOf = (hops: Hops): Routes => ({ hops, retries: new Retries(graph, sources, ({ component }) => hops.of(component)) });
    const warm = routesOf(new Hops(state, view, new Set()));
    const idleCaches = once(() => {
      const used = new Set(sources.flatMap(({ component }) => cachesOn(graph, warm.hops.of(component) ?? [])));
      return [...caches].filter((node) => !used.has(node));
    });
    return { graph, warm, cold: routesOf(new Hops(state, view, { has: () => true })), idleCaches };
  });
}

/** The nodes of the caches along these hops, also those that are down. */
export function cachesOn(graph: ServiceGraph, hops: readonly Hop[]): number[] {
  const pools = [...visitsOf(graph, hops).values()].map(({ station }) => station.pool);
  return [...new Set(pools.flatMap(({ routing, nodes }) => (routing === 'cache' ? nodes : [])))];
}
