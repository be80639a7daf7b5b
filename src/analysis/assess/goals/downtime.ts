import type { Service } from '../../../language/model/service.ts';
import type { FaultModel } from '../../../language/model/system.ts';
import { componentAt, hasDeclaredFailovers, hasGrace, neededBy, withLeaderNeeds } from '../../services/graph.ts';
import { openEnded } from '../../services/timeline/incident.ts';
import { criticalPath } from '../../services/timeline/steps.ts';
import type { Assessment, Cause, Course, Gap } from '../assessment.ts';
import { isWorkLimit } from '../assessment.ts';
import type { Engine } from '../engine.ts';
import { modelsOf } from '../faults.ts';
import { outlasting } from '../needs/fault-lengths.ts';
import { deploymentAt } from '../needs/service-graph.ts';
import { allOf, gapsOf, holds, type Verdict, verdictOf } from '../verdict.ts';
import type { GoalGap, OutageDoubt } from './goal-gap.ts';
import { type LongOutage, LongOutages, missed, type OutageVerdict, open } from './long-outages.ts';
import type { UncountedOutages } from './uncounted-outages.ts';

export type DowntimeVerdict = Verdict<{ readonly model: FaultModel | null; readonly outage: LongOutage }, GoalGap>;

/** The stops whose length follows from the lengths of the faults. */
const timedCauses: readonly Cause['kind'][] = ['needs', 'requirement', 'sequence', 'disruption'];

/** A store that moves for another service is no part of the timelines of a downtime goal. */
function isTimed(cause: Cause): boolean {
  return cause.kind === 'timeline' ? cause.course.details?.().timeline.state.moved.size === 0 : timedCauses.includes(cause.kind);
}

/** Decides `requires downtime` for the services of one system. Limits are in ns. */
export class DowntimeGoals {
  readonly outages: LongOutages;

  /** @param isAccepted whether an `accept` line leaves the outages of an external service out of the goals. */
  constructor(
    private readonly engine: Engine,
    private readonly uncounted: UncountedOutages,
    private readonly isAccepted: (external: Service) => boolean,
  ) {
    this.outages = new LongOutages(engine.survivals, engine.sequences);
  }

  /** Whether every outage that the faults of an assessment cause ends within the limit. */
  under(assessment: Assessment, limit: number): DowntimeVerdict {
    const { faults: model } = assessment;
    const verdict = this.outageVerdict(assessment, limit);
    if (verdict.kind === 'holds') return holds;
    if (verdict.kind === 'breaks') return verdictOf([{ model, outage: verdict.harms[0] }], []);
    return verdictOf([], [{ kind: 'outage', model, doubt: verdict.gaps[0] }]);
  }

  /**
   * What can break the goal apart from the faults of the models.
   * @param inModels the verdict under those faults. A goal that is already open or missed gets fewer further gaps.
   */
  beyond(service: number, limit: number, assessments: readonly Assessment[], inModels: Verdict<unknown, unknown>): DowntimeVerdict {
    const { uncounted } = this;
    const deployments = inModels.kind === 'breaks' ? [] : uncounted.riskyBehind(service, modelsOf(this.engine.system));
    const zones = uncounted.sparedZones(service);
    const gaps: GoalGap[] = [];
    if (deployments.length > 0) gaps.push({ kind: 'risks', deployments });
    if (zones.length > 0) gaps.push({ kind: 'zones', zones });
    if (inModels.kind !== 'holds') return verdictOf([], gaps);
    const slow = uncounted.slowExternals(service, limit).filter((each) => !this.isAccepted(each));
    const externals = slow.map((external): GoalGap => ({ kind: 'external', external }));
    const hasTimedStop = assessments.some(({ stop, briefStop }) => stop ?? briefStop);
    return allOf([verdictOf([], externals), hasTimedStop ? holds : this.instantSwitches(service), verdictOf([], gaps)]);
  }

  /** A goal that would hold whatever its limit rests on nothing but instant switches. */
  instantSwitches(service: number): Verdict<never, GoalGap> {
    const choices = this.uncounted.isUntimed(service) ? this.uncounted.instantChoices(service) : [];
    return verdictOf([], choices.length === 0 ? [] : [{ kind: 'instant-switch', choices }]);
  }

