/* The checks against the simulator, on generated systems: findings must replay, and no allowed disaster may break what holds. */

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Finding } from '../../src/findings/finding.ts';
import type { Replay } from '../../src/findings/replay.ts';
import { defaultLimits } from '../../src/pipeline/api.ts';
import { isLeftToRuns } from '../../src/pipeline/summary.ts';
import { judge } from '../support/promises.ts';
import { fileWith, type ReplayRun, replaysOf } from '../support/replays.ts';
import { casesOf, moreCasesThan, scaleToSample } from '../support/tries.ts';
import { allEdges, type Deployment, type Design, type Model, named, nodesOf, reachable, targetsOf } from './design.ts';
import { isProduct } from './protocols.ts';
import { checkRequests, runRecorded } from './recorded-requests.ts';
import { type Disaster, disastersOf, type Fault, long, nodesIn } from './reference/disasters.ts';
import { runnableTextOf } from './runnable.ts';
import { drafts, tieredDesigns, wholeDesigns } from './systems.ts';

/** Goals and declared times are whole seconds, and probes measure less exactly. */
const precision = 0.7e9;

/**
 * Whether runs must match the predictions. A small protocol may fail over together with the one that it uses. Runs ignore `assume`
 * lines, and a protocol may recover from wiped disks although `check` doesn't count on that.
 */
function isExact({ deployments, assumptions, models }: Design): boolean {
  const wipes = models.some(({ budgets }) => budgets.some(({ loses }) => loses === 'all'));
  const overlaps = deployments.some((each) => each.uses !== null && !isProduct(each));
  return deployments.length === 0 || !(overlaps || assumptions.length > 0 || wipes);
}

/** The findings about products that a few seeds need not show, because they are about the worst timing. */
function needsBadLuck(design: Design, { measure, faults }: Replay): boolean {
  const listBehind = (name: string) => [
    ...targetsOf(design, name, allEdges),
    ...design.standbys.flatMap((standby) => (standby.original === name ? standby.name : [])),
  ];
  const behind = reachable([measure.subject?.name ?? ''], listBehind);
  const products = design.deployments.filter((each) => isProduct(each) && behind.has(each.name));
  if (products.length === 0) return false;
  // Clock drift uses up the margin of a lease, or pauses that are timed to the millisecond, as `ManyPauses` of the library's tests shows.
  if (measure.kind === 'invariants') return faults.every(({ kind }) => kind === 'pause');
  // All members fail, and only lose writes if they don't return together.
  const failed = new Set(faults.flatMap((fault) => (fault.kind === 'outage' ? nodesIn(design, fault.zone) : [])));
  const isOut = ({ group }: Deployment) => nodesOf(named(design.groups, group)!).every((node) => failed.has(node));
  return measure.kind === 'lost_writes' && products.some(isOut);
}

function disagreementOf(design: Design, replay: Replay, { outcome, measured, detail }: ReplayRun): string | null {
  const { measure } = replay;
  if (outcome === 'not-checked') return detail === '' ? 'it gives no reason' : null;
  if (!isExact(design)) return null;
  if (outcome === 'no-harm') return needsBadLuck(design, replay) ? null : 'it shows no harm';
  // A missed goal is reported without the elections that a freeze or partition only may cause.
  if (design.deployments.length > 0) return null;
  // The figure is that of the callers who still have a route. The calls of the others never end.
  if (measure.kind === 'load' && design.cables && !Number.isFinite(measured)) return null;
  const most = 'range' in measure ? measure.range?.most : 'predicted' in measure && measure.predicted;
  const isOff = typeof most === 'number' && (measured ?? Infinity) > most + precision;
  return isOff && 'goal' in measure && measure.goal !== null ? 'it measures more than predicted' : null;
}

/** A lying member can keep a product busy for hours. A run that is stopped counts as one that has shown no harm. */
const briefLimits = { ...defaultLimits, events: 1_000_000 };

const isBrief = (design: Design) => !isExact(design) || design.deployments.some(isProduct);

