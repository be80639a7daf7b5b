import { afterAll, beforeAll, expect, test } from 'vitest';
import { CancellationTokenSource } from 'vscode-jsonrpc/node';
import { countSteps } from '../../src/findings/served-rows.ts';
import { type RunProgressParams, requests, runKey, runProgressNotification } from '../../src/output/editor-api/messages.ts';
import { addDetails, type DetailLevel, type RunDetails } from '../../src/output/editor-api/run-details.ts';
import type { LiveProgress } from '../../src/output/editor-api/running-view.ts';
import type { RunView } from '../../src/output/editor-api/view-model.ts';
import { LspClient } from '../support/lsp-client.ts';

const uri = 'file:///live/counting.dsys';

const counting = (scenario: string, invariant = 'a.count >= 0') => `protocol Counting {
  var count = 0
  operation Add()
  message Told(count: Int)
  on op: Add { count += 1  broadcast Told(count)  reply }
  on m: Told { }
  invariant Holds { forall a in members: ${invariant} }
}
system Town {
  const n = 3
  zone east, west
  node server[n] in [east, west]
  node user[2] in [east, west]
  run Counting on server
  workload users on user { call Add() to any(server) with (rate: 100/s, timeout: 200ms) }
  scenario Busy ${scenario}
}`;

const shop = (expectation: string) => `${counting('(duration: 1s) { }').replace(/system Town.*/s, '')}
system Shop {
  zone east, west
  node web[2] in [east, west] (capacity: 100/s)
  faults OneZone { outage any zone }
  run Counting on web
  service Buy { needs serving(web)  survives OneZone with (rto: 1min) }
  workload buyers { call Buy with (rate: 150/s, timeout: 1s) }
  scenario Busy under OneZone (duration: 30s, seeds: 1) { at 5s outage(east)  ${expectation} }
}`;

const search = counting('(duration: 1s, seeds: 1) { vary load in 50/s..800/s  expect success(Add) >= 99% }')
  .replace('const n = 3', 'const n = 3  const load = 100/s')
  .replace('server[n] in [east, west]', 'server[n] in [east, west] (capacity: 300/s)')
  .replace('rate: 100/s', 'rate: load');

const zones = Array.from({ length: 30 }, (_, at) => `zone_number_${at}`);
const endless = `protocol Echo { operation Ask()  on op: Ask { reply } }
system Wide {
  zone ${zones.join(', ')}
  node server[2]
  node user[30] in [${zones.join(', ')}]
  run Echo on server
  workload users on user { call Ask() to any(server) with (rate: 20/s, timeout: 200ms) }
  scenario Endless (duration: 10h, seeds: 3) { ${zones.map((zone, at) => `at ${at + 1}min outage(${zone}, for: 10s)`).join('  ')} }
}`;

let client: LspClient;
let onProgress: (params: RunProgressParams) => void = () => undefined;

beforeAll(async () => {
  client = await LspClient.start();
  client.connection.onNotification(runProgressNotification, (params: RunProgressParams) => onProgress(params));
  await client.open(uri, '');
});
afterAll(() => client.stop());

const run = (params: object) =>
  client.request<RunView>(requests.run, { uri, scenario: 'Busy', keepsEvents: true, shrinks: false, ...params });
const load = async (view: RunView, level: DetailLevel) =>
  addDetails(view, level, await client.request<RunDetails>(requests.runDetails, { key: view.deferred?.key, level }));
const size = (data: unknown) => JSON.stringify(data).length;

