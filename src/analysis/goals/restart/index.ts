import { gapId } from '../../../findings/gap-names.ts';
import { gapsOf, harmsOf } from '../../../findings/verdict.ts';
import type { GoalOwner } from '../../../language/model/service.ts';
import { failuresIn } from '../../needs/what-if.ts';
import type { GoalKind } from '../../scorecard/goal-kind.ts';
import type { ScoreKey } from '../../scorecard/scorecard.ts';
import type { GapItem, Sheet } from '../../scorecard/sheet.ts';
import { listCases } from '../staying-up/cases.ts';
import { Stops } from '../staying-up/stops.ts';
import { describeStopGap } from '../staying-up/words.ts';
import { coldStartFinding, strandedFinding } from './findings.ts';
import { judgeRestart, type Restart, type Stranded } from './verdict.ts';

/** A service comes back by itself once every fault has been repaired. */
export const restartGoal: GoalKind<GoalOwner, ScoreKey & Restart> = {
  noun: 'goal of coming back by itself',
  isImplied: true,
  isCheckedInPhases: true,

  score(card, service) {
    return [{ faults: null, part: '', ...judgeRestart(card.engine, service.index, listCases(card, service)) }];
  },

  explain(sheet, service, scores) {
    const { engine } = sheet.card;
    const { findings, gaps } = sheet.remarks;
    for (const { verdict, coldStart } of scores) {
      for (const stranded of harmsOf(verdict)) explainCycle(sheet, service, stranded);
      if (coldStart !== null) findings.push(coldStartFinding(engine, service, coldStart));
      for (const found of gapsOf(verdict))
        gaps.push(found.kind === 'never-starts' ? neverStarts : describeStopGap(engine, found.kind, found.model, found.gap));
    }
  },
};

const neverStarts: GapItem = {
  id: gapId('service-restart'),
  lead: 'whether',
  rest: ' can start, because a `starts_after` line can never be met',
  isLimit: true,
};

/** The cycle is the worse news, so it leads the report of the stop that closes it. */
function explainCycle({ card: { engine, system }, report, remarks }: Sheet, service: GoalOwner, stranded: Stranded): void {
  const finding = strandedFinding(engine, service, stranded);
  remarks.findings.push({ ...finding, sharedRank: 1_000 + (finding.sharedRank ?? 0) });
  const stop = report.use(Stops).find(service, stranded.model);
  const cause = engine.assess(service.index, stranded.model).stop?.cause;
  const isSameStop =
    cause?.kind === 'needs'
      ? !engine.outageOf(failuresIn(system, cause.breach.faults)).comesBack(service.index)
      : stranded.cause.kind === 'sequence';
  for (const other of isSameStop && stop ? [stop.finding, ...stop.related] : []) report.share(other, finding);
}
