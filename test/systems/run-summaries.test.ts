/* One more fault, or a longer one, never improves the summary of a run. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { RunSummary } from '../../src/execution/simulator/summary/summary.ts';
import { phraseFact } from '../../src/findings/words/facts.ts';
import { measure } from '../../src/findings/words/grammar.ts';
import { writeHeadline } from '../../src/findings/words/headline.ts';
import { defaultLimits } from '../../src/pipeline/api.ts';
import { uncheckedSystems } from '../support/library.ts';
import { runScenarios } from '../support/run-scenarios.ts';
import { casesOf, scaleToSample } from '../support/tries.ts';
import { isProduct } from './protocols.ts';
import { runnableTextOf } from './runnable.ts';
import { draftsWithout } from './systems.ts';

const fault = fc.record({
  action: fc.constantFrom('crash', 'crash', 'pause', 'isolate'),
  target: fc.nat(),
  at: fc.integer({ min: 2, max: 12 }),
  lasts: fc.constantFrom<number>(2, 4, 7, 60),
});
const plans = fc.record({
  faults: fc.array(fault, { minLength: 1, maxLength: 2 }),
  extra: fault,
  longer: fc.constantFrom(3, 60),
  goal: fc.nat(),
});
type Plan = typeof plans extends fc.Arbitrary<infer Drawn> ? Drawn : never;

/** A tick, a tick beside a harm, or no tick. */
function grade({ result, explanation }: RunSummary): number {
  if (result !== 'holds') return 2;
  return explanation!.trigger.run?.isHarmless ? 0 : 1;
}

function measureOutage({ explanation }: RunSummary): number | null {
  const outcome = explanation?.outcome;
  return outcome?.kind === 'down-for' || outcome?.kind === 'stalls' ? outcome.time / 1e9 : null;
}

function checkShape({ explanation }: RunSummary): void {
  if (!explanation) return;
  expect(measure(writeHeadline(explanation))).toBeLessThanOrEqual(80);
  for (const text of [...explanation.facts, ...(explanation.asides ?? [])].map(phraseFact)) expect(text).not.toMatch(/undefined|NaN|``/);
}

/** Returns the grade of the run with the fewest faults. */
function compare(system: string, options: string, targets: readonly string[], goals: readonly string[], plan: Plan): number {
  const { faults, extra, longer, goal } = plan;
  const variants = [faults, [...faults, extra], faults.map((each) => ({ ...each, lasts: each.lasts + longer }))];
  // The end of a fault also ends an overlapping one on the same node, so that would be no worse a run.
  const overlap = (a: Plan['extra'], b: Plan['extra']) =>
    a.target % targets.length === b.target % targets.length && a.at <= b.at + b.lasts && b.at <= a.at + a.lasts;
  fc.pre(variants.every((some) => some.every((a, at) => !some.slice(0, at).some((b) => overlap(a, b)))));
  const names = ['Fewest', 'More', 'Longer'];
  const scenarios = variants.map((some, index) => {
    const actions = some.map(({ action, target, at, lasts }) => `at ${at}s ${action}(${targets[target % targets.length]}, for: ${lasts}s)`);
    return `scenario ${names[index]} (duration: 20s${options}) { ${actions.join('  ')}  ${goals[goal % goals.length]} }`;
  });
  const code = uncheckedSystems('worse.dsys', system.replace(/\}$/, `${scenarios.join('\n')}\n}`))[0]!;
  const request = { code, scenarios: names, seed: 1, runs: 1, trace: false, summary: true, constants: {}, limits: defaultLimits };
  const [before, ...others] = runScenarios(request).results.map(({ summary }) => summary!) as [RunSummary, ...RunSummary[]];
  for (const [at, worse] of others.entries()) {
    const both = [scenarios[0], before.sentence, before.detail, scenarios[at + 1], worse.sentence, worse.detail].join('\n');
    checkShape(worse);
    // Calls to random targets may or may not meet in a pause of under a second.
    const isBlip = grade(before) === 1 && (measureOutage(before) ?? Infinity) < 1;
    expect(grade(worse), both).toBeGreaterThanOrEqual(isBlip ? 0 : grade(before));
    // An outage is measured from one call to another.
    if (grade(worse) === grade(before) && worse.explanation?.subject.name === before.explanation?.subject.name)
      expect(measureOutage(worse) ?? Infinity, both).toBeGreaterThanOrEqual((measureOutage(before) ?? 0) - 1);
  }
  return grade(before);
}

