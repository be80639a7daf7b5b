import type { Work } from '../../../base/work.ts';
import { budgetChoices } from '../../../language/model/domains.ts';
import type { FaultModel, System } from '../../../language/model/system.ts';
import type { Paths } from '../../../theory/paths/paths.ts';
import { type Failure, FailureIndex } from './failures.ts';
import { FaultSets } from './fault-sets.ts';
import { routeCost, situationOf } from './situation.ts';

/** The routes that avoid some failures, between the pairs of nodes that still work. */
export interface Routing {
  readonly failures: readonly Failure[];
  readonly paths: Paths;
  readonly pairs: readonly (readonly [number, number])[];
  /** The further failures that are allowed, and can move one of these routes. */
  readonly next: readonly Failure[];
}

/** Tries the allowed faults that move a route between some nodes, the smallest first. The links must be listed. Throws OutOfWork. */
export function* listRoutings(system: System, ends: readonly number[], model: FaultModel, work: Work): Generator<Routing> {
  const stated = model.budgets.filter(({ kind }) => kind !== 'timing');
  for (const { budgets } of budgetChoices(system.zones, stated, [...system.nodes.keys()])) {
    const index = new FailureIndex(system, { ...model, budgets });
    const sets = new FaultSets();
    for (const failures of index.isEmpty ? [] : sets) {
      work.spend(routeCost * ends.length ** 2 + system.network.from.length * ends.length);
      const situation = situationOf(system, failures);
      const paths = situation.pathsOn();
      const working = ends.filter((node) => !situation.down.has(node));
      const pairs = working.flatMap((from) => working.filter((to) => to !== from).map((to) => [from, to] as const));
      yield { failures, paths, pairs, next: index.isSpent(failures) ? [] : sets.extend(failures, index.listMoving(paths, pairs)) };
    }
  }
}
