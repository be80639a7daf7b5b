/* What checks say about callers whose callee is up, and that runs and fixes agree. */
import { expect, test } from 'vitest';
import { answersTo } from '../../../src/analysis/services/what-if-answers.ts';
import { withEdits } from '../../../src/findings/edits.ts';
import { Workspace } from '../../../src/language/frontend/workspace.ts';
import { checkFile } from '../../../src/pipeline/check.ts';
import { mappedOverview } from '../../../src/pipeline/mapped-overview.ts';
import { listScenarioGoals } from '../../../src/pipeline/scenario-goals.ts';
import { summaryOf } from '../../../src/pipeline/summary.ts';
import { library } from '../../support/library.ts';
import { fileWith, replaysOf, resultsOf } from '../../support/replays.ts';

const workspace = new Workspace({ readText: () => undefined, library });

function check(text: string, options = {}) {
  workspace.setText('file:///callers.dsys', text);
  const report = checkFile(workspace, 'file:///callers.dsys', options);
  const findings = report.findings.filter(({ severity }) => severity === 'error' || severity === 'warning');
  const statements = summaryOf(report, { scenarios: 'skipped' });
  const listTexts = (wanted: string) => statements.flatMap(({ kind, text }) => (kind === wanted ? text : []));
  return { findings, messages: findings.map(({ code, message }) => `${code} ${message}`), claims: listTexts('holds'), listTexts };
}

const pinned = (faults = 'crash 1 of server', target = 'server[2]', more = '') => `
  protocol Echo { requires liveness crashed < members.size  operation Ask()  on op: Ask { reply } }
  system S { node server[3] (mttr: 20s)  node app  faults F { ${faults} }  run Echo on server
    workload asks on app { call Ask() to ${target} with (rate: 2/s, timeout: 1s) }  ${more} }`;

const routed = (links: string, faults: string, goal = '', more = '') => `
  system S { node user (forwards: false)  node r[2] (forwards: true, mttr: 2min)  node api (forwards: false)
    ${links}  faults F { ${faults} }  service Web { needs api  ${goal} }
    workload users on user { call Web with (rate: 2/s, timeout: 1s) }  ${more} }`;

const twoPaths = (reroute: string) => `link user + api -- r with (reroute: ${reroute}, bandwidth: 1Gbps)`;
const onePath = 'link user -- r[0]  link api -- r';

const outages = [
  [pinned(), 'DS3902 `asks` can stop if `server[2]` crashes: `app` calls only `server[2]`.'],
  [
    pinned('crash 1 of server with (for: 2min)'),
    'DS3902 `asks` stops for up to 2min if `server[2]` crashes: `app` calls only `server[2]`.',
  ],
  [
    pinned('crash 1 of server', 'nearest(server)', 'link app -- server[1] with (latency: 1us)  link server -- server'),
    /^DS3902 `asks` can stop/,
  ],
  [routed(onePath, 'crash 1 of r'), "DS3902 `users` can stop if `r[0]` crashes: `user` can't reach `api`."],
  [routed(twoPaths('40s'), 'crash 1 of r', 'survives F with (rto: 5s)'), /^DS3906 .*`Web` is down for 40s, but its `rto` is 5s/],
  [routed(twoPaths('2min'), 'cut 1 of user + r'), /^DS3902 `users` stops for up to 2min if link `user -- r\[0\]` is cut/],
  [routed(onePath, 'crash 1 of r', 'requires downtime <= 10s'), /^DS3904 .*`Web` is down for 2min, but its downtime goal is 10s/],
  [routed(twoPaths('0s'), 'omission 1 of r'), /^DS3902 `users` can stop if `r\[0\]` drops messages: the route .* crosses `r\[0\]`/],
  [routed(twoPaths('0s'), 'byzantine 1 of r'), /^DS3902 `users` can stop if `r\[0\]` is Byzantine/],
  [
    routed(twoPaths('6h'), 'crash 1 of r').replace(/service.*/s, 'traffic user -> api with (rate: 1Mbps) }'),
    /^DS3902 `user -> api` stops for up to 6h/,
  ],
  [
    routed(twoPaths('2min'), 'crash 1 of r').replace(/service.*/s, 'service Web { needs user, api } }'),
    /^DS3902 `Web` stops for up to 2min/,
  ],
] as const;

