import { verdictOn } from '../../../findings/verdict.ts';
import { isExempt } from '../../../language/model/network-goal.ts';
import type { Deployment } from '../../../language/model/system.ts';
import type { Facts } from '../../facts/facts.ts';
import type { EvaluatedRequirement } from '../../rules/evaluate.ts';
import { modelsOf } from '../../rules/fault-models.ts';
import type { Score, Scorecard } from '../../scorecard/scorecard.ts';

export interface RequirementScore extends Score, EvaluatedRequirement {
  /** Among the requirements of the protocol. */
  readonly index: number;
  readonly facts: Facts;
}

/** Every `requires` line under every fault model, or without faults if the system has none. */
export function scoreRequirements({ system, engine }: Scorecard, deployment: Deployment): RequirementScore[] {
  return modelsOf(system).flatMap((faults) => {
    if (isExempt(deployment, faults)) return [];
    const { facts, requirements } = engine.rulesOf(deployment, faults);
    return requirements.map(({ requirement, outcome }, index): RequirementScore => {
      const verdict = verdictOn(outcome, outcome.holds === false ? [outcome] : [], typeof outcome.holds === 'string' ? [outcome] : []);
      return { faults, part: requirement.text, verdict, isRedundant: true, requirement, outcome, index, facts };
    });
  });
}
