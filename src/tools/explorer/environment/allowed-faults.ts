import type { Links } from '../../../execution/simulator/network/links.ts';
import { hasRelays, listNetworks } from '../../../execution/simulator/network/relays.ts';
import { limitOfCrashes, listStopBudgets } from '../../../language/model/crash-lengths.ts';
import { isDomainBudget, isZoneWithin } from '../../../language/model/domains.ts';
import type { Exploration } from '../../../language/model/exploration.ts';
import { fitsStake, groupByStake } from '../../../language/model/stake.ts';
import type { Budget, System } from '../../../language/model/system.ts';
import { budgetCases } from './domain-budgets.ts';
import { pauseBudgetsIn, tracksLosses } from './explored-code.ts';
import { hasNoLatency } from './minimum-latencies.ts';
import { NodeStatus } from './node-status.ts';
import type { Way } from './ways.ts';
import { Ways } from './ways.ts';

type ZoneBudget = Extract<Budget, { readonly zones: readonly number[] }>;
type NodeBudget = Extract<Budget, { readonly recovers: boolean; readonly nodes: readonly number[] }>;

/** A fault that counts against a `timing` budget. It can be charged to any one of its `nodes`. An `offset` is in ns. */
export type TimingFault = { readonly nodes: readonly number[] } & (
  | { readonly kind: 'slow' | 'pause' }
  | { readonly kind: 'skew'; readonly offset: number }
);

/** Answers which faults the fault model and the links allow. Parameters called `statuses` hold a `NodeStatus` for each node index. */
export class AllowedFaults {
  /** The maximum number of crashes in a run. */
  readonly crashes: number;
  readonly duplicates: number;
  readonly maxByzantine: number;
  /** The maximum number of zone outages in a run. */
  readonly outages: number;
  private readonly crashBudgets: readonly NodeBudget[];
  private readonly byzantineBudgets: readonly NodeBudget[];
  private readonly duplicated: readonly (readonly number[] | null)[];
  private readonly lossy: readonly (readonly number[] | null)[];
  private readonly outageBudgets: readonly ZoneBudget[];
  /** The nodes (null: all) whose messages partitions and omissions can lose at any time, if states don't record those faults. */
  private readonly silenced: readonly (readonly number[] | null)[];
  readonly hasPartitions: boolean;
  private readonly fullyLossy: AllowedFaults['lossy'];
  private readonly countsDomains: boolean;
  private readonly pauseBudgets: readonly NodeBudget[];
  private readonly byzantineCases: readonly (readonly NodeBudget[])[];
  private readonly pauseCases: readonly (readonly NodeBudget[])[];
  private readonly timingCases: readonly (readonly NodeBudget[])[];
  private readonly slowBudgets: readonly NodeBudget[];
  /** Whether the `timing` budgets keep some nodes from being slow at the same time. */
  readonly limitsSlowNodes: boolean;
  readonly ways: Ways;
  /** Whether a Byzantine node can drop messages that it should forward. */
  readonly hasByzantineRelays: boolean;

