// As a user without Z3: ask for a proof, accept the offer to install Z3, and read the result.

import { rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { expectAccessible } from '../accessibility.mjs';
import { startRegistry } from '../registry.mjs';

export const name = 'session: install Z3 with one click, and prove';

const text = `protocol Flag {
  var isSet = true
  invariant StaysSet { forall m in members: m.isSet }
}
lemmas Safety for Flag { proof StaysSet }
`;

/** @param {import('../workbench.mjs').Workbench} workbench */
export default async function prove(workbench) {
  const { page, server, workspace } = workbench;
  const file = path.join(workspace, 'flag.dsys');
  const registry = await startRegistry();
  try {
    await writeFile(server.npmrc, `registry=${registry.url}\nnoproxy=127.0.0.1\nupdate-notifier=false\n`);
    await writeFile(file, text);
    await workbench.openFile('flag.dsys');
    await page.locator('.codelens-decoration a', { hasText: 'Prove' }).click();
    const install = page.locator('.notifications-toasts').getByRole('button', { name: 'Install Z3' });
    await install.waitFor();
    await workbench.picture('prove-offer');
    await install.click();
    const panel = await workbench.webview();
    await panel.locator('.proof-verdict.proved').waitFor();
    await workbench.picture('prove');
    await expectAccessible(panel, 'proof');
  } finally {
    registry.stop();
    await rm(file, { force: true });
  }
}
