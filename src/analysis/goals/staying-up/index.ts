import { formatDuration, listed } from '../../../base/units.ts';
import { phraseFaults } from '../../../findings/words/faults.ts';
import type { Service } from '../../../language/model/service.ts';
import { findDowntimeLimit } from '../../../language/model/service-goal.ts';
import { type Assessment, OutageLengths, type TemporaryStop } from '../../engine/index.ts';
import { serviceDoubt } from '../../harms/gap-words.ts';
import { explainTrigger } from '../../harms/trigger.ts';
import { harmReplay } from '../../replay/replays.ts';
import type { GoalKind } from '../../scorecard/goal-kind.ts';
import type { Score } from '../../scorecard/scorecard.ts';
import type { Sheet } from '../../scorecard/sheet.ts';
import { longerFailover } from '../../wording/recovery-words.ts';
import { ownRerouteGoal } from '../callers/own-reroutes.ts';
import { findBriefStop, isJudgedByRecovery, listCases, listRiskyNeeds, stopVerdict } from './cases.ts';
import { Stops } from './stops.ts';
import { apartFrom, describeStopGap } from './words.ts';
import { findWorstOutage, toMissedCase } from './worst-outage.ts';

interface StopScore extends Score {
  readonly assessment: Assessment;
}

/** Unless `survives` lines say otherwise, a service stays up under every fault model. */
export const stayingUpGoal: GoalKind<Service, StopScore> = {
  noun: 'goal of staying up',
  isImplied: true,
  isCheckedInPhases: true,

  score(card, service) {
    const cases = isJudgedByRecovery(card, service) ? [] : listCases(card, service);
    return cases.map((assessment) => ({ faults: assessment.faults, part: '', verdict: stopVerdict(assessment), assessment }));
  },

  explain(sheet, service, scores) {
    const { card, remarks } = sheet;
    for (const { assessment } of scores) explainCase(sheet, service, assessment);
    const rerouted = card.get(ownRerouteGoal, service).flatMap(({ faults, verdict }) => (verdict.kind === 'holds' ? [] : faults));
    const survived = scores.flatMap(({ faults, verdict }) =>
      faults && verdict.kind === 'holds' && !rerouted.includes(faults) ? faults.name : [],
    );
    if (survived.length === 0) return;
    remarks.claims.push(`stays up under ${listed(survived)}${apartFrom(listRiskyNeeds(card, service), findBriefStop(card, service))}`);
  },

  listWorstCases(card, service, model) {
    const stops = card.get(stayingUpGoal, service).flatMap(({ faults, assessment }) => (faults === model && assessment.stop) || []);
    return [
      findWorstOutage(card, service.index, model),
      ...stops.map((stop) => toMissedCase(harmReplay(card.engine, service.index, model, stop))),
    ];
  },
};

function explainCase(sheet: Sheet, service: Service, { gaps, briefStop, stop, faults, load }: Assessment): void {
  const { engine } = sheet.card;
  const own = gaps.filter((gap) => serviceDoubt(engine, faults, gap, 'stop') !== null);
  sheet.remarks.gaps.push(...own.map((gap) => describeStopGap(engine, 'stop', faults, gap)));
  if (briefStop !== null) explainBriefStop(sheet, service, briefStop);
  // The goal for load reports that, with the detour as its cause.
  if (stop?.cause.kind === 'timeline' && load?.risks().some((risk) => risk.kind === 'timeouts' && risk.failsOnDetour)) return;
  if (stop !== null) sheet.report.use(Stops).explain(sheet, service, faults, stop);
}

function explainBriefStop({ card, assumedHere }: Sheet, service: Service, { disruption, breach }: TemporaryStop): void {
  const length = disruption.length ?? 0;
  // An outage that exceeds the downtime goal is known to be intolerable, and that goal reports it.
  if (length > (findDowntimeLimit(service, disruption.model.name) ?? length)) return;
  const stop = `\`${service.name}\` stops for up to ${formatDuration(length)} if ${phraseFaults(explainTrigger(card.system, disruption.model, breach))}`;
  assumedHere(`you can tolerate short outages (${stop}${longerFailover(card.use(OutageLengths).boundFailover(service.index), length)})`);
}
