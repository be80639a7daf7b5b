import type { Slowness } from '../../base/traffic.ts';
import { ifDecided } from '../../base/work.ts';
import type { FaultKind, ReplayFault } from '../../findings/replay.ts';
import type { Budget, Loss } from '../../language/model/budget.ts';
import { limitOfCrashes, listStopBudgets, timeToRepair } from '../../language/model/crash-lengths.ts';
import { findCopy } from '../../language/model/network/link-ends.ts';
import type { LinkId } from '../../language/model/network/link-id.ts';
import { endsOf } from '../../language/model/network/link-id.ts';
import { findOwnName } from '../../language/model/network/link-names.ts';
import { takeFitting } from '../../language/model/stake.ts';
import type { FaultModel, System, Zone } from '../../language/model/system.ts';
import { nodeNames } from '../../language/model/text/node-names.ts';
import type { Course, FaultWitness } from '../engine/index.ts';
import { longestPartition } from '../facts/longest-partition.ts';
import { NodeSubset } from '../facts/node-subset.ts';
import { serviceGraphOf } from '../needs/service-graph.ts';
import type { Fault, Sequence } from '../services/sequences.ts';
import { type Incident, openEnded } from '../services/timeline/incident.ts';
import { wholeScopeOf } from '../services/timeline/scope.ts';

/* Turns the fault sets of the engine into faults with times, as the budgets of their fault model allow them. */

const second = 1e9;

/** Long enough for everything that depends on a node to stop, and for a restart to show what its disk has lost. */
export const briefFault: number = 5 * second;

/** The time between two steps of a sequence. It is enough for a restart, and for most failovers. */
const stepTime = 20 * second;

/** When crashes and outages end. `late`: after the run, so that a stop shows. `mttr`: as declared, unless the budget forbids a repair. */
export type Repairs = 'late' | 'mttr' | 'soon' | Incident;

type Attack = Extract<FaultKind, { kind: 'byzantine' }>['attack'];

type Lasts = ReplayFault['lasts'];

type Stop = Extract<Budget, { readonly recovers: boolean }>;

/** A witness of a quorum search, which has sides even if the faults alone split the network. */
export type SearchedWitness = FaultWitness & { readonly how?: string };

export class WitnessFaults {
  private readonly budgets: readonly Budget[];

  constructor(
    private readonly system: System,
    private readonly model: FaultModel | null,
  ) {
    this.budgets = model?.budgets ?? [];
  }

  ofCourse(course: Course): ReplayFault[] {
    return this.of(course, course.details?.().timeline.incident ?? 'late', 'silence');
  }

  of({ faults, sides = [], cut = [], how = 'partition' }: SearchedWitness, repairs: Repairs, attack: Attack): ReplayFault[] {
    const { system, model } = this;
    const zones = faults.outages.map((zone) => this.outage(zone, repairs));
    const crashes = faults.crashed.map(
      (node, at) => this.silenced(node, 'crash', faults.crashed.slice(0, at)) ?? this.crash(node, repairs),
    );
    const omissions = faults.omitting.map((node) => this.omission(node, repairs));
    const attacks = faults.byzantine.map((node) =>
      this.onNode(node, { kind: 'byzantine', attack }, repairs === 'soon' ? this.brief : null),
    );
    const untimed = faults.slow.filter((node) => !faults.slowness?.some(({ nodes }) => nodes.includes(node)));
    const named = how === 'partition' ? sides.filter(({ length }) => length > 0).map((side) => nodeNames(system, side)) : [];
    // The nodes that a witness doesn't name join its last side.
    const parts = named.length > 1 ? named.slice(0, -1) : named;
    const heals = (model && longestPartition({ model })) || null;
    return [
      ...zones,
      ...joined([...crashes, ...attacks, ...omissions, ...this.timingFaults(untimed)]),
      ...(faults.slowness ?? []).flatMap((each) => this.slowDown(each)),
      ...(parts.length > 0 ? [{ kind: 'partition', sides: parts, at: 0, lasts: lastsOf(heals ?? Infinity) } as const] : []),
      ...cut.map((link): ReplayFault => ({ ...buildCutFault(system, link), at: 0, lasts: null })),
    ];
  }

