// The problems of a file change while its menu of quick fixes is open, as they do when background work ends.

import { rm, writeFile } from 'node:fs/promises';
import path from 'node:path';

export const name = 'session: an open menu of quick fixes outlasts a change of the problems';

/** @param {import('../workbench.mjs').Workbench} workbench */
export default async function openMenu(workbench) {
  const { page } = workbench;
  await workbench.openFile('too-small.dsys');
  const error = page.locator('.monaco-editor .squiggly-error').first();
  await error.waitFor({ state: 'attached' });
  const line = page.locator('.view-line', { hasText: /run\sRaft/ });
  await line.locator('span span', { hasText: /^Raft$/ }).click();
  const simulate = await workbench.offeredFix(/Simulate this failure/);

  const settings = path.join(workbench.workspace, 'dsys.json');
  await writeFile(settings, JSON.stringify({ severity: { DS3004: 'warning' } }));
  await error.waitFor({ state: 'detached' });
  // VS Code asks for fixes again a moment after the change.
  await page.waitForTimeout(2_000);
  await simulate.click({ force: true });
  await workbench.webview();
  await rm(settings);
}
