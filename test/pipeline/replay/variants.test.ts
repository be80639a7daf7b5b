/* Harms that take a certain leader, moment or wait, and what a replay must not leave out. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { isOpen } from '../../../src/execution/simulator/result.ts';
import { replayScenarios } from '../../../src/pipeline/replay/replay-scenarios.ts';
import { judgeReplay, listRetries, type Retry, worstCases } from '../../../src/pipeline/replay/replays.ts';
import { awaitHarm, searchHarm } from '../../../src/pipeline/replay/search.ts';
import { fileWith, replaysOf, resultsOf } from '../../support/replays.ts';

const reported = (name: string) => readFileSync(new URL(`reported/${name}.dsys`, import.meta.url), 'utf8');
const slow = { timeout: 120_000 };

const idleAutoscaler = `import Autoscaler from "dsys/service/autoscaler"
system S {
  node control  node lb  node pod[12]
  timing synchronous(delay: 2ms)
  run Autoscaler(target: 0.95) on controller: control, balancer: lb, instance: pod
}`;

function runFinding(text: string) {
  const { findings, run } = replaysOf(text);
  return run(findings[0]!.replay);
}

function runWorstCase(text: string) {
  const { system, run } = replaysOf(text);
  return run(worstCases(system)[0]!, true);
}

test.each([
  ['replay-leader', { variant: { leader: { among: ['pg[1]'] } } }],
  ['replay-partition', { variant: { leader: { among: ['r[2]'] } } }],
  ['replay-power-cut', { variant: { wait: 1800e9 } }],
  ['bridge-not-replayed', { detail: expect.stringContaining('Delivered') }],
  ['register-lost-disk', { scenario: expect.stringContaining('expect linearizable(SharedInt)') }],
  ['seeds-not-reproduced', { variant: { trial: { start: 0 } } }],
  ['storm-not-replayed', { scenario: expect.stringContaining('pause(index, for: 3s)') }],
  ['one-spare-worker', { scenario: expect.stringContaining('slow(search, factor: 100)') }],
])('%s is reproduced', slow, (name, shown) => {
  expect(runFinding(reported(name))).toMatchObject({ outcome: 'harm', ...shown });
});

test.each([
  ['set back after 20s', 'no-harm'],
  ['', 'harm'],
])('a worst case waits for a pause of unknown length: "%s"', (resume, outcome) => {
  const text = `protocol Sleepy { operation Put()  timer sleep  timer back  var isAwake = true
      on start { set sleep after 6s }  on timeout sleep { isAwake = false  ${resume} }  on timeout back { isAwake = true }
      on op: Put { if isAwake { reply } }  quorum Most = majority(members)  requires liveness available(Most) }
    system S { node db[3]  faults F { crash 1 of db }  run Sleepy on db }`;
  expect(runWorstCase(text)).toMatchObject({ outcome, scenario: expect.stringContaining('<= 1min') });
});

test.each([
  ['storm-not-replayed', 'attempts: 10', 'attempts: 1'],
  ['one-spare-worker', 'workers: 32', 'workers: 64'],
  ['replay-leader', 'run Postgres', 'run Postgres(synchronous_mode: true, synchronous_mode_strict: true)'],
])('the scenario of %s meets its expectation once the cause is gone', slow, (name, cause, remedy) => {
  const text = reported(name);
  const cured = text.replace(cause, remedy).replace(/\}\s*$/, `${runFinding(text).scenario}\n}`);
  expect(resultsOf(fileWith(cured).systems[0]!)[0]!.verdicts[0]).toMatchObject({ kind: 'expectation', passed: true });
});

test.each([
  ['[a, b, c]', 'a', {}],
  ['[a, b, c]', 'c', { variant: { leader: { among: ['r[2]'], behind: ['r[1]'] } } }],
  ['[a, a, b]', 'a', { variant: { faults: [{ loses: 'all' }] } }],
])('Redis in %s loses writes if only %s can fail', slow, (places, zone, shown) => {
  const text = `import Redis from "dsys/products"
    system S { zone a, b, c  node r[3] in ${places}  faults F { outage 1 of [${zone}] }  run Redis on r }`;
  const { findings, run } = replaysOf(text);
  expect(run(findings.find(({ replay }) => replay.measure.kind === 'lost_writes')!.replay)).toMatchObject({ outcome: 'harm', ...shown });
});

test('a large deployment that stops without faults is not probed first', () => {
  const { system, findings } = replaysOf(`import Flooding from "dsys/broadcast/flooding"
    system S { node n[36]  link grid(n, columns: 6)  run Flooding(ttl: 7) on n }`);
  expect(searchHarm(system, findings[0]!.replay).next().value).toMatchObject([{ trial: { properties: 'liveness' } }, false]);
});

test('a run that has not finished shows no harm', () => {
  const { system, findings } = replaysOf(reported('rebuilt-far-away'));
  const { replay, span } = findings[0]!;
  const verdict = { kind: 'expectation', text: '', span, passed: false, notChecked: 'no run finished', detail: '', seed: null } as const;
  expect(judgeReplay(system, replay, { name: 'Run', lines: [] }, [verdict], isOpen).outcome).toBe('not-checked');
});

test("a variant doesn't count if its control has not finished", async () => {
  const { system, findings } = replaysOf(reported('register-lost-disk'));
  const { replay } = findings[0]!;
  const found = await awaitHarm(system, replay, async (variant, isControl) => {
    if (isControl) return { outcome: 'not-checked', isAborted: true };
    return { outcome: variant === replay ? 'no-harm' : 'harm' };
  });
  expect(found?.outcome).toBe('no-harm');
});

test("the requests that wait for a rebuild don't decide the percentile after it", slow, () => {
  expect(runFinding(reported('rebuilt-far-away')).measured! / 384e6).toBeCloseTo(1, 1);
});

test('a promise about calls is not broken if nobody calls', () => {
  const { findings, system } = replaysOf(idleAutoscaler);
  const [{ variant }] = listRetries(system, findings[0]!.replay) as [Retry];
  expect(variant.trial?.drill).toBeDefined();
  expect(replayScenarios(system, variant, 'Run')).toEqual([]);
});

test("one setting's drill doesn't stand in for another's", () => {
  const { findings, system } = replaysOf(idleAutoscaler.replace('target: 0.95', 'target: 0.95, max_replicas: 3'));
  const drilled = findings.filter(({ replay }) => listRetries(system, replay).some(({ variant }) => variant.trial?.drill));
  expect(findings.length).toBeGreaterThan(1);
  expect(drilled.map(({ message }) => message)).toEqual([expect.stringContaining('`target`')]);
});

test('no member is said to be missing if none has failed', slow, () => {
  const { findings, runFirst } = replaysOf(reported('storm-not-replayed'));
  expect(runFirst(findings[0]!.replay).detail).toContain('even with all members up');
});

test('a worst case keeps the workload whose backlog it predicts', slow, () => {
  expect(runWorstCase(reported('overload-restore')).measured).toBeGreaterThan(90 * 60e9);
});

test("a workload doesn't join separate outages", slow, () => {
  expect(runWorstCase(reported('replay-joins-outages')).measured).toBeLessThan(24e9);
});

test('a rebuild also serves those that have no goal for it', () => {
  expect(runWorstCase(reported('unrequired'))).toMatchObject({ outcome: 'no-harm', measured: 20 * 60e9 });
});

test.each([
  ['20min', { outcome: 'harm' }],
  ['1min', { outcome: 'not-checked', measured: 60e9, detail: expect.stringContaining("doesn't count on them") }],
])('a rebuild of %s stays on although the finding ignores it', (takes, result) => {
  const text = `system S {
    zone eu, us
    node web in eu
    rebuild web in us (takes: ${takes})
    faults Region { outage 1 of [eu] }
    service Pages { needs web  requires downtime <= 5min }
  }`;
  const { findings, run } = replaysOf(
    text.replace('us\n', 'us (mttr: 1h)\n').replace('service', 'accept stops of Pages because "x"  service'),
  );
  expect(run(findings[0]!.replay)).toMatchObject(result);
});

test.each([
  ['0s', 10e9],
  ['20s', 2e9],
  ['10s', null],
])('`warm_up: %s` leaves out the outages before it', (time, longest) => {
  const { systems } = fileWith(`system S {
    node web
    service Pages { needs web }
    scenario Run (duration: 1min, seeds: 1, warm_up: ${time}) {
      at 5s crash(web, for: 10s)
      at 30s crash(web, for: 2s)
      expect downtime(Pages) <= 1min
    }
  }`);
  expect(resultsOf(systems[0]!)[0]!.verdicts[0]!.measured?.[0]?.value ?? null).toBe(longest);
});

const slowElection = (attributes: string) => `import MongoDB from "dsys/products"
system S {
  node member[3] ${attributes}
  run MongoDB(w: "majority") as db on member
  faults One { crash 1 of member }
  requires downtime(db) <= 15s
}`;

test('a crashed primary is also cut off, if only the loss of its machine misses the goal', slow, () => {
  const faults = [{ kind: 'crash' }, { kind: 'partition', sides: [['member[0]']] }];
  expect(runFinding(slowElection(''))).toMatchObject({ outcome: 'harm', variant: { faults } });
  expect(replaysOf(slowElection('(refuses: true)')).findings).toEqual([]);
});
