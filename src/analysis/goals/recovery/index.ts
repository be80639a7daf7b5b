import { listed } from '../../../base/units.ts';
import { allOf, verdictOn } from '../../../findings/verdict.ts';
import type { Service } from '../../../language/model/service.ts';
import type { FaultModel } from '../../../language/model/system.ts';
import type { Harm } from '../../engine/index.ts';
import { type Assessment, isWorkLimit, type Recovery } from '../../engine/index.ts';
import { canRunsDecide } from '../../harms/for-runs.ts';
import { harmReplay } from '../../replay/replays.ts';
import type { GoalKind } from '../../scorecard/goal-kind.ts';
import type { Score, Scorecard } from '../../scorecard/scorecard.ts';
import { gapUnder, leftToRuns, type Sheet } from '../../scorecard/sheet.ts';
import { describeDowntimeGap } from '../downtime/gaps.ts';
import { DowntimeGoals, type InstantSwitch } from '../downtime/verdict.ts';
import { isJudgedByRecovery, listCases, listRiskyNeeds } from '../staying-up/cases.ts';
import type { StopReport } from '../staying-up/findings.ts';
import { Stops } from '../staying-up/stops.ts';
import { apartFrom } from '../staying-up/words.ts';
import { toMissedCase } from '../staying-up/worst-outage.ts';
import { addCauses, listOtherCauses } from './causes.ts';
import { listBackupDecisions } from './decisions.ts';
import { describeRecoveryChanges, listRecoveryLimits, measureRecovery } from './figures.ts';
import { goalGapText, goalReport, isGoalHarm } from './findings.ts';
import { listRecoveryRows, provisoOf } from './rows.ts';
import { findWorstLoss } from './worst-loss.ts';

interface RecoveryScore extends Score {
  readonly faults: FaultModel;
  /** `line` is the whole `survives` line. An `accept` line changes none of the verdicts. */
  readonly part: 'rto' | 'rpo' | 'line';
  readonly assessment: Assessment;
}

/** `survives … with (rto: …, rpo: …)` */
export const recoveryGoal: GoalKind<Service, RecoveryScore> = {
  noun: '`survives` goals',
  isCheckedInPhases: true,
  listLimits: listRecoveryLimits,
  measure: measureRecovery,
  describeChanges: describeRecoveryChanges,
  listDecisions: listBackupDecisions,

  score(card, service) {
    const cases = isJudgedByRecovery(card, service) ? listCases(card, service) : [];
    return cases.flatMap((assessment): RecoveryScore[] => {
      const { downtime, loss } = assessment.recovery as Recovery;
      const common = { faults: assessment.faults as FaultModel, assessment };
      const rest = verdictOn(assessment, assessment.problems, findUntimedSwitches(card, assessment));
      return [
        { ...common, part: 'rto', verdict: downtime },
        { ...common, part: 'rpo', verdict: loss },
        { ...common, part: 'line', isRedundant: true, verdict: allOf<unknown, unknown>([rest, downtime, loss]) },
      ];
    });
  },

  explain(sheet, service, scores) {
    const { card, remarks } = sheet;
    const lines = scores.filter(({ part }) => part === 'line');
    if (lines.length === 0) return;
    for (const line of lines) explainLine(sheet, service, line);

    const met = lines.flatMap(({ faults, verdict }) => (verdict.kind === 'holds' ? faults.name : []));
    if (met.length > 0) remarks.claims.push(`meets its goals for ${listed(met)}${apartFrom(listRiskyNeeds(card, service))}`);
    const rows = listRecoveryRows(card, service).filter(({ goal }) => goal);
    for (const [proviso, same] of Map.groupBy(rows, provisoOf)) {
      if (proviso !== null) remarks.claims.push(`meets its goals for ${listed(same.map(({ faultModel }) => faultModel))}${proviso}`);
    }
  },

  listWorstCases(card, service, model) {
    const line = card.get(recoveryGoal, service).find(({ faults }) => faults === model);
    const stops = line?.assessment.problems.filter(({ outcomes }) => outcomes.includes('stops')) ?? [];
    const loss = findWorstLoss(card.engine, service.index, model);
    return [...stops.map((stop) => toMissedCase(harmReplay(card.engine, service.index, model, stop))), ...(loss ? [loss] : [])];
  },
};

function findUntimedSwitches(card: Scorecard, { component, problems, recovery }: Assessment): readonly InstantSwitch[] {
  const { goal, gaps, slowest } = recovery as Recovery;
  const isInstant = problems.length === 0 && gaps.length === 0 && goal?.rto !== null && slowest.time === 0;
  return isInstant ? card.use(DowntimeGoals).instantSwitches(component) : [];
}

function explainLine(sheet: Sheet, service: Service, { assessment, faults }: RecoveryScore): void {
  const { card, report, remarks } = sheet;
  const { engine } = card;
  const stops = report.use(Stops);
  for (const harm of assessment.problems) {
    const described = isGoalHarm(harm)
      ? goalReport(engine, service, faults, harm, report.findings)
      : describeStop(sheet, service, faults, harm);
    stops.explain(sheet, service, faults, harm, described);
  }
  const { gaps } = assessment.recovery as Recovery;
  const id = leftToRuns(gapUnder('recovery-goal', faults), gaps.every(canRunsDecide));
  // One reason is enough for an open goal, but each condition has to be met.
  for (const gap of gaps.every(({ kind }) => kind === 'condition')
    ? gaps
    : gaps.toSorted((a, b) => Number(canRunsDecide(a)) - Number(canRunsDecide(b))).slice(0, 1))
    remarks.gaps.push({ id, lead: 'the goals of', rest: ` for \`${faults.name}\`: ${goalGapText(engine, gap)}` });
  remarks.leftOpen ||= gaps.some(isWorkLimit);
  remarks.gaps.push(...findUntimedSwitches(card, assessment).map((gap) => describeDowntimeGap(engine, gap)));
}

function describeStop({ card: { engine }, report }: Sheet, service: Service, model: FaultModel, harm: Harm): StopReport {
  const stop = report.use(Stops).describe(service, model, harm);
  const causes = listOtherCauses(engine, service.index, model, harm);
  return { ...stop, finding: addCauses(engine, service.index, model, stop.finding, causes) };
}
