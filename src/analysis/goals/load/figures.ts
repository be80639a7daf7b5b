import { counted, formatDuration, formatRatio, formatRoundedRate, roundTo } from '../../../base/units.ts';
import { inBoth, type Versions } from '../../../base/versions.ts';
import type { NonEmpty } from '../../../findings/verdict.ts';
import { mean } from '../../../language/model/distributions.ts';
import type { Service } from '../../../language/model/service.ts';
import type { LoadGoal } from '../../../language/model/service-goal.ts';
import { hasLoadGoals, isLatency, type LoadMetric, listLoadGoals } from '../../../language/model/service-goal.ts';
import type { FaultModel, System } from '../../../language/model/system.ts';
import type { Assessment } from '../../engine/index.ts';
import { headroomOf } from '../../needs/load-figures.ts';
import type { Comparison, Trend } from '../../scorecard/compare.ts';
import { describeWeakerGoal, type GoalChange } from '../../scorecard/goal-kind.ts';
import type { Figure, Scorecard } from '../../scorecard/scorecard.ts';
import { allConditions, type Condition, componentAt } from '../../services/graph.ts';
import type { Station } from '../../services/traffic/hops.ts';
import { isPool } from '../../services/traffic/pools.ts';
import { bottleneckOf } from '../../services/traffic/visits.ts';
import { goalName, headroomText, limitText, stationText } from '../../wording/load-words.ts';
import { conditionText } from '../../wording/recovery-words.ts';
import { describeFaults, type GoalLimit, listGoalLimits } from '../limits.ts';
import { listCases, listCasesOf } from '../staying-up/cases.ts';

interface GoalFigure extends Figure {
  readonly part: LoadMetric;
}

/** A service without faults, and under each fault model that a goal covers. By default, these are the ones that it must survive. */
export function listLoadCases(card: Scorecard, service: Service, goal?: LoadGoal): NonEmpty<Assessment> {
  const cases = goal ? listCasesOf(card, service, goal) : listCases(card, service);
  return [card.engine.assess(service.index, null), ...cases.filter(({ faults }) => faults !== null)];
}

/** The services that workloads call, or that have a goal for load. */
export function loadedServices({ traffic = [], services }: System): number[] {
  const called = new Set(traffic.map(({ callee }) => (callee.kind === 'service' ? callee.service : -1)));
  return services.flatMap((service) => (hasLoadGoals(service) || called.has(service.index) ? service.index : []));
}

/** The fault models that a service must survive. */
export function modelsFor({ services, faultModels }: System, service: number): FaultModel[] {
  return faultModels.filter(({ name }) => services[service]?.survives?.some(({ faultModel }) => faultModel === name) ?? true);
}

export function listLoadLimits({ system }: Scorecard, service: Service): GoalLimit<LoadMetric>[] {
  return listGoalLimits(system, listLoadGoals(service));
}

/** The faults that stop a service put no load on it, so a fault model that it doesn't survive has no figure. An overload without faults has. */
export function measureLoad(card: Scorecard, service: Service): GoalFigure[] {
  return listLoadGoals(service).flatMap((goal) =>
    listLoadCases(card, service, goal).flatMap(({ faults, load, problems }) => {
      const { measure, limit } = goal;
      const worst = (faults === null || problems.length === 0) && load?.worst(measure);
      return worst && worst.untimed.length === 0 ? { faults, part: measure, value: worst.value, limit, noise: 0 } : [];
    }),
  );
}

export function describeLoadChanges(comparison: Comparison<Service>): GoalChange[] {
  if (!comparison.cards.old.engine.graph.traffic) return [];
  return [describeLimits, describeInputs, describeHeadroom, describeLatency].flatMap((describe) => describe(comparison));
}

function describeLimits(comparison: Comparison<Service>): GoalChange[] {
  const laxer = comparison.findLaxerLimits(listLoadLimits).filter(({ old }) => !old.isInherited);
  return laxer.map(({ old, now }) => {
    const { part, value } = old;
    const before = `${limitText(part, value)}${describeFaults(old)}`;
    if (now === undefined) return describeWeakerGoal(`no longer limit(s) its ${goalName(part)} to ${before}`);
    return describeWeakerGoal(`now allow(s) a ${goalName(part)} of ${limitText(part, now.value)} instead of ${before}`);
  });
}

/** A figure that the file states about the requests of a service. */
interface Input extends Figure {
  readonly format: (value: number) => string;
}

