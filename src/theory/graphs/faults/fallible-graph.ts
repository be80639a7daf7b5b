import { grown } from '../../../base/grown.ts';
import { WeakMemo } from '../../../base/memo.ts';
import { Work } from '../../../base/work.ts';
import type { Budget } from '../../../language/model/budget.ts';
import { canCut, listDuctedLinks, listLinksIn } from '../../../language/model/cut-links.ts';
import type { LinkId } from '../../../language/model/network/link-id.ts';
import { withoutLinks } from '../../../language/model/network/link-id.ts';
import type { FaultModel, Network } from '../../../language/model/system.ts';
import { complement, mark } from '../../node-marks.ts';
import { arcsOf, listMesh } from '../../paths/arcs.ts';
import { FaultFamily, type FaultSet, type FaultTopology, goneNodes } from '../../quorums/fault-sets.ts';
import { buildGraph, type Graph, graphOf } from '../graph.ts';

/**
 * A network in which only nodes fail. Each link that can fail has a node in its middle, which belongs to the link's domains, and a
 * `cut` budget is a `crash` budget for such nodes. So every search counts failed links without knowing of them.
 */
export interface FallibleGraph {
  readonly graph: Graph;
  /** The network itself, with the links of a full mesh listed. */
  readonly plain: Network;
  readonly nodeCount: number;
  /** The links of the nodes from `nodeCount` on. */
  readonly links: readonly LinkId[];
  /** By the arcs of `plain`: the node in the middle, or -1. Empty without `links`. */
  readonly middles: Int32Array;
  readonly family: FaultFamily;
}

/** What has happened to a network. */
export interface Damage {
  readonly faults: FaultSet;
  /** Besides those in failed domains. */
  readonly cut: readonly LinkId[];
}

type Divided = Pick<FallibleGraph, 'graph' | 'links' | 'middles'> & { readonly network: Network };

const known = new WeakMemo<Network, Divided & { readonly model: FaultModel }>();

/** Throws OutOfWork for a large full mesh. */
export function buildFallibleGraph(family: FaultFamily, work: Work): FallibleGraph {
  const { system, model, nodeCount } = family;
  const plain = listMesh(system.network, nodeCount, work);
  const ducted = new Set(listDuctedLinks(system, model).map(String));
  if (!model || (!model.cuts && ducted.size === 0)) {
    return { graph: graphOf(plain, nodeCount), plain, nodeCount, links: [], middles: new Int32Array(0), family };
  }
  const { cuts = [], ...others } = model;
  const tests = cuts.map(canCut);
  const canFail = (link: LinkId): boolean => tests.some((test) => test(link)) || ducted.has(`${link}`);
  const { graph, links, middles, network } = known.get(
    plain,
    () => ({ ...divideLinks(plain, nodeCount, canFail), model }),
    (earlier) => earlier.model === model,
  );
  const crashes = cuts.map((cut, at): Budget => {
    const nodes = links.flatMap((link, index) => (tests[at]!(link) ? nodeCount + index : []));
    const place = { countSpan: cut.span, targetsSpan: cut.span, countIsLiteral: false };
    return { ...cut, ...place, kind: 'crash', nodes, recovers: true, side: 'both', factor: 1 };
  });
  const findMiddle = (link: LinkId): number => middles[arcsOf(plain, nodeCount).listDirections(link)[0]!] ?? -1;
  const zones = system.zones.map(({ links: held = [], ...zone }) => {
    const added = held.map(findMiddle).filter((node) => node >= 0);
    return { ...zone, nodes: zone.nodes.concat(added.sort((a, b) => a - b)) };
  });
  const larger = new FaultFamily(
    { network, zones, nodes: { length: graph.nodeCount } },
    { ...others, budgets: [...model.budgets, ...crashes] },
  );
  return { graph, plain, nodeCount, links, middles, family: larger };
}

/** The same faults without `cut` budgets, on a network in which each link of a domain has a node. The fault sets are the same. */
export function addDuctNodes(family: FaultFamily): FaultFamily {
  const { system, model } = family;
  if (!model || listDuctedLinks(system, model).length === 0) return family;
  return buildFallibleGraph(new FaultFamily(system, { ...model, cuts: [] }), new Work()).family;
}

/** Only the ends and the hosts of the resulting network have a meaning. */
export function divideLinks(plain: Network, nodeCount: number, canFail: (link: LinkId) => boolean): Divided {
  const arcs = arcsOf(plain, nodeCount);
  const middles = new Int32Array(arcs.to.length).fill(-1);
  const links: LinkId[] = [];
  const from: number[] = [];
  const to: number[] = [];
  for (let arc = 0; arc < middles.length; arc++) {
    const link = arcs.linkOf(arc);
    if (middles[arc]! < 0 && canFail(link)) {
      for (const each of arcs.listDirections(link)) middles[each] = nodeCount + links.length;
      links.push(link);
    }
    from.push(arcs.from[arc]!);
    if (middles[arc]! >= 0) {
      to.push(middles[arc]!);
      from.push(middles[arc]!);
    }
    to.push(arcs.to[arc]!);
  }
  const count = nodeCount + links.length;
  const hosts = plain.hosts && grown(plain.hosts, count);
  const columns = { from: Int32Array.from(from), to: Int32Array.from(to), directed: new Uint8Array(to.length).fill(1) };
  const network: Network = { ...plain, ...columns, linkClass: new Int32Array(to.length), ...(hosts && { hosts }) };
  return { network, graph: { ...buildGraph(network, count), hosts }, links, middles };
}

/** Tells the cut links among the faults of a fallible graph from its crashed nodes. */
export function readDamage({ nodeCount, links }: FallibleGraph, faults: FaultSet): Damage {
  return {
    faults: { ...faults, crashed: faults.crashed.filter((node) => node < nodeCount) },
    cut: faults.crashed.filter((node) => node >= nodeCount).map((node) => links[node - nodeCount]!),
  };
}

/** The network without the cut links, and its nodes that still work. Throws OutOfWork for a large full mesh. */
export function applyDamage(
  system: FaultTopology,
  { faults, cut }: Damage,
  work: Work,
): { readonly graph: Graph; readonly live: Uint8Array } {
  const { length } = system.nodes;
  const whole = listMesh(system.network, length, work);
  const left = withoutLinks(whole, [...cut, ...listLinksIn(system, faults.outages)]);
  const graph = left === whole ? graphOf(whole, length) : { ...buildGraph(left, length), hosts: left.hosts };
  return { graph, live: complement(mark(goneNodes(system, faults), length)) };
}
