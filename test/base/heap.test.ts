import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { Heap } from '../../src/base/heap.ts';
import { casesOf } from '../support/tries.ts';

it('behaves like a sorted list', async () => {
  const steps = fc.array(fc.tuple(fc.constantFrom('push', 'push', 'push', 'pop', 'replace'), fc.nat(30)), { size: 'large' });
  await fc.assert(
    fc.property(steps, (all) => {
      const heap = new Heap<number>((a, b) => a < b);
      const sorted: number[] = [];
      for (const [step, item] of all) {
        if (step === 'pop') expect(heap.pop()).toBe(sorted.shift());
        else {
          if (step === 'replace' && sorted.shift() !== undefined) heap.replaceTop(item);
          else heap.push(item);
          sorted.push(item);
          sorted.sort((a, b) => a - b);
        }
        expect(heap.peek()).toBe(sorted[0]);
      }
    }),
    casesOf(200),
  );
});
