// As a new user: start from the template of a network, watch it run, and ask for the next word.

import { rm } from 'node:fs/promises';
import path from 'node:path';

export const name = 'session: a new file runs as it is, and completion teaches links';

/** @param {import('../workbench.mjs').Workbench} workbench */
export default async function newFile(workbench) {
  const { page } = workbench;
  const row = (hasText) => page.locator('.quick-input-list .monaco-list-row', { hasText });
  // In a window that is still starting, VS Code's own command fails.
  await page.waitForFunction(() => performance.getEntriesByName('code/LifecyclePhase/Eventually').length > 0);
  const failure = page.getByRole('dialog').getByRole('button', { name: 'OK' });
  for (let tries = 0; tries < 20; tries++) {
    await workbench.command('Create: New File...');
    await row('Distributed System').or(failure).waitFor();
    if (!(await failure.isVisible())) break;
    await failure.click();
    await page.waitForTimeout(1_000);
  }
  await row('Distributed System').click();
  await row('validators').waitFor();
  await workbench.picture('new-file');
  await row('network').click();
  await page.locator('.editor-actions a[aria-label^="Run Simulation"]').first().click();
  const panel = await workbench.webview();
  await panel.locator('.badge').waitFor();
  await workbench.picture('new-run');
  await panel.getByRole('button', { name: 'Network', exact: true }).click();
  await panel.getByRole('button', { name: /^site\[7\]: up/ }).waitFor();

  await page
    .locator('.view-line span', { hasText: /^\s*link\s*$/ })
    .first()
    .click();
  await page.keyboard.press('Control+Enter');
  await page.keyboard.type('link ');
  await page.keyboard.press('Control+Space');
  await page.locator('.suggest-widget .monaco-list-row', { hasText: 'mesh' }).waitFor();
  await workbench.picture('new-network');
  await page.keyboard.press('Escape');
  // Otherwise the panel would take the focus from the next command.
  await workbench.command('View: Close Editors in Other Groups');
  await workbench.command('View: Revert and Close Editor');
  await rm(path.join(workbench.workspace, 'network.dsys'));
}
