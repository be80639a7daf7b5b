import { Random } from '../../../base/random.ts';
import type { GivenAction } from '../../../language/model/builtins/fault-actions.ts';
import type { Kernel } from '../kernel.ts';

/**
 * Partial forms of the faults that a budget allows, which protocols often handle worse than the full fault. A partition
 * may be one-way, or cut a node from only some others (Alfatafta et al., OSDI 2020). A slow node may be slow on only
 * some links (gray failures: Huang et al., HotOS 2017). Neither loses or delays more than the full fault would, and
 * each is used in half of the runs. They have their own random stream, so they don't change which faults are drawn.
 */
export class ChaosLinks {
  private readonly random: Random;
  private readonly cuts: boolean;
  private readonly grays: boolean;

  constructor(
    private readonly kernel: Kernel,
    seed: number,
    name: string,
  ) {
    this.random = new Random(seed, `links ${name}`);
    this.cuts = this.random.chance(0.5) && !kernel.cut.delays;
    this.grays = this.random.chance(0.5);
  }

  /** A partition that separates `side` from the rest, or a partial form of it around the node `first`. A null `length` is permanent. */
  cut(side: readonly number[], first: number, length: number | null): GivenAction {
    const whole: GivenAction = { kind: 'partition', sides: [side], for: length };
    const form = this.cuts ? this.random.nextInt(3) : 0;
    if (form === 0) return whole;
    if (form === 1) {
      const inSide = new Set(side);
      const rest = this.kernel.system.nodes.map(({ index }) => index).filter((node) => !inSide.has(node));
      const [from, to] = this.random.chance(0.5) ? [side, rest] : [rest, side];
      return { kind: 'cut', from, to, one_way: true, for: length };
    }
    const to = this.someNeighbors(first);
    return to.length === 0 ? whole : { kind: 'cut', from: [first], to, for: length };
  }

  /** Slows a node by `factor` for `length` ns, either entirely or on some of its outgoing links. */
  slow(node: number, factor: number, length: number | null): GivenAction {
    const to = this.grays && this.random.chance(0.5) ? this.someNeighbors(node) : [];
    if (to.length === 0) return { kind: 'slow', nodes: [node], factor, for: length };
    return { kind: 'slow', nodes: [node], to, factor, one_way: true, for: length };
  }

  /** A random non-empty proper subset of a node's neighbors, in ascending order. It is empty if there are fewer than two neighbors. */
  private someNeighbors(node: number): number[] {
    const neighbors = this.kernel.links.neighbors(node);
    if (neighbors.length < 2) return [];
    const count = 1 + this.random.nextInt(neighbors.length - 1);
    return this.random
      .shuffle([...neighbors])
      .slice(0, count)
      .sort((a, b) => a - b);
  }
}