test('in generated systems of services', { timeout: 600_000 }, async () => {
  const grades = new Set<number>();
  // A further or longer fault can bring a takeover, which may be faster than a failover and moves a store out of harm's way.
  const quick = draftsWithout('standbys', 'backups', 'rebuilds').filter(({ deployments }) => !deployments.some(isProduct));
  const property = fc.property(quick, plans, (design, plan) => {
    const goals = ['', 'expect messages >= 0', ...design.services.map(({ name }) => `expect downtime(${name}) <= 8s`)];
    grades.add(
      compare(
        runnableTextOf(design),
        ', workloads: none',
        design.groups.map(({ name }) => name),
        goals,
        plan,
      ),
    );
  });
  await fc.assert(property, casesOf(scaleToSample(1000)));
  expect(grades.size).toBeGreaterThan(1);
});

const called = fc.record({
  target: fc.constantFrom('n[0]', 'any(n)'),
  patience: fc.constantFrom('timeout: 300ms', 'timeout: 300ms, retries: 3', 'timeout: 300ms, retries: 80', 'timeout: 30s'),
  service: fc.constantFrom('needs Store, web', 'needs web', 'needs serving(web)'),
});

test('in generated systems with clients', { timeout: 600_000 }, async () => {
  const limits = ['success(Ask) >= 60%', 'p99(latency(Ask)) <= 1min', 'downtime(Ask) <= 8s', 'downtime(Api) <= 8s', 'messages >= 0'];
  const goals = ['', ...limits.map((limit) => `expect ${limit}`)];
  const property = fc.property(called, plans, ({ target, patience, service }, plan) => {
    const system = `protocol Store {
      quorum Majority = majority(members)
      requires liveness available(Majority)
      operation Ask()
      message Ping(id: Int)
      message Pong(id: Int)
      durable asked = 0
      var waiting: Map<Int, Call> = {}
      on op: Ask { asked += 1  waiting[asked] = op  for p in peers { send Ping(asked) to p } }
      on m: Ping from p { send Pong(m.id) to p }
      on m: Pong { if m.id in waiting { reply to waiting[m.id]  waiting -= m.id } }
    }
    system S {
      node n[3]  node web (capacity: 100/s)  node client
      run Store on n
      service Api { ${service} }
      workload asking on client { call Ask() to ${target} with (rate: 10/s, arrival: constant, ${patience}) }
    }`;
    compare(system, '', ['n[0]', 'n[1]', 'n[2]', 'web'], goals, plan);
  });
  // The lost quorum, which calls measure, comes before the loss of `web`, which nothing measures.
  const crash = (target: number, at: number) => ({ action: 'crash', target, at, lasts: 7 }) as const;
  const hidden: Plan = { faults: [crash(1, 3), crash(3, 5)], extra: crash(2, 4), longer: 3, goal: 0 };
  await fc.assert(property, {
    ...casesOf(scaleToSample(3000)),
    examples: [[{ target: 'n[0]', patience: 'timeout: 300ms', service: 'needs Store, web' }, hidden]],
  });
});

test('a run blames too few members only if it lacks a majority, however tight the timeouts are', async () => {
  const cases = fc.record({ size: fc.constantFrom(5, 7, 9), down: fc.integer({ min: 1, max: 4 }), latency: fc.constantFrom(1, 30, 60) });
  const property = fc.property(cases, ({ size, down, latency }) => {
    const text = `import Raft from "dsys/consensus/raft"
    system S {
      node n[${size}]  node client
      link mesh(n + client) with (latency: ${latency}ms)
      timing partially_synchronous(delay: 100ms, gst: 0s)
      run Raft(election: 300ms..600ms) on n
      workload writes on client { call Submit(command: unique) to any(n) with (rate: 10/s, timeout: 1s) }
      scenario Loss (duration: 8s) { at 2s crash(n[0..${down - 1}])  expect success(Submit) >= 100% }
    }`;
    const code = uncheckedSystems('tight.dsys', text)[0]!;
    const request = { code, scenarios: ['Loss'], seed: 1, runs: 1, trace: false, summary: true, constants: {}, limits: defaultLimits };
    const { facts } = runScenarios(request).results[0]!.summary!.explanation!;
    expect(facts.flatMap((fact) => (fact.kind === 'too-few' ? fact.needed : []))).toEqual(2 * down > size ? [(size + 1) / 2] : []);
  });
  await fc.assert(property, { ...casesOf(scaleToSample(200)), examples: [[{ size: 9, down: 3, latency: 60 }]] });
});
