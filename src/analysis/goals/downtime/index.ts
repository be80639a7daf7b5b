import { formatDuration, listed } from '../../../base/units.ts';
import { addGaps, gapsOf, harmsOf, type Verdict, verdictOn } from '../../../findings/verdict.ts';
import { zonesPhrase } from '../../../language/model/domains.ts';
import type { GoalOwner } from '../../../language/model/service.ts';
import { covers, type Goal, listGoals } from '../../../language/model/service-goal.ts';
import type { FaultModel } from '../../../language/model/system.ts';
import { type Assessment, type Overrun, witnessOf } from '../../engine/index.ts';
import type { Caller, CallerOutage } from '../../needs/callers.ts';
import { leastDifference } from '../../scorecard/compare.ts';
import { describeLimit, type GoalKind, type MissedCell } from '../../scorecard/goal-kind.ts';
import { combineScores, type Figure, type Score, type Scorecard } from '../../scorecard/scorecard.ts';
import type { Sheet } from '../../scorecard/sheet.ts';
import { awaitedBy } from '../../services/graph.ts';
import { downText, pauseText } from '../../wording/recovery-words.ts';
import { replayOutage } from '../callers/replay.ts';
import { judgeCaller } from '../callers/scores.ts';
import { describeCalls, describeFaults, type GoalLimit, listGoalLimits } from '../limits.ts';
import { recoveryGoal } from '../recovery/index.ts';
import { restartGoal } from '../restart/index.ts';
import { findBriefStop, listCasesOf } from '../staying-up/cases.ts';
import { Stops } from '../staying-up/stops.ts';
import { riskedStopsOf } from '../staying-up/words.ts';
import { toMissedCase } from '../staying-up/worst-outage.ts';
import { type CallsScore, explainCalls, scoreCalls } from './callers.ts';
import { downtimeFinding, endsByFailover, externalFinding } from './findings.ts';
import { describeDowntimeGap } from './gaps.ts';
import { outageReplay } from './replay.ts';
import { type ExternalOutage, UncountedOutages } from './uncounted-outages.ts';
import { type DowntimeGap, DowntimeGoals, type DowntimeVerdict, type RiskScore } from './verdict.ts';

interface OutageScore extends Score {
  readonly part: 'outages';
  readonly goal: Goal;
  readonly verdict: DowntimeVerdict;
  readonly assessment: Assessment;
}

/** The whole goal, with what can break it apart from the fault models. */
interface TotalScore extends Score {
  readonly part: 'total';
  readonly goal: Goal;
  readonly beyond: readonly DowntimeGap[];
  /** Whether only the outages that a claim can name may exceed the goal. */
  readonly isNearlyMet: boolean;
}

/** Only for a goal that the outages of external services miss. */
interface ExternalScore extends Score {
  readonly part: 'externals';
  readonly goal: Goal;
  readonly verdict: Verdict<ExternalOutage, never>;
}

type DowntimeScore = OutageScore | CallsScore | ExternalScore | RiskScore | TotalScore;

interface DowntimeLimit extends Figure, Pick<GoalLimit, 'isInherited'> {
  readonly calls: string;
}

const noun = 'downtime goal';

