import type { Instance, Pointwise } from '../../../compiler/program.ts';
import { Journal, type Journaled } from '../../../compiler/runtime/journal.ts';

/** The position up to which the journal of one node's collection has been read. */
interface Mark {
  journal: Journal | null;
  count: number;
}

/**
 * Finds the keys for which a step may have changed the value of a pointwise property, so that only these keys need
 * checking. It must be called after every step that writes a variable which the property reads.
 */
export class TouchedKeys<Ask> {
  /** By node and collection. */
  private marks: (readonly Mark[] | undefined)[] = [];

  constructor(readonly property: Pointwise<Ask>) {}

  /** Discards the journal positions, after something other than a step has changed the state. */
  forget(): void {
    this.marks = [];
  }

  /** The keys that this step touched, or null if any key may have changed. */
  after(instance: Instance, dirty: number): unknown[] | null {
    const { collections, others } = this.property;
    const marks = this.marks[instance.node] ?? collections.map((): Mark => ({ journal: null, count: 0 }));
    this.marks[instance.node] = marks;
    const keys: unknown[] = [];
    let areAll = (dirty & others) === 0;
    for (let at = 0; at < marks.length; at += 1) {
      const mark = marks[at] as Mark;
      const collection = instance.read(collections[at] as number) as Journaled;
      collection.journal ??= new Journal();
      const { journal } = collection;
      // A different journal means that the variable was assigned a different collection.
      if (journal !== mark.journal || !journal.since(mark.count, keys)) areAll = false;
      mark.journal = journal;
      mark.count = journal.count;
    }
    return areAll ? keys : null;
  }
}
