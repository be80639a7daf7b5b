/* Looks at the connections below a deployment now and then, to tell later who was cut off. It never changes the run. */

import { DisjointSets } from '../../../base/disjoint-sets.ts';
import type { LayerHistory } from '../../../findings/explanation/layer-history.ts';
import type { DeploymentHost } from '../deployment-host.ts';
import type { Overlay } from './overlay.ts';
import { Periods } from './periods.ts';

/** A time during which some working members had no chain of connections to the largest group of them. */
export interface Split {
  readonly deployment: number;
  /** The lowest deployment below it whose connections are split. */
  readonly layer: number;
  readonly from: number;
  readonly to: number;
  readonly isUnfinished: boolean;
  /** The moment that the next two describe. */
  readonly at: number;
  readonly largest: number;
  readonly cutOff: readonly number[];
  readonly listConnections: () => LayerHistory;
}

interface Moment {
  readonly time: number;
  readonly largest: number;
  readonly cutOff: readonly number[];
  /** The lowest layer that is split, as an index into `Overlay.layers`. */
  readonly depth: number;
}

/** It looks this often at even intervals, and at most as often again soon after the start and after faults. */
const looksPerRun = 100;

export class SplitLog {
  /** When it looks next, in ns. */
  wakesAt: number = 0;
  private extraLooks: number = 0;
  /** The start, or the latest change of the faults. */
  private disturbedAt: number = 0;
  private readonly moments: Moment[] = [];
  /** By layer, keyed by `one * nodes + other`. */
  private readonly connections: readonly Periods[];
  private readonly cutOff: Periods = new Periods();

  constructor(
    private readonly host: DeploymentHost,
    private readonly overlay: Overlay,
  ) {
    this.connections = overlay.layers.map(() => new Periods());
    host.kernel.wakesAt = 0;
  }

  faultsChanged(): void {
    const { kernel } = this.host;
    if (this.extraLooks >= looksPerRun || this.wakesAt <= kernel.now + 1) return;
    this.extraLooks += 1;
    this.disturbedAt = kernel.now;
    this.wakesAt = kernel.now + 1;
    kernel.wakesAt = Math.min(kernel.wakesAt, this.wakesAt);
  }

  /** @param time that of the next event. Nothing has changed since the previous one. */
  wake(time: number): void {
    const { kernel } = this.host;
    if (this.wakesAt <= time) {
      this.look(kernel.now);
      this.wakesAt = this.findNextLook(time);
    }
    kernel.wakesAt = Math.min(kernel.wakesAt, this.wakesAt);
  }

  /** New connections come within a few round trips, so the intervals begin short and double. */
  private findNextLook(time: number): number {
    const step = this.host.kernel.scenario.duration / looksPerRun;
    const regular = (Math.floor(time / step) + 1) * step;
    const early = time + Math.max(time - this.disturbedAt, step / 64);
    if (early >= regular || this.extraLooks >= looksPerRun) return regular;
    this.extraLooks += 1;
    return early;
  }

  listSplits(): Split[] {
    this.look(this.host.kernel.now);
    const splits: Split[] = [];
    let begun: Moment[] = [];
    for (const moment of [...this.moments, { time: Infinity, largest: 0, cutOff: [], depth: 0 }]) {
      if (moment.cutOff.length > 0) begun.push(moment);
      if (moment.cutOff.length > 0 || begun.length === 0) continue;
      splits.push(this.describeSplit(begun, moment.time));
      begun = [];
    }
    return splits;
  }

  /** The moment in the middle stands for the split, since all are cut off when a run begins. */
  private describeSplit(moments: readonly Moment[], healedAt: number): Split {
    const from = moments[0]!.time;
    const to = Math.min(healedAt, this.host.kernel.end);
    const { time: at, largest, cutOff, depth } = moments.findLast(({ time }) => time <= (from + to) / 2)!;
    const period = { from, to, isUnfinished: healedAt > to };
    const layer = this.overlay.layers[depth]!.host.index;
    return { deployment: this.host.index, layer, ...period, at, largest, cutOff, listConnections: () => this.describeLayer(depth) };
  }

  private describeLayer(depth: number): LayerHistory {
    const { end, system } = this.host.kernel;
    const count = system.nodes.length;
    return {
      layer: this.overlay.layers[depth]!.host.deployment.called,
      connections: this.connections[depth]!.list(end).map(([pair, from, to]) => [Math.floor(pair / count), pair % count, from, to]),
      cutOff: this.cutOff.list(end),
    };
  }

  private look(time: number): void {
    const { overlay } = this;
    const count = this.host.kernel.system.nodes.length;
    let pairs = this.listLowestPairs();
    const parts = [...overlay.layers.entries()].toReversed().map(([depth, layer]) => {
      pairs = pairs.filter((pair) => layer.joins(Math.floor(pair / count), pair % count));
      this.connections[depth]!.update(pairs, time);
      return { time, depth, ...this.findCutOff(pairs) };
    });
    const top = parts.at(-1)!;
    const { depth } = parts.find(({ cutOff }) => 2 * cutOff.length >= top.cutOff.length)!;
    this.cutOff.update(top.cutOff, time);
    this.moments.push({ ...top, depth });
  }

  private listLowestPairs(): number[] {
    const { overlay } = this;
    const lowest = overlay.layers.at(-1)!;
    const count = this.host.kernel.system.nodes.length;
    const pairs: number[] = [];
    for (const node of lowest.host.members) {
      for (const peer of lowest.of(node)) {
        const isFirst = node < peer || !lowest.of(peer).includes(node);
        if (isFirst && overlay.hasRoute(node, peer)) pairs.push(Math.min(node, peer) * count + Math.max(node, peer));
      }
    }
    return pairs;
  }

  private findCutOff(pairs: readonly number[]): Pick<Moment, 'largest' | 'cutOff'> {
    const { overlay, host } = this;
    const count = host.kernel.system.nodes.length;
    const working = host.members.filter((node) => overlay.passesOn(node));
    const carries = new Uint8Array(count);
    for (const node of [...working, ...overlay.relays]) carries[node] = Number(overlay.passesOn(node));
    const sets = new DisjointSets(count);
    for (const pair of pairs) {
      const [one, other] = [Math.floor(pair / count), pair % count];
      if (carries[one] === 1 && carries[other] === 1) sets.join(one, other);
    }
    const groups = [...Map.groupBy(working, (node) => sets.find(node)).values()];
    const largest = groups.reduce((best, group) => (group.length > best.length ? group : best), []);
    return { largest: largest.length, cutOff: groups.flatMap((group) => (group === largest ? [] : group)).sort((a, b) => a - b) };
  }
}
