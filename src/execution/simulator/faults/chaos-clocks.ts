import { ln } from '../../../base/exact-math.ts';
import { Random } from '../../../base/random.ts';
import type { FaultAction } from '../../../language/model/scenario.ts';
import type { Kernel } from '../kernel.ts';
import type { Faults } from './faults.ts';

/** The shortest period for which a clock runs at a changed rate, in ns. */
const shortest = 1e6;

/**
 * Clock faults under `chaos`. In half of the runs, nodes that declare a `drift` change their clock rate within 1 ±
 * drift, at half the rate of other faults. Half of the changes go to one of the two bounds. This stays within the
 * system's declaration, so it uses no fault budget. Clocks also jump if a budget allows skew.
 */
export class ChaosClocks {
  private readonly random: Random;
  private readonly drifting: readonly number[];

  constructor(
    private readonly kernel: Kernel,
    private readonly faults: Faults,
    private readonly cause: FaultAction,
    /** Per second. */
    private readonly rate: number,
    /** The time by which all clocks are back at their original rate, in ns. */
    private readonly until: number,
    seed: number,
    name: string,
  ) {
    this.random = new Random(seed, `clocks of chaos ${name}`);
    this.drifting = kernel.system.nodes.filter(({ index }) => this.driftOf(index) > 0).map(({ index }) => index);
  }

  begin(): void {
    if (this.drifting.length > 0 && this.random.chance(0.5)) this.next();
  }

  /**
   * Offsets a clock for `length` ns, by exactly `most` ns half of the time and otherwise by less. The fault counts
   * against the budget until the clock is corrected.
   */
  jump(node: number, most: number, length: number, budget: number): void {
    const { kernel, faults, cause } = this;
    const far = this.random.chance(0.5) ? most : Math.max(1, Math.floor(most * this.random.nextFloat()));
    const offset = this.random.chance(0.5) ? far : -far;
    const end = kernel.now + length;
    faults.ledger.hold('timing', node, kernel.now, end, budget);
    faults.inject({ kind: 'skew', nodes: [node], offset }, cause, budget);
    kernel.at(end, { run: () => faults.inject({ kind: 'skew', nodes: [node], offset: -offset }, cause, budget) });
  }

  private next(): void {
    const mean = 2e9 / this.rate;
    const at = this.kernel.now + Math.max(1, Math.floor(-mean * ln(1 - this.random.nextFloat())));
    if (at >= this.until) return;
    this.kernel.at(at, {
      run: () => {
        this.change(mean);
        this.next();
      },
    });
  }

  private change(mean: number): void {
    const node = this.drifting[this.random.nextInt(this.drifting.length)] as number;
    const drift = this.driftOf(node);
    const rate = this.random.chance(0.5) ? (this.random.chance(0.5) ? drift : -drift) : (2 * this.random.nextFloat() - 1) * drift;
    const drawn = Math.max(shortest, Math.floor(this.random.nextFloat() * 2 * mean));
    const length = Math.max(1, Math.min(drawn, this.until - this.kernel.now));
    this.faults.inject({ kind: 'drift', nodes: [node], rate, for: length }, this.cause, -1);
  }

  private driftOf(node: number): number {
    const { nodes, groups } = this.kernel.system;
    return groups[nodes[node]?.group ?? -1]?.attributes.drift ?? 0;
  }
}
