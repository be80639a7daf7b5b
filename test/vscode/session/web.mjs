// The packaged extension in a browser alone, as on vscode.dev: there is no server that it could run on.

import { strict as assert } from 'node:assert';
import { execFile } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { promisify } from 'node:util';
import { extensionIn } from '../server.mjs';

export const name = 'session: in a browser alone, from a finding to a run';
export const isWeb = true;
export const order = 2;

/** Its protocol stands in a neighbouring file, which the language server can't read by itself. */
const shared = `import Counter from "./counter"

system Shared {
  node worker[3]
  link worker -- worker with (latency: uniform(5ms, 25ms), loss: 5%)
  faults OneDown { crash 1 of worker }
  run Counter on worker
  scenario OneCrash under OneDown (duration: 2s, seeds: 3) {
    at 500ms crash(worker[1], for: 500ms)
    expect count(Grown) >= 1
  }
}
`;

/** @param {import('../workbench.mjs').Workbench} workbench */
export default async function web(workbench) {
  const { page, workspace } = workbench;
  const file = path.join(workspace, 'shared.dsys');
  await writeFile(file, shared);

  // VS Code reads what extensions contribute after the window has opened.
  await page.locator('.dsys-lang-file-icon').first().waitFor();
  await workbench.openFile('too-small.dsys');
  await page.locator('.squiggly-error').first().waitFor();
  const deployed = page.locator('.view-line', { hasText: /run\s+Raft/ }).locator('span', { hasText: /^Raft$/ });
  // What is wrong is shown first, before the language server is asked for anything: hovers, then fixes.
  await workbench.hover(deployed.last(), /stops if .* crash[\s\S]*replicates a log/);
  await workbench.picture('web-hover');
  await deployed.last().click();
  await page.keyboard.press('Control+.');
  await page.locator('.action-widget', { hasText: 'Raise' }).waitFor();
  await page.keyboard.press('Enter');
  await page.locator('.squiggly-error').first().waitFor({ state: 'detached' });

  await workbench.openFile('shared.dsys');
  await page.locator('.editor-actions a[aria-label^="Run Simulation"]').first().click();
  const panel = await workbench.webview();
  await panel.locator('.badge', { hasText: /passed/i }).waitFor();
  const cli = path.join(await extensionIn(workbench.extensions), 'dist/cli/dsys.mjs');
  const { stdout } = await promisify(execFile)(process.execPath, [cli, 'run', '--verbose', file]);
  const [digest] = /digest \w+/.exec(stdout);
  assert.ok((await panel.locator('main').textContent()).includes(digest), `the command line has ${digest}`);
  await workbench.picture('web-run-light');
  await workbench.command('Preferences: Toggle between Light/Dark Themes');
  await panel.locator('body.vscode-dark').waitFor();
  await workbench.picture('web-run-dark');
}
