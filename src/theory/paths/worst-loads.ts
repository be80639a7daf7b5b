import { ifDecided, type Work } from '../../base/work.ts';
import type { Damage } from '../graphs/faults/fallible-graph.ts';
import { type FaultFamily, type FaultSet, noFaults, unresponsive } from '../quorums/fault-sets.ts';
import { arcsOf } from './arcs.ts';
import { EqualNodes, mirrorDamage } from './equal-nodes.ts';
import { type Failure, Failures } from './failures.ts';
import { FaultWalk } from './fault-walk.ts';
import { gaugeAt, type LoadedNetwork, readGauges, roundingError, roundShare, sumTraffic } from './gauges.ts';
import { LinkLoads } from './link-loads.ts';

/*
 * Finds the faults that put the most load on links. A further fault can lower a load, so sets of every size count. A cheapest path
 * that avoids some failures keeps at least its share of the traffic, so no link gains more than crossed them. That skips most sets.
 */

export interface LoadQuestion extends LoadedNetwork {
  readonly family: FaultFamily;
  /** Faults that every set includes. */
  readonly given?: FaultSet;
  /** How many of the busiest gauges are wanted, of those whose utilization can exceed `floor`. */
  readonly count: number;
  readonly floor: number;
  /** Asks for `singles` instead of peaks. */
  readonly onlySingles?: true;
}

/** The highest utilization of a gauge, with its cause. */
export interface Peak extends Damage {
  readonly gauge: number;
  readonly utilization: number;
}

export interface WorstLoads {
  /** The busiest first. */
  readonly peaks: readonly Peak[];
  /** If not, the work ran out. The peaks then do happen, but there may be higher ones. */
  readonly isComplete: boolean;
  /** The highest utilization after each single failure, or 0 if it stays below `floor`. Empty if a budget counts domains. */
  readonly singles: readonly { readonly kind: Failure['kind']; readonly utilization: number }[];
}

/** Throws Cancelled. */
export function findWorstLoads(question: LoadQuestion, work: Work): WorstLoads {
  const search = new LoadSearch(question, work);
  const isComplete = ifDecided(() => search.run()) !== null;
  return { peaks: search.listPeaks(), isComplete, singles: search.singles };
}

/** The busiest first, whatever the rounding errors. */
export function comparePeaks(a: Peak, b: Peak): number {
  return roundShare(b.utilization) - roundShare(a.utilization);
}

class LoadSearch {
  singles: WorstLoads['singles'] = [];
  private readonly gauges: readonly number[];
  /** By gauge. */
  private readonly highest: Float64Array;
  private readonly causes: (Damage & { readonly order: number })[] = [];
  /** A lower utilization can't be among the wanted ones. */
  private threshold: number;
  private improvements = 0;
  private readonly total: number;

  constructor(
    private readonly question: LoadQuestion,
    private readonly work: Work,
  ) {
    const { capacity, floor } = question;
    this.total = sumTraffic(question);
    this.gauges = [...capacity.keys()].filter((gauge) => this.total / capacity[gauge]! > floor);
    this.highest = new Float64Array(capacity.length);
    this.threshold = floor;
  }

  run(): void {
    const { question, work } = this;
    const { network, nodeCount, flows, family, given = noFaults } = question;
    if (this.gauges.length === 0) return;
    const loads = new LinkLoads(network, nodeCount, flows, work);
    const isBounded = loads.takesCheapestPaths();
    for (const part of family.cases(unresponsive, work)) {
      work.spend(50 * question.capacity.length);
      const failures = new Failures(part, network);
      if (!failures.choose(given)) continue;
      // Nodes that are equal in one case can differ in another.
      const equals = new EqualNodes(question, loads, part === family ? failures : null);
      const failed = failures.chosen.nodes.map((number) => failures.all[number]!);
      const undo = loads.fail(
        failed.flatMap(({ nodes }) => nodes),
        failed.flatMap(({ arcs }) => arcs),
      );
      const walk = new FaultWalk(loads, failures, equals, work);
      if (!question.onlySingles) walk.visitAll(() => this.visit(loads, failures, isBounded));
      else if (part === family) this.trySingles(walk, loads, failures, equals);
      undo();
      if (question.count > 1) this.shareAmong(equals);
    }
  }

