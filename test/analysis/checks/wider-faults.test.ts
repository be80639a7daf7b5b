import { describe, expect, test } from 'vitest';
import { notCheckedIn } from '../../../src/execution/simulator/verdicts/not-checked.ts';
import { failsStrict } from '../../../src/findings/statement.ts';
import { defaultLimits } from '../../../src/pipeline/api.ts';
import { summaryOf } from '../../../src/pipeline/summary.ts';
import { runExplorations } from '../../../src/tools/explorer/workers/explore.ts';
import { checkedFile, library, libraryFile } from '../../support/library.ts';
import { runScenarios } from '../../support/run-scenarios.ts';
import { told } from '../../support/told.ts';
import { someOf } from '../../support/tries.ts';
import { standaloneProtocols } from './random-deployments.ts';

/* What `dsys check --strict` says about faults that the requirements see only in part. */

const protocols = library.list().flatMap((path) => libraryFile(path).protocols.map((protocol) => ({ path, protocol })));

function check(body: string, before = '') {
  const imports = protocols
    .filter(({ protocol }) => new RegExp(`run ${protocol.name}\\b`).test(body))
    .map(({ path, protocol }) => `import ${protocol.name} from "dsys/${path}"\n`);
  const text = `${imports.join('')}${before}\nsystem S {\ntiming partially_synchronous(delay: 10ms, gst: 0s)\n${body}\n}`;
  const report = checkedFile('wider-faults.dsys', text);
  expect(report.findings.filter(({ code }) => /^DS[01]/.test(code))).toEqual([]);
  const summary = summaryOf(report, { scenarios: 'run' });
  const said = (kind: string) => summary.flatMap((each) => (each.kind === kind ? each.text : [])).join('\n');
  const errors = report.findings.filter(({ severity }) => severity === 'error').map(told);
  const fixes = report.findings.flatMap(({ fixes = [] }) => fixes.map(({ title }) => title));
  return { report, said, errors, fixes, problems: [...errors, ...summary.filter(failsStrict).map(({ text }) => text)] };
}

const rolesOf = ({ roles }: (typeof protocols)[number]['protocol'], nodes: (role: string) => string) =>
  roles.length === 0 ? nodes('') : roles.map(({ name }) => `${name}: ${nodes(name)}`).join(', ');

const standalone = protocols
  .filter(({ path }) => standaloneProtocols.includes(path))
  .map(({ protocol }) => [protocol.name, protocol] as const);

describe('a wider attribute never gets a better answer', () => {
  const ladders = [
    ['omission 1 of x with (side: receive)', 'omission 1 of x', 'byzantine 1 of x'],
    ['omission 1 of x with (side: send)', 'omission 1 of x'],
    ['', ', loses: unsynced', ', loses: all'].map((loses) => `crash 1 of x with (recovers: true${loses})`),
    ['partition with (for: 1s)', 'partition with (for: 6h)', 'partition'],
    [
      'pause 1 of x with (for: 1s)',
      'pause 1 of x with (for: 1h)',
      'pause 1 of x with (for: 1h)  slow 1 of x with (factor: 1000)  skew 1 of x with (offset: 1h)',
    ],
    ['loss 1%', 'loss 30%'],
  ];

  test.each(someOf(standalone, 2))('%s', (name, protocol) => {
    const problemsOf = (faults: string) =>
      check(`node x[4]  faults F { ${faults} }  run ${name} on ${rolesOf(protocol, () => 'x')}`).problems;
    const anyway = problemsOf('crash 0 of x');
    // An error hides the rest of the summary.
    if (anyway.some((problem) => problem.endsWith('.'))) return;
    // DolevStrong promises agreement to a member that drops messages, but nothing to a Byzantine one.
    for (const ladder of ladders.map((steps) => steps.filter((step) => name !== 'DolevStrong' || !step.startsWith('byzantine')))) {
      const fails = ladder.map((faults) => problemsOf(faults).some((problem) => !anyway.includes(problem)));
      expect(fails, ladder.join(' < ')).toEqual(fails.toSorted());
    }
  });

  test.each(['Raft', 'EtcdRaft'])('%s is not said to survive a member that may only stop receiving', (name) => {
    const under = (faults: string, rest = '') => check(`node x[3]  faults F { ${faults} }  run ${name} on x  ${rest}`);
    const scenario = (side: string) =>
      `scenario Drops under F (duration: 30s) { at 1s omission(x[0], side: ${side})  expect messages >= 1 }`;
    expect(under('omission 1 of x').said('holds')).not.toContain('dropping');
    expect(under('omission 1 of x', scenario('send')).said('not-checked')).toContain("sends but can't receive");
    expect(under('omission 1 of x', scenario('receive')).said('not-checked')).toContain("sends but can't receive");
    expect(under('omission 1 of x with (side: send)').problems).toEqual([]);
  });

  test.each(['omission 1 of x', 'crash 1 of x with (recovers: true, loses: unsynced)'])('a Byzantine protocol survives %s', (faults) => {
    expect(check(`node x[4]  faults F { ${faults} }  run Pbft on x`).problems).toEqual([]);
  });

  test('a requirement that only mentions message loss does not cover it', () => {
    const { said } = check(
      'node x[3]  faults F { loss 30% }  run EtcdRaft on x  run Patroni(synchronous_mode: true) on etcd: x, postgres: x',
    );
    expect(said('not-checked')).toContain('how `Patroni` copes with message loss');
    expect(said('holds')).not.toContain('loss');
  });
});

