import { formatDuration } from '../../../base/units.ts';
import { zoneNoun } from '../../../language/model/domains.ts';
import type { Exploration } from '../../../language/model/exploration.ts';
import type { Budget, FaultySide, System } from '../../../language/model/system.ts';
import type { Interner } from '../states/interner.ts';
import type { AllowedFaults } from './allowed-faults.ts';
import { CannotExplore } from './cannot-explore.ts';
import { budgetCases } from './domain-budgets.ts';
import { budgetsOf, type OmissionBudget, type PauseBudget, pauseBudgetsIn, tracksLosses } from './explored-code.ts';

/** The limit on the number of different partitions, and on the number of sets of omitting nodes. */
const maxChoices = 1_000;

/** A step of the environment that runs no handler. Nodes are those of the system, not node indexes. */
export type FaultEvent =
  | { readonly kind: 'omission'; readonly omitting: readonly Omitting[] }
  | { readonly kind: 'partition'; readonly side: readonly number[] }
  | { readonly kind: 'heal' }
  /** A node is paused for at most `maxDuration` ns. `wake` ends the pause. */
  | { readonly kind: 'pause'; readonly node: number; readonly maxDuration: number }
  | { readonly kind: 'wake'; readonly node: number }
  /** A node's clock jumps by `offset` ns. The node's own state records that. */
  | { readonly kind: 'skew'; readonly node: number; readonly offset: number }
  /** A Byzantine node changes its behavior. Like any other fault, that restarts the liveness properties. */
  | { readonly kind: 'byzantine'; readonly node: number }
  /** A client's call never reached its node. */
  | { readonly kind: 'lost call'; readonly client: number; readonly node: number; readonly operation: string }
  | { readonly kind: 'lost message'; readonly name: string; readonly from: number; readonly to: number }
  | { readonly kind: 'outage'; readonly zone: number };

interface Omitting {
  readonly node: number;
  readonly side: FaultySide;
}

interface Pause {
  readonly node: number;
  /** The time in ns by which the node resumes. */
  readonly until: number;
  /** The index of the budget that allows the pause. */
  readonly budget: number;
}

/** The faults that are active, and the remaining budgets for more. */
interface FaultState {
  readonly omitting: readonly Omitting[];
  /** The nodes on one side of the partition. It is empty if there is no partition. */
  readonly side: readonly number[];
  /** The time in ns by which the partition heals. */
  readonly until: number;
  /** The remaining numbers of partitions and outages. */
  readonly partitions: number;
  readonly outages: number;
  readonly paused: readonly Pause[];
  /** The remaining number of pauses. */
  readonly pauses: number;
  /** The zone whose nodes are in the middle of crashing, or -1. */
  readonly failingZone: number;
  /** The crashed nodes that a `for` brings back, each with the time in ns by which it does. */
  readonly down: readonly { readonly node: number; readonly until: number }[];
}

export interface FaultTransition {
  readonly event: FaultEvent;
  readonly next: number;
}

/**
 * Partitions, omissions, pauses and outages, which can't be recorded in the state of a single node. Each `FaultState` is interned, and its
 * id is a slot of the state vector. During a partition, messages between the sides may be lost but need not be, which also covers partial
 * and one-way partitions. The same holds for the messages of an omitting node.
 */
export class NetworkFaults {
  /** The choices of omitting nodes, one of which begins each run. It is empty if there are no omission faults. */
  readonly initialEvents: readonly FaultEvent[];
  readonly partitions: number;
  readonly outages: number;
  /** The number of nodes that omit messages. */
  readonly omitting: number;
  readonly pauses: number;
  /** In ns. */
  readonly longestPause: number;
  private readonly pauseBudgets: readonly PauseBudget[];
  /** The longest duration of a partition in ns, or null if it may never heal. */
  private readonly heals: number | null;
  /** The longest crash of each node that has a limit, in ns. Without a clock, a limit only means that the node comes back. */
  private readonly crashLimits: ReadonlyMap<number, number>;
  private readonly sides: readonly (readonly number[])[];
  private readonly states: FaultState[] = [];
  private readonly ids = new Map<string, number>();
  private readonly transitionCache = new Map<string, readonly FaultTransition[]>();

