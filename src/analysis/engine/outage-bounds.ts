import { getOrInsert } from '../../base/get-or-insert.ts';
import { once } from '../../base/once.ts';
import { OutOfWork, orOutOfWork } from '../../base/work.ts';
import { breaksWith, holdsOn, leaveOpen, type Verdict } from '../../findings/verdict.ts';
import type { Deployment, FaultModel, System } from '../../language/model/system.ts';
import { longestPartition } from '../facts/longest-partition.ts';
import { unknownPauses } from '../facts/pause-times.ts';
import { boundRetries } from '../facts/pauses.ts';
import { pauseBound } from '../facts/worst-pause.ts';
import { deploymentAt } from '../needs/service-graph.ts';
import { faultLengths, outlasting } from '../rules/fault-lengths.ts';
import { freezesAsOmissions } from '../rules/fault-models.ts';
import { componentAt, componentsIn, deploymentsNeededBy, hasDeclaredFailovers, neededBy } from '../services/graph.ts';
import { RestartRules } from '../services/restarts.ts';
import { activeAfter, type FoundSequence, nodesOfFaults, type Sequence, stoppedAfter } from '../services/sequences.ts';
import type { Cause, Gap } from './assessment.ts';
import type { Engine } from './engine.ts';
import type { Breach } from './needs/gate-faults.ts';

/** An outage that outlasts a downtime goal. Its length is in ns, and can be infinite. */
export interface Overrun {
  readonly cause: Cause;
  readonly length: number;
}

export type OutageVerdict = Verdict<Overrun, OutageDoubt>;

export function missed(cause: Cause, length: number): OutageVerdict {
  return breaksWith({ cause, length });
}

export function open(doubt: OutageDoubt): OutageVerdict {
  return leaveOpen(doubt);
}

/** What the quorum searches say about the length of the outages that no timeline plays. Limits are in ns. */
export class OutageBounds {
  private readonly models = new Map<string, FaultModel>();

  constructor(private readonly engine: Engine) {}

  /** An upper bound on the stated failovers that a component waits for, under any faults. */
  failoverOf(component: number): number {
    return this.failovers()[component] ?? 0;
  }

  /** Whether the failovers behind a service are all known, and end within the limit. */
  failsOverWithin(service: number, limit: number): boolean {
    return this.failoverOf(service) <= limit && this.untimedBehind(service) === undefined;
  }

  /**
   * For the faults that timelines don't play, and for more disasters than they can.
   * @param leftOut which of these it is.
   */
  atOnce(service: number, model: FaultModel, limit: number, leftOut: Gap): OutageVerdict {
    const { system, survivals } = this.engine;
    const survival = survivals.of(service, model);
    if (survival.kind === 'violation') return missed({ kind: 'requirement', ...survival.violation }, Infinity);
    const found = orOutOfWork(() => {
      const cut = survival.kind === 'breach' && survival.breach.cut ? survival.breach : null;
      // A stop outlasts the limit exactly if the faults that each outlast it are enough to cause it.
      const breach = cut && lengthOf(system, model, cut) > limit ? cut : survivals.breachOf(service, this.lasting(model, limit));
      if (breach !== null) return missed({ kind: 'needs', breach }, lengthOf(system, model, breach));
      if (survival.kind === 'breach' && model.cuts) return open({ kind: 'cut-link' });
      return this.recoveryWithin(service, model, limit, leftOut);
    });
    return found instanceof OutOfWork ? open({ kind: 'work-limit', limit: found }) : found;
  }

  /** For faults that follow each other, which matters only where a restart can wait. */
  inTurn(service: number, model: FaultModel, limit: number): OutageVerdict {
    const { graph, sequences } = this.engine;
    const found = sequences.outlasting(service, model, limit);
    if (found !== null) {
      if (found instanceof OutOfWork || found.premise !== 'stated') return open({ kind: 'sequence', result: found });
      const length = this.lengthAfter(service, found.sequence);
      // A restart cycle has its own finding.
      return length === null ? holdsOn(found) : missed({ kind: 'sequence', sequence: found.sequence }, length);
    }
    const [waiting] = sequences.waitingParts(service, model);
    if (waiting === undefined) return holdsOn(model);
    const isSlowAlternative = (part: number): boolean =>
      this.failoverOf(part) > limit && this.engine.outageOf({ components: [part] }).isUp(service);
    if (deploymentsNeededBy(graph, service).some(isSlowAlternative)) return open({ kind: 'waiting-alternative', component: waiting });
    const slow = sequences.outlasting(service, model, limit - this.restartOf(service));
    return slow === null ? holdsOn(model) : open({ kind: 'slow-recovery' });
  }

