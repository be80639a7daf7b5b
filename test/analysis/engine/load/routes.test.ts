/* Requests to a service take the same routes as the calls of an operation. */
import { expect, test } from 'vitest';
import { fileWith, replaysOf, resultsOf } from '../../../support/replays.ts';

const direct = 'link nodes -- nodes with (latency: 1ms)';
const networks = [
  [direct, '', 'passed'],
  [direct, 'at 1s isolate(hub)', 'passed'],
  [direct, 'at 1s isolate(user)', 'failed'],
  ['link star(hub, user + server) with (latency: 1ms)', 'at 1s crash(hub)', 'failed'],
  ['link star(hub, user + server) with (latency: 100ms)', '', 'failed'],
];
const asOperation = 'run Echo on server  workload w on user { call Ask() to server with (rate: 20/s, timeout: 300ms) }';
const asService = 'service Ask { needs server }  workload w on user { call Ask with (rate: 20/s, timeout: 300ms) }';

const systemWith = (lines: string) => `protocol Echo { operation Ask()  on op: Ask { reply } }
  system S { node user  node hub  node server (cpu: 1ms)  ${lines} }`;

function judge(lines: string, fault: string, goal: string) {
  const text = systemWith(`${lines}  scenario X (duration: 4s, seeds: 1) { ${fault}  expect ${goal} }`);
  const { notChecked, passed } = resultsOf(fileWith(text).systems[0]!)[0]!.verdicts.find(({ kind }) => kind === 'expectation')!;
  if (notChecked) return 'open';
  return passed ? 'passed' : 'failed';
}

test.each(networks)('success with `%s` %s', (links, fault, truth) => {
  expect(judge(`${links}  ${asOperation}`, fault, 'success(Ask) >= 90%')).toBe(truth);
  expect(judge(`${links}  ${asService}`, fault, 'success(Ask) >= 90%')).toBe(truth);
});

test('a latency includes all links of a route', () => {
  const lines = `link star(hub, user + server) with (latency: 20ms)  ${asService}`;
  expect([80, 100].map((limit) => judge(lines, '', `p99(latency(Ask)) <= ${limit}ms`))).toEqual(['failed', 'passed']);
});

test('a goal for the network has no failovers that a service could bypass', () => {
  const { checked } = replaysOf(systemWith(`${direct}  ${asService}  faults F { crash 1 of hub }  requires stays_connected`));
  expect(JSON.stringify(checked.caveats)).not.toContain('bypassed-failovers');
});

const withBackup = (
  links: string,
  faults: string,
  goal = '',
) => `system S { node api (cpu: 2ms)  node db (cpu: 2ms)  node hub (forwards: true)
  link north = api -- db with (latency: 1ms)
  ${links}
  faults F { ${faults} }
  workload users { call Web with (rate: 20/s${goal ? '' : ', timeout: 500ms'}) }
  service Web { needs serving(api), serving(db)  ${goal} } }`;

test.each([
  ['link hub -- api + db with (latency: 300ms)', 'cut 1 of nodes', 'cut(north)'],
  ['link hub -- api + db with (latency: 300ms)  domain duct d = north', 'outage 1 of [d]', 'outage(d'],
  ['link south = api -- db with (latency: 300ms)', 'cut 1 of nodes', 'cut(north)'],
])('a slow detour over `%s` is an error that a run reproduces', (links, faults, action) => {
  for (const [goal, code] of [
    ['', 'DS3909'],
    ['requires mean(latency) <= 200ms', 'DS3907'],
  ]) {
    const { findings, run } = replaysOf(withBackup(links, faults, goal));
    const replay = findings.find((finding) => finding.code === code)!.replay!;
    expect(run(replay)).toMatchObject({ outcome: 'harm', scenario: expect.stringContaining(action) });
    expect(replaysOf(withBackup(links.replace('300ms', '3ms'), faults, goal)).findings.map((finding) => finding.code)).not.toContain(code);
  }
});

test('a client needs a route to its service', () => {
  const text = systemWith(`link hub -- user + server  ${asService}  faults F { crash 1 of hub }`);
  const { shown } = replaysOf(text.replace('node hub', 'node hub (forwards: false)'));
  expect(shown.map(({ code }) => code)).toContain('DS2103');
  expect(replaysOf(text).findings).toMatchObject([{ code: 'DS3902', caller: 'w' }]);
});

test('a detour that takes a failed server is an error that a run reproduces', () => {
  const { findings, run } = replaysOf(`system S { node api (cpu: 2ms)  node db[2] (cpu: 2ms)  node far
    link db[0] -- api + db[1] with (latency: 1ms)
    link far -- api + db[1] with (latency: 300ms)
    faults F { crash 1 of db }
    workload users { call Web with (rate: 20/s, timeout: 500ms) }
    service Web { needs serving(api), serving(db) } }`);
  expect(findings).toMatchObject([{ code: 'DS3909', severity: 'error' }]);
  expect(run(findings[0]!.replay!)).toMatchObject({ outcome: 'harm' });
});