  private constructor(
    budgets: readonly Budget[],
    { partitions, pauses, duration, calls }: Exploration,
    private readonly faults: AllowedFaults,
    nodes: readonly number[],
    isTracked: boolean,
    private readonly interner: Interner,
  ) {
    const splitting = isTracked ? budgets.filter((budget) => budget.kind === 'partition') : [];
    const omissions = budgets.filter((budget): budget is OmissionBudget => isTracked && budget.kind === 'omission' && budget.count > 0);
    const sets = budgetCases(faults.system.zones, omissions).flatMap(omittingSets);
    this.initialEvents = omissions.length === 0 ? [] : sets.map((omitting) => ({ kind: 'omission', omitting }));
    this.omitting = sets.reduce((most, set) => Math.max(most, set.length), 0);
    // A client that retries can be cut off from all nodes. For other clients, that looks the same as a late call.
    const retrying = calls.filter(({ timeout, retries }) => duration !== null && timeout !== null && retries > 0);
    const outside = [...new Set(retrying.flatMap(({ clients }) => clients))].filter((client) => !nodes.includes(client));
    this.partitions = splitting.length > 0 && nodes.length + outside.length > 1 ? partitions : 0;
    this.heals = splitting.some((budget) => budget.for === null) ? null : Math.max(0, ...splitting.map((budget) => budget.for ?? 0));
    // A partition is named by the side that doesn't contain the first node.
    const sides = this.partitions === 0 ? [] : [...subsetsOf(nodes.slice(1), 'the network can split'), outside];
    this.sides = sides.filter(({ length }) => length > 0);
    this.outages = faults.outages;
    // Without a clock, any step can be delayed anyway, so pauses add no runs.
    this.pauseBudgets = duration === null ? [] : pauseBudgetsIn(budgets);
    const atOnce = this.pauseBudgets.reduce((sum, { count, nodes: targets }) => sum + Math.min(count, targets.length), 0);
    this.pauses = atOnce === 0 ? 0 : (pauses ?? Math.min(atOnce, nodes.length));
    this.longestPause = Math.max(0, ...this.pauseBudgets.map(({ pause }) => pause));
    const limits = duration === null ? [] : nodes.map((node) => [node, faults.longestCrash(node)] as const);
    this.crashLimits = new Map(limits.filter(([, limit]) => limit <= (duration ?? 0)));
  }

  /**
   * Null if states need not record any of these faults. Without a clock, a message can always be late. Without liveness, it can also stay
   * in flight forever, which covers partitions and omissions.
   */
  static of(
    system: System,
    exploration: Exploration,
    faults: AllowedFaults,
    nodes: readonly number[],
    interner: Interner,
  ): NetworkFaults | null {
    const budgets = budgetsOf(system, exploration);
    const made = new NetworkFaults(budgets, exploration, faults, nodes, tracksLosses(exploration), interner);
    return made.initialEvents.length + made.partitions + made.outages + made.pauses + made.crashLimits.size > 0 ? made : null;
  }

  /** The fault state at the start of a run, in which `failed` zones went down before their nodes started. */
  initial(event: FaultEvent | undefined, failed: number): number {
    const { partitions, pauses } = this;
    const outages = this.outages - failed;
    const omitting = event?.kind === 'omission' ? event.omitting : [];
    const until = Number.POSITIVE_INFINITY;
    return this.intern({ omitting, side: [], until, partitions, outages, paused: [], pauses, failingZone: -1, down: [] });
  }

  /** The partitions, heals and outages that can happen at time `now` (ns). `statuses` has a `NodeStatus` for each node index. */
  transitions(id: number, now: number, statuses: readonly number[]): readonly FaultTransition[] {
    const state = this.states[id] as FaultState;
    const key = `${id} ${now} ${state.outages > 0 ? statuses : ''}`;
    let transitions = this.transitionCache.get(key);
    if (!transitions) {
      transitions = this.transitionsFrom(state, now, statuses);
      this.transitionCache.set(key, transitions);
    }
    return transitions;
  }