  /** @param ending what becomes of the faults that are active after the last step. */
  ofSequence(sequence: Sequence, ending: Exclude<Repairs, Incident>): ReplayFault[] {
    const limitOf = ({ kind, domain, nodes: [node = -1] }: Fault): number =>
      kind === 'crash' || kind === 'outage'
        ? limitOfCrashes(listStopBudgets(this.budgets, kind, kind === 'outage' ? domain : node))
        : Infinity;
    // A fault that outlasts the `for` of its budget would show nothing about the fault model.
    const pace = Math.min(stepTime + this.graces(), ...sequence.map(({ fault }) => Math.floor(limitOf(fault) / sequence.length)));
    return sequence.flatMap(({ fault, isRepair }, step): ReplayFault[] => {
      if (isRepair) return [];
      const repair = sequence.findIndex((other, later) => later > step && other.fault === fault);
      const left = { late: openEnded, soon: pace, mttr: fault.length }[ending];
      const end = repair >= 0 ? repair * pace : (sequence.length - 1) * pace + left;
      const times = { at: step * pace, lasts: lastsOf(Math.min(end - step * pace, limitOf(fault))) };
      const nodes = nodeNames(this.system, fault.nodes);
      if (fault.kind === 'outage') return [{ ...zoneFault(this.system.zones[fault.domain] as Zone, null), ...times }];
      if (fault.kind === 'byzantine') return [{ kind: 'byzantine', nodes, attack: 'silence', ...times }];
      return [fault.kind === 'crash' ? { kind: 'crash', nodes, loses: null, ...times } : { kind: 'omission', nodes, ...times }];
    });
  }

  /** How long `grace(…)` items can delay the effect of a fault. The searches that name the order of faults don't count that time. */
  private graces(): number {
    const graph = this.system.services.length > 0 ? ifDecided(() => serviceGraphOf(this.system)) : null;
    return graph ? wholeScopeOf(graph).graces.reduce((sum, { grace = 0 }) => sum + grace, 0) : 0;
  }

  private get brief(): number {
    return briefFault + this.graces();
  }

  private outage(zone: number, repairs: Repairs): ReplayFault {
    const declared = this.system.zones[zone] as Zone;
    const budgets = this.budgets.filter((budget): budget is Stop => budget.kind === 'outage' && budget.zones.includes(zone));
    const { loses, lasts } = stopOf(budgets, this.repairOf(repairs, 'domains', zone), declared.mttr);
    return { ...zoneFault(declared, loses), at: 0, lasts: declared.fault?.kind === 'corruption' ? null : lasts };
  }

  private crash(node: number, repairs: Repairs): ReplayFault {
    const { groups, nodes } = this.system;
    const mttr = groups[nodes[node]?.group ?? -1]?.attributes.mttr ?? null;
    const { loses, lasts } = stopOf(this.budgetsOn(node, 'crash'), this.repairOf(repairs, 'nodes', node), mttr);
    return this.onNode(node, { kind: 'crash', loses }, lasts);
  }

  private repairOf(repairs: Repairs, list: 'nodes' | 'domains', target: number): 'late' | 'mttr' | number {
    if (repairs === 'soon') return this.brief;
    return typeof repairs === 'string' ? repairs : (repairs[list].get(target) ?? 'late');
  }

  private omission(node: number, repairs: Repairs): ReplayFault {
    if (typeof repairs === 'string')
      return this.silenced(node, 'omission') ?? this.onNode(node, { kind: 'omission' }, repairs === 'soon' ? this.brief : null);
    const isFrozen = repairs.unreachable.get(node) !== Infinity && this.pauseOf(node) > 0;
    return isFrozen
      ? this.onNode(node, { kind: 'pause' }, this.pauseOf(node))
      : (this.silenced(node, 'omission') ?? this.onNode(node, { kind: 'omission' }, null));
  }

  /** Searches let a crash or an omission stand for a freeze. Null if the fault model allows the fault itself, besides the `earlier` ones. */
  private silenced(node: number, kind: 'crash' | 'omission', earlier: readonly number[] = []): ReplayFault | null {
    if (this.pauseOf(node) === 0) return null;
    const budgets = this.budgetsOn(node, kind);
    const spent = earlier.filter((other) => this.budgetsOn(other, kind).some((each) => budgets.includes(each))).length;
    const isFrozen = spent >= budgets.reduce((sum, { count }) => sum + count, 0);
    return isFrozen ? this.onNode(node, { kind: 'pause' }, this.pauseOf(node)) : null;
  }

  private slowDown({ nodes, externals, factor, heals }: Slowness): ReplayFault[] {
    const targets = nodes.length > 0 ? [nodeNames(this.system, nodes)] : externals.map((name) => [name]);
    return targets.map((names) => ({ kind: 'slow', nodes: names, amount: factor, at: 0, lasts: heals }));
  }

