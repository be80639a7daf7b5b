/* A run names the cause of most of its harm, and the line that it advises works. */
import picocolors from 'picocolors';
import { expect, test } from 'vitest';
import type { ScenarioResult } from '../../../src/execution/simulator/result.ts';
import { renderScenarioBriefly } from '../../../src/output/report/scenario-text.ts';
import { defaultLimits } from '../../../src/pipeline/api.ts';
import { uncheckedSystems } from '../../support/library.ts';
import { runScenarios } from '../../support/run-scenarios.ts';

function run(text: string): ScenarioResult {
  const code = uncheckedSystems('causes.dsys', text)[0]!;
  return runScenarios({ code, scenarios: [], seed: 1, runs: 1, trace: false, summary: true, constants: {}, limits: defaultLimits })
    .results[0]!;
}

const findLine = (text: string | undefined, start: string): string => text!.split('`').find((part) => part.startsWith(start))!;

test('a run that ends within the `rto` names a duration that decides it', () => {
  const system = (duration: string) => `system S {
    node db  faults One { crash 1 of db }
    service Shop { needs db  survives One with (rto: 1min) }
    scenario R under One (${duration}) { at 5s crash(db)  expect messages >= 0 }
  }`;
  const result = run(system('duration: 20s'));
  expect(result.summary!.outlasting).toMatchObject({ name: 'Shop', limit: 60e9 });
  const text = renderScenarioBriefly({ result, repeat: '' }, picocolors.createColors(false));
  expect(run(system(findLine(text, 'duration:'))).passed).toBe(false);
});

const shop = (goal: string, lines: string) => `import Etcd from "dsys/products"
  system S {
    node api[2] (capacity: 40/s, cpu: 1ms)  node db[3] (cpu: 1ms)
    run Etcd(election_timeout: 5s) as store on db
    faults One { crash 1 of db }
    service Shop { needs serving(api), store }
    workload users { call Shop with (rate: 50/s, timeout: 300ms) }
    ${goal}
    scenario R under One (duration: 50s) { at 15s crash(leader(store))  ${lines} }
  }`;

test('a pause is blamed for the failures, rather than a shorter jam', () => {
  const { explanation } = run(shop('', 'at 40s crash(api[0], for: 3s)  expect success(Shop) >= 99%')).findings[0]!;
  expect(explanation!.facts.at(-1)).toMatchObject({ kind: 'unanswered', name: 'store' });
  expect(explanation!.asides).toContainEqual(expect.objectContaining({ kind: 'other-causes' }));
});

test('a missed throughput names the outage behind it', () => {
  const { explanation } = run(shop('', 'expect throughput(Shop) >= 47/s')).findings[0]!;
  expect(explanation!.facts.at(-1)).toMatchObject({ kind: 'unanswered', name: 'store' });
  expect(explanation!.trigger.faults).toHaveLength(1);
});

test('a goal that only an outage misses names the line that allows the outage', () => {
  const goal = 'requires p99(latency(Shop)) <= 1s';
  const [open] = run(shop(goal, '')).verdicts;
  const { verdicts } = run(shop(`${goal}  ${findLine(open!.notChecked, 'requires')}`, ''));
  const lines = verdicts.filter(({ kind }) => kind === 'expectation');
  expect(lines.map(({ passed, notChecked }) => passed && !notChecked)).toEqual([true, true]);
});

test('a verdict counts the same failed calls as its finding', () => {
  const { verdicts, findings } = run(`system S {
    node api (capacity: 500/s)  node app
    link app -- api with (loss: 20%)
    faults One { crash 1 of api }
    service Shop { needs serving(api) }
    workload users on app { call Shop with (rate: 20/s, timeout: 200ms) }
    requires p99(latency(Shop)) <= 100ms
    scenario R under One (duration: 20s) { at 5s crash(api, for: 5s) }
  }`);
  const { count, total } = findings[0]!.explanation!.outcome as { count: number; total: number };
  expect(verdicts[0]!.detail).toContain(`(${count} of ${total} `);
});

test('a spread that misses only members that were down is blamed on their crash, and meets the advised share', () => {
  const system = (metric: string) => `import GossipSub from "dsys/broadcast/gossipsub"
    import PeerDiscovery from "dsys/dht/discovery"
    system S {
      node peer[8]
      run PeerDiscovery(boot: peer[0..4], target: 5) as overlay on peer
      run GossipSub over overlay on peer
      workload talk on peer[0] { call Publish(payload(1KB)) to peer[0] with (rate: 1/s, start: 3s) }
      scenario R (duration: 25s) { at 5s crash(peer[6] + peer[7], for: 15s)  expect max(${metric}) <= 10s }
    }`;
  const { explanation, help } = run(system('time_to_reach(Heard, 90%)')).findings.find(({ code }) => code === 'DS5005')!;
  expect(explanation!.facts).toMatchObject([{ kind: 'unreached', away: ['peer[6]', 'peer[7]'] }]);
  expect(run(system(findLine(help, 'time_to_reach'))).verdicts[0]!.passed).toBe(true);
});

test('a latency without any answer is blamed on the missing path, not on a later fault', () => {
  const { findings } = run(`import Etcd from "dsys/products"
    system S {
      node db[3]  node gate (forwards: false)  node app
      link mesh(db)  link gate -- db  link app -- gate
      run Etcd as store on db
      workload users on app { call Put("k", unique) with (rate: 2/s, timeout: 1s) }
      scenario R (duration: 10s) { at 5s slow(db[0], factor: 2)  expect p99(latency(users)) <= 1s  expect downtime(users) <= 1min }
    }`);
  const { explanation } = findings.find(({ code }) => code === 'DS5005')!;
  expect(explanation).toMatchObject({
    outcome: { kind: 'calls-fail' },
    trigger: { faults: [] },
    facts: [{ kind: 'no-path', from: ['app'] }],
  });
});