test.each(outages)('an outage has one finding, which its replay shows: %#', (text, message) => {
  const { messages, claims } = check(text);
  expect(messages).toEqual([typeof message === 'string' ? message : expect.stringMatching(message)]);
  expect(claims.filter((claim) => claim.startsWith('`S`'))).toEqual([]);
  const { findings, run } = replaysOf(text);
  expect(run(findings[0]!.replay!).outcome).toBe('harm');
});

test.each([
  [0, 'Send `Ask` to any node of `server`'],
  [3, 'Add `link user -- r[1]`'],
  [4, 'Lower `reroute` to 3s'],
  [10, 'Lower `reroute` to 30s'],
])('the quick fix serves the caller: %i', (at, title) => {
  const [text] = outages[at]!;
  const fix = check(text).findings[0]!.fixes![0]!;
  expect(fix.title).toBe(title);
  expect(check(withEdits(text, fix.edits)).messages).toEqual([]);
});

test.each([
  ['enough targets', pinned('crash 1 of server', 'any(server[1..2])')],
  ['its own crash', pinned('crash 1 of app')],
  ['its own link', routed(onePath, 'cut 1 of user + r')],
  ['its own zone', routed(onePath, 'outage 1 of [a]', '', 'domain rack a = user + r[0]')],
  ['a partition', routed(onePath, 'partition with (for: 1h)')],
  ['a paused relay', routed(onePath, 'pause 1 of r with (for: 1h)')],
  ['an accepted stop', pinned('crash 3 of server', 'server[2]', 'accept stops of Echo because "It is a test."')],
  ['no requirements', pinned().replace(/requires liveness crashed < members.size/, '')],
  ['a model without a goal', routed(onePath, 'crash 1 of r', 'survives G', 'faults G { crash 1 of r[1] }')],
  ['a repair in time', routed(onePath, 'crash 1 of r with (recovers: true)', 'survives F with (rto: 3min)')],
  ['a new machine in time', routed(onePath, 'crash 1 of r', 'requires downtime <= 3min')],
])('no alarm for %s', (_, text) => {
  expect(check(text).messages).toEqual([]);
});

test('an `rto` counts on no repair that the faults do not state', () => {
  expect(check(routed(onePath, 'crash 1 of r', 'survives F with (rto: 3min)')).messages).toEqual([expect.stringMatching(/^DS3906/)]);
});

test('a short outage is part of the failover time', () => {
  expect(check(pinned('crash 1 of server with (recovers: true)')).claims).toEqual([
    expect.stringContaining('takes up to 20s'),
    '`S` serves its callers under `F`',
  ]);
  const { checked } = replaysOf(routed(twoPaths('40s'), 'crash 1 of r', 'survives F with (rto: 50s)'));
  expect(checked.services[0]!.recovery![0]!.downtime).toMatchObject({ value: 40e9, meetsGoal: true });
});

test('a target needs its own dependencies', () => {
  const text = `system S { node user (forwards: false)  node web[2] (forwards: false)  node db[2] (forwards: true)
    link user -- web[0]  link web[0] -- db[0]  link web[1] -- db[1]  link db -- db  dependencies of web { needs atleast(1, db) }
    faults F { crash 1 of db }  service Site { needs atleast(1, web) }  workload w on user { call Site with (rate: 1/s) } }`;
  expect(check(text).messages).toEqual([expect.stringMatching(/^DS3902 `w` can stop if `db\[0\]` crashes: `web\[0\]` is up, but cut off/)]);
});

test.each(['stops of asks', 'stops of asks under F'])('`accept %s` accepts it', (line) => {
  const { messages, listTexts } = check(pinned(undefined, undefined, `accept ${line} because "It is a test."`));
  expect([...messages, ...listTexts('risk')]).toEqual([]);
  expect(listTexts('accepted')).toEqual([expect.stringContaining('`asks` can stop')]);
});

