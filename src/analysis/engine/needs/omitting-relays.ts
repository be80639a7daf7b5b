import { ifDecided, type Work } from '../../../base/work.ts';
import type { FaultModel, System } from '../../../language/model/system.ts';
import type { Facts } from '../../facts/facts.ts';
import { mayChangeRoutes } from '../../needs/needed-nodes.ts';
import { listRoutings } from '../situations/routings.ts';
import { situationOf } from '../situations/situation.ts';

/** Whether the requirements count on a detour around an omitting relay. Routes never take it, because the relay is still up. */
export function mayLoseRelayedMessages(facts: Facts): boolean {
  const { deployment, model, carried } = facts;
  const { members, carriers } = deployment;
  const isRelay = (node: number): boolean => !carried.network.hosts?.[node];
  if (!model?.budgets.some((budget) => budget.kind === 'omission' && budget.count > 0 && budget.nodes.some(isRelay))) return false;
  if (carriers?.hasRouters === false || !carried.protocols[deployment.protocol]?.messages.length) return false;
  return mayChangeRoutes(carried, members, model) && ifDecided(() => hasUnusedDetour(carried, members, model, facts.work())) !== false;
}

function hasUnusedDetour(system: System, members: readonly number[], model: FaultModel, work: Work): boolean {
  for (const { failures, paths, pairs } of listRoutings(system, members, model, work)) {
    const omitting = failures.flatMap(({ kind, nodes }) => (kind === 'omission' ? nodes : []));
    if (omitting.length === 0) continue;
    const taken = situationOf(
      system,
      failures.filter(({ kind }) => kind !== 'omission'),
    ).pathsOn();
    if (pairs.some((pair) => paths.reaches(...pair) && taken.findRoute(...pair)?.some(({ to }) => omitting.includes(to)))) return true;
  }
  return false;
}
