import { allOf, gapsOf, holdsOn } from '../../findings/verdict.ts';
import type { FaultModel } from '../../language/model/system.ts';
import { overloadsUnder } from '../facts/overload.ts';
import { deploymentAt } from '../needs/service-graph.ts';
import { outlasting } from '../rules/fault-lengths.ts';
import { componentAt, hasGrace, neededBy, withLeaderNeeds } from '../services/graph.ts';
import { openEnded } from '../services/timeline/incident.ts';
import { doubtAftermath } from './aftermath.ts';
import type { Aftermath } from './assessment.ts';
import { type Assessment, type Cause, type Gap, isWorkLimit } from './assessment.ts';
import type { Engine } from './engine.ts';
import { hasOtherWaits, missed, OutageBounds, type OutageDoubt, type OutageVerdict, open } from './outage-bounds.ts';

/** Decides how long outages last: by their timelines, and by bounds where there are none. Times are in ns. */
export class OutageLengths {
  private readonly bounds: OutageBounds;

  constructor(private readonly engine: Engine) {
    this.bounds = new OutageBounds(engine);
  }

  /** An upper bound on the stated failovers that a component waits for, under any faults. */
  boundFailover(component: number): number {
    return this.bounds.failoverOf(component);
  }

  /** Whether every outage that the faults of an assessment cause ends within the limit. */
  judge(assessment: Assessment, limit: number): OutageVerdict {
    const { component, faults: model, stop, gaps } = assessment;
    const untimed = this.untimedStop(assessment);
    if (untimed !== null) return open(untimed);
    if (model === null) return stop === null ? open({ kind: 'no-faults' }) : missed(stop.cause, Infinity);
    const survival = this.engine.survivals.of(component, model);
    const unknown = survival.kind === 'undecided' ? survival.gap : undefined;
    if (unknown !== undefined && unknown.kind !== 'uncovered') return open({ kind: 'may-stop', gap: unknown });
    const verdict = allOf([this.atOnce(assessment, model, limit), this.bounds.inTurn(component, model, limit)]);
    if (verdict.kind === 'breaks') return verdict;
    // If it is unknown whether the service stops, that says more than why the length is unknown.
    const gap = unknown ?? gaps.find((each) => each.kind === 'waiting-restart' || (each.kind === 'sequence' && isWorkLimit(each)));
    if (gap !== undefined) return open({ kind: 'may-stop', gap });
    return verdict.kind === 'holds' ? this.remainingDoubt(assessment, model, limit) : verdict;
  }

  /** Reads the timelines of the disasters, and takes a bound for those that they leave out. */
  private atOnce(assessment: Assessment, model: FaultModel, limit: number): OutageVerdict {
    const { engine, bounds } = this;
    const { component } = assessment;
    const stops = assessment.stop !== null || assessment.briefStop !== null;
    const left = limit - engine.rerouteOf(component, model);
    if (!stops && !hasOtherWaits(engine) && bounds.failsOverWithin(component, left)) return holdsOn(assessment);
    const { downtime, limit: leftOut } = assessment.outagesWithin(limit);
    if (downtime.kind === 'breaks') {
      const [course] = downtime.harms;
      return missed({ kind: 'timeline', course }, course.time < openEnded ? course.time : Infinity);
    }
    if (leftOut !== null) {
      const bound = (): OutageVerdict => bounds.atOnce(component, model, limit, leftOut);
      if (!neededBy(engine.graph, component).some((part) => hasGrace(componentAt(engine.graph, part)))) return bound();
      // The bound knows no `grace`, which shortens every outage that ends.
      const verdict = stops ? null : bound();
      const mayRideOut = verdict === null || (verdict.kind === 'breaks' && verdict.harms[0].length < Infinity);
      return mayRideOut ? open({ kind: 'timeline', gap: leftOut }) : verdict;
    }
    const gap = gapsOf(downtime).find(({ kind }) => ofTimelines.includes(kind));
    if (gap === undefined) return holdsOn(downtime);
    return open(gap.kind === 'election' && stops ? { kind: 'slow-recovery' } : { kind: 'timeline', gap });
  }

