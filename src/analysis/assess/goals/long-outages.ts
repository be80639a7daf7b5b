import { getOrInsert } from '../../../base/get-or-insert.ts';
import { OutOfWork, orOutOfWork } from '../../../base/work.ts';
import type { Budget, FaultModel, System } from '../../../language/model/system.ts';
import { FaultFamily, type FaultSet, unresponsive } from '../../../theory/quorums/fault-sets.ts';
import { type UnknownPauses, unknownPauses } from '../../facts/pause-times.ts';
import { pausesOf, withUsedDeployments } from '../../facts/pauses.ts';
import { pauseBound, worstPause } from '../../facts/worst-pause.ts';
import { awaitedBy, type Component, type Condition, componentAt, componentsIn, isUseOf, neededBy } from '../../services/graph.ts';
import type { Sequence } from '../../services/sequences.ts';
import type { Course, Survival } from '../assessment.ts';
import { freezesAsOmissions, isFreeze, nodeBudget } from '../faults.ts';
import { faultLengths, outlasting } from '../needs/fault-lengths.ts';
import type { FaultSequences } from '../needs/fault-sequences.ts';
import type { Breach } from '../needs/gate-faults.ts';
import type { Survivals } from '../needs/survival.ts';
import { failuresIn, pausesAfter } from '../needs/what-if.ts';
import { holds, type Verdict, verdictOf } from '../verdict.ts';
import type { OutageDoubt } from './goal-gap.ts';
import { lengthAfter, stopLength } from './start-waits.ts';

/** An outage that outlasts a downtime goal. Lengths are in ns, and can be infinite. */
export type LongOutage =
  /** It stops until a repair, or until a partition or a pause ends. The breach is null if the survival verdict has the cause. */
  | { readonly kind: 'stop'; readonly breach: Breach | null; readonly length: number }
  /** It stops, and can't start again until a `starts_after` item has been repaired. */
  | { readonly kind: 'wait'; readonly breach: Breach; readonly length: number }
  /** The same, where the faults follow each other or differ in length. */
  | { readonly kind: 'sequence'; readonly sequence: Sequence; readonly length: number }
  /** A timeline takes too long, for example because of a `failover(…)` need or an external service. */
  | { readonly kind: 'switch'; readonly course: Course; readonly length: number }
  | LongPause;

/** It waits for the failover of a deployment. */
export interface LongPause {
  readonly kind: 'pause';
  readonly faults: FaultSet;
  readonly deployment: number;
  readonly length: number;
  /** What the nodes in `faults.omitting` stand for. With a freeze that ends before the failover, `length` is that of the freeze. */
  readonly silence:
    | { readonly kind: 'omission' | 'partition' }
    | { readonly kind: 'freeze'; readonly length: number; readonly failover: number };
}

export type OutageVerdict = Verdict<LongOutage, OutageDoubt>;

export function missed(outage: LongOutage): OutageVerdict {
  return verdictOf([outage], []);
}

export function open(doubt: OutageDoubt): OutageVerdict {
  return verdictOf([], [doubt]);
}

/** Searches for repairs, restarts and failovers that take longer than a downtime goal. */
export class LongOutages {
  private readonly system: System;
  private readonly lasting = new Map<string, FaultModel>();
  private readonly isolating = new Map<string, FaultModel | null>();
  private readonly worst = new Map<string, WorstPauses>();
  private readonly searches = new Map<string, (component: number) => Breach | null>();
  private readonly pauses = new Map<string, readonly number[]>();
  private longestPossible: number | undefined;
  private bounds: readonly number[] | undefined;

  constructor(
    private readonly survivals: Survivals,
    private readonly sequences: FaultSequences,
  ) {
    this.system = survivals.system;
  }

  of(service: number, goal: number, model: FaultModel | null, survival: Survival): OutageVerdict {
    if (survival.kind === 'undecided' && survival.gap.kind !== 'uncovered') return open({ kind: 'may-stop', gap: survival.gap });
    if (survival.kind === 'violation' || (survival.kind === 'breach' && model === null)) {
      return missed({ kind: 'stop', breach: null, length: Infinity });
    }
    if (model === null) return holds;
    if (survival.kind === 'breach' && survival.breach.cut) {
      const length = lengthOf(this.system, model, survival.breach);
      if (length > goal) return missed({ kind: 'stop', breach: survival.breach, length });
    }
    const mayStop = survival.kind !== 'holds' || model.budgets.some(({ kind }) => kind === 'partition' || kind === 'timing');
    const found = orOutOfWork(() => {
      const stop = (mayStop ? this.stopOf(service, goal, model) : null) ?? this.waitOf(service, goal, model, survival);
      if (stop !== null && stop.kind === 'breaks') return stop;
      const pause = this.pauseOf(service, goal, model);
      return pause.kind === 'holds'
        ? (stop ?? this.slowRecoveryOf(service, goal, model, mayStop) ?? this.shortFreezeOf(service, goal, model))
        : pause;
    });
    if (found instanceof OutOfWork) return open({ kind: 'work-limit', limit: found });
    if (found.kind === 'holds' && survival.kind === 'breach' && model.cuts) return open({ kind: 'cut-link' });
    return found.kind === 'holds' && survival.kind === 'undecided' ? open({ kind: 'may-stop', gap: survival.gap }) : found;
  }

