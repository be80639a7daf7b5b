import { expect, test } from 'vitest';
import { Random } from '../../../src/base/random.ts';
import { AscendingColumn } from '../../../src/tools/explorer/states/columns.ts';
import { PackedState } from '../../../src/tools/explorer/states/packed-state.ts';
import { PairInterner } from '../../../src/tools/explorer/states/pair-interner.ts';
import { StateSet } from '../../../src/tools/explorer/states/state-set.ts';
import { seedFrom } from '../../support/tries.ts';

const numbersBelow = (stream: string) => {
  const random = new Random(seedFrom(1), stream);
  return (limit: number) => random.nextUint32() % limit;
};

/** Adds states to a store, which must tell the new ones from the others and give each of them back. */
function expectStored(layout: { nodeCount: number; head: number }, vectors: readonly Int32Array[]) {
  const store = new StateSet(layout);
  const packed = new PackedState(layout);
  const numbers = new Map<string, number>();
  const wrong = vectors.filter((vector) => {
    packed.pack(vector, vector.length);
    const isNew = !numbers.has(vector.join());
    if (isNew) numbers.set(vector.join(), numbers.size);
    return store.add(packed.words, 0, packed.hash, -1) !== (isNew ? numbers.size - 1 : -1);
  });
  expect(wrong).toEqual([]);
  const lost = vectors.filter((vector) => {
    packed.pack(vector, vector.length);
    const state = store.idOf(packed);
    return state !== numbers.get(vector.join()) || store.vectorOf(state).join() !== vector.join();
  });
  expect(lost).toEqual([]);
  return store;
}

test('states of any integers read as they were, and equal ones are kept once', () => {
  const below = numbersBelow('packed');
  for (let round = 0; round < 60; round++) {
    const nodeCount = 1 + below(8);
    const head = nodeCount + 2 + below(4);
    const any = () => below(2 ** below(round % 2 === 0 ? 32 : 3));
    const vectors = Array.from({ length: 100 }, (_, at) => {
      const messages = Array.from({ length: below(at % 50 === 0 ? 2_000 : 12) }, any).sort((a, b) => a - b);
      return Int32Array.from([...Array.from({ length: head }, any), ...messages]);
    });
    expectStored({ nodeCount, head }, [...vectors, ...vectors]);
  }
});

test('a store keeps its states as its table grows and its blocks fill up', () => {
  const below = numbersBelow('many');
  const vectors = Array.from({ length: 120_000 }, () => {
    const messages = Array.from({ length: below(9) }, () => below(300)).sort((a, b) => a - b);
    return Int32Array.of(below(20), below(5_000), below(2), 0, ...messages);
  });
  expect(expectStored({ nodeCount: 2, head: 4 }, vectors).count).toBeGreaterThan(110_000);
});

test('the table is no larger than the expected states need, and takes more all the same', () => {
  const layout = { nodeCount: 1, head: 3 };
  const [limited, unlimited] = [new StateSet(layout, 850_000), new StateSet(layout)];
  const packed = new PackedState(layout);
  const add = (store: StateSet, state: number) => {
    packed.pack(Int32Array.of(state, 0, 0), 3);
    return store.add(packed.words, 0, packed.hash, -1);
  };
  let wrong = 0;
  for (let state = 0; state < 1_000_000; state++) {
    if (add(limited, state) !== state || add(limited, state >>> 1) !== -1) wrong += 1;
    if (state < 850_000) add(unlimited, state);
    if (state === 849_999) expect(unlimited.bytes - limited.bytes).toBe(12 * 2 ** 20);
  }
  expect(wrong).toBe(0);
});

test('a state may be larger than a block', () => {
  const large = (first: number) => Int32Array.from({ length: 300_000 }, (_, at) => (at === 0 ? first : at * 7_000));
  const small = Array.from({ length: 40 }, (_, at) => Int32Array.of(at, 0, 0));
  expectStored({ nodeCount: 1, head: 3 }, [...small.slice(0, 3), large(1), ...small, large(2), large(1)]);
});

test('pairs get numbers in the order in which they come up', () => {
  const below = numbersBelow('pairs');
  const pairs = new PairInterner();
  const numbers = new Map<string, number>();
  for (let round = 0; round < 10_000; round++) {
    const [first, second] = [below(100) - 10, below(50)];
    if (!numbers.has(`${first} ${second}`)) numbers.set(`${first} ${second}`, numbers.size + 1);
    expect(pairs.intern(first, second)).toBe(numbers.get(`${first} ${second}`));
  }
});

test('a column of ascending numbers gives each of them, in any order', () => {
  const below = numbersBelow('ascending');
  const column = new AscendingColumn();
  const numbers: number[] = [];
  for (let last = 0; numbers.length < 20_000;) {
    last += below(3) === 0 ? below(2 ** below(12)) : 0;
    numbers.push(last);
    column.push(last);
  }
  for (const [at, number] of numbers.entries()) expect(column.get(at)).toBe(number);
  for (let round = 0; round < 2_000; round++) {
    const at = below(numbers.length);
    expect(column.get(at)).toBe(numbers[at]);
  }
  expect(() => column.push(0)).toThrow(RangeError);
});
