import { listDuctedLinks } from '../../language/model/cut-links.ts';
import { upperQuantile } from '../../language/model/distributions.ts';
import { findCost } from '../paths/arcs.ts';
import { buildRoutingState } from '../paths/paths.ts';
import { RouteTree } from '../paths/route-tree.ts';
import { lateShare, type RouteQuestion } from './route-delays.ts';

/** The steps of a search from every node. */
const maxSteps = 2_000_000;

/**
 * A bound on any route if only links can fail, and Infinity otherwise. After f cuts, a cheapest path of an undirected graph consists of
 * f + 1 formerly cheapest paths and f links between them (the restoration lemma of Afek et al. 2001; for weights, see Bodwin and Wang,
 * arXiv:2309.07964). A route can end with one more link, because it prefers a direct one.
 */
export function boundAfterCuts({ topology, model }: Pick<RouteQuestion, 'topology' | 'model'>): number {
  const { network, nodes, zones } = topology;
  const failing = (model?.budgets ?? []).flatMap((budget) => {
    if (!('count' in budget) || budget.count === 0) return [];
    return budget.kind === 'outage' ? budget.zones.flatMap((zone) => zones[zone]!.nodes) : budget.nodes;
  });
  const canSplit = model?.budgets.some(({ kind }) => kind === 'partition') || listDuctedLinks(topology, model).length > 0;
  const isLarge = nodes.length * network.from.length > maxSteps;
  if (isLarge || canSplit || network.directed.includes(1) || failing.some((node) => !network.hosts?.[node])) return Infinity;
  const tree = new RouteTree(buildRoutingState(network, nodes.length));
  let diameter = 0;
  for (let node = 0; node < nodes.length; node++) {
    for (const distance of tree.growTo(node).distance) if (distance < Infinity) diameter = Math.max(diameter, distance);
  }
  const costs = network.classes.map((link) => findCost(link, nodes.length));
  const delayPerCost = Math.max(...network.classes.map(({ latency }, at) => upperQuantile(latency, lateShare) / costs[at]!));
  const cuts = model?.cuts?.reduce((sum, { count }) => sum + count, 0) ?? 0;
  return (cuts + 1) * (diameter + Math.max(...costs)) * delayPerCost;
}