  /** A stop outlasts the goal exactly if the faults that each outlast it are enough to cause it. */
  private stopOf(service: number, goal: number, model: FaultModel): OutageVerdict | null {
    const lasting = getOrInsert(this.lasting, `${goal} ${model.name}`, () => outlasting(this.system, model, goal));
    const breach = this.survivals.breachOf(service, lasting);
    if (breach === null) return null;
    const length = lengthOf(this.system, model, breach);
    const waited = breach.how === 'too-few' && this.starting(service).length > 0 ? stopLength(this.survivals, service, model, breach) : 0;
    return missed(Number.isFinite(waited) && waited > length ? { kind: 'wait', breach, length: waited } : { kind: 'stop', breach, length });
  }

  /**
   * After a stop, deployments still have to elect their leaders. Their longest failover stands in for that time, and a restart can
   * first have to wait for the failover of a `starts_after` item.
   */
  private slowRecoveryOf(service: number, goal: number, model: FaultModel, mayStop: boolean): OutageVerdict | null {
    const { graph } = this.survivals;
    if (!mayStop && this.sequences.stopping(service, model) === null) return null;
    const bounds = this.boundsOfPauses();
    const awaited = this.starting(service).flatMap((part) => componentsIn(graph, componentAt(graph, part).startsAfter));
    const recovery = (bounds[service] ?? 0) + awaited.reduce((most, part) => Math.max(most, bounds[part] ?? 0), 0);
    if (recovery === 0) return null;
    const limit = goal - recovery;
    const lasting = getOrInsert(this.lasting, `${limit} ${model.name}`, () => outlasting(this.system, model, limit));
    if (this.survivals.breachOf(service, lasting) === null && this.sequences.outlasting(service, model, limit) === null) return null;
    return open({ kind: 'slow-recovery' });
  }

  /** The components with `starts_after` lines among a service and its needs. */
  private starting(service: number): number[] {
    const { graph } = this.survivals;
    return neededBy(graph, service).filter((component) => componentAt(graph, component).startsAfter.length > 0);
  }

  /** A short stop outlasts the goal too if the restart has to wait. A restart cycle has its own finding. */
  private waitOf(service: number, goal: number, model: FaultModel, survival: Survival): OutageVerdict | null {
    const { survivals, sequences } = this;
    const { graph } = survivals;
    const found = sequences.outlasting(service, model, goal);
    if (found !== null) {
      if (found instanceof OutOfWork || found.premise !== 'stated') return open({ kind: 'sequence', result: found });
      const length = lengthAfter(graph, service, found.sequence);
      return length === null ? null : missed({ kind: 'sequence', sequence: found.sequence, length });
    }
    const [waiting] = sequences.waitingParts(service, model);
    if (waiting !== undefined && neededBy(graph, service, false).some((part) => this.isAlternativeSlow(service, part, goal, model))) {
      return open({ kind: 'waiting-alternative', component: waiting });
    }
    const [first] = survival.kind === 'breach' || sequences.stopping(service, model) !== null ? this.starting(service) : [];
    if (first === undefined) return null;
    const worst = getOrInsert(this.worst, `${model.name} `, () => this.worstPauses(model));
    const needed = new Set(neededBy(graph, service));
    const mayDelay = (component: number): boolean =>
      componentAt(graph, component).kind === 'deployment' &&
      !needed.has(component) &&
      ((worst.lengths[component] ?? 0) > goal ||
        worst.unknown[component] !== undefined ||
        ['violation', 'undecided'].includes(survivals.of(component, model).kind));
    const isSplit = outlasting(null, model, goal).budgets.some(({ kind }) => kind === 'partition');
    if (!isSplit && !awaitedBy(graph, service).some(mayDelay)) return null;
    return open({ kind: 'start-wait', component: first });
  }

  /** Whether a deployment that the service can do without takes longer than the goal to fail over. */
  private isAlternativeSlow(service: number, part: number, goal: number, model: FaultModel): boolean {
    const worst = getOrInsert(this.worst, `${model.name} `, () => this.worstPauses(model));
    return (worst.lengths[part] ?? 0) > goal && this.survivals.outageOf({ components: [part] }).isUp(service);
  }

