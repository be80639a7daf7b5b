import type { FaultModel } from '../../../language/model/system.ts';
import { goneNodes } from '../../../theory/quorums/fault-sets.ts';
import type { ServiceGraph } from '../../services/graph.ts';
import { RestartRules, type Stopped } from '../../services/restarts.ts';
import { activeAfter, type Sequence, stoppedAfter } from '../../services/sequences.ts';
import { faultLengths } from '../needs/fault-lengths.ts';
import type { Breach } from '../needs/gate-faults.ts';
import type { Survivals } from '../needs/survival.ts';

/** How long a service is down if these faults begin together, and each is repaired in its own time. */
export function stopLength({ system, graph }: Survivals, service: number, model: FaultModel, { faults }: Breach): number {
  const rules = new RestartRules(graph);
  const stopped = rules.afterFailure(rules.nothingStopped(), goneNodes(system, faults));
  return timeToRestart(rules, service, stopped, faultLengths(system, model, faults)) ?? Infinity;
}

/** How long a service can be down at the end of a sequence. Null if it never comes back by itself. */
export function lengthAfter(graph: ServiceGraph, service: number, sequence: Sequence): number | null {
  const rules = new RestartRules(graph);
  return timeToRestart(rules, service, stoppedAfter(rules, sequence), activeAfter(sequence));
}

function timeToRestart(rules: RestartRules, service: number, stopped: Stopped, faults: ReturnType<typeof faultLengths>): number | null {
  const isOverAfter = (time: number): boolean =>
    rules.isUp(rules.afterRepair(stopped, new Set(faults.flatMap(({ nodes, length }) => (length > time ? nodes : [])))), service);
  return [...new Set(faults.map(({ length }) => length))].sort((a, b) => a - b).find(isOverAfter) ?? null;
}