  constructor(
    readonly system: System,
    exploration: Exploration,
    private readonly nodes: readonly number[],
    private readonly links: Links,
  ) {
    const { faults, crashes, duplicates, duration, pauses } = exploration;
    const budgets = faults === null ? [] : (system.faultModels[faults]?.budgets ?? []);
    this.crashBudgets = budgets.filter((budget): budget is NodeBudget => budget.kind === 'crash');
    this.byzantineBudgets = budgets.filter((budget): budget is NodeBudget => budget.kind === 'byzantine' && budget.count > 0);
    this.maxByzantine = Math.min(nodes.length, sizeOf(this.byzantineBudgets));
    this.outageBudgets = budgets.filter((budget): budget is ZoneBudget => budget.kind === 'outage' && budget.count > 0);
    this.outages = this.outageBudgets.reduce((sum, { count, zones }) => sum + Math.min(count, zones.length), 0);
    const atOnce = sizeOf(this.crashBudgets);
    this.crashes = atOnce === 0 ? 0 : (crashes ?? Math.min(atOnce, nodes.length));
    this.lossy = budgets.flatMap((budget) => (budget.kind === 'loss' && budget.probability > 0 ? [budget.nodes] : []));
    this.fullyLossy = budgets.flatMap((budget) => (budget.kind === 'loss' && budget.probability >= 1 ? [budget.nodes] : []));
    this.countsDomains = budgets.some(isDomainBudget);
    this.hasPartitions = budgets.some(({ kind }) => kind === 'partition');
    this.pauseBudgets = pauses === 0 ? [] : pauseBudgetsIn(budgets);
    this.byzantineCases = budgetCases(system.zones, this.byzantineBudgets);
    this.pauseCases = budgetCases(system.zones, this.pauseBudgets);
    const timing = budgets.filter((budget): budget is NodeBudget => duration !== null && budget.kind === 'timing');
    this.limitsSlowNodes = timing.some(
      (budget) => budget.factor > 1 && budget.count > 0 && (budget.count < budget.nodes.length || isDomainBudget(budget)),
    );
    this.timingCases = this.limitsSlowNodes || timing.some(({ skew }) => skew !== undefined) ? budgetCases(system.zones, timing) : [];
    this.slowBudgets = budgets.filter((budget): budget is NodeBudget => budget.kind === 'timing' && budget.count > 0 && budget.factor > 1);
    this.silenced = tracksLosses(exploration) ? [] : budgets.flatMap(silencedBy);
    this.duplicated = budgets.flatMap((budget) => (budget.kind === 'duplicate' && budget.probability > 0 ? [budget.nodes] : []));
    this.duplicates = this.duplicated.length > 0 || links.duplicate.some((shard) => shard > 0) ? duplicates : 0;
    this.ways = new Ways(
      system,
      (node) => this.hasPartitions || this.mayGoDown(node),
      (node) => this.mayBeByzantine([node]),
    );
    this.hasByzantineRelays = this.maxByzantine > 0 && hasRelays(system);
  }

  /** Whether a node can crash, alone or with its zone. */
  mayGoDown(node: number): boolean {
    if (this.crashes > 0 && this.crashBudgets.some(({ count, nodes }) => count > 0 && nodes.includes(node))) return true;
    return this.outageBudgets.some(({ zones }) => zones.some((zone) => this.system.zones[zone]?.nodes.includes(node)));
  }

  /** Whether a fault that no state records can stop a node: it runs no protocol, and crashes or turns Byzantine. */
  mayFailUnseen(node: number): boolean {
    return !this.nodes.includes(node) && (this.mayGoDown(node) || this.mayBeByzantine([node]));
  }

  /** Whether a budget for these nodes (null: all) affects one of the links that a message crosses. */
  private isCrossed(nodes: readonly number[] | null, { from, to, relays }: Way): boolean {
    return nodes === null || nodes.includes(from) || nodes.includes(to) || relays.some((node) => nodes.includes(node));
  }

  /**
   * Whether the nodes can have these statuses at the same time. The node at index `crashed` (-1 for none) must count as a crash, not as
   * part of an outage.
   */
  allows(statuses: readonly number[], crashed: number): boolean {
    return this.isWithinBudgets(statuses, crashed, this.crashBudgets, this.outageBudgets);
  }

  /** Whether the nodes that are down can stay down forever. */
  mayStayDown(statuses: readonly number[]): boolean {
    const lasting = <Each extends { readonly recovers: boolean }>(budgets: readonly Each[]): readonly Each[] =>
      budgets.filter(({ recovers }) => !recovers);
    return this.isWithinBudgets(statuses, -1, lasting(this.crashBudgets), lasting(this.outageBudgets));
  }

