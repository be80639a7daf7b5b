// The panel in Chromium, beside the real server. DSYS_PICTURES names a folder for screenshots.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'vitest';
import { type PanelSubject, protocolVersion } from '../../../src/output/editor-api/panel-messages.ts';
import { LspClient } from '../../support/lsp-client.ts';

// These modules are JavaScript without types.
export const tool = (name: string) => import(new URL(`../../vscode/${name}.mjs`, import.meta.url).href);
const { findChromium, launchBrowser, openPage } = await tool('browser');

export const hasBrowser = Boolean(await findChromium());
export const uri = 'file:///panel/system.dsys';
const bundles = join(process.env.DSYS_TEST_BUNDLES ?? join(import.meta.dirname, '../../../dist'), 'panel');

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
  for (const name of ['elk.js', 'panel.js']) await page.addScriptTag({ path: join(bundles, name) });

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

  async function close() {
    await browser.close();
    await client.stop();
    rmSync(folder, { recursive: true });
    expect(errors).toEqual([]);
  }

  return { client, page, show, settle, close };
}
