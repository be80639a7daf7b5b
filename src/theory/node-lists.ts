import { WeakMemo } from '../base/memo.ts';

/* In a large system, many small deployments look into the same long lists of nodes. */

const longLists = new WeakMemo<readonly number[], ReadonlySet<number>>();

/** A list of nodes as a set, if it is much longer than `size`. */
export function asSetIfLong(nodes: readonly number[], size: number): ReadonlySet<number> | null {
  return nodes.length > 8 * size ? longLists.get(nodes, () => new Set(nodes)) : null;
}

/** Whether a list of nodes includes any of the members. */
export function includesAny(nodes: readonly number[], members: ReadonlySet<number>): boolean {
  const listed = asSetIfLong(nodes, members.size);
  return listed ? [...members].some((node) => listed.has(node)) : nodes.some((node) => members.has(node));
}
