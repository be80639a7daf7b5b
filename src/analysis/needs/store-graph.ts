import { isDomain } from '../../language/model/domains.ts';
import type { Dependencies, Need, Store } from '../../language/model/service.ts';
import { isSameStore, type StoreFault } from '../../language/model/service.ts';
import type { Deployment, System, Zone } from '../../language/model/system.ts';
import { withUsedDeployments } from '../facts/pauses.ts';
import type { Component, Condition, Copy, Restore, ServiceGraph, Sites } from '../services/graph.ts';
import { componentAt } from '../services/graph.ts';
import { listProviderRebuilds } from './provider-rebuilds.ts';

/** The stores that have a copy, are a copy, or can fail as a whole. */
export function storesOf({ standbys = [], backups = [], rebuilds = [], zones }: System): Store[] {
  return [
    ...standbys.flatMap(({ original, copy }) => [original, copy]),
    ...backups.map(({ original }) => original),
    ...rebuilds.map(({ group }): Store => ({ kind: 'group', group })),
    ...zones.filter(({ fault }) => fault).flatMap(({ fault }) => fault?.store ?? []),
  ];
}

export function componentOfStore({ services }: System, { components }: ServiceGraph, store: Store): number {
  if (store.kind === 'service') return store.service;
  if (store.kind === 'deployment') return services.length + store.deployment;
  return components.findIndex(({ kind, name }) => kind === 'group' && name === store.group);
}

/** Adds the standbys, backups and rebuilds to a graph, and the domains that act on components directly. */
export function withStores(system: System, graph: ServiceGraph, conditions: (needs: readonly Need[]) => Condition[]): ServiceGraph {
  const { standbys = [], backups = [], rebuilds = [], services } = system;
  const placed = services.flatMap(({ index, external }): Store | [] =>
    external?.place === undefined ? [] : { kind: 'service', service: index },
  );
  const managed = listProviderRebuilds(system);
  const stores = [...storesOf(system), ...placed, ...managed.map(({ store }) => store)];
  if (stores.length === 0) return graph;
  const groups = new Map(graph.components.flatMap(({ kind, name }, at) => (kind === 'group' ? [[name, at]] : [])));
  const indexOf = (store: Store): number =>
    store.kind === 'group' ? (groups.get(store.group) ?? -1) : componentOfStore(system, graph, store);
  const needsOf = (store: Store, own: readonly Need[]): Pick<Restore, 'needs' | 'lastingNeeds'> => {
    const blocks = dependenciesOfNewNodes(system, store);
    const lastingNeeds = conditions(blocks.flatMap(({ needs, leaderNeeds = [] }) => [...needs, ...leaderNeeds]));
    return { lastingNeeds, needs: [...conditions(own), ...lastingNeeds, ...conditions(blocks.flatMap(({ startsAfter }) => startsAfter))] };
  };
  const sites = new Map(stores.map((store) => [indexOf(store), sitesOfStore(system, store)]));
  const components = graph.components.map((each, at): Component => (sites.get(at)?.[0]?.length ? { ...each, sites: sites.get(at) } : each));
  const regions = system.zones.filter((zone) => zone.parent < 0 && !isDomain(zone));
  const targets = regions.length === 0 ? [[]] : regions.flatMap(({ index }) => sitesOfPlace(system, index));
  const copies: Copy[] = [
    ...standbys.map(({ original, copy, lag, failover }): Copy => {
      const component = indexOf(copy);
      return {
        kind: 'standby',
        name: componentAt(graph, component).name,
        original: indexOf(original),
        component,
        time: failover,
        loss: lag,
      };
    }),
    ...backups.map(
      ({ name, original, place, every, restore, needs }): Copy => ({
        kind: 'backup',
        name,
        original: indexOf(original),
        sites: sitesOfPlace(system, place),
        targets,
        ...needsOf(original, needs),
        time: restore,
        loss: every,
      }),
    ),
    ...rebuilds.map(
      ({ group, place, takes }): Copy => ({
        kind: 'rebuild',
        name: group,
        original: indexOf({ kind: 'group', group }),
        sites: [[]],
        targets: place === null ? targets : sitesOfPlace(system, place),
        ...needsOf({ kind: 'group', group }, []),
        time: takes,
        loss: 0,
      }),
    ),
    ...managed.map(({ store, takes }): Copy => {
      const original = indexOf(store);
      // The provider's storage can be in any zone, so this only helps while none of them has failed.
      const intact = [system.zones.flatMap(({ fault, index }) => (!fault || affects(system, fault, store) ? index : []))];
      const { name } = componentAt(graph, original);
      return { kind: 'rebuild', name, original, sites: intact, targets: intact, ...needsOf(store, []), time: takes, loss: 0 };
    }),
  ];
  return { ...graph, components, ...(copies.length > 0 && { copies }) };
}

/** The new nodes have the declared dependencies of those that they replace, including the nodes of the deployments that a product uses. */
function dependenciesOfNewNodes(system: System, store: Store): Dependencies[] {
  const { dependencies, deployments, nodes, groups } = system;
  if (store.kind !== 'deployment') return dependencies.filter(({ of }) => isSameStore(of, store));
  const started = withUsedDeployments(system, [deployments[store.deployment] as Deployment]);
  const names = new Set(started.flatMap(({ members }) => members.map((node) => groups[nodes[node]?.group ?? -1]?.name)));
  return dependencies.filter(({ of }) =>
    of.kind === 'group' ? names.has(of.group) : started.some(({ index }) => index === of.deployment),
  );
}

function sitesOfStore(system: System, store: Store): Sites {
  const place = store.kind === 'service' ? system.services[store.service]?.external?.place : undefined;
  const own = system.zones.flatMap(({ fault, index }) => (fault && affects(system, fault, store) ? index : []));
  return (place === undefined ? [[]] : sitesOfPlace(system, place)).map((site) => [...site, ...own]);
}

/** A standby copies the damage of its original. */
function affects(system: System, fault: StoreFault, store: Store): boolean {
  if (isSameStore(fault.store, store)) return true;
  const standby = system.standbys?.find(({ copy }) => isSameStore(copy, store));
  return fault.kind === 'corruption' && standby !== undefined && affects(system, fault, standby.original);
}

/** Each innermost zone of a place, with the zones and domains around it. */
function sitesOfPlace(system: System, place: number): Sites {
  const { zones } = system;
  const { fault, covers = [] } = zones[place] as Zone;
  if (fault) return sitesOfStore(system, fault.store);
  const around = zones.flatMap(({ index, covers }) => (covers?.includes(place) ? index : []));
  const covered = covers.filter((zone) => !isDomain(zones[zone]) && !covers.includes(zones[zone]?.parent ?? -1));
  const inner = [...covered, ...zones.flatMap(({ index, parent }) => (parent === place ? index : []))];
  if (inner.length > 0) return inner.flatMap((zone) => sitesOfPlace(system, zone));
  const site: number[] = [];
  for (let zone = place; zone >= 0; zone = zones[zone]?.parent ?? -1) site.push(zone);
  return [[...site, ...around]];
}