  private outageVerdict(assessment: Assessment, limit: number): OutageVerdict {
    const { survivals } = this.engine;
    const { component, faults: model, gaps } = assessment;
    const untimed = this.untimedStop(assessment);
    if (untimed !== null) return open(untimed);
    const survival = survivals.of(component, model);
    const found = this.outages.of(component, limit, model, survival);
    const verdict = withTimelines(this.engine, assessment, limit, found);
    if (verdict.kind === 'breaks') return verdict;
    if (verdict.kind === 'holds') return this.remainingDoubt(assessment, limit);
    // If it is unknown whether the service stops, that says more than why the length is unknown.
    const waits = gaps.find((gap) => gap.kind === 'waiting-restart' || (gap.kind === 'sequence' && isWorkLimit(gap)));
    const gap = survival.kind === 'undecided' ? survival.gap : waits;
    return gap === undefined ? verdict : open({ kind: 'may-stop', gap });
  }

  private untimedStop({ component, stop, gaps }: Assessment): OutageDoubt | null {
    if (stop?.cause.kind === 'overloaded') return { kind: 'overloaded' };
    const load = gaps.find(({ kind }) => kind === 'load');
    if (load !== undefined) return { kind: 'may-stop', gap: load };
    if (stop !== null && !isTimed(stop.cause)) return { kind: 'stuck' };
    const mayHideLeader = (stop !== null && stop.cause.kind !== 'disruption') || gaps.length > 0;
    return mayHideLeader && withLeaderNeeds(this.engine.graph, component).length > 0 ? { kind: 'stuck' } : null;
  }

  /** What keeps a goal open although every known outage ends in time. */
  private remainingDoubt({ component, faults: model, stop, gaps }: Assessment, limit: number): OutageVerdict {
    const { engine } = this;
    if (model === null) return open({ kind: 'no-faults' });
    const uncovered = this.uncoveredFault(component, model);
    if (uncovered !== null) return open(uncovered);
    if (gaps[0] !== undefined) return open({ kind: 'may-stop', gap: gaps[0] });
    // An assessment names only one stop, so a short one can hide an overload that the longer faults cause.
    const hidden = stop && this.untimedStop(engine.assess(component, outlasting(engine.system, model, limit)));
    return hidden === null ? holds : open(hidden);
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

/** The gaps of a timeline that no search has. */
const ofTimelines: readonly Gap['kind'][] = ['condition', 'failover-time', 'election', 'recovery', 'estimate'];

/** The doubts of the searches that a complete set of timelines settles. */
const settled: readonly OutageDoubt['kind'][] = ['slow-failover', 'member-failover', 'short-freeze', 'unknown-pause'];

/** The searches choose the longest repairs and failovers. Only timelines add switches, graces and waits along dependencies to them. */
function withTimelines({ system, graph }: Engine, assessment: Assessment, limit: number, found: OutageVerdict): OutageVerdict {
  const ridesOut = neededBy(graph, assessment.component).some((each) => hasGrace(componentAt(graph, each)));
  const isSettled = found.kind === 'open' && settled.includes(found.gaps[0].kind);
  const mayBeLonger = hasDeclaredFailovers(graph) || system.dependencies.length > 0 || graph.traffic !== undefined;
  const isWanted = found.kind === 'breaks' ? ridesOut && found.harms[0].kind !== 'sequence' : isSettled || mayBeLonger;
  if (!isWanted) return found;
  const verdict = assessment.outagesWithin(limit);
  if (verdict.kind === 'breaks') return longOutageIn(verdict.harms[0], found);
  if (found.kind === 'open' && !isSettled) return found;
  const gap = gapsOf(verdict).find(({ kind }) => ofTimelines.includes(kind));
  if (gap === undefined) return holds;
  return found.kind === 'open' && gap.kind !== 'condition' ? found : open({ kind: 'timeline', gap });
}

/** An outage without an end has a finding of its own, and the length of an election after a stop is only an estimate. */
function longOutageIn(course: Course, found: OutageVerdict): OutageVerdict {
  const isEstimate = criticalPath(course).some(({ kind }) => kind === 'restart');
  if (course.time < openEnded && course.details && !isEstimate) return missed({ kind: 'switch', course, length: course.time });
  return found.kind === 'holds' ? open({ kind: isEstimate ? 'slow-recovery' : 'slow-switch' }) : found;
}
