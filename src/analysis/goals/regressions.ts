import { inBoth, sides, type Versions } from '../../base/versions.ts';
import { outcomesOf } from '../../findings/outcomes.ts';
import { listOwnServices } from '../../language/model/service.ts';
import type { Assessment, Engine } from '../engine/index.ts';
import type { FactsOptions } from '../facts/facts.ts';
import { HarmCheck, maxTrialWork } from '../fixes/harm.ts';
import { isExcused } from '../needs/judged-by-goals.ts';
import { componentOf } from '../needs/service-graph.ts';
import { modelsOf } from '../rules/fault-models.ts';
import { Comparison, findWeakerGuarantees } from '../scorecard/compare.ts';
import type { GoalKind } from '../scorecard/goal-kind.ts';
import { commonGuarantees } from '../scorecard/guarantees.ts';
import { combineScores, Scorecard } from '../scorecard/scorecard.ts';
import type { Sheet } from '../scorecard/sheet.ts';
import { isUnchanged } from '../scorecard/units/units.ts';
import { goalKinds } from './index.ts';

export interface Regression {
  readonly subject: string;
  /** Null for a guarantee that no goal needs to ask for. */
  readonly goal: ScoredGoal | null;
  /** `misses` is a new miss or a larger one, and `laxer` a goal that asks for less. */
  readonly how: 'misses' | 'open' | 'laxer';
}

/** A kind of goal, with its subject in the new version. */
interface ScoredGoal {
  readonly noun: string;
  explain(sheet: Sheet): void;
}

/**
 * What is worse in a version that has the same declarations as the old one. A figure may rise as long as it meets its goal.
 * @param scope `final` leaves out what `plan` checks in each phase.
 */
export function* findRegressions(cards: Versions<Scorecard>, scope: 'all' | 'final' = 'all'): Generator<Regression> {
  const systems = inBoth(cards, ({ system }) => system);
  const models = pairUp(inBoth(systems, ({ faultModels }) => faultModels));
  const hasChanged = (component: number): boolean => !isUnchanged(systems, { old: component, now: component });
  const deployments = pairUp(inBoth(systems, (system) => system.deployments)).filter(({ now }) =>
    hasChanged(componentOf(systems.now, now)),
  );
  const services = pairUp(inBoth(systems, listOwnServices)).filter(({ now }) => hasChanged(now.index));

  function* compareGoals<Subject>(kinds: readonly GoalKind<Subject>[], subject: Versions<Subject>, name: string): Generator<Regression> {
    for (const kind of kinds.filter(({ isCheckedInPhases }) => scope === 'all' || !isCheckedInPhases)) {
      const how = judgeChange(kind, new Comparison(cards, subject, models));
      const explain = (sheet: Sheet): void => kind.explain(sheet, subject.now, cards.now.get(kind, subject.now));
      if (how !== null) yield { subject: name, goal: { noun: kind.noun, explain }, how };
    }
  }

  if (scope === 'all') {
    for (const { now } of deployments) yield* findLostGuarantees(cards, componentOf(systems.now, now), now.called);
    for (const { now } of services) yield* findLostGuarantees(cards, now.index, now.name);
  }
  for (const each of deployments) yield* compareGoals(goalKinds.deployment, each, each.now.called);
  for (const each of services) yield* compareGoals(goalKinds.service, each, each.now.name);
  yield* compareGoals(goalKinds.system, systems, systems.now.name);
}

function judgeChange<Subject>(kind: GoalKind<Subject>, comparison: Comparison<Subject>): Regression['how'] | null {
  if (comparison.findLaxerLimits(kind.listLimits).length > 0) return 'laxer';
  const worse = comparison.findWorseScores(kind);
  if (worse.some(({ now }) => now?.verdict.kind === 'breaks')) return 'misses';
  // A goal that was missed already would hide a further miss.
  const isMissed = combineScores(comparison.cards.now.get(kind, comparison.subject.now))?.kind === 'breaks';
  const figures = isMissed ? comparison.compareFigures(kind.measure) : [];
  if (figures.some(({ trend, now }) => trend === 'worse' && now.value > (now.limit ?? Infinity))) return 'misses';
  return worse.length > 0 ? 'open' : null;
}

/** Risks don't count, because any replication brings some. */
function* findLostGuarantees(cards: Versions<Scorecard>, component: number, subject: string): Generator<Regression> {
  for (const model of pairUp(inBoth(cards, ({ system }) => modelsOf(system)))) {
    const { old, now } = inBoth(sides, (side) => cards[side].engine.assess(component, model[side]));
    const guarantees = commonGuarantees(old, now).filter(({ kind }) => kind !== 'risk');
    for (const { guarantee, now: standing } of findWeakerGuarantees(guarantees, { old, now })) {
      const { outcome } = guarantee;
      // A replica that can lose the latest writes is better than a single copy that loses all of them.
      if (outcome === 'lost_writes' && isExcused(cards.now.system, subject, [outcome], model.now?.name) && losesAll(old)) continue;
      yield { subject, goal: null, how: standing === false ? 'misses' : 'open' };
    }
  }
}

function losesAll({ harms }: Assessment): boolean {
  return outcomesOf(harms).includes('data_loss');
}

function pairUp<Item>({ old, now }: Versions<readonly Item[]>): Versions<Item>[] {
  return old.slice(0, now.length).map((item, at) => ({ old: item, now: now[at] as Item }));
}

/**
 * The rules for all fixes of the system of a scorecard.
 * @param options for the engines of tried systems. By default, they get as little work as a quick fix may take.
 */
export function harmCheckFor(old: Scorecard, options: FactsOptions = {}): HarmCheck {
  const { limit = maxTrialWork, shouldStop = old.engine.options.shouldStop } = options;
  const hasRegressions = (tried: Engine): boolean => !findRegressions({ old, now: Scorecard.of(tried, old.acceptances) }).next().done;
  return new HarmCheck(old.engine, hasRegressions, { limit, shouldStop });
}
