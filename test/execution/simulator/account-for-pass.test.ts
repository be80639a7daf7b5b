import picocolors from 'picocolors';
import { describe, expect, it } from 'vitest';
import { summarizeWorst } from '../../../src/execution/simulator/summary/summarize.ts';
import type { RunSummary } from '../../../src/execution/simulator/summary/summary.ts';
import { systemMarkdown } from '../../../src/output/report/overview-markdown.ts';
import { shortLimits } from '../../../src/output/report/overview-parts.ts';
import { renderScenarioBriefly } from '../../../src/output/report/scenario-text.ts';
import { defaultLimits } from '../../../src/pipeline/api.ts';
import { overviewOfCode } from '../../../src/pipeline/overview.ts';
import { places } from '../../output/report/made-up-report.ts';
import { checkedFile } from '../../support/library.ts';
import { runScenarios } from '../../support/run-scenarios.ts';

function run(scenario: string, lines = '') {
  const text = `
protocol Store {
  quorum Majority = majority(members)
  requires liveness available(Majority)
  durable value = 0
  operation Write(v: Int)
  on op: Write { value = op.v  reply }
  ${lines.includes('eventually') ? lines : ''}
}
system S {
  const size = 1
  node n[3]
  node web
  node client
  faults F { crash 1 of n }
  run Store on n
  service Api { needs Store, web }
  ${lines.includes('eventually') ? '' : lines}
  scenario X (duration: 10s, seeds: 1) { ${scenario} }
}`;
  const { code, system, runnable } = checkedFile('harm.dsys', text).systems[0]!;
  expect(runnable).toBe(true);
  const request = { code, scenarios: [], seed: null, runs: null, trace: false, summary: true, constants: {}, limits: defaultLimits };
  const { results } = runScenarios(request);
  return { code, system: system!, results, result: results[0]!, summary: results[0]!.summary! };
}

const factsOf = ({ explanation }: RunSummary) => [...explanation!.facts, ...explanation!.asides!];
const outage = (from: number, to: number) => ({ kind: 'outage-period', from, to, isUnfinished: to === 10e9 });

const workload = 'workload w on client { call Write(v: unique) to n with (rate: 10/s, timeout: 100ms) }';

describe('a harm that no `expect` line covers', () => {
  it('says that the quorum was lost, and promises nothing', () => {
    const { result, summary } = run('at 5s crash(n[0..1])');
    expect(result.passed).toBe(true);
    expect(summary.sentence).toBe('`Api` is down for at least 5s after `n[0]` and `n[1]` crash.');
    expect(summary.explanation!.facts.at(-1)).toMatchObject({ kind: 'too-few', names: ['Store'], left: 1, needed: 2 });
    expect(summary.picture).toMatchObject({ strips: [{ name: 'Api', outages: [{ from: 5e9, to: 10e9 }] }] });
    const text = renderScenarioBriefly({ result, repeat: '' }, picocolors.createColors(false));
    expect(text).toMatch(/^ran {2}S\.X.*`Api` is down/s);
    expect(factsOf(summary)).toContainEqual({ kind: 'beyond-models' });
  });

  it('follows recoveries and partitions', () => {
    expect(factsOf(run('at 2s crash(n[0], for: 3s)  at 4s crash(n[1])').summary)).toContainEqual(outage(4e9, 5e9));
    expect(factsOf(run('at 2s crash(n[0])  at 4s isolate(n[1])').summary)).toEqual(
      expect.arrayContaining([outage(4e9, 10e9), expect.objectContaining({ kind: 'too-few', part: 'largest' })]),
    );
    expect(run('at 2s crash(n[0])').summary.isInferred).toBeUndefined();
  });

  it('tells of faults beyond every fault model, even if nothing stops', () => {
    expect(run('at 2s crash(n[1])  at 3s crash(client)').summary).toMatchObject({
      detail: expect.stringContaining('exceed every fault model'),
    });
  });

  it('reports a service that is down although all calls are answered, unless an expectation measures it', () => {
    expect(run('at 5s crash(web)', workload).summary).toMatchObject({
      isInferred: true,
      sentence: expect.stringMatching(/^`Api` is down for at least 5s/),
    });
    expect(run('at 5s crash(web, for: 1s)  expect downtime(Api) <= 3s', workload).summary.isInferred).toBeUndefined();
  });

  it.each([
    ['web', 'Api'],
    ['n', 'Write'],
  ])('is open if the run ends during an outage of %s, so that downtime(%s) is not checked', (nodes, subject) => {
    const { result } = run(`at 9s crash(${nodes})  expect downtime(${subject}) <= 5s  expect messages >= 0`, workload);
    expect(renderScenarioBriefly({ result, repeat: '' }, picocolors.createColors(false))).toMatch(/^open S\.X.*open {2}downtime/s);
  });

  it('names the measured seed once, and says that no other seed failed', () => {
    const { system, result } = run('at 5s crash(n[0])');
    const both = { ...result, seeds: { ...result.seeds, count: 2, last: 2 } };
    const summary = summarizeWorst(system, [], both, { worst: { result: result.shown! }, criterion: 'downtime', measured: [1] });
    expect(summary?.scope).toContain('All 2 seeds were checked, but only 1 measured for this summary');
    const text = renderScenarioBriefly({ result: { ...both, summary }, repeat: '' }, picocolors.createColors(false));
    expect(text).toMatch(/\(measured in seed 1; no seed failed\)\.\n/);
  });

  it('tells that calls still fail at the end', () => {
    expect(run('at 5s crash(n)', workload).summary).toMatchObject({ explanation: { outcome: { kind: 'stalls' } } });
  });
});

