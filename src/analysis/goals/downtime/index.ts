import { formatDuration, listed } from '../../../base/units.ts';
import { addGaps, gapsOf, harmsOf } from '../../../base/verdict.ts';
import { zonesPhrase } from '../../../language/model/domains.ts';
import type { Goal, Service } from '../../../language/model/service.ts';
import type { FaultModel } from '../../../language/model/system.ts';
import { type Assessment, type Overrun, witnessOf } from '../../engine/index.ts';
import { leastDifference } from '../../scorecard/compare.ts';
import { describeLimit, type GoalKind } from '../../scorecard/goal-kind.ts';
import { combineScores, type Figure, type Score, type Scorecard } from '../../scorecard/scorecard.ts';
import type { Sheet } from '../../scorecard/sheet.ts';
import { awaitedBy } from '../../services/graph.ts';
import { downText, pauseText } from '../../wording/recovery-words.ts';
import { recoveryGoal } from '../recovery/index.ts';
import { restartGoal } from '../restart/index.ts';
import { findBriefStop, listCases } from '../staying-up/cases.ts';
import { stayingUpGoal } from '../staying-up/index.ts';
import { Stops } from '../staying-up/stops.ts';
import { riskedStopsOf } from '../staying-up/words.ts';
import { toMissedCase } from '../staying-up/worst-outage.ts';
import { downtimeFinding, endsByFailover } from './findings.ts';
import { describeDowntimeGap } from './gaps.ts';
import { outageReplay } from './replay.ts';
import { type DowntimeGap, DowntimeGoals, type DowntimeVerdict } from './verdict.ts';

interface OutageScore extends Score {
  readonly part: 'outages';
  readonly verdict: DowntimeVerdict;
  readonly assessment: Assessment;
}

/** The whole goal, with what can break it apart from the fault models. */
interface TotalScore extends Score {
  readonly part: 'total';
  readonly beyond: readonly DowntimeGap[];
  /** Whether only the outages that a claim can name may exceed the goal. */
  readonly isNearlyMet: boolean;
}

const noun = 'downtime goal';

/** `requires downtime <= …`. If the service has `survives` lines, it limits their `rto`. */
export const downtimeGoal: GoalKind<Service, OutageScore | TotalScore> = {
  noun,
  listLimits,

  score(card, service) {
    const limit = service.goals.downtime?.limit;
    if (limit === undefined) return [];
    const goals = card.use(DowntimeGoals);
    const outages = card
      .get(stayingUpGoal, service)
      .map(({ faults, assessment }): OutageScore => ({ faults, part: 'outages', assessment, verdict: goals.under(assessment, limit) }));
    const inModels = combineScores([...card.get(restartGoal, service), ...outages, ...listRecoveryTimes(card, service)]);
    if (inModels === null) return [];
    const beyond = goals.beyond(service.index, limit, listCases(card, service), inModels, card.acceptances);
    const isNearlyMet = inModels.kind === 'holds' && beyond.every(({ kind }) => kind === 'risks' || kind === 'zones');
    return [...outages, { faults: null, part: 'total', verdict: addGaps(inModels, beyond), beyond, isNearlyMet }];
  },

  explain(sheet, service, scores) {
    const { card, remarks } = sheet;
    const goal = service.goals.downtime as Goal<number>;
    for (const score of scores) {
      for (const gap of score.part === 'total' ? score.beyond : gapsOf(score.verdict)) {
        if (gap.kind === 'zones') remarks.openZones.push(...gap.zones);
        else remarks.gaps.push(describeDowntimeGap(card.engine, gap));
      }
      if (score.part === 'outages') explainOutages(sheet, service, goal, score);
      else if (score.isNearlyMet) remarks.claims.push(describeClaim(card, service, goal.limit, score.beyond));
    }
  },

  measure(card, service) {
    const misses = card.get(downtimeGoal, service).flatMap((score) => (score.part === 'outages' ? harmsOf(score.verdict) : []));
    const common = { part: 'downtime', limit: service.goals.downtime?.limit, noise: leastDifference.pause };
    return misses.map(({ model, outage }) => ({ ...common, faults: model, value: outage.length }));
  },

  describeChanges(comparison) {
    return comparison.findLaxerLimits(listLimits).map((limit) => describeLimit(noun, limit, formatDuration));
  },

  findMissedCell(card, service, model, part) {
    if (listOverruns(card, service, model).length === 0) return null;
    const { limit } = service.goals.downtime as Goal<number>;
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
    return listOverruns(card, service, model).map((outage) => toMissedCase(outageReplay(card.system, service, model, outage)));
  },
};

function listOverruns(card: Scorecard, service: Service, model: FaultModel): Overrun[] {
  const misses = card
    .get(downtimeGoal, service)
    .flatMap((score) => (score.part === 'outages' && score.faults === model ? harmsOf(score.verdict) : []));
  return misses.map(({ outage }) => outage);
}

function listLimits(_: Scorecard, { goals: { downtime } }: Service): Figure[] {
  return downtime ? [{ faults: null, part: '', value: downtime.limit }] : [];
}

/** The part of each `survives` line that is about time. */
function listRecoveryTimes(card: Scorecard, service: Service): Score[] {
  return card
    .get(recoveryGoal, service)
    .filter(({ part, assessment }) => part === (assessment.recovery?.loss.kind === 'holds' ? 'line' : 'rto'));
}

function explainOutages({ card, report, remarks, assumed }: Sheet, service: Service, goal: Goal<number>, score: OutageScore): void {
  const stops = report.use(Stops);
  for (const { model, outage } of harmsOf(score.verdict)) {
    const replay = outageReplay(card.system, service, model, outage);
    const finding = { ...downtimeFinding(card.engine, service, goal, model, outage), replay };
    remarks.findings.push(finding);
    if (outage.cause.kind === 'timeline' && endsByFailover(outage.cause.course)) continue;
    stops.addConsequence(service, model, finding);
  }
  if (score.verdict.kind !== 'holds') return;
  const stop = stops.find(service, score.faults);
  if (stop) assumed('every failure that stops a service is repaired within its `mttr`');
  if (stop || findBriefStop(card, service) !== undefined) assumed('no further failure prolongs an outage');
}

function describeClaim(card: Scorecard, service: Service, limit: number, gaps: readonly DowntimeGap[]): string {
  const { system, graph } = card.engine;
  const slow = system.services.filter(({ external }) => external !== null && (external.mttr ?? Infinity) > limit);
  const awaited = slow.length === 0 ? [] : awaitedBy(graph, service.index);
  const externals = slow.filter(({ index }) => awaited.includes(index)).map(({ name }) => name);
  const exceptions = [
    ...(externals.length > 0 ? [`outages of ${listed(externals)}`] : []),
    ...gaps.flatMap((gap) => (gap.kind === 'zones' ? `outages of ${zonesPhrase(system, gap.zones)}` : [])),
    ...gaps.flatMap((gap) => (gap.kind === 'risks' ? `${riskedStopsOf} ${listed(gap.deployments)}` : [])),
  ];
  const required = listCases(card, service).flatMap(({ faults }) => faults?.name ?? []);
  const scope = required.length < system.faultModels.length ? ` under ${listed(required)}` : '';
  const except = exceptions.length > 0 ? ` (except from ${exceptions.join(', and from ')})` : '';
  return `recovers within its goal of ${formatDuration(limit)}${scope}${except}`;
}
