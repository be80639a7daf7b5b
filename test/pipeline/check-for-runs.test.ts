/* `run` skips a part of the check. That must never change an error, or which systems can run. */

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { CheckReport } from '../../src/pipeline/api.ts';
import { type CheckOptions, checkFile } from '../../src/pipeline/check.ts';
import { checkForRuns, isShownByRuns } from '../../src/pipeline/check-for-runs.ts';
import { examplesOf, pagesOf } from '../support/check-pages.ts';
import { workspace } from '../support/library.ts';
import { readWithErrors, shippedFiles } from '../support/shipped-harms.ts';
import { casesOf, someOf } from '../support/tries.ts';
import { textOf } from '../systems/print.ts';
import { drafts } from '../systems/systems.ts';

const uri = 'file:///runs.dsys';

const listShown = ({ findings }: CheckReport) => findings.filter(isShownByRuns).map(({ code, span, message }) => ({ code, span, message }));
const listRunnable = ({ systems }: CheckReport) => systems.map(({ runnable }) => runnable);

/** Returns the codes that both checks show. */
function compare(text: string, options: CheckOptions = {}): string[] {
  workspace.setText(uri, text);
  const { expanded, analyze } = checkForRuns(workspace, uri, options);
  const whole = checkFile(workspace, uri, { ...options, fixes: false });
  expect(listShown(analyze())).toEqual(listShown(whole));
  expect(listRunnable(expanded)).toEqual(listRunnable(whole));
  return listShown(whole).map(({ code }) => code);
}

test.each(pagesOf(/^DS34/))('%s is an error only if the project says so', (code) => {
  const { text } = examplesOf(code)[0]!;
  expect(compare(text)).not.toContain(code);
  expect(compare(text, { severities: { [code]: 'error' } })).toContain(code);
});

test.each([
  ['a line', (text: string) => text.replace(/^system .*\{$/m, '$&\n  expect finding DS3401')],
  ['a comment', (text: string) => text.replace(/^ *run /m, '// expect finding DS3401\n$&')],
])('a timing warning that %s expects is looked for', (_, expecting) => {
  const [broken, fixed] = examplesOf('DS3401');
  compare(expecting(broken!.text));
  expect(compare(expecting(fixed!.text))).toContain('DS2090');
});

test.each(['DS2111', ...pagesOf(/^DS360[1-3]/)])('%s is shown', (code) => {
  expect(compare(examplesOf(code)[0]!.text, { severities: { [code]: 'error' } })).toContain(code);
});

test('other draws of a random network add no error', () => {
  const overlay = 'system Overlay { seed 3  node peer[200]  link erdos_renyi(peer, probability: 2.5%)  requires stays_connected }';
  expect(compare(overlay, { effort: 20 })).toEqual([]);
});

test.each(
  someOf(
    shippedFiles.filter((path) => path.startsWith('examples')),
    6,
  ),
)('%s has the same errors', (path) => {
  compare(readWithErrors(path));
});

test('generated systems have the same errors', async () => {
  await fc.assert(
    fc.property(drafts, (design) => void compare(textOf(design))),
    casesOf(100, 10),
  );
});
