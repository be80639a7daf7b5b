// As a user: type two systems, read what the editor says, repair one, and type beside the picture of the other.

import assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import path from 'node:path';

export const name = 'session: the editor is quiet, and the panel waits for a pause';

/** How long the text must stay unchanged before the panel follows it. */
const quietMs = 300;

const mesh = `import Raft from "dsys/consensus/raft"

system Mesh {
  node peer[12]
  link ring(peer) with (latency: 20ms)
  faults Two { crash 2 of peer }
  requires stays_connected
  run Raft on peer
}
`;

const stake = `import CometBFT from "dsys/products"

system Appchain {
  node val[10] (stake: [22, 16, 13, 11, 9, 8, 7, 6, 5, 3])
  node wallet
  domain provider hetzner = val[0] + val[3] + val[6]
  domain provider ovh = val[1] + val[4]
  domain provider aws = val[2] + val[5] + val[7]
  faults Ban { outage 1 of [hetzner, ovh, aws] with (recovers: true) }
  run CometBFT on val
  workload pay on wallet {
    call Submit(command: unique) to any(val) with (rate: 2/s, timeout: 5s, retries: 2)
  }
  scenario Banned under Ban (duration: 60s, seeds: 1) {
    at 15s outage(hetzner, for: 25s)
    expect downtime(Submit) <= 10s
  }
}
`;

const silent = `protocol Mute { event Heard }
system Room {
  node a[2]
  run Mute on a
  scenario Wait (duration: 1s, seeds: 1) {
    expect count(Heard) > 0
  }
}
`;

/** @param {import('../workbench.mjs').Workbench} workbench */
export default async function quiet(workbench) {
  await repairMesh(workbench);
  await workbench.closeAll();
  await typeBesideStake(workbench);
  await workbench.closeAll();
  await editAfterRun(workbench);
}

/** Enters a text line by line, and returns the name in its `run` line. */
async function enter(workbench, file, text, protocol) {
  const { page } = workbench;
  await writeFile(path.join(workbench.workspace, file), '');
  await workbench.openFile(file);
  await page.locator('.monaco-editor .view-lines').first().click();
  for (const line of text.split(/(?<=\n)/)) await page.keyboard.insertText(line.trimStart());
  // VS Code may have closed a brace by itself, behind the cursor.
  await page.keyboard.press('Control+Shift+End');
  await page.keyboard.press('Delete');
  await page.keyboard.press('Control+s');
  await page.locator('.squiggly-error').first().waitFor({ state: 'attached' });
  return page.locator('.view-line', { hasText: /^\s*run\s/ }).locator('span span', { hasText: protocol });
}

async function repairMesh(workbench) {
  const { page } = workbench;
  const raft = await enter(workbench, 'mesh.dsys', mesh, 'Raft');
  await workbench.hover(raft, 'Needs 7 of 12.');
  await workbench.picture('quiet-mesh-hover');
  await raft.click({ force: true });
  await workbench.quickFix('Assume delays up to', 'quiet-mesh-fixes');
  const card = (await workbench.webview()).getByRole('group', { name: 'Preview' });
  await card.getByText('This comes at the cost of a slower reaction').waitFor();
  await workbench.picture('quiet-mesh-price');

  await raft.click({ force: true });
  await workbench.quickFix('Repair Mesh…', 'quiet-mesh-fixes-again');
  await card.getByText('Removes 2 of 3 errors.').waitFor();
  await workbench.picture('quiet-mesh-repair');
  await card.getByRole('checkbox').check();
  await card.getByText('timing partially_synchronous').waitFor();
  await card.getByRole('checkbox').uncheck();
  await card.getByRole('button', { name: 'Apply' }).click();
  await card.waitFor({ state: 'detached' });
  const links = page.locator('.view-line', { hasText: /link\speer\[/ });
  await links.nth(5).waitFor();
  await workbench.tab('mesh.dsys').click();
  await page.keyboard.press('Control+z');
  await links.first().waitFor({ state: 'detached' });
}

async function typeBesideStake(workbench) {
  const { page } = workbench;
  const comet = await enter(workbench, 'stake.dsys', stake, 'CometBFT');
  const hover = await workbench.hover(comet, 'Needs 67%');
  await workbench.picture('quiet-stake-hover');
  await hover.getByText('System view').click();
  const panel = await workbench.webview();
  await panel.getByTitle('Apply this fix').waitFor();

  await page.locator('.view-line', { hasText: /provider\saws/ }).click({ position: { x: 5, y: 5 } });
  await page.keyboard.press('Control+Enter');
  await page.waitForTimeout(2_000);
  // What the page does within one task is one change. Layouts that arrive later only move the picture.
  await panel.evaluate(`window.changes = 0;
    new MutationObserver((all) => { window.changes += all.some(({ target }) => !target.closest?.('.frame-picture')); })
      .observe(document.getElementById('app'), { subtree: true, childList: true, attributeFilter: ['class', 'disabled'] })`);
  const pauses = await typeAndCountPauses(page, 'domain provider gcp = val[8] + val[9]');
  await panel.getByText('gcp').first().waitFor({ state: 'attached' });
  await page.waitForTimeout(1_500);
  const changes = await panel.evaluate('window.changes');
  assert.ok(changes >= 1 && changes <= 2 * pauses, `the panel changed ${changes} times in ${pauses} pauses`);

  await page.keyboard.type(' +');
  await panel.getByText(/^Line \d+ has an error$/).waitFor();
  assert.ok(await panel.getByTitle('Apply this fix').isDisabled());
  await workbench.picture('quiet-stake-invalid');
  await page.keyboard.press('Backspace');
  await panel.getByText('has an error').waitFor({ state: 'detached' });
  await comet.click({ force: true });
  await workbench.quickFix('Move 7% of the stake away from hetzner', 'quiet-stake-fixes');
  await page.locator('.squiggly-error').waitFor({ state: 'detached' });
  await page.locator('.view-line', { hasText: /survives\s\d/ }).waitFor();
  await workbench.picture('quiet-stake-healthy');
}

/** The end of the text is one pause. A busy machine adds others, since it delays keys. */
async function typeAndCountPauses(page, text) {
  await page.evaluate(`window.keyTimes = [];
    addEventListener('keydown', () => keyTimes.push(performance.now()), { capture: true })`);
  await page.keyboard.type(text, { delay: 150 });
  const times = await page.evaluate('window.keyTimes');
  return times.filter((time, at) => (times[at + 1] ?? Infinity) - time >= quietMs).length;
}

async function editAfterRun(workbench) {
  const { page } = workbench;
  await writeFile(path.join(workbench.workspace, 'silent.dsys'), silent);
  await workbench.openFile('silent.dsys');
  await page.locator('.codelens-decoration a', { hasText: 'Simulate' }).click();
  const label = page.locator('.test-error-content-widget');
  await label.waitFor();
  await page.locator('.view-line', { hasText: /node\sa/ }).click({ position: { x: 5, y: 5 } });
  await page.keyboard.press('Control+Enter');
  await label.waitFor({ state: 'detached' });
}
