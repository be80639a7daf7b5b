import { isSlowdown } from '../../../language/model/budget.ts';
import { median, upperQuantile } from '../../../language/model/distributions.ts';
import type { Budget, Deployment, FaultModel, System } from '../../../language/model/system.ts';
import { deploymentsBehind } from '../../../language/model/used-deployments.ts';
import { Facts } from '../../facts/facts.ts';
import { evaluateRequirement, type RequirementOutcome } from '../evaluate.ts';
import { protocolsBehind, reaches, requirementsCover, requirementsUse } from './fault-coverage.ts';
import { coversByzantine, hasUnknownLostDisks } from './unknown-safety.ts';

/* Decides what the requirements say about a fault by evaluating them under a wider one. */

/** Whether faults of this budget's kind can make a requirement of the deployment fail. */
export function isBudgetCovered(system: System, deployment: Deployment, budget: Budget): boolean {
  if (!requirementsCover(protocolsBehind(system, deployment), budget.kind)) return false;
  if (budget.kind === 'loss') return breaksRequirement(system, deployment, { ...budget, probability: 0.999, nodes: null });
  if (!isSlowdown(budget)) return true;
  const { members: nodes } = deployment;
  const { whole: _, ...single } = budget;
  const absurd = { ...single, factor: 1e6, nodes, count: nodes.length };
  return breaksRequirement(system, deployment, absurd) && !dependsOnTail(system, deployment, budget);
}

/** A requirement can mention a fault without limiting it. It has only used the budget if an absurd one makes it fail. */
function breaksRequirement(system: System, deployment: Deployment, absurd: Budget): boolean {
  return deploymentsBehind(system, deployment).some((each) => {
    const calm = verdicts(new Facts(system, each, null));
    return verdicts(new Facts(system, each, toModel(absurd))).some((holds, index) => holds !== true && holds !== calm[index]);
  });
}

function toModel(budget: Budget): FaultModel {
  return { name: '', span: budget.span, nameSpan: budget.span, budgets: [budget] };
}

/** `slow_delay` is a median. Whether a requirement that holds for it fails for the slowest hundredth of the messages. */
function dependsOnTail(system: System, deployment: Deployment, budget: Extract<Budget, { readonly factor: number }>): boolean {
  const spreads = system.network.classes.map(({ latency }) => upperQuantile(latency, 0.01) / median(latency));
  const spread = spreads.reduce((most, each) => Math.max(most, each || 1), 1);
  if (spread === 1) return false;
  const judge = (each: Deployment, factor: number): RequirementOutcome['holds'][] =>
    verdicts(new Facts(system, each, toModel({ ...budget, factor })));
  return deploymentsBehind(system, deployment).some((each) => {
    if (!requirementsUse([system.protocols[each.protocol]!], ['slow_delay'])) return false;
    const usual = judge(each, budget.factor);
    return judge(each, budget.factor * spread).some((holds, index) => holds !== true && usual[index] === true);
  });
}

/**
 * Whether a budget lets a member send without receiving, with unknown effects. Quorum requirements count such a member as down, but
 * a leader that still sends heartbeats is never replaced. Requirements that hold even if the member is Byzantine settle the question.
 */
export function isDeafnessOpen(system: System, deployment: Deployment, model: FaultModel, budget: Budget): boolean {
  if (budget.kind !== 'omission' || budget.side === 'send' || !reaches(system, budget, new Set(deployment.members))) return false;
  const budgets = model.budgets.map((each): Budget => (each.kind === 'omission' ? { ...each, kind: 'byzantine' } : each));
  return !deploymentsBehind(system, deployment).every(
    (each) => coversByzantine(system, each) && holdsAll(new Facts(system, each, { ...model, budgets })),
  );
}

/** Whether the requirements hold even if the members that lose unsynced writes lose their whole disks. */
export function survivesDiskLoss(system: System, deployment: Deployment, model: FaultModel): boolean {
  const budgets = model.budgets.map((each): Budget => ('loses' in each && each.loses === 'unsynced' ? { ...each, loses: 'all' } : each));
  const facts = new Facts(system, deployment, { ...model, budgets });
  return holdsAll(facts) && !hasUnknownLostDisks(facts);
}

function holdsAll(facts: Facts): boolean {
  const all = verdicts(facts);
  return all.length > 0 && all.every((holds) => holds === true);
}

function verdicts(facts: Facts): RequirementOutcome['holds'][] {
  const requirements = facts.system.protocols[facts.deployment.protocol]?.requirements ?? [];
  return requirements.map((requirement) => evaluateRequirement(requirement, facts).holds);
}
