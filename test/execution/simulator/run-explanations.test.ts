/* A run says which fault hurts whom, and through what. */
import picocolors from 'picocolors';
import { expect, test } from 'vitest';
import { shortenHashes } from '../../../src/base/value-tree.ts';
import { headlineOf } from '../../../src/findings/words/findings.ts';
import { toSentence } from '../../../src/findings/words/grammar.ts';
import { renderScenario } from '../../../src/output/report/scenario-text.ts';
import { defaultLimits } from '../../../src/pipeline/api.ts';
import { places } from '../../output/report/made-up-report.ts';
import { uncheckedSystems } from '../../support/library.ts';
import { runScenarios } from '../../support/run-scenarios.ts';

function run(text: string, runs = 1) {
  const code = uncheckedSystems('why.dsys', text)[0]!;
  return runScenarios({ code, scenarios: [], seed: 1, runs, trace: false, summary: true, constants: {}, limits: defaultLimits })
    .results[0]!;
}

const explain = (text: string) => run(text).summary!.explanation!;

const raft = (lines: string) => `import Raft from "dsys/consensus/raft"
  system S {
    zone east, west
    node server[5] in [east, east, east, west, west]  node app in west
    timing partially_synchronous(delay: 50ms, gst: 0s)
    run Raft on server
    workload w on app { call Submit(command: unique) to any(server) with (rate: 20/s, timeout: 500ms) }
    scenario R (duration: 8s) { ${lines} }
  }`;

test('the finding of a failed expectation labels its fault, and the terminal tells it once', () => {
  const text = raft('at 3s crash(server[0])  expect success(Submit) >= 99%  expect messages >= 0');
  const result = run(text, 2);
  const finding = result.findings[0]!;
  expect(finding.explanation).toMatchObject({
    trigger: { faults: [{ kind: 'crash' }] },
    facts: [{ kind: 'faulty-target', names: ['server[0]'] }],
  });
  expect(finding.labels!.map(({ span }) => text.slice(span.start, span.end))).toEqual([
    'at 3s crash(server[0])',
    'expect success(Submit) >= 99%',
  ]);
  expect(toSentence(headlineOf(finding))).toBe(result.summary!.sentence);
  const [brief, verbose] = [false, true].map((each) =>
    renderScenario({ result, repeat: '' }, places, picocolors.createColors(false), each),
  );
  expect(brief).toMatch(/messages = \d/);
  expect(brief!.match(/.*Submit.*/g)).toEqual(['  FAIL  success(Submit) >= 99%']);
  for (const part of ['success(Submit) =', 'ElectionSafety', result.shown!.digest])
    expect([brief!.includes(part), verbose!.includes(part)]).toEqual([false, true]);
});

test('a client on the side without a majority', () => {
  expect(explain(raft('at 2s partition(east, west, for: 4s)  expect success(Submit) >= 99%')).facts).toMatchObject([
    { kind: 'wrong-side', client: 'app' },
    { kind: 'too-few', left: 2, needed: 3, part: 'own' },
  ]);
});

test('of many faults, the headline names the one that costs the majority', () => {
  const faults =
    'at 1s slow(server[4], factor: 2)  at 1s pause(server[0], for: 9s)  at 2s isolate(server[1])  at 3s crash(server[2])  at 5s crash(server[3])';
  const { summary, verdicts } = run(raft(`${faults}  expect downtime(Raft) <= 1s`));
  expect(summary!.explanation!.trigger.faults.flatMap(({ names }) => names)).toEqual(['server[0]', 'server[1]', 'server[2]']);
  expect(summary!.sentence).toContain('server[2]');
  expect(verdicts[0]!.outage).toMatchObject({ to: 8e9, isUnfinished: true, facts: [{ kind: 'too-few', needed: 3 }] });
});

test('a split names its cut and its nodes', () => {
  expect(
    explain('system S { node n[5]  link line(n)  scenario R { at 1s cut(n[2], n[3])  expect connected_share >= 100% } }'),
  ).toMatchObject({
    trigger: { faults: [{ kind: 'cut', names: ['n[2] -- n[3]'] }] },
    facts: [{ kind: 'split', sizes: [3, 2], names: ['n[3]', 'n[4]'] }],
  });
});

