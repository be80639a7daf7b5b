import { formatNumber } from '../../base/units.ts';
import type { FindingCode } from '../../findings/finding.ts';
import type { Replay } from '../../findings/replay.ts';
import type { FaultModel, System } from '../../language/model/system.ts';
import type { SystemCode } from '../../language/model/system-code.ts';
import type { FaultWitness } from '../engine/index.ts';
import type { Value } from '../fixes/values.ts';
import type { CheckFindings } from './check-findings.ts';
import type { Comparison, Counterparts, Trend } from './compare.ts';
import type { Figure, Score, Scorecard, Scorer } from './scorecard.ts';
import type { Sheet } from './sheet.ts';
import { createSheet } from './sheet.ts';

/** All that `check`, the table, worst cases, quick fixes, repairs, `plan` and `diff` know about one kind of goal. */
export interface GoalKind<Subject, Scored extends Score = Score> extends Scorer<Subject, Scored> {
  /** Completes "it misses its …". */
  readonly noun: string;
  /** Set if every subject has this goal without stating it. */
  readonly isImplied?: true;
  /** Set if it limits a figure that takes timelines or failure rates, which variants of a system don't compute. */
  readonly isFigure?: true;
  /** Set if a miss is one of the engine's `problems`, for which `plan` checks each phase. It checks other goals at the end. */
  readonly isCheckedInPhases?: true;
  /** Writes the findings with their replays and remedies, the gaps, and what holds. */
  explain(sheet: Sheet, subject: Subject, scores: readonly Scored[]): void;
  /** What the goals allow. */
  listLimits?(card: Scorecard, subject: Subject): readonly Figure[];
  /** Every figure behind the scores, and not only the worst. */
  measure?(card: Scorecard, subject: Subject): readonly Figure[];
  /** For `diff`. Without it, limits and figures are shown as plain numbers. A changed verdict shows in the findings. */
  describeChanges?(comparison: Comparison<Subject>): GoalChange[];
  /** For the table, which shows stops and losses by itself: how `part`, which has some of the faults of `model`, misses the goal. */
  findMissedCell?(card: Scorecard, subject: Subject, model: FaultModel, part: FaultModel): MissedCell | null;
  /** The runs that come closest to missing the goal, or that miss it. */
  listWorstCases?(card: Scorecard, subject: Subject, model: FaultModel): readonly WorstCase[];
  /** What a repair may change for a service, besides sizes, places and settings. */
  listDecisions?(code: SystemCode, system: System): readonly GoalDecision[];
}

export interface MissedCell {
  /** "pauses 42 s, over the goal" */
  readonly text: string;
  readonly witness: FaultWitness | null;
  /** The finding that reports it. */
  readonly code: FindingCode;
}

export interface WorstCase {
  /** Of the cases with the same topic, only the worst one runs. */
  readonly topic: string;
  readonly size: number;
  readonly replay: Replay;
  /** Set if no goal applies, so that any missed goal is worse. */
  readonly isExempt?: boolean;
  /** The replay with each choice of links, if only runs show what cutting them does. */
  readonly unranked?: readonly Replay[];
}

/** Lists the other values of something that the user has chosen, the nearest first. */
export type GoalDecision = () => readonly Value[];

/** In `predicate`, `survive(s)` and `(is|are)` depend on the number of subjects that share the sentence. */
export interface GoalChange {
  readonly effect: Trend | 'neutral';
  readonly kind: 'survival' | 'downtime' | 'pause' | 'declaration';
  readonly predicate: string;
}

export function describeWeakerGoal(predicate: string): GoalChange {
  return { effect: 'worse', kind: 'declaration', predicate };
}

export function describeChanges<Subject>(kind: GoalKind<Subject>, comparison: Comparison<Subject>): GoalChange[] {
  if (kind.describeChanges) return kind.describeChanges(comparison);
  const limits = comparison.findLaxerLimits(kind.listLimits).map((limit) => describeLimit(kind.noun, limit, formatNumber));
  const figures = comparison.compareFigures(kind.measure).map(({ old, now, trend }): GoalChange => {
    const under = now.faults ? ` under \`${now.faults.name}\`` : '';
    const predicate = `now score(s) ${formatNumber(now.value)} instead of ${formatNumber(old.value)} for the ${kind.noun}${under}`;
    return { effect: trend, kind: 'survival', predicate };
  });
  return [...limits, ...figures];
}

export function describeLimit(noun: string, { old, now }: Counterparts<Figure>, format: (value: number) => string): GoalChange {
  if (now === undefined) return describeWeakerGoal(`no longer state(s) the ${noun} of ${format(old.value)}`);
  return describeWeakerGoal(`now state(s) a weaker ${noun}: ${format(old.value)} → ${format(now.value)}`);
}

export function fillSheet<Subject>(report: CheckFindings, kinds: readonly GoalKind<Subject>[], subject: Subject): Sheet {
  const sheet = createSheet(report);
  for (const kind of kinds) kind.explain(sheet, subject, report.card.get(kind, subject));
  sheet.remarks.leftOpen ||= sheet.remarks.gaps.some(({ isLimit }) => isLimit);
  return sheet;
}
