// A large system with several errors: an edit changes them at once, and the menu has their fixes.

import { writeFile } from 'node:fs/promises';
import path from 'node:path';

export const name = 'session: errors of a large system follow an edit, and get their fixes';

const text = `system Store {
  node keeper[3]
  node other[1000]
  faults Two { crash 2 of keeper }
  faults Three { crash 3 of keeper }
  run Keep on keeper
}
protocol Keep {
  requires liveness available(majority(members))
}
`;

/** @param {import('../workbench.mjs').Workbench} workbench */
export default async function lateFixes(workbench) {
  const { page } = workbench;
  const file = path.join(workbench.workspace, 'large.dsys');
  await writeFile(file, text);
  await workbench.openFile('large.dsys');
  await workbench.showProblems('large.dsys');
  const problem = (hasText) => page.locator('.markers-panel .monaco-list-row', { hasText }).first();
  await problem('1 of 3 nodes').waitFor();

  const word = (line, hasText) => page.locator('.view-line', { hasText: line }).locator('span span', { hasText }).first();
  await word(/node\s+keeper/, /^3$/).dblclick();
  await page.keyboard.type('4');
  await problem('2 of 4 nodes').waitFor();

  await word(/run\s+Keep/, /Keep/).click();
  const fix = page.locator('.action-widget .monaco-list-row', { hasText: /from 4 to 7 nodes/ }).first();
  // VS Code drops a request for fixes if the problems change meanwhile, and then says that there are none.
  const none = page.locator('.monaco-editor-overlaymessage', { hasText: 'No code actions available' });
  for (let attempt = 0; attempt < 5 && !(await fix.isVisible()); attempt++) {
    await page.keyboard.press('Escape');
    await none.waitFor({ state: 'hidden' });
    await page.keyboard.press('Control+.');
    await fix.or(none).first().waitFor();
  }
  await fix.waitFor();
  await workbench.picture('late-fixes');
  await fix.click({ force: true });
  await problem('`Keep` on `keeper`').waitFor({ state: 'detached' });
  await workbench.command('View: Revert and Close Editor');
  await workbench.tab('large.dsys').waitFor({ state: 'detached' });
  // Deleting the file can make VS Code's explorer show an error dialog, which blocks the next session.
  await writeFile(file, '');
}