describe('one side of a partition must have all roles', () => {
  const split = (run: string, heals: string, rest = '') =>
    check(`node x[3]  node y[3]  faults F { partition${heals} }  run ${run}  ${rest}`);

  test.each([
    'InSyncReplicas on broker: x, controller: y',
    'ElasticsearchShard on data: x, master: y',
    'RedisSentinel(min_replicas_to_write: 1, down_after: 7h) on redis: x, sentinel: y',
  ])('%s', (run) => {
    const stops = /(is down for good|stops for up to 6h) if the network splits/;
    for (const heals of ['', ' with (for: 6h)']) {
      const { report, problems } = split(run, heals);
      expect(report.findings.map(told).join('\n')).toMatch(stops);
      expect(problems).not.toEqual([]);
    }
  });

  test('a long stop is an error until it is accepted', () => {
    const kafka = 'InSyncReplicas on broker: x, controller: y';
    const listStops = (heals: string, more = '') => split(kafka, heals, more).report.findings.filter(({ code }) => code === 'DS3013');
    expect(listStops(' with (for: 6h)')).toMatchObject([{ severity: 'error', numbers: { longest_stop: 6 * 3600e9 } }]);
    expect(listStops(' with (for: 6h)', 'accept stops of InSyncReplicas because "Rare."')).toMatchObject([{ isAccepted: true }]);
    expect(listStops(' with (for: 30s)')).toEqual([]);
  });

  test('a failed relay separates the roles too', () => {
    const routed = (relays: number) =>
      check(`node x[3]  node y[3]  node relay[${relays}]  link x -- x  link y -- y  link x -- relay  link y -- relay
        faults F { crash 1 of x + y + relay }  run ElasticsearchShard on data: x, master: y`);
    const stops = (relays: number) => routed(relays).report.findings.filter(({ code }) => code === 'DS3013');
    expect(stops(1)).toMatchObject([{ severity: 'error', outcome: 'stops', witness: { nodes: [expect.stringMatching(/^relay/)] } }]);
    expect(stops(2)).toEqual([]);
    expect(routed(2).said('risk')).not.toMatch(/stops|is down/);
  });

  test('roles on the same nodes stay together', () => {
    expect(split('InSyncReplicas on broker: x, controller: x', '').said('holds')).toContain('survives a partition that never heals');
  });
});

