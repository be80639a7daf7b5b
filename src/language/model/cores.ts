import type { System } from './system.ts';

/** Undefined if the node states none. */
export function findCores({ groups, nodes }: Pick<System, 'groups' | 'nodes'>, node: number): number | undefined {
  return groups[nodes[node]?.group ?? -1]?.attributes.cores ?? undefined;
}

/** The value of `cores` in a protocol. As in runs, a member that states none has one. */
export function countCores(members: readonly number[], coresOf: (node: number) => number | undefined): number {
  const stated = members.map(coresOf);
  if (stated.every((cores) => cores === undefined)) return 0;
  return stated.reduce<number>((fewest, cores) => Math.min(fewest, cores ?? 1), Infinity);
}
