import { harmsOf, type Verdict, verdictOn } from '../../../findings/verdict.ts';
import type { Service } from '../../../language/model/service.ts';
import { type Gap, type Harm, isWorkLimit } from '../../engine/index.ts';
import { harmFinding } from '../../harms/harm-finding.ts';
import type { GoalKind } from '../../scorecard/goal-kind.ts';
import type { Score } from '../../scorecard/scorecard.ts';

interface AnswerScore extends Score {
  readonly verdict: Verdict<Harm, Gap>;
}

/** A service believes no lies. Unlike a stop, no `survives` line excuses that, so it holds under every fault model. */
export const rightAnswersGoal: GoalKind<Service, AnswerScore> = {
  noun: 'goal of giving right answers',
  isImplied: true,
  isCheckedInPhases: true,

  score({ system, engine }, service) {
    const models = system.faultModels.filter(({ budgets }) => budgets.some(({ kind }) => kind === 'byzantine'));
    return models.map((faults) => {
      const assessment = engine.assess(service.index, faults);
      const gaps = engine.liedTo.of(service.index, faults).gaps.filter(isWorkLimit);
      return { faults, part: '', verdict: verdictOn(assessment, assessment.deceptions, gaps) };
    });
  },

  explain({ card, remarks }, service, scores) {
    for (const { faults, verdict } of scores)
      remarks.findings.push(...harmsOf(verdict).map((harm) => harmFinding(card.engine, service.index, faults, harm)));
  },
};