  private pauseOf(service: number, goal: number, model: FaultModel): OutageVerdict {
    this.longestPossible ??= this.pauseBound();
    if (this.longestPossible < goal) return holds;
    const indirect = this.indirectFailoverOf(service, goal, model);
    const direct = this.directPauseOf(service, goal, model);
    return direct.kind === 'holds' ? (indirect ?? direct) : direct;
  }

  /** A freeze that ends within the goal can still start a failover, which may go on afterwards. */
  private shortFreezeOf(service: number, goal: number, model: FaultModel): OutageVerdict {
    if (!model.budgets.some((budget) => isFreeze(budget) && budget.pause <= goal)) return holds;
    const silent = getOrInsert(this.lasting, `frozen ${model.name}`, () => ({
      ...freezesAsOmissions(model),
      name: `frozen ${model.name}`,
    }));
    return this.pauseOf(service, goal, silent).kind === 'holds' ? holds : open({ kind: 'short-freeze' });
  }

  /** A member also stops when the needs of its node group do. The search for pauses only sees the faults of the members themselves. */
  private indirectFailoverOf(service: number, goal: number, model: FaultModel): OutageVerdict | null {
    const { survivals, sequences, system } = this;
    const { graph } = survivals;
    if (system.dependencies.length === 0) return null;
    for (const part of neededBy(graph, service, false)) {
      const { members } = componentAt(graph, part);
      if ((this.boundsOfPauses()[part] ?? 0) <= goal) continue;
      const groups = [...new Set(members.map((node) => graph.nodes[node]?.component ?? -1))].filter((group) => group >= 0);
      const lost = groups.find((group) => survivals.of(group, model).kind !== 'holds' || sequences.stopping(group, model) !== null);
      if (lost === undefined) continue;
      return open({ kind: 'member-failover', component: part, group: lost });
    }
    return null;
  }

  private directPauseOf(service: number, goal: number, model: FaultModel): OutageVerdict {
    const { survivals, system } = this;
    const { graph } = survivals;
    const isolating = getOrInsert(this.isolating, `${goal} ${model.name}`, () => withIsolation(system, model, goal));
    const key = `${model.name} ${isolating === null ? '' : goal}`;
    const worst = getOrInsert(this.worst, key, () => this.worstPauses(isolating ?? model));
    if (worst.longest <= goal && !worst.hasUnknown) return holds;
    const needed = neededBy(graph, service, false).filter((component) => componentAt(graph, component).kind === 'deployment');
    const isSlow = (component: number): boolean => (worst.lengths[component] ?? 0) > goal;
    const slow = needed.filter(isSlow).sort((a, b) => (worst.lengths[b] ?? 0) - (worst.lengths[a] ?? 0));
    const verdictAfter = (faults: FaultSet | undefined): OutageVerdict | null => {
      const pauses = faults === undefined ? [] : this.pausesOf(faults);
      const length = pauses[service] ?? 0;
      const deployment = slow.find((component) => pauses[component] === length) ?? slow[0];
      if (faults === undefined || deployment === undefined || length <= goal) return null;
      const silence = silenceOf(model, goal, faults, length);
      if (silence.kind !== 'freeze') return missed({ kind: 'pause', faults, deployment, length, silence });
      // A freeze doesn't shorten the failover that a crash causes.
      const crashes = { ...faults, omitting: [], domains: [] };
      return verdictAfter(crashes) ?? missed({ kind: 'pause', faults, deployment, length: Math.min(length, silence.length), silence });
    };
    for (const component of slow) {
      const chain = neededBy(graph, component, false).flatMap((each) => worst.faults[each] ?? []);
      const verdict = verdictAfter(worst.faults[component]) ?? (chain.length > 1 ? verdictAfter(together(system, model, chain)) : null);
      if (verdict !== null) return verdict;
    }
    if (slow.length > 0) {
      // An alternative may cover a slow failover, unless the same faults also interrupt the alternative.
      const search = getOrInsert(this.searches, `${goal} ${model.name}`, () =>
        survivals.withNeeds(isolating ?? model, (component, index) => this.undisturbed(component, isSlow(index))),
      );
      const breach = search(service);
      if (breach !== null) return verdictAfter(breach.faults) ?? open({ kind: 'slow-failover', component: slow[0] as number });
    }
    const unknown = needed.map((component) => worst.unknown[component]).find((each) => each !== undefined);
    return unknown === undefined ? holds : open({ kind: 'unknown-pause', pauses: unknown });
  }

  /** The needs of a component that also keep it from a slow failover. */
  private undisturbed({ index, needs, uses }: Component, isSlow: boolean): readonly Condition[] {
    const own = needs.filter((need) => !isUseOf(uses, need));
    const { system } = this;
    if (!isSlow) return own;
    const pauses = withUsedDeployments(system, system.deployments.slice(index, index + 1)).flatMap((each) => pausesOf(system, each).pauses);
    return [...own, ...pauses.flatMap(({ nodes }) => nodes.map((node): Condition => ({ kind: 'node', node })))];
  }