const isHarm = ({ severity, outcomes }: Finding) => severity === 'error' && outcomes !== undefined;

/** Products would take most of the time. */
const hasNoProduct = ({ deployments }: Design) => !deployments.some(isProduct);

/** With the share of the cases that each gets. */
const families = [
  { name: 'generated systems', designs: drafts, share: 1 },
  {
    name: 'whole designs',
    designs: fc.oneof(wholeDesigns.filter(hasNoProduct), tieredDesigns('downtime'), tieredDesigns('latency')),
    share: 0.2,
  },
];

test.for(families)('the findings of $name replay', { timeout: 3_600_000 }, async ({ designs, share }, { annotate }) => {
  const counts = { harm: 0, 'no-harm': 0, 'not-checked': 0 };
  const replays = fc.property(designs, (design) => {
    const { shown, findings, run } = replaysOf(runnableTextOf(design), isBrief(design) ? briefLimits : defaultLimits);
    expect(shown.filter((finding) => isHarm(finding) && !finding.replay).map(({ message }) => message)).toEqual([]);
    for (const { message, replay } of findings.filter(({ replay }) => replay.measure.kind !== 'none')) {
      const result = run(replay);
      counts[result.outcome]++;
      expect(result.scenario).not.toMatch(/^service /m);
      expect(result.events?.length ?? 0).toBeLessThanOrEqual(6);
      const disagreement = disagreementOf(design, replay, result);
      if (disagreement) throw new Error(`${message}\n${result.scenario}\n${disagreement}: ${result.detail}`);
    }
  });
  const cases = casesOf(scaleToSample(3000 * share), 10);
  const measureShare = () => counts.harm / (counts.harm + counts['no-harm'] + counts['not-checked']);
  await fc.assert(replays, cases);
  if (measureShare() < 0.95) await fc.assert(replays, moreCasesThan(cases));
  await annotate(`Replays: ${JSON.stringify(counts)}`);
  expect(measureShare()).toBeGreaterThanOrEqual(0.95);
});

function actionOf(design: Design, { target, effect, end, origin }: Fault): string {
  const lasts = end === Infinity ? '' : `, for: ${end >= long ? '365d' : `${end}s`}`;
  if (effect === 'corrupted') return `corrupt(${target})`;
  if (effect === 'unreachable' && end < Infinity) return `pause(${target}${lasts})`;
  if (effect === 'unreachable') return origin.startsWith('byzantine') ? `byzantine(${target}, silent)` : `omission(${target})`;
  const isPlace = named([...design.zones, ...design.domains, ...design.externals], target);
  return `${isPlace ? 'outage' : 'crash'}(${target}${effect === 'destroyed' && end < Infinity ? ', loses: all' : ''}${lasts})`;
}

function actionsOf(design: Design, { faults, partition }: Disaster): string[] {
  const sides = partition?.sides.map((side) => `{${side.join(', ')}}`).join(', ');
  const split = partition ? [`partition(${sides}${partition.heals === Infinity ? '' : `, for: ${partition.heals}s`})`] : [];
  return [...faults.map((fault) => actionOf(design, fault)), ...split];
}

/** The calls of operations would take too long. */
const hasRequests = ({ traffic, scenery }: Design) => traffic.length > 0 && !scenery.some(({ text }) => text.includes('workload'));

/** No generated failover, or chain of them, lasts this many seconds. */
const longestFailover = 150;

/** The expectations that `check` calls met under a fault model. */
function claimsUnder(design: Design, checked: ReturnType<typeof replaysOf>['checked'], { name: model }: Model): string[] {
  const hasOwnTimes = design.assumptions.some(({ failover }) => failover !== null);
  const within = (service: string, limit: number | null) =>
    `downtime(${service}) <= ${limit === null || hasOwnTimes ? `${longestFailover + (limit ?? 0) / 1e9}s` : `${(limit + precision) / 1e6}ms`}`;
  return checked.services.flatMap(({ name, recovery, faultModels, downtime }) => {
    const row = recovery?.find(({ faultModel }) => faultModel === model);
    const survives = !recovery && faultModels.find((each) => each.name === model)?.survives === true;
    return [
      ...(row?.goal && row.downtime.meetsGoal === true ? [within(name, row.goal.rto)] : []),
      ...(row?.goal && row.loss.meetsGoal === true ? [`lost_data(${name}) <= ${(row.goal.rpo ?? 0) / 1e9}s`] : []),
      ...(survives ? [within(name, downtime?.holds === true ? downtime.goal : null)] : []),
    ];
  });
}

