import { InjectedDisaster, type InjectedFault, type Operators, type Split } from '../../../analysis/engine/index.ts';
import { componentAt } from '../../../analysis/services/graph.ts';
import { spreadLies } from '../../../analysis/services/lies.ts';
import type { Route } from '../../../analysis/services/stores.ts';
import { openEnded, type Plan } from '../../../analysis/services/timeline/incident.ts';
import type { PlainAction } from '../../../language/model/builtins/fault-actions.ts';
import type { FaultAction } from '../../../language/model/scenario.ts';
import type { Kernel } from '../kernel.ts';
import { measureCutOff } from './cut-off-copies.ts';
import { staysSilent } from './deceived-members.ts';
import { isSilent, type NodeStates, nodeStatesOf } from './node-states.ts';

/** The faults of a run from `time` until the next situation, and what the checks say about them. */
export interface Situation extends NodeStates {
  readonly faults: readonly InjectedFault[];
  /** The services that believe lies. Wrong answers are no service, so they count as down. */
  readonly misled: readonly number[];
  /** How much longer the network stays split, in ns. */
  readonly heals: number;
  /** The domains whose `corrupt` faults begin now. */
  readonly corrupted: readonly number[];
  /** Null unless a fault begins now. */
  readonly disaster: InjectedDisaster | null;
  /** The stores and the backups that this or an earlier fault has destroyed. */
  readonly destroyed: ReadonlySet<number>;
  readonly lostDomains: readonly number[];
  /** The deployments that can stop although enough of their members are up, and until when the checks count them as stopped. */
  readonly stops: ReadonlyMap<number, number>;
  readonly plan: Plan;
  /** The side of a partition on which operators act, if that matters. */
  readonly home: readonly number[] | null;
}

type Seen = NodeStates & Pick<Situation, 'faults' | 'heals' | 'misled'> & { readonly begun: readonly PlainAction[] };

type Judged = Pick<Situation, 'destroyed' | 'lostDomains' | 'stops' | 'plan' | 'home'>;

const unharmed: Judged = { destroyed: new Set(), lostDomains: [], stops: new Map(), plan: new Map(), home: null };

interface Lasting {
  readonly action: PlainAction;
  readonly end: number;
}

/** Records the faults of a run whenever they change. The checks are only asked once somebody reads a situation. */
export class Situations {
  private readonly seen: Seen[] = [];
  private readonly judged: Situation[] = [];
  private lasting: Lasting[] = [];
  private actionsRead = 0;

  /** @param applied the list to which the run adds each action before it takes effect. */
  constructor(
    private readonly kernel: Kernel,
    private readonly operators: Operators,
    private readonly applied: readonly FaultAction[],
  ) {}

  get sides(): NodeStates['sides'] {
    return this.seen.at(-1)?.sides ?? null;
  }

  /** In the order of time. */
  get all(): readonly Situation[] {
    for (const seen of this.seen.slice(this.judged.length)) this.judged.push(this.judge(seen));
    return this.judged;
  }

  record(): void {
    const { kernel } = this;
    const added = this.applied.slice(this.actionsRead);
    this.actionsRead = this.applied.length;
    const ending = added.map((each): Lasting => ({ action: each.action, end: this.endOf(each) }));
    this.lasting = [...this.lasting, ...ending].filter(({ end }) => end > kernel.now);
    const isSameInstant = this.seen.length > this.judged.length && this.seen.at(-1)?.time === kernel.now;
    const earlier = isSameInstant ? (this.seen.pop()?.begun ?? []) : [];
    const state = nodeStatesOf(kernel, this.operators.scope.graph);
    const cuts = this.lasting.filter(
      ({ action }) =>
        ['partition', 'isolate', 'cut'].includes(action.kind) || (action.kind === 'outage' && kernel.system.zones[action.zone]?.links),
    );
    const begun = [...earlier, ...added.map(({ action }) => action)];
    this.seen.push({ ...state, faults: this.faultsIn(state), heals: this.timeLeft(cuts), misled: this.listMisled(), begun });
  }

  private listMisled(): number[] {
    const { graph } = this.operators.scope;
    const sources = this.lasting.flatMap(({ action }) =>
      action.kind === 'byzantine' && !staysSilent(action.behavior) ? action.nodes : [],
    );
    const heard = sources.filter((node) => !this.kernel.status.isDown(node));
    return heard.length === 0 ? [] : [...spreadLies(graph, heard).misled].filter((each) => componentAt(graph, each).kind === 'service');
  }

  /** A fault without `for` is permanent, unless the scenario has an action that ends it. */
  private endOf({ at, action }: FaultAction): number {
    if (action.kind === 'leave') return openEnded;
    if (!('for' in action)) return at;
    if (action.for !== null) return at + action.for;
    const ends = ({ action: other }: FaultAction): boolean => {
      if (action.kind === 'crash') return other.kind === 'recover' && other.nodes.some((node) => action.nodes.includes(node));
      return other.kind === 'heal' && ['partition', 'isolate', 'cut'].includes(action.kind);
    };
    const next = this.kernel.scenario.actions.find((other) => ends(other) && (other.at >= at || other.when));
    if (next === undefined) return Infinity;
    return next.when || next.choices ? openEnded : next.at;
  }

  private timeLeft(causes: readonly Lasting[]): number {
    return causes.length === 0 ? openEnded : Math.max(...causes.map(({ end }) => end)) - this.kernel.now;
  }

