import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { describe as describeJudgement, judge, spansRuns } from '../../../src/execution/simulator/verdicts/expectations.ts';
import { estimateKey, type RunSample, sampleKey } from '../../../src/execution/simulator/verdicts/metrics.ts';
import { statistic } from '../../../src/execution/simulator/verdicts/statistic.ts';
import { emptyLibrary } from '../../../src/language/frontend/library.ts';
import { Workspace } from '../../../src/language/frontend/workspace.ts';
import type { Expression } from '../../../src/language/model/code.ts';
import { expand } from '../../../src/language/model/expand/expand.ts';
import type { Metric } from '../../../src/language/model/metric.ts';
import type { System } from '../../../src/language/model/system.ts';
import { type Naive, NaiveInterpreter, TooMuch } from '../../support/naive-interpreter.ts';
import { randomExpressions } from '../../support/random-expressions.ts';
import { casesOf, tries } from '../../support/tries.ts';
import '../../support/seed.ts';

/* Whatever condition the checker accepts behind `expect`, runs answer it, and as a naive reading of it does. */

const { int, bool } = randomExpressions({ ints: ['messages', 'count(Seen)', 'count(Never)', 'size'], isProtocol: false });

const conditions = fc.letrec<Record<'real' | 'time' | 'condition', string>>((tie) => ({
  real: fc.oneof(
    { depthSize: 'small', withCrossShrink: true },
    fc.constantFrom('success(Ask)', 'reach(Seen)', 'messages_per(Ask)', 'rounds(Ask)', 'success(Idle)', '0.5', '3.0', '0.0'),
    fc.tuple(fc.oneof(int, tie('real')), fc.constantFrom('/', '+', '*'), tie('real')).map(([a, op, b]) => `(${a} ${op} ${b})`),
    fc.tuple(int, int).map(([a, b]) => `(${a} / ${b})`),
    fc.tuple(tie('time'), tie('time')).map(([a, b]) => `(${a} / ${b})`),
    tie('real').map((x) => `round(log2(${x}))`),
  ),
  time: fc.oneof(
    { depthSize: 'small', withCrossShrink: true },
    fc.constantFrom('mean(latency(Ask))', 'p90(latency(Ask))', 'max(latency(Idle))', '5ms', '0ms'),
    fc.constantFrom('max(time_to(Seen))', 'mean(time_to(Seen))', 'p50(time_to(Never))'),
    fc.tuple(tie('time'), fc.constantFrom('+', '-', 'mod'), tie('time')).map(([a, op, b]) => `(${a} ${op} ${b})`),
    fc.tuple(tie('time'), tie('real')).map(([a, b]) => `(${a} * ${b})`),
  ),
  condition: fc.oneof(
    { depthSize: 'small', withCrossShrink: true },
    bool,
    fc.tuple(tie('real'), fc.constantFrom('<', '<=', '>', '>=', '=='), tie('real')).map(([a, op, b]) => `(${a} ${op} ${b})`),
    fc.tuple(tie('time'), fc.constantFrom('<', '<=', '>', '>='), tie('time')).map(([a, op, b]) => `(${a} ${op} ${b})`),
    fc.tuple(int, int, int).map(([x, a, b]) => `(${x} in ${a}..${b})`),
    fc.tuple(tie('time'), tie('time'), tie('time')).map(([x, a, b]) => `(${x} in ${a}..${b})`),
    fc.tuple(tie('condition'), fc.constantFrom('and', 'or', 'implies'), tie('condition')).map(([a, op, b]) => `(${a} ${op} ${b})`),
    tie('condition').map((a) => `(not ${a})`),
    fc.tuple(tie('condition'), tie('condition'), tie('condition')).map(([c, a, b]) => `(if ${c} then ${a} else ${b})`),
  ),
}));

/** What happened in a run: moments of `Seen` with who emitted it, and of each call how long its answer took, null without one. */
interface Run {
  readonly messages: number;
  readonly seen: readonly { readonly at: number; readonly by: number }[];
  readonly answers: readonly (number | null)[];
}

