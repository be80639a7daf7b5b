import type { Work } from '../../base/work.ts';
import { endsOf } from '../../language/model/network/link-id.ts';
import type { Network } from '../../language/model/system.ts';
import { arcsOf, listMesh } from '../paths/arcs.ts';
import { dropIdleHosts } from '../paths/sides.ts';
import { type Articulation, articulation } from './articulation.ts';
import { removableCut, sidesOf } from './connectivity.ts';
import { type EdgeConnectivity, edgeConnectivity } from './edge-connectivity.ts';
import { divideLinks } from './faults/fallible-graph.ts';
import { graphOf } from './graph.ts';

/* The cuts of a network. Unlike those of its `Graph`, they count each parallel link. Both functions throw OutOfWork. */

export function findSinglePoints(network: Network, nodeCount: number, members: readonly number[], work: Work): Articulation {
  const { points, bridges } = articulation(graphOf(network, nodeCount), members, work);
  const isSingle = (from: number, to: number): boolean => !network.copy || arcsOf(network, nodeCount).listBetween(from, to).length === 1;
  return { points, bridges: bridges.filter(([a, b]) => isSingle(a, b) || isSingle(b, a)) };
}

export function findSmallestCut(whole: Network, nodeCount: number, members: readonly number[], work: Work): EdgeConnectivity {
  const network = whole.hosts ? listMesh(whole, nodeCount, work) : whole;
  const simple = dropIdleHosts(graphOf(network, nodeCount), members);
  if (members.length < 2 || !(network.copy || simple.hosts)) return edgeConnectivity(simple, members, work);
  const { graph, links } = divideLinks(network, nodeCount, () => true);
  const isLink = new Uint8Array(graph.nodeCount).fill(1, nodeCount);
  let best = members.map((node) => graph.out[node]!).reduce((least, own) => (own.length < least.length ? own : least));
  for (let cut: readonly number[] | null = best; cut; cut = removableCut(graph, members, best.length, isLink, work)) best = cut;
  return { value: best.length, cut: best.map((node) => endsOf(links[node - nodeCount]!)), sides: sidesOf(graph, members, best) };
}