  private untimedStop({ component, faults, stop, gaps }: Assessment): OutageDoubt | null {
    if (stop?.cause.kind === 'overloaded') return { kind: 'overloaded' };
    const load = gaps.find(({ kind }) => kind === 'load') ?? this.findOwnLoadGap(component, faults);
    if (load !== undefined) return { kind: 'may-stop', gap: load };
    if (stop !== null && !isTimed(stop.cause)) return { kind: 'stuck' };
    const mayHideLeader = (stop !== null && stop.cause.kind !== 'disruption') || gaps.length > 0;
    return mayHideLeader && withLeaderNeeds(this.engine.graph, component).length > 0 ? { kind: 'stuck' } : null;
  }

  /** The assessment of a deployment leaves its own load to the checks of capacity. As for a service, a stop comes first. */
  private findOwnLoadGap(component: number, faults: FaultModel | null): Gap | undefined {
    const { engine } = this;
    const index = deploymentAt(engine.system, component)?.index;
    if (index === undefined || ['breach', 'violation'].includes(engine.survivals.of(component, faults).kind)) return undefined;
    const overload = overloadsUnder(engine, faults).find(({ deployment }) => deployment === index);
    return overload && { kind: 'load', origin: component, overload };
  }

  /** What keeps a goal open although every known outage ends in time. */
  private remainingDoubt({ component, stop, gaps }: Assessment, model: FaultModel, limit: number): OutageVerdict {
    const { engine } = this;
    const uncovered = this.uncoveredFault(component, model);
    if (uncovered !== null) return open(uncovered);
    if (gaps[0] !== undefined) return open({ kind: 'may-stop', gap: gaps[0] });
    // An assessment names only one stop, so a short one can hide an overload that the longer faults cause.
    const hidden = stop && this.untimedStop(engine.assess(component, outlasting(engine.system, model, limit)));
    if (hidden !== null) return open(hidden);
    const [aftermath] = neededBy(engine.graph, component).flatMap((part) => this.findAftermath(part, model, limit) ?? []);
    return aftermath ? open({ kind: 'timeline', gap: aftermath }) : holdsOn(model);
  }

  /** What may make a deployment miss the limit after a stop that doesn't. Null for other components. */
  findAftermath(component: number, model: FaultModel, limit: number): Aftermath | null {
    const { engine } = this;
    const deployment = deploymentAt(engine.system, component);
    const pause = (): number => engine.assess(component, model).pause.least;
    return deployment ? doubtAftermath(engine, engine.rulesOf(deployment, model), pause, limit) : null;
  }

  /** A scenario doesn't close this gap, because its expectation can be looser than the goal. */
  private uncoveredFault(service: number, model: FaultModel): OutageDoubt | null {
    const { engine } = this;
    if (model.budgets.every(({ kind }) => kind === 'crash' || kind === 'outage')) return null;
    for (const deployment of neededBy(engine.graph, service, false).flatMap((need) => deploymentAt(engine.system, need) ?? [])) {
      for (const gap of engine.rulesOf(deployment, model).gaps) {
        if (gap.kind === 'uncovered' || gap.kind === 'deafness') return { kind: 'uncovered', gap };
      }
    }
    return null;
  }
}

/** The stops whose length follows from the lengths of the faults. */
const timedCauses: readonly Cause['kind'][] = ['needs', 'requirement', 'sequence', 'disruption'];

/** A store that moves for another service is no part of the timelines of a downtime goal. */
function isTimed(cause: Cause): boolean {
  return cause.kind === 'timeline' ? cause.course.details?.().timeline.state.moved.size === 0 : timedCauses.includes(cause.kind);
}

/** The gaps of a timeline that no search has. */
const ofTimelines: readonly Gap['kind'][] = [
  'condition',
  'failover-time',
  'election',
  'recovery',
  'estimate',
  'surges',
  'absent-calls',
  'close-storm',
];
