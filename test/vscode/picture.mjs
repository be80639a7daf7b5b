// Makes the picture of a network, and those of the walkthrough from the real editor: `node test/vscode/picture.mjs [network|walkthrough]`.
// With `animation`, it records docs/images/playback.png instead: an error, the failure playing, and the repair.
// The extension ships those of the walkthrough, so shrink them afterwards: `pngquant --force --strip --nofs --ext .png walkthrough/*.png`.

import { cp, mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { animatedPng } from './animated-png.mjs';
import { launchBrowser, openPage } from './browser.mjs';
import { ensureInstalled } from './install.mjs';
import { startServer } from './server.mjs';
import { Workbench } from './workbench.mjs';

const here = path.dirname(fileURLToPath(import.meta.url));
const root = path.resolve(here, '../..');
const images = path.join(root, 'docs/images');
const readExamples = async (page) => (await readFile(path.join(root, page), 'utf8')).match(/(?<=```dsys\n).*?(?=```)/gs);
const [chain] = await readExamples('README.md');
const [backbone] = await readExamples('docs/guides/networks.md');

// The walkthrough shows a picture in half of the window, so its text is only readable if the picture is small.
const walkthroughSize = { width: 760, height: 560 };

const installed = await ensureInstalled();
const folder = await mkdtemp(path.join(tmpdir(), 'dsys-picture-'));
const workspace = path.join(folder, 'bank');
await mkdir(workspace);
await mkdir(images, { recursive: true });
const browser = await launchBrowser({ ...installed, folder });
const server = await startServer({ codeServer: installed.codeServer, folder, trust: true });
try {
  const pictures = { network, walkthrough, animation };
  for (const name of process.argv[2] ? [process.argv[2]] : ['network', 'walkthrough']) await pictures[name]();
} finally {
  await browser.close();
  await server.stop();
  await rm(folder, { recursive: true, force: true });
}

async function open(size, artifacts) {
  const { page } = await openPage(browser, size);
  page.setDefaultTimeout(180_000);
  const workbench = new Workbench(page, { server, workspace, extension: root, artifacts });
  await workbench.open();
  return { page, workbench };
}

/** The backbone of docs/guides/networks.md. */
async function network() {
  await writeFile(path.join(workspace, 'network.dsys'), backbone);
  const { page, workbench } = await open({ width: 1000, height: 800 }, folder);
  await workbench.openFile('network.dsys');
  await page.keyboard.press('Control+B');
  await page.locator('.codelens-decoration a', { hasText: 'System view' }).first().click();
  const frame = page.locator('iframe.webview.ready');
  await frame.waitFor();
  await (await workbench.webview()).locator('h1', { hasNotText: '…' }).first().waitFor();
  await page.locator('.notification-toast').waitFor({ state: 'detached' });
  await showOnlyPanel(page, workbench);
  await page.mouse.move(0, 0);
  await frame.screenshot({ path: path.join(images, 'network.png') });
  await workbench.command('View: Close All Editors');
  await page.keyboard.press('Control+B');
}

async function animation() {
  await writeFile(path.join(workspace, 'chain.dsys'), chain);
  const { page, workbench } = await open({ width: 1300, height: 840 }, folder);
  const frames = [];
  const record = async (ms) => frames.push({ png: await page.screenshot(), ms });
  await workbench.openFile('chain.dsys');
  await page.keyboard.press('Control+B');
  await workbench.command('View: Toggle Minimap');
  await page.locator('.squiggly-error').first().waitFor();
  const product = page
    .locator('.view-line', { hasText: /run\sCometBFT/ })
    .locator('span span', { hasText: /^CometBFT$/ })
    .first();
  await workbench.hover(product, 'is cut off');
  await page.waitForTimeout(4_000);
  await record(4_000);
  await product.click({ position: { x: 8, y: 8 } });
  await workbench.quickFix(/Simulate this failure/);
  const replay = await workbench.webview();
  const slider = replay.getByRole('slider', { name: 'Time', exact: true });
  await slider.waitFor();
  await waitForTrace(replay);
  await page.locator('.notification-toast').waitFor({ state: 'detached' });
  await record(1_500);
  // A viewer that shows no animation shows the first frame.
  frames.reverse();
  const { width } = await slider.boundingBox();
  for (const share of [0.1, 0.14, 0.18, 0.22, 0.27, 0.5]) {
    await slider.click({ position: { x: share * width, y: 40 } });
    await record(share < 0.25 ? 500 : 1_500);
  }
  await workbench.tab('chain.dsys').click();
  await workbench.quickFix(/Add 4 links/);
  await page.locator('.view-line', { hasText: /survives/ }).waitFor();
  const panel = await workbench.webview();
  await panel.getByRole('button', { name: 'Run again' }).click();
  await panel
    .locator('.badge', { hasText: /passed/i })
    .first()
    .waitFor();
  await waitForTrace(panel);
  await page.locator('.notification-toast').waitFor({ state: 'detached' });
  await record(4_000);
  await writeFile(path.join(images, 'playback.png'), animatedPng(frames));
}

/** The panel asks for it a moment after it has drawn the network. */
async function waitForTrace(panel) {
  await panel.waitForTimeout(1_000);
  await panel.getByText('Loading the trace').waitFor({ state: 'detached' });
}

/** One picture for each step. */
async function walkthrough() {
  const folder = path.join(root, 'walkthrough');
  const rings = await readFile(path.join(folder, 'two-rings.dsys'), 'utf8');
  await cp(path.join(folder, 'shop.dsys'), path.join(workspace, 'shop.dsys'));
  await writeFile(path.join(workspace, 'two-rings.dsys'), rings);
  await writeFile(path.join(workspace, 'fixed.dsys'), rings.replace('  faults', '  link west[1] -- east[1]\n  faults'));

  const { page, workbench } = await open(walkthroughSize, folder);
  await workbench.openFile('shop.dsys');
  await page.keyboard.press('Control+B');
  await workbench.command('View: Toggle Minimap');
  await page.locator('.squiggly-error').first().waitFor();
  await showFix(workbench, 'Move', 'fix');
  await workbench.command('View: Close All Editors');
  await workbench.openFile('two-rings.dsys');
  await page.locator('.squiggly-error').first().waitFor();
  await page.locator('.statusbar-item', { hasText: 'checking' }).waitFor({ state: 'hidden' });
  // The lenses move the lines, which must not happen under the pointer.
  await page.locator('.codelens-decoration a', { hasText: 'survive' }).waitFor();
  await page
    .locator('.view-line span', { hasText: /^stays_connected$/ })
    .first()
    .hover();
  await page.locator('.monaco-hover:not(.hidden)', { hasText: 'splits if' }).waitFor();
  // It fades in, and its second part arrives later.
  await page.locator('.monaco-hover', { hasText: /Loading|Checking for/ }).waitFor({ state: 'hidden' });
  await page.waitForTimeout(4_000);
  await workbench.screenshot('check');
  await page.keyboard.press('Escape');
  await showFix(workbench, 'Add', 'link');

  await workbench.command('dsys: Show System View');
  await (await workbench.webview()).locator('.stage').waitFor();
  await showOnlyPanel(page, workbench);
  await workbench.screenshot('topology');

  await page.close();
  await simulation(folder);
}

async function showFix(workbench, hasText, picture) {
  await workbench.page.locator('.codelens-decoration a').first().waitFor();
  await workbench.command('dsys: Fix Problem…');
  await workbench.page.locator('.action-widget', { hasText }).waitFor();
  await workbench.screenshot(picture);
  await workbench.page.keyboard.press('Escape');
}

async function simulation(folder) {
  const { page, workbench } = await open(walkthroughSize, folder);
  await workbench.openFile('fixed.dsys');
  if (await page.locator('.part.sidebar').isVisible()) await page.keyboard.press('Control+B');
  await page.locator('.codelens-decoration a', { hasText: 'Simulate' }).first().click();
  await (await workbench.webview()).locator('.badge').waitFor();
  await page.locator('.notification-toast').waitFor({ state: 'detached' });
  await showOnlyPanel(page, workbench);
  await workbench.screenshot('run');
}

async function showOnlyPanel(page, workbench) {
  await workbench.command('View: Focus First Editor Group');
  await workbench.command('View: Close All Editors in Group');
  await page.setViewportSize({ ...page.viewportSize(), height: 800 });
  await page.waitForTimeout(1_500);
}