  private faultsIn({ failed, paused, domains }: NodeStates): InjectedFault[] {
    const { status, system, now } = this.kernel;
    const stop = (kind: 'crash' | 'outage', target: number, causes: readonly Lasting[]): InjectedFault => {
      const losses = causes.flatMap(({ action }) => ('loses' in action && action.loses) || []);
      return { kind, target, lasts: this.timeLeft(causes), loses: losses.includes('all') ? 'all' : (losses[0] ?? null) };
    };
    const ofZone = (zone: number): InjectedFault => {
      if (system.zones[zone]?.fault?.kind === 'corruption') return { kind: 'outage', target: zone, lasts: Infinity, loses: null };
      const causes = this.lasting.filter(({ action }) => action.kind === 'outage' && action.zone === zone);
      return stop('outage', zone, causes);
    };
    const ofNode = (node: number): InjectedFault[] => {
      const by = (...kinds: PlainAction['kind'][]): Lasting[] =>
        this.lasting.filter(({ action }) => kinds.includes(action.kind) && 'nodes' in action && action.nodes.includes(node));
      const crashes = status.isDown(node) && status.downFor[node] !== 0 ? [stop('crash', node, by('crash', 'leave'))] : [];
      if (!isSilent(status, node)) return crashes;
      // As in the checks, a silent node is unreachable, and one that is repaired has to start again.
      const causes = by('omission', 'byzantine');
      const isRepaired = causes.length > 0 && causes.every(({ end }) => end < Infinity);
      if (isRepaired) return [stop('crash', node, crashes.length > 0 ? [...by('crash', 'leave'), ...causes] : causes)];
      const kind = by('byzantine').length > 0 ? 'byzantine' : 'omission';
      return [...crashes, { kind, target: node, lasts: Infinity, loses: null }];
    };
    return [
      ...[...new Set(domains)].map(ofZone),
      ...failed.flatMap(ofNode),
      ...paused.map(
        (node): InjectedFault => ({ kind: 'timing', target: node, lasts: (status.pausedUntil[node] as number) - now, loses: null }),
      ),
    ];
  }

  private judge({ begun, ...seen }: Seen): Situation {
    const { faults } = seen;
    const { system, scope } = this.operators;
    const before: Judged = this.judged.at(-1) ?? unharmed;
    const splits = splitsOf(seen);
    const isHarmful = faults.length > 0 || splits.length > 0;
    const isNew = isHarmful && (begun.some((action) => 'for' in action) || faults.length > (this.judged.at(-1)?.faults.length ?? 0));
    const earlier = this.judged.length;
    const timeCutOff = (store: number, route: Route): number =>
      before.destroyed.has(store) ? 0 : measureCutOff(scope.graph, this.seen.slice(0, earlier), seen.time, route);
    const disasters = isNew
      ? (splits.length > 0 ? splits : [null]).map((split) => new InjectedDisaster(this.operators, faults, split, timeCutOff))
      : [];
    const isPlanned = scope.graph.copies !== undefined && this.kernel.scenario.takeovers !== 'none';
    const disaster = disasters.find((each) => isPlanned && each.choice().home) ?? disasters[0] ?? null;
    const zones = begun.flatMap((action) => (action.kind === 'outage' ? action.zone : []));
    const corrupted = zones.filter((zone) => system.zones[zone]?.fault?.kind === 'corruption');
    const { destroyed, lostDomains, stops, plan } = before;
    const unchanged = { ...seen, corrupted, disaster, destroyed, lostDomains, stops, plan, home: splits.length > 0 ? before.home : null };
    const canDestroy = faults.some(({ lasts, loses }) => lasts === Infinity || loses === 'all');
    if (disaster === null || !(scope.graph.copies || canDestroy)) return unchanged;
    const damage = disaster.damage();
    const choice = isPlanned ? disaster.choice() : unharmed;
    // The planner doesn't know that an earlier fault has left a store without its data.
    const routesOf = (store: number): Plan => (destroyed.has(store) && !damage.destroyed.has(store) ? plan : choice.plan);
    const endOfStop = (deployment: number): number =>
      Math.max(stops.get(deployment) ?? 0, seen.time + (damage.incidents[0]?.components.get(deployment) ?? Infinity));
    return {
      ...unchanged,
      destroyed: new Set([...destroyed, ...damage.destroyed]),
      lostDomains: [...new Set([...lostDomains, ...(damage.incidents[0]?.lostDomains ?? [])])],
      stops: new Map([...stops, ...[...damage.stops.keys()].map((each) => [each, endOfStop(each)] as const)]),
      plan: new Map([...choice.plan.keys()].map((store) => [store, routesOf(store).get(store) ?? []])),
      home: choice.home,
    };
  }
}

/** The planner tries this many ways to see a network with more than two sides as one that has two. */
const mostSplits = 4;

function splitsOf({ sides, heals }: Pick<Seen, 'sides' | 'heals'>): Split[] {
  const largestFirst = (sides ?? []).toSorted((a, b) => b.length - a.length);
  const nodes = [...new Set(largestFirst.flat())];
  const firsts = largestFirst.length > 2 ? largestFirst.slice(0, mostSplits) : largestFirst.slice(0, -1);
  return firsts.map((side) => ({ sides: [side, nodes.filter((node) => !side.includes(node))], heals }));
}
