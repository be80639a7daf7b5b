// A large system with several errors: an edit changes them at once, and the menu has their fixes.

import { writeFile } from 'node:fs/promises';
import path from 'node:path';

export const name = 'session: errors of a large system follow an edit, and get their fixes';

const text = `system Store {
  node keeper[4]
  node other[1000]
  faults Three { crash 3 of keeper }
  faults Four { crash 4 of keeper }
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
  await problem('keeper[0] and keeper[1] crash').waitFor();

  const word = (line, hasText) => page.locator('.view-line', { hasText: line }).locator('span span', { hasText }).first();
  await word(/node\s+keeper/, /^4$/).dblclick();
  await page.keyboard.type('5');
  await problem('keeper[1] and keeper[2] crash').waitFor();

  await word(/run\s+Keep/, /Keep/).click();
  const fix = page.locator('.action-widget .monaco-list-row', { hasText: /from 5 to 9 nodes/ }).first();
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
  await problem('Keep stops').waitFor({ state: 'detached' });
  await workbench.command('View: Revert and Close Editor');
  await workbench.tab('large.dsys').waitFor({ state: 'detached' });
  // Deleting the file can make VS Code's explorer show an error dialog, which blocks the next session.
  await writeFile(file, '');
}
