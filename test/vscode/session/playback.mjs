// From an error to its failure on the diagram, in a panel of about 600 pixels: play it, fail something else, and save that.

import { strict as assert } from 'node:assert';
import { copyFile } from 'node:fs/promises';
import path from 'node:path';
import { expectAccessible } from '../accessibility.mjs';

export const name = 'session: a finding plays on the diagram, and takes one more fault';

/** @param {import('../workbench.mjs').Workbench} workbench */
export default async function playback(workbench) {
  const { page } = workbench;
  await copyFile(new URL('../../pipeline/replay/reported/drill.dsys', import.meta.url), path.join(workbench.workspace, 'drill.dsys'));
  await workbench.openFile('drill.dsys');
  await page.locator('.monaco-editor .squiggly-error').first().waitFor({ state: 'attached' });
  await page.locator('.editor-actions a[aria-label^="Run Simulation"]').first().click();
  await page
    .locator('.quick-input-list .monaco-list-row', { hasText: /Checkout`? misses its `?rpo/ })
    .first()
    .click();

  const panel = await workbench.webview();
  const step = (hasText) => panel.locator('.walkthrough li', { hasText });
  await panel.getByRole('button', { name: /^What happened/ }).click();
  await step(/misses its goal of 1\smin by 1\smin/).waitFor();
  await workbench.picture('playback-light');
  await expectAccessible(panel, 'playback');

  await step(/orders_dr takes over/)
    .getByRole('button')
    .click();
  await panel.getByRole('button', { name: /^orders_dr.*has taken over/ }).waitFor();
  await panel.getByLabel('Also fail').selectOption('zone west');
  await panel.getByRole('button', { name: 'Run with it' }).click();
  await step(/3\.517min.*zone west fails/)
    .getByRole('button')
    .click();
  await panel.getByRole('button', { name: /^orders_dr.*: down/ }).waitFor();
  assert.equal(await panel.getByText('Predicted:').count(), 0);
  await workbench.theme('Default Dark Modern', 'vs-dark');
  await workbench.picture('playback-dark');
  await expectAccessible(panel, 'playback, dark', { isSeen: true });
  await workbench.theme('Default Light Modern', 'vs');

  await panel.getByRole('button', { name: 'Save the scenario' }).click();
  await page.locator('.view-line', { hasText: /at\s211s\soutage\(west\)/ }).waitFor();
  await workbench.tab('drill.dsys').click();
  await workbench.command('File: Revert File');
}
