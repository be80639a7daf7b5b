import { DisjointItems } from '../../../base/disjoint-sets.ts';
import { getOrInsert } from '../../../base/get-or-insert.ts';
import { once } from '../../../base/once.ts';
import { endsOf } from '../../../language/model/network/link-id.ts';
import type { Network, System } from '../../../language/model/system.ts';
import type { Conversation } from '../../needs/conversations.ts';
import { addCallers } from '../../needs/needed-nodes.ts';
import { followRoute } from '../../needs/traffic-graph.ts';
import { componentAt, type Detours, findTrip, isMet, type ServiceGraph, type Trip } from '../../services/graph.ts';
import { divideNeeds } from '../../services/support.ts';
import { measureTrip } from '../../services/traffic/timeouts.ts';
import type { Failure, FailureIndex } from './failures.ts';
import { routeCost, type Situation, situationOf } from './situation.ts';

/** What the routes of one situation do to some conversations. */
export interface RouteEffect {
  /** The working nodes that can work together, the largest side first. Null if none have lost each other. */
  readonly sides: readonly (readonly number[])[] | null;
  /** The components that lose calls between two nodes of one side, which no timeline shows. */
  readonly inexact: readonly number[];
  readonly detours: Detours | undefined;
  /** Equal for equal effects, and empty for none. */
  readonly key: string;
  /** The steps that it has taken. */
  readonly cost: number;
  /** The further failures that can change it. */
  listMoving(): Failure[];
}

type Pair = readonly [number, number];

/** Working twins. The last node stands for its class, because other faults take the first ones. */
type Classes = readonly (readonly number[])[];

interface Paired extends Conversation {
  readonly pairs: readonly Pair[];
}

/** Judges conversations in each situation. Of twins, which have the same links and partners, two stand for all. */
export class RouteEffects {
  private readonly known = new Map<string, RouteEffect>();
  private readonly detours = new Map<string, Detours>();
  private readonly isDirected: boolean;
  private readonly twins: readonly (readonly number[])[];

  /**
   * @param needed the conversations of needs.
   * @param timed those of requests, if their latency matters.
   * @param classOf equal for nodes with the same place in each need. Only one of some twins loses its links, so it must stand for all.
   */
  constructor(
    private readonly system: System,
    private readonly graph: ServiceGraph,
    private readonly index: FailureIndex,
    private readonly needed: readonly Conversation[],
    private readonly timed: readonly Conversation[],
    isRelay: (node: number) => boolean,
    classOf: (node: number) => number,
  ) {
    this.isDirected = system.network.directed.includes(1);
    const keys = new Map<number, string>();
    const hasCuts = index.all.some(({ kind }) => kind === 'cut');
    const describe = (node: number): string =>
      isRelay(node) ? `${node}` : `${hasCuts && classOf(node)} ${graph.traffic?.kinds[node]} ${index.describeAround(node)}`;
    for (const [at, nodes] of [...needed, ...timed].flatMap(({ from, to }) => [from, to]).entries()) {
      for (const node of nodes) keys.set(node, `${keys.get(node) ?? describe(node)} ${at}`);
    }
    this.twins = [...Map.groupBy([...keys.keys()], (node) => keys.get(node)).values()];
  }

  /** Unless a link is one-way, the route of a call shows that its answer has one too. */
  private readonly listWays = (pair: Pair): Pair[] => (this.isDirected ? listBothWays(pair) : [pair]);

  private areInContact(situation: Situation, network: Network, pair: Pair): boolean {
    return this.listWays(pair).every((way) => situation.pathsOn(network).reaches(...way));
  }

  of(failures: readonly Failure[]): RouteEffect {
    return getOrInsert(this.known, `${failures.map(({ id }) => id)}`, () => this.judge(failures));
  }

  private judge(failures: readonly Failure[]): RouteEffect {
    const { system, index } = this;
    const situation = situationOf(system, failures);
    const touched = new Set(situation.cut.flatMap(endsOf));
    const classes = this.twins.flatMap((twins) => {
      const working = twins.filter((node) => !situation.down.has(node));
      const whole = working.filter((node) => !touched.has(node));
      return [...working.filter((node) => touched.has(node)).map((node) => [node]), ...(whole.length > 0 ? [whole] : [])];
    });
    const partners = new Map(classes.map((same) => [same.at(-1)!, same.at(-2)]));
    const withPairs = (each: Conversation): Paired => ({
      ...each,
      pairs: listPairs(each.from, each.to, partners),
    });
    const needed = this.needed.map(withPairs);
    const timed = this.timed.flatMap((each) => withPairs(each).pairs.flatMap(listBothWays));
    const lost = needed.flatMap(({ pairs, network }) => pairs.filter((pair) => !this.areInContact(situation, network, pair)));
    const sides = lost.length === 0 ? null : this.findSides(situation, classes, needed, new Set(lost));
    const sideOf = new Map(sides?.flatMap((side, at) => side.map((node) => [node, at] as const)));
    const { detours, changes } = this.findDetours(situation, timed, touched);
    const withinSide = new Set(lost.filter(([a, b]) => sideOf.get(a) === sideOf.get(b)));
    const inexact =
      withinSide.size === 0 ? [] : needed.flatMap(({ component, pairs }) => (pairs.some((pair) => withinSide.has(pair)) ? component : []));
    const seconds = new Set(partners.values());
    const isOfFirst = ({ links, kind }: Failure): boolean => kind !== 'cut' || !links.flatMap(endsOf).some((node) => seconds.has(node));
    const listMoving = (): Failure[] =>
      [...needed, { network: system.network, pairs: timed }]
        .flatMap(({ network, pairs }) => index.listMoving(situation.pathsOn(network), pairs.flatMap(this.listWays)))
        .filter(isOfFirst);
    const pairCount = needed.reduce((sum, { pairs }) => sum + pairs.length, timed.length);
    return {
      sides,
      inexact,
      detours,
      key: `${sides?.slice(1).join(' ') ?? ''}${changes}${inexact.length > 0 ? `!${inexact}` : ''}`,
      cost: routeCost * pairCount + partners.size * system.network.from.length,
      listMoving: () => (index.isSpent(failures) ? [] : listMoving()),
    };
  }

