// A long run opens at once, fills as it goes and can be stopped. Afterwards everything works as before, and a long trace loads on demand.

import { strict as assert } from 'node:assert';
import { rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { expectAccessible } from '../accessibility.mjs';

export const name = 'session: stop a long run';

const town = (duration) => `protocol Counting {
  var count = 0
  operation Add()
  message Told(count: Int)
  on op: Add { count += 1  broadcast Told(count)  reply }
  on m: Told { }
}
system Town {
  zone east, west
  node server[3] in [east, west]
  node user[2] in [east, west]
  run Counting on server
  workload users on user { call Add() to any(server) with (rate: 100/s, timeout: 200ms) }
  scenario Busy (duration: ${duration}s, seeds: 1) {
    at ${duration / 50}s crash(server[0], for: ${duration / 50}s)
    at ${duration / 2}s isolate(server[1], for: ${duration / 4}s)
  }
}
`;
const other = 'protocol Other { operation Add()  on op: Add { reply } }\n';

/** @param {import('../workbench.mjs').Workbench} workbench */
export default async function cancel(workbench) {
  const { page, workspace } = workbench;
  const simulate = () => page.locator('.editor-actions a[aria-label^="Run Simulation"]').first().click();
  await workbench.openFile('long.dsys');
  await simulate();
  const panel = await workbench.webview();
  await panel.getByRole('heading', { name: /^Running: [\d,]+ of 10,000 seeds/ }).waitFor();
  assert.equal(await page.locator('.notification-toast').count(), 0, 'a run has no notification');
  await workbench.picture('run-in-progress');
  await panel.getByRole('button', { name: 'Stop' }).click();
  await panel.getByText('There is no verdict.').waitFor();

  const file = path.join(workspace, 'busy.dsys');
  await writeFile(file, town(20_000));
  // The panel has the focus, and a file would open on top of it.
  await page.locator('.tab', { hasText: 'long.dsys' }).click();
  await page.locator('.editor-group-container.active', { hasText: 'long.dsys' }).waitFor();
  await workbench.openFile('busy.dsys');
  await simulate();
  await panel.getByText(/So far, [\d,]+ of [\d,]+ calls failed/).waitFor();
  await workbench.picture('run-fills');
  await panel.getByRole('button', { name: 'Stop' }).press('Escape');
  await panel.getByRole('heading', { name: /^Stopped at / }).waitFor();
  await panel.locator('.served-row').first().waitFor();
  await workbench.picture('run-stopped');
  await expectAccessible(panel, 'stopped');

  await writeFile(file, town(40));
  await page.locator('.view-line', { hasText: /duration:\s40s/ }).waitFor();
  await panel.getByRole('button', { name: 'Run again' }).click();
  await panel.locator('.badge', { hasText: 'Ran' }).waitFor();
  await panel.getByRole('button', { name: 'Messages', exact: true }).click();
  await panel.getByText(/[\d,]{6} messages · digest/).waitFor();
  await workbench.picture('trace-loaded');

  await writeFile(file, town(20_000).replace('run Counting', 'run Counting or Other') + other);
  await page.locator('.codelens-decoration a', { hasText: 'Compare' }).first().click();
  await panel.getByText(/So far, [\d,]+ of [\d,]+ calls failed/).waitFor();
  assert.equal(await panel.getByText('This is the previous run.').count(), 0);
  await panel.getByRole('button', { name: 'Stop' }).click();
  await panel.getByText('There is no verdict.').waitFor();
  await rm(file);
}
