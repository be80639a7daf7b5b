/*
 * A deployment that forks, such as a chain with two histories or a key that signs twice, gives wrong answers although none of its
 * members is Byzantine. An `accept` line doesn't change that. This file finds which of them can fork together.
 */

import type { Budget } from '../../language/model/budget.ts';
import { needsChoice } from '../../language/model/domains.ts';
import type { Deployment, FaultModel, System } from '../../language/model/system.ts';
import { deploymentsBehind } from '../../language/model/used-deployments.ts';
import { reaches } from '../rules/gaps/fault-coverage.ts';
import type { Harm } from './assessment.ts';
import { chanceOfRisk } from './risks.ts';
import type { DeploymentRules } from './rules.ts';

export interface Forks {
  /** Sets of forks that the faults can cause together, by the harm that each of those deployments has. */
  readonly certain: readonly (readonly Harm[])[];
  /** All forks, if it is unknown whether the budgets are enough for them at once. */
  readonly possible: readonly Harm[] | null;
}

type RulesOf = (deployment: Deployment, faults: FaultModel | null) => DeploymentRules;

/** The forks of some deployments, apart from those that Byzantine nodes alone cause. */
export function findForks(system: System, deployments: readonly Deployment[], model: FaultModel | null, rulesOf: RulesOf): Forks {
  const forksUnder = (faults: FaultModel | null, among: readonly Deployment[]): Map<Deployment, Harm> =>
    new Map(
      among.flatMap((each) =>
        listForks(rulesOf(each, faults))
          .slice(0, 1)
          .map((harm) => [each, harm] as const),
      ),
    );
  const all = forksUnder(model, deployments);
  if (all.size === 0) return { certain: [], possible: null };
  if (model === null) return { certain: [[...all.values()]], possible: null };
  const honest = forksUnder(
    keepBudgets(model, ({ kind }) => kind !== 'byzantine'),
    [...all.keys()],
  );
  const byLies = forksUnder(
    keepBudgets(model, ({ kind }) => kind === 'byzantine'),
    [...all.keys()],
  );
  const candidates = [...honest.keys()];
  const together = forksUnder(
    keepBudgets(model, (budget) => budget.kind !== 'byzantine' && !isContested(system, budget, candidates)),
    candidates,
  );
  const shared = [...honest].flatMap(([each, harm]) => (together.has(each) ? harm : []));
  const single = [...honest].flatMap(([each, harm]) => (together.has(each) ? [] : harm));
  const mixed = [...all].flatMap(([each, harm]) => (honest.has(each) || byLies.has(each) ? [] : harm));
  const certain = single.length > 0 ? single.map((harm) => [...shared, harm]) : [shared];
  const isComplete = single.length <= 1 && mixed.length === 0;
  return { certain: certain.filter(({ length }) => length > 0), possible: isComplete ? null : [...honest.values(), ...mixed] };
}

/** A risk with a stated probability is one that the protocol's requirements bound. */
function listForks({ harms, risks }: DeploymentRules): Harm[] {
  const all = [...harms, ...risks.filter((risk) => chanceOfRisk(risk) === null)];
  return all.filter(({ outcomes }) => outcomes.includes('split_brain') || outcomes.includes('unsafe'));
}

function keepBudgets(model: FaultModel, isKept: (budget: Budget) => boolean): FaultModel {
  return model.budgets.every(isKept) ? model : { ...model, budgets: model.budgets.filter(isKept) };
}

/** Whether several deployments draw on a budget that may not be enough for all their members. */
function isContested(system: System, budget: Budget, deployments: readonly Deployment[]): boolean {
  if (!('count' in budget)) return false;
  const memberSets = deployments.map((each) => new Set(deploymentsBehind(system, each).flatMap(({ members }) => members)));
  if (memberSets.filter((members) => reaches(system, budget, members)).length < 2) return false;
  const isMember = (node: number): boolean => memberSets.some((members) => members.has(node));
  if (budget.kind === 'outage') return budget.count < budget.zones.filter((zone) => system.zones[zone]?.nodes.some(isMember)).length;
  return needsChoice(budget) || budget.count < budget.nodes.filter(isMember).length;
}
