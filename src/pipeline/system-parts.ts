import { dropMargins, serviceGraphOf } from '../analysis/needs/service-graph.ts';
import { componentAt, leavesOf, type ServiceGraph } from '../analysis/services/graph.ts';
import type { MapRow } from '../analysis/services/what-if-map.ts';
import { ifDecided } from '../base/work.ts';
import { displayName } from '../language/model/product.ts';
import type { System } from '../language/model/system.ts';

export interface NamedParts {
  readonly graph: ServiceGraph;
  readonly rows: readonly Pick<MapRow, 'component' | 'name' | 'note' | 'nodes'>[];
}

/** The components of a system with their nodes, without any check. Null if its graph is too large. */
export function partsOf(system: System): NamedParts | null {
  const graph = ifDecided(() => dropMargins(serviceGraphOf(system)));
  if (graph === null) return null;
  const rows = graph.components.map(({ kind, name, index, members, needs }, component) => {
    const deployment = kind === 'deployment' ? system.deployments[index] : undefined;
    if (deployment === undefined) {
      const nodes = [...graph.nodes.keys()].filter((node) => graph.nodes[node]?.component === component);
      return { component, name, note: kind === 'external' ? kind : '', nodes };
    }
    // Nodes of a deployment that it needs are drawn in that deployment's box.
    const below = new Set(leavesOf(needs).components.flatMap((other) => componentAt(graph, other).members));
    const own = members.filter((node) => !below.has(node));
    const product = displayName(system.protocols[deployment.protocol]);
    return { component, name, note: product === name ? '' : product, nodes: own.length > 0 ? own : members };
  });
  return { graph, rows };
}
