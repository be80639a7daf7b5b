import { formatRatio, listed } from '../../../base/units.ts';
import { ifDecided } from '../../../base/work.ts';
import { type GapId, gapId } from '../../../findings/gap-names.ts';
import { gapsOf } from '../../../findings/verdict.ts';
import type { GoalOwner } from '../../../language/model/service.ts';
import { type Goal, listGoals } from '../../../language/model/service-goal.ts';
import { yearNs } from '../../../theory/probability/durability.ts';
import { YearlyDowntime } from '../../engine/index.ts';
import { compareValues, leastDifference } from '../../scorecard/compare.ts';
import { describeLimit, type GoalKind } from '../../scorecard/goal-kind.ts';
import type { Figure, Scorecard, ScoreKey } from '../../scorecard/scorecard.ts';
import type { GapItem, Sheet } from '../../scorecard/sheet.ts';
import { hasManyServices } from '../../scorecard/units/units.ts';
import { nameOf } from '../../wording/service-words.ts';
import { describeCalls } from '../limits.ts';
import { listCases } from '../staying-up/cases.ts';
import { Stops } from '../staying-up/stops.ts';
import { riskedStopsOf } from '../staying-up/words.ts';
import { availabilityFinding, yearlyText } from './findings.ts';
import { type Availability, type AvailabilityGap, allowedDowntime, availabilityOf } from './verdict.ts';
import { describeUntimedStop, omissionText, yearlyCauses } from './words.ts';

interface AvailabilityScore extends ScoreKey, Availability {
  readonly goal: Goal;
}

const noun = 'availability goal';

/** `requires availability >= …` */
export const availabilityGoal: GoalKind<GoalOwner, AvailabilityScore> = {
  noun,
  isFigure: true,
  listLimits,

  score(card, service) {
    const judge = (goal: Goal): Availability => availabilityOf(card.engine, card.use(YearlyDowntime), service.index, goal);
    return listGoals(service, 'availability').map((goal) => ({ faults: null, part: '', goal, ...judge(goal) }));
  },

  explain(sheet, service, scores) {
    for (const score of scores) explainScore(sheet, service, score);
  },

  measure(card, service) {
    const precise = card.get(availabilityGoal, service).filter(({ down }) => compareValues({ old: down.low, now: down.high }, 0) === null);
    const noise = leastDifference.downtime / yearNs;
    return precise.map(({ down, goal }) => ({ faults: null, part: '', value: down.low, limit: allowedDowntime(goal.limit), noise }));
  },

  /** `diff` shows the yearly downtime of every service and deployment, with or without a goal. */
  describeChanges(comparison) {
    return comparison
      .findLaxerLimits(listLimits)
      .map((limit) => describeLimit(`${noun}${limit.old.part}`, limit, (down) => formatRatio(1 - down)));
  },
};

function listLimits(_: Scorecard, service: GoalOwner): Figure[] {
  return listGoals(service, 'availability').map((goal) => ({ faults: null, part: describeCalls(goal), value: 1 - goal.limit }));
}

function explainScore(sheet: Sheet, service: GoalOwner, score: AvailabilityScore): void {
  const { card, remarks } = sheet;
  const { verdict, down, goal } = score;
  const yearly = card.use(YearlyDowntime);
  const missing = yearly.missingDomains(service.index);
  remarks.perfectZones.push(...yearly.perfectDomains(service.index).filter((domain) => !missing.includes(domain)));
  remarks.gaps.push(...gapsOf(verdict).map((gap) => describeGap(card, gap)));
  if (verdict.kind === 'breaks') explainMiss(sheet, service, score);
  if (verdict.kind !== 'holds') return;
  remarks.claims.push(`is ${yearlyText(down, true)}, which meets its goal of ${formatRatio(goal.limit)}${describeCalls(goal)}`);
}

function explainMiss({ card, report, remarks }: Sheet, service: GoalOwner, { goal, down, isComplete }: AvailabilityScore): void {
  const yearly = card.use(YearlyDowntime);
  const cause = listCases(card, service).find(({ stop }) => {
    if (stop?.cause.kind !== 'needs') return stop?.cause.kind === 'requirement' && down.low === 1;
    const { outages: domains, crashed: nodes } = stop.cause.breach.faults;
    return down.low === 1 || ifDecided(() => yearly.isWithin(service.index, allowedDowntime(goal.limit), { domains, nodes })) === true;
  });
  const causes = hasManyServices(card.system) && cause ? [] : (ifDecided(() => yearlyCauses(yearly, service.index)) ?? []);
  const finding = availabilityFinding(card.engine, causes, service, goal, down, isComplete);
  remarks.findings.push(finding);
  if (cause) report.use(Stops).addConsequence(service, cause.faults, finding);
}

function describeGap(card: Scorecard, gap: AvailabilityGap): GapItem {
  const { graph } = card.engine;
  const ofGoal = { id: gapId('availability-goal'), lead: 'the availability goal of' };
  const affectedBy = (cause: string, id: GapId = gapId('availability-inputs')): GapItem => ({
    id,
    lead: 'how the availability of',
    rest: ` is affected by ${cause}`,
  });
  switch (gap.kind) {
    case 'imprecise':
      return { ...ofGoal, rest: ', because the exact figure would take too long to compute', isLimit: true };
    case 'callers':
      return { ...ofGoal, rest: `${describeCalls(gap)}, because the yearly downtime leaves out lost targets and routes` };
    case 'overruns':
      return { ...ofGoal, rest: ', which outages that outlast a `grace` can miss; lengthen it to several times their `mttr`' };
    case 'risked-stops':
      return affectedBy(`${riskedStopsOf} ${listed(gap.deployments)}`, gapId('availability-risks', gap.deployments));
    case 'connections':
      return { ...ofGoal, rest: `, because the yearly downtime leaves out the connections of ${listed(gap.deployments)}` };
    case 'untimed-stop':
      return affectedBy(`stops of ${nameOf(graph, gap.origin)} that a repair may not end${describeUntimedStop(card.engine, gap)}`);
    default:
      return affectedBy(omissionText(graph, gap));
  }
}