describe('accepting stops does not hide lost data', () => {
  const keepsNothing = ['ConsistentHashing', 'PeerDiscovery', 'RandomWalk', 'Autoscaler'];
  const storing = standalone.filter(
    ([name, { state, operations }]) => state.some(({ durable }) => durable) && operations.length > 0 && !keepsNothing.includes(name),
  );

  test.each(someOf(storing, 4))('%s loses writes with all its nodes', (name, protocol) => {
    const { problems } = check(`zone a  node x[4] in a  faults F { outage 1 of [a] }  run ${name} on ${rolesOf(protocol, () => 'x')}`);
    expect(problems.join('\n')).toMatch(/can lose (writes|stored data)/);
  });

  test.each([
    ['Raft on x', 3, 'crash 1 of x', 'crash 2 of x'],
    ['EtcdRaft on x', 4, 'crash 2 of x', 'crash 3 of x'],
    ['Pbft on x', 4, 'crash 2 of x', 'crash 2 of x  crash 1 of x with (recovers: true, loses: all)'],
    ['Zab on x', 3, 'crash 3 of x with (recovers: true)', 'crash 2 of x'],
    ['PrimaryBackup(copies: 3) on x', 3, 'crash 2 of x', 'crash 3 of x'],
    ['HashShards on router: one, server: x', 3, 'crash 1 of one', 'crash 1 of x'],
    [
      'ReplicatedBlocks on master: one, server: x, gateway: x',
      5,
      'crash 1 of one with (recovers: true)',
      'crash 1 of one with (recovers: true, loses: all)',
    ],
  ])('%s', (run, size, keeps, loses) => {
    const risks = (faults: string) =>
      check(
        `node x[${size}]  node one  faults F { ${faults} }  run ${run} as db  accept stops of db because "Fine."`.replace(
          / on (.*) as db/,
          ' as db on $1',
        ),
      ).said('risk');
    expect(risks(keeps)).not.toContain('lose');
    expect(risks(loses)).toContain('`db` can lose writes');
  });

  test('a protocol of the user needs no line for it', () => {
    const store = 'protocol Store { durable value = 0  operation Put(v: Int)  on op: Put { value = op.v  reply } }';
    expect(check('node x[2]  faults F { crash 2 of x }  run Store on x', store).said('risk')).toContain('can lose writes');
    expect(check('node x[2]  faults F { crash 1 of x }  run Store on x', store).said('risk')).toBe('');
  });
});

test('a risk limits the claim about a protocol that uses the risky one', () => {
  const code = `protocol Log { operation Append()  on op: Append { reply }
      requires liveness available(majority(members))  risks lost_writes "it never syncs" }
    protocol App { uses log: Log  on start { call log.Append() }  requires liveness available(majority(members)) }`;
  const holds = check('node x[3]  faults F { crash 1 of x }  run Log on x  run App on x', code).said('holds');
  expect(holds).toContain('`S` stays available through 1 crash, although it can lose writes. Pauses, if any, are not estimated');
  expect(holds).not.toContain('survives');
});