  /** No stop outlasts the limit, but a failover may, alone or after a stop. */
  private recoveryWithin(service: number, model: FaultModel, limit: number, leftOut: Gap): OutageVerdict {
    const { engine } = this;
    const origin = this.untimedBehind(service);
    if (origin !== undefined) return open({ kind: 'timeline', gap: { kind: 'failover-time', origin } });
    const silent = getOrInsert(this.models, `silent ${model.name}`, () => freezesAsOmissions(model));
    // Members also fail over when the needs of their node group are down.
    const indirect = engine.system.dependencies.length > 0 ? this.failoverOf(service) : 0;
    const longest = indirect + engine.assess(service, silent).pause.least;
    if (longest > limit) return open({ kind: engine.rerouteOf(service, model) > 0 ? 'slow-reroute' : 'slow-failover' });
    const recovery = Math.max(longest, this.restartOf(service));
    if (engine.survivals.breachOf(service, this.lasting(model, limit - recovery)) !== null) return open({ kind: 'slow-recovery' });
    const { stop, briefStop } = engine.assess(service, model);
    if (stop === null && briefStop === null) return holdsOn(model);
    if (hasOtherWaits(engine)) return open({ kind: 'timeline', gap: leftOut });
    const waiting = neededBy(engine.graph, service).find((part) => this.mayWaitLong(part, model, limit));
    return waiting === undefined ? holdsOn(model) : open({ kind: 'start-wait', component: waiting });
  }

  /** Whether something other than a repair or a stated failover can keep a component's `starts_after` items down. */
  private mayWaitLong(component: number, model: FaultModel, limit: number): boolean {
    const { graph, survivals } = this.engine;
    const isSplit = this.lasting(model, limit).budgets.some(({ kind }) => kind === 'partition');
    const isInDoubt = (item: number): boolean =>
      this.untimedBehind(item) !== undefined || ['violation', 'undecided'].includes(survivals.of(item, model).kind);
    const { startsAfter } = componentAt(graph, component);
    return startsAfter.length > 0 && (isSplit || componentsIn(graph, startsAfter).some(isInDoubt));
  }

  /** After a stop, deployments elect their leaders, and may first wait for the failover of a `starts_after` item. */
  private restartOf(service: number): number {
    const { graph } = this.engine;
    const awaited = neededBy(graph, service).flatMap((part) => componentsIn(graph, componentAt(graph, part).startsAfter));
    return this.failoverOf(service) + awaited.reduce((most, part) => Math.max(most, this.failoverOf(part)), 0);
  }

  private untimedBehind(component: number): number | undefined {
    const { system, graph } = this.engine;
    return deploymentsNeededBy(graph, component).find(
      (part) => unknownPauses(system, [deploymentAt(system, part) as Deployment]).length > 0,
    );
  }

  /** How long a service can be down at the end of a sequence. Null if it never comes back by itself. */
  private lengthAfter(service: number, sequence: Sequence): number | null {
    const rules = new RestartRules(this.engine.graph);
    const stopped = stoppedAfter(rules, sequence);
    const faults = activeAfter(sequence);
    const isOverAfter = (time: number): boolean =>
      rules.isUp(rules.afterRepair(stopped, nodesOfFaults(faults.filter(({ length }) => length > time))), service);
    const ends = faults.map(({ length }) => length).sort((a, b) => a - b);
    return ends.find(isOverAfter) ?? null;
  }

  private lasting(model: FaultModel, limit: number): FaultModel {
    return getOrInsert(this.models, `${limit} ${model.name}`, () => outlasting(this.engine.system, model, limit));
  }

  private readonly failovers = once((): readonly number[] => {
    const { system } = this.engine;
    const canSplit = system.faultModels.some(({ budgets }) => budgets.some(({ kind }) => kind === 'partition'));
    const own = system.deployments.map((deployment) => pauseBound(system, deployment) + boundRetries(system, deployment, () => canSplit));
    return this.engine.outageOf({}).pauses((index) => own[index] ?? Infinity);
  });
}

/** Whether a service can wait for switches, backlogs or the needs of a deployment, which only timelines add up. */
export function hasOtherWaits({ system, graph }: Engine): boolean {
  return hasDeclaredFailovers(graph) || system.dependencies.length > 0 || graph.traffic !== undefined;
}

/** The time until the first of the faults ends. */
function lengthOf(system: System, model: FaultModel, { faults, how }: Breach): number {
  const split = how === 'partition' ? longestPartition({ model }) : null;
  return Math.min(...faultLengths(system, model, faults), split ?? Infinity);
}

/** Why an outage under one fault model may outlast a downtime goal. Numbers are components of the service graph. */
export type OutageDoubt =
  | { readonly kind: 'no-faults' }
  /** It is unknown whether the service stops at all. */
  | { readonly kind: 'may-stop'; readonly gap: Gap }
  /** Nothing says when an overload ends, or when members that are up can work again. */
  | { readonly kind: 'overloaded' | 'stuck' }
  /** No requirement of a deployment describes one of the faults. */
  | { readonly kind: 'uncovered'; readonly gap: Extract<Gap, { readonly kind: 'uncovered' | 'deafness' }> }
  /** Its timelines leave it open, or meet the goal only under a condition. */
  | { readonly kind: 'timeline'; readonly gap: Gap }
  | { readonly kind: 'work-limit'; readonly limit: OutOfWork }
  | { readonly kind: 'sequence'; readonly result: FoundSequence | OutOfWork }
  | { readonly kind: 'cut-link' | 'slow-recovery' | 'slow-failover' | 'slow-reroute' }
  /** These deployments risk a long stop, which may follow the fault. */
  | { readonly kind: 'long-recovery'; readonly deployments: readonly string[] }
  | { readonly kind: 'waiting-alternative' | 'start-wait'; readonly component: number };
