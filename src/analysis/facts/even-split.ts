import type { System } from '../../language/model/system.ts';

/** Members with about half of the weight, and at least one. A fork is likeliest between them and the rest. */
export function takeHalf({ nodes }: Pick<System, 'nodes'>, members: readonly number[]): number[] {
  const weightOf = (node: number): number => nodes[node]?.weight ?? 1;
  let missing = members.reduce((sum, node) => sum + weightOf(node), 0) / 2;
  const half: number[] = [];
  for (const node of members.toSorted((a, b) => weightOf(b) - weightOf(a))) {
    if (half.length > 0 && weightOf(node) >= 2 * missing) continue;
    half.push(node);
    missing -= weightOf(node);
  }
  return half.sort((a, b) => a - b);
}
