// A frame of the stage and a jump in time, in Chromium without a GPU: the CPU time of all its processes. Also the first drawing.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { requests } from '../src/output/editor-api/messages.ts';
import { type PanelSubject, protocolVersion } from '../src/output/editor-api/panel-messages.ts';
import type { RunView } from '../src/output/editor-api/view-model.ts';
import { LspClient } from '../test/support/lsp-client.ts';
import { askServer } from './editor-session.ts';
import { percentile, report } from './report.ts';

const split = `import Pbft from "dsys/consensus/pbft"
system Chain {
  node v[7]
  link ring(v) with (latency: 20ms)
  link v[0] -- v[3] with (latency: 150ms)
  timing partially_synchronous(delay: 200ms, gst: 1s)
  run Pbft on v
  workload users on v { call Submit("pay") to any(v) with (rate: 2/s, timeout: 3s) }
  scenario Watched (duration: 30s, seeds: 1) { at 5s partition(v[0..3], v[4..6], for: 10s) }
}`;

/** Each peer sends two messages in each round. */
function writeWave(peers: number, rounds: number): string {
  const zones = [0, 1, 2, 3, 4].map(
    (at) => `zone z${at}  node p${at}[${peers / 5}] in z${at}
  link random(p${at}, degree: 6) with (latency: 8ms)
  link p${at}[1..5] -- p${(at + 1) % 5}[6..10] with (latency: 50ms)`,
  );
  return `protocol Relay {
  var has = false
  var rounds = 0
  message Block()
  event Heard()
  operation Publish()
  timer tick
  show spread: Heard
  fun hear() { if not has { has = true  emit Heard()  set tick after random(20ms..80ms) } }
  on op: Publish { hear()  reply }
  on m: Block { hear() }
  on timeout tick { send Block() to choose(neighbors, 2)  rounds += 1  if rounds < ${rounds} { set tick after 150ms } }
}
system Overlay {
  ${zones.join('\n  ')}
  run Relay on nodes
  scenario Watched (duration: ${3 + Math.ceil(rounds * 0.15)}s, seeds: 1) {
    at 0s partition(z3, nodes \\ z3, for: 1500ms)
    at 100ms call Publish() from p0[0] to p0[0]
  }
}`;
}

const root = join(import.meta.dirname, '../..');
const prototype = process.env.DSYS_BENCH_STAGE_PROTOTYPE;
const tool = (name: string) => import(pathToFileURL(join(root, `test/vscode/${name}.mjs`)).href);
const folder = mkdtempSync(join(tmpdir(), 'dsys-bench-'));
const uri = 'file:///bench/stage.dsys';
const client = await LspClient.start(undefined, undefined, true);
const { playwright } = await (await tool('install')).ensureInstalled();
const browser = await (await tool('browser')).launchBrowser({ playwright, folder });
const devtools = await browser.newBrowserCDPSession();
const page = await browser.newPage({ viewport: { width: 1380, height: 800 } });

async function loadPanel(): Promise<void> {
  await page.goto('about:blank');
  await page.setContent('<!doctype html><body class="vscode-light"><main id="app"></main>');
  await page.evaluate(`
    window.acquireVsCodeApi = () => ({ postMessage() {}, getState() {}, setState() {} });
    window.tell = (message) => dispatchEvent(new MessageEvent('message', { data: { version: ${protocolVersion}, ...message } }));
    window.stage = { seek: (timeMs) => tell({ type: 'follow', timeMs, node: 0, message: -1 }) };`);
  await page.addStyleTag({ path: join(root, 'dist/panel/panel.css') });
  await page.addScriptTag({ path: join(root, 'dist/panel/panel.js') });
}

function show(subject: PanelSubject): Promise<void> {
  return page.evaluate(`tell(JSON.parse(${JSON.stringify(JSON.stringify({ type: 'show', origin: { uri }, subject }))}))`);
}

async function openPanel(text: string): Promise<RunView> {
  const params = { uri, scenario: 'Watched', seed: 1 };
  const run = await askServer<RunView>(root, text, requests.run, params);
  await loadPanel();
  await show({ kind: 'run', run });
  return run;
}

