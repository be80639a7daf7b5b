/** How many more nodes may fail, and which. */
export interface Margin {
  readonly faults: number;
  canFail(node: number): boolean;
}

/** A part of a threshold that holds until one of its nodes fails. */
export interface HeldPart {
  readonly nodes: readonly number[];
  readonly weight: number;
}

/**
 * The nodes without which the allowed faults can't take more than `spare` weight from these parts. A fault takes at most the parts
 * that name its node, so the nodes of the most parts are listed until the next few together fall short.
 */
export function listCriticalNodes(parts: readonly HeldPart[], spare: number, { faults, canFail }: Margin): number[] {
  const damages = new Map<number, number>();
  for (const { nodes, weight } of parts) {
    for (const node of new Set(nodes)) if (canFail(node)) damages.set(node, (damages.get(node) ?? 0) + weight);
  }
  const ranked = [...damages].sort((a, b) => b[1] - a[1]);
  const damageAt = (rank: number): number => ranked[rank]?.[1] ?? 0;
  let worst = ranked.slice(0, faults).reduce((sum, [, damage]) => sum + damage, 0);
  let listed = 0;
  for (; worst > spare && listed < ranked.length; listed++) worst += damageAt(listed + faults) - damageAt(listed);
  return ranked.slice(0, listed).map(([node]) => node);
}
