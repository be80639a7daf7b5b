import { Work } from '../../base/work.ts';
import type { Graph } from '../../theory/graphs/graph.ts';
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
