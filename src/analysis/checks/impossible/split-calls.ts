import type { Expression, SpecificationCode } from '../../../language/model/code.ts';
import { conjuncts } from '../../../language/model/conjuncts.ts';
import { systemEnvironment } from '../../../language/model/environment.ts';
import type { Scenario } from '../../../language/model/scenario.ts';
import type { System } from '../../../language/model/system.ts';
import { expressionsOf, walkStatements } from '../../../language/model/walk.ts';
import type { WorkloadCall } from '../../../language/model/workload.ts';
import { subexpressions, tryEvaluate, unconverted } from '../../facts/expressions.ts';

/** An interval of a scenario during which the network has one fixed partition. Times are in nanoseconds. */
export interface PartitionInterval {
  readonly from: number;
  readonly to: number;
  /** Side of each node. */
  readonly side: Int32Array;
}

/** The partitions of a scenario as disjoint intervals. If two overlap, the later one starts when the earlier one ends. */
export function splitsOf(system: System, scenario: Scenario): PartitionInterval[] {
  const splits: PartitionInterval[] = [];
  let free = 0;
  for (const { at, action, when, choices } of scenario.actions) {
    if ((action.kind !== 'partition' && action.kind !== 'isolate') || when || choices) continue;
    const heal = scenario.actions.find((later) => later.action.kind === 'heal' && later.at >= at)?.at ?? Number.POSITIVE_INFINITY;
    const from = Math.max(at, free);
    const to = Math.min(scenario.duration, at + (action.for ?? Number.POSITIVE_INFINITY), heal);
    if (to <= from) continue;
    const side = new Int32Array(system.nodes.length);
    const parts = action.kind === 'partition' ? action.sides : action.nodes.map((node) => [node]);
    parts.forEach((nodes, index) => {
      for (const node of nodes) side[node] = index + 1;
    });
    splits.push({ from, to, side });
    free = to;
  }
  return splits;
}

/** An expectation that at least a given fraction of the calls of one operation is answered. */
export interface SuccessExpectation {
  readonly deployment: number;
  readonly operation: string;
  readonly least: number;
}

/** Finds expectations of the form `success(Op) >= x` for all callers, also inside `and`. Bounds that aren't known before a run are skipped. */
export function promisesOf(system: System, scenario: Scenario): SuccessExpectation[] {
  const found: SuccessExpectation[] = [];
  const visit = (condition: Expression): void => {
    if (condition.kind !== 'binary') return;
    const mirrored = condition.operator === '<=' || condition.operator === '<';
    if (!mirrored && !['>=', '>', '=='].includes(condition.operator)) return;
    const metric = unconverted(mirrored ? condition.right : condition.left);
    if (metric.kind !== 'metric' || metric.metric.kind !== 'success' || !('operation' in metric.metric) || metric.metric.callers) return;
    const least = tryEvaluate(mirrored ? condition.left : condition.right, systemEnvironment(system));
    if (typeof least === 'number') found.push({ deployment: metric.metric.deployment, operation: metric.metric.operation, least });
  };
  for (const { expect } of scenario.expectations) if (expect.kind === 'metric') conjuncts(expect.condition).forEach(visit);
  return found;
}

/** The state that an operation of a sequential specification writes, and the state that its reply depends on. */
export interface StateAccess {
  readonly writes: ReadonlySet<string>;
  readonly reads: ReadonlySet<string>;
  /** Whether the operation accesses a collection, so that two calls may be independent. */
  readonly keyed: boolean;
}

export function accessOf(specification: SpecificationCode, operation: string): StateAccess {
  const writes = new Set<string>();
  const reads = new Set<string>();
  const body = specification.operations.find(({ name }) => name === operation)?.body ?? [];
  walkStatements(body, (statement) => {
    if (statement.kind === 'assign' && statement.place.root.kind === 'state') writes.add(statement.place.root.name);
    if (statement.kind !== 'reply-call') return;
    for (const part of expressionsOf(statement).flatMap(subexpressions)) if (part.kind === 'state') reads.add(part.name);
  });
  const collections = new Set(
    specification.state.filter(({ type }) => type.kind === 'Map' || type.kind === 'List' || type.kind === 'Set').map(({ name }) => name),
  );
  return { writes, reads, keyed: [...writes, ...reads].some((name) => collections.has(name)) };
}

/** The time in nanoseconds after which a call gives up, including all retries, or null if it has no timeout. */
export function totalTimeoutOf({ timeout, retries }: WorkloadCall): number | null {
  return timeout === null ? null : timeout * (retries + 1);
}
