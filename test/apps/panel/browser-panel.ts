// The panel in Chromium, beside the real server. DSYS_PICTURES names a folder for screenshots.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'vitest';
import { nodeLabel } from '../../../src/base/node-label.ts';
import { type FailureScenarioResult, type ReplaysResult, requests, type ScenariosResult } from '../../../src/output/editor-api/messages.ts';
import { type PanelSubject, protocolVersion } from '../../../src/output/editor-api/panel-messages.ts';
import type { SystemsView } from '../../../src/output/editor-api/system-view.ts';
import type { RunView, TopologyView } from '../../../src/output/editor-api/view-model.ts';
import { LspClient } from '../../support/lsp-client.ts';

// These modules are JavaScript without types.
export const tool = (name: string) => import(new URL(`../../vscode/${name}.mjs`, import.meta.url).href);
const { findChromium, launchBrowser, openPage } = await tool('browser');

export const hasBrowser = Boolean(await findChromium());
export const uri = 'file:///panel/system.dsys';
const bundles = join(process.env.DSYS_TEST_BUNDLES ?? join(import.meta.dirname, '../../../dist'), 'panel');

export const narrow = { width: 660, height: 800 };
export const wide = { width: 1380, height: 800 };

/** Runs in the page, and lists the stage's texts that are small, leave their picture or card, or overlap another. */
const untidyLabels = `[...document.querySelectorAll('.stage svg, .compare-chart svg')].flatMap((svg) => {
  const labels = [...svg.querySelectorAll('text')].filter((text) => text.textContent.trim() !== '');
  const boxes = labels.map((text) => text.getBoundingClientRect());
  const isIn = (a, b) => a.left >= b.left - 1 && a.right <= b.right + 1 && a.top >= b.top - 1 && a.bottom <= b.bottom + 1;
  const overlap = (a, b) => a.left < b.right - 1 && b.left < a.right - 1 && a.top < b.bottom - 2 && b.top < a.bottom - 2;
  return labels.flatMap((text, at) => {
    const frames = [svg, text.closest('.card, .party, .place')?.querySelector('rect') ?? svg];
    const isSmall = parseFloat(getComputedStyle(text).fontSize) * text.getScreenCTM().a < 11.99;
    const isClipped = !frames.every((frame) => isIn(boxes[at], frame.getBoundingClientRect()));
    const overlaps = boxes.some((other, index) => index !== at && overlap(boxes[at], other));
    return [isSmall && 'small', isClipped && 'clipped', overlaps && 'overlaps'].filter(Boolean).map((why) => why + ': ' + text.textContent);
  });
})`;

/** Runs in the page, and lists what the words name or number, but the picture lacks. */
const unlabelled = `(known) => {
  const read = (selector) => [...document.querySelectorAll(selector)].map((element) => element.textContent);
  const labels = read('svg text, .stage-legend, .served-keys').join(' ');
  const names = read('h1 > span > code').flatMap((name) => name.split(/ -- |–/));
  const marks = read('.fact-mark');
  return [
    ...names.filter((name) => known.includes(name) && !labels.includes(name)),
    ...read('.frame-facts .frame-number').filter((number) => !marks.includes(number)),
  ];
}`;

/** Runs in the page, and lists the cards and nodes that look unharmed although the headline of a failure names them. */
const unmarked = `(() => {
  const names = [...document.querySelectorAll('h1:has(.is-stops) > span > code')].map((element) => element.textContent);
  const cards = [...document.querySelectorAll('.card.fine:not([data-facts]) .name')].map((name) => name.firstChild.textContent);
  const nodes = [...document.querySelectorAll(':is([class="stage-node"], [class="stage-node named"]):not([data-facts])')].map(
    (node) => (node.querySelector('[aria-label]') ?? node).getAttribute('aria-label')?.split(': ')[0],
  );
  const hasCuts = document.querySelector('.stage-view .cut-mark') !== null;
  return [...cards, ...(hasCuts ? [] : nodes)].filter((name) => names.includes(name));
})()`;

export type Panel = Awaited<ReturnType<typeof openPanel>>;