const ms = 1e6;
const runs = fc.record({
  messages: fc.integer({ min: 0, max: 12 }),
  seen: fc.array(fc.record({ at: fc.integer({ min: 0, max: 9 * ms }), by: fc.integer({ min: 0, max: 2 }) }), { maxLength: 4 }),
  answers: fc.array(fc.option(fc.integer({ min: 1, max: 9 * ms })), { maxLength: 4 }),
});

const ascending = (values: Iterable<number>): number[] => [...values].sort((a, b) => a - b);
const answered = ({ answers }: Run): number[] => ascending(answers.filter((time) => time !== null));
const first = ({ seen }: Run): number => Math.min(...seen.map(({ at }) => at));
const emitters = ({ seen }: Run): number => new Set(seen.map(({ by }) => by)).size;
/** Each answer takes as many message delays as milliseconds were begun. */
const rounds = (run: Run): number[] => answered(run).map((time) => Math.ceil(time / ms));

function sampleOf(run: Run): RunSample {
  const none = new Float64Array(0);
  const { seen, answers, messages } = run;
  const operation = {
    calls: answers.length,
    succeeded: answered(run).length,
    latencies: Float64Array.from(answered(run)),
    rounds: Float64Array.from(rounds(run)),
  };
  const latencies = (['mean', 'p50', 'p90', 'max'] as const).map((name) => {
    const key = estimateKey({ kind: 'latency', deployment: 0, operation: 'Ask', statistic: name });
    return [key, { value: statistic(operation.latencies, name), doubt: null }] as const;
  });
  return {
    estimates: new Map(latencies),
    duration: 10 * ms,
    messages,
    bytes: messages * 24,
    events: new Map([
      [sampleKey(0, 'Seen'), { count: seen.length, firstAt: seen.length > 0 ? first(run) : -1, reach: emitters(run) / 3 }],
      [sampleKey(0, 'Never'), { count: 0, firstAt: -1, reach: 0 }],
    ]),
    operations: new Map([
      [sampleKey(0, 'Ask'), operation],
      [sampleKey(0, 'Idle'), { calls: 0, succeeded: 0, latencies: none, rounds: none }],
    ]),
    sentBy: [messages],
  };
}

const mean = (values: readonly number[]): number | null =>
  values.length === 0 ? null : values.reduce((sum, value) => sum + value, 0) / values.length;

/** The least value that is not below the given share of all. */
function quantile(values: readonly number[], statistic: string): number | null {
  if (statistic === 'mean') return mean(values);
  const share = { p50: 0.5, p90: 0.9, max: 1 }[statistic] as number;
  return values.find((value) => values.filter((other) => other <= value).length >= share * values.length) ?? null;
}

function ofRun(metric: Metric, run: Run): number | null {
  const isIdle = 'operation' in metric && metric.operation === 'Idle';
  switch (metric.kind) {
    case 'messages':
      return run.messages;
    case 'count':
      return metric.event === 'Never' ? 0 : run.seen.length;
    case 'reach':
      return emitters(run) / 3;
    case 'latency':
      return isIdle ? null : quantile(answered(run), metric.statistic);
    case 'rounds':
      return quantile(rounds(run), 'p50');
    case 'success':
      return isIdle || run.answers.length === 0 ? null : answered(run).length / run.answers.length;
    case 'messages_per':
      return answered(run).length === 0 ? null : run.messages / answered(run).length;
    default:
      throw new Error(`no ${metric.kind} here`);
  }
}

function overRuns(metric: Metric, all: readonly Run[]): number | null {
  if (metric.kind !== 'time_to') return mean(all.map((run) => ofRun(metric, run)).filter((value) => value !== null));
  return quantile(ascending(all.map((run) => (metric.event === 'Never' ? Number.POSITIVE_INFINITY : first(run)))), metric.statistic);
}

