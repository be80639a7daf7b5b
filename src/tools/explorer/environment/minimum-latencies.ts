import { getOrInsert } from '../../../base/get-or-insert.ts';
import { infimum } from '../../../language/model/distributions.ts';
import type { LinkAttributes, System } from '../../../language/model/system.ts';
import { buildRoutingState } from '../../../theory/paths/paths.ts';
import { RouteTree } from '../../../theory/paths/route-tree.ts';
import type { Clock } from './clock.ts';
import { membersOf } from './explored-code.ts';
import type { Way, Ways } from './ways.ts';

interface RouteChoices {
  readonly ways: Ways;
  readonly hasPartitions: boolean;
}

/** By link class, the least latency in ns. The simulator cuts longer draws at the `delay`. A link that no line declares has no minimum. */
export function linkMinimums({ network, timing }: System): readonly number[] {
  const bound = (timing.model === 'asynchronous' ? null : timing.delay) ?? Number.POSITIVE_INFINITY;
  return network.classes.map(({ latency, span }) => (span === null ? 0 : Math.min(Math.floor(infimum(latency)), bound)));
}

export function hasNoLatency({ latency }: LinkAttributes): boolean {
  return latency.kind === 'constant' && latency.value === 0;
}

/** How early a message can arrive in an exploration with a `duration`. Times are in ns, and nodes are those of the system. */
export class MinimumLatencies {
  private readonly ofClass: readonly number[];
  private readonly fastest = new Map<Way, number>();
  /** How much later than in a real run a message may be sent here, because the clock stops only now and then. */
  private readonly rounding: number;

  private constructor(
    private readonly system: System,
    private readonly clock: Clock,
    private readonly faults: RouteChoices,
  ) {
    this.ofClass = linkMinimums(system);
    // Without free events, a step can move only as far as the latency of a message can vary.
    const members = clock.hasFreeEvents ? [] : membersOf(system);
    let widest = clock.hasFreeEvents ? Number.POSITIVE_INFINITY : 0;
    for (const from of members) {
      for (const to of members) {
        const least = Math.min(...this.listWays(from, to).map(({ directClass }) => this.ofClass[directClass] ?? -Infinity));
        if (from !== to) widest = Math.max(widest, clock.latestAfter(0, 1) - least);
      }
    }
    this.rounding = Math.min(clock.spacing, widest);
  }

  /** Null if every message can arrive at once. */
  static of(system: System, clock: Clock | null, faults: RouteChoices): MinimumLatencies | null {
    return clock && linkMinimums(system).some((least) => least > 0) ? new MinimumLatencies(system, clock, faults) : null;
  }

  /** The least time that a message takes. If it may be relayed, that is the time on the fastest of all routes. */
  along(way: Way): number {
    const { from, to, network, directClass } = way;
    if (from === to) return 0;
    if (directClass >= 0 && (network.complete || !this.faults.hasPartitions)) return this.ofClass[directClass] as number;
    return getOrInsert(this.fastest, way, () => this.measureFastest(way));
  }

  /** The same for a message of any deployment. */
  between(from: number, to: number): number {
    return Math.min(...this.listWays(from, to).map((way) => this.along(way)));
  }

  /**
   * The first time at which a message can arrive, given its deadline `onTime`. A step at one moment also stands for real steps shortly
   * before it, whose messages arrive that much sooner. That matters if the sender may have waited for its clock to pass some value, or if
   * the latency varies too little for a send at the previous moment to cover them.
   */
  earliest(way: Way, sentAt: number, onTime: number): number {
    const least = this.along(way);
    const exact = sentAt + least;
    return Math.max(least, Math.min(exact, (this.clock.isRead ? exact : onTime) - this.rounding));
  }

  private listWays(from: number, to: number): Way[] {
    return this.system.deployments.map(({ index }) => this.faults.ways.find(from, to, index));
  }

  private measureFastest({ from, to, network }: Way): number {
    const state = buildRoutingState(network, this.system.nodes.length);
    const cost = Float64Array.from(state.arcs.linkClass, (linkClass) => this.ofClass[linkClass] as number);
    return new RouteTree({ ...state, cost }).growTo(to).distance[from] as number;
  }
}