export async function openPanel(screen: { width: number; height: number }) {
  const folder = mkdtempSync(join(tmpdir(), 'dsys-panel-'));
  const client = await LspClient.start(undefined, undefined, true);
  await client.open(uri, '');
  const browser = await launchBrowser({ playwright: (await (await tool('install')).ensureInstalled()).playwright, folder });
  const { page } = await openPage(browser, screen);
  const errors: string[] = [];
  page.setDefaultTimeout(30_000);
  page.on('pageerror', (error: Error) => errors.push(`${error.stack}`));
  await page.setContent('<!doctype html><html lang="en"><title>dsys</title><body class="vscode-light"><main id="app"></main>');
  await page.evaluate('window.acquireVsCodeApi = () => ({ postMessage: (sent) => posted.push(sent), getState() {}, setState() {} })');
  await page.evaluate('posted = []');
  await page.addStyleTag({ path: join(bundles, 'panel.css') });
  for (const name of ['elk.js', 'land.js', 'plot.js', 'panel.js']) await page.addScriptTag({ path: join(bundles, name) });

  /** Waits until the picture has its layout, and is drawn. */
  async function settle() {
    await page.evaluate('new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(resolve))))');
    await page.waitForFunction("!document.querySelector('[aria-busy=true]')");
  }

  async function show(name: string, subject: PanelSubject, isUnsaved = true) {
    const message = { version: protocolVersion, type: 'show', origin: { uri, scenario: name, isUnsaved }, subject };
    await page.evaluate(`posted = []; postMessage(JSON.parse(${JSON.stringify(JSON.stringify(message))}), '*')`);
    await page.waitForFunction("posted.some(({ type }) => type === 'drawn' || type === 'problem')");
    await settle();
    if (process.env.DSYS_PICTURES) await page.screenshot({ path: join(process.env.DSYS_PICTURES, `${name}.png`) });
    expect(errors).toEqual([]);
  }

  async function showSystem(name: string, text: string, isUpdate = false) {
    await client.change(uri, text);
    const view = await client.request<SystemsView>(requests.systemView, { uri });
    await show(name, { kind: 'system', view, isUpdate });
    return view.systems[0]!;
  }

  /** The first scenario of the current text, if it has one. */
  async function showScenario(name: string, options = {}) {
    const first = (await client.request<ScenariosResult>(requests.scenarios, { uri })).find(({ explores }) => !explores);
    if (!first) return null;
    const params = { uri, system: first.system, scenario: first.scenario, keepsEvents: true, shrinks: false, ...options };
    const run = await client.request<RunView>(requests.run, params);
    await show(name, { kind: 'run', run }, false);
    return run;
  }

  /** The first replay of the current text, if it has one. */
  async function showReplay(name: string) {
    const params = (await client.request<ReplaysResult>(requests.replays, { uri }))[0]?.params;
    if (!params) return null;
    const { scenario } = await client.request<FailureScenarioResult>(requests.failureScenario, params);
    const run = await client.request<RunView>(requests.run, { uri, system: params.system, scenario, runs: 1 });
    await show(name, { kind: 'run', run });
    return run;
  }

  async function expectTidy() {
    await settle();
    expect(await page.evaluate(untidyLabels), `at ${page.viewportSize().width} pixels`).toEqual([]);
  }

  async function expectLabelled({ system, nodes, zones, domains = [] }: TopologyView, components: readonly { name: string }[]) {
    const known = [...nodes, ...zones, ...domains, ...components].map(({ name }) => nodeLabel(name)).filter((name) => name !== system);
    expect(await page.evaluate(`(${unlabelled})(${JSON.stringify(known)})`), await page.locator('h1').innerText()).toEqual([]);
    expect(await page.evaluate(unmarked), await page.locator('h1').innerText()).toEqual([]);
  }

  async function expectTidyAtBothWidths() {
    for (const size of [wide, screen]) {
      await page.setViewportSize(size);
      await expectTidy();
    }
  }

  async function close() {
    await browser.close();
    await client.stop();
    rmSync(folder, { recursive: true });
    expect(errors).toEqual([]);
  }

  return { client, page, show, showSystem, showScenario, showReplay, settle, expectLabelled, expectTidy, expectTidyAtBothWidths, close };
}