  /** Each budget takes as many of these nodes as it allows, and first those that earlier ones have left. */
  private timingFaults(nodes: readonly number[]): ReplayFault[] {
    const hit = new Set<number>();
    return this.budgets.flatMap((budget) => {
      if (budget.kind !== 'timing' || !('side' in budget)) return [];
      const own = nodes.filter((node) => this.budgetsOn(node, 'timing').includes(budget));
      const order = own.toSorted((a, b) => Number(hit.has(a)) - Number(hit.has(b)));
      const taken = new Set(budget.whole ? own : takeFitting(budget, order));
      for (const node of taken) hit.add(node);
      return own.flatMap((node) => (taken.has(node) ? this.timingFault(node, budget) : []));
    });
  }

  private timingFault(node: number, { pause, skew, factor, for: length }: Extract<Budget, { side: unknown }>): ReplayFault | [] {
    if (pause) return this.onNode(node, { kind: 'pause' }, pause);
    if (skew) return this.onNode(node, { kind: 'skew', amount: skew }, null);
    return factor > 1 ? this.onNode(node, { kind: 'slow', amount: factor }, length ?? null) : [];
  }

  private pauseOf(node: number): number {
    return Math.max(0, ...this.budgetsOn(node, 'timing').map((budget) => ('pause' in budget && budget.pause) || 0));
  }

  private budgetsOn(node: number, kind: Budget['kind']): Stop[] {
    return this.budgets.filter(
      (budget): budget is Stop => budget.kind === kind && 'side' in budget && NodeSubset.of(budget.nodes).localIndex(node) !== undefined,
    );
  }

  private onNode(node: number, kind: WithoutNodes<FaultKind>, lasts: Lasts): ReplayFault {
    return { ...kind, nodes: nodeNames(this.system, [node]), at: 0, lasts } as ReplayFault;
  }
}

type WithoutNodes<Kind> = Kind extends { readonly nodes: unknown } ? Omit<Kind, 'nodes'> : never;

export function zoneFault({ name, fault }: Pick<Zone, 'name' | 'fault'>, loses: Loss | null): FaultKind {
  return fault?.kind === 'corruption' ? { kind: 'corrupt', store: fault.name } : { kind: 'outage', zone: name, loses };
}

export function lastsOf(length: number): Lasts {
  if (length === Infinity) return null;
  return length >= openEnded / 2 ? 'unknown' : length;
}

/** @param repair a time if a timeline has fixed it. */
function stopOf(
  budgets: readonly Stop[],
  repair: 'late' | 'mttr' | number,
  mttr: number | null,
): { readonly loses: Loss | null; readonly lasts: Lasts } {
  const recovering = budgets.filter(({ recovers }) => recovers);
  const loses = recovering.find((budget) => budget.loses === 'all')?.loses ?? recovering.find((budget) => budget.loses)?.loses ?? null;
  const limit = limitOfCrashes(budgets);
  if (typeof repair === 'number') return { loses: repair === Infinity ? null : loses, lasts: lastsOf(Math.min(repair, limit)) };
  if (limit < Infinity) return { loses: null, lasts: limit };
  if (repair === 'mttr') {
    const longest = Math.max(mttr ?? Infinity, ...budgets.map((budget) => timeToRepair(budget, mttr)));
    return { loses: null, lasts: budgets.some(({ isPermanent }) => isPermanent) ? null : lastsOf(Math.min(longest, openEnded)) };
  }
  return { loses: null, lasts: recovering.length > 0 && recovering.length === budgets.length ? 'unknown' : null };
}

/** Makes one fault of those that differ only in their nodes. */
function joined(faults: readonly ReplayFault[]): ReplayFault[] {
  return [...Map.groupBy(faults, (fault) => JSON.stringify({ ...fault, nodes: null })).values()].map(
    (alike) => ({ ...alike[0], nodes: alike.flatMap((fault) => ('nodes' in fault ? fault.nodes : [])) }) as ReplayFault,
  );
}

export function nodesHitBy(system: System, faults: readonly ReplayFault[]): string[] {
  const nodesOf = (fault: ReplayFault): readonly string[] => {
    if (fault.kind === 'outage') return nodeNames(system, system.zones.find(({ name }) => name === fault.zone)?.nodes ?? []);
    return 'nodes' in fault && fault.kind !== 'cut' ? fault.nodes : [];
  };
  return [...new Set(faults.flatMap(nodesOf))];
}

/** Cuts one link, and none that is parallel to it. */
export function buildCutFault(system: System, link: LinkId): Extract<FaultKind, { readonly kind: 'cut' }> {
  const copy = findCopy(system.network, link);
  const name = findOwnName(system.network, link);
  return { kind: 'cut', nodes: nodeNames(system, endsOf(link)), ...(copy !== null && { copy }), ...(name && { name }) };
}
