// A service that one misplaced etcd member stops: the finding, the hover, the fix that moves the member, and the system view.

import { readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { expectAccessible } from '../accessibility.mjs';

export const name = 'session: a service names the chain that stops it, and one move fixes it';

/** @param {import('../workbench.mjs').Workbench} workbench */
export default async function service(workbench) {
  const { page } = workbench;
  const shop = await readFile(new URL('../../../examples/checkout.dsys', import.meta.url), 'utf8');
  const file = path.join(workbench.workspace, 'checkout.dsys');
  await writeFile(file, shop.slice(shop.indexOf('\nimport ') + 1).replace(/(etcd\[3\]\s+in) \[a, b, c\]/, '$1 [a, a, b]'));
  await workbench.openFile('checkout.dsys');
  const error = page.locator('.monaco-editor .squiggly-error').first();
  await error.waitFor({ state: 'attached' });

  const line = (hasText) => page.locator('.view-line', { hasText });
  const word = line(/service\s+Checkout/)
    .locator('span span', { hasText: /Checkout/ })
    .first();
  await workbench.hover(word, /Checkout`? stops if zone/);
  await workbench.picture('service-stops');

  await word.click();
  const fix = page.locator('.action-widget .monaco-list-row', { hasText: /Move .?etcd\[1\]/ }).first();
  // A moment after a click, VS Code asks for fixes by itself, and gives up a menu that is still waiting.
  await page.waitForTimeout(400);
  for (let menus = 1; !(await fix.isVisible()); menus++) {
    await page.keyboard.press('Control+.');
    await fix.waitFor({ timeout: 5_000 }).catch((failure) => {
      if (menus === 10) throw failure;
    });
  }
  await fix.click({ force: true });
  await line(/\[a,\sc,\sb\]/).waitFor();
  await error.waitFor({ state: 'detached' });
  await workbench.picture('service-fixed');

  await workbench.command('dsys: Show System View');
  const panel = await workbench.webview();
  const verdict = (name) => panel.getByRole('heading', { level: 1, name });
  await verdict(/Checkout stays up/).waitFor();
  await line(/\[a,\sc,\sb\]/).click();
  await page.keyboard.press('Control+z');
  await verdict(/Checkout stops if zone a fails/).waitFor();
  await panel.getByRole('button', { name: /^Etcd.*: down/ }).waitFor();
  await workbench.picture('system-stops');
  await expectAccessible(panel, 'system view');
  await panel.getByRole('button', { name: 'Members', exact: true }).click();
  await panel.locator('[data-target="zone 0"][aria-label$=": down"]').waitFor();
  await panel.getByRole('button', { name: /Move etcd\[1\]/ }).press('Enter');
  await verdict(/Checkout stays up/).waitFor();

  await workbench.tab('checkout.dsys').click();
  // Closing the editor would focus the panel a moment later, which dismisses the next command palette.
  await workbench.command('File: Revert File');
}
