// `on NODES`, workloads as subjects, a caller's `fails:`, and what the summary says about them.

import { describe, expect, test } from 'vitest';
import { scenarioText } from '../../../src/language/model/text/scenario-text.ts';
import { plain } from '../../../src/output/report/style.ts';
import { zoneLines } from '../../../src/output/report/summary-text.ts';
import { defaultLimits } from '../../../src/pipeline/api.ts';
import { check } from '../../analysis/engine/commands.ts';
import { uncheckedSystems } from '../../support/library.ts';
import { runScenarios } from '../../support/run-scenarios.ts';
import { nodeWith, simulate, systemWith } from '../../tools/programs/support.ts';

const timed = 'rate: 10/s, arrival: constant, timeout: 500ms';

const system = (lines: string, rest = '', options = '') => `protocol Echo {
    operation Ask(n: Int): Bool
    operation Peek(): Int?
    operation Store(data: String)
    event Asked(n: Int)
    event Heard(n: Int)
    message Tell(n: Int)
    on op: Ask { emit Asked(op.n)  broadcast Tell(op.n)  reply op.n > 0 }
    on m: Tell { emit Heard(m.n) }
    on op: Peek { reply none }
    on op: Store { reply }
  }
  system Pool {
    zone near, far
    node server[2] in [near, far]
    node web in near (capacity: 1000/s, cpu: 1ms)
    node user in near
    node other in far
    link mesh(near)
    link mesh(far)
    link near -- far with (latency: 40ms)
    run Echo as db on server
    service Site { needs serving(web) }
    workload asks on user + other { call Ask(unique) to server[0] with (${timed}) }
    workload visits on user + other { call Site with (${timed}) }
    ${rest}
    scenario S (duration: 10s, seeds: 1${options}) { ${lines} }
  }`;

function run(text: string) {
  const [code] = uncheckedSystems('pool.dsys', text);
  const request = { code: code!, scenarios: [], seed: 1, runs: 1, trace: false, summary: true, constants: {}, limits: defaultLimits };
  return runScenarios(request).results[0]!;
}

const figuresOf = (text: string) => run(text).shown!.expectations.map(({ measured }) => measured);
const errorsOf = (text: string) => check(text).errors.map(({ message }) => message);
const cutOff = 'at 2s isolate(other, for: 4s)';

describe.each(['Ask', 'asks', 'Site', 'visits'])('for `%s`', (subject) => {
  test('`downtime` is that of the chosen callers, even beside `success`', () => {
    const lines = `expect downtime(${subject}) <= 1s on far  expect downtime(${subject}) <= 1s on near  expect success(${subject}) >= 1%`;
    const [far, near] = figuresOf(system(`${cutOff}  ${lines}`));
    expect(far! / 1e9).toBeCloseTo(4, 0);
    expect(near).toBeLessThan(0.1e9);
  });

  test('`downtime` pays only for the callers that it counts', () => {
    const paidBy = (zone: string) =>
      figuresOf(system(`${cutOff}  expect p99(latency(${subject})) <= 1s  expect downtime(${subject}) <= 9s on ${zone}`))[0];
    expect(paidBy('near')).toBe(Infinity);
    expect(paidBy('far')).toBeLessThan(0.1e9);
  });
});

test('the finding names the callers, and offers a line for them', () => {
  const [finding] = run(system(`${cutOff}  expect p99(latency(visits)) <= 1s on far`)).findings;
  expect(finding!.message).toMatch(/^for `visits on far`, \d+ of \d+ requests to `Site` fail/);
  expect(finding!.help).toContain('`expect success(visits) >= … on far`');
});

test("an answer to anybody ends the cold start, so it doesn't excuse callers who are served late", () => {
  const late = 'workload late on other { call Ask(random(0..1)) to server[0] with (rate: 10/s, start: 1s, timeout: 1ms, limit: 5) }';
  const later = 'at 5s call Ask(1) from other to server[0]';
  const text = system(`${later}  expect max(latency(Ask)) <= 1s on other`, late).replace('asks on user + other', 'asks on user');
  expect(figuresOf(text)).toEqual([Infinity]);
});

test('a deployment with `on` stands for its calls', () => {
  const [ofDeployment, ofOperation] = figuresOf(system(`${cutOff}  expect downtime(db) <= 1s on far  expect downtime(Ask) <= 1s on far`));
  expect(ofDeployment).toBe(ofOperation);
});

test("the `downtime` of some callers is open if the run doesn't send their requests", () => {
  const { verdicts } = run(system('at 1s loss(other, web, probability: 100%)  expect downtime(Site) <= 1s on far'));
  expect(verdicts[0]).not.toMatchObject({ passed: true, notChecked: undefined });
});

test('`on` chooses who emits the first event', () => {
  const second = `workload second on other { call Ask(unique) to server[1] with (${timed}, limit: 7) }`;
  const slow = 'at 0s delay(server[1], server[0], by: 1s, one_way: true)';
  const lines = ['near', 'far'].map(
    (zone) => `expect count(Asked) > 0 on ${zone}  expect max(time_between(Asked, Heard)) <= 9s on ${zone}`,
  );
  const [nearCount, nearTime, farCount, farTime, all] = figuresOf(system(`${slow}  ${lines.join('  ')}  expect count(Asked) > 0`, second));
  expect([farCount, nearCount! + farCount!]).toEqual([7, all]);
  expect([nearTime! < 0.1e9, farTime! > 1e9]).toEqual([true, true]);
});