  private pausesOf(faults: FaultSet): readonly number[] {
    const { system, survivals } = this;
    return getOrInsert(this.pauses, JSON.stringify(faults), () =>
      survivals.outageOf(failuresIn(system, faults)).pauses(pausesAfter(system, faults)),
    );
  }

  /** An upper bound on the pause of any component under any faults. Goals above it need no search. */
  private pauseBound(): number {
    const { system } = this;
    if (unknownPauses(system, system.deployments).length > 0) return Infinity;
    return this.boundsOfPauses().reduce((most, length) => Math.max(most, length), 0);
  }

  /** For each component, an upper bound on its stated pauses. */
  boundsOfPauses(): readonly number[] {
    const { system, survivals } = this;
    if (this.bounds !== undefined) return this.bounds;
    const own = system.deployments.map((deployment) => pauseBound(system, deployment));
    this.bounds = survivals.outageOf({}).pauses((index) => own[index] ?? Infinity);
    return this.bounds;
  }

  private worstPauses(model: FaultModel): WorstPauses {
    const { system, survivals } = this;
    const { components } = survivals.graph;
    const deployments = components.map(({ kind, index }) => (kind === 'deployment' ? system.deployments.slice(index, index + 1) : []));
    const found = deployments.map((own) => (own.length === 0 ? undefined : worstPause(system, own, model, survivals.work())));
    const lengths = survivals.outageOf({}).pauses((index) => found[system.services.length + index]?.time ?? 0);
    const unknown = deployments.map((own) => unknownPauses(system, own)[0]);
    return {
      longest: lengths.reduce((most, length) => Math.max(most, length), 0),
      hasUnknown: unknown.some((each) => each !== undefined),
      lengths: lengths.map((length, component) => (found[component]?.time ? length : 0)),
      faults: found.map((each) => each?.faults),
      unknown,
    };
  }
}

/** By component. `lengths` includes the time that a deployment waits for its needs, and is 0 for other components. */
interface WorstPauses {
  readonly longest: number;
  readonly hasUnknown: boolean;
  readonly lengths: readonly number[];
  readonly faults: readonly (FaultSet | undefined)[];
  readonly unknown: readonly (UnknownPauses | undefined)[];
}

/** The crashes of these fault sets at once, if the model allows that. */
function together(system: System, model: FaultModel, sets: readonly FaultSet[]): FaultSet | undefined {
  const family = new FaultFamily(system, model);
  const selection = family.newSelection(unresponsive);
  const isAllowed = selection.admits([...new Set(sets.flatMap(({ crashed }) => crashed))], true);
  return isAllowed ? family.faultSet(sets[0]?.outages ?? [], selection) : undefined;
}

/**
 * A partition or a pause that outlasts the goal can cut off leaders, and so cause the same failovers as a silent node. Two nodes
 * are cut off, because the failover of a deployment and of one that it uses can add up. Null if the model has no such fault.
 */
function withIsolation(system: System, model: FaultModel, goal: number): FaultModel | null {
  const { budgets } = outlasting(null, model, goal);
  if (budgets.every((budget) => model.budgets.includes(budget) || budget.kind === 'crash' || budget.kind === 'outage')) return null;
  const isolated = (budget: Budget): Budget => nodeBudget(budget, 'omission', [...system.nodes.keys()], 2, true);
  return { ...model, budgets: budgets.map((budget) => (budget.kind === 'partition' ? isolated(budget) : budget)) };
}

/** Which fault of the model silences the nodes that `withIsolation` lets drop their messages. */
function silenceOf({ budgets }: FaultModel, goal: number, { omitting }: FaultSet, failover: number): LongPause['silence'] {
  if (omitting.length === 0 || budgets.some(({ kind }) => kind === 'omission')) return { kind: 'omission' };
  if (budgets.some((budget) => budget.kind === 'partition' && (budget.heals ?? Infinity) > goal)) return { kind: 'partition' };
  const freezes = budgets.filter(isFreeze).filter(({ nodes }) => nodes.some((node) => omitting.includes(node)));
  return { kind: 'freeze', length: Math.max(...freezes.map(({ pause }) => pause)), failover };
}

/** The time until the first of the faults ends. */
function lengthOf(system: System, model: FaultModel, { faults, how }: Breach): number {
  const split = Math.max(0, ...model.budgets.map((budget) => (budget.kind === 'partition' ? (budget.heals ?? Infinity) : 0)));
  return Math.min(...faultLengths(system, model, faults).map(({ length }) => length), how === 'partition' ? split : Infinity);
}
