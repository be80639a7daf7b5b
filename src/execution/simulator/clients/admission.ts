import type { System } from '../../../language/model/system.ts';

/** A node accepts at once as many calls as it can serve in this many ns, so that a load below its `capacity` isn't delayed. */
const burst = 1e9;

/** Limits the calls that each node serves to its `capacity`, with the generic cell rate algorithm. */
export class Admission {
  /** For each node, the ns that one call uses up, and the time until which earlier calls have used it up. */
  private readonly cost: Float64Array;
  private readonly usedUntil: Float64Array;

  constructor({ nodes, groups }: System) {
    this.cost = Float64Array.from(nodes, ({ group }) => 1e9 / (groups[group]?.attributes.capacity ?? Number.POSITIVE_INFINITY));
    this.usedUntil = new Float64Array(nodes.length);
  }

  /** How long a call that comes now must wait, in ns. */
  waitAt(node: number, now: number): number {
    return Math.max(0, (this.usedUntil[node] as number) - now - burst);
  }

  /** Counts a call, and returns its wait. */
  admit(node: number, now: number): number {
    const wait = this.waitAt(node, now);
    this.usedUntil[node] = Math.max(now, this.usedUntil[node] as number) + (this.cost[node] as number);
    return wait;
  }
}
