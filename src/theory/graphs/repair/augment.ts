import { OutOfWork, type Work } from '../../../base/work.ts';
import { endsOf } from '../../../language/model/network/link-id.ts';
import type { Network } from '../../../language/model/system.ts';
import { complement, mark } from '../../node-marks.ts';
import { listSides } from '../../paths/sides.ts';
import { FaultFamily, unresponsive } from '../../quorums/fault-sets.ts';
import { areConnected } from '../articulation.ts';
import type { Link } from '../edge-connectivity.ts';
import { applyDamage, buildFallibleGraph } from '../faults/fallible-graph.ts';
import { findFigure } from '../faults/figures.ts';
import { type Graph, graphOf, reach, traversalCost } from '../graph.ts';
import { type Augmentation, type CoverTask, coverSplits, type Demand, maxExactNodes } from './link-cover.ts';
import { augmentAgainstOne } from './single-faults.ts';

/**
 * New links with which no allowed faults split the members. The links of the network must be listed and two-way, and no fault random.
 * Null if no links help. Throws OutOfWork.
 */
export function augment(
  family: FaultFamily,
  members: readonly number[],
  aim: Pick<CoverTask, 'lengthOf' | 'minimize' | 'allows'>,
  work: Work,
): Augmentation | null {
  const graph = graphOf(family.system.network, family.nodeCount);
  const isWhole = areConnected(graph, members);
  const isFaultless = countFaults(family) === 0;
  const isDirect = aim.minimize === 'links' && !graph.hosts && (isWhole || isFaultless || graph.nodeCount > maxExactNodes);
  const links = isDirect && countFaults(family) <= 1 ? augmentDirectly(family, members, work) : null;
  const isNew = links?.every(([from, to]) => !graph.out[from]!.includes(to) && aim.allows?.([from, to]) !== false);
  if (links && isNew && (isWhole || isFaultless)) return { links, isOptimal: true };
  // The links that chain the parts can be cut too.
  const rest = links && isNew ? augment(withAdded(family, links), members, aim, work) : null;
  if (links && rest) return { links: [...links, ...rest.links], isOptimal: false };
  const known = graph.nodeCount <= maxExactNodes && !family.system.network.copy ? demandNeighbors(family, graph, members) : [];
  return coverSplits({ ...aim, graph, known, findDemands: (added) => findDemands(withAdded(family, added), members, added, work) }, work);
}

/** How many nodes and links can fail together, at most. */
function countFaults(family: FaultFamily): number {
  if (family.outageBudgets.length > 0) return Infinity;
  const cuts = (family.model?.cuts ?? []).reduce((sum, { count }) => sum + count, 0);
  return family.newSelection(unresponsive).budgets.reduce((sum, { capacity }) => sum + capacity, cuts);
}

function augmentDirectly(family: FaultFamily, members: readonly number[], work: Work): Link[] {
  const fallible = buildFallibleGraph(family, work);
  const selection = fallible.family.newSelection(unresponsive);
  return augmentAgainstOne(fallible.graph, members, (node) => selection.canFail(node));
}

function withAdded({ system, model }: FaultFamily, links: readonly Link[]): FaultFamily {
  return new FaultFamily({ ...system, network: withLinks(system.network, links) }, model);
}

/** The network with additional links of the first link class. It is valid for questions about connectivity, but not latency. */
export function withLinks(network: Network, links: readonly Link[]): Network {
  const none = links.map(() => 0);
  return {
    ...network,
    from: new Int32Array([...network.from, ...links.map(([from]) => from)]),
    to: new Int32Array([...network.to, ...links.map(([, to]) => to)]),
    directed: new Uint8Array([...network.directed, ...none]),
    linkClass: new Int32Array([...network.linkClass, ...none]),
    ...(network.copy && { copy: new Int32Array([...network.copy, ...none]) }),
  };
}

/** A member needs more neighbors than faults can take from it. Splits would show that only for one set of neighbors at a time. */
function demandNeighbors(family: FaultFamily, graph: Graph, members: readonly number[]): Demand[] {
  const { model, nodeCount } = family;
  const coversAll = ({ nodes }: { readonly nodes: readonly number[] }): boolean => nodes.length === nodeCount;
  const budgets = family.hasCases(unresponsive) ? [] : family.newSelection(unresponsive).budgets.filter(coversAll);
  const failed = budgets.reduce((sum, { capacity }) => sum + capacity, 0);
  const cut = (model?.cuts ?? []).filter(coversAll).reduce((sum, { count }) => sum + count, 0);
  const least = Math.min(failed, members.length - 2) + cut + 1;
  return members.flatMap((member) => {
    const inside = mark([member], nodeCount);
    const count = least - graph.out[member]!.length;
    return count > 0 ? [{ inside, outside: complement(inside), count, useless: [] }] : [];
  });
}

const maxDemandsPerSplit = 8;

function findDemands(family: FaultFamily, members: readonly number[], added: readonly Link[], work: Work): Demand[] {
  const { system, model, nodeCount } = family;
  work.spend(5_000 + 30 * traversalCost(graphOf(system.network, nodeCount)));
  const split = findFigure({ figure: 'stays_connected', family, members, seed: 0 }, work);
  if (split.bound === 0) return [];
  if (split.value === 0) throw new OutOfWork('the search hit its work limit');
  const { graph, live } = applyDamage(system, split, work);
  const sides = listSides(graph, live, members).sort((a, b) => a.length - b.length);
  const isAdded = ([from, to]: Link): boolean => added.some((link) => link.includes(from) && link.includes(to));
  const unlimited = model?.cuts?.every(({ nodes }) => nodes.length === nodeCount) ? model.cuts : null;
  return sides.slice(0, sides.length === 2 ? 1 : maxDemandsPerSplit).map((side) => {
    const { inside, outside } = findGap(graph, live, side, sides.findLast((other) => other !== side)!);
    if (!unlimited) return { inside, outside, count: 1, useless: split.cut.map(endsOf).filter(isAdded) };
    // If any link can be cut, more of them must cross than the budgets allow.
    const old = split.cut
      .map(endsOf)
      .filter((link) => !isAdded(link) && link.some((node) => inside[node]) && link.some((node) => outside[node]));
    return { inside, outside, count: unlimited.reduce((sum, { count }) => sum + count, 1) - old.length, useless: [] };
  });
}

/** For a node of `side` that doesn't reach one of `other`: any path between them needs a new link from `inside` to `outside`. */
export function findGap(
  graph: Graph,
  live: Uint8Array,
  side: readonly number[],
  other: readonly number[],
): Pick<Demand, 'inside' | 'outside'> {
  const own = new Set(side);
  const target = other.find((node) => !own.has(node))!;
  const reaching = reach(graph, target, live, 'in').seen;
  const source = side.find((node) => !reaching[node]) ?? side[0]!;
  const { seen } = reach(graph, source, live);
  const usable = live.map((isLive, node) => (graph.hosts?.[node] && node !== source && node !== target ? 0 : isLive));
  return { inside: usable.map((is, node) => is & seen[node]!), outside: usable.map((is, node) => is & ~seen[node]!) };
}
