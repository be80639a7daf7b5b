import type { Budget, NodeFault } from '../../language/model/budget.ts';
import type { Deployment, FaultModel, System } from '../../language/model/system.ts';
import { withoutVirtual } from '../../language/model/virtual-nodes.ts';

/* The fault models that questions are asked with, besides the declared ones. */

/** A fault model during a planned step. */
export interface PlannedFaults extends FaultModel {
  /** The nodes that the plan takes away, and the faults that nobody has planned. */
  readonly plan?: { readonly absent: readonly number[]; readonly unplanned: FaultModel | null };
}

/** What one side of a partition sees. */
export interface CutOffFaults extends FaultModel {
  /** The nodes on the other side, none of which can lead on this one. */
  readonly unreachable?: readonly number[];
}

/** The declared fault models, or no faults if there are none. */
export function modelsOf(system: System): readonly (FaultModel | null)[] {
  return system.faultModels.length > 0 ? system.faultModels : [null];
}

type Placed = Pick<FaultModel, 'span'>;

export function modelOf({ span }: Placed, budgets: readonly Budget[], name: string = ''): FaultModel {
  return { name, span, nameSpan: span, budgets };
}

/** The fault model with an additional budget. If `model` is null, the result has only that budget. */
export function withBudget(model: FaultModel | null, place: Placed, budget: Budget): FaultModel {
  return modelOf(place, [...(model?.budgets ?? []), budget], model?.name);
}

/** Any `count` of these nodes, which must be ascending. */
export function nodeBudget({ span }: Placed, kind: NodeFault, nodes: readonly number[], count: number, recovers: boolean = false): Budget {
  return { kind, count, nodes, recovers, side: 'both', factor: 1, span, countSpan: span, countIsLiteral: false, targetsSpan: span };
}

/** A budget for `count` faults of one kind among the members that are machines. */
export function memberBudget(system: System, deployment: Deployment, kind: NodeFault, count: number): Budget {
  return nodeBudget(deployment, kind, withoutVirtual(system, deployment.members), count);
}

export function outageBudget({ span }: Placed, zones: readonly number[], count: number): Budget {
  return { kind: 'outage', count, zones, recovers: false, span, countSpan: span, countIsLiteral: false, targetsSpan: span };
}

/** The absent nodes get a budget of their own, so that they don't use up any of the model's. */
export function withAbsent(system: System, model: FaultModel | null, nodes: readonly number[]): PlannedFaults | null {
  if (nodes.length === 0) return model;
  const absent = nodes.toSorted((a, b) => a - b);
  const base = model ?? modelOf(system, [], 'the step');
  return {
    ...base,
    budgets: [...base.budgets, nodeBudget(system, 'crash', absent, absent.length, true)],
    plan: { absent, unplanned: model },
  };
}

/** Nodes that are cut off don't restart, so requirements about restarts don't apply. */
export function cutOffFrom(place: Placed, unreachable: readonly number[]): CutOffFaults {
  return { ...modelOf(place, [nodeBudget(place, 'crash', unreachable, unreachable.length)], `cut off ${unreachable}`), unreachable };
}

/** A frozen node can cause the same failovers as one that drops all messages. */
export function freezesAsOmissions(model: FaultModel): FaultModel {
  const budgets = model.budgets.map((budget): Budget => (isFreeze(budget) ? { ...budget, kind: 'omission' } : budget));
  return { ...model, budgets };
}

export function isFreeze(budget: Budget): budget is Extract<Budget, { readonly factor: number }> & { readonly pause: number } {
  return budget.kind === 'timing' && budget.count > 0 && (budget.pause ?? 0) > 0;
}
