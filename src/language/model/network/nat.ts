import type { System } from '../system.ts';

export function isBehindNat({ groups, nodes }: Pick<System, 'groups' | 'nodes'>, node: number): boolean {
  return groups[nodes[node]?.group ?? -1]?.attributes.nat === true;
}