it('a liveness property that breaks during an outage leads with the outage', () => {
  const { summary } = run('at 0s crash(n[0..1])', 'eventually Written within 5s { exists m in correct: m.value == 1 }');
  expect(summary).toMatchObject({ result: 'breaks', sentence: expect.stringMatching(/^`Api` is down/) });
  expect(factsOf(summary)).toContainEqual({ kind: 'missed-deadline', property: 'Written', due: 5e9, isExpected: false });
});

it('an accepted outage opens a Markdown overview with a warning sign', () => {
  const overview = overviewOfCode(run('').code);
  const accepted = { ...overview, headline: { ...overview.headline, verdict: 'accepted' as const } };
  expect(systemMarkdown(accepted, places, shortLimits)[1]).toMatch(/^⚠️ /);
});

describe('a metric that leaves out calls', () => {
  const calling = (options: string): string => `workload w on client { call Write(v: unique) to n[0] with (${options}) }`;

  it.each([
    ['think: 10ms', 'success(Write) >= 99%'],
    ['think: 10ms', 'p99(latency(Write)) <= 200ms'],
    ['think: 10ms, timeout: 1min', 'success(Write) >= 99%'],
  ])('is not checked if a client with (%s) is stuck: %s', (options, goal) => {
    const { result, summary } = run(`at 2s crash(n[0])  expect ${goal}  expect messages >= 0`, calling(options));
    expect(result.passed).toBe(true);
    expect(result.verdicts[0]?.notChecked).toContain('a client stopped calling Write');
    expect(summary).toMatchObject({ explanation: { subject: { name: 'Write' } } });
  });

  it('still fails if the calls that were made miss the goal', () => {
    expect(run('at 2s crash(n[0])  expect success(Write) == 100%', calling('think: 10ms')).result.passed).toBe(false);
  });

  it('is checked if the client keeps calling', () => {
    const { result, summary } = run('at 2s crash(n[1])  expect success(Write) >= 99%', calling('think: 0s'));
    expect([result.verdicts[0]?.notChecked, summary.result]).toEqual([undefined, 'holds']);
  });

  it('is not checked if the calls that are waiting at the end could change the result', () => {
    const verdictOf = (goal: string) =>
      run(`at 8s crash(n[0])  expect success(Write) >= ${goal}`, calling('rate: 10/s, timeout: 5s')).result.verdicts[0];
    expect(verdictOf('95%')?.notChecked).toContain('the run ended during an outage');
    expect(verdictOf('75%')).toMatchObject({ passed: true, notChecked: undefined });
  });

  it('fails by an outage that only a latency covers', () => {
    const summaryOf = (more: string) =>
      run(`at 2s crash(n[0], for: 3s)  expect p99(latency(Write)) <= 200ms  ${more}`, calling('rate: 10/s, timeout: 1s')).summary;
    expect(summaryOf('')).toMatchObject({ result: 'breaks', explanation: { outcome: { kind: 'stalls' } } });
    expect(summaryOf('expect downtime(Write) <= 5s').result).toBe('holds');
  });

  it("doesn't say that an outage ended if the run did", () => {
    const { summary } = run('at 9.6s crash(n[0])  expect messages >= 0', calling('rate: 100/s, timeout: 1s'));
    expect(factsOf(summary)).toMatchObject([{ kind: 'outage-period', isUnfinished: true }, { kind: 'injected' }]);
  });

  it("doesn't say that all calls were answered if some are overdue", () => {
    const { summary } = run('at 9.95s crash(n[0])  expect messages >= 0', calling('rate: 100/s, timeout: 1s'));
    expect(summary.sentence).toMatch(/^961 `Write` calls succeed and 6 stay open after `n\[0\]` crashes\.$/);
  });
});

it('gives the length of an outage that is too short for its start and end to differ', () => {
  expect(run('at 5s crash(n[0..1], for: 300us)').summary).toMatchObject({
    sentence: expect.stringContaining('for 300us'),
    detail: expect.stringContaining('from 5s to 5.0003s'),
  });
});

it('says that a node crashed while sending only if that is certain', () => {
  expect(run('at 5s crash(n[0], after_sends: 1, within: 1s)').summary.sentence).toContain('`n[0]` crashes');
  expect(run('at 5s crash(n[0], after_sends: 1)').summary.sentence).toContain('`n[0]` is set to crash');
});