test('the line may be meant for a generated run, but only about stops', () => {
  const codesWith = (line: string) =>
    check(pinned(undefined, 'any(server)', `accept ${line} because "Why not."`)).findings.map(({ code }) => code);
  expect(['stops of asks', 'lost_writes of asks'].map(codesWith)).toEqual([[], ['DS1267']]);
});

test("an accepted caller takes its service's goal out of the scenarios", () => {
  const countGoals = (line: string) => {
    const text = routed(
      onePath,
      'crash 1 of r',
      'requires downtime <= 5s',
      `${line}  scenario Down under F (duration: 9s) { at 1s crash(r[0]) }`,
    );
    const { system } = replaysOf(text);
    return listScenarioGoals(fileWith(text).systems[0]!, system, system.scenarios[0]!).length;
  };
  expect(['', 'accept stops of users because "It is a test."'].map(countGoals)).toEqual([1, 0]);
});

test('a search that gives up is no pass', () => {
  const text = routed(twoPaths('0s'), 'omission 1 of r[1]');
  expect(check(text).claims).toContain('`S` serves its callers under `F`');
  const { claims, listTexts } = check(text, { effort: 2e-5 });
  expect(claims.filter((claim) => claim.includes('callers'))).toEqual([]);
  expect(listTexts('not-checked')).toContainEqual(expect.stringContaining('whether workload `users` keeps running'));
});

test('a callee that uses a protocol without requirements still has its callers judged', () => {
  const text = `protocol Pulse { }
    protocol Echo { uses pulse: Pulse  requires liveness crashed < members.size  operation Ask()  on op: Ask { reply } }
    system S { node server[3]  node app  faults F { crash 1 of server }  run Pulse on server  run Echo on server
      workload asks on app { call Ask() to server[2] with (rate: 2/s, timeout: 1s) } }`;
  expect(check(text).findings).toContainEqual(expect.objectContaining({ code: 'DS3902', caller: 'asks' }));
});

test('a client gets as many new paths as the faults can take away', () => {
  const text = routed(onePath, 'crash 2 of r').replace('r[2]', 'r[3]');
  expect(check(text).findings[0]!.fixes![0]!.title).toBe('Add `link user -- r[1]` and `link user -- r[2]`');
});

test('the needs of a leader need no route to each other, nor to its clients', () => {
  const text = `import Raft from "dsys/consensus/raft"
    system S { node server[3] (forwards: false)  node builder[2] (forwards: false)  node user (forwards: false)
      link mesh(server)  link server -- builder + user  dependencies of server { leader needs any(builder) }
      timing partially_synchronous(delay: 50ms, gst: 0s)  faults F { crash 1 of server + builder }  run Raft on server
      workload w on user { call Submit(command: unique) to any(server) with (rate: 5/s, timeout: 1s, retries: 5) }
      scenario Down under F (duration: 6s, seeds: 1) { at 2s crash(builder[0])  expect success(Submit) >= 99% } }`;
  expect(check(text).claims).toContain('`S` serves its callers under `F`');
  expect(resultsOf(fileWith(text).systems[0]!)[0]!.verdicts.filter(({ passed }) => !passed)).toEqual([]);
});

test('the what-if names the callers that a failure leaves without an answer', () => {
  const { report, checked, system } = replaysOf(routed(onePath, 'crash 1 of r'));
  const { map } = mappedOverview(report, checked, { mostDowntimes: 0 });
  const answerTo = (name: string) => answersTo(map!, { nodes: [system.nodes.find((node) => node.name === name)!.index] })[0]!.text;
  expect(['r[0]', 'r[1]', 'user'].map((name) => answerTo(name).includes('no answer for `users`'))).toEqual([true, false, false]);
});

test('a run shows the traffic that a relay drops on one of two equal routes', () => {
  const { findings, run } = replaysOf(`system S {
    node a  node relay  node b  link a + b -- relay with (latency: 1ms)  link a -- b with (latency: 2ms)
    traffic a -> b with (rate: 1Mbps)  faults F { omission 1 of relay }
  }`);
  expect(findings.map(({ code, replay }) => [code, run(replay).outcome])).toEqual([['DS3902', 'harm']]);
});