/** From the request for the outline of an open file to the frame that has its nodes, by the clock. The median of five new pages. */
async function measureFirstDrawing(text: string): Promise<number> {
  await client.change(uri, text);
  const rounds: number[] = [];
  for (let round = 0; round < 5; round++) {
    await loadPanel();
    const started = performance.now();
    await show({ kind: 'system', view: await client.request(requests.systemView, { uri, upTo: 'outline' }), isUpdate: false });
    await page.evaluate(
      "(async () => { do await new Promise(requestAnimationFrame); while (!document.querySelector('.stage-frame *')); })()",
    );
    rounds.push(performance.now() - started);
  }
  return percentile(rounds, 0.5);
}

/** Gives the prototype a trace of the same run. */
async function openPrototype(cwd: string, scene: string, text: string): Promise<void> {
  const file = join(folder, 'watched.dsys');
  writeFileSync(file, text);
  rmSync(join(cwd, `raw/${scene}.jsonl`));
  const run = [join(root, 'dist/cli/dsys.cjs'), 'run', file, '--seed=1', '--runs=1', '--search=0', `--trace=raw/${scene}.jsonl`];
  for (const args of [run, ['convert.mjs'], ['build.mjs']]) execFileSync(process.execPath, args, { cwd });
  await page.goto(pathToFileURL(join(cwd, `out/${scene}.html`)).href);
  await page.waitForFunction('window.stage');
}

async function readCpuMs(): Promise<number> {
  const { processInfo }: { processInfo: { cpuTime: number }[] } = await devtools.send('SystemInfo.getProcessInfo');
  return processInfo.reduce((sum, { cpuTime }) => sum + 1e3 * cpuTime, 0);
}

/** The median of five rounds of sixty frames. */
async function measureFrame(timeOf: (frame: number) => number): Promise<number> {
  const times = Array.from({ length: 60 }, (_, frame) => timeOf(frame));
  const rounds: number[] = [];
  for (let round = 0; round < 5; round++) {
    const before = await readCpuMs();
    await page.evaluate(
      `(async () => { for (const time of [${times}]) { stage.seek(time); await new Promise(requestAnimationFrame); } })()`,
    );
    rounds.push(((await readCpuMs()) - before) / times.length);
  }
  return percentile(rounds, 0.5);
}

try {
  await client.open(uri, '');
  const scenes = [
    { nodes: '7', scene: 'split', text: split, timeOf: (frame: number): number => 20_100 + frame },
    { nodes: '2,000', scene: 'wave', text: writeWave(2_000, 14), timeOf: (frame: number): number => 700 + 10 * frame },
    { nodes: '10,000', scene: 'wave', text: writeWave(10_000, 14), timeOf: (frame: number): number => 900 + 10 * frame },
  ];
  for (const { nodes, scene, text, timeOf } of scenes) {
    await openPanel(text);
    const value = await measureFrame(timeOf);
    if (prototype) await openPrototype(prototype, scene, text);
    const target = prototype ? { reference: { name: 'the prototype', value: await measureFrame(timeOf) }, maxRatio: 1.5 } : {};
    report({ name: `a frame of ${nodes} nodes`, value, unit: 'ms', ...target });
  }
  for (const [nodes, text] of Object.entries({ 7: split, '2,000': readFileSync(join(root, 'bench/peers.dsys'), 'utf8') }))
    report({ name: `the first drawing of ${nodes} nodes`, value: await measureFirstDrawing(text), unit: 'ms', maxValue: 200 });
  const { scene, durationMs } = await openPanel(writeWave(2_000, 250));
  const knownMs = scene?.knownMs ?? 0;
  const value = await measureFrame((frame) => ((frame * 0.618) % 1) * knownMs);
  report({ name: 'a jump in a run of a million messages', value, unit: 'ms', maxValue: 100 });
  report({ name: 'the part of that run that its trace leaves out', value: 100 * (1 - knownMs / durationMs), unit: '%' });
} finally {
  await browser.close();
  await client.stop();
  rmSync(folder, { recursive: true });
}