  /** The zones that can fail now. */
  failingZones(statuses: readonly number[]): readonly number[] {
    return this.system.zones.flatMap(({ index, nodes }) => {
      const rest = statuses.map((status, nodeIndex) => (nodes.includes(this.nodes[nodeIndex] as number) ? NodeStatus.up : status));
      const hits = statuses.some((status, nodeIndex) => status === NodeStatus.up && nodes.includes(this.nodes[nodeIndex] as number));
      const isAllowed = this.outageBudgets.some((budget) => {
        if (!hits || !budget.zones.some((zone) => isZoneWithin(this.system.zones, index, zone))) return false;
        const left = this.outageBudgets.map((each) => (each === budget ? { ...each, count: each.count - 1 } : each));
        return this.isWithinBudgets(rest, -1, this.crashBudgets, left);
      });
      return isAllowed ? [index] : [];
    });
  }

  /** Tries each choice of failed zones. The other nodes that are down must then fit into the crash budgets. */
  private isWithinBudgets(
    statuses: readonly number[],
    crashed: number,
    budgets: readonly NodeBudget[],
    outageBudgets: readonly ZoneBudget[],
  ): boolean {
    const faults = statuses.flatMap((status, nodeIndex) =>
      status === NodeStatus.up || status === NodeStatus.byzantine ? [] : [{ node: this.nodes[nodeIndex] as number, status, nodeIndex }],
    );
    const isCrashed = (failed: readonly number[]): boolean =>
      fitsBudgets(
        budgets,
        faults.filter(
          ({ node, nodeIndex }) => nodeIndex === crashed || !failed.some((zone) => this.system.zones[zone]?.nodes.includes(node)),
        ),
        (budget, { node, status }) => covers(budget, node, status),
      );
    const fail = (budget: number, from: number, count: number, failed: readonly number[]): boolean => {
      if (isCrashed(failed)) return true;
      const { zones, count: maxCount } = outageBudgets[budget] ?? { zones: [], count: 0 };
      if (budget >= outageBudgets.length) return false;
      for (let i = from; i < zones.length && count < maxCount; i++) {
        if (fail(budget, i + 1, count + 1, [...failed, zones[i] as number])) return true;
      }
      return fail(budget + 1, 0, 0, failed);
    };
    return fail(0, 0, 0, []);
  }

  /** Whether these nodes can all be Byzantine. */
  mayBeByzantine(nodes: readonly number[]): boolean {
    return this.maxByzantine > 0 && fitsOneCase(this.byzantineCases, nodes);
  }

  /** Whether these nodes can all be paused at the same time. */
  mayPause(nodes: readonly number[]): boolean {
    return fitsOneCase(this.pauseCases, nodes);
  }

  /** Whether the `timing` budgets allow these faults at the same time. A budget counts each node once, however many faults it has. */
  allowsTiming(faults: readonly TimingFault[]): boolean {
    const assign = (budgets: readonly NodeBudget[], at: number, charged: readonly (readonly number[])[]): boolean => {
      const fault = faults[at];
      if (!fault) return true;
      const choices = budgets.flatMap(({ count, nodes, pause, skew = 0, factor }, budget) => {
        const isCovered = fault.kind === 'skew' ? Math.abs(fault.offset) <= skew : fault.kind === 'slow' ? factor > 1 : pause !== undefined;
        return fault.nodes.flatMap((node) =>
          isCovered && nodes.includes(node) ? [{ budget, count, node, used: charged[budget] ?? [] }] : [],
        );
      });
      if (choices.some(({ node, used }) => used.includes(node))) return assign(budgets, at + 1, charged);
      return choices.some(
        ({ budget, count, node, used }) => used.length < count && assign(budgets, at + 1, charged.with(budget, [...used, node])),
      );
    };
    return this.timingCases.some((budgets) =>
      assign(
        budgets,
        0,
        budgets.map(() => []),
      ),
    );
  }

  /** Whether a node can stop receiving permanently. */
  get mayStopReceiving(): boolean {
    return this.hasDowntime || this.maxByzantine > 0;
  }

  /** Whether a crash can lose durable state. */
  get losesWrites(): boolean {
    return this.crashes > 0 && this.crashBudgets.some(({ count, loses }) => count > 0 && loses !== undefined);
  }

