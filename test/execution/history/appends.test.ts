import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Random } from '../../../src/base/random.ts';
import { compileSpecification } from '../../../src/compiler/specification.ts';
import { checkCriterion } from '../../../src/execution/history/criteria.ts';
import type { HistoryOperation, SequentialModel } from '../../../src/execution/history/model.ts';
import { systemOf } from '../../support/compile-text.ts';
import { casesOf } from '../../support/tries.ts';
import { bruteForce } from './brute-force.ts';

/** A value that is read, set and appended to. */
const specification = `
protocol P { operation Read(): String  on op: Read { reply "" } }
specification Text {
  var text = "start"
  operation Read(): String { reply text }
  operation Set(value: String) { text = value }
  operation Append(value: String) { text = text + "," + value }
}`;
const model = compileSpecification(
  systemOf(specification, {
    system: 'system T { node r[3]  run P on r  workload w on r { call Read() }  scenario A (duration: 1s) { expect linearizable(Text) } }',
  }).specifications[0]!,
  3,
) as SequentialModel;

/** A history on a real value, each call taking effect at one moment. */
function history(count: number, clients: number, seed: number): HistoryOperation[] {
  const random = new Random(seed, 'appends');
  const free = Array.from({ length: clients }, () => 0);
  const calls = Array.from({ length: count }, (_, id) => {
    const client = id % clients;
    const call = (free[client] as number) + random.nextFloat();
    const effect = call + random.nextFloat();
    const response = effect + random.nextFloat();
    free[client] = response + 0.01;
    const kind = random.nextFloat();
    const operation = kind < 0.5 ? 'Read' : kind < 0.53 ? 'Set' : 'Append';
    return { id, client, key: '', operation, args: operation === 'Read' ? [] : [`${id}`], call, effect, response, result: null as unknown };
  });
  let text = 'start';
  for (const call of [...calls].sort((a, b) => a.effect - b.effect)) {
    if (call.operation === 'Read') call.result = text;
    else text = call.operation === 'Set' ? `${call.args[0]}` : `${text},${call.args[0]}`;
  }
  return calls;
}

describe('values that are appended to', () => {
  const small = fc.array(
    fc.record({
      operation: fc.constantFrom('Read', 'Read', 'Set', 'Append'),
      value: fc.constantFrom('a', 'b'),
      result: fc.constantFrom('start', 'start,a', 'start,b', 'a', 'a,b', 'b,a', 'a,a,b', 'start,a,b', ''),
      client: fc.nat(2),
      length: fc.integer({ min: 1, max: 5 }),
      answered: fc.nat(4),
    }),
    { minLength: 2, maxLength: 6 },
  );

  it('are judged as by trying all orders', async () => {
    const seen = new Set<string>();
    await fc.assert(
      fc.property(small, (items) => {
        const free = [0, 1, 2];
        const operations = items.map(({ operation, value, result, client, length, answered }, id): HistoryOperation => {
          const call = free[client] as number;
          free[client] = call + 3 * length;
          const reads = operation === 'Read';
          return {
            id,
            client,
            key: '',
            operation,
            args: reads ? [] : [value],
            call,
            response: answered > 0 ? call + 3 * length - 1 : null,
            result: reads && answered > 0 ? result : null,
          };
        });
        for (const criterion of ['linearizable', 'sequential', 'serializable'] as const) {
          const { verdict } = checkCriterion(criterion, operations, model);
          expect(verdict).toBe(bruteForce(criterion, operations, model));
          seen.add(`${criterion} ${verdict}`);
        }
      }),
      { ...casesOf(3000), seed: 5 },
    );
    expect(seen.size).toBe(6);
  });

  it('are decided though many clients append at once', () => {
    expect(checkCriterion('linearizable', history(1000, 20, 3), model, { maxStates: 100_000 }).verdict).toBe('yes');
    const right = history(200, 8, 3);
    const reads = right.filter(({ operation }) => operation === 'Read');
    const late = reads[Math.floor(reads.length * 0.9)] as HistoryOperation;
    const wrong = right.map((call) => (call === late ? { ...call, result: `${call.result},never` } : call));
    expect(checkCriterion('linearizable', wrong, model, { maxStates: 100_000 })).toMatchObject({
      verdict: 'no',
      offending: [{ id: late.id }],
    });
  });

  it('show a part that is wrong by itself, whatever the rest did', () => {
    const call = (id: number, operation: string, text: string, at: number): HistoryOperation => {
      const reads = operation === 'Read';
      return { id, client: id, key: '', operation, args: reads ? [] : [text], call: at, response: at + 1, result: reads ? text : null };
    };
    const refused = checkCriterion(
      'linearizable',
      [call(0, 'Set', 'a', 0), call(1, 'Append', 'b', 2), call(2, 'Read', 'a,b', 4), call(3, 'Append', 'c', 6), call(4, 'Read', 'a,b', 8)],
      model,
    );
    if (refused.verdict !== 'no') throw new Error(refused.verdict);
    const { offending } = refused;
    expect(offending.map(({ id }) => id)).toEqual([0, 3, 4]);
  });
});