  /** Callers are only apart for certain if they are even when all that call may relay. */
  private findSides(situation: Situation, classes: Classes, needed: readonly Paired[], lost: ReadonlySet<Pair>): number[][] {
    const hopeful = addCallers(this.system, this.graph).network;
    const detached = needed.flatMap((each) => this.listDetached(each, classes, lost)).map((nodes) => new Set(nodes));
    const isApart = (pair: Pair): boolean =>
      detached.some((nodes) => nodes.has(pair[0]) !== nodes.has(pair[1])) ||
      (lost.has(pair) && !this.areInContact(situation, hopeful, pair));
    const sides = groupLinked(
      classes,
      new Set(needed.flatMap(({ from, to }) => [...from, ...to])),
      needed.flatMap(({ pairs }) => pairs),
      isApart,
    );
    // The nodes that never talk to each other aren't apart.
    const families = [...Map.groupBy(sides, ([first]) => this.families().find(first!)).values()];
    return [families.flatMap(([largest]) => largest!), ...families.flatMap((own) => own.slice(1))];
  }

  /** The parts of a split deployment that lack a quorum. They are of no use even to a caller that reaches all parts. */
  private listDetached({ component, from, to, pairs }: Paired, classes: Classes, lost: ReadonlySet<Pair>): number[][] {
    const deployment = componentAt(this.graph, component);
    if (deployment.kind !== 'deployment' || from !== to || !pairs.some((pair) => lost.has(pair))) return [];
    const parts = groupLinked(classes, new Set(from), pairs, (pair) => lost.has(pair));
    const hasQuorum = (part: readonly number[]): boolean =>
      divideNeeds(deployment).own.every((need) =>
        isMet(
          need,
          (node) => part.includes(node) || !from.includes(node),
          () => true,
        ),
      );
    const lacking = parts.filter((part) => !hasQuorum(part));
    return lacking.length === parts.length ? lacking.slice(1) : lacking;
  }

  private readonly families = once((): DisjointItems<number> => {
    const families = new DisjointItems(this.twins.flat());
    for (const { from, to } of this.needed)
      if (from.length * to.length > 0) for (const node of [...from, ...to]) families.join(node, from[0]!);
    return families;
  });

  /** A pair without a route keeps its usual trip, because the sides judge that. */
  private findDetours(situation: Situation, pairs: readonly Pair[], touched: ReadonlySet<number>): { detours?: Detours; changes: string } {
    const { graph } = this;
    const changed = pairs.flatMap(([from, to]) => {
      const trip = followRoute(situation.pathsOn(), from, to);
      return trip && measureTrip(trip) !== measureTrip(findTrip(graph, from, to)) ? { from, to, trip } : [];
    });
    if (changed.length === 0) return { changes: '' };
    const usual = graph.traffic!.kinds;
    const moved = new Set(changed.flatMap(({ from, to }) => [usual[from], usual[to]]));
    // A node at a cut link no longer stands for its twins, nor they for it.
    const apart = [...touched].filter((node) => moved.has(usual[node])).sort((a, b) => a - b);
    const changes = `|${apart}|${changed.map(({ from, to, trip }) => `${from}>${to}:${measureTrip(trip)}`)}`;
    const build = (): Detours => {
      const kinds = usual.map((kind, node) => (apart.includes(node) ? usual.length + node : kind));
      const trips = new Map<number, Map<number, Trip>>();
      for (const { from, to, trip } of changed) getOrInsert(trips, kinds[from]!, () => new Map()).set(kinds[to]!, trip);
      return { kinds, trips };
    };
    return { detours: getOrInsert(this.detours, changes, build), changes };
  }
}

/** A hop takes a direct link even if it is slower, so an answer can take another route than its call. */
function listBothWays([a, b]: Pair): Pair[] {
  return [
    [a, b],
    [b, a],
  ];
}

/** The parts into which some nodes fall, the largest first. Twins stay together, unless they are apart from everybody. */
function groupLinked(classes: Classes, nodes: ReadonlySet<number>, pairs: readonly Pair[], isApart: (pair: Pair) => boolean): number[][] {
  const among = classes.filter(([first]) => nodes.has(first!));
  const joined = new DisjointItems(among.flat());
  const linked = pairs.filter((pair) => !isApart(pair));
  const alone = new Set(pairs.flat());
  for (const pair of linked) {
    joined.join(...pair);
    for (const node of pair) alone.delete(node);
  }
  for (const same of among) if (!alone.has(same.at(-1)!)) for (const node of same) joined.join(node, same.at(-1)!);
  return [...Map.groupBy(among.flat(), (node) => joined.find(node)).values()].sort((a, b) => b.length - a.length);
}

/** @param partners for each node that stands for a class, another node of that class. */
function listPairs(from: readonly number[], to: readonly number[], partners: ReadonlyMap<number, number | undefined>): Pair[] {
  const called = to.filter((node) => partners.has(node));
  return from.flatMap((caller) => {
    if (!partners.has(caller)) return [];
    return called.flatMap((node): Pair[] => {
      const callee = node === caller ? partners.get(node) : node;
      return callee === undefined ? [] : [[caller, callee]];
    });
  });
}
