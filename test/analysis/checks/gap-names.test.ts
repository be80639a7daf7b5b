import { expect, test } from 'vitest';
import { matchedBy, writeName } from '../../../src/base/item-names.ts';
import { withEdits } from '../../../src/findings/edits.ts';
import { fateOf } from '../../../src/findings/gap-fates.ts';
import { auditGapNames, checkGapNames, gapId, qualify, runGapNames } from '../../../src/findings/gap-names.ts';
import { checkFile } from '../../../src/pipeline/check.ts';
import { summaryOf } from '../../../src/pipeline/summary.ts';
import { workspace } from '../../support/library.ts';
import { readSection } from '../../support/manual.ts';

const uri = 'test:///gap-names.dsys';

test.each([
  ['node-failure: witness, replica[0]', ['replica[0]', 'witness']],
  ['node-failure', ['replica[0]', 'witness']],
  ['no-requirements: second', ['second']],
  ['node-failure: witness', []],
  ['node-failure: witness, replica[0], replica[1]', []],
  ['no-requirements', []],
  ['no-faults', []],
])('"%s" accepts the gap about %j, or gets a warning', (item, subjects) => {
  workspace.setText(
    uri,
    `system Store {
      node replica[2]
      node witness
      faults One { crash 1 of replica[1] }
      run Idle as primary on replica
      run Idle as second on witness
      accept unchecked "${item}" because "Known."
    }
    protocol Idle {}`,
  );
  const report = checkFile(workspace, uri);
  const accepted = summaryOf(report, { scenarios: 'skipped' }).filter(({ kind }) => kind === 'accepted');
  expect(accepted.flatMap(({ gap }) => gap?.subjects)).toEqual(subjects);
  expect(report.findings.some(({ code }) => code === 'DS2091')).toBe(subjects.length === 0);
});

test('every item has a name that fits no other', () => {
  const gaps = [
    gapId('change', ['Grow']),
    gapId('change', ['Move']),
    gapId('change', ['Move']),
    gapId('work-limit'),
    gapId('work-limit', ['timing']),
    gapId('uncovered-fault', ['Log', 'slow']),
    qualify(gapId('uncovered-fault', ['Log', 'slow']), ['pause']),
    gapId('idle-action', ['cut(a, b)']),
    gapId('idle-action', ['cut(a,\n c)']),
  ];
  const items = gaps.map((gap, at) => ({ gap, text: `item ${at}` }));
  expect(items.map((each) => matchedBy(writeName(each, items), items))).toEqual(items.map((each) => [each]));
  expect(matchedBy('change: Move', items)).toHaveLength(2);
  expect(matchedBy('change: Move, 1 of 3', items)).toEqual([]);
});

function check(lines: string) {
  const text = `system Store {
    node west[2]
    node east
    run Idle on west
    run Idle on east
    scenario Calm (duration: 1s) { }
    ${lines}
  }
  protocol Idle {}`;
  workspace.setText(uri, text);
  const report = checkFile(workspace, uri);
  const findings = report.findings.filter(({ code }) => code === 'DS2091' || code === 'DS2095');
  const accepted = summaryOf(report, { scenarios: 'skipped' }).filter(({ kind }) => kind === 'accepted');
  return { text, report, findings, accepted };
}

test('deployments with one name are told apart by their groups', () => {
  const { findings, accepted } = check('accept unchecked "no-requirements: Idle, east" because "Known."');
  expect([findings, accepted.map(({ gap }) => gap?.qualifiers)]).toEqual([[], [['east']]]);
});

test.each([
  ['"any faults"', '"no-faults"'],
  ['"no-fualts"', '"no-faults"'],
  ['"which faults `Idle` on `west` survives"', '"no-requirements: Idle, west"'],
  ['"what the runs did" in Calm', '"no-property" in Calm'],
])('%s is one error, whose fix writes %s', (written, name) => {
  const { text, report, findings } = check(`accept unchecked ${written} because "Known."`);
  expect(findings).toMatchObject([{ code: 'DS2095', severity: 'error' }]);
  expect(withEdits(text, findings[0]!.fixes![0]!.edits)).toBe(text.replace(written, name));
  expect(report.systems[0]?.runnable).toBe(true);
});

test('the error lists the open items if no single one is meant', () => {
  const { findings } = check('accept unchecked "which faults Idle on 2 nodes survives" because "Known."');
  expect(findings).toMatchObject([{ code: 'DS2095', help: expect.stringContaining('"no-requirements: Idle, west"') }]);
  expect(findings[0]?.fixes).toBeUndefined();
});

test.each(['"no-faults" in Calm', '"no-property"', '"missing-size: Idle"'])('the dead line %s gets a warning', (written) => {
  expect(check(`accept unchecked ${written} because "Known."`).findings).toMatchObject([{ code: 'DS2091' }]);
});

test('the manual lists every name, those of checks by their fate', () => {
  const page = readSection('reference/language', 'Unchecked items');
  const byFate = ['runs', 'line', 'limit', 'hint'].map((fate) => checkGapNames.filter((name) => fateOf({ name, subjects: [] }) === fate));
  const sections = page.split(/^#{2,3} /m).flatMap((section) => (section.includes('\n| `') ? [section.match(/(?<=^\| `)[\w-]+/gm)] : []));
  expect(sections).toEqual([...byFate, runGapNames, auditGapNames]);
});
