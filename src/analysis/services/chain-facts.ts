import { foldNames } from '../../base/copy-names.ts';
import type { Fact } from '../../findings/explanation/explanation.ts';
import type { DownState } from '../../findings/explanation/service-facts.ts';
import { componentAt, isMet, leavesOf, type ServiceGraph } from './graph.ts';
import type { Link, Reason } from './what-if.ts';

/**
 * Why the first component of a chain is down.
 * @param state that of the component or single node in which the chain ends.
 */
export function explainChain(graph: ServiceGraph, chain: readonly Link[], state: DownState = 'down'): Fact[] {
  const last = chain.at(-1);
  if (last === undefined) return [];
  const { name, members } = componentAt(graph, last.component);
  const { reason } = last;
  if (reason.kind !== 'nodes')
    return [...explainNeeds(graph, chain), { kind: 'down', names: [name], state, nodes: listNodeNames(graph, members) }];
  if (reason.total === 0 && !reason.load) return [...explainNeeds(graph, chain), { kind: 'unsatisfiable', name }];
  const isOwn = `${reason.nodes.toSorted((a, b) => a - b)}` === `${members}`;
  const names = isOwn ? [name] : foldNodeNames(graph, reason.nodes);
  const isOfPair = needsBothMembers(graph, last.component) && reason.nodes.every((node) => members.includes(node));
  const needed = isOfPair ? listNodeNames(graph, members) : names;
  return [
    ...explainNeeds(graph, chain, isOwn ? [] : needed),
    ...explainShift(graph, reason, names),
    explainShortfall(graph, reason, names, state),
  ];
}

/** Whether a deployment has two members, and can spare neither. */
export function needsBothMembers(graph: ServiceGraph, component: number): boolean {
  const { kind, members, needs } = componentAt(graph, component);
  const isUp = (): boolean => true;
  const isNeeded = (member: number): boolean => needs.some((need) => !isMet(need, (node) => node !== member, isUp));
  return kind === 'deployment' && members.length === 2 && members.every(isNeeded);
}

/** How the first component of a chain depends on the last, and through that on `beyond`. */
export function explainNeeds(graph: ServiceGraph, chain: readonly Link[], beyond: readonly string[] = []): Fact[] {
  const path = chain.map(({ component }) => componentAt(graph, component).name);
  const choice = chain.findIndex(({ reason }) => reason.kind === 'needs' && reason.among !== null);
  const { reason } = chain[choice] ?? {};
  const [name, example] = path.slice(choice);
  if (reason?.kind !== 'needs' || !reason.among || name === undefined || example === undefined) return explainPath(path, beyond);
  return [
    ...explainPath(path.slice(0, choice + 1), []),
    { kind: 'alternatives', name, example, ...reason.among },
    ...explainPath(path.slice(choice + 1), beyond),
  ];
}

function explainPath(path: readonly string[], beyond: readonly string[]): Fact[] {
  const chain = beyond.length > 0 ? path : path.slice(0, -1);
  return chain.length === 0 ? [] : [{ kind: 'needs', chain, names: beyond.length > 0 ? beyond : path.slice(-1) }];
}

function explainShift(graph: ServiceGraph, { load }: Reason & { readonly kind: 'nodes' }, to: readonly string[]): Fact[] {
  if (!load?.shift || load.capacity === 0) return [];
  const { nodes, components } = leavesOf(load.shift.lost);
  const names = [...foldNodeNames(graph, nodes), ...components.map((component) => componentAt(graph, component).name)];
  return [{ kind: 'shifted-load', names, to, rate: load.shift.rate }];
}

function explainShortfall(
  graph: ServiceGraph,
  reason: Reason & { readonly kind: 'nodes' },
  names: readonly string[],
  state: DownState,
): Fact {
  const { left, total, needed, load, isWeighted } = reason;
  const nodes = listNodeNames(graph, reason.nodes);
  if (load?.capacity === 0 && nodes.length > 0) return { kind: 'down', names, state, nodes };
  if (load) {
    const { rate, shift: _, ...rest } = load;
    return { kind: 'overload', names, offered: rate, ...rest, nodes };
  }
  if (nodes.length === 1 && needed <= total) return { kind: 'down', names, state, nodes };
  return {
    kind: 'too-few',
    names,
    left,
    total,
    needed,
    unit: isWeighted && total !== nodes.length ? 'weight' : 'nodes',
    nodes,
    ...(isWeighted && graph.weightName && { weightName: graph.weightName }),
    ...(state === 'faulty' && { areFaulty: true }),
  };
}

export function listNodeNames(graph: ServiceGraph, nodes: readonly number[]): string[] {
  return nodes.map((node) => graph.nodes[node]?.name ?? '');
}

/** The names of nodes, with that of a group in place of all of its nodes. */
export function foldNodeNames(graph: ServiceGraph, nodes: readonly number[]): string[] {
  const names = [...Map.groupBy(nodes, (node) => graph.nodes[node]?.group ?? '')].flatMap(([group, own]) =>
    graph.nodes.filter((node) => node.group === group).length === own.length ? group : listNodeNames(graph, own),
  );
  return [...foldNames(graph.partCopies, names)];
}
