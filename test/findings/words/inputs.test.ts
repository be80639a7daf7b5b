import { expect, test } from 'vitest';
import { LineIndex } from '../../../src/base/source.ts';
import { withEdits } from '../../../src/findings/edits.ts';
import { diffFix } from '../../../src/findings/fix-diff.ts';
import { briefFindings, foldRepeats } from '../../../src/output/report/brief-findings.ts';
import { listOwnLabels } from '../../../src/output/report/finding-text.ts';
import { linesOf } from '../../pipeline/diff/compare.ts';
import { checkedFile } from '../../support/library.ts';
import { factsOf } from '../../support/told.ts';
import { readProse } from './rules.ts';

const check = (name: string) => checkedFile(`test/findings/words/inputs/${name}.dsys`);

test.each([
  ['chain', { kind: 'too-few', left: 4, total: 7, needed: 5, part: 'largest' }, ['link ring', 'crash 2']],
  ['overlay', { kind: 'connected-share', share: 1138 / 1800, limit: 0.95 }, ['link scale_free', 'crash 200']],
  ['flood', { kind: 'too-far', names: ['peer[0]', 'peer[7]'], distance: 7 }, ['link line', '3']],
  ['pbft', { kind: 'overlap', sizes: [4, 4], shared: 2 }, ['byzantine 2']],
  ['votes', { kind: 'delay', delay: 1e8 }, ['100ms']],
  ['shop', { kind: 'too-few', names: ['etcd'], left: 1, total: 3, needed: 2 }, ['[a, a, b]', 'outage 1']],
  ['rto', { kind: 'too-lossy', store: 'db', loses: 30e9, limit: 0 }, ['standby', 'standby', 'outage 1']],
  ['load', { kind: 'overload', offered: 240, capacity: 200 }, ['[a, b, c]', 'outage any']],
] as const)('%s is one error, with the numbers that decide and labels on its lines', (name, fact, lines) => {
  const { findings, text } = check(name);
  const errors = briefFindings(findings).filter(({ severity }) => severity === 'error');
  expect(errors).toHaveLength(1);
  expect(factsOf(errors[0], fact.kind)).toMatchObject([fact]);
  expect(listOwnLabels(errors[0]!).map(({ span }) => text.slice(span.start, span.end))).toEqual(
    lines.map((line) => expect.stringContaining(line)),
  );
});

test('no fixed sentence is false for its case', () => {
  const [fiber, news] = check('cut').findings;
  expect(readProse(fiber!, '').join()).not.toMatch(/failed nodes/i);
  expect([news?.why, ...readProse(news!, '')].join()).not.toContain('ttl');
  expect(readProse(check('flood').findings[0]!, '').join()).not.toMatch(/after faults/i);
});

test.each(['chain', 'flood', 'shop', 'cut'].flatMap((name) => ['\n', '\r\n'].map((ending) => [name, ending])))(
  'the diff of each fix for %s leads to the fixed text, with the line ending %j',
  (name, ending) => {
    const { findings, text, uri } = checkedFile('diff.dsys', check(name!).text.replaceAll('\n', ending!));
    const fixes = findings.flatMap(({ fixes = [] }) => fixes);
    expect(fixes).not.toEqual([]);
    for (const fix of fixes) {
      const diff = diffFix(fix, uri, new LineIndex(text));
      const lines = text.split(ending!).filter((_, at) => !diff.some(({ sign, line }) => sign === '-' && line === at + 1));
      for (const added of diff.filter(({ sign }) => sign === '+')) lines.splice(added.line - 1, 0, added.text);
      expect(lines).toEqual(withEdits(text, fix.edits).split(/\r?\n/));
    }
  },
);

test('after three harms with one cause, the others are only listed', () => {
  const system = (at: number) => `system S${at} {\n node db\n faults One { crash 1 of db }\n service Shop { needs db }\n}\n`;
  const { shown, folded } = foldRepeats(checkedFile('many.dsys', [1, 2, 3, 4, 5].map(system).join('')).findings);
  expect([shown.length, folded.map(({ length }) => length)]).toEqual([3, [2]]);
});

test.each([
  [250, ''],
  [150, 'requires utilization <= 60%'],
])('alternatives that could share %d calls a second get that advice, and it helps', (rate, goal) => {
  const write = (need: string) => `system S {
    node a[2] (capacity: 100/s)
    node b[2] (capacity: 100/s)
    faults One { crash 1 of a + b }
    service Buy {
      needs ${need}
      ${goal}
    }
    workload fans { call Buy with (rate: ${rate}/s, timeout: 1s) }
  }`;
  const errorsOf = (need: string) => checkedFile('or.dsys', write(need)).findings.filter(({ severity }) => severity === 'error');
  expect(errorsOf('serving(a) or serving(b)')[0]?.help).toContain('`serving(a + b)`');
  expect(errorsOf('serving(a + b)')).toEqual([]);
});

test('a fix for load meets the goal, instead of leaving it unchecked', () => {
  const text = `system Store {
  node web[2] (workers: 4, cpu: exponential(15ms))
  external Tax (latency: exponential(80ms))
  faults Slow { slow 1 of Tax with (factor: 10, for: 1min) }
  workload a { call Browse with (rate: 20/s, timeout: 2s) }
  workload b { call Cart with (rate: 15/s, timeout: 2s) }
  service Browse { needs serving(web)
    requires success >= 99.9% }
  service Cart { needs serving(web), Tax }
}`;
  const fix = checkedFile('slow.dsys', text).findings.find(({ code }) => code === 'DS3907')!.fixes![0]!;
  expect(checkedFile('slow.dsys', withEdits(text, fix.edits)).systems[0]!.services[0]).toMatchObject({
    name: 'Browse',
    meetsLoadGoals: true,
  });
});

test('of two goals in one headline, `diff` calls only the met one gone', () => {
  const { text } = check('rto');
  const gone = linesOf(text, text.replace('20min', '1min')).filter((line) => line.includes('Gone'));
  expect(gone).toEqual([expect.stringContaining('misses its `rto` if')]);
});
