import { roundTo } from '../../../base/units.ts';
import type { Kernel } from '../kernel.ts';
import { EventKind } from '../trace/trace.ts';
import { faultsChanged, undoAfter } from './fault-effects.ts';

/** Clocks that jump and clocks that run too fast or too slow. */
export class ClockFaults {
  /** The original clock rate of each node whose rate was changed. */
  private readonly drawn = new Map<number, number>();
  /** Counts the drifts of each node, so that the end of a drift can tell whether a later one has replaced it. */
  private readonly changes: Int32Array;

  constructor(private readonly kernel: Kernel) {
    this.changes = new Int32Array(kernel.system.nodes.length);
  }

  /** Adds `offset` ns to the wall clocks. Timers measure elapsed time, so they don't move. */
  skew(nodes: readonly number[], offset: number): void {
    const { status, recorder } = this.kernel;
    for (const node of nodes) {
      status.clockOffset[node] = (status.clockOffset[node] as number) + offset;
      status.skew[node] = (status.skew[node] as number) + offset;
      recorder?.note(EventKind.skew, node, '', `${offset >= 0 ? '+' : '−'}${Math.abs(offset) / 1e6} ms`);
    }
    faultsChanged(this.kernel);
  }

  /** Runs the clocks at 1 + `rate` times the true rate, and restores their original rate afterwards. */
  drift(nodes: readonly number[], rate: number, length: number | null): void {
    const { status, recorder } = this.kernel;
    const marks = nodes.map((node) => {
      if (!this.drawn.has(node)) this.drawn.set(node, status.clockRate[node] as number);
      this.setRate(node, 1 + rate);
      recorder?.note(EventKind.drift, node, '', `${rate >= 0 ? '+' : '−'}${roundTo(Math.abs(rate) * 100, 4)} %`);
      this.changes[node] = (this.changes[node] as number) + 1;
      return this.changes[node];
    });
    faultsChanged(this.kernel);
    undoAfter(this.kernel, length, () => {
      nodes.forEach((node, at) => {
        if (this.changes[node] !== marks[at]) return;
        this.setRate(node, this.drawn.get(node) ?? 1);
        recorder?.note(EventKind.drift, node, '');
      });
      faultsChanged(this.kernel);
    });
  }

  /** Changes a clock's rate without a jump. Each timer keeps its remaining time as measured by that clock. */
  private setRate(node: number, rate: number): void {
    const { status, now, hosts } = this.kernel;
    const before = status.clockRate[node] as number;
    status.clockOffset[node] = (status.clockOffset[node] as number) + now * (before - rate);
    status.clockRate[node] = rate;
    // A timer that became due during a pause stays due.
    const moved = (due: number): number =>
      due <= now ? due : status.momentOf(node, status.localTime(node, now) + Math.ceil((due - now) * before));
    for (const host of hosts) host.moveTimers(node, moved);
  }
}