/** `requires downtime <= …`. If the service has `survives` lines, it limits their `rto`. */
export const downtimeGoal: GoalKind<GoalOwner, DowntimeScore> = {
  noun,
  isFigure: true,
  listLimits,

  score(card, service) {
    return listGoals(service, 'downtime').flatMap((goal) => scoreGoal(card, service, goal));
  },

  explain(sheet, service, scores) {
    const { card, remarks } = sheet;
    for (const score of scores) {
      if (score.part === 'risks') continue;
      if (score.part === 'callers') {
        explainCalls(sheet, score);
        continue;
      }
      if (score.part === 'externals') {
        remarks.findings.push(...harmsOf(score.verdict).map((outage) => externalFinding(card.engine, service, score.goal, outage)));
        continue;
      }
      for (const gap of score.part === 'total' ? score.beyond : gapsOf(score.verdict)) {
        if (gap.kind === 'zones') remarks.openZones.push(...gap.zones);
        else remarks.gaps.push(describeDowntimeGap(card.engine, gap));
      }
      if (score.part === 'outages') explainOutages(sheet, service, score);
      else if (score.isNearlyMet) remarks.claims.push(describeClaim(card, service, score));
    }
  },

  measure(card, service) {
    const common = { part: 'downtime', noise: leastDifference.pause };
    return [
      ...listMisses(card, service).map(({ model, outage, limit }) => ({ ...common, faults: model, value: outage.length, limit })),
      ...listCallerMisses(card, service).map(({ faults, outage, limit }) => ({ ...common, faults, value: outage.time, limit: limit.time })),
    ];
  },

  describeChanges(comparison) {
    const laxer = comparison.findLaxerLimits(listLimits).filter(({ old }) => !old.isInherited);
    return laxer.map((limit) => describeLimit(`${noun}${limit.old.calls}${describeFaults(limit.old)}`, limit, formatDuration));
  },

  findMissedCell(card, service, model, part) {
    const limits = listMisses(card, service).flatMap((miss) => (miss.model === model ? miss.limit : []));
    if (limits.length === 0) return findCallerCell(card, service, model, part);
    const limit = Math.min(...limits);
    const assessment = card.engine.assess(service.index, part);
    const { least, time, witness } = assessment.pause;
    if (assessment.stop === null && least > limit)
      return { code: 'DS3904', text: `${pauseText(least)}${time === 'unknown' ? ' or more' : ''}, over the goal`, witness };
    const [miss] = harmsOf(card.use(DowntimeGoals).under(assessment, limit));
    if (miss === undefined) return null;
    const { cause, length } = miss.outage;
    return {
      code: 'DS3904',
      text: `down ${downText(length)}, over the goal`,
      witness: witnessOf({ outcomes: ['stops'], origin: service.index, cause }),
    };
  },

  listWorstCases(card, service, model) {
    const misses = listMisses(card, service).filter((miss) => miss.model === model);
    const ofCallers = listCallerMisses(card, service).filter(({ faults }) => faults === model);
    return [
      ...misses.map(({ outage, limit }) => outageReplay(card.system, service, model, outage, limit)),
      ...ofCallers.map(({ caller, outage, limit }) => replayOutage(card.system, caller, model, outage, limit)),
    ].map(toMissedCase);
  },
};

function scoreGoal(card: Scorecard, service: GoalOwner, goal: Goal): DowntimeScore[] {
  const goals = card.use(DowntimeGoals);
  const cases = listCasesOf(card, service, goal);
  const isCovered = ({ faults }: Score): boolean => faults === null || covers(goal, faults.name);
  const recoveries = listRecoveryTimes(card, service).filter(isCovered);
  const outages = cases
    .filter(({ faults }) => !recoveries.some((score) => score.faults === faults))
    .map((each): OutageScore => ({ faults: each.faults, part: 'outages', goal, assessment: each, verdict: goals.under(each, goal.limit) }));
  const { calls } = goal;
  const ofCalls = cases.flatMap(({ faults }) => (calls && faults ? scoreCalls(card.engine, goal, calls, faults) : []));
  const ofRisks = goals.scoreRisks(service.index, goal, cases, card.acceptances);
  const misses = goals.listExternalMisses(service.index, goal, card.acceptances);
  const ofExternals: ExternalScore[] =
    misses.length > 0 ? [{ faults: null, part: 'externals', goal, verdict: verdictOn(goal, misses, []) }] : [];
  const own = [...outages, ...ofCalls, ...ofExternals, ...ofRisks];
  const inModels = combineScores([...card.get(restartGoal, service).filter(isCovered), ...recoveries, ...own]);
  if (inModels === null) return [];
  const beyond = goals.beyond(service.index, goal, cases, inModels, card.acceptances);
  const isNearlyMet = inModels.kind === 'holds' && beyond.every(({ kind }) => kind === 'risks' || kind === 'zones');
  return [...own, { faults: null, part: 'total', goal, verdict: addGaps(inModels, beyond), beyond, isNearlyMet }];
}

function listMisses(card: Scorecard, service: GoalOwner): { model: FaultModel | null; outage: Overrun; limit: number }[] {
  return card
    .get(downtimeGoal, service)
    .flatMap((score) => (score.part === 'outages' ? harmsOf(score.verdict).map((miss) => ({ ...miss, limit: score.goal.limit })) : []));
}

