import { counted, enumerated, listed } from '../../base/units.ts';
import { foldNodeNames } from '../services/chain-facts.ts';
import { componentAt, directNeedsOf, type Failures, type ServiceGraph } from '../services/graph.ts';
import type { Untimed } from '../services/traffic/latency.ts';

export function nameOf(graph: ServiceGraph, component: number): string {
  return `\`${componentAt(graph, component).name}\``;
}

/** Why parts of a request's time are unknown, with all the lines that it takes to know them. */
export function untimedText(graph: ServiceGraph, parts: readonly Untimed[]): string {
  const visits = parts.filter((part) => part.kind !== 'external');
  const nodesOf = (kind: Untimed['kind']): number[] => [...new Set(visits.flatMap((part) => (part.kind === kind ? part.nodes : [])))];
  const namesOf = (components: readonly number[]): string[] => [...new Set(components)].map((each) => componentAt(graph, each).name);
  const [uncosted, unrouted, members] = [nodesOf('cpu'), nodesOf('link'), nodesOf('protocol')];
  const groups = new Set(uncosted.map((node) => graph.nodes[node]?.group));
  const externals = namesOf(parts.flatMap((part) => (part.kind === 'external' ? part.component : [])));
  const called = namesOf(visits.flatMap(({ deployment }) => deployment ?? []));
  const clauses = [
    uncosted.length > 0 && `${nodesText(graph, uncosted)} ${groups.size > 1 ? 'have' : 'has'} no \`cpu\``,
    externals.length > 0 && `${listed(externals)} ${externals.length > 1 ? 'have' : 'has'} no \`latency\``,
    unrouted.length > 0 && `some calls have no route to ${nodesText(graph, unrouted)}`,
    members.length > 0 &&
      `the messages among ${nodesText(graph, members)} aren't counted, so also need those nodes with \`serving(…)\`, and include that time in their \`cpu\``,
    called.length > 0 &&
      `if requests don't call ${listed(called)}, write ${listed(called.map((name) => `serving(${name}, calls: 0)`))} instead`,
  ];
  return clauses.filter(Boolean).join('; ');
}

/** "`etcd`", "`pg[0]` and `witness`" */
export function nodesText(graph: ServiceGraph, nodes: readonly number[], most: number = 5): string {
  return listed(foldNodeNames(graph, nodes), most);
}

/** "zone `a` and `etcd[2]`" */
export function failuresText(graph: ServiceGraph, { domains = [], components = [], nodes = [] }: Failures): string {
  const parts = [
    ...domains.map((domain) => `${graph.domains[domain]?.kind} \`${graph.domains[domain]?.name}\``),
    ...components.map((component) => nameOf(graph, component)),
    ...nodes.map((node) => `\`${graph.nodes[node]?.name}\``),
  ];
  return parts.length === 0 ? '' : enumerated(parts, Infinity);
}

/** "`Dns` needs `Images` to start, and `Images` needs `Dns`" */
export function cycleText(graph: ServiceGraph, cycle: readonly number[]): string {
  const direct = directNeedsOf(graph);
  const steps = cycle.map((from, at) => {
    const to = cycle[(at + 1) % cycle.length] as number;
    const isOwn = graph.components[from]?.members.some((node) => graph.nodes[node]?.component === to);
    return `${nameOf(graph, from)} needs ${from === to ? 'its own nodes' : `${isOwn ? 'its nodes ' : ''}${nameOf(graph, to)}`}${direct[from]?.includes(to) ? '' : ' to start'}`;
  });
  const shown = steps.length > 8 ? [...steps.slice(0, 6), `${counted(steps.length - 7, 'more step')} follow`, ...steps.slice(-1)] : steps;
  return shown.length === 1 ? `${shown[0]}` : `${shown.slice(0, -1).join(', ')}, and ${shown.at(-1)}`;
}
