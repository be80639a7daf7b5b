// The Testing view: it has the marks of `dsys test`, and follows the files on disk.

import { mkdir, rename, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';

export const name = 'session: the Testing view follows the disk';

const race = (second) => `protocol Race {
  message First
  message Second
  operation Ask()
  timer later
  var got = 0
  var wrong = false
  on start { broadcast First  set later after 5ms }
  on op: Ask { reply }
  on timeout later { broadcast Second }
  on m: First { got += 1 }
  on m: Second { ${second} }
  invariant InOrder { members.all(m => not m.wrong) }
}
`;

const pair = (scenarios) => `import Race from "./race"
system Pair {
  node s[2]
  run Race on s
  ${scenarios}
}
`;
const ordered = 'scenario Ordered (duration: 1s, seeds: 1) { }';
const unjudged = 'scenario Unjudged (duration: 1s, seeds: 1) { expect downtime(Ask) <= 1s }';

/** @param {import('../workbench.mjs').Workbench} workbench */
export default async function testView(workbench) {
  const { page, workspace } = workbench;
  const file = (name) => path.join(workspace, name);
  const row = (text) => page.locator('.test-explorer .monaco-list-row', { hasText: text }).first();
  const shows = (text, state) => row(text).locator(`.codicon-testing-${state}-icon`).waitFor();
  const run = (text) =>
    untilDone(async (timeout) => {
      await row(text).hover({ timeout });
      await row(text).getByRole('button', { name: 'Run Test' }).click({ timeout });
    });
  await mkdir(file('a'), { recursive: true });
  await writeFile(file('a/race.dsys'), race('got += 1'));
  await writeFile(file('a/pair.dsys'), pair(ordered));
  await page.locator('.activitybar a[aria-label^="Testing"]').click();
  await workbench.command('Test: Refresh Tests');
  await expand(row('a/pair.dsys'), row('Ordered'));
  await run('a/pair.dsys');
  await shows('Ordered', 'passed');
  await shows('a/pair.dsys', 'passed');

  // As `git pull` would: a closed import changes, so that only another schedule breaks it.
  await writeFile(file('a/race.dsys'), race('if got == 0 { wrong = true }'));
  await row('changed since its run').waitFor();
  await shows('a/pair.dsys', 'skipped');
  await run('Ordered');
  await shows('Ordered', 'failed');
  await (await workbench.webview()).locator('.frame-path', { hasText: /Failed.*adversarial order/ }).waitFor();
  await workbench.picture('test-view');

  await writeFile(file('a/race.dsys'), race('got += 1'));
  await writeFile(file('a/pair.dsys'), pair(`${ordered}\n  ${unjudged}`));
  await rename(file('a'), file('b'));
  await row('a/pair.dsys').waitFor({ state: 'detached' });
  await expand(row('b/pair.dsys'), row('Unjudged'));
  await run('b/pair.dsys');
  await shows('Ordered', 'passed');
  await shows('? open', 'error');
  await shows('b/pair.dsys', 'error');
  await workbench.picture('test-view-open');
  await rm(file('b'), { recursive: true });
  await row('b/pair.dsys').waitFor({ state: 'detached' });
}

/**
 * Opens a row until a child shows. While files are still being found the rows move, so that a click may land on a neighbour,
 * and VS Code now and then draws an opened row without the children that came meanwhile: a user would close and open it
 * again, and so does this.
 */
async function expand(parent, child) {
  const twistie = parent.locator('.monaco-tl-twistie');
  await untilDone(async (timeout) => {
    if ((await parent.getAttribute('aria-expanded')) === 'true') await twistie.click({ timeout });
    await twistie.click({ timeout });
    await child.waitFor({ timeout });
  });
}

/** Tries again what a moving view got in the way of, eight times at the most, each time with more patience. */
async function untilDone(action) {
  for (let attempt = 1; ; attempt += 1) {
    try {
      await action(1_500 * 2 ** attempt);
      return;
    } catch (error) {
      if (attempt === 8) throw error;
    }
  }
}
