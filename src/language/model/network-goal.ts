import type { GivenName } from './builtins/names.ts';
import type { Expression, Requirement } from './code.ts';

/** What faults leave of a network. */
export const networkFigures = ['stays_connected', 'connected_share', 'worst_diameter', 'worst_latency'] as const;

export type NetworkFigure = (typeof networkFigures)[number];

export function isNetworkFigure(name: string): name is NetworkFigure {
  return (networkFigures as readonly string[]).includes(name);
}

/** The names that runs can measure too. */
export const measuredNames: readonly GivenName[] = [...networkFigures, 'link_utilization'];

export const networkNames: readonly GivenName[] = [...measuredNames, 'connectivity', 'edge_connectivity', 'degree', 'diameter'];

/** `requires CONDITION on NODES under FAULTS` in a system. The checks see it as the deployment of a protocol without handlers. */
export interface NetworkGoal {
  /** The line without `requires`. */
  readonly text: string;
  /** The text after `on`. Null for all nodes. */
  readonly nodesText: string | null;
  /** Null for all fault models. */
  readonly faultModel: string | null;
  /** Set if it limits `link_utilization`. `traffic` implies a limit of 100%, which has no line of its own. */
  readonly load?: 'stated' | 'implied';
}

export function limitsAllLinks({ load, nodesText, faultModel }: NetworkGoal): boolean {
  return load !== undefined && nodesText === null && faultModel === null;
}

/** Whether a clause is `link_utilization <= LIMIT`, or the same with `<`. */
export function isLoadClause(clause: Expression): clause is Expression & { readonly kind: 'binary' } {
  if (clause.kind !== 'binary' || (clause.operator !== '<=' && clause.operator !== '<')) return false;
  return clause.left.kind === 'given' && clause.left.name === 'link_utilization';
}

export interface NetworkGoalCode extends NetworkGoal {
  /** The name by which findings and `accept` lines refer to the goals of the system. */
  readonly called: string;
  readonly requirement: Requirement;
  /** The text of each part that `and` joins in its condition. */
  readonly clauses: readonly string[];
  readonly nodes: Expression | null;
}

/** Whether a goal is for other faults than these. A fault model without a name asks "what if", and concerns every goal. */
export function isExempt({ goal }: { readonly goal?: NetworkGoal }, model: { readonly name: string } | null): boolean {
  return Boolean(goal?.faultModel && model?.name && model.name !== goal.faultModel);
}

/** The deployments of `run` lines. */
export function listRunning<D extends { readonly goal?: NetworkGoal }>({ deployments }: { readonly deployments: readonly D[] }): D[] {
  return deployments.filter(({ goal }) => !goal);
}
