import type { Whereabouts } from '../../findings/explanation/explanation.ts';
import type { System } from '../../language/model/system.ts';
import { type PathFaults, Paths } from '../../theory/paths/paths.ts';

/** The links of the route between a pair of nodes, for a picture. */
export function traceRoute({ network, nodes }: System, [from, to]: readonly number[], faults: PathFaults): Whereabouts['links'] {
  if (network.complete || from === undefined || to === undefined) return undefined;
  return new Paths(network, nodes.length, faults).findRoute(from, to)?.map((hop) => [nodes[hop.from]!.name, nodes[hop.to]!.name]);
}
