import { ifDecided } from '../../../base/work.ts';
import { type Engine, witnessOf } from '../../engine/index.ts';
import { listOwners } from '../../needs/goal-owners.ts';
import { componentsIn } from '../../services/graph.ts';
import { columnsOf, type FaultCase } from './columns.ts';
import type { SinglePoint } from './system-overview.ts';

/** What the overview's column for the nodes in no fault model says about its top rows, without the rest of that table. */
export function listSinglePoints(engine: Engine, isWanted: (subject: string) => boolean): SinglePoint[] {
  const { system, graph } = engine;
  const unplanned = columnsOf(system, graph)
    .flatMap(({ cases }) => cases)
    .find(({ declared }) => declared === null);
  if (!unplanned) return [];
  const isBelow = new Set(graph.components.flatMap(({ needs, prefers }) => componentsIn(graph, [...needs, ...prefers])));
  const top = listOwners(system).filter(({ index, name }) => !isBelow.has(index) && isWanted(name));
  const byNode = Map.groupBy(top, ({ index }) => ifDecided(() => findStopper(engine, index, unplanned)));
  return [...byNode].flatMap(([node, owners]) => (node === null ? [] : { node, stopped: owners.map(({ name }) => name) }));
}

function findStopper(engine: Engine, component: number, faults: FaultCase): string | null {
  const { stop } = engine.assess(component, faults.model);
  const witness = stop && witnessOf(stop);
  if (!witness || witness.faults.crashed.length === 0) return null;
  return engine.system.nodes[witness.faults.crashed[0]!]!.name;
}