  get hasDowntime(): boolean {
    return this.crashes > 0 || this.outages > 0;
  }

  /** Whether a node that has crashed can come back. If it has lost data, one budget must allow both the loss and the return. */
  recovers(nodeIndex: number, status: number = NodeStatus.crashed): boolean {
    const node = this.nodes[nodeIndex] as number;
    const zones = this.outageBudgets.flatMap((budget) => (budget.recovers && allowsLoss(budget, status) ? budget.zones : []));
    return (
      this.crashBudgets.some((budget) => budget.recovers && covers(budget, node, status)) ||
      zones.some((zone) => this.system.zones[zone]?.nodes.includes(node))
    );
  }

  /** The time in ns within which a crashed node is back, under every budget that can take it down. */
  longestCrash(node: number): number {
    const { zones } = this.system;
    const crashes = this.crashes > 0 ? listStopBudgets(this.crashBudgets, 'crash', node) : [];
    const outages = this.outageBudgets.filter((budget) => budget.zones.some((zone) => zones[zone]?.nodes.includes(node)));
    return limitOfCrashes([...crashes, ...outages]);
  }

  /** Whether a message can arrive twice. */
  mayDuplicate(way: Way): boolean {
    const { from, to, directClass: linkClass } = way;
    if (this.duplicates === 0 || from === to) return false;
    if (this.duplicated.some((nodes) => this.isCrossed(nodes, way))) return true;
    return linkClass < 0 ? this.links.duplicate.some((shard) => shard > 0) : (this.links.duplicate[linkClass] as number) > 0;
  }

  /** Whether a message can arrive at the very moment at which it is sent. */
  takesNoTime({ from, to, directClass }: Way): boolean {
    if (from === to) return true;
    const { classes } = this.system.network;
    const direct = classes[directClass];
    return direct ? hasNoLatency(direct) : classes.some(hasNoLatency);
  }

  get hasFifoLinks(): boolean {
    const { nodes, links, system, ways } = this;
    if (!links.fifo.includes(1)) return false;
    return system.deployments.some(({ index }) => nodes.some((from) => nodes.some((to) => this.isFifo(ways.find(from, to, index)))));
  }

  /** Whether messages from one node to another arrive in the order in which they were sent. */
  isFifo({ from, to, directClass: linkClass }: Way): boolean {
    // If the system lists its links, messages are routed around a partitioned link, and can be overtaken on the detour.
    const isFifo = linkClass >= 0 && this.links.fifo[linkClass] === 1 && this.links.reorder[linkClass] === 0;
    return from !== to && isFifo && (this.links.complete || !this.hasPartitions);
  }

  /** The factor by which a message's delay can exceed the delay of one link. */
  maxHops({ route, directClass }: Way): number {
    const { links } = this;
    const isDirect = directClass >= 0;
    // The message may be routed around a failure, which can take any time.
    if (!links.complete && (this.hasPartitions || ((this.hasDowntime || this.pauseBudgets.length > 0) && !isDirect)))
      return Number.POSITIVE_INFINITY;
    return Math.max(1, route?.length ?? Number.POSITIVE_INFINITY);
  }

  /** The factor by which a slow sender or relay can delay a message. `late-messages.ts` limits how many nodes do so at the same time. */
  slowdown({ from, relays }: Way): number {
    const isOnRoute = (node: number): boolean => node === from || relays.includes(node);
    return this.slowBudgets.reduce((most, { nodes, factor }) => (nodes.some(isOnRoute) ? Math.max(most, factor) : most), 1);
  }

  /** The number of nodes that can be slow at the same time. */
  get slowNodes(): number {
    return sizeOf(this.slowBudgets);
  }

  /** Whether a message can be lost although both nodes are up. */
  mayBeLost(way: Way): boolean {
    const { from, to, relays, directClass: linkClass } = way;
    if (from === to) return false;
    if (way.isBlocked) return true;
    if (this.silenced.some((nodes) => nodes === null || nodes.includes(from) || nodes.includes(to))) return true;
    if (this.lossy.some((nodes) => this.isCrossed(nodes, way))) return true;
    if (relays.some((node) => this.mayFailUnseen(node))) return true;
    return linkClass < 0 ? this.links.loss.some((shard) => shard > 0) : (this.links.loss[linkClass] as number) > 0;
  }