test.each([
  ['', 'delay(x[0], x[1], by: 5ms)', false],
  ['', 'delay(x[0], x[1], by: 2s)', true],
  ['', 'hold(x[0], x[1], for: 2s)', true],
  ['', 'reorder(x[0], x[1])', false],
  ['', 'slow(x[0], x[1], factor: 2)', false],
  ['', 'slow(x[0], x[1], factor: 1000)', true],
  ['slow 1 of x[0] with (factor: 1000)', 'slow(x[0], x[1], factor: 1000)', true],
  ['slow 1 of x[0] with (factor: 1000)', 'slow(x[0], x[1], factor: 1000, one_way: true)', false],
  ['slow 1 of x with (factor: 3)', 'slow(x[0], factor: 3, for: 2s)  at 2s slow(x[0], factor: 3)', true],
  ['slow 1 of x with (factor: 3)', 'slow(x[0], factor: 3, for: 2s)  at 4s slow(x[0], factor: 3)', false],
  ['slow 1 of x[0] with (factor: 1000)', 'delay(x[0], x[1], by: 2s)', false],
  ['slow 1 of x[1] with (factor: 1000)', 'delay(x[0], x[1], by: 2s)', true],
  ['omission 1 of x[0] with (side: send)', 'loss(x[0], x[1], probability: 100%)', false],
  ['omission 1 of x[1] with (side: send)', 'loss(x[0], x[1], probability: 100%)', true],
  ['omission 1 of x[2]', 'loss(x[0], x[1], probability: 100%)', true],
  ['omission 1 of x with (side: send)', 'omission(x[0], side: send)', false],
  ['omission 1 of x with (side: send)', 'omission(x[0], side: receive)', true],
  ['partition with (for: 3s)', 'delay(x[0], x[1], by: 2s)  at 2s delay(x[0], x[1], by: 2s)', true],
  ['partition with (for: 3s)', 'delay(x[0], x[1], by: 2s)  at 2s delay(x[0], x[2], by: 2s)', false],
  ['slow 1 of x with (factor: 1000)', 'delay(x, x, by: 2s)', true],
  ['slow 3 of x with (factor: 1000)', 'delay(x, x, by: 2s)', false],
  ['slow 1 of x with (factor: 1000)', 'slow(x[0], x[1], factor: 1000)', true],
  ['slow 2 of x with (factor: 1000)', 'slow(x[0], x[1], factor: 1000)', false],
  ['partition with (for: 3s)', 'hold(x[0], x[1], for: 3s)', false],
  ['partition with (for: 3s)', 'hold(x[0], x[1], for: 2s)', false],
  ['pause 1 of x[0] with (for: 3s)', 'delay(x[0], x[1], by: 2s)', false],
  ['pause 1 of x[2] with (for: 3s)', 'delay(x[0], x[1], by: 2s)', true],
  ['partition with (for: 3s)', 'hold(x[0], x[1], for: 2s)  at 2s delay(x[0], x[1], by: 2s)', true],
  ['partition with (for: 3s)', 'delay(x[0], x[1], by: 2s)  at 2s hold(x[0], x[1], for: 2s)', true],
  ['partition with (for: 3s)', 'hold(x[0], x[1], for: 2s)  at 2s delay(x[0], x[1], by: 2s, for: 500ms)', false],
  ['partition with (for: 3s)', 'hold(x[0], x[1], for: 2s)  at 2s delay(x[1], x[0], by: 2s)', false],
  ['partition with (for: 3s)', 'hold(x[0], x[1], for: 2s)  at 2s hold(x[0], x[1], for: 3s)', true],
  ['partition with (for: 3s)', 'hold(x[0], x[1], for: 2s)  at 4s hold(x[0], x[1], for: 3s)', false],
  ['partition with (for: 3s)', 'delay(x[0], x[1], by: 2s, message: Vote)  at 2s delay(x, x, by: 2s)', true],
  ['partition with (for: 3s)', 'delay(x, x, by: 2s, message: Vote)  at 2s delay(x, x, by: 2s, message: Append)', false],
  ['skew 1 of x with (offset: 1s)', 'skew(x[0], 1s)  at 2s skew(x[0], 1s)', true],
  ['skew 1 of x with (offset: 1s)', 'skew(x[0], 1s)  at 2s skew(x[0], -1s)  at 3s skew(x[0], -1s)', false],
  ['slow 1 of x with (factor: 1000)', 'delay(x[0], x[1], by: 2s)  at 2s delay(x[1], x[2], by: 2s)', true],
  ['slow 1 of x with (factor: 1000)', 'delay(x[0], x[1], by: 2s)  at 2s delay(x[0], x[2], by: 2s)', false],
  ['slow 1 of x with (factor: 1000)', 'delay(x[0], x[1], by: 2s)  at 2s slow(x[2])', true],
  ['slow 1 of x with (factor: 1000)', 'delay(x[0], x[1], by: 9990ms)  at 2s slow(x[0], factor: 1000)', true],
  ['omission 1 of x', 'loss(x[0], x[1])  at 2s loss(x[1], x[2])', false],
  ['omission 1 of x', 'loss(x[0], x[1])  at 2s omission(x[2])', true],
  ['omission 1 of x', 'loss(x[0], x[1], for: 1s)  at 2s omission(x[2])', false],
  ['omission 1 of x', 'loss(x, x)', true],
  ['omission 2 of x', 'loss(x, x)', false],
  ['byzantine 1 of x', 'duplicate(x[0], x[1])  at 2s hold(x[2], x[1], for: 2s)', false],
  ['byzantine 1 of x', 'duplicate(x, x)', true],
  ['omission 1 of x with (side: send)', 'loss(x[0], x[1])  at 2s loss(x[1], x[2])', true],
])('a fault model with "%s" compared with %s', (budget, action, isBeyond) => {
  const { report } = check(
    `node x[3]  faults F { crash 1 of x  ${budget} }  run Raft on x  scenario Late under F (duration: 9s) { at 1s ${action} }`,
  );
  expect(report.findings.some(({ code }) => code === 'DS2111')).toBe(isBeyond);
});

