// As a user who has installed the file that `npm run package` makes: the first minute of the Marketplace's page, in a workspace
// that is not trusted. There, files are checked, and running one asks first. Then the user trusts it.

import { strict as assert } from 'node:assert';
import { copyFile, readFile, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';

export const name = 'session: the installed extension in a workspace that is not trusted, from its example to a run and its trace';
export const trust = false;
export const order = 0;

/** @param {import('../workbench.mjs').Workbench} workbench */
export default async function installed(workbench) {
  const { page } = workbench;
  await page.locator('.statusbar-item', { hasText: 'Restricted Mode' }).waitFor();
  // VS Code reads what extensions contribute after the window has opened.
  await page.locator('.dsys-lang-file-icon').first().waitFor();
  // The Testing view is there before any file is open, but the language server, which would find the error of too-small.dsys, is not.
  await page.locator('.activitybar a[aria-label^="Testing"]').waitFor();
  await page.locator('.statusbar-item[aria-label*="No Problems"]').waitFor();
  await workbench.command('dsys: Open Example…');
  await page.locator('.quick-input-widget input[type=text]').fill('etcd-three');
  await page.locator('.quick-input-list .monaco-list-row', { hasText: 'etcd-three-zones' }).click();
  const deployment = page.locator('.view-line', { hasText: /run\s+Etcd\(/ });
  await deployment.filter({ hasText: /survives\s1\scrash/ }).waitFor();
  await workbench.picture('installed-example');
  await workbench.command('View: Revert and Close Editor');
  await rm(path.join(workbench.workspace, 'etcd-three-zones.dsys'));

  // A small one: the example takes long on a busy machine.
  await workbench.openFile('counter.dsys');
  const run = page.locator('.editor-actions a[aria-label^="Run Simulation"]').first();
  const question = page.getByRole('dialog').filter({ hasText: "You haven't trusted this workspace. Run the simulation anyway?" });
  await run.click();
  await question.waitFor();
  await workbench.picture('restricted-asks');
  await question.getByRole('button', { name: 'Cancel' }).click();
  await question.waitFor({ state: 'detached' });
  assert.equal(await page.locator('iframe.webview').count(), 0, 'nothing ran');

  await run.click();
  await question.getByRole('button', { name: 'Run', exact: true }).click();
  const panel = await workbench.webview();
  await panel.locator('.badge').waitFor();
  assert.match(await panel.locator('.badge').textContent(), /passed/i);
  await workbench.picture('installed-run');

  await keepRun(workbench, panel);

  await workbench.command('Workspaces: Manage Workspace Trust');
  await page.locator('.workspace-trust-editor').getByRole('button', { name: 'Trust', exact: true }).click();
  await page.locator('.workspace-trust-editor.trusted').waitFor();
}

/** Saves the run that is shown, and opens that file, a damaged copy, and the trace of an old release. */
async function keepRun(workbench, panel) {
  const { page, workspace } = workbench;
  const headline = await panel.locator('.frame-words > :first-child').textContent();
  await panel.getByRole('button', { name: 'More actions' }).click();
  await panel.getByRole('button', { name: 'Export…' }).click();
  await workbench.choose('dsys trace');
  const [kept, cut, old] = ['OneCrash-seed1', 'cut', 'old'].map((name) => path.join(workspace, `${name}.trace`));
  await page.locator('.quick-input-list .monaco-list-row', { hasText: 'examples' }).waitFor();
  await page.locator('.quick-input-widget').getByRole('button', { name: 'OK', exact: true }).click();
  const offer = page.locator('.notification-toast', { hasText: path.basename(kept) }).getByRole('button', { name: 'Open' });
  await offer.waitFor();
  await writeFile(cut, (await readFile(kept)).subarray(0, -10));
  await copyFile(new URL('../../released/stored/995135c7-partition.trace', import.meta.url), old);
  const open = async (file) => {
    await workbench.command('View: Close All Editors');
    await page.locator('iframe.webview').waitFor({ state: 'detached' });
    await (file === kept ? offer.click() : workbench.openFile(path.basename(file)));
    const frame = await workbench.webview();
    await frame.locator('.stage-frame *').first().waitFor({ state: 'attached' });
    await workbench.picture(`trace-${path.basename(file, '.trace')}`);
    return frame;
  };
  const same = await open(kept);
  assert.equal(await same.locator('.frame-words > :first-child').textContent(), headline);
  await same.getByRole('button', { name: 'Run this seed again' }).waitFor();
  await (await open(cut)).locator('.stored-note.problem').waitFor();
  assert.equal(await (await open(old)).locator('.badge').textContent(), 'Recorded');
  await workbench.command('View: Close All Editors');
  for (const file of [kept, cut, old]) await rm(file);
}