/** Spends each budget for cuts on the named links of a whole design. */
function listCuts({ cables = [] }: Design, { budgets }: Model, pick: number): string[] {
  return budgets.flatMap(({ kind, count, targets }) => {
    const allowed = cables.filter(
      (cable) => kind === 'cut' && cable.count === 1 && (targets.length === 0 || targets.includes(cable.name!)),
    );
    const chosen = allowed.filter((_, at) => (at + pick) % allowed.length < count);
    return chosen.map(({ from, to }) => `cut(${from}, ${to})`);
  });
}

test.for(families)('no allowed disaster breaks a met goal of $name', { timeout: 3_600_000 }, async ({ designs, share }, { annotate }) => {
  let claims = 0;
  let requests = 0;
  const holds = fc.property(designs, fc.noShrink(fc.array(fc.nat(), { minLength: 2, maxLength: 2 })), async (design, picks) => {
    const text = runnableTextOf(design);
    const { checked } = replaysOf(text);
    const scenarios = design.models.flatMap((model) => {
      const expected = claimsUnder(design, checked, model).map((claim) => `expect ${claim}`);
      const { disasters } = disastersOf(design, model);
      const all = expected.length === 0 ? [] : new Set(picks.map((pick) => disasters[pick % disasters.length]!));
      return [...all].map((disaster, at) => {
        const actions = [...actionsOf(design, disaster), ...listCuts(design, model, picks[at]!)].map((action) => `at 30s ${action}`);
        const head = `scenario ${model.name}${at} under ${model.name} (duration: 270s, seeds: 1, ${hasRequests(design) ? '' : 'workloads: none, '}deployments: affected)`;
        return `${head} { ${[...actions, ...expected].join('  ')} }`;
      });
    });
    if (scenarios.length === 0) return;
    const file = fileWith(text.replace(/\}$/, `${scenarios.join('\n')}\n}`));
    expect(file.findings.filter(({ severity }) => severity === 'error').map(({ message }) => message)).toEqual([]);
    const results = runRecorded(file.systems[0]!);
    expect(results).toHaveLength(scenarios.length);
    for (const [at, { verdicts, shown }] of results.entries()) {
      requests += checkRequests(shown!);
      // The goals of the file are lines of the scenario too, but claims only if `check` finds no error.
      const isClaim = (start: number) => start >= text.length - 1 || checked.findings.every(({ severity }) => severity !== 'error');
      const expectations = verdicts.filter(({ kind, span }) => kind === 'expectation' && isClaim(span.start));
      claims += expectations.length;
      const broken = expectations.find(({ passed }) => !passed);
      if (!broken) continue;
      const isForRuns = broken.span.start < text.length - 1 && isLeftToRuns(checked);
      if (!isForRuns || (await judge(text)).mark === 'holds') throw new Error(`${scenarios[at]}\n${broken.detail}`);
    }
  });
  await fc.assert(holds, casesOf(scaleToSample(1500 * share), 10));
  await annotate(`Goals that were tried: ${claims}`);
  expect(claims).toBeGreaterThan(scaleToSample(100 * share));
  if (designs === drafts) expect(requests).toBeGreaterThan(0);
});

test("a lie of the only member is no harm that a run's invariants could show", () => {
  const { findings, run } = replaysOf(`import Etcd from "dsys/products"
    system S { node n  run Etcd on n  faults Lie { byzantine 1 of n } }`);
  expect(findings.map(({ replay }) => run(replay).outcome)).not.toContain('no-harm');
});
