// As a user: watch a run on its network, crash its leader with a click, save that line, and open the debugger there.

import { strict as assert } from 'node:assert';
import { writeFile } from 'node:fs/promises';
import path from 'node:path';

export const name = 'session: a click on the stage adds a fault to the scenario';

const text = `import Raft from "dsys/consensus/raft"

system Cluster {
  node v[5]
  link mesh(v) with (latency: 20ms)
  timing partially_synchronous(delay: 50ms, gst: 0s)
  run Raft on v
  scenario Halves (duration: 12s, seeds: 1) {
    at 3s partition({v[0], v[1]}, {v[2], v[3], v[4]}, for: 6s)
  }
}
`;

/** @param {import('../workbench.mjs').Workbench} workbench */
export default async function stage(workbench) {
  const { page } = workbench;
  await writeFile(path.join(workbench.workspace, 'cluster.dsys'), text);
  await workbench.openFile('cluster.dsys');
  await page.locator('.codelens-decoration a', { hasText: 'Simulate' }).first().click();
  const panel = await workbench.webview();
  await panel.getByText('2 of 5').waitFor();
  await workbench.picture('stage-split');

  await panel.getByRole('button', { name: /^v\[4\]: up/ }).click();
  await workbench.picture('stage-menu');
  await panel.getByRole('menuitem', { name: /^Crash it/ }).click();
  await panel.getByRole('button', { name: /^v\[4\]: crashed/ }).waitFor();
  assert.equal(await panel.locator('.stage-frame').getByText('2 of 5').count(), 2);
  await workbench.picture('stage-added');
  await panel.getByRole('button', { name: 'Save in the scenario' }).click();
  await page.locator('.view-line', { hasText: /at\s[\d.]+s\scrash\(v\[4\]\)/ }).waitFor();

  await panel.getByRole('button', { name: /^v\[2\]: up/ }).click();
  await panel.getByRole('menuitem', { name: 'Show the state of v[2]' }).click();
  await workbench.picture('stage-state');
  await panel.getByRole('button', { name: 'Debug from here' }).click();
  await page.locator('.debug-toolbar').waitFor();
  await page.locator('.debug-call-stack', { hasText: 'v[2]' }).waitFor();
  await workbench.picture('stage-debugger');
  assert.ok(await panel.locator('.stage').isVisible(), 'the code opens beside the panel');
  await page.locator('.debug-toolbar [aria-label^="Stop"]').click();
  await page.locator('.debug-toolbar').waitFor({ state: 'hidden' });
}
