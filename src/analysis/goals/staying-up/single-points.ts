import { getOrInsert } from '../../../base/get-or-insert.ts';
import { WeakMemo } from '../../../base/memo.ts';
import type { Fact } from '../../../findings/explanation/explanation.ts';
import type { FaultModel } from '../../../language/model/system.ts';
import { nodeNames, zoneNames } from '../../../language/model/text/node-names.ts';
import type { FaultSet } from '../../../theory/quorums/fault-sets.ts';
import type { Engine } from '../../engine/index.ts';
import type { ServiceGraph } from '../../services/graph.ts';
import { Outage } from '../../services/what-if.ts';

/** Each failure is tried on the whole graph, so larger systems get their list only from `dsys analyze --verbose`. */
const maxSteps = 200_000;

interface SingleFailure {
  readonly domains: readonly number[];
  readonly nodes: readonly number[];
  readonly outage: Outage;
}

const known = new WeakMemo<ServiceGraph, Map<FaultModel, readonly SingleFailure[]>>();

/** The zones and nodes of a fault model, besides the `shown` ones, that each stop a service alone. */
export function otherSinglePoints({ system, graph }: Engine, service: number, model: FaultModel | null, shown: FaultSet): Fact[] {
  if (model === null) return [];
  const byModel = known.get(graph, () => new Map());
  const fatal = getOrInsert(byModel, model, () => singleFailures(graph, model)).filter(({ outage }) => !outage.isUp(service));
  const zones = fatal.flatMap(({ domains }) => domains).filter((zone) => !shown.outages.includes(zone));
  const nodes = fatal.flatMap(({ nodes }) => nodes).filter((node) => !shown.crashed.includes(node));
  const names = [...zoneNames(system, zones), ...nodeNames(system, nodes)];
  return names.length === 0 ? [] : [{ kind: 'single-points', names }];
}

function singleFailures(graph: ServiceGraph, { budgets }: FaultModel): SingleFailure[] {
  const zones = new Set(budgets.flatMap((budget) => (budget.kind === 'outage' && budget.count > 0 ? budget.zones : [])));
  const nodes = new Set(budgets.flatMap((budget) => (budget.kind === 'crash' && budget.count > 0 ? budget.nodes : [])));
  const all = [
    ...[...zones].map((zone) => ({ domains: [zone], nodes: [] })),
    ...[...nodes].map((node) => ({ domains: [], nodes: [node] })),
  ];
  if (all.length * (graph.components.length + graph.nodes.length) > maxSteps) return [];
  return all.map((failures) => ({ ...failures, outage: new Outage(graph, failures) }));
}
