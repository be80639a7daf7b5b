// The README's story, with the README's own text: see the error, watch it fail, and repair it.

import { strict as assert } from 'node:assert';
import { readFile, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';

export const name = "session: the README's story, from its error to its repair";

/** @param {import('../workbench.mjs').Workbench} workbench */
export default async function readme(workbench) {
  const { page } = workbench;
  const text = await readFile(new URL('../../../README.md', import.meta.url), 'utf8');
  const [, shop] = /```dsys\r?\n(.*?)```/s.exec(text);
  const [, sentence] = /```text\r?\n(.*)/.exec(text);
  const file = path.join(workbench.workspace, 'shop.dsys');
  await writeFile(file, shop);
  await workbench.openFile('shop.dsys');
  const error = page.locator('.monaco-editor .squiggly-error').first();
  await error.waitFor({ state: 'attached' });
  const line = (hasText) => page.locator('.view-line', { hasText });
  const checkout = line(/service\sCheckout/)
    .locator('span span', { hasText: /^Checkout$/ })
    .first();
  await workbench.hover(checkout, sentence);
  await workbench.picture('readme-error');

  await checkout.click();
  await workbench.quickFix(/Simulate this failure/, 'readme-fixes');
  const panel = await workbench.webview();
  await panel.locator('.card.origin', { hasText: 'Etcd' }).waitFor();
  await panel.getByRole('button', { name: /^What happened/ }).click();
  await panel.locator('.walkthrough li', { hasText: /zone a fails/ }).waitFor();
  assert.match(await panel.locator('.badge').first().textContent(), /failed/i);
  await panel.locator('h1', { hasText: /Checkout/ }).waitFor();
  await panel.getByText('Predicted: Checkout stops').waitFor();
  await panel.getByText(/Measured: downtime\(Checkout\) is at least 2min/).waitFor();
  await workbench.picture('readme-replay');

  await workbench.tab('shop.dsys').click();
  await workbench.command('dsys: Repair System');
  const offer = page.locator('.notification-toast', { hasText: '1 change and no more nodes' });
  await offer.getByRole('button', { name: 'Apply' }).click();
  await page.locator('.monaco-diff-editor').waitFor({ state: 'hidden' });
  await line(/etcd\[3\]\sin\s\[a,\sb,\sc\]/).waitFor();
  // The underline also goes away while the checks are still running, but the hint changes only with their result.
  await line(/run\sEtcd\son\setcd.*survives/).waitFor();
  await error.waitFor({ state: 'detached' });
  await workbench.picture('readme-repaired');
  await workbench.command('File: Revert File');
  await rm(file);
}
