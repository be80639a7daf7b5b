// From the bytes of a trace file of 20 MB to its first picture and to the whole run, by the clock: the extension's reader, and the page
// in Chromium without a GPU. VS Code's own time to open a webview isn't included.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { toStoredView } from '../src/output/editor-api/stored-run.ts';
import { listParts } from '../src/stored/trace/read-in-parts.ts';
import { percentile, report } from './report.ts';

const text = `import Raft from "dsys/consensus/raft"
system Store {
  zone east, west
  node server[5] in [east, east, east, west, west]
  node app[2] in [east, west]
  run Raft on server
  workload users on app { call Submit(command: unique) to any(server) with (rate: 10/s, timeout: 1s) }
  scenario Split (duration: 120s, seeds: 1) { at 90s partition(east, west, for: 10s)  expect success(Submit) >= 99% }
}`;

const root = join(import.meta.dirname, '../..');
const tool = (name: string) => import(pathToFileURL(join(root, `test/vscode/${name}.mjs`)).href);
const folder = mkdtempSync(join(tmpdir(), 'dsys-bench-'));
const file = join(folder, 'split.trace');
spawnSync(process.execPath, [join(root, 'dist/cli/dsys.cjs'), 'run', '-', '--no-shrink', '--trace', file], { input: text });
const { playwright } = await (await tool('install')).ensureInstalled();
const browser = await (await tool('browser')).launchBrowser({ playwright, folder });

/** The milliseconds until each part is drawn, in a new page. */
async function measure(): Promise<number[]> {
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 } });
  const started = performance.now();
  await page.setContent('<!doctype html><body class="vscode-light"><main id="app" data-host="trace"></main>');
  await page.evaluate('window.acquireVsCodeApi = () => ({ postMessage() {}, getState() {}, setState() {} })');
  await page.addStyleTag({ path: join(root, 'dist/panel/panel.css') });
  await page.addScriptTag({ path: join(root, 'dist/panel/panel.js') });
  const times: number[] = [];
  for await (const part of listParts(readFileSync(file))) {
    const message = JSON.stringify({ type: 'run', run: toStoredView(part, part.file.header.tool), hasSource: false });
    await page.evaluate(`(async () => {
      dispatchEvent(new MessageEvent('message', { data: JSON.parse(${JSON.stringify(message)}) }));
      do await new Promise(requestAnimationFrame); while (!document.querySelector('.stage-frame *'));
    })()`);
    times.push(performance.now() - started);
  }
  await page.close();
  return times;
}

try {
  const rounds: number[][] = [];
  for (let round = 0; round < 5; round++) rounds.push(await measure());
  const median = (part: number): number =>
    percentile(
      rounds.map((times) => times.at(part) as number),
      0.5,
    );
  report({ name: 'the size of the trace', value: statSync(file).size / 1e6, unit: 'MB' });
  report({ name: 'its first picture', value: median(0), unit: 'ms', maxValue: 2_000 });
  report({ name: 'the whole run', value: median(-1), unit: 'ms' });
} finally {
  await browser.close();
  rmSync(folder, { recursive: true });
}
