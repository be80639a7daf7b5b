/** Values that nobody has seen are taken for one another: it must never change a verdict, only the time that it takes. */
import { describe, expect, it } from 'vitest';
import { compileSpecification } from '../../src/compiler/specification.ts';
import { checkLinearizable } from '../../src/execution/history/linearizability.ts';
import type { HistoryOperation, SequentialModel } from '../../src/execution/history/model.ts';
import { systemOf } from '../support/compile-text.ts';
import { seedFrom, tries } from '../support/tries.ts';

const log = 'var all: List<Int> = []  operation Add(x: Int): Int { all += x  reply all.size }';
const read = 'operation Read(i: Int): Int { reply all.get(i, 0) }';

function model(body: string) {
  const system = systemOf(`protocol P { operation Read(i: Int): Int  on op: Read { reply 0 } }\nspecification S { ${body} }`, {
    system: 'system T { node r[3]  run P on r  workload w on r { call Read(i: 1) }  scenario A (duration: 1s) { expect linearizable(S) } }',
  });
  return compileSpecification(system.specifications[0]!, 3);
}

describe('arguments that are only stored and given back', () => {
  const add = { operation: 'Add', args: [7], result: 1 };

  it('are those of a log', () => {
    const s = model(`${log}  ${read}`);
    expect(s.stored(add).map(({ at }) => at)).toEqual([0]);
    expect([s.shows('Add'), s.shows('Read')]).toEqual([false, true]);
  });

  it.each([
    { look: 'asks whether it is there', more: 'operation Has(x: Int): Bool { reply x in all }' },
    { look: 'adds them up', more: 'operation Sum(): Int { reply all.sum }' },
    { look: 'compares one', more: 'operation Is(i: Int): Bool { reply all.get(i, 0) == 3 }' },
    { look: 'answers by one', more: 'operation At(i: Int): Int { reply all.get(all.get(i, 0), 0) }' },
    { look: 'removes one', more: 'operation Drop() { all = all.drop(1)  reply }' },
    { look: 'gives the whole list', more: 'operation All(): List<Int> { reply all }' },
    { look: 'calls a function', more: 'fun first(): Int { return all[0] }  operation First(): Int { reply first() }' },
  ])('are none where another operation $look', ({ more }) => {
    expect(model(`${log}  ${read}  ${more}`).stored(add)).toEqual([]);
  });

  it('are none where the operation itself looks at them', () => {
    expect(
      model(`var all: List<Int> = []  operation Add(x: Int): Int { if x > 3 { all += x }  reply all.size }  ${read}`).stored(add),
    ).toEqual([]);
  });

  it('are not those that an operation never mentions', () => {
    const counts = model(`var count = 0  operation Add(x: Int): Int { count += 1  reply count }  operation Read(i: Int): Int { reply i }`);
    expect([counts.stored(add), counts.unused('Add'), counts.unused('Read')]).toEqual([[], [0], []]);
    expect(
      model(
        'var kept: Map<Int, Int> = {}  operation Add(x: Int): Int { kept[x] = 1  reply 0 }  operation Read(i: Int): Int { reply 0 }',
      ).unused('Add'),
    ).toEqual([]);
  });

  it('make no difference to the verdict', () => {
    const known = model(`${log}  ${read}`) as SequentialModel;
    const plain: SequentialModel = {
      initial: () => known.initial(),
      apply: (state, operation, args) => known.apply(state, operation, args),
      stateKey: (state) => known.stateKey(state),
      resultKey: (operation, result) => known.resultKey(operation, result),
    };
    let seed = seedFrom(1);
    const below = (n: number): number => {
      seed = (seed * 48271) % 2147483647;
      return seed % n;
    };
    const verdicts = { yes: 0, no: 0, unknown: 0 };
    const rounds = tries(3000);
    for (let round = 0; round < rounds; round++) {
      const history = Array.from({ length: 3 + below(5) }, (_, id): HistoryOperation => {
        const adds = below(3) > 0;
        const call = below(12) * 10 + id;
        return {
          id,
          client: id,
          operation: adds ? 'Add' : 'Read',
          key: '',
          args: [adds ? 1 + below(4) : below(3)],
          call,
          response: below(3) === 0 ? null : call + 1 + below(60),
          result: adds ? 1 + below(4) : below(5),
        };
      });
      const { verdict } = checkLinearizable(history, known);
      expect({ history, verdict }).toEqual({ history, verdict: checkLinearizable(history, plain).verdict });
      verdicts[verdict]++;
    }
    expect(Math.min(verdicts.yes, verdicts.no)).toBeGreaterThan(rounds / 15);
  });
});