function listCallerMisses(card: Scorecard, service: GoalOwner): (CallsScore & { caller: Caller; outage: CallerOutage })[] {
  return card.get(downtimeGoal, service).flatMap((score) => {
    if (score.part !== 'callers') return [];
    const { caller, verdict } = score;
    return caller ? harmsOf(verdict).map((outage) => ({ ...score, caller, outage })) : [];
  });
}

function findCallerCell(card: Scorecard, service: GoalOwner, model: FaultModel, part: FaultModel): MissedCell | null {
  for (const { faults, caller, limit } of listCallerMisses(card, service)) {
    const [outage] = faults === model ? harmsOf(judgeCaller(card.engine, caller, part, limit)) : [];
    if (outage) return { code: 'DS3904', text: `\`${caller.workload}\` down ${downText(outage.time)}, over the goal`, witness: outage };
  }
  return null;
}

/** The limits for some calls have parts of their own, such as "downtime for `Submit`". */
function listLimits({ system }: Scorecard, service: GoalOwner): DowntimeLimit[] {
  return [...Map.groupBy(listGoals(service, 'downtime'), describeCalls)].flatMap(([calls, goals]) =>
    listGoalLimits(system, goals).map((limit) => ({ ...limit, part: `${limit.part}${calls}`, calls })),
  );
}

/** The part of each `survives` line that is about time. */
function listRecoveryTimes(card: Scorecard, { index }: GoalOwner): Score[] {
  const service = card.system.services[index];
  if (service === undefined) return [];
  return card
    .get(recoveryGoal, service)
    .filter(({ part, assessment }) => part === (assessment.recovery?.loss.kind === 'holds' ? 'line' : 'rto'));
}

function explainOutages({ card, report, remarks, assumed }: Sheet, service: GoalOwner, score: OutageScore): void {
  const { goal } = score;
  const stops = report.use(Stops);
  for (const { model, outage } of harmsOf(score.verdict)) {
    const replay = outageReplay(card.system, service, model, outage, goal.limit);
    const finding = { ...downtimeFinding(card.engine, service, goal, model, outage), replay };
    remarks.findings.push(finding);
    if (outage.cause.kind === 'timeline' && endsByFailover(outage.cause.course)) continue;
    stops.addConsequence(service, model, finding);
  }
  if (score.verdict.kind !== 'holds') return;
  const stop = service.index < card.system.services.length ? stops.find(service, score.faults) : score.assessment.stop;
  if (stop) assumed('every failure that stops a service is repaired within its `for` or `mttr`');
  if (stop || findBriefStop(card, service) !== undefined) assumed('no further failure prolongs an outage');
}

function describeClaim(card: Scorecard, service: GoalOwner, { goal, beyond: gaps }: TotalScore): string {
  const { limit, faultModels } = goal;
  const { system, graph } = card.engine;
  const slow = system.services.filter(({ external }) => external !== null && (external.mttr ?? Infinity) > limit);
  const awaited = slow.length === 0 || faultModels ? [] : awaitedBy(graph, service.index);
  const externals = slow.filter(({ index }) => awaited.includes(index)).map(({ name }) => name);
  const models = listCasesOf(card, service, goal).map(({ faults }) => faults);
  const risky = card.use(UncountedOutages).riskyBehind(service.index, models, limit);
  const exceptions = [
    ...(externals.length > 0 ? [`outages of ${listed(externals)}`] : []),
    ...gaps.flatMap((gap) => (gap.kind === 'zones' ? `outages of ${zonesPhrase(system, gap.zones)}` : [])),
    ...(risky.length > 0 ? [`${riskedStopsOf} ${listed(risky)}`] : []),
  ];
  const required = listCasesOf(card, service, goal).flatMap(({ faults }) => faults?.name ?? []);
  const scope = required.length < system.faultModels.length ? ` under ${listed(required)}` : '';
  const except = exceptions.length > 0 ? ` (except from ${exceptions.join(', and from ')})` : '';
  return `recovers within its goal of ${formatDuration(limit)}${describeCalls(goal)}${scope}${except}`;
}
