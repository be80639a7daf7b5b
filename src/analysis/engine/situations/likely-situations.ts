import { ifDecided, type Work } from '../../../base/work.ts';
import type { System } from '../../../language/model/system.ts';
import { buildDuctedGraph, markLive } from '../../../theory/paths/ducted-graph.ts';
import { NodeQueue } from '../../../theory/paths/node-queue.ts';
import { goneNodes, noFaults } from '../../../theory/quorums/fault-sets.ts';
import { componentAt, type Failures, hasWorkingSite, neededBy, type ServiceGraph } from '../../services/graph.ts';
import type { Margin } from '../../services/margins.ts';
import { anywhere, type Enough, Support } from '../../services/support.ts';
import { Outage } from '../../services/what-if.ts';
import { describeCarriers } from '../needs/support-search.ts';
import type { SingleFailure } from '../recovery/single-failures.ts';

/** Failures during which enough of a component's nodes work, but don't reach each other. */
export interface LostRoutes {
  readonly failures: Required<Failures>;
  /** The share of time. */
  readonly share: number;
  /** False if hosts that relay would keep the component up. */
  readonly isCertain: boolean;
}

export interface RouteDowntime {
  readonly outages: readonly LostRoutes[];
  /** The share of time in situations that weren't judged. */
  readonly unjudged: number;
  /** The share of time in all situations in which it is down for certain, whatever the cause. */
  readonly down: number;
  /** The nodes on which the answers rest, relays among them. */
  readonly used: ReadonlySet<number>;
}

/** Some failures are in effect and some aren't. The others are left open. */
interface State {
  readonly failed: readonly SingleFailure[];
  readonly spared: readonly SingleFailure[];
  readonly chance: number;
}

/** The margin is so wide that more nodes fail at once for at most this share of the time. */
const negligible = 1e-11;

/**
 * Adds up the situations of a component, the likeliest first. If it serves, the state is split by the first failure among the nodes
 * that are enough, so the states never overlap.
 */
export class LikelySituations {
  private readonly used = new Set<number>();
  private readonly ofNode = new Map<number, SingleFailure>();
  private readonly shared: readonly SingleFailure[];
  private readonly margin: Margin;
  private readonly beyondMargin: number;

  constructor(
    private readonly system: System,
    private readonly graph: ServiceGraph,
    private readonly component: number,
    singles: readonly SingleFailure[],
  ) {
    const needed = neededBy(graph, component);
    const possible = singles.filter(({ down }) => down > 0);
    for (const single of possible) for (const node of single.failures.nodes ?? []) this.ofNode.set(node, single);
    this.shared = possible.filter(({ failures }) => failures.domains || failures.components?.some((each) => needed.includes(each)));
    const { faults, chance } = boundOverlaps([...this.ofNode.values()].reduce((sum, { down }) => sum + down, 0));
    this.beyondMargin = chance;
    this.margin = { faults, canFail: (node) => this.used.add(node) && this.ofNode.has(node) };
  }

  /** @param precision the share of time that may stay unjudged. */
  sum(precision: number, work: Work): RouteDowntime {
    const states: State[] = [{ failed: [], spared: [], chance: 1 }];
    const queue = new NodeQueue();
    queue.push(-1, 0);
    const outages: LostRoutes[] = [];
    let waiting = 1;
    let down = 0;
    while (queue.size > 0 && (waiting > precision || states.length === 1)) {
      const state = states[queue.pop()]!;
      const failures = joinFailures(state.failed);
      const found = ifDecided(() => ({ enough: this.serve(failures, false, work) }));
      if (found === null) break;
      waiting -= state.chance;
      for (const next of found.enough ? this.split(state, found.enough) : []) {
        queue.push(-next.chance, states.push(next) - 1);
        waiting += next.chance;
      }
      if (found.enough) continue;
      const hasNodes = new Outage(this.graph, failures).isUp(this.component);
      const isCertain = !hasNodes || ifDecided(() => this.serve(failures, true, work) === null) === true;
      if (isCertain) down += state.chance;
      if (hasNodes) outages.push({ failures, share: state.chance, isCertain });
    }
    return { outages, unjudged: Math.max(0, waiting) + this.beyondMargin, down, used: this.used };
  }

  /** Throws OutOfWork. */
  serve(failures: Required<Failures>, isHopeful: boolean, work: Work, ask?: (support: Support) => Enough): Enough {
    const { system, graph } = this;
    const links = buildDuctedGraph(system);
    work.spend(links.nodeCount);
    const live = markLive(links, goneNodes(system, { ...noFaults, crashed: failures.nodes, outages: failures.domains }), failures.domains);
    const isIntact = (component: number): boolean =>
      !failures.components.includes(component) && hasWorkingSite(componentAt(graph, component).sites, failures.domains);
    const setting = { ...describeCarriers(system, graph, links, isHopeful), graph, links, work, isIntact, isWhole: () => false };
    return new Support(setting, live, this.margin).solve(ask ?? ((support) => support.serves(this.component, anywhere, links.hosts)));
  }

  /** Zones and external services can take any number of nodes, so they come first. */
  private split({ failed, spared, chance }: State, enough: readonly number[]): State[] {
    for (const node of enough) this.used.add(node);
    const critical = new Set([...this.shared, ...enough.flatMap((node) => this.ofNode.get(node) ?? [])]);
    const open = [...critical].filter((single) => !failed.includes(single) && !spared.includes(single));
    let left = chance;
    return open.map((single, at) => {
      const next = { failed: [...failed, single], spared: [...spared, ...open.slice(0, at)], chance: left * single.down };
      left -= next.chance;
      return next;
    });
  }
}

export function joinFailures(singles: readonly Pick<SingleFailure, 'failures'>[]): Required<Failures> {
  const list = (kind: keyof Failures): number[] => [...new Set(singles.flatMap(({ failures }) => failures[kind] ?? []))];
  return { nodes: list('nodes'), domains: list('domains'), components: list('components') };
}

/** By the union bound, k independent events happen together with a chance of at most mean^k / k!. */
function boundOverlaps(mean: number): { readonly faults: number; readonly chance: number } {
  let faults = 0;
  let chance = mean;
  while (chance > negligible) {
    faults++;
    chance *= mean / (faults + 1);
  }
  return { faults, chance };
}
