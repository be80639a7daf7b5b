import type { SyntaxPlace } from '../syntax.ts';

/** A node of the tree as the parser sees it. Its place stands under the property that Langium's types have for it. */
export interface Node {
  $container: Node | undefined;
  $containerProperty: string | undefined;
  $containerIndex: number | undefined;
  $cstNode: SyntaxPlace;
  [property: string]: unknown;
}

/** The child, which now knows its parent. */
export function adopted(parent: Node, property: string, child: Node): Node {
  child.$container = parent;
  child.$containerProperty = property;
  return child;
}

/** One of the parent's lists with a child at its end. */
export function appended(parent: Node, property: string, list: Node[], child: Node): Node[] {
  adopted(parent, property, child).$containerIndex = list.length;
  // Most lists keep one item, and the first `push` makes room for seventeen.
  if (list.length === 0) return [child];
  list.push(child);
  return list;
}
