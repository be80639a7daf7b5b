/* What generated runs without a witness confirm. They only count if all have finished, and if their faults have acted. */

import { ownerAt } from '../../analysis/needs/goal-owners.ts';
import { componentOf } from '../../analysis/needs/service-graph.ts';
import { listOwnProperties } from '../../analysis/rules/gaps/own-properties.ts';
import { isOpen, type Verdict } from '../../execution/simulator/result.ts';
import { metricsOf } from '../../execution/simulator/verdicts/expectations.ts';
import type { GapId, GapName, RunObstacle } from '../../findings/gap-names.ts';
import { isOnlyBelow } from '../../language/model/layers.ts';
import type { Expectation } from '../../language/model/scenario.ts';
import { listOwnServices } from '../../language/model/service.ts';
import { covers, listLoadGoals } from '../../language/model/service-goal.ts';
import type { Deployment } from '../../language/model/system.ts';
import { deploymentsBehind } from '../../language/model/used-deployments.ts';
import { type Case, isAccepted, isExpected } from '../scenario-goals.ts';
import { answersAlone, measuresReach } from './layer-evidence.ts';
import { judgedIn, seedsPerRun } from './plan.ts';
import { countSeeds, type Played } from './play.ts';
import { listCalls, listTimedUsers, longestOutage, owesService, type ServedLine } from './served-lines.ts';
import { findLine, isWithdrawn, lacksCallers } from './witnesses.ts';

/** These items ask about safety too, which a few runs can't confirm against an attacker. */
const aboutSafety: readonly GapName[] = ['no-requirements', 'no-safety', 'untested-properties', 'uncovered-fault'];

/** The runs under one fault model. */
export class Evidence {
  /** A key is a subject and its metric or property, or the text of a goal. */
  private readonly shown = new Set<string>();
  private readonly undecided = new Set<string>();

  /** @param planned how many runs there should be. */
  constructor(
    private readonly judged: Case,
    private readonly played: readonly Played[],
    private readonly planned: number,
  ) {
    for (const each of played) {
      for (const { verdicts } of each.results) this.recordLines(each, verdicts);
      if (judgedIn[each.run.kind].properties) this.recordProperties(each);
    }
  }

  /** Null if the runs close the gap. */
  findObstacle(gap: GapId): RunObstacle | null {
    const { played, judged } = this;
    const isAttacked = judged.model?.budgets.some((budget) => budget.kind === 'byzantine' && budget.count > 0);
    if (isAttacked && aboutSafety.includes(gap.name)) return 'attacker';
    if (played.length < this.planned) return 'unplayable';
    if (played.some((each) => countSeeds(each) < seedsPerRun)) return 'budget';
    const keys = this.listKeys(gap);
    if (keys.some((key) => this.undecided.has(key))) return 'undecided';
    if (!keys.every((key) => this.shown.has(key))) return 'unobserved';
    const isIdle = (verdict: Verdict): boolean => verdict.kind === 'when' && isOpen(verdict);
    return played.length > 0 && played.every(({ results }) => results.every(({ verdicts }) => verdicts.some(isIdle))) ? 'idle' : null;
  }

  private recordLines({ run }: Played, verdicts: readonly Verdict[]): void {
    const ofOutages = verdicts.filter((verdict) => findLine(run, verdict)?.limit);
    const isBrief = ofOutages.length > 0 && ofOutages.every((each) => isMet(each) || endsInBriefOutage(each, findLine(run, each)));
    const isExcused = (verdict: Verdict | undefined, line: ServedLine | undefined): boolean =>
      verdict?.measured?.[0]?.unit === 'duration' ? endsInBriefOutage(verdict, line) : isBrief && endsInOutage(verdict);
    for (const expectation of run.expanded.expectations) {
      const line = findLine(run, expectation);
      if (!line && !judgedIn[run.kind].goals) continue;
      const keys = line ? [`${line.callee} downtime`, `${line.subject.name} served`] : this.listGoalKeys(expectation);
      const verdict = verdicts.find(({ kind, text }) => kind === 'expectation' && text === expectation.text);
      if (verdict && lacksCallers(this.judged, run, verdict)) continue;
      for (const key of keys) (isMet(verdict) || isExcused(verdict, line) ? this.shown : this.undecided).add(key);
    }
  }

  /** One run that puts a property to the test is enough, since not every fault triggers it. But none may keep it waiting in all seeds. */
  private recordProperties({ results }: Played): void {
    const nameOf = ({ deployment = -1 }: Verdict): string | undefined => this.judged.system.deployments[deployment]?.called;
    const keyOf = (verdict: Verdict): string => `${nameOf(verdict)} ${verdict.property}`;
    const verdicts = results.flatMap((result) => result.verdicts).filter(({ property }) => property !== undefined);
    const met = verdicts.filter(isMet);
    for (const verdict of met) {
      this.shown.add(keyOf(verdict));
      if (verdict.kind !== 'invariant') this.shown.add(`${nameOf(verdict)} progress`);
    }
    for (const verdict of verdicts) if (!verdict.passed && !isOpen(verdict)) this.undecided.add(`${nameOf(verdict)} unbroken`);
    const waiting = verdicts.filter((verdict) => isOpen(verdict) && !verdict.isUntriggered).map(keyOf);
    for (const key of waiting) if (!met.some((verdict) => keyOf(verdict) === key)) this.undecided.add(key);
  }

