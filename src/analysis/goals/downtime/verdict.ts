import { breaksWith, leaveOpen, type Verdict } from '../../../findings/verdict.ts';
import type { Service } from '../../../language/model/service.ts';
import type { Goal } from '../../../language/model/service-goal.ts';
import type { FaultModel } from '../../../language/model/system.ts';
import type { Acceptance } from '../../../language/model/system-code.ts';
import { type Assessment, type DeploymentRules, type Engine, type OutageDoubt, OutageLengths, type Overrun } from '../../engine/index.ts';
import { acceptsOutagesOf } from '../../needs/external-failures.ts';
import { componentOf } from '../../needs/service-graph.ts';
import { maxBriefStop } from '../../rules/disruptions.ts';
import type { Score } from '../../scorecard/scorecard.ts';
import { neededBy } from '../../services/graph.ts';
import { mayOutlast } from './fault-lengths.ts';
import { type ExternalOutage, nameDeployments, UncountedOutages } from './uncounted-outages.ts';

export interface RiskScore extends Score {
  readonly part: 'risks';
}

/** It would meet any downtime goal, because nothing says how long a switch among these alternatives takes. */
export interface InstantSwitch {
  readonly kind: 'instant-switch';
  readonly choices: readonly string[];
}

export type DowntimeGap =
  | InstantSwitch
  | { readonly kind: 'outage'; readonly model: FaultModel | null; readonly doubt: OutageDoubt }
  /** An outage of this external service may outlast the goal. */
  | { readonly kind: 'external'; readonly external: Service }
  /** These deployments risk stops that outlast the goal, and their alternatives may be down meanwhile. */
  | { readonly kind: 'risks'; readonly deployments: readonly string[] }
  /** These zones are declared to fail, but no fault model includes them. */
  | { readonly kind: 'zones'; readonly zones: readonly number[] };

export type DowntimeVerdict = Verdict<{ readonly model: FaultModel | null; readonly outage: Overrun }, DowntimeGap>;

/** Decides `requires downtime` for the services of one system. Limits are in ns. */
export class DowntimeGoals {
  private readonly lengths: OutageLengths;
  private readonly uncounted: UncountedOutages;

  constructor(private readonly engine: Engine) {
    this.lengths = new OutageLengths(engine);
    this.uncounted = new UncountedOutages(engine);
  }

  /** Whether every outage that the faults of an assessment cause ends within the limit. */
  under(assessment: Assessment, limit: number): DowntimeVerdict {
    const { faults: model } = assessment;
    const verdict = this.lengths.judge(assessment, limit);
    if (verdict.kind === 'holds') return verdict;
    if (verdict.kind === 'breaks') return breaksWith({ model, outage: verdict.harms[0] });
    const [doubt] = verdict.gaps;
    // A few runs don't show how a stop of minutes adds to the fault before it.
    const deployments = doubt.kind === 'slow-recovery' ? this.uncounted.riskyBehind(assessment.component, [model], maxBriefStop) : [];
    return leaveOpen({ kind: 'outage', model, doubt: deployments.length > 0 ? { kind: 'long-recovery', deployments } : doubt });
  }

  /** For each fault model, whether a risked stop that outlasts the goal takes the service with it. DS3014 reports those. */
  scoreRisks(service: number, goal: Goal, assessments: readonly Assessment[], acceptances: readonly Acceptance[]): RiskScore[] {
    const { system, outageOf } = this.engine;
    return this.listRisked(service, goal, assessments, acceptances)
      .filter(({ facts }) => !outageOf({ components: [componentOf(system, facts.deployment)] }).isUp(service))
      .map((rules) => ({ faults: rules.facts.model, part: 'risks', verdict: breaksWith(rules.riskedStops[0]) }));
  }

  private listRisked(
    service: number,
    goal: Goal,
    assessments: readonly Assessment[],
    acceptances: readonly Acceptance[],
  ): DeploymentRules[] {
    const models = assessments.map(({ faults }) => faults);
    return this.uncounted.listLongStops(service, models, goal.limit).filter((rules) => !rules.areStopsAccepted(acceptances));
  }

  /**
   * What can break the goal apart from the faults of the models. After `under`, no other faults count.
   * @param inModels the verdict under those faults. A goal that is already open or missed gets fewer further gaps.
   */
  beyond(
    service: number,
    goal: Goal,
    assessments: readonly Assessment[],
    inModels: Verdict<unknown, unknown>,
    acceptances: readonly Acceptance[],
  ): DowntimeGap[] {
    const { uncounted } = this;
    const deployments = inModels.kind === 'breaks' ? [] : nameDeployments(this.listRisked(service, goal, assessments, acceptances));
    const zones = goal.faultModels ? [] : uncounted.sparedZones(service);
    const gaps: DowntimeGap[] = [];
    if (deployments.length > 0) gaps.push({ kind: 'risks', deployments });
    if (zones.length > 0) gaps.push({ kind: 'zones', zones });
    if (inModels.kind !== 'holds') return gaps;
    const slow = this.listSlowExternals(service, goal, acceptances).filter((external) => !uncounted.findOutage(service, external));
    const externals = slow.map((external): DowntimeGap => ({ kind: 'external', external }));
    const hasTimedStop = assessments.some(({ stop, briefStop }) => stop ?? briefStop);
    const restsOnSwitch = !hasTimedStop && assessments.some((each) => this.needsSwitch(each, goal.limit));
    return [...externals, ...(restsOnSwitch ? this.instantSwitches(service) : []), ...gaps];
  }

  /** The outages of external services that are known to outlast the goal. */
  listExternalMisses(service: number, goal: Goal, acceptances: readonly Acceptance[]): ExternalOutage[] {
    return this.listSlowExternals(service, goal, acceptances).flatMap((external) => this.uncounted.findOutage(service, external) ?? []);
  }

  private listSlowExternals(service: number, goal: Goal, acceptances: readonly Acceptance[]): Service[] {
    const awaited = goal.faultModels ? [] : this.uncounted.slowExternals(service, goal.limit);
    return awaited.filter(({ name }) => !acceptances.some((line) => acceptsOutagesOf(line, name)));
  }

  /** False if the goal is met even if the service never switches. An external service can fail under any fault model. */
  needsSwitch({ component, faults }: Assessment, limit: number): boolean {
    const { system, graph } = this.engine;
    if (neededBy(graph, component).some((need) => system.services[need]?.external)) return true;
    return faults !== null && mayOutlast(faults, limit);
  }

  /** A goal that would hold whatever its limit rests on nothing but instant switches. */
  instantSwitches(service: number): InstantSwitch[] {
    const choices = this.uncounted.isUntimed(service) ? this.uncounted.instantChoices(service) : [];
    return choices.length === 0 ? [] : [{ kind: 'instant-switch', choices }];
  }
}
