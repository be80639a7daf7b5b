import { contains } from '../../../base/source.ts';
import { isLoss, type Outcomes } from '../../../findings/outcomes.ts';
import { countAmount } from '../../../language/model/amounts.ts';
import type { Budget } from '../../../language/model/budget.ts';
import type { Requirement } from '../../../language/model/code.ts';
import type { FaultAction, Scenario } from '../../../language/model/scenario.ts';
import type { Deployment, FaultModel, System } from '../../../language/model/system.ts';
import { Facts } from '../../facts/facts.ts';
import { evaluateRequirement } from '../evaluate.ts';
import { modelOf, nodeBudget, outageBudget } from '../fault-models.ts';
import { applies } from '../risk-lines.ts';
import { reaches } from './fault-coverage.ts';
import { uncheckedFaults } from './product-limits.ts';

/** Something that a product says about some faults in its own lines. Its protocol's code, which is all that runs, doesn't know of it. */
export interface RunLimit {
  readonly deployment: Deployment;
  /** Null if anything can happen. */
  readonly outcomes: Outcomes | null;
  readonly cause:
    | { readonly kind: 'requirement'; readonly requirement: Requirement }
    | { readonly kind: 'power-cut' }
    | { readonly kind: 'unchecked'; readonly text: string };
}

export function limitsOfRuns(system: System, model: FaultModel | null): RunLimit[] {
  return system.deployments.flatMap((deployment) => {
    const { product, requirements = [], risks = [] } = system.protocols[deployment.protocol] ?? {};
    if (!product) return [];
    const facts = new Facts(system, deployment, model);
    const violated = requirements.filter((each) => contains(product.span, each.span) && evaluateRequirement(each, facts).holds === false);
    const cutsPower = model?.budgets.some(
      (each) => 'loses' in each && each.loses === 'unsynced' && reaches(system, each, new Set(deployment.members)),
    );
    const losses = cutsPower
      ? risks.filter((each) => contains(product.span, each.span) && each.outcomes.some(isLoss) && applies(each, facts))
      : [];
    return [
      ...losses.slice(0, 1).map(({ outcomes }): RunLimit => ({ deployment, outcomes, cause: { kind: 'power-cut' } })),
      ...violated.map(
        (requirement): RunLimit => ({ deployment, outcomes: requirement.outcomes, cause: { kind: 'requirement', requirement } }),
      ),
      ...uncheckedFaults(facts).map((text): RunLimit => ({ deployment, outcomes: null, cause: { kind: 'unchecked', text } })),
    ];
  });
}

/** The faults of a scenario: its fault model or, without one, all its crashes, outages and partitions together. */
export function injectedBy(system: System, scenario: Scenario): FaultModel | null {
  if (scenario.actions.length === 0) return null;
  return system.faultModels[scenario.faults ?? -1] ?? modelOf(scenario, scenario.actions.flatMap(budgetsOf));
}

function budgetsOf(injected: FaultAction): Budget[] {
  const { action, choices, span } = injected;
  if (action.kind === 'partition' || action.kind === 'isolate' || action.kind === 'cut')
    return [{ kind: 'partition', for: action.for, span }];
  if (action.kind !== 'crash' && action.kind !== 'outage') return [];
  const budget =
    action.kind === 'outage'
      ? outageBudget(injected, [action.zone], 1)
      : nodeBudget(
          injected,
          'crash',
          action.nodes.toSorted((a, b) => a - b),
          choices?.[0]?.one ? countAmount(choices[0].amount ?? { count: 1 }, action.nodes.length) : action.nodes.length,
        );
  return [{ ...budget, recovers: action.for !== null || action.loses !== null, ...(action.loses && { loses: action.loses }) } as Budget];
}