  private listGoalKeys({ text, isCalculated, expect }: Expectation): string[] {
    if (!isCalculated || expect.kind !== 'metric') return [text];
    return metricsOf(expect.condition).flatMap((metric) => {
      const name = 'name' in metric ? metric.name : 'deployment' in metric && this.judged.system.deployments[metric.deployment]?.called;
      const measure = metric.kind === 'latency' ? metric.statistic : metric.kind;
      return name ? `${name} ${measure === 'success' ? 'failures' : measure}` : [];
    });
  }

  /** What the runs must show. */
  private listKeys({ name, subjects }: GapId): string[] {
    const { system } = this.judged;
    if (name === 'measured-goal') return [...subjects];
    const calling = name === 'unread-path' ? listCalls(this.judged).filter(({ workload }) => workload === subjects[0]) : [];
    if (calling.length > 0)
      return calling.flatMap(({ component, workload }) => (owesService(this.judged, component, workload) ? `${workload} served` : []));
    if (name === 'endless-wait' && isAccepted(this.judged, 'stops', subjects)) return [];
    const calls = name === 'endless-wait' ? system.workloads.flatMap((each) => (subjects.includes(each.name) ? each.calls : [])) : [];
    const deployments = system.deployments.filter(
      ({ called, index }) => subjects.includes(called) || calls.some(({ deployment }) => deployment === index),
    );
    const isOfAll = name === 'service-fault' || (name === 'omitting-relays' && deployments.length === 0);
    const services = listOwnServices(system).filter((each) => isOfAll || subjects.includes(each.name));
    if (name === 'load-goal') return services.map((service) => `${service.name} ${subjects.at(-1)}`);
    if (name === 'connections') return deployments.flatMap((each) => this.listLayerKeys(each));
    if (name === 'untested-properties') return deployments.flatMap((each) => this.listPropertyKeys(each));
    const ofServices = services.flatMap((service) => [
      `${service.name} downtime`,
      ...(name === 'recovery-goal' ? [`${service.name} lost_data`] : []),
    ]);
    const ofDeployments = deployments.flatMap((each) => this.listServiceKeys(each, name));
    // An item without a service or deployment is about something that no line measures.
    return services.length + deployments.length > 0 ? [...ofServices, ...ofDeployments] : [name];
  }

  /** A layer is connected if those above it work, and if it does its own work. */
  private listLayerKeys(deployment: Deployment): string[] {
    const { code, system, model } = this.judged;
    const { called, index } = deployment;
    const above = this.listKeysAbove(deployment);
    const served = isOnlyBelow(system, deployment) ? [] : this.listServiceKeys(deployment, 'connections');
    if (served.length === 0) return above;
    const calculated = listLoadGoals(ownerAt(system, componentOf(system, deployment))).filter((goal) => covers(goal, model?.name));
    const keys = [...above, ...served, ...calculated.map(({ measure }) => `${called} ${measure}`)];
    if (!answersAlone(system, deployment)) return keys;
    const measured = (code.measuredGoals ?? []).filter((goal) => covers(goal, model?.name) && measuresReach(goal, index));
    if (measured.length > 0) return [...keys, ...measured.map(({ text }) => text)];
    return [...keys, `${called} progress`, ...(this.undecided.has(`${called} unbroken`) ? [`${called} unbroken`] : [])];
  }

  private listKeysAbove({ index }: Deployment): string[] {
    return this.judged.system.deployments.filter(({ over }) => over === index).flatMap((each) => this.listLayerKeys(each));
  }

  private listPropertyKeys(deployment: Deployment): string[] {
    const { system } = this.judged;
    const { invariants, span } = system.protocols[deployment.protocol]!;
    const isPromised = (property: string): boolean => {
      const kind = invariants.some(({ name }) => name === property) ? 'invariant' : 'eventually';
      return !isWithdrawn(this.judged, deployment, { kind, property, span });
    };
    return listOwnProperties(system, deployment)
      .filter(isPromised)
      .map((property) => `${deployment.called} ${property}`);
  }

  /** A deployment works if its callers or those of a user are served. One that nobody calls has only its properties to show it. */
  private listServiceKeys(deployment: Deployment, gap: GapName): string[] {
    const { judged } = this;
    const { system } = judged;
    if (isAccepted(judged, 'stops', [deployment.called]) || isExpected(judged, 'stops')) return [];
    const users = system.deployments.filter((each) => deploymentsBehind(system, each).includes(deployment));
    const names = [...users.map(({ called }) => called), ...listTimedUsers(judged, deployment).map(({ name }) => name)];
    const measured = names.map((name) => `${name} downtime`).filter((key) => this.shown.has(key) || this.undecided.has(key));
    if (measured.length > 0) return measured;
    if (gap === 'downtime-goal' || gap === 'unknown-load') return [`${deployment.called} downtime`];
    const own = this.listPropertyKeys(deployment);
    if (isOnlyBelow(system, deployment)) return [...own, ...this.listKeysAbove(deployment)];
    return own.length > 0 ? own : [users.map(({ called }) => `${called} progress`).find((key) => this.shown.has(key)) ?? gap];
  }
}

function isMet(verdict: Verdict | undefined): boolean {
  return verdict?.passed === true && verdict.notChecked === undefined;
}

function endsInOutage(verdict: Verdict | undefined): boolean {
  return verdict?.passed === true && verdict.endsInOutage === true;
}

/** A run lasts a quarter longer than the limit. So an outage that is this short at its end began after the time that the faults may take. */
function endsInBriefOutage(verdict: Verdict | undefined, line: ServedLine | undefined): boolean {
  const length = line?.limit && endsInOutage(verdict) ? verdict?.measured?.[0]?.value : null;
  return typeof length === 'number' && length <= longestOutage / 4;
}
