import { WeakMemo } from '../../base/memo.ts';
import type { System } from '../../language/model/system.ts';
import { serviceGraphOf } from '../needs/service-graph.ts';
import { modelOf } from '../rules/fault-models.ts';
import { leavesOf } from '../services/graph.ts';
import { interchangeableNodes } from './recovery/disasters.ts';

const known = new WeakMemo<System, readonly (readonly number[])[]>();

/** The classes of nodes whose crashes have the same assessment. Workloads, `leader needs` and links can tell nodes apart too. */
export function alikeNodes(system: System): readonly (readonly number[])[] {
  return known.get(system, () => {
    if (!system.network.complete) return system.nodes.map(({ index }) => [index]);
    const graph = serviceGraphOf(system);
    const budgets = system.faultModels.flatMap((model) => model.budgets);
    const leaders = graph.components.flatMap((component) => component.leaders ?? []);
    const lists = [
      ...system.workloads.flatMap(({ clients, calls }) => [clients, ...calls.map(({ targets }) => targets)]),
      ...leaders.flatMap(({ candidates, needs }) => [candidates, ...needs.map((need) => leavesOf([need]).nodes)]),
    ].map((nodes) => new Set(nodes));
    return interchangeableNodes(system, graph, modelOf(system, budgets)).flatMap((nodes) => [
      ...Map.groupBy(nodes, (node) => `${lists.map((list) => list.has(node))}`).values(),
    ]);
  });
}
