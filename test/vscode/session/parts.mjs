// As a user: type a part and two copies, rename a member, follow a finding to its copy, and look at 3 and 30 copies.

import { strict as assert } from 'node:assert';
import { rm, writeFile } from 'node:fs/promises';
import path from 'node:path';

export const name = 'session: parts are typed, renamed and drawn';

const start = `import Etcd from "dsys/products"


system Shop {
  zone a, b, c
  faults ZoneLoss { outage any zone }
}
`;

const withCopies = (count) => `import Etcd from "dsys/products"

part Cell(zones: List<Zone>) {
  node api[2] in zones
  node store[3] in zones
  run Etcd as db on store
}

system Cells {
  zone a, b, c
  part cell[${count}] = Cell(zones: [a, b, c])
  faults Two { crash 2 of cell[1].store }
}
`;

/** @param {import('../workbench.mjs').Workbench} workbench */
export default async function parts(workbench) {
  await typeAndRename(workbench);
  await lookAtCopies(workbench, 3);
  await lookAtCopies(workbench, 30);
}

/** @param {import('../workbench.mjs').Workbench} workbench */
async function typeAndRename(workbench) {
  const { page } = workbench;
  const { keyboard } = page;
  const line = (hasText) => page.locator('.view-line', { hasText }).first();
  const complete = async (typed, word) => {
    await keyboard.type(typed);
    await keyboard.press('Control+Space');
    await page.locator('.suggest-widget .monaco-list-row.focused', { hasText: word }).waitFor();
    await workbench.picture(`parts-complete-${word}`);
    await keyboard.press('Tab');
  };
  const addLine = async (text = '') => {
    await keyboard.press('Escape');
    await keyboard.press('Control+Enter');
    await keyboard.type(text);
  };
  const file = path.join(workbench.workspace, 'typed-parts.dsys');
  await writeFile(file, start);
  await workbench.openFile('typed-parts.dsys');
  await line(/import/).click();
  await addLine();
  await complete('part Cell(zones: List<Zo', 'Zone');
  await keyboard.type('>) {\n');
  await complete('node store[3] in zo', 'zones');
  await addLine('run Etcd as db on store');

  await line(/zone\sa,/).click();
  await addLine();
  await complete('part east = Ce', 'Cell');
  await keyboard.press('Shift+End');
  await complete('(zo', 'zones');
  await keyboard.type('[a, b, c])');
  await addLine('part west = Cell(zones: [a, b])');
  await addLine();
  await complete('faults Machine { crash 1 of east.st', 'store');
  await keyboard.press('Escape');

  await line(/node\sstore/)
    .getByText('store')
    .click();
  await keyboard.press('F2');
  await page.locator('.rename-box input').fill('member');
  await keyboard.press('Enter');
  await line(/crash\s1\sof\seast\.member/).waitFor();
  await line(/as\sdb\son\smember/).waitFor();

  await workbench.showProblems('typed-parts.dsys');
  const problems = page.locator('.markers-panel .monaco-list-row');
  await problems
    .filter({ hasText: /west\.db/ })
    .first()
    .waitFor();
  await workbench.picture('parts-finding');
  assert.equal(await problems.filter({ hasText: /east\.db/ }).count(), 0);
  await problems
    .filter({ hasText: /makes west/ })
    .first()
    .dblclick();
  await page.locator('.statusbar-item', { hasText: /Ln 11, Col/ }).waitFor();
  await workbench.picture('parts-followed');
  await workbench.command('View: Revert and Close Editor');
  await rm(file);
}

/** @param {import('../workbench.mjs').Workbench} workbench */
async function lookAtCopies(workbench, count) {
  const file = path.join(workbench.workspace, `cells-${count}.dsys`);
  await workbench.closeAll();
  await writeFile(file, withCopies(count));
  await workbench.openFile(path.basename(file));
  await workbench.page.locator('.codelens-decoration a', { hasText: 'System view' }).first().click();
  const panel = await workbench.webview();
  await workbench.picture(`parts-view-${count}`);
  await panel.getByRole('button', { name: 'Parts', exact: true }).click();
  await panel
    .getByRole('button', { name: /^cell\[1\]: up/ })
    .first()
    .waitFor();
  await workbench.picture(`parts-${count}`);
  const stacks = await panel.getByRole('button', { name: /^29 copies of cell/ }).count();
  assert.equal(stacks, count > 6 ? 3 : 0);
  await workbench.command('View: Close All Editors');
  await rm(file);
}
