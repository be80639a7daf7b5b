/* What a run reports agrees with itself, is in the user's names, and leads to a line that works. */
import picocolors from 'picocolors';
import { describe, expect, test } from 'vitest';
import { repeatCommands } from '../../../src/apps/api/simulate.ts';
import type { ScenarioResult } from '../../../src/execution/simulator/result.ts';
import { briefRunFindings } from '../../../src/output/report/brief-run.ts';
import { renderScenario, renderScenarioBriefly } from '../../../src/output/report/scenario-text.ts';
import { defaultLimits } from '../../../src/pipeline/api.ts';
import { places } from '../../output/report/made-up-report.ts';
import { uncheckedSystems } from '../../support/library.ts';
import { runScenarios } from '../../support/run-scenarios.ts';

const plain = picocolors.createColors(false);

function run(text: string, runs = 1): ScenarioResult {
  const code = uncheckedSystems('advice.dsys', text)[0]!;
  return runScenarios({ code, scenarios: [], seed: 1, runs, trace: false, summary: true, constants: {}, limits: defaultLimits })
    .results[0]!;
}

const findLine = (text: string | undefined, start: string): string => text!.split('`').find((part) => part.startsWith(start))!;

describe('requests that fail during a failover', () => {
  const shop = (timeout: string, lines: string) => `import Etcd from "dsys/products"
    system S {
      node api[2] (capacity: 500/s)  node db[3]
      run Etcd as store on db
      faults One { crash 1 of db }
      service Shop { needs serving(api), store }
      workload users { call Shop with (rate: 50/s, ${timeout}) }
      scenario R (duration: 20s) { at 10s crash(leader(store))  ${lines} }
    }`;

  test('are blamed on the deployment that pauses, and succeed with the advised timeout', () => {
    const result = run(shop('timeout: 200ms', 'expect success(Shop) >= 99%  expect messages >= 0'));
    const [{ explanation, help }] = result.findings as [ScenarioResult['findings'][number]];
    expect(explanation!.facts).toMatchObject([{ kind: 'needs' }, { kind: 'unanswered', name: 'store' }]);
    expect(renderScenario({ result, repeat: '' }, places, plain)).toMatch(/FAIL +success\(Shop\).*\n +pass +messages/);
    expect(run(shop(findLine(help, 'timeout:'), 'expect success(Shop) >= 99%')).passed).toBe(true);
  });
});

test('a goal that leaves out an outage counts the same requests in its headline and its result', () => {
  const { findings, verdicts, shown } = run(`system S {
    node api (capacity: 500/s)  node app
    link app -- api with (loss: 20%)
    faults One { crash 1 of api }
    service Shop { needs serving(api) }
    workload users on app { call Shop with (rate: 50/s, timeout: 200ms) }
    requires success(Shop) >= 99%
    scenario R under One (duration: 20s) { at 5s crash(api)  at 10s recover(api) }
  }`);
  const { count, total } = findings[0]!.explanation!.outcome as { count: number; total: number };
  expect(total).toBeLessThan(shown!.metrics.requests![0]!.calls);
  expect(1 - count / total).toBeCloseTo(verdicts[0]!.measured![0]!.value!, 9);
  expect(findings[0]!.notes).toHaveLength(1);
});

describe('a deployment of the library that stops', () => {
  const system = (survives: string, line = '') => `import ElastiCache from "dsys/products"
    system S {
      zone east { zone e1, e2 }  zone west { zone w1, w2 }
      node web[2] in [e1, w1]  node redis[2] in [e1, e2]  node spare[2] in [w1, w2]
      run ElastiCache(automatic_failover_enabled: true) as sessions on redis
      run ElastiCache(automatic_failover_enabled: true) as other on spare
      accept data_loss of sessions because "Users log in again."
      faults Region { outage 1 of [east, west] }
      service Buy { needs atleast(1, web), atleast(1, [sessions, other])  ${survives} }
      scenario R under Region (duration: 40s) { at 20s outage(east)  ${line} }
    }`;

  test.each(['', 'survives Region with (rto: 10min)'])('is explained by its own nodes, with a line that allows it: %s', (survives) => {
    const result = run(system(survives));
    const [finding] = briefRunFindings(result);
    expect(result.summary!.explanation).toMatchObject({ subject: { name: 'sessions' }, facts: [{ kind: 'too-few', left: 0 }] });
    expect(`${finding!.message} ${finding!.why}`).not.toMatch(/web|Led/);
    expect(run(system(survives, findLine(finding!.help, 'expect'))).findings).toEqual([]);
  });

  test('leaves an expectation open, whose line has the reason', () => {
    const result = run(system('survives Region with (rto: 10min)', 'expect downtime(Buy) <= 10min'));
    expect(renderScenarioBriefly({ result, repeat: '' }, plain)).toMatch(/open +downtime\(Buy\).*`failover`/);
  });
});

test('a store that is lost for good needs a copy elsewhere', () => {
  const { findings } = run(`import Etcd from "dsys/products"
    system S {
      zone east, west
      node db[3] in east
      run Etcd as store on db
      faults Region { outage 1 of east }
      service Shop { needs store }
      scenario R under Region (duration: 5s) { at 2s outage(east)  expect lost_data(Shop) <= 0s }
    }`);
  expect(findings.find(({ code }) => code === 'DS5005')!.help).toContain('`backup NAME of store');
});

test('an overload is not blamed on the startup', () => {
  const { verdicts } = run(`import Etcd from "dsys/products"
    system S {
      node api[2] (capacity: 30/s)  node spare (capacity: 100/s)  node db[3]
      run Etcd on db
      service Main { needs serving(api), Etcd }
      service Shop { needs failover(Main, serving(spare), after: 5min) }
      workload users { call Shop with (rate: 50/s, timeout: 1s) }
      scenario R (duration: 40s) { at 2s crash(api[0])  expect downtime(Shop) <= 5s }
    }`);
  expect(verdicts[0]!.outage!.facts.at(-1)!.kind).toBe('overload');
  expect(verdicts[0]!.detail).not.toContain('startup');
});

test('a scenario that passes although its calls fail names the line that would judge them', () => {
  const system = (line: string) => `protocol Mute { operation Ask()  message Unused  on call c: Ask { } }
    system S {
      node server  node app
      run Mute on server
      workload users on app { call Ask() to server with (rate: 5/s, timeout: 1s) }
      scenario R (duration: 5s) { expect messages >= 0  ${line} }
    }`;
  const result = run(system(''));
  expect(result.summary!.unjudged).toEqual({ operation: 'Ask', timeout: 1e9 });
  const judged = run(system(findLine(renderScenarioBriefly({ result, repeat: '' }, plain), 'expect')));
  expect(judged.findings[0]!.help).toContain('`users`');
});

test('the commands that repeat a failure have the seeds of its findings', () => {
  const result = run('system S { node a  scenario R { expect messages > 0 } }', 2);
  const findings = result.findings.map((each) => ({ ...each, witness: { kind: 'run', scenario: 'R', seed: 2, time: 0 } as const }));
  const commands = repeatCommands('s.dsys', { ...result, findings }, { set: [], program: [] });
  const text = renderScenario({ result, ...commands }, places, plain);
  expect([commands.repeat, text].map((each) => each.match(/--seed \d/g))).toEqual([['--seed 1'], ['--seed 2']]);
});
