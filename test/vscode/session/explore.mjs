// As a user: see what is proved behind the line, explore, go back from the violation and take another step, keep the path.

import { strict as assert } from 'node:assert';
import { expectAccessible } from '../accessibility.mjs';

export const name = 'session: explore, step through, and add the path as a scenario';

/** @param {import('../workbench.mjs').Workbench} workbench */
export default async function explore(workbench) {
  const { page } = workbench;
  await workbench.openFile('explore.dsys');
  const editor = page.locator('.monaco-editor .view-lines');
  await editor.getByText('no run breaks OneLeader').waitFor();
  await editor.getByText('✗ breaks').waitFor();
  await workbench.picture('explore-behind-line');
  const lens = (title, nth) => page.locator('.codelens-decoration a', { hasText: title }).nth(nth);

  // A proof is a sentence; the one of the command line.
  await lens('Explore', 0).click();
  let panel = await workbench.webview();
  await panel.getByRole('heading', { name: 'No run breaks OneLeader. Bounds: at most 1 crash, the listed call.' }).waitFor();
  await workbench.picture('explore-proved');
  await expectAccessible(panel, 'proved');

  // A counterexample is a run like any other.
  await lens('Explore', 1).click();
  await panel.locator('.badge.failed').waitFor();
  await panel.getByRole('button', { name: /^What happened/ }).click();
  await panel.locator('.story').waitFor();
  await workbench.picture('explore-violation');
  // The test view has the result too, and shows it in the margin.
  await page.locator('.monaco-editor .codicon-testing-failed-icon').first().waitFor({ state: 'attached' });

  // One step before it, one can choose what comes instead.
  await panel.getByRole('button', { name: 'Step through' }).click();
  await panel.getByRole('heading', { name: /steps are possible, and one breaks OneLeader/ }).waitFor();
  for (const [theme, kind, body, file] of [
    ['Default Dark Modern', 'vs-dark', 'vscode-dark', 'dark'],
    ['Default High Contrast', 'hc-black', 'vscode-high-contrast', 'high-contrast'],
    ['Default Light Modern', 'vs', 'vscode-light', 'light'],
  ]) {
    await workbench.theme(theme, kind);
    await panel.locator(`body.${body}`).waitFor();
    await workbench.picture(`steps-${file}`);
    await expectAccessible(panel, `steps, ${file}`, { isSeen: file !== 'dark' });
  }
  const size = page.viewportSize();
  await page.setViewportSize({ width: 900, height: 600 });
  await workbench.picture('steps-small');
  await page.setViewportSize(size);

  // By keys: the step that breaks it has the focus.
  await panel.locator('.step.breaks').focus();
  await page.keyboard.press('Enter');
  await panel.getByRole('heading', { name: 'This breaks OneLeader' }).waitFor();
  await panel.getByRole('button', { name: '‹ Step back' }).click();
  await panel.getByRole('heading', { name: /steps are possible, and one breaks OneLeader/ }).waitFor();
  await panel.locator('.step', { hasText: 'crashes' }).first().click();
  await panel.locator('.rule', { hasText: /Step \d+: replica\[\d\] crashes/ }).waitFor();

  await panel.getByRole('button', { name: 'Add as scenario' }).click();
  await editor.getByText('TwoCandidates_Path').first().waitFor();
  await workbench.picture('steps-added');
  panel = await workbench.webview();
  assert.ok(await panel.locator('.steps').isVisible(), 'the panel stays beside it');
  await workbench.tab('explore.dsys').click();
  await page.keyboard.press('Control+S');
  await page.locator('.tabs-container .tab.dirty').waitFor({ state: 'detached' });

  // A search from the middle of a run says that it covers only the runs through that state.
  await panel.getByRole('button', { name: 'Explore from here' }).click();
  await panel.getByRole('heading', { name: /^No run continuing from the chosen state/ }).waitFor();
  await panel.getByText('a failed node restarts only if').waitFor();
  await workbench.picture('explore-from-here');
}
