// From Simulate to the verdict in the panel, for `orders.dsys`: the CPU time of the language server, its workers, the relay and Chromium.
// This process stands in for the extension host: it parses the server's messages and passes them on to the page as JSON.
import { EventEmitter, once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { type RunProgressParams, requests, runProgressNotification } from '../src/output/editor-api/messages.ts';
import { type PanelSubject, protocolVersion } from '../src/output/editor-api/panel-messages.ts';
import type { RunView } from '../src/output/editor-api/view-model.ts';
import { openText, readCpuSeconds, startServer, waitUntilIdle } from './editor-session.ts';
import { percentile, report } from './report.ts';

const root = join(import.meta.dirname, '../..');
const text = readFileSync(join(root, 'bench/orders.dsys'), 'utf8');
const uri = 'file:///bench/orders.dsys';
const rounds = 3;

/** The page fetches one message after the other, and notes when it has drawn the axis and the verdict. */
const html = `<!doctype html><link rel="stylesheet" href="panel.css"><body class="vscode-light"><main id="app"></main><script>
  const frame = () => new Promise(requestAnimationFrame);
  window.verdict = new Promise((resolve) => {
    window.acquireVsCodeApi = () => ({ postMessage: ({ type }) => type === 'drawn' && resolve(), getState() {}, setState() {} });
  }).then(async () => { while (document.querySelector('[aria-busy=true]')) await frame(); return Date.now(); });
  onload = async () => {
    for (;;) {
      dispatchEvent(new MessageEvent('message', { data: await (await fetch('next')).json() }));
      window.firstFrame ??= frame().then(frame).then(Date.now);
    }
  };
</script><script src="panel.js"></script>`;

const tool = (name: string) => import(pathToFileURL(join(root, `test/vscode/${name}.mjs`)).href);
const folder = mkdtempSync(join(tmpdir(), 'dsys-bench-'));
const { playwright } = await (await tool('install')).ensureInstalled();
const browser = await (await tool('browser')).launchBrowser({ playwright, folder });
const devtools = await browser.newBrowserCDPSession();

interface Figures {
  readonly server: number;
  readonly relay: number;
  readonly panel: number;
  readonly firstFrameMs: number;
  readonly kilobytes: number;
}

interface Relay {
  readonly address: string;
  readonly sent: readonly string[];
  show(subject: PanelSubject): void;
  close(): void;
}

async function startRelay(): Promise<Relay> {
  const sent: string[] = [];
  const news = new EventEmitter();
  let taken = 0;
  const server = createServer(async ({ url = '' }, response) => {
    if (url === '/next') {
      const at = taken++;
      if (at === sent.length) await once(news, 'sent');
      response.end(sent[at]);
    } else if (/^\/\w+\.(js|css)$/.test(url)) response.end(readFileSync(join(root, 'dist/panel', url)));
    else response.setHeader('content-type', 'text/html; charset=utf-8').end(html);
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const show = (subject: PanelSubject): void => {
    sent.push(JSON.stringify({ version: protocolVersion, type: 'show', origin: { uri }, subject }));
    news.emit('sent');
  };
  const close = (): void => server.close().closeAllConnections();
  return { address: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`, sent, show, close };
}

async function readBrowserSeconds(): Promise<number> {
  const { processInfo }: { processInfo: { cpuTime: number }[] } = await devtools.send('SystemInfo.getProcessInfo');
  return processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0);
}

/** The first run of a new server, with the parameters of the extension. */
async function measure(): Promise<Figures> {
  const { connection, proc, stop } = await startServer(root);
  const relay = await startRelay();
  const page = await browser.newPage({ viewport: { width: 660, height: 800 } });
  await page.goto(relay.address);
  await openText(connection, uri, text);
  await waitUntilIdle(proc);
  connection.onNotification(runProgressNotification, ({ progress }: RunProgressParams) =>
    relay.show({ kind: 'running', running: { system: 'Shop', scenario: 'NorthFails', progress } }),
  );
  const read = async (): Promise<number[]> => [readCpuSeconds(proc.all), readCpuSeconds('/proc/self'), await readBrowserSeconds()];
  const before = await read();
  const started = Date.now();
  const params = { uri, keepsEvents: true, shrinks: false, isLight: true, progressToken: 'bench' };
  const run = await connection.sendRequest<RunView>(requests.run, params);
  relay.show({ kind: 'run', run });
  await page.evaluate('verdict');
  const [server = 0, own = 0, panel = 0] = (await read()).map((seconds, at) => seconds - (before[at] as number));
  const firstFrameMs = (await page.evaluate('firstFrame')) - started;
  await page.close();
  relay.close();
  await stop();
  const kilobytes = relay.sent.reduce((sum, message) => sum + Buffer.byteLength(message), 0) / 1e3;
  return { server, relay: own, panel, firstFrameMs, kilobytes };
}

try {
  const measured: Figures[] = [];
  for (let round = 0; round < rounds; round++) measured.push(await measure());
  const reportMedian = (name: string, unit: string, read: (figures: Figures) => number, target: { maxValue?: number } = {}): void =>
    report({ name, value: percentile(measured.map(read), 0.5), unit, ...target });
  reportMedian('from Simulate to the verdict, all processes', 'CPU-s', ({ server, relay, panel }) => server + relay + panel);
  reportMedian('of that, the server and its workers', 'CPU-s', ({ server }) => server);
  reportMedian('of that, the relay', 'CPU-s', ({ relay }) => relay);
  reportMedian('of that, the panel', 'CPU-s', ({ panel }) => panel);
  reportMedian('the first frame in an open panel', 'ms', ({ firstFrameMs }) => firstFrameMs, { maxValue: 300 });
  reportMedian('sent to the panel', 'KB', ({ kilobytes }) => kilobytes);
} finally {
  await browser.close();
  rmSync(folder, { recursive: true });
}
