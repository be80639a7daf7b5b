import { getOrInsert } from '../../../base/get-or-insert.ts';
import { Memo, WeakMemo } from '../../../base/memo.ts';
import { mean, median } from '../../../language/model/distributions.ts';
import { type Access, accessOf } from '../../../language/model/network/access.ts';
import { messageNetworkOf } from '../../../language/model/network/carriers.ts';
import type { LinkAttributes, Network, System } from '../../../language/model/system.ts';
import { type Hop, Paths } from '../../../theory/paths/paths.ts';
import { routesFingerprint } from '../links.ts';
import { lineAt, lineNumber } from './lines.ts';

/** The tables of larger networks take too much memory to keep. */
const maxCachedNodes = 64;

const tablesOfSystems = new WeakMemo<System, Memo<PathTable>>();
/** Holds about a dozen path tables, which are reused because most edits don't change the network. */
const smallTables = new Memo<PathTable>(360);

/** The paths in a system while some nodes are down. */
export function pathTableOf(system: System, down: readonly number[]): PathTable {
  return tablesOfSystems
    .get(system, () => new Memo())
    .get(down.join(), () => {
      const { network, nodes, timing } = system;
      const delays = network.classes.map((attributes) => Math.min(timing.delay ?? Number.POSITIVE_INFINITY, typical(attributes)));
      const access = accessOf(system);
      const carried = system.deployments.filter((each) => !network.complete && messageNetworkOf(system, each) !== network);
      const layers = [network, ...carried.map((each) => messageNetworkOf(system, each))];
      const owners = carried.map(({ index }) => index);
      const content = `${nodes.length}|${down}|${owners}${linksContent(layers, delays, access)}`;
      const make = (): PathTable => new PathTable(content, layers, owners, delays, down, access);
      return nodes.length > maxCachedNodes ? make() : smallTables.get(content, make);
    });
}

export interface Way {
  /** The mean one-way delay in ns, or Infinity if there is no route. */
  readonly delay: number;
  /** Where a message queues, in order: the number of a line and its bits per second. */
  readonly queues: readonly { readonly line: number; readonly bandwidth: number }[];
  /** See `PathTable.lines`. */
  readonly lines: readonly number[];
}

const none: readonly never[] = [];

/** What the routes of messages cost under mean latencies. */
export class PathTable {
  readonly nodeCount: number;
  private readonly network: Network;
  private readonly hasBandwidths: boolean;
  private readonly paths: Paths[] = [];
  private readonly descriptions = new Map<string, string>();

  constructor(
    /** A cache key: equal keys mean equal paths. */
    readonly content: string,
    /** The network of calls, followed by that of each deployment in `owners`, whose messages have other carriers. */
    readonly layers: readonly Network[],
    private readonly owners: readonly number[],
    /** By class of links, ns. */
    private readonly delays: readonly number[],
    private readonly down: readonly number[],
    private readonly access: Access,
  ) {
    this.network = layers[0]!;
    this.nodeCount = access.uplink.length;
    this.hasBandwidths = access.isLimited || this.network.classes.some(({ bandwidth }) => bandwidth !== null);
  }

  /** All that calls and the messages of one layer between some nodes cost, as text. */
  describeAmong(nodes: readonly number[], layer: number): string {
    const describeWay = (from: number, to: number, on: number): string => {
      const { delay, queues, lines } = this.findWay(from, to, on);
      return `${delay} ${queues.map(({ line, bandwidth }) => [line, bandwidth])} ${lines.map((line) => [line, this.bandwidth(line)])}`;
    };
    const describePair = (from: number, to: number): string =>
      `${this.areLinked(from, to)} ${[...new Set([0, layer])].map((on) => describeWay(from, to, on))}`;
    return getOrInsert(
      this.descriptions,
      `${layer} ${nodes}`,
      () => `${layer} ${nodes.map((from) => nodes.map((to) => describePair(from, to)))}`,
    );
  }

  layerOf(deployment: number): number {
    return this.owners.indexOf(deployment) + 1;
  }

  /** The mean one-way delay of a call in ns, or Infinity if there is no route. */
  delay(from: number, to: number): number {
    return this.sumDelays(this.pathsOf(0).findRoute(from, to));
  }

  findWay(from: number, to: number, layer: number): Way {
    const hops = this.pathsOf(layer).findRoute(from, to);
    const queues = hops && this.hasBandwidths ? hops.flatMap((hop) => this.listQueues(hop)) : none;
    return { delay: this.sumDelays(hops), queues, lines: this.lines(from, to, layer) };
  }

  /** The lines that count the bytes of a message: its pair of nodes, and their own uplink and downlink. Empty without a route. */
  lines(from: number, to: number, layer: number = 0): readonly number[] {
    if (from === to || !this.hasBandwidths || !this.pathsOf(layer).reaches(from, to)) return none;
    const pair = lineNumber({ kind: 'link', from, to, layer }, this.nodeCount);
    const isFree = this.network.complete && this.bandwidth(pair) === null;
    return [...this.accessLine('uplink', from), ...(isFree ? none : [pair]), ...this.accessLine('downlink', to)];
  }

  /** The number of a node's uplink or downlink, unless it is unlimited. */
  accessLine(kind: 'uplink' | 'downlink', node: number): readonly number[] {
    return this.access[kind][node] === Infinity ? none : [lineNumber({ kind, from: node, to: node }, this.nodeCount)];
  }

  /** The bandwidth of a line in bits per second, or null if it is unlimited. */
  bandwidth(line: number): number | null {
    const { kind, from, to } = lineAt(line, this.nodeCount);
    if (kind !== 'link') return this.access[kind][from] ?? null;
    return this.network.classes[this.pathsOf(0).arcs.classOf(from, to)]?.bandwidth ?? null;
  }

  areLinked(from: number, to: number): boolean {
    return this.pathsOf(0).arcs.classOf(from, to) >= 0;
  }

  /** Nodes that a direct link leads to, ascending. */
  neighbors(node: number): readonly number[] {
    return this.pathsOf(0).arcs.listNeighbors(node);
  }

  private pathsOf(layer: number): Paths {
    this.paths[layer] ??= new Paths(this.layers[layer]!, this.nodeCount, { down: this.down });
    return this.paths[layer];
  }

  private sumDelays(hops: readonly Hop[] | null): number {
    return hops?.reduce((sum, { linkClass }) => sum + this.delays[linkClass]!, 0) ?? Infinity;
  }

  private listQueues({ from, to, linkClass }: Hop): Way['queues'] {
    const { bandwidth } = this.network.classes[linkClass]!;
    const toQueue = (line: number): Way['queues'][number] => ({ line, bandwidth: this.bandwidth(line)! });
    return [
      ...this.accessLine('uplink', from).map(toQueue),
      ...(bandwidth === null ? none : [{ line: lineNumber({ kind: 'link', from, to }, this.nodeCount), bandwidth }]),
      ...this.accessLine('downlink', to).map(toQueue),
    ];
  }
}

/** The mean latency, or the median of a tail without a mean; draws below zero count as zero. */
function typical({ latency }: LinkAttributes): number {
  const found = mean(latency);
  return Math.max(0, Number.isFinite(found) ? found : median(latency));
}

function linksContent(layers: readonly Network[], delays: readonly number[], { isLimited, uplink, downlink }: Access): string {
  const content = routesFingerprint(layers[0]!, layers);
  layers[0]!.classes.forEach(({ bandwidth }, i) => {
    content.number(delays[i] as number);
    content.number(bandwidth ?? -1);
  });
  if (isLimited) for (const bandwidth of [...uplink, ...downlink]) content.number(bandwidth);
  return content.text;
}