function listInputs({ system, engine: { graph } }: Scorecard, { index }: Service): Input[] {
  const inputs: Input[] = [];
  const add = (part: string, value: number, format: Input['format']): number => inputs.push({ faults: null, part, value, format });
  const sources = graph.traffic?.sources.filter(({ component }) => component === index) ?? [];
  add(
    '',
    sources.reduce((sum, { rate }) => sum + rate, 0),
    (rate) => formatRoundedRate(rate, 4),
  );
  for (const { workload, retries, timeout } of sources) {
    add(` in \`${workload}\``, retries, (count) => counted(count, 'retry', 'retries'));
    add(` in \`${workload}\``, timeout ?? Infinity, describeTimeout);
  }
  for (const need of allConditions(componentAt(graph, index).needs)) {
    const latency = need.kind === 'component' && system.services[need.component]?.external?.latency;
    if (latency) add(` for an answer of ${conditionText(graph, need)}`, mean(latency), formatDuration);
    if (need.kind !== 'atleast' || !need.calls) continue;
    const item = need.of[0] as Condition;
    const callee = conditionText(graph, isPool(item) ? (item.of[0] as Condition) : item);
    add(` for ${callee}`, need.calls.times, (times) => counted(times, 'call'));
    const { timeout, concurrency } = need.calls.limits ?? {};
    add(` for ${callee}`, timeout ?? Infinity, describeTimeout);
    add(` for ${callee}`, concurrency ?? Infinity, (most) => (most === Infinity ? 'no limit' : `${counted(most, 'call')} at a time`));
    add(` for ${callee}`, need.calls.hits ?? 0, (hits) => `${formatRatio(hits)} hits`);
  }
  return inputs;
}

function describeTimeout(time: number): string {
  return time === Infinity ? 'no timeout' : `a timeout of ${formatDuration(time)}`;
}

/** Less traffic is a weaker demand. What the other inputs do shows in the figures. */
function describeInputs(comparison: Comparison<Service>): GoalChange[] {
  return comparison.compareFigures(listInputs).map(({ old, now: { part, value, format } }) => ({
    effect: part === '' && value < old.value ? 'worse' : 'neutral',
    kind: 'declaration',
    predicate: `(is|are) now checked with ${format(value)} instead of ${format(old.value)}${part}`,
  }));
}

function measureBottlenecks({ system, engine }: Scorecard, { index }: Service): (Figure & { readonly station: Station })[] {
  return [null, ...system.faultModels].flatMap((faults) => {
    const hops = engine.assess(index, faults).load?.busiest()?.hops;
    const busiest = hops && bottleneckOf(engine.graph, hops);
    return busiest ? { faults, part: '', value: 1 / headroomOf(engine.graph, hops), noise: 0, station: busiest.station } : [];
  });
}

function describeHeadroom(comparison: Comparison<Service>): GoalChange[] {
  const { survival, cards } = comparison;
  // Surviving fewer faults seems to leave more headroom.
  const changes = comparison
    .compareFigures(measureBottlenecks)
    .filter(({ old, trend }) => old.value > 0 && (old.faults === null || trend === (survival ?? trend)));
  return pickWorst(changes).map(({ old, now, trend }) => {
    const limit = `${describeFaults(now)}, limited by ${stationText(cards.now.engine.graph, now.station)}`;
    const predicate = `now keep(s) a headroom of ${headroomText(1 / now.value)} instead of ${headroomText(1 / old.value)}${limit}`;
    return { effect: trend, kind: 'survival', predicate };
  });
}

/** A miss shows in the findings, and utilization in the headroom. */
function describeLatency(comparison: Comparison<Service>): GoalChange[] {
  const changes = comparison.compareFigures(measureLoad).filter(({ now }) => isLatency(now.part));
  const worst = [...Map.groupBy(changes, ({ now }) => now.part).values()].flatMap(pickWorst);
  return worst
    .filter(({ now }) => now.value <= (now.limit as number))
    .map(({ old, now, trend }) => {
      const time = inBoth({ old, now }, ({ value }) => formatDuration(roundTo(value, 3)));
      const predicate = `now answer(s) with a ${goalName(now.part)} of ${time.now} instead of ${time.old}${describeFaults(now)}`;
      return { effect: trend, kind: 'survival', predicate };
    });
}

function pickWorst<Change extends Versions<Figure> & { readonly trend: Trend }>(changes: readonly Change[]): Change[] {
  return changes.toSorted((a, b) => Number(b.trend === 'worse') - Number(a.trend === 'worse') || b.now.value - a.now.value).slice(0, 1);
}