test('a link that is beyond the fault model is named with its direction', () => {
  const { report } = check(`node x[3]  faults F { slow 1 of x[0] with (factor: 1000) }  run Raft on x
    scenario Late under F (duration: 9s) { at 1s slow(x[0], x[1], factor: 1000) }`);
  expect(report.findings.find(({ code }) => code === 'DS2111')?.message).toContain('messages from `x[1]` to `x[0]` take at most 10ms');
});

describe('fixes', () => {
  test('never make a failover take 45 minutes, and state how long it takes', () => {
    const { fixes } = check(`node m  node x[3]  faults F { pause 1 of x with (for: 4min) }
      run RangeShards(heartbeat: 3s, lease: 90s) on coordinator: m, storage: m, server: x, router: m`);
    expect(fixes).toEqual([expect.stringMatching(/^Set `lease` to 9min and `margin` to 0.5, .*unavailable until its lease of 9min/)]);
  });

  test('say if the deployment still stops', () => {
    expect(check('node x[3]  faults F { crash 2 of x with (recovers: true) }  run PrimaryBackup(copies: 2) on x').fixes).toContain(
      'Raise `x` from 3 to 4 nodes (not enough on its own: the deployment can still stop)',
    );
  });
});

describe('runs', () => {
  const ticker = `protocol Ticker { timer tick  var seen: List<Int> = []  on start { set tick after 10ms }
    on timeout tick { seen += 1  set tick after 10ms }  invariant Few { forall m in members: m.seen.size < 100 } }`;
  const request = (body: string) => {
    const { code } = check(`node x[3]  ${body}`, ticker).report.systems[0]!;
    return { code, scenarios: [], seed: null, runs: 1, trace: false, constants: {}, limits: defaultLimits };
  };
  const run = (body: string) => runScenarios(request(body)).results[0]!;

  test.each([
    ['Ticker', '1ns', 'no handler but `on start` ran in 1ns'],
    ['Raft', '1ns', 'no handler but `on start` ran in 1ns'],
    ['Ticker', '50ms', null],
  ])('of %s for %s say whether anything happened', (name, duration, wanted) => {
    const open = notCheckedIn(run(`run ${name} on x  scenario Short (duration: ${duration}) { }`)).join('\n');
    expect(open).toEqual(wanted === null ? '' : expect.stringContaining(wanted));
  });

  test('report the error in a `reachable` condition that never holds', () => {
    const reach = (index: number) => `expect reachable(exists m in members: m.seen[${index}] == 1)`;
    const detail = (index: number) => run(`run Ticker on x  scenario Reach (duration: 50ms) { ${reach(index)} }`).verdicts[0]!.detail;
    expect(detail(1)).toMatch(/^was reached/);
    expect(detail(9)).toContain('its condition ended in an error: index 9');
    const [explored] = runExplorations(request(`run Ticker on x  explore Reach (timeouts: 1) { ${reach(9)} }`)).results;
    expect(notCheckedIn(explored!).join('\n')).toContain('index 9');
  });
});

test.each([true, false])('holding one type of message is beyond a link with `fifo: %s` only if it is FIFO', (fifo) => {
  const { report } = check(`node x[3]  channel x -- x with (fifo: ${fifo})  faults F { partition with (for: 3s) }  run Raft on x
    scenario Held under F (duration: 9s) { at 1s hold(x[0], x[1], message: Vote, for: 1s) }`);
  expect(report.findings.some(({ code }) => code === 'DS2111')).toBe(fifo);
});