  /** Whether a loss of 100% lies between two nodes, so that no retransmission has to get through. */
  mayLoseAll(way: Way): boolean {
    if (way.from === way.to) return false;
    if (way.isBlocked || this.fullyLossy.some((nodes) => this.isCrossed(nodes, way))) return true;
    return way.route?.some(({ linkClass }) => this.links.loss[linkClass] === 1) ?? false;
  }

  /** Whether the fault model and the links are unchanged when two nodes are swapped. */
  areSymmetric(a: number, b: number): boolean {
    const { links } = this;
    const zones = this.outageBudgets.length === 0 && !this.countsDomains ? [] : this.system.zones.map(({ nodes }) => nodes);
    const sets = [
      ...[...this.crashBudgets, ...this.byzantineBudgets, ...this.pauseBudgets].map(({ nodes }) => nodes),
      ...[...this.crashBudgets, ...this.byzantineBudgets].flatMap(groupByStake),
      ...zones,
      ...this.duplicated,
      ...this.lossy,
    ];
    if (sets.some((nodes) => nodes !== null && nodes.includes(a) !== nodes.includes(b))) return false;
    // The hash that chooses among equal links tells all nodes apart.
    if (!links.prefersDirect) return false;
    if (!links.complete && listNetworks(this.system).some(({ hosts }) => hosts?.[a] !== hosts?.[b])) return false;
    const { arcs } = links;
    if (arcs.classOf(a, b) !== arcs.classOf(b, a)) return false;
    for (let other = 0; other < links.nodes; other++) {
      if (other === a || other === b) continue;
      if (arcs.classOf(a, other) !== arcs.classOf(b, other) || arcs.classOf(other, a) !== arcs.classOf(other, b)) return false;
    }
    return true;
  }
}

function silencedBy(budget: Budget): readonly (readonly number[] | null)[] {
  if (budget.kind === 'partition') return budget.delays ? [] : [null];
  return budget.kind === 'omission' && budget.count > 0 ? [budget.nodes] : [];
}

/** How many nodes the budgets let fail at the same time. */
function sizeOf(budgets: readonly NodeBudget[]): number {
  return budgets.reduce((sum, { count, nodes }) => sum + Math.min(count, nodes.length), 0);
}

function fitsOneCase(cases: readonly (readonly NodeBudget[])[], nodes: readonly number[]): boolean {
  const faults = nodes.map((node) => ({ node }));
  return cases.some((budgets) => fitsBudgets(budgets, faults, (budget, { node }) => budget.nodes.includes(node)));
}

/** Whether each fault can be assigned to a budget that covers it, without exceeding any count or stake. */
function fitsBudgets<Fault extends { readonly node: number }>(
  budgets: readonly NodeBudget[],
  faults: readonly Fault[],
  covered: (budget: NodeBudget, fault: Fault) => boolean,
): boolean {
  const paid = budgets.map((): number[] => []);
  const assign = (at: number): boolean => {
    if (at === faults.length) return true;
    return budgets.some((budget, i) => {
      const own = paid[i]!;
      if (own.length >= budget.count || !covered(budget, faults[at]!)) return false;
      own.push(faults[at]!.node);
      if (fitsStake(budget, own) && assign(at + 1)) return true;
      own.pop();
      return false;
    });
  };
  return assign(0);
}

function covers(budget: NodeBudget, node: number, status: number): boolean {
  return budget.nodes.includes(node) && allowsLoss(budget, status);
}

function allowsLoss({ loses }: NodeBudget | ZoneBudget, status: number): boolean {
  if (status === NodeStatus.lostDisk) return loses === 'all';
  return status === NodeStatus.crashed || loses !== undefined;
}
