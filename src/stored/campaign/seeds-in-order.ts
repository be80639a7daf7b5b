import { Heap } from '../../base/heap.ts';
import type { StoredBlock } from './campaign-record.ts';
import type { SeedBlock } from './seed-block.ts';

/** The position of a seed in a loaded block. */
export interface SeedPosition {
  readonly block: SeedBlock;
  at: number;
}

/**
 * A k-way merge that yields the seeds of possibly overlapping blocks in ascending order. A block is loaded only while
 * the merge is within its range, so memory holds one block for consecutive seeds, or one per file for shards. The
 * yielded object is reused, so it is valid only until the next iteration.
 */
export function* seedsInOrder(blocks: readonly StoredBlock[], open: (block: StoredBlock) => SeedBlock): Generator<SeedPosition> {
  const waiting = blocks.toSorted((a, b) => b.first - a.first);
  const heap = new Heap<SeedPosition>((a, b) => seedOf(a) < seedOf(b));
  for (;;) {
    const least = heap.peek();
    const next = waiting.at(-1);
    if (next && (!least || next.first <= seedOf(least))) {
      heap.push({ block: open(waiting.pop() as StoredBlock), at: 0 });
      continue;
    }
    if (!least) return;
    yield least;
    least.at += 1;
    if (least.at === least.block.length) heap.pop();
    else heap.replaceTop(least);
  }
}

const seedOf = ({ block, at }: SeedPosition): number => block.seeds[at] as number;
