import type { Random } from '../../../base/random.ts';
import type { Network, System } from '../../../language/model/system.ts';
import { measureLoads } from '../../../theory/paths/link-loads.ts';
import { Paths } from '../../../theory/paths/paths.ts';

/** The faults of one moment, as the routers know them. */
export interface RouteFaults {
  readonly down: readonly number[];
  /** Arcs. */
  readonly cut: ReadonlySet<number>;
  /** The arcs that have failed, and that routes still take until their time to `reroute` is over. */
  readonly unnoticed: ReadonlySet<number>;
}

/** The share of its bandwidth that even a full link gives to the messages that it doesn't lose. */
const leastFreeShare = 0.01;

/** The routes of one moment of a run. */
export class RouteState {
  readonly paths: Paths;
  /** The bits per second of `traffic`, by arc. */
  private load: Float64Array | null = null;

  constructor(
    private readonly system: System,
    network: Network,
    private readonly faults: RouteFaults,
  ) {
    const { down, cut } = faults;
    this.paths = new Paths(network, system.nodes.length, cut.size > 0 ? { down, isCut: (arc) => cut.has(arc) } : { down });
  }

  /** Whether the messages of a protocol arrive, which always take the same one of their equal routes. */
  delivers(from: number, to: number): boolean {
    const { paths, faults } = this;
    if (faults.unnoticed.size === 0) return paths.reaches(from, to);
    return paths.findRoute(from, to)?.every(({ arc }) => !faults.unnoticed.has(arc)) ?? false;
  }

  /** Whether any requests arrive, which spread over all of them. */
  deliversSome(from: number, to: number): boolean {
    const { paths, faults } = this;
    if (faults.unnoticed.size === 0 || !paths.hasEqualRoutes) return this.delivers(from, to);
    return paths.foldRoutes(from, to, true, (next) => next.some(([{ arc }, works]) => works && !faults.unnoticed.has(arc))) ?? false;
  }

  /** The share of an arc's bandwidth that `traffic` leaves. */
  measureFreeShare(arc: number): number {
    return Math.max(leastFreeShare, 1 - this.measureUtilization(arc));
  }

  /** Draws whether a message is among those that `traffic` leaves no room for. */
  overflows(arc: number, random: Random): boolean {
    const utilization = this.measureUtilization(arc);
    return utilization > 1 && random.chance(1 - 1 / utilization);
  }

  measureUtilization(arc: number): number {
    const { network, nodes, demands } = this.system;
    const { bandwidth } = network.classes[this.paths.arcs.linkClass[arc]!]!;
    if (!demands || !bandwidth) return 0;
    const { down, cut } = this.faults;
    this.load ??= measureLoads(network, nodes.length, demands, { down, isCut: (each) => cut.has(each) }).load;
    return this.load[arc]! / bandwidth;
  }
}