  private transitionsFrom(state: FaultState, now: number, statuses: readonly number[]): readonly FaultTransition[] {
    const transitions: FaultTransition[] = [];
    const add = (event: FaultEvent, change: Partial<FaultState>): void => {
      transitions.push({ event, next: this.intern({ ...state, ...change }) });
    };
    if (state.side.length > 0) add({ kind: 'heal' }, { side: [], until: Number.POSITIVE_INFINITY });
    else if (state.partitions > 0) {
      const until = now + (this.heals ?? Number.POSITIVE_INFINITY);
      for (const side of this.sides) add({ kind: 'partition', side }, { side, until, partitions: state.partitions - 1 });
    }
    if (state.outages > 0) {
      for (const zone of this.faults.failingZones(statuses)) {
        // The outage also keeps down the nodes that have crashed before it.
        const inside = this.faults.system.zones[zone]?.nodes ?? [];
        const down = state.down.map(({ node, until }) => ({
          node,
          until: inside.includes(node) ? now + (this.crashLimits.get(node) ?? 0) : until,
        }));
        add({ kind: 'outage', zone }, { failingZone: zone, outages: state.outages - 1, down });
      }
    }
    return transitions;
  }

  /** Whether a message between two nodes may be lost. */
  loses(id: number, from: number, to: number): boolean {
    const { side, omitting } = this.states[id] as FaultState;
    if (from === to) return false;
    if (side.length > 0 && side.includes(from) !== side.includes(to)) return true;
    return omitting.some((each) => (each.node === from && each.side !== 'receive') || (each.node === to && each.side !== 'send'));
  }

  isSplit(id: number): boolean {
    return (this.states[id] as FaultState).side.length > 0;
  }

  /** Whether a partition may keep two nodes apart. */
  separates(id: number, a: number, b: number): boolean {
    const { side } = this.states[id] as FaultState;
    return side.length > 0 && side.includes(a) !== side.includes(b);
  }

  /** Whether a call or an answer may be lost. The client may be on either side of a partition. */
  losesClientMessage(id: number, from: number, to: number): boolean {
    return this.isSplit(id) || this.loses(id, from, to);
  }

  /** The earliest time in ns by which a partition, a pause or a crash must end. */
  nextDeadline(id: number): number {
    const { until, paused, down } = this.states[id] as FaultState;
    const earlier = (first: number, fault: { readonly until: number }): number => Math.min(first, fault.until);
    return down.reduce(earlier, paused.reduce(earlier, until));
  }

  /** Whether a paused node must resume at time `now` (ns). */
  mustResume(id: number, now: number): boolean {
    return (this.states[id] as FaultState).paused.some(({ until }) => until <= now);
  }

  isPaused(id: number, node: number): boolean {
    return (this.states[id] as FaultState).paused.some((pause) => pause.node === node);
  }

  /** The pauses that a node can begin at time `now`, one for each budget. `end` is the end of the run. Both are in ns. */
  pauseTransitions(id: number, node: number, now: number, end: number): readonly FaultTransition[] {
    const state = this.states[id] as FaultState;
    if (state.pauses === 0) return [];
    return this.pauseBudgets.flatMap(({ nodes, count, pause }, budget) => {
      if (!nodes.includes(node) || state.paused.filter((other) => other.budget === budget).length >= count) return [];
      const until = now + pause > end ? Number.POSITIVE_INFINITY : now + pause;
      const paused = [...state.paused, { node, until, budget }].sort((a, b) => a.node - b.node);
      const next = this.intern({ ...state, paused, pauses: state.pauses - 1 });
      return [{ event: { kind: 'pause', node, maxDuration: pause }, next }];
    });
  }

  /** The fault state after a node resumes. */
  resumed(id: number, node: number): number {
    const state = this.states[id] as FaultState;
    return this.intern({ ...state, paused: state.paused.filter((pause) => pause.node !== node) });
  }

