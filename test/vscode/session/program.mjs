// As a user: run a system with an external protocol, pick its program, and read the program's messages and log in the panel.

import { strict as assert } from 'node:assert';
import { rm, writeFile } from 'node:fs/promises';
import path from 'node:path';

export const name = 'session: a program that the user picks, with its messages and log';

const files = {
  'relay.dsys': `external protocol Relay { operation Ask(): Int }
system Pair {
  node server[2]
  node client
  channel nodes -- nodes with (latency: 5ms)
  run Relay on server
  scenario Once (duration: 100ms, seeds: 1) {
    at 20ms call Ask() from client to server[0]
    expect success(Ask) == 100%
  }
}
`,
  'relay.js': `require('readline').createInterface({ input: process.stdin }).on('line', (line) => {
  const { src, dest, body } = JSON.parse(line);
  console.error('got ' + body.type);
  if (body.type === 'init') console.log(JSON.stringify({ src: dest, dest: src, body: { type: 'init_ok', in_reply_to: body.msg_id } }));
  if (body.type === 'ask') console.log(JSON.stringify({ src: dest, dest: 'n1', body: { type: 'pass_on', hops: 1 } }));
  if (body.type === 'pass_on') throw new Error('nobody to ask');
});
`,
};

/** @param {import('../workbench.mjs').Workbench} workbench */
export default async function program(workbench) {
  const { page, workspace } = workbench;
  for (const [file, text] of Object.entries(files)) await writeFile(path.join(workspace, file), text);
  try {
    await workbench.openFile('relay.dsys');
    await page.locator('.editor-actions a[aria-label^="Run Simulation"]').first().click();
    await page.locator('.quick-input-title', { hasText: 'Program for Relay' }).waitFor();
    await page.locator('.quick-input-list .monaco-list-row', { hasText: 'relay.js' }).click();
    const panel = await workbench.webview();
    await panel.locator('.badge.failed').waitFor();
    assert.match(await panel.locator('h1').textContent(), /relay\.js:6: Error: nobody to ask/);
    await workbench.picture('program');
    await panel.getByRole('button', { name: 'Events', exact: true }).click();
    await panel.locator('.event-log').scrollIntoViewIfNeeded();
    await panel.locator('.log-row', { hasText: 'got pass_on' }).first().waitFor();
    await workbench.picture('program-log');
    assert.match(await panel.locator('.legend').textContent(), /pass_on/);
  } finally {
    for (const file of Object.keys(files)) await rm(path.join(workspace, file));
  }
}
