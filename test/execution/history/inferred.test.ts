import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Calls } from '../../../src/execution/history/calls.ts';
import { checkCriterion } from '../../../src/execution/history/criteria.ts';
import { checkByInference } from '../../../src/execution/history/inferred.ts';
import type { HistoryOperation, SequentialModel } from '../../../src/execution/history/model.ts';
import { Transitions } from '../../../src/execution/history/transitions.ts';
import { casesOf } from '../../support/tries.ts';
import { bruteForce } from './brute-force.ts';
import { generated, keyed, withBadRead } from './generated.ts';

/** One number, of which nothing is known but how to run it. */
const cell: SequentialModel = {
  initial: () => 0,
  apply(state, operation, args) {
    const [now, [value = 0, next = 0]] = [state as number, args as number[]];
    if (operation === 'Read') return { state, result: now };
    if (operation === 'Swap') return { state: value, result: now };
    if (operation === 'Take') return { state: 0, result: now };
    if (operation === 'Test') return { state: now === value ? next : now, result: now === value };
    if (operation === 'Add') return { state: now + value, result: null };
    if (operation === 'Ping') return { state, result: null };
    return { state: value, result: null };
  },
  stateKey: String,
  resultKey: (_, result) => String(result),
};

const small = fc
  .array(
    fc.record({
      operation: fc.constantFrom('Write', 'Write', 'Read', 'Read', 'Swap', 'Take', 'Test', 'Add', 'Ping'),
      value: fc.integer({ min: 0, max: 4 }),
      next: fc.integer({ min: 0, max: 4 }),
      result: fc.integer({ min: 0, max: 4 }),
      call: fc.integer({ min: 0, max: 14 }),
      length: fc.integer({ min: 0, max: 6 }),
      answered: fc.integer({ min: 0, max: 5 }),
    }),
    { minLength: 1, maxLength: 6 },
  )
  .map((calls) =>
    calls.map(({ operation, value, next, result, call, length, answered }, id): HistoryOperation => {
      const results: Record<string, unknown> = { Read: result, Swap: result, Take: result, Test: result > 2 };
      return {
        id,
        client: id,
        operation,
        key: '',
        args: [value, next],
        call,
        response: answered === 0 ? null : call + length,
        result: results[operation] ?? null,
      };
    }),
  );

const judged = (history: readonly HistoryOperation[]) =>
  checkByInference(new Calls(history, new Transitions(cell, history)), { left: 1_000_000, shouldStop: () => false });

/** Whether the order keeps to time, holds all answered calls, and gives what was observed. */
function isProof(history: readonly HistoryOperation[], placed: readonly { readonly id: number; readonly at: number }[]): boolean {
  const order = [...placed].sort((a, b) => a.at - b.at).map(({ id, at }) => ({ at, operation: history[id] as HistoryOperation }));
  let state = cell.initial();
  for (const { at, operation } of order) {
    if (at < operation.call || at > (operation.response ?? at)) return false;
    const next = cell.apply(state, operation.operation, operation.args);
    if (operation.response !== null && next.result !== operation.result) return false;
    state = next.state;
  }
  return history.every(({ id, response }) => response === null || placed.some((place) => place.id === id));
}

describe('what calls can have done', () => {
  it('decides most small histories of any type, as every permutation does', async () => {
    const counts = { yes: 0, no: 0, open: 0 };
    await fc.assert(
      fc.property(small, (history) => {
        const found = judged(history);
        // An order that its replay contradicts leaves it open.
        if (found === null || (found.verdict === 'yes' && !isProof(history, found.placed))) counts.open++;
        else {
          counts[found.verdict]++;
          expect(found.verdict).toBe(bruteForce('linearizable', history, cell));
        }
      }),
      casesOf(20_000),
    );
    expect(Math.min(counts.yes, counts.no)).toBeGreaterThan(4 * counts.open);
  });

  it('leaves it open where any of many calls may have added to a log: the states would fill the memory', () => {
    const log: SequentialModel = {
      initial: () => '',
      apply: (state, operation, [value]) => (operation === 'Ping' ? { state, result: null } : { state: `${state}${value} `, result: null }),
      stateKey: String,
      resultKey: (_, result) => String(result),
    };
    const history = Array.from({ length: 100 }, (_, id): HistoryOperation => {
      const isPing = id % 2 === 1;
      const response = isPing ? id * 10 + 5 : null;
      return { id, client: id, operation: isPing ? 'Ping' : 'Append', key: '', args: [id], call: id * 10, response, result: null };
    });
    const transitions = new Transitions(log, history);
    expect(checkByInference(new Calls(history, transitions), { left: 1_000_000, shouldStop: () => false })).toBeNull();
    expect(transitions.count).toBeLessThan(1_000);
  });

  const { register: _, ...opaque } = keyed;

  it.each([
    { name: 'reads and writes', swaps: false },
    { name: 'calls that add to the value', swaps: true },
  ])('decides 2,000 calls by 50 clients on one key: $name', ({ swaps }) => {
    const right = generated({ count: 2_000, clients: 50, keys: 1, swaps });
    expect(checkCriterion('linearizable', right, opaque)).toEqual({ verdict: 'yes' });
    const wrong = withBadRead(right, 'stale');
    const result = checkCriterion('linearizable', wrong, opaque);
    // A write and its read, the write that replaced it, and a read that still finds it.
    expect(result.verdict === 'no' && result.offending.map(({ operation }) => operation)).toEqual(['Write', 'Read', 'Write', 'Read']);
  });
});
