import type { System } from './system.ts';

type Nodes = Pick<System, 'nodes' | 'groups'>;

/** Whether a node stands for something that is no machine, such as a ledger, and so has no faults of its own. */
export function isVirtual({ nodes, groups }: Nodes, node: number): boolean {
  return groups[nodes[node]?.group ?? -1]?.attributes.virtual === true;
}

export function withoutVirtual(system: Nodes, nodes: readonly number[]): readonly number[] {
  return nodes.some((node) => isVirtual(system, node)) ? nodes.filter((node) => !isVirtual(system, node)) : nodes;
}
