import type { Service } from '../../../language/model/service.ts';
import type { FaultModel } from '../../../language/model/system.ts';
import { hasDeclaredFailovers, neededBy, type ServiceGraph, withLeaderNeeds } from '../../services/graph.ts';
import type { Assessment, Cause, Recovery } from '../assessment.ts';
import { isWorkLimit } from '../assessment.ts';
import type { Engine } from '../engine.ts';
import { modelsOf } from '../faults.ts';
import { outlasting } from '../needs/fault-lengths.ts';
import { deploymentAt } from '../needs/service-graph.ts';
import { allOf, holds, type Verdict, verdictOf } from '../verdict.ts';
import type { GoalGap, OutageDoubt } from './goal-gap.ts';
import { type LongOutage, LongOutages, missed, type OutageVerdict, open } from './long-outages.ts';
import type { UncountedOutages } from './uncounted-outages.ts';

export type DowntimeVerdict = Verdict<{ readonly model: FaultModel | null; readonly outage: LongOutage }, GoalGap>;

/** The stops whose length follows from the lengths of the faults. */
const timedCauses: readonly Cause['kind'][] = ['needs', 'requirement', 'sequence', 'disruption'];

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
    const { graph, survivals } = this.engine;
    const { component, faults: model, gaps } = assessment;
    const untimed = this.untimedStop(assessment);
    if (untimed !== null) return open(untimed);
    const survival = survivals.of(component, model);
    const found = this.outages.of(component, limit, model, survival);
    const verdict = found.kind === 'holds' ? switchVerdict(graph, assessment, limit) : found;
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
    if (stop !== null && !timedCauses.includes(stop.cause.kind)) return { kind: 'stuck' };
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

/** What the declared `failover` times add to a goal that the deployments and repairs meet. */
function switchVerdict(graph: ServiceGraph, assessment: Assessment, goal: number): OutageVerdict {
  if (!hasDeclaredFailovers(graph) || assessment.pause.least <= goal) return holds;
  const { slowest: course, gaps } = assessment.recovery as Recovery;
  if (course.stops || !course.details || gaps.length > 0) return open({ kind: 'slow-switch' });
  return course.time > goal ? missed({ kind: 'switch', course, length: course.time }) : holds;
}
