import type { Payload } from '../../../compiler/program.ts';
import type { CallArguments } from './call-arguments.ts';
import type { KeyDistribution } from './key-distribution.ts';
import type { Probe, Tally } from './tally.ts';

/*
 * Finds each node's share of calls that reach only some of several peers, such as one shard. If an argument decides
 * which, the popular keys are routed one by one and weighted by their probabilities. The long tail is sampled, and is
 * spread evenly unless the sample shows that it is uneven.
 */

export interface Routing {
  readonly source: CallArguments;
  /** Makes a call. Successive turns go to different targets. */
  readonly ask: (fields: Payload, turn: number) => Probe;
  readonly targets: number;
  /** The live nodes of each role. */
  readonly peers: readonly (readonly number[])[];
  /** The number of calls that the work limit allows. */
  readonly size: number;
}

/** An estimate decides nothing within this relative distance of a limit. */
export const estimateMargin = 0.1;

/** With fewer calls, nothing can be learned about keys. */
const minSize = 8;
/** The number of calls after which a route that hasn't changed is taken to be fixed. */
const maxTrials = 16;

/**
 * Returns calls that are weighted by their probabilities.
 * @param first the calls that were made so far.
 */
export function route(routing: Routing, first: readonly Probe[]): readonly Probe[] {
  const { source, peers, size, targets } = routing;
  if (!first.some(({ tally }) => peers.some((nodes) => isSelective(tally, nodes)))) return first;
  if (size < minSize) return spreadTail(first, peers, null);
  const same = source.next();
  if (varies(routing, () => same)) {
    const probes = sample(routing, size, 1, () => source.drawn());
    const takesTurns = !probes.some(({ tally }) => tally.drew);
    return spreadTail(probes, peers, takesTurns ? targets : null);
  }
  const name = source.varying.find((each) => varies(routing, (trial) => source.varied(each, trial)));
  if (name === undefined) return sample(routing, first.length, 1, () => source.drawn());
  const keys = source.keysOf(name);
  const head = keys === null ? [] : popularKeys(routing, name, keys);
  if (keys !== null && keys.count <= size) return head;
  const covered = head.reduce((sum, { tally }) => sum + tally.weight, 0);
  const tail = sample(routing, Math.max(size / 2, size - head.length), 1 - covered, (from, width) =>
    source.drawn(name, keys?.quantile(covered + (1 - covered) * (from + width * source.random.nextFloat()))),
  );
  return [...head, ...spreadTail(tail, peers, null, keys?.count)];
}

function isSelective({ arrivals, called }: Tally, nodes: readonly number[]): boolean {
  const others = nodes.filter((node) => node !== called);
  return others.some((node) => arrivals[node] === 0) && others.some((node) => arrivals[node] !== 0);
}

/** Whether calls to one target take different routes. A call that reaches nobody, such as a cache hit, has none. */
function varies({ ask, size }: Routing, fieldsOf: (trial: number) => Payload): boolean {
  const routes = new Set<string>();
  for (let trial = 0; trial < Math.min(maxTrials, size / 2) && routes.size < 2; trial++) {
    const reached = ask(fieldsOf(trial), 0).tally.arrivals.flatMap((count, node) => (count > 0 ? node : []));
    if (reached.length > 0) routes.add(reached.join());
  }
  return routes.size > 1;
}

/** Routes all keys if they are few, and otherwise the most popular ones. A hot key is sent to several targets. */
function popularKeys({ source, ask, size, targets }: Routing, name: string, keys: KeyDistribution): Probe[] {
  const probes: Probe[] = [];
  for (let key = keys.first; key < keys.first + keys.count; key++) {
    const probability = keys.probability({ first: key, count: 1 });
    if (keys.count > size && (probes.length >= size / 2 || probability * size < 0.25)) break;
    const repeats = Math.max(1, Math.min(targets, Math.ceil((probability * size) / 2)));
    for (let i = 0; i < repeats; i++) probes.push(weighted(ask(source.drawn(name, key), probes.length), probability / repeats));
  }
  return probes;
}

/** Makes about `size` calls that together have the probability `weight`. Each stands for an equal slice of 0..1. */
function sample({ ask }: Routing, size: number, weight: number, fieldsOf: (from: number, width: number) => Payload): Probe[] {
  const count = Math.ceil(size);
  return Array.from({ length: count }, (_, i) => weighted(ask(fieldsOf(i / count, 1 / count), i), weight / count));
}

function weighted(probe: Probe, weight: number): Probe {
  probe.tally.weight = Math.max(Number.EPSILON, weight);
  return probe;
}

/**
 * Spreads the arrivals over each set of peers whose counts differ only by chance, and sets the margin of error.
 * @param turns if the targets take turns among the peers, the number of targets.
 * @param keys the number of keys. The fewer each peer gets, the more their shares differ.
 */
function spreadTail(
  probes: readonly Probe[],
  peers: Routing['peers'],
  turns: number | null,
  keys = Number.POSITIVE_INFINITY,
): readonly Probe[] {
  const tallies = probes.map(({ tally }) => tally);
  let margin = turns === null ? estimateMargin : 0;
  for (const nodes of peers) {
    const counts = countsAt(tallies, nodes);
    const most = counts.reduce((largest, { seen }) => Math.max(largest, seen), 0);
    if (most === 0) continue;
    const isEven = turns === null ? deviation(counts) <= 4 : counts.every(({ seen, expected }) => Math.abs(seen - expected) < turns);
    if (isEven) for (const tally of tallies) tally.spreadOver(nodes.filter((node) => node !== tally.called));
    const sampling = turns === null ? 2 / Math.sqrt(most) : turns / most;
    margin = Math.max(margin, isEven ? 2 * Math.sqrt(nodes.length / keys) : sampling);
    // If the counts are suspicious, the busiest peer may really get as much as it did here.
    if (isEven && turns === null && deviation(counts) > 2)
      margin = Math.max(margin, ...counts.map(({ seen, expected }) => seen / expected - 1));
  }
  for (const tally of tallies) tally.margin = margin;
  return probes;
}

interface Count {
  /** The number of calls that reached a node, and the number that would under an even spread. */
  readonly seen: number;
  readonly expected: number;
}

function countsAt(tallies: readonly Tally[], nodes: readonly number[]): Count[] {
  const counts = nodes.map((node) => ({ node, seen: 0, expected: 0 }));
  for (const { arrivals, called } of tallies) {
    const others = counts.filter(({ node }) => node !== called);
    const reached = others.filter(({ node }) => arrivals[node] !== 0);
    for (const count of reached) count.seen += 1;
    for (const count of others) count.expected += reached.length / others.length;
  }
  return counts.filter(({ expected }) => expected > 0);
}

/** By how many standard deviations Pearson's chi-squared statistic exceeds its mean. */
function deviation(counts: readonly Count[]): number {
  const freedom = counts.length - 1;
  const statistic = counts.reduce((sum, { seen, expected }) => sum + ((seen - expected) * (seen - expected)) / expected, 0);
  return freedom === 0 ? 0 : (statistic - freedom) / Math.sqrt(2 * freedom);
}
