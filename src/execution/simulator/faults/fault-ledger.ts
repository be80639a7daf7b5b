import { once } from '../../../base/once.ts';
import type { NodeBudget } from '../../../language/model/budget.ts';
import { faultActionWords, type PlainAction } from '../../../language/model/builtins/fault-actions.ts';
import { isDomain } from '../../../language/model/domains.ts';
import { targetedLinks } from '../../../language/model/fault-targets.ts';
import type { FaultAction } from '../../../language/model/scenario.ts';
import { fitsStake, isStakeBudget } from '../../../language/model/stake.ts';
import type { Budget, Zone } from '../../../language/model/system.ts';

type Limited = Exclude<Budget, { kind: 'loss' | 'duplicate' }>;
type Kind = Limited['kind'];

/** One node or zone that fails for a while, or a partition. */
interface Entry {
  readonly kind: Kind;
  /** A node; an outage's zone; -1 for a partition. */
  readonly target: number;
  /** The fault is active from `from` to `to` inclusive, in ns. `to` is Infinity for a permanent fault. */
  readonly from: number;
  to: number;
  /** The budget that pays for it, -1 for a fault that the scenario writes. */
  readonly budget: number;
}

/** The nodes or the zone that an action charges to a budget. A partition has the single target -1, the network. */
function targetsOf(action: PlainAction, kind: Kind): readonly number[] {
  if (kind === 'partition') return [-1];
  if ('zone' in action) return [action.zone];
  return 'nodes' in action ? action.nodes : [];
}

/**
 * Tracks when faults are active, including the scenario's future faults, and tells chaos how long a budget has room for
 * another. A fault of the scenario is charged to every budget that could cover it, so the total is within the fault
 * model however it is attributed.
 */
export class FaultLedger {
  private entries: Entry[] = [];
  /** Nodes that lose their disk at some time in the run. */
  private readonly wiped = new Set<number>();
  /** Zones in which an outage takes all disks at some time in the run. */
  private readonly wipedZones = new Set<number>();

  constructor(private readonly zones: readonly Zone[]) {}

  /**
   * Registers an action of the scenario in advance. If its time depends on the run, it counts as permanent. If its
   * targets do, it counts for all possible targets. Such an action is never assumed to end another fault.
   */
  write({ action, at, when, choices }: FaultAction): void {
    if (faultActionWords[action.kind].ends && (when || choices)) return;
    this.add(when && 'for' in action ? ({ ...action, for: null } as PlainAction) : action, at, -1);
  }

  /** Registers an action at the time `at`. The scenario's own actions are registered in advance, in order of time. */
  add(action: PlainAction, at: number, budget: number): void {
    const { budget: kind, ends } = faultActionWords[action.kind];
    if (ends) this.end(ends, at, targetsOf(action, ends));
    if (action.kind === 'crash' && action.loses === 'all') for (const node of action.nodes) this.wiped.add(node);
    if (action.kind === 'outage' && action.loses === 'all') this.wipedZones.add(action.zone);
    if (!kind || kind === 'loss' || kind === 'duplicate') return;
    // Chaos slows links as part of a node's timing fault. Links that a scenario slows are not charged to any budget.
    if (budget < 0 && kind === 'timing' && targetedLinks(action)) return;
    const lasts = 'for' in action ? (action.for ?? Number.POSITIVE_INFINITY) : Number.POSITIVE_INFINITY;
    const waits = action.kind === 'crash' && (action.after_sends || action.after_syncs) ? (action.within ?? Number.POSITIVE_INFINITY) : 0;
    for (const target of targetsOf(action, kind)) this.entries.push({ kind, target, from: at, to: at + lasts + waits, budget });
  }

  /** Charges a fault to a budget from `from` to `to`, for faults that consist of several actions. */
  hold(kind: Kind, target: number, from: number, to: number, budget: number): void {
    this.entries.push({ kind, target, from, to, budget });
  }

