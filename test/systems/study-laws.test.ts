// Laws of the `measure` line, on generated systems.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { ScenarioResult } from '../../src/execution/simulator/result.ts';
import { defaultLimits, type RunRequest } from '../../src/pipeline/api.ts';
import { uncheckedSystems } from '../support/library.ts';
import { runScenarios } from '../support/run-scenarios.ts';
import { casesOf } from '../support/tries.ts';
import { ordinarySystems, writeOrdinary } from './ordinary.ts';
import { runnableTextOf } from './runnable.ts';
import { drafts } from './systems.ts';

function run(text: string, more: Partial<RunRequest> = {}) {
  const [code] = uncheckedSystems('study.dsys', text);
  const request = { scenarios: [], seed: null, runs: null, trace: false, constants: {}, limits: defaultLimits, ...more };
  return code ? runScenarios({ ...request, code }).results : [];
}

const judge = ({ runs, verdicts, passed }: ScenarioResult) => ({
  passed,
  runs: runs.map(({ seed, digest, fails }) => ({ seed, digest, fails })),
  verdicts: verdicts.map(({ text, passed, notChecked, measured, seed }) => ({ text, passed, notChecked, measured, seed })),
});

const ofCalls = ['success', 'throughput', 'downtime', 'p99(latency)', 'mean(latency)'];
const ofRuns = ['messages', 'bytes / 2', 'connected_share', 'worst_latency', 'upload(nodes)'];
const lines = ['p99(latency) <= 1s', 'downtime <= 2s', 'success >= 90%', 'mean(latency) * 2 <= 1s'];

test('a measure changes no run and no verdict, and has the value that an expectation gets', async () => {
  const figures = fc.uniqueArray(fc.constantFrom(...ofCalls, ...ofRuns), { minLength: 1, maxLength: 4 });
  const law = fc.property(ordinarySystems, figures, fc.subarray(lines, { maxLength: 2 }), (system, measured, expected) => {
    const under = /faults (\w+)/.exec(system.text)![1];
    const runWith = (...more: string[]) => {
      const body = ['at 1s chaos(for: 3s)', ...expected.map((line) => `expect ${line}`), ...more].join('\n');
      return run(writeOrdinary(system, [`scenario Try under ${under} (duration: 6s, seeds: 1) { ${body} }`]))[0]!;
    };
    const study = runWith(`measure ${measured.join(', ')}`);
    expect(judge(study)).toEqual(judge(runWith()));
    // Beside other lines, those would pay for its failed calls.
    if (measured.length > 1 || expected.length > 0 || study.figures![0]!.missing > 0) return;
    const [judged] = runWith(`expect ${measured[0]} == ${measured[0]}`).shown!.expectations;
    expect(study.runs[0]!.figures![0]).toBe(judged!.measured);
  });
  await fc.assert(law, casesOf(200));
});

test('a measure changes no run of a system with any other construct', async () => {
  let compared = 0;
  const law = fc.property(drafts, fc.boolean(), (design, isAffected) => {
    const text = runnableTextOf(design);
    const figures = ['messages', 'connected_share', ...design.services.map(({ name }) => `downtime(${name})`)];
    const head = `scenario Try (duration: 1s, seeds: 1${isAffected ? ', deployments: affected' : ''})`;
    const runWith = (line: string) => run(text.replace(/\}\s*$/, () => `${head} { ${line} }\n}`)).map(judge);
    const plain = runWith('');
    compared += plain.length;
    expect(runWith(`measure ${figures.join(', ')}`)).toEqual(plain);
  });
  await fc.assert(law, casesOf(150));
  expect(compared).toBeGreaterThan(0);
});

const timers = (figures: string) => `protocol Wait {
  event Done
  timer due
  on start { if self != members.last { set due after random(0ms..100ms) } }
  on timeout due { emit Done }
}
system S { node v[5]  run Wait on v  scenario Try (duration: 1s, seeds: 5) { measure ${figures} } }`;

test('in 400 studies, about 95% of the intervals cover the true mean', () => {
  const [code] = uncheckedSystems('study.dsys', timers('p50(time_to_each(Done))'));
  const covering = Array.from({ length: 400 }, (_, at) => {
    const request = { code: code!, scenarios: [], seed: 1 + 5 * at, runs: null, trace: false, constants: {}, limits: defaultLimits };
    const { value, margin } = runScenarios(request).results[0]!.figures![0]!;
    // The third of four uniform times is at three fifths on average.
    return Math.abs(value! - 60e6) <= margin!;
  }).filter(Boolean).length;
  expect(covering / 400).toBeGreaterThanOrEqual(0.92);
  expect(covering / 400).toBeLessThanOrEqual(0.98);
});

test('a figure has no mean if a member never gets there, or a run has no value', () => {
  const [{ figures, runs }] = run(timers('mean(time_to_each(Done)), count(Done) / messages, max(time_to(Done))')) as [ScenarioResult];
  expect(figures).toMatchObject([
    { value: null, infinite: 5, missing: 0 },
    { value: null, infinite: 0, missing: 5, doubt: expect.any(String) },
    { value: Math.max(...runs.map((each) => each.figures![2]!)), margin: null },
  ]);
  expect(run(timers('count(Done)'), { runs: 1 })[0]!.figures).toMatchObject([{ value: 4, margin: null }]);
});

test.each(['== 0', '<= 0', '< 1'])('the worst run of `count(Lost) %s` has the highest count', (bound) => {
  const [{ runs, verdicts }] = run(`protocol P { event Lost  on start { for i in 0..random(0..50) { emit Lost } } }
system S { node n  run P on n  scenario T (duration: 1s, seeds: 8) { expect count(Lost) ${bound} } }`) as [ScenarioResult];
  expect(verdicts[0]!.measured![0]!.value).toBe(Math.max(...runs.map(({ figures }) => figures![0]!)));
});