test.each([
  { name: 'a long run', text: counting('(duration: 20s, seeds: 1) { at 5s crash(server[0], for: 2s) }'), hasTables: false },
  { name: 'the worst of several seeds', text: counting('(duration: 15s, seeds: 2) { expect success(Add) >= 99% }'), hasTables: false },
  { name: 'a short run', text: counting('(duration: 200ms, seeds: 1) { }'), hasTables: true },
  { name: 'a violation', text: counting('(duration: 15s, seeds: 1) { }', 'a.count < 900'), hasTables: true },
  { name: 'one value of vary', text: counting('(duration: 1s, seeds: 1) { vary n in [2, 4] }'), hasTables: true, variant: 'n = 4' },
  { name: 'requests that fail', text: shop('expect success(Buy) >= 95%'), hasTables: true },
  { name: 'requests with only goals', text: shop(''), hasTables: true },
  { name: 'a search for the largest load', text: search, hasTables: true },
  { name: 'added lines', text: counting('(duration: 1s, seeds: 1) { }'), hasTables: true, lines: ['at 100ms crash(server[1])'] },
])('$name: the light view and its details are the whole view, even after an edit', async ({ text, hasTables, variant, lines }) => {
  await client.change(uri, text);
  const whole = await run({ variant, lines });
  const light = await run({ variant, lines, isLight: true, progressToken: 'watched' });
  await client.change(uri, `\n\n${text.replace('count += 1', 'count += 2')}`);
  expect(whole.deferred).toBeUndefined();
  expect(light.deferred?.hasTables).toBe(hasTables);
  if (!hasTables) expect(size(light)).toBeLessThan(size(whole) / 5);

  const tabulated = await load(light, 'tables');
  expect(size(tabulated.messages)).toBe(size(whole.messages));
  expect(tabulated.scene?.flights).toEqual(whole.scene?.flights);
  expect(await load(tabulated, 'everything')).toEqual(whole);
});

test('the debugger and exports get a light run once it has everything', async () => {
  await client.change(uri, counting('(duration: 300ms, seeds: 1) { }'));
  const view = await load(await run({ isLight: true }), 'everything');
  const exported = await client.request<{ text: string }>(requests.exportRun, { digest: view.digest, format: 'mermaid', begin: true });
  expect(exported.text).toContain(view.digest);
  const asked = { run: runKey(view), expression: 'count', isCondition: false, steps: [view.steps.node.length - 1], node: 0 };
  expect(await client.request(requests.evaluate, asked)).toEqual([{ value: expect.stringMatching(/^[1-9]/) }]);
  await expect(client.request(requests.runDetails, { key: 'gone', level: 'tables' })).rejects.toThrow('no longer has this run');
});

test('progress begins with the plan, fills in bounded summaries, and ends with the request', async () => {
  await client.change(uri, endless);
  const stop = new CancellationTokenSource();
  const seen: LiveProgress[] = [];
  const countCalls = ({ moment }: LiveProgress) => countSteps(moment?.served?.rows.flatMap(({ steps }) => steps) ?? []).total;
  onProgress = ({ token, progress }) => {
    if (token === 'endless') seen.push(progress);
    if (seen.filter((each) => countCalls(each) > 0).length === 2) stop.cancel();
  };
  const params = { uri, scenario: 'Endless', isLight: true, progressToken: 'endless' };
  await expect(client.request(requests.run, params, stop.token)).rejects.toThrow('canceled');

  const [plan, last] = [seen[0]!, seen.at(-1)!];
  expect(plan).toMatchObject({ seed: 1, seeds: { done: 0, total: 3 }, moment: { now: 0, duration: 36_000e9 } });
  expect(plan.moment?.faults[0]).toEqual({ from: 60e9, to: 70e9, label: 'zone zone_number_0 is down' });
  expect(plan.moment?.served?.rows[0]).toMatchObject({ name: 'Ask', zone: 'zone_number_0' });
  expect(countCalls(plan)).toBe(0);
  expect(last.moment?.now).toBeGreaterThan(0);
  expect(Math.max(...seen.map(size))).toBeLessThan(20_000);

  const count = seen.length;
  const lenses = await client.request<{ command: { title: string } }[]>('textDocument/codeLens', { textDocument: { uri } });
  expect(lenses.map(({ command }) => command.title).join()).not.toMatch(/passed/);
  await client.change(uri, counting('(duration: 200ms, seeds: 1) { }'));
  expect((await run({ isLight: true })).passed).toBe(true);
  expect(seen).toHaveLength(count);
});
