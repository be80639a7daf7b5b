import { Work } from '../../base/work.ts';
import { type Graph, graphWith } from '../../theory/graphs/graph.ts';
import { complement, mark } from '../../theory/node-marks.ts';
import { componentAt, type ServiceGraph } from './graph.ts';
import { Support } from './support.ts';

/** A network at one moment. */
export interface Reach {
  /** Its `hosts` are all nodes but the routers. */
  readonly links: Graph;
  /** The hosts that don't even pass on the calls of their own services and deployments. */
  readonly idle: Graph['hosts'];
  readonly live: Uint8Array;
}

/** From a test of which two live nodes reach each other, directly or through routers. */
export function connectPairs(
  nodeCount: number,
  live: readonly number[],
  isMutual: (a: number, b: number) => boolean,
  forwarders: ReadonlySet<number>,
): Reach {
  const marks = mark(live, nodeCount);
  const nodes = [...marks.keys()];
  const links = graphWith(nodes.map((a) => nodes.filter((b) => marks[a] && marks[b] && isMutual(a, b))));
  return { links: { ...links, hosts: mark(nodes, nodeCount) }, idle: complement(mark([...forwarders], nodeCount)), live: marks };
}

/** What works if every node reaches every other. */
interface Connected {
  isUp(component: number): boolean;
  isNodeUp(node: number): boolean;
}

/** The nodes that have needs of their own. */
export function listDependentNodes(graph: ServiceGraph): number[] {
  return graph.nodes.flatMap(({ component }, node) => (component >= 0 && componentAt(graph, component).needs.length > 0 ? node : []));
}

/** The nodes that don't work only because they can't reach what they need. */
export function listStranded(graph: ServiceGraph, { links, idle, live }: Reach, connected: Connected): number[] {
  const hosts = { withinService: idle, withinFront: idle, findHosts: (): Graph['hosts'] => idle };
  const support = new Support({ graph, links, ...hosts, work: new Work(Infinity), isIntact: connected.isUp, isWhole: () => false }, live);
  return listDependentNodes(graph).filter((node) => connected.isNodeUp(node) && support.solve(() => support.works(node)) === null);
}