  /**
   * The last time until which a new fault of `target`, starting now, stays within the budget. It is Infinity if there
   * is no limit, and -1 if the budget is already used up. The function serves all targets, until the ledger changes.
   */
  roomUntil(budget: Limited, index: number, now: number): (target: number) => number {
    const others = this.entries.filter((entry) => entry.to >= now && this.concerns(entry, budget, index));
    const count = budget.kind === 'partition' ? 1 : budget.count;
    const moments = [now, ...others.filter(({ from }) => from > now).map(({ from }) => from)].sort((a, b) => a - b);
    const failingAt = moments.map((moment) => ({ moment, targets: once(() => this.failingAt(moment, others, budget)) }));
    return (target) => {
      for (const { moment, targets } of failingAt) {
        const failing = targets();
        // Each partition counts, but a node or zone that has already failed doesn't count twice.
        const added = budget.kind !== 'partition' && failing.has(target) ? 0 : 1;
        const exceedsStake = added > 0 && isStakeBudget(budget) && !fitsStake(budget, [...failing, target]);
        if (failing.size + added > count || exceedsStake) return moment === now ? -1 : moment - 1;
      }
      return Number.POSITIVE_INFINITY;
    };
  }

  private failingAt(moment: number, entries: readonly Entry[], budget: Limited): ReadonlySet<number> {
    const active = entries.filter(({ from, to }) => from <= moment && to >= moment);
    return new Set(active.flatMap((entry) => this.targetsIn(entry, budget)));
  }

  /**
   * Whether a crash may also wipe the node's disk. A lost disk counts for the rest of the run, because the ledger can't
   * know when its data has been replicated again.
   */
  mayWipe(budget: Pick<NodeBudget, 'nodes' | 'count' | 'stake'>, node: number): boolean {
    const wiped = budget.nodes.filter((other) => this.wiped.has(other));
    return this.wiped.has(node) || (wiped.length < budget.count && fitsStake(budget, [...wiped, node]));
  }

  /** The same for an outage and all disks in its zone. */
  mayWipeZone({ zones, count }: { readonly zones: readonly number[]; readonly count: number }, zone: number): boolean {
    const isWiped = (each: number): boolean =>
      [...this.wipedZones].some((wiped) => this.isWithin(each, wiped) || this.isWithin(wiped, each));
    return isWiped(zone) || zones.filter(isWiped).length < count;
  }

  /** Whether a node or zone currently has a fault of this kind, from any source. */
  isFailing(kind: Kind, target: number, now: number): boolean {
    return this.entries.some((entry) => entry.kind === kind && entry.target === target && entry.from <= now && entry.to >= now);
  }

  private concerns(entry: Entry, budget: Limited, index: number): boolean {
    if (entry.kind === 'crash' && budget.kind === 'outage') return entry.budget < 0 && budget.coversCrashes === true;
    return entry.kind === budget.kind && (entry.budget < 0 || entry.budget === index);
  }

  /** The budget's nodes or zones that an entry affects. An outage of an enclosing zone affects all of the budget's zones in it. */
  private targetsIn({ kind, target }: Entry, budget: Limited): readonly number[] {
    if (budget.kind === 'partition') return [-1];
    if (budget.kind !== 'outage') return (budget.stake?.holders ?? budget.nodes).includes(target) ? [target] : [];
    if (kind === 'crash') return budget.zones.filter((zone) => this.zones[zone]?.nodes.includes(target));
    if (kind !== 'outage' || budget.zones.includes(target)) return [target];
    return budget.zones.filter((zone) => this.isWithin(zone, target));
  }

  /** The nodes that the scenario's own actions make faulty at any time in this way. */
  writtenTargets(kind: Kind): number[] {
    return this.entries.flatMap((entry) => (entry.budget < 0 && entry.kind === kind ? [entry.target] : []));
  }

  /** A domain is taken to be affected by the outage of whatever overlaps it. */
  private isWithin(zone: number, outer: number): boolean {
    const [one, other] = [this.zones[zone], this.zones[outer]];
    if (isDomain(one) || isDomain(other)) return one?.nodes.some((node) => other?.nodes.includes(node)) ?? false;
    let at = zone;
    while (at >= 0 && at !== outer) at = this.zones[at]?.parent ?? -1;
    return at === outer;
  }

  private end(kind: Kind, at: number, targets: readonly number[]): void {
    for (const entry of this.entries) {
      if (entry.kind === kind && entry.from <= at && entry.to > at && targets.includes(entry.target)) entry.to = at;
    }
  }
}
