// The panel never shows an old answer as a current one, and follows its file through renames and a restart of the server.

import { mkdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';

export const name = 'session: an old answer is marked, and the panel follows its file';

/** @param {import('../workbench.mjs').Workbench} workbench */
export default async function oldAnswers(workbench) {
  const { workspace } = workbench;
  const counter = await readFile(path.join(workspace, 'counter.dsys'), 'utf8');
  await editDuringRun(workbench, counter.replace('duration: 2s, seeds: 3', 'duration: 60s, seeds: 600'));
  await workbench.closeAll();
  await moveFiles(workbench, counter);
  await workbench.closeAll();
  await saveNewFile(workbench);
  for (const each of ['slow.dsys', 'there', 'renamed.dsys', 'saved.dsys']) await rm(path.join(workspace, each), { recursive: true });
}

async function typeAtEnd({ page }, tab, text) {
  await page.locator('.tab', { hasText: tab }).first().click();
  await page.locator('.editor-group-container.active .view-lines').first().click();
  await page.keyboard.press('Control+End');
  await page.keyboard.type(text);
}

async function save({ page }) {
  const tab = page.locator('.tab.dirty');
  if ((await tab.count()) === 0) return;
  await tab.click();
  await page.keyboard.press('Control+s');
  await tab.waitFor({ state: 'detached' });
}

async function editDuringRun(workbench, text) {
  const { page, workspace } = workbench;
  await writeFile(path.join(workspace, 'slow.dsys'), text);
  await workbench.openFile('slow.dsys');
  await page.locator('.editor-actions a[aria-label^="Run Simulation"]').first().click();
  const panel = await workbench.webview();
  await panel.getByRole('heading', { name: /^Running/ }).waitFor();
  await typeAtEnd(workbench, 'slow.dsys', ' ');
  await panel.getByText('The file has changed since this run.').waitFor();
  await panel.locator('.badge').waitFor({ state: 'hidden' });
  await workbench.picture('old-run');
  await page.keyboard.press('Backspace');
  await panel.locator('.badge', { hasText: 'Passed' }).waitFor();

  await panel.getByRole('button', { name: 'Run again' }).click();
  await panel.getByRole('heading', { name: /^Running/ }).waitFor();
  await workbench.command('dsys: Restart Language Server');
  await panel.locator('.badge', { hasText: 'Passed' }).waitFor();
  await page.locator('.notification-toast').waitFor({ state: 'detached', timeout: 1_000 });
  await save(workbench);
}

async function moveFiles(workbench, counter) {
  const { page, workspace } = workbench;
  const file = (name) => path.join(workspace, name);
  const [protocol, system] = counter.split(/(?=^system)/m);
  await mkdir(file('here'), { recursive: true });
  await writeFile(file('here/count.dsys'), protocol);
  await writeFile(file('user.dsys'), `import Counter from "./here/count"\n${system}`);
  await workbench.openFile('user.dsys');
  await workbench.command('dsys: Show System View');
  const panel = await workbench.webview();
  await panel.locator('.frame-headline').waitFor();
  await rename(file('here'), file('there'));
  await page.locator('.squiggly-error').first().waitFor({ state: 'attached' });
  await panel.getByText('Line 1 has an error').waitFor();
  await rename(file('there'), file('here'));
  await panel.getByText('has an error').waitFor({ state: 'detached' });

  await page.locator('.explorer-folders-view .monaco-list-row', { hasText: 'user.dsys' }).click();
  await page.locator('.explorer-folders-view .monaco-list-row.focused', { hasText: 'user.dsys' }).waitFor();
  await page.keyboard.press('F2');
  await page.locator('.explorer-folders-view input').fill('renamed.dsys');
  await page.keyboard.press('Enter');
  await typeAtEnd(workbench, 'renamed.dsys', 'const');
  await panel.getByText(/line \d+ has an error/i).waitFor();
  await save(workbench);
  await rename(file('here'), file('there'));
}

async function saveNewFile(workbench) {
  const { page, workspace } = workbench;
  await page.keyboard.press('Control+Alt+n');
  await workbench.tab('Untitled-1').waitFor();
  await workbench.command('Change Language Mode');
  await page.locator('.quick-input-widget input[type=text]').fill('dsys');
  await workbench.choose('dsys');
  await page.keyboard.insertText('system Fresh { node first[2] }\n');
  await workbench.command('dsys: Show System View');
  const panel = await workbench.webview();
  await panel.getByText('first').first().waitFor({ state: 'attached' });
  await page.keyboard.press('Control+s');
  await page.locator('.quick-input-list .monaco-list-row', { hasText: 'counter.dsys' }).waitFor();
  await page.locator('.quick-input-widget input[type=text]').fill(path.join(workspace, 'saved.dsys'));
  await page.keyboard.press('Enter');
  await typeAtEnd(workbench, 'saved.dsys', 'system Other { node second[2] }');
  await panel.getByText('Other').first().waitFor({ state: 'attached' });
  await save(workbench);
}
