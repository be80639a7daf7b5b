import { ifDecided, type Work } from '../../../base/work.ts';
import { marked } from '../../node-marks.ts';
import type { Link } from '../edge-connectivity.ts';
import type { Graph } from '../graph.ts';
import { findCheapestCover } from './cheapest-cover.ts';

/*
 * The cheapest new links against any faults, by constraint generation. Each split that is found demands links across it. The cheapest
 * links that meet all demands so far are a lower bound, and completing them greedily finds both a solution and further demands.
 */

/** Faults separate the nodes `inside` from the working nodes `outside`, unless `count` new links join them. */
export interface Demand {
  readonly inside: Uint8Array;
  readonly outside: Uint8Array;
  readonly count: number;
  /** New links that don't count, because the faults cut them. */
  readonly useless: readonly Link[];
}

export interface CoverTask {
  readonly graph: Graph;
  /** The demands that need no search. */
  readonly known: readonly Demand[];
  /** What the network still lacks with these links, the smallest side first. Empty if it survives. Throws OutOfWork. */
  readonly findDemands: (added: readonly Link[]) => readonly Demand[];
  readonly lengthOf: (link: Link) => number;
  /** Absent if any link may be added. */
  readonly allows?: ((link: Link) => boolean) | undefined;
  readonly minimize: 'links' | 'length';
}

export interface Augmentation {
  readonly links: readonly Link[];
  readonly isOptimal: boolean;
}

/** An integer program has a variable for each pair of nodes. */
export const maxExactNodes: number = 120;

/** Once some links work, nobody should wait long for better ones. */
const maxImprovingWork = 10_000_000;

/** Null if no links help. Throws OutOfWork if it has no solution yet. */
export function coverSplits(task: CoverTask, work: Work): Augmentation | null {
  const demands: Demand[] = [...task.known];
  const costOf = (links: readonly Link[]): number => links.reduce((sum, link) => sum + priceOf(task, link), 0);
  let best = completeGreedily(task, [], demands, work);
  const end = work.spent + maxImprovingWork;
  while (best && task.graph.nodeCount <= maxExactNodes && work.spent < end) {
    const below = costOf(best);
    const least = ifDecided(() => work.attempt(end - work.spent, (own) => solveDemands(task, demands, below, own)));
    if (least === 'none') return { links: best, isOptimal: true };
    const next = least && ifDecided(() => completeGreedily(task, least, demands, work));
    if (!next) break;
    if (costOf(next) < costOf(best)) best = next;
  }
  return best && { links: best, isOptimal: false };
}

function priceOf({ minimize, lengthOf }: CoverTask, link: Link): number {
  return minimize === 'links' ? 1 : lengthOf(link);
}

/** Adds the demands that it meets on the way to `demands`. */
function completeGreedily(task: CoverTask, start: readonly Link[], demands: Demand[], work: Work): Link[] | null {
  const links = [...start];
  for (let open = task.findDemands(links); open.length > 0; open = task.findDemands(links)) {
    work.spend(task.graph.nodeCount);
    demands.push(...open);
    const link = chooseLink(task, marked(open[0]!.inside), marked(open[0]!.outside), links);
    if (!link) return null;
    links.push(link);
  }
  return links;
}

/** A new link between two sets. Nodes with few neighbors probably need one anyway, and of those the nearest is best. */
export function chooseLink(
  { graph, lengthOf, allows }: Pick<CoverTask, 'graph' | 'lengthOf' | 'allows'>,
  inside: readonly number[],
  outside: readonly number[],
  added: readonly Link[],
): Link | null {
  const degrees = graph.out.map(({ length }) => length);
  for (const node of added.flat()) degrees[node]!++;
  for (const from of inside.toSorted((a, b) => degrees[a]! - degrees[b]!)) {
    const linked = new Set([...graph.out[from]!, ...added.filter((link) => link.includes(from)).flat()]);
    const free = outside.filter((node) => !linked.has(node) && allows?.([from, node]) !== false);
    const isBetter = (a: number, b: number): boolean => (degrees[a]! - degrees[b]! || lengthOf([from, a]) - lengthOf([from, b])) < 0;
    if (free.length > 0) return [from, free.reduce((best, node) => (isBetter(node, best) ? node : best))];
  }
  return null;
}

function meets({ inside, outside, useless }: Demand, [from, to]: Link): boolean {
  const crosses = (inside[from] && outside[to]) || (inside[to] && outside[from]);
  return Boolean(crosses) && !useless.some((link) => link.includes(from) && link.includes(to));
}

/** The new links that meet some demands, with their indices. Of those that meet the same ones, only the shortest can be needed. */
function listColumns(
  { graph, lengthOf, allows }: CoverTask,
  demands: readonly Demand[],
): { readonly link: Link; readonly rows: number[] }[] {
  const nodes = [...graph.out.keys()];
  const pairs = nodes.flatMap((from) => nodes.slice(from + 1).map((to): Link => [from, to]));
  const columns = pairs
    .filter(([from, to]) => !graph.out[from]!.includes(to) && allows?.([from, to]) !== false)
    .map((link) => ({ link, length: lengthOf(link), rows: [...demands.keys()].filter((row) => meets(demands[row]!, link)) }))
    .sort((a, b) => a.length - b.length || 0);
  const alike = [...Map.groupBy(columns, ({ rows }) => rows.join()).values()];
  return alike.flatMap((same) => same.slice(0, Math.max(0, ...same[0]!.rows.map((row) => demands[row]!.count))));
}

/** The cheapest links that meet the demands, `none` if they cost no less than `below`, or null if the solver gives up. */
function solveDemands(task: CoverTask, demands: readonly Demand[], below: number, work: Work): Link[] | 'none' | null {
  work.spend(task.graph.nodeCount ** 2 * (demands.length + 10));
  const columns = listColumns(task, demands).map(({ link, rows }) => ({ link, rows, cost: priceOf(task, link) }));
  const counts = demands.map(({ count }) => count);
  const chosen = findCheapestCover({ counts, columns, margin: task.minimize === 'links' ? 1 : 0.01 }, below, work);
  return Array.isArray(chosen) ? chosen.map((at) => columns[at]!.link) : chosen;
}
