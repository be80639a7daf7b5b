import { getOrInsert } from '../../base/get-or-insert.ts';
import { networkOf } from '../../language/model/network/carriers.ts';
import type { Network, System } from '../../language/model/system.ts';
import { type Condition, componentAt, componentsIn, leavesOf, type ServiceGraph } from '../services/graph.ts';
import { linesOf, nodesOfGroup, standbysOf, withoutGuards } from '../services/stores.ts';
import { hubsByNode } from '../services/stranded.ts';
import { findFront } from '../services/support.ts';
import { poolsBehind } from '../services/traffic/pools.ts';
import { deploymentAt } from './service-graph.ts';

/** Each of some nodes may call each of some others. While all these pairs have routes, no need depends on the network. */
export interface Conversation {
  /** The one that needs these calls. */
  readonly component: number;
  readonly from: readonly number[];
  readonly to: readonly number[];
  /** Its hosts are the nodes that don't carry these calls. */
  readonly network: Network;
}

/** Who calls whom for the needs of some components, including their standbys, restarts and leaders. */
export function listConversations(system: System, whole: ServiceGraph, components: readonly number[]): Conversation[] {
  const graph = withoutGuards(whole);
  const entrances = new Entrances(graph);
  const { network } = system;
  // The items that a restart or a leader waits for must also reach each other.
  const awaited = components.map((component): Conversation => {
    const { needs, prefers } = componentAt(graph, component);
    const items = entrances.listFor(linesOf(graph, component).filter((line) => !needs.includes(line) && !prefers.includes(line)));
    return { component, from: items, to: items, network };
  });
  const needed = components.flatMap((component): Conversation[] => {
    const own = listOwnNodes(graph, component);
    const lines = linesOf(graph, component);
    const called = entrances.listFor(lines);
    const deployment = deploymentAt(system, component);
    if (!deployment && own.length > 0) return [{ component, from: own, to: called, network }];
    // Nothing says who calls, so each line must reach the later ones.
    if (!deployment)
      return lines.map((line, at) => ({ component, from: entrances.listFor([line]), to: entrances.listFor(lines.slice(at + 1)), network }));
    const { members } = deployment;
    const hubs = members.filter((node) => !own.includes(node));
    return [
      { component, from: own, to: hubs.length > 0 ? hubs : own, network: networkOf(system, deployment) },
      { component, from: own, to: called.filter((node) => !members.includes(node)), network },
    ];
  });
  return [...needed, ...awaited];
}

/** The calls that requests to some components make, the clients' among them. */
export function listRequestPairs(system: System, whole: ServiceGraph, components: readonly number[]): Conversation[] {
  const graph = withoutGuards(whole);
  const entrances = new Entrances(graph);
  const { network } = system;
  const pools = components.flatMap((component) => poolsBehind(graph, component));
  const serving = new Set(pools.flatMap(({ pool, of }) => [...pool.nodes, ...entrances.listFor(of.slice(0, 1))]));
  const listServing = (lines: readonly Condition[]): number[] => entrances.listFor(lines).filter((node) => serving.has(node));
  const sources = whole.traffic?.sources.filter(({ component }) => components.includes(component)) ?? [];
  const clients = [...new Set(sources.flatMap((source) => source.clients))];
  // Unless the first need of each service has its own nodes, any nodes may be the ones that call.
  if (components.some((component) => !beginsWithFront(graph, component)))
    return [{ component: -1, from: [...clients, ...serving], to: [...serving], network }];
  return [
    ...sources.map(({ component, clients: from }) => ({ component, from, to: listServing([{ kind: 'component', component }]), network })),
    ...components.map((component): Conversation => {
      const { kind, needs, prefers } = componentAt(graph, component);
      const own = listOwnNodes(graph, component).filter((node) => serving.has(node));
      const called = listServing([...needs.slice(Number(kind === 'service')), ...prefers]);
      return { component, from: own, to: kind === 'deployment' ? called.filter((node) => !own.includes(node)) : called, network };
    }),
  ];
}

function beginsWithFront(graph: ServiceGraph, component: number): boolean {
  const { kind, needs } = componentAt(graph, component);
  if (kind !== 'service') return true;
  const { nodes, components } = leavesOf(needs.slice(0, 1));
  return nodes.length > 0 && components.length === 0 && standbysOf(graph, graph.nodes[nodes[0]!]!.component).length === 0;
}

/** The nodes from which the needs of a component are judged. The hubs of a quorum only answer its other nodes. */
function listOwnNodes(graph: ServiceGraph, component: number): readonly number[] {
  const { kind, needs, members } = componentAt(graph, component);
  if (kind === 'group') return nodesOfGroup(graph, component);
  if (kind !== 'service') {
    const hubs = new Set(members.flatMap((node) => hubsByNode(graph).get(node) ?? []));
    return members.filter((node) => !hubs.has(node));
  }
  const front = findFront(needs);
  return front ? leavesOf([front]).nodes : [];
}

/** The nodes at which a call arrives first. */
class Entrances {
  private readonly known = new Map<number, readonly number[]>();

  constructor(private readonly graph: ServiceGraph) {}

  listFor(lines: readonly Condition[]): number[] {
    const { graph } = this;
    const { nodes, components } = leavesOf(lines);
    const standbys = new Set(componentsIn(graph, lines).flatMap((each) => standbysOf(graph, each)));
    for (const each of standbys) for (const next of standbysOf(graph, each)) standbys.add(next);
    return [...new Set([...nodes, ...[...components, ...standbys].flatMap((each) => this.of(each))])];
  }

  private of(component: number): readonly number[] {
    return getOrInsert(this.known, component, () => {
      // A cycle leads back here.
      this.known.set(component, []);
      const { kind, needs } = componentAt(this.graph, component);
      if (kind !== 'service') return listOwnNodes(this.graph, component);
      const front = findFront(needs);
      return this.listFor(front ? [front] : linesOf(this.graph, component));
    });
  }
}
