import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { NodeHistory } from '../../../src/apps/panel/stage/state/node-history.ts';
import { summarize } from '../../../src/apps/panel/stage/state/value-words.ts';
import { EventKind } from '../../../src/execution/simulator/trace/trace.ts';
import { readRecords, rebuildValues, runToSave } from '../../output/report/saved-runs.ts';
import { casesOf } from '../../support/tries.ts';

function run(steps: readonly string[], seconds: number, keepsValues = true, show = '') {
  const text = `protocol P {
    record Entry(id: Int, items: List<Int>)
    var list: List<Int> = []
    var entries: List<Entry> = [Entry(0, [])]
    var numbers: Set<Int> = {}
    var table: Map<Int, List<Int>> = {}
    var maybe: List<Int>? = none
    var t = 0
    ${show}
    timer tick every 1s
    on timeout tick { t += 1  ${steps.map((step, at) => `if t mod ${steps.length} == ${at} { ${step} }`).join('\n')} }
  }
  system S { node a  run P on a  scenario R (duration: ${seconds}s, seeds: 1) { } }`;
  return runToSave(text, keepsValues);
}

const edits = [
  'list += [t mod 3]',
  'list = [t mod 2] + list',
  'list = list.filter(x => x != t mod 3)',
  'if not list.is_empty { list[t mod list.size] = 7 }',
  'list = (0..list.size - 1).map(i => list[list.size - 1 - i])',
  'entries[0].items += [t]',
  'entries = [Entry(t, [])] + entries.filter(e => e.id mod 2 == 0 and e.id > t - 4)',
  'numbers += t * 5 mod 7',
  'numbers -= t mod 7',
  'table[t * 3 mod 5] = [t]',
  'if t mod 5 in table { table[t mod 5] += [1] }',
  'table -= t mod 5',
  'maybe = if t mod 3 == 0 then none else list',
];

const shownValues = ['list', 'entries', 'entries.map(e => e.items)', 'numbers', 'table', 'table[1]', 'maybe', 'list[t]', '[list, list]'];
const shown = fc.constantFrom(...shownValues);
const showLine = fc.tuple(shown, shown).map(([label, decided]) => `show label: ${label}, decided: ${decided}, leader: t in numbers`);

test('the changes give the values that the rows of the trace have, at any time, and change no digest', async () => {
  const step = fc.array(fc.constantFrom(...edits), { minLength: 1, maxLength: 4 }).map((some) => some.join('\n'));
  await fc.assert(
    fc.property(fc.array(step, { minLength: 1, maxLength: 4 }), showLine, (steps, show) => {
      const { trace, digest, save } = run(steps, 9, true, show);
      const file = save();
      expect(trace!.annex!.shown!.lines).toHaveLength(3);
      expect(digest).toBe(run(steps, 9, false).digest);
      const history = new NodeHistory(trace!.annex!.values!, 0);
      for (const second of [8, 3, 4, 9, 0, 1, 6]) {
        const written = new Map<string, string>();
        trace!.kind.forEach((kind, row) => {
          if (kind === EventKind.state && trace!.time[row]! <= second * 1e9)
            written.set(trace!.names[trace!.name[row]!]!, trace!.details[trace!.detail[row]!]!);
        });
        const saved = rebuildValues(file, second * 1e9);
        for (const { name, value } of history.at(second * 1000).variables) {
          expect(saved.get(name), name).toEqual(value);
          if (!written.get(name)!.endsWith('…')) expect(summarize(value, Infinity), name).toBe(written.get(name));
        }
        expect(history.at(second * 1000).variables).toHaveLength(6);
      }
    }),
    casesOf(600),
  );
});

test('a long log is kept whole, with one row for each new item', () => {
  const table = run(['list += [t]'], 1000).trace!.annex!.values!;
  const { variables, changedMs } = new NodeHistory(table, 0).at(900_500);
  expect(changedMs).toBe(900_000);
  expect(variables[0]).toMatchObject({ value: { items: { length: 900, 899: '900' } }, before: { items: { length: 899 } } });
  expect(table.time.length).toBeLessThan(2020);
});

test('a trace that is saved in parts has the same changes', () => {
  const { trace, save, stream } = run(['if t mod 50 == 0 { list += [t] }  maybe = none  table[t mod 2] = [t]'], 6000);
  const file = stream();
  expect(trace!.length).toBeGreaterThan(16_384);
  expect(JSON.stringify(readRecords(file, 'values'))).toBe(JSON.stringify(readRecords(save(), 'values')));
  expect(rebuildValues(file, Infinity).get('list')).toMatchObject({ items: { 0: '50', 118: '5950' } });
});
