import { type Copy, componentAt, type ServiceGraph } from './graph.ts';
import { nodesOfGroup } from './stores.ts';

/* The nodes between which a partition has to run to keep the writes of a store from its copy. */

/** For an external service, they are those of its place. */
export function listStoreNodes(graph: ServiceGraph, store: number): readonly number[] {
  const { kind, members, sites = [] } = componentAt(graph, store);
  if (kind === 'deployment') return members;
  return kind === 'group' ? nodesOfGroup(graph, store) : listNodesAt(graph, sites);
}

/** Empty if the copy has no nodes apart from those of its original. */
export function listCopyNodes(graph: ServiceGraph, copy: Copy): number[] {
  const own = new Set(listStoreNodes(graph, copy.original));
  return (copy.kind === 'standby' ? listStoreNodes(graph, copy.component) : listNodesAt(graph, copy.sites)).filter(
    (node) => !own.has(node),
  );
}

function listNodesAt({ domains }: ServiceGraph, sites: readonly (readonly number[])[]): number[] {
  return [...new Set(sites.flatMap(([zone = -1]) => domains[zone]?.nodes ?? []))];
}
