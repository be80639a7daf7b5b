import { getOrInsert } from '../../base/get-or-insert.ts';
import { once } from '../../base/once.ts';
import { ifDecided } from '../../base/work.ts';
import type { Budget } from '../../language/model/budget.ts';
import { goalUnder } from '../../language/model/service.ts';
import type { FaultModel } from '../../language/model/system.ts';
import { noFaults } from '../../theory/quorums/fault-sets.ts';
import { boundReroute } from '../facts/links.ts';
import { type Caller, type CallerOutage, listCallers } from '../needs/callers.ts';
import { nodesBehind } from '../needs/needed-nodes.ts';
import { faultLengths, outlasting } from '../rules/fault-lengths.ts';
import { leavesOf } from '../services/graph.ts';
import { LostCalls } from './needs/lost-calls.ts';
import { type Callees, UnservedCallers } from './needs/unserved-callers.ts';

export interface OutageQuestion {
  /** Outages of up to this many ns are left out, which saves most searches. */
  readonly beyond?: number;
  /** Whether the `mttr` also ends the faults that don't say `recovers`, as it does for `downtime` but not for an `rto`. */
  readonly replacesMachines?: boolean;
}

/** The searches over the faults that last longer than some time. */
interface Lasting {
  readonly unserved: UnservedCallers;
  readonly lost: LostCalls;
}

/** Decides how long callers go without an answer although their callee is up. Times are in ns. */
export class CallerOutages {
  private readonly narrowed = new Map<FaultModel, Map<number, FaultModel | null>>();
  private readonly timed = new Map<FaultModel, FaultModel>();
  private readonly searches = new Map<FaultModel, Map<number, Lasting>>();
  private readonly withoutFaults = once((): UnservedCallers => new UnservedCallers(this.engine, null));
  private readonly byCallee = once(() => Map.groupBy(listCallers(this.engine.system), ({ callee }) => callee));
  private readonly needed = once(() => new Set(this.engine.graph.components.flatMap(({ needs }) => leavesOf(needs).nodes)));

  constructor(private readonly engine: Callees) {}

  /** Throws OutOfWork. */
  listUnserved(caller: Caller): CallerOutage[] {
    if (caller.callee === null) return [];
    const unserved = caller.calls.filter((call) => this.withoutFaults().isNeverServed(caller.callee!, call));
    return unserved.map((call) => ({ ...call, faults: noFaults, time: Infinity, route: null }));
  }

  /** An outage outlasts a time only if each of its faults does. So each round asks for a longer one among the longer faults. */
  findLongest(caller: Caller, faults: FaultModel, { beyond = 0, replacesMachines = false }: OutageQuestion): CallerOutage | null {
    const { system } = this.engine;
    const narrowed = caller.callee === null ? faults : this.narrow(caller.callee, faults);
    if (narrowed === null) return null;
    const model = replacesMachines ? narrowed : getOrInsert(this.timed, narrowed, () => withoutReplacements(narrowed));
    let longest: CallerOutage | null = null;
    for (let least = beyond; least < Infinity;) {
      const found = this.findLonger(caller, model, least);
      if (found === null) break;
      least = Math.min(found.time, ...faultLengths(system, model, found.faults));
      longest = { ...found, time: least };
    }
    return longest;
  }

  findWait(callee: number, faults: FaultModel, limit: number): number {
    const { system } = this.engine;
    const reroute = boundReroute(system);
    if (reroute === 0 && !faults.budgets.some(endsByItself)) return 0;
    const waits = (this.byCallee().get(callee) ?? []).map(
      (caller) => ifDecided(() => this.findLongest(caller, faults, {})?.time ?? 0) ?? reroute,
    );
    return waits.reduce((most, time) => (time <= limit ? Math.max(most, time) : most), 0);
  }

  /** The faults under which the callers of a component are judged. Null if it doesn't survive them. Throws OutOfWork. */
  narrow(callee: number, faults: FaultModel): FaultModel | null {
    const known = getOrInsert(this.narrowed, faults, () => new Map<number, FaultModel | null>());
    return getOrInsert(known, callee, () => {
      if (this.survives(callee, faults)) return faults;
      const service = this.engine.system.services[callee];
      if (!service || !goalUnder(service, faults.name)) return null;
      // A `survives` line answers for the failures of the service's own nodes, but not for those on the way to it.
      const others = this.spare(nodesBehind(this.engine.graph, callee), faults);
      return this.survives(callee, others) ? others : null;
    });
  }

  private findLonger(caller: Caller, model: FaultModel, least: number): CallerOutage | null {
    const { engine } = this;
    const byTime = getOrInsert(this.searches, model, () => new Map<number, Lasting>());
    const { unserved, lost } = getOrInsert(byTime, least, (): Lasting => {
      const budgets = model.budgets.flatMap((budget): Budget | [] => {
        // A paused relay still forwards, as in runs.
        if (budget.kind === 'timing') return { ...budget, nodes: budget.nodes.filter((node) => this.needed().has(node)) };
        return budget.kind === 'partition' ? [] : budget;
      });
      const lasting = outlasting(engine.system, { ...model, budgets }, least);
      const unserved = new UnservedCallers(engine, lasting);
      return { unserved, lost: new LostCalls(engine.system, lasting, least, unserved) };
    });
    return unserved.findUnserved(caller) ?? lost.find(caller, engine.survivals.work);
  }

  /** A doubt about the callee excuses no caller's outage, unless nothing says which of the callee's own members must be up. */
  private survives(callee: number, faults: FaultModel): boolean {
    const { engine } = this;
    if (engine.assess(callee, faults).stop !== null) return false;
    const survival = engine.survivals.of(callee, faults);
    if (survival.kind !== 'undecided') return survival.kind === 'holds';
    return survival.gap.kind !== 'unmodelled' || survival.gap.origin !== callee;
  }

  private spare(nodes: readonly number[], model: FaultModel): FaultModel {
    const { zones } = this.engine.system;
    const spared = new Set(nodes);
    const budgets = model.budgets.flatMap((budget): Budget | [] => {
      if (budget.kind === 'outage')
        return {
          ...budget,
          zones: budget.zones.filter((zone) => !zones[zone]!.fault && !zones[zone]!.nodes.some((node) => spared.has(node))),
        };
      return 'count' in budget ? { ...budget, nodes: budget.nodes.filter((node) => !spared.has(node)) } : [];
    });
    return { ...model, budgets };
  }
}

function endsByItself(budget: Budget): boolean {
  return 'recovers' in budget && (budget.recovers || budget.lasts !== undefined || 'pause' in budget);
}

function withoutReplacements(model: FaultModel): FaultModel {
  const staysDown = (budget: Budget): boolean => (budget.kind === 'crash' || budget.kind === 'outage') && !endsByItself(budget);
  return { ...model, budgets: model.budgets.map((budget) => (staysDown(budget) ? { ...budget, isPermanent: true } : budget)) };
}
