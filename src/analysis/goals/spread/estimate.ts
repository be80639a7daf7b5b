/* Judges the `expect` lines of a scenario by the `spreads` line of its protocol, without a run. */
import { lastWhere } from '../../../base/bisect.ts';
import { once } from '../../../base/once.ts';
import { ifDecided, type Work } from '../../../base/work.ts';
import type { Arrivals } from '../../../findings/explanation/arrivals.ts';
import type { Expression } from '../../../language/model/code.ts';
import { systemEnvironment } from '../../../language/model/environment.ts';
import { evaluate } from '../../../language/model/evaluate/evaluate.ts';
import type { Metric } from '../../../language/model/metric.ts';
import { accessOf } from '../../../language/model/network/access.ts';
import type { Expectation, Scenario } from '../../../language/model/scenario.ts';
import type { System } from '../../../language/model/system.ts';
import { walkExpression } from '../../../language/model/walk.ts';
import { spreadWave } from '../../../theory/wave.ts';
import { ifEvaluable } from '../../facts/expressions.ts';
import { truthWithin } from '../../facts/ranges/conditions.ts';
import { between } from '../../facts/ranges/range.ts';
import { type Spread, spreadsOf } from '../../facts/spreads.ts';
import { followEstimate } from './arrivals.ts';
import { type Margin, marginOf, type Question, valueIn } from './figures.ts';
import { type Samples, sampleWaves } from './samples.ts';
import type { Obstacle } from './starts.ts';

export interface Estimate {
  readonly spread: Spread;
  readonly scenario: Scenario;
  readonly expectation: Expectation;
  readonly verdict: 'holds' | 'fails' | Obstacle;
  readonly figures: readonly Figure[];
  /** Searches for the least uplink with which the figures meet the line. */
  readonly findUplink: () => Uplink | null;
  /** Set if the line is a plain upper limit on a time. */
  readonly arrivals?: Arrivals | undefined;
}

interface Asked {
  readonly metric: Metric;
  readonly question: Question;
}

export interface Figure extends Asked, Margin {
  readonly value: number;
  /** Null unless the line is a plain upper limit. */
  readonly limit: number | null;
}

/** For all members in the group of the slowest one. */
export interface Uplink {
  readonly group: string;
  readonly bandwidth: number;
  /** What the slowest one has. */
  readonly present: number;
}

/** A step is one copy of a value. */
export const estimateSteps: number = 4_000_000;

/** One estimate for each line with a metric that a `spreads` line describes, and none if the scenario has faults. */
export function estimateScenario(system: System, scenario: Scenario, work: Work): Estimate[] {
  if (scenario.faults !== null || scenario.actions.length > 0) return [];
  return spreadsOf(system).flatMap((spread) => {
    if (spread.deployment.over !== undefined) return [];
    const sample = once(() => ifDecided(() => sampleWaves(system, scenario, spread, work)) ?? 'work');
    return scenario.expectations.flatMap((expectation): Estimate[] => {
      if (expectation.expect.kind !== 'metric') return [];
      const { condition } = expectation.expect;
      const all = questionsIn(condition, system, spread);
      const asked = all.filter((each) => each !== null);
      if (asked.length === 0) return [];
      const samples = sample();
      if (typeof samples === 'string') return [{ spread, scenario, expectation, verdict: samples, figures: [], findUplink: () => null }];
      const waves = samples.starts.map(({ usual }) => usual);
      const figures = asked.map((each) => ({
        ...each,
        value: valueIn(samples, each.question, waves),
        limit: all.length === 1 ? findLimit(system, condition) : null,
        ...marginOf(samples, each.question),
      }));
      const obstacle = asked.length < all.length ? 'metric' : figures.find((each) => each.obstacle)?.obstacle;
      const verdict = judge(samples, condition, figures) ?? obstacle ?? 'close';
      const findUplink = once(() => ifDecided(() => leastUplink(samples, condition, asked, work)));
      return [{ spread, scenario, expectation, verdict, figures, findUplink, arrivals: followLine(samples, figures, verdict) }];
    });
  });
}