test.each(['success(Browse) >= 99%', 'downtime(Browse) <= 1s'])('workers that wait for the need of another service: %s', (goal) => {
  const { facts, trigger } = explain(`system S {
    node web (capacity: 200/s, cpu: 5ms, workers: 8)
    external Payments (latency: 100ms)
    service Browse { needs serving(web) }
    service Checkout { needs serving(web), serving(Payments) }
    workload w { call Browse with (rate: 30/s, timeout: 1s)  call Checkout with (rate: 10/s, timeout: 5s) }
    scenario R (duration: 20s) { at 3s slow(Payments, factor: 30, for: 10s)  expect ${goal} }
  }`);
  expect(trigger.faults).toMatchObject([{ kind: 'slow', names: ['Payments'] }]);
  expect(facts.at(-1)).toMatchObject({ kind: 'held-workers', names: ['web'], workers: 8, awaited: ['Payments'] });
  expect(facts.at(-2)).toMatchObject({ kind: 'shared-workers', name: 'Browse', names: ['Checkout'] });
});

test.each([
  ['1Mbps', [{ kind: 'way-time', part: 'uplinks' }, { kind: 'uplink-time' }]],
  ['10Gbps', [{ kind: 'way-time', part: 'flight', time: 60e6 }]],
])('a slow spread names its last node, and uplinks of %s only if they take the time', (uplink, more) => {
  const { facts } = explain(`import GossipSub from "dsys/broadcast/gossipsub"
    system S {
      node n[4] (uplink: ${uplink})  link line(n) with (latency: 20ms)  run GossipSub on n
      scenario R (duration: 9s) { at 3s call Publish(payload(100KB)) from n[0] to n[0]  expect max(time_to_reach(Heard, 100%)) <= 1ms }
    }`);
  expect(facts).toMatchObject([{ kind: 'last-reached', name: 'n[3]', origin: 'n[0]', distance: 60e6 }, ...more]);
});

test('a violation shows the entry that differs and the step that wrote it, also beyond the end of the values in the rows', () => {
  const { cause } = run(`protocol P {
    message Decide
    timer tick
    var verdict: Map<Int, Int> = (1..30).associate(r => hash(r))
    on start { if self != members.min { send Decide to members.min  set tick after 1s } }
    on m: Decide { verdict[40] = hash(40)  set tick after 500ms }
    on timeout tick { verdict[if self == members.min then 0 else 40] = 0 }
    invariant Agreement { forall a, b in members: forall r in a.verdict.keys: b.verdict.get(r, a.verdict[r]) == a.verdict[r] }
  }
  system S { node n[2]  run P on n  scenario R (duration: 2s) { } }`);
  expect(cause!.explanation.facts).toMatchObject([
    { names: ['n[0]', 'n[1]'], path: 'verdict[40]', values: [expect.stringMatching(/^#\d{5}$/), '0'] },
  ]);
  expect(cause!.moments.map(({ text }) => text.split(' after ')[1])).toEqual(['Decide from n[1]', 'its timer tick']);
});

test("an entry that has differed harmlessly before isn't blamed", () => {
  const { cause } = run(`protocol P {
    record Block(witness: Node?, number: Int)
    timer tick every 1s
    var log: List<Block> = []
    on timeout tick { log += [Block(if log.is_empty then self else none, if self == members.min then log.size else 0)] }
    invariant Agreement { forall a, b in members: a.log.size != b.log.size or a.log.map(x => x.number) == b.log.map(x => x.number) }
  }
  system S { node n[2]  run P on n  scenario R (duration: 3s) { } }`);
  expect(cause!.explanation.facts[0]).toMatchObject({ path: 'log[1].number', values: ['1', '0'] });
});

test('only whole long numbers get short names', () => {
  expect(shortenHashes('[268714885879570, 12, "268714885879570", 0.1234567890123456]')).toBe(
    '[#79570, 12, "268714885879570", 0.1234567890123456]',
  );
});