function systemWith(condition: string): System | null {
  const workspace = new Workspace({ readText: () => undefined, library: emptyLibrary });
  workspace.setText(
    'file:///a.dsys',
    `protocol P {
      event Seen  event Never
      operation Ask  operation Idle
      on op: Ask { emit Seen  reply }
      on op: Idle { if n > 9 { emit Never }  reply }
    }
    system S {
      const size = 3
      node r[size]
      quorum M = majority(r)
      run P on r
      scenario T (duration: 10ms) { expect ${condition} }
    }`,
  );
  const checked = workspace.check('file:///a.dsys');
  const code = checked.systems[0];
  return code && checked.findings.every(({ severity }) => severity !== 'error') ? expand(code).system : null;
}

/** The condition and its system; null where the checker refuses it. */
function checked(text: string): { readonly condition: Expression; readonly system: System } | null {
  const system = systemWith(text);
  const expectation = system?.scenarios[0]?.expectations[0]?.expect;
  return system && expectation?.kind === 'metric' ? { system, condition: expectation.condition } : null;
}

describe('a condition behind `expect`', () => {
  const run: Run = { messages: 6, seen: [{ at: 3 * ms, by: 0 }], answers: [2 * ms, null] };
  it.each([
    ['messages in 0..100', true, 'messages = 6'],
    ['messages >= 5 and messages <= 7', true, 'messages = 6'],
    ['messages / 4 == 1.5', true, 'messages = 6, which gives 1.5'],
    ['messages in 0..5 or count(Seen) == 1', true, 'messages = 6, count(Seen) = 1'],
    ['M.met(r) and r.size == size', true, 'it measures nothing of a run'],
    ['success(Idle) >= 0.5', false, 'success(Idle) = nothing to measure'],
    ['not (success(Idle) >= 0.5)', false, 'success(Idle) = nothing to measure'],
    ['success(Idle) >= 0.5 or messages == 6', true, 'success(Idle) = nothing to measure, messages = 6'],
    ['max(time_to(Never)) / 2 > 1s', true, 'max(time_to(Never)) = never'],
    ['messages / count(Never) > 1', false, "it can't be computed: division by zero, with messages = 6, count(Never) = 0"],
    ['log(count(Never)) < 1', false, "it can't be computed: `log` needs a number above 0, but this is 0, with count(Never) = 0"],
    ['10.0 ^ 308 * messages > 0', false, "it can't be computed: this number is too large, with messages = 6"],
    ['count(Never) == 0 or messages / count(Never) > 1', true, 'count(Never) = 0, messages = 6'],
    ['messages / count(Never) > 1 or count(Never) == 0', true, 'messages = 6, count(Never) = 0'],
  ])('%s', (text, held, detail) => {
    const { condition, system } = checked(text) as NonNullable<ReturnType<typeof checked>>;
    const judgement = judge(condition, [sampleOf(run)], system);
    expect([judgement.held, describeJudgement(judgement)]).toEqual([held, detail]);
  });

  it('is answered as by a naive reading', async () => {
    const answers = { true: 0, false: 0, null: 0 };
    const property = fc.property(conditions.condition, fc.array(runs, { minLength: 1, maxLength: 3 }), (text, all) => {
      const found = checked(text);
      // Sums of a Real and a quantity and the like are refused, at their place.
      fc.pre(found !== null);
      const { condition, system } = found as NonNullable<typeof found>;
      const judged = spansRuns(condition) ? all : all.slice(0, 1);
      const given = (expression: Expression): Naive =>
        expression.kind === 'metric' ? overRuns(expression.metric, judged) : expression.kind === 'constant' ? 3 : null;
      const { held, measured } = judge(condition, judged.map(sampleOf), system);
      for (const { metric, value } of measured) expect([metric, value]).toEqual([metric, overRuns(metric, judged)]);
      let expected: Naive;
      try {
        expected = new NaiveInterpreter(system.protocols[0] as never, 0, [0, 1, 2], given).condition(condition);
      } catch (error) {
        if (error instanceof TooMuch) return;
        throw error;
      }
      answers[String(expected) as keyof typeof answers]++;
      expect(held).toBe(expected === true);
    });
    await fc.assert(property, casesOf(600, 150));
    for (const count of Object.values(answers)) expect(count).toBeGreaterThan(tries(30, 5));
  });
});
