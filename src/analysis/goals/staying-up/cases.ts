import { asAnswer, type Verdict, verdictOn } from '../../../findings/verdict.ts';
import { type GoalOwner, goalUnder, type RecoveryGoal, withOwnGoals } from '../../../language/model/service.ts';
import { covers, findDowntimeLimit, type Goal, listGoals } from '../../../language/model/service-goal.ts';
import type { System } from '../../../language/model/system.ts';
import { type Assessment, type Gap, type Harm, isWorkLimit } from '../../engine/index.ts';
import { listOwners } from '../../needs/goal-owners.ts';
import { judgedByGoals } from '../../needs/judged-by-goals.ts';
import { modelsOf } from '../../rules/fault-models.ts';
import type { Scorecard } from '../../scorecard/scorecard.ts';
import { UncountedOutages } from '../downtime/uncounted-outages.ts';

/** Whether `survives` lines say what a service must get through. One that is down even without faults is simply stopped. */
export function isJudgedByRecovery({ system, engine }: Scorecard, { name, index }: GoalOwner): boolean {
  return index < system.services.length && judgedByGoals(system).has(name) && engine.outageOf({}).isUp(index);
}

/** A service under each fault model that it must survive, or a deployment under those of its goals. */
export function listCases(card: Scorecard, service: GoalOwner): Assessment[] {
  const isJudged = isJudgedByRecovery(card, service);
  const applies = (model: string | undefined): boolean => {
    if (service.index >= card.system.services.length) return service.goals.some((goal) => covers(goal, model));
    return !isJudged || goalUnder(service, model) !== null;
  };
  return modelsOf(card.system).flatMap((model) => (applies(model?.name) ? card.engine.assess(service.index, model) : []));
}

/** A service under each fault model that a goal covers. */
export function listCasesOf(card: Scorecard, service: GoalOwner, { faultModels }: Goal): Assessment[] {
  if (!faultModels) return listCases(card, service);
  const named = card.system.faultModels.filter(({ name }) => faultModels.includes(name));
  return named.map((model) => card.engine.assess(service.index, model));
}

/** What the goals of a component ask of its outages under one fault model. */
export interface Demand {
  readonly stated: RecoveryGoal | null;
  /** The longest outage that is allowed, in ns. */
  readonly limit: number | null;
  /** Whether `survives` lines leave out this fault model, and no goal for downtime names it. */
  readonly isExempt: boolean;
}

/** @param model undefined for faults that belong to no fault model. */
export function findDemand(system: System, component: number, model: string | undefined): Demand {
  const service = listOwners(system)[component];
  if (service === undefined) return { stated: null, limit: null, isExempt: false };
  const own = withOwnGoals(service);
  const stated = goalUnder(own, model);
  const isNamed = listGoals(service, 'downtime').some(({ faultModels }) => model !== undefined && faultModels?.includes(model));
  const isJudged = component < system.services.length && judgedByGoals(system).has(service.name);
  const isExempt = model !== undefined && stated === null && !isNamed && isJudged;
  return { stated, limit: isExempt ? null : (stated?.rto ?? findDowntimeLimit(own, model)), isExempt };
}

/** The deployments behind a service that declare a risk of stopping under a fault model that it survives otherwise. */
export function listRiskyNeeds(card: Scorecard, service: GoalOwner): string[] {
  const survived = listCases(card, service).filter((each) => staysUp(each) === true);
  return card.use(UncountedOutages).riskyBehind(
    service.index,
    survived.map(({ faults }) => faults),
  );
}

/** The longest stop during a partition or pause that is short enough to count as survived, in ns. */
export function findBriefStop(card: Scorecard, service: GoalOwner): number | undefined {
  const stops = isJudgedByRecovery(card, service) ? [] : listCases(card, service).flatMap(({ briefStop }) => briefStop ?? []);
  return stops.length === 0 ? undefined : Math.max(...stops.map(({ disruption }) => disruption.length ?? 0));
}

/** Whether a service stays up under the faults as they are written. A sequence that takes more than that doesn't count. */
export function stopVerdict(assessment: Assessment): Verdict<Harm, Gap> {
  const { stop, gaps } = assessment;
  const open = gaps.filter((gap) => gap.kind !== 'sequence' || isWorkLimit(gap));
  return verdictOn(assessment, stop === null ? [] : [stop], open);
}

export function isAboutSequences({ kind }: Gap): boolean {
  return kind === 'sequence' || kind === 'waiting-restart';
}

export function staysUp(assessment: Assessment): boolean | 'undecided' {
  return assessment.stop === null && asAnswer(stopVerdict(assessment));
}
