import { getOrInsert } from '../../../base/get-or-insert.ts';
import type { ValueTree } from '../../../base/value-tree.ts';

/** Gives equal values the same index. */
export class InternedTrees {
  readonly all: ValueTree[] = [];
  /** The size of all values as JSON. */
  characters = 0;
  private readonly indexes = new Map<string, number>();

  indexOf(tree: ValueTree, text: string = JSON.stringify(tree)): number {
    return getOrInsert(this.indexes, text, () => {
      this.characters += text.length;
      return this.all.push(tree) - 1;
    });
  }
}
