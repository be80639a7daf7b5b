import { uniqueBy } from '../../base/unique-by.ts';
import type { SystemRepair } from '../../findings/repair.ts';
import type { System } from '../../language/model/system.ts';

/** The outcome of a system is the first that one of its parts has. */
const order: readonly SystemRepair['outcome'][] = ['repaired', 'unfinished', 'impossible', 'proposed', 'sound'];

export function createRepair(system: string, outcome: SystemRepair['outcome']): SystemRepair {
  return { system, outcome, changes: [], proposals: [], addedNodes: 0, addedCost: 0, unmet: [], conflict: [], trials: 0 };
}

/** The repair of a system from those of its parts. Failures stay apart unless they have the same kind of reason. */
export function joinRepairs(parts: readonly SystemRepair[]): SystemRepair {
  const sorted = parts.toSorted((a, b) => order.indexOf(a.outcome) - order.indexOf(b.outcome));
  const alike = Map.groupBy(sorted, ({ outcome, isInterrupted, conflict, obstacles = [], replays = [] }) =>
    JSON.stringify([outcome, isInterrupted, conflict, obstacles.length > 0, replays.some((each) => each.outcome === 'harm')]),
  );
  const [first, ...rest] = [...alike.values()].map((same) => same.reduce(addRepairs)) as [SystemRepair, ...SystemRepair[]];
  const others = rest.filter(({ outcome }) => outcome !== 'sound');
  return others.length === 0 ? first : { ...first, outcome: first.outcome === 'repaired' ? 'partial' : first.outcome, others };
}

function addRepairs(a: SystemRepair, b: SystemRepair): SystemRepair {
  return {
    ...a,
    changes: [...a.changes, ...b.changes],
    proposals: uniqueBy([...a.proposals, ...b.proposals], (each) => JSON.stringify(each)),
    addedNodes: a.addedNodes + b.addedNodes,
    addedCost: a.addedCost === null || b.addedCost === null ? null : a.addedCost + b.addedCost,
    unmet: [...a.unmet, ...b.unmet],
    advice: [...(a.advice ?? []), ...(b.advice ?? [])],
    trials: a.trials + b.trials,
    obstacles: [...(a.obstacles ?? []), ...(b.obstacles ?? [])],
    replays: [...(a.replays ?? []), ...(b.replays ?? [])],
  };
}

export interface Repaired {
  readonly repairs: readonly SystemRepair[];
  readonly text: string;
}

export function growthOf(before: System, after: System): Pick<SystemRepair, 'addedNodes' | 'addedCost'> {
  const costs = after.groups.map(({ name, size, attributes: { cost } }) => {
    const added = size - (before.groups.find((group) => group.name === name)?.size ?? 0);
    return added === 0 ? 0 : added * (cost ?? Number.NaN);
  });
  const cost = costs.reduce((sum, each) => sum + each, 0);
  return { addedNodes: after.nodes.length - before.nodes.length, addedCost: Number.isNaN(cost) ? null : cost };
}
