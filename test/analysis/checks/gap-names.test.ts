import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { literalFor, matchedBy } from '../../../src/analysis/views/summary/accepted-gaps.ts';
import { gapId, gapNames } from '../../../src/base/gap-names.ts';
import { checkFile } from '../../../src/pipeline/check.ts';
import { summaryOf } from '../../../src/pipeline/summary.ts';
import { workspace } from '../../support/library.ts';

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

test('a hint quotes an item only if its name and subjects are ambiguous', () => {
  const items = [
    { text: 'one', gap: gapId('change', ['Grow']) },
    { text: 'two', gap: gapId('change', ['Move']) },
    { text: 'three', gap: gapId('change', ['Move']) },
  ];
  expect(items.map((each) => literalFor(each, items))).toEqual(['"change: Grow"', '"two"', '"three"']);
  expect(matchedBy({ item: 'change: Move' }, items)).toHaveLength(2);
});

test('the manual lists every name', () => {
  const page = readFileSync(new URL('../../../docs/reference/gaps.md', import.meta.url), 'utf8');
  expect(page.match(/(?<=^\| `)[\w-]+/gm)).toEqual(gapNames);
});
