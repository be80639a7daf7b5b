import { enumerated, formatDuration, formatRatio } from '../../../base/units.ts';
import type { Exploration } from '../../../language/model/exploration.ts';
import type { System } from '../../../language/model/system.ts';
import { budgetsOf, builtinsReadBy, codeOf, membersOf } from './explored-code.ts';

/** How the clock of one node differs from true time. It is part of the node's state, and survives a crash. */
export interface NodeClock {
  /** The clock runs at 1 + `drift` times the true rate. */
  readonly drift: number;
  /** What `skew` adds to `now`, in ns. */
  readonly offset: number;
  /** Whether the clock has been wrong and was corrected. It doesn't jump again then. */
  readonly isCorrected: boolean;
}

export const trueClock: NodeClock = { drift: 0, offset: 0, isCorrected: false };

/** The declared bound on the drift of a node's clock. */
export function driftOf({ groups, nodes }: System, node: number): number {
  return groups[nodes[node]?.group ?? -1]?.attributes.drift ?? 0;
}

export function nodeClockKey(clock: NodeClock): string {
  return clock === trueClock ? '' : ` ${clock.drift} ${clock.offset} ${clock.isCorrected}`;
}

/**
 * The clock rates and offsets that an exploration with a `duration` tries. Leases and timestamps break first at the extremes, so a clock
 * with a `drift` runs at the true rate or at one of its two bounds for the whole run. A clock with a `skew` can jump by exactly that much,
 * forward or back, and can be corrected later.
 */
export class NodeClocks {
  /** By node of the system, its `drift` and the values of `skew` in its budgets. */
  private readonly drifts: number[] = [];
  private readonly skews: (readonly number[])[] = [];

  private constructor(system: System, exploration: Exploration) {
    // A jump changes neither `monotonic` nor timers.
    const readsNow = codeOf(system, exploration).some((code) => builtinsReadBy(code).has('now'));
    const budgets = readsNow ? budgetsOf(system, exploration) : [];
    for (const node of membersOf(system)) {
      const skews = budgets.flatMap((each) =>
        each.kind === 'timing' && each.count > 0 && each.nodes.includes(node) ? (each.skew ?? []) : [],
      );
      this.drifts[node] = driftOf(system, node);
      this.skews[node] = [...new Set(skews)];
    }
  }

  /** Null if all clocks are correct, or if the exploration ignores time. */
  static of(system: System, exploration: Exploration): NodeClocks | null {
    const clocks = exploration.duration === null ? null : new NodeClocks(system, exploration);
    return clocks && (clocks.mayJump || clocks.drifts.some((drift) => drift > 0)) ? clocks : null;
  }

  get mayJump(): boolean {
    return this.skews.some(({ length }) => length > 0);
  }

  /** The clocks that a node can begin a run with. The correct one comes first. */
  initial(node: number): readonly NodeClock[] {
    const bound = this.drifts[node] as number;
    const rates = bound > 0 ? [trueClock, { ...trueClock, drift: -bound }, { ...trueClock, drift: bound }] : [trueClock];
    return [...rates, ...rates.flatMap((clock) => this.afterJump(node, clock))];
  }

  /** The clocks that a node can have after its next jump. */
  afterJump(node: number, clock: NodeClock): readonly NodeClock[] {
    if (clock.offset !== 0) return [{ ...clock, offset: 0, isCorrected: true }];
    return clock.isCorrected ? [] : (this.skews[node] ?? []).flatMap((skew) => [skew, -skew].map((offset) => ({ ...clock, offset })));
  }

  /** The rates and offsets for the claim of a proof, such as `clock rates of 99%, 100% or 101%`. */
  get tried(): readonly string[] {
    const ascending = (values: readonly number[]): readonly number[] => [...new Set(values)].sort((a, b) => a - b);
    const rates = ascending(this.drifts.flatMap((drift) => [1 - drift, 1, 1 + drift])).map(formatRatio);
    const offsets = ascending(this.skews.flat()).map((skew) => `±${formatDuration(skew)}`);
    return [
      ...(rates.length > 1 ? [`clock rates of ${rates.slice(0, -1).join(', ')} or ${rates.at(-1)}`] : []),
      ...(offsets.length > 0 ? [`clock jumps of ${enumerated(offsets)}`] : []),
    ];
  }

  /** What a proof takes for granted about clocks. */
  get assumed(): readonly string[] {
    return [
      ...(this.drifts.some((drift) => drift > 0)
        ? ['each clock runs at a constant rate: exact, or as fast or slow as its `drift` allows']
        : []),
      ...(this.mayJump ? ['each clock is off at most once in a run, and then by its full `skew`'] : []),
    ];
  }
}

/** `runs 30% slow and is 15ms ahead`. It is empty for a correct clock. */
export function nodeClockText({ drift, offset }: NodeClock): string {
  return [
    ...(drift === 0 ? [] : [`runs ${formatRatio(Math.abs(drift))} ${drift < 0 ? 'slow' : 'fast'}`]),
    ...(offset === 0 ? [] : [`is ${formatDuration(Math.abs(offset))} ${offset < 0 ? 'behind' : 'ahead'}`]),
  ].join(' and ');
}