  /** The fault state after a node has crashed at time `now`, or has recovered. `end` is the end of the run. Both are in ns. */
  withCrash(id: number, node: number, isDown: boolean, now: number, end: number): number {
    const limit = this.crashLimits.get(node);
    if (limit === undefined) return id;
    const state = this.states[id] as FaultState;
    const others = state.down.filter((each) => each.node !== node);
    const own = isDown && now + limit <= end ? [{ node, until: now + limit }] : [];
    return this.intern({ ...state, down: [...others, ...own].sort((a, b) => a.node - b.node) });
  }

  /** Whether this fault state may last forever. */
  mayPersist(id: number): boolean {
    const { side, failingZone } = this.states[id] as FaultState;
    return failingZone < 0 && (side.length === 0 || this.heals === null);
  }

  /** The zone whose nodes are in the middle of crashing, or -1. */
  failingZoneIn(id: number): number {
    return (this.states[id] as FaultState).failingZone;
  }

  /** The fault state after the last node of the failing zone has crashed. */
  afterOutage(id: number): number {
    return this.intern({ ...(this.states[id] as FaultState), failingZone: -1 });
  }

  private intern(state: FaultState): number {
    const key = JSON.stringify([...Object.values(state), state.until === Number.POSITIVE_INFINITY]);
    let id = this.ids.get(key);
    if (id === undefined) {
      this.interner.admit();
      id = this.states.length;
      this.states.push(state);
      this.ids.set(key, id);
    }
    return id;
  }
}

/** `the network splits: r[1] and r[2] are cut off from the others` */
export function faultEventText(event: FaultEvent, { nodes, zones }: System): string {
  const names = (named: readonly number[]): string => named.map((node) => nodes[node]?.name ?? '').join(' and ');
  switch (event.kind) {
    case 'omission':
      return event.omitting
        .map(
          ({ node, side }) =>
            `${names([node])} may lose messages that it ${side === 'send' || side === 'receive' ? `${side}s` : 'sends or receives'}`,
        )
        .join(', and ');
    case 'byzantine':
      return `${names([event.node])} has a new Byzantine fault, after which each \`eventually\` must be met again`;
    case 'partition':
      return `the network splits: ${names(event.side)} ${event.side.length === 1 ? 'is' : 'are'} cut off from the others`;
    case 'heal':
      return 'the partition heals';
    case 'pause':
      return `${names([event.node])} is paused`;
    case 'wake':
      return `${names([event.node])} resumes`;
    case 'skew':
      return `the clock of ${names([event.node])} jumps ${event.offset < 0 ? 'back' : 'forward'} by ${formatDuration(Math.abs(event.offset))}`;
    case 'lost call':
      return `${names([event.client])} calls ${event.operation} at ${names([event.node])}, but the call is lost`;
    case 'lost message':
      return `${event.name} from ${names([event.from])} to ${names([event.to])} is lost`;
    case 'outage':
      return `${zoneNoun(zones[event.zone])} ${zones[event.zone]?.name} fails`;
  }
}

/** The largest sets of omitting nodes that the budgets allow. */
function omittingSets(budgets: readonly OmissionBudget[]): readonly (readonly Omitting[])[] {
  return budgets.reduce<readonly (readonly Omitting[])[]>(
    (made, { nodes: targets, count, side }) =>
      made.flatMap((before) =>
        subsetsOf(targets, 'nodes can omit messages', Math.min(count, targets.length)).map((chosen) => [
          ...before,
          ...chosen.map((node) => ({ node, side })),
        ]),
      ),
    [[]],
  );
}

/** The subsets of the given size, or all subsets. */
function subsetsOf(nodes: readonly number[], what: string, size: number | null = null): readonly (readonly number[])[] {
  let sets: (readonly number[])[] = [[]];
  for (const [at, node] of nodes.entries()) {
    sets = [...sets, ...sets.filter((set) => set.length !== size).map((set) => [...set, node])];
    // Drops the sets that can no longer reach the size.
    if (size !== null) sets = sets.filter((set) => set.length + nodes.length - at - 1 >= size);
    if (sets.length > maxChoices) throw new CannotExplore(`${what} in too many ways to try them all`);
  }
  return sets;
}
