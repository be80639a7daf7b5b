import type { Fact } from '../../findings/explanation/explanation.ts';
import { keepRows, linkAt } from '../../language/model/network/link-id.ts';
import { reach } from '../../theory/graphs/graph.ts';
import { buildDuctedGraph, markLive } from '../../theory/paths/ducted-graph.ts';
import type { Breach, Engine } from '../engine/index.ts';
import { addCallers } from '../needs/needed-nodes.ts';
import { failuresIn } from '../needs/what-if.ts';
import { explainChain, foldNodeNames } from '../services/chain-facts.ts';
import { componentAt, leavesOf, neededBy } from '../services/graph.ts';
import { listStranded } from '../services/stranded.ts';

const mostExamples = 2;

/** How nodes that can't reach their own needs stop a component. Null if they aren't the reason. */
export function explainStranded({ system, graph, outageOf }: Engine, component: number, { faults, cut = [], how }: Breach): Fact[] | null {
  if (how !== 'apart' || system.network.complete || !system.network.hosts) return null;
  const failures = failuresIn(system, faults);
  const network = keepRows(system.network, (row) => !cut.some((link) => `${link}` === `${linkAt(system.network, row)}`));
  const links = buildDuctedGraph({ ...system, network });
  const live = markLive(links, failures.nodes ?? [], faults.outages);
  const stranded = listStranded(graph, { links, idle: addCallers(system, graph).network.hosts, live }, outageOf(failures));
  const outage = outageOf({ ...failures, nodes: [...(failures.nodes ?? []), ...stranded] });
  if (outage.isUp(component)) return null;
  const needed = neededBy(graph, component);
  const paths = stranded.flatMap((node): Fact | [] => {
    const group = graph.nodes[node]!.component;
    if (!needed.includes(group) || !outage.isUp(group)) return [];
    const { nodes, components } = leavesOf(componentAt(graph, group).needs);
    const behind = components.flatMap((each) => leavesOf(componentAt(graph, each).needs).nodes);
    const [there, back] = [reach(links, node, live).seen, reach(links, node, live, 'in').seen];
    const lost = [...nodes, ...behind].filter((other) => outage.isNodeUp(other) && !(there[other] && back[other]));
    return lost.length === 0 ? [] : { kind: 'no-path', from: [graph.nodes[node]!.name], to: foldNodeNames(graph, lost) };
  });
  if (paths.length === 0) return null;
  return explainChain(graph, outage.chainOf(component)).toSpliced(-1, 0, ...paths.slice(0, mostExamples));
}