  listPeaks(): Peak[] {
    const { count, floor } = this.question;
    const peaks = this.gauges
      .filter((gauge) => this.highest[gauge]! > floor && this.highest[gauge]! * (1 + 2 * roundingError) >= this.threshold)
      .map((gauge) => ({ ...this.causes[gauge]!, gauge, utilization: this.highest[gauge]! }));
    return peaks.sort((a, b) => comparePeaks(a, b) || a.order - b.order).slice(0, count);
  }

  private trySingles(walk: FaultWalk, loads: LinkLoads, failures: Failures, equals: EqualNodes): void {
    const { capacity, extra, floor } = this.question;
    const isBounded = loads.takesCheapestPaths();
    const found = new Map<string, number>();
    walk.visitUpTo(1, () => {
      const load = readGauges(loads.arcs, loads.load, extra);
      const utilization = this.gauges.reduce((most, gauge) => Math.max(most, load[gauge]! / capacity[gauge]!), 0);
      for (const number of failures.chosen.nodes) found.set(equals.identifyFailure(failures.all[number]!), utilization);
      const slack = isBounded && utilization <= floor ? this.measureSlack(load) : -1;
      return () => slack;
    });
    this.singles = failures.all.map((failure) => ({ kind: failure.kind, utilization: found.get(equals.identifyFailure(failure)) ?? 0 }));
  }

  private visit(loads: LinkLoads, failures: Failures, isBounded: boolean): () => number {
    const load = this.record(loads, failures);
    let [slack, measuredAt] = [0, -1];
    return () => {
      if (measuredAt === this.improvements) return slack;
      measuredAt = this.improvements;
      slack = this.measureSlack(load);
      // Without the bound, even an idle link can decide a route, unless all traffic takes direct links.
      if (!isBounded && slack < Infinity) slack = loads.arcs.starts.subarray(1).some((_, node) => loads.measureTransit(node) > 0) ? -1 : 0;
      return slack;
    };
  }

  /** The most that every gauge can gain without changing the answer. */
  private measureSlack(load: Float64Array): number {
    let slack = Infinity;
    for (const gauge of this.gauges) {
      const allowed = Math.max(this.threshold, this.highest[gauge]!) * this.question.capacity[gauge]! * (1 + roundingError);
      if (allowed < this.total) slack = Math.min(slack, allowed - load[gauge]!);
    }
    return Math.max(0, slack);
  }

  /** Returns the loads by gauge. */
  private record(loads: LinkLoads, failures: Failures): Float64Array {
    const { capacity, extra, count } = this.question;
    const { highest } = this;
    const load = readGauges(loads.arcs, loads.load, extra);
    const risen = this.gauges.filter(
      (gauge) => load[gauge]! / capacity[gauge]! > Math.max(this.threshold, highest[gauge]!) * (1 + roundingError),
    );
    if (risen.length > 0) {
      const cause = { ...failures.describeChosen(), order: this.improvements++ };
      for (const gauge of risen) {
        highest[gauge] = load[gauge]! / capacity[gauge]!;
        this.causes[gauge] = cause;
      }
      if (count <= highest.length) this.threshold = Math.max(this.threshold, highest.toSorted().at(-count)!);
    }
    this.work.spend(200 + load.length);
    return load;
  }

  /** The walk has tried only some of several equal failures, so equal gauges share their worst case. */
  private shareAmong(equals: EqualNodes): void {
    const { highest, causes } = this;
    const arcs = arcsOf(this.question.network, this.question.nodeCount);
    for (const same of Map.groupBy(this.gauges, (gauge) => equals.identifyGauge(gaugeAt(arcs, gauge))).values()) {
      const worst = same.reduce((a, b) => (highest[b]! > highest[a]! * (1 + roundingError) ? b : a));
      for (const gauge of same.filter((each) => highest[each]! * (1 + roundingError) < highest[worst]!)) {
        highest[gauge] = highest[worst]!;
        causes[gauge] = { ...causes[worst]!, ...mirrorDamage(causes[worst]!, gaugeAt(arcs, worst), gaugeAt(arcs, gauge)) };
      }
    }
  }
}