test('a bundle counts as all of its calls, in each zone', () => {
  const bundled = 'workload bulk on user + other { call Store(payload(8B)) to server[0] with (rate: 1000/s, bundle: 10ms) }';
  const result = run(system('expect throughput(bulk) >= 1/s on far', bundled));
  expect(result.shown!.expectations[0]!.measured).toBeGreaterThan(950);
  const calls = result.summary!.zones!.flatMap(({ name, calls }) => (name === 'Store' ? calls : []));
  expect(calls[0]! + calls[1]!).toBe(result.shown!.metrics.operations.find(({ operation }) => operation === 'Store')!.calls);
});

test('a goal for some callers is left to runs', () => {
  const goal = 'requires success(Site) >= 99% on far';
  expect(errorsOf(system('', goal).replace(/scenario S.*/, ''))).toEqual([]);
  expect(run(system(cutOff, goal)).passed).toBe(false);
  expect(run(system(cutOff, goal.replace('far', 'near'))).passed).toBe(true);
});

test.each([
  ['expect success(Ask) >= 1% on web', 'No node of `web` calls `Ask`, so there is nothing to measure.'],
  ['expect downtime(Site) <= 1s on server', 'No node of `server` calls `Site`, so there is nothing to measure.'],
  ['expect success(mixed.Peek) >= 1% on far', 'No node of `far` is a client of `mixed`, so there is nothing to measure.'],
  ['expect count(Asked) <= 1 on user', 'No node of `user` runs the protocol that emits `Asked`, so there is nothing to measure.'],
  ['expect success(mixed) >= 1%', '`success` can be about `mixed.Peek` and `mixed.Site`'],
  ['expect reach(Asked) >= 1% on far', "`reach` can't be limited to some nodes"],
  ['at 1s call Peek() from user with (fails: false)', '`Peek` returns `Int?`, so it never replies `false`'],
  ['}  explore E { call Peek() from user with (fails: none)', 'an exploration counts no failed calls'],
])('`%s` gets one error', (line, message) => {
  const text = system(line, 'workload mixed on user { call Peek() with (rate: 1/s)  call Site with (rate: 1/s) }');
  const messagesOf = () => {
    try {
      return errorsOf(text).join('\n');
    } catch (error) {
      return (error as Error).message;
    }
  };
  expect(messagesOf().split('\n')).toEqual([expect.stringContaining(message)]);
});

describe('`fails:` of a call', () => {
  const calls = (fails: string) => `workload w on user { call Ask(0) to server[0] with (${timed}, limit: 9${fails}) }`;

  test('makes that answer a failure, for this caller only', () => {
    const lines = 'at 1s call Ask(0) from other to server[0]  expect success(w) >= 0%  expect success(Ask) >= 0% on far';
    expect(figuresOf(system(lines, calls(', fails: false')))).toEqual([0, 1]);
  });

  test("works for a user's program, like `on`", () => {
    const scenario = `at 1s call Ask() from client to server[0] with (fails: false)  at 1s call Ask() from store to server[0]
      expect success(Ask) >= 0% on client  expect success(Ask) >= 0% on store`;
    const program = nodeWith('function handle(_, m) { reply(m, { value: false }); }');
    const { result } = simulate(program, systemWith({ operation: 'Ask(): Bool', scenario }));
    expect(result.shown!.expectations.map(({ measured }) => measured)).toEqual([0, 1]);
  });

  test('is part of a printed scenario', () => {
    const { system: expanded } = check(system('at 1s call Peek() from user to server[0] with (fails: none)'));
    expect(scenarioText(expanded.scenarios[0]!, expanded)).toContain('with (fails: none)');
  });

  test('is offered by the summary, which counts the answers `false` and `none`', () => {
    const { detail } = run(system('at 1s call Peek() from user  expect success(w) >= 99%', calls(''))).summary!;
    expect(detail).toMatch(/9 of \d+ answers to `Ask` are `false`.* 1 of 1 answer to `Peek` is `none`/);
  });
});

describe('the summary', () => {
  test('has rows for zones only if they differ, the worst first', () => {
    const result = run(system(`${cutOff}  expect success(Ask) >= 1%`));
    expect(zoneLines(result, plain).slice(1)).toEqual([
      expect.stringMatching(/Ask on far +4\d of 99 calls fail +median answer in 80ms/),
      expect.stringMatching(/Ask on near +0 of 100 calls fail/),
    ]);
    const even = system('expect success(Ask) >= 1%').replace('to server[0]', 'to nearest(server)');
    expect(run(even).summary).toMatchObject({ allZones: [{ zone: 'near' }, { zone: 'far' }] });
    expect(run(even).summary!.zones).toBeUndefined();
  });

  test.each(['Ask', 'Site'])('leaves out the failures before `measure_from`, like `success(%s)`', (subject) => {
    const { summary, shown } = run(system(`at 1s isolate(other, for: 1s)  expect success(${subject}) >= 1%`, '', ', measure_from: 4s'));
    const { operations, requests } = shown!.metrics;
    expect(summary!.explanation!.outcome).toMatchObject({ kind: 'calls-answered', total: (requests ?? operations)[0]!.calls });
  });
});