function followLine(samples: Samples, [figure]: readonly Figure[], verdict: Estimate['verdict']): Arrivals | undefined {
  if (!figure || figure.limit === null || !['holds', 'fails', 'close'].includes(verdict)) return undefined;
  const arrivals = followEstimate(samples, figure);
  const isMet = verdict === 'close' ? undefined : verdict === 'holds';
  return arrivals && { ...arrivals, limit: { value: figure.limit, unit: 'duration', operator: '<=' }, isMet };
}

function findLimit(system: System, condition: Expression): number | null {
  if (condition.kind !== 'binary' || condition.left.kind !== 'metric' || !['<', '<='].includes(condition.operator)) return null;
  return ifEvaluable(() => evaluate(condition.right, systemEnvironment(system)) as number) ?? null;
}

/** Null stands for a metric that needs a run. */
function questionsIn(condition: Expression, system: System, spread: Spread): (Asked | null)[] {
  const found: (Asked | null)[] = [];
  walkExpression(condition, (part) => {
    if (part.kind !== 'metric') return;
    const question = ifEvaluable(() => questionOf(part, system, spread));
    found.push(question ? { metric: part.metric, question } : null);
  });
  return found;
}

function questionOf(part: Expression & { readonly kind: 'metric' }, system: System, spread: Spread): Question | null {
  const { metric } = part;
  if (metric.kind === 'upload') {
    const { items } = evaluate(part.nodes!, systemEnvironment(system)) as { readonly items: readonly number[] };
    const members = new Set(spread.deployment.members);
    return items.length > 0 && items.every((node) => members.has(node)) ? { kind: metric.kind, nodes: items } : null;
  }
  if (!('event' in metric) || metric.deployment !== spread.deployment.index) return null;
  if (metric.kind === 'repeats') return metric.event === spread.source && spread.every !== null ? { kind: metric.kind } : null;
  if (metric.kind !== 'time_to_reach' || metric.event !== spread.code.event) return null;
  const share = evaluate(part.share!, systemEnvironment(system)) as number;
  return share > 0 && share <= 1 ? { kind: metric.kind, share, statistic: metric.statistic } : null;
}

function judge({ system, scenario }: Samples, condition: Expression, margins: readonly (Asked & Margin)[]): 'holds' | 'fails' | null {
  const ranges = new Map(margins.map(({ metric, low, high }) => [metric, between(low, high, high === Infinity)]));
  const { yes, no, unmeasured } = truthWithin(condition, ranges, scenario, system);
  if (!yes) return 'fails';
  return no || unmeasured ? null : 'holds';
}

const uplinks: readonly number[] = [1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10].flatMap((unit) =>
  [1, 1.5, 2, 3, 4, 5, 7].map((each) => each * unit),
);

const uplinkStepsPerNode = 1_000;

/** Null if every uplink is enough, or none. */
function leastUplink(samples: Samples, condition: Expression, asked: readonly Asked[], work: Work): Uplink | null {
  const { system, spread, starts } = samples;
  const present = accessOf(system).uplink;
  if (asked.some(({ question }) => question.kind === 'upload')) return null;
  const slowest = spread.deployment.members.reduce((a, b) => (present[b]! < present[a]! ? b : a));
  const { group } = system.nodes[slowest]!;
  const { name, first, size } = system.groups[group]!;
  // While the user types, a large network leaves this search to the background.
  work.spend(uplinkStepsPerNode * system.nodes.length);
  const tooSlow = lastWhere(-1, uplinks.length, (step) => {
    const uplink = present.slice().fill(uplinks[step]!, first, first + size);
    // A third of the tries is enough for so coarse a figure.
    const waves = starts.map(({ launches, medium }) =>
      launches.filter((_, at) => at % 3 === 0).map((launch) => spreadWave(launch, { ...medium, uplink }, work)),
    );
    const values = asked.map(({ question }) => valueIn(samples, question, waves));
    return (
      judge(
        samples,
        condition,
        asked.map((each, at) => ({ ...each, low: values[at]!, high: values[at]! })),
      ) !== 'holds'
    );
  });
  const bandwidth = uplinks[tooSlow + 1];
  return tooSlow < 0 || bandwidth === undefined ? null : { group: name, bandwidth, present: present[slowest]! };
}
