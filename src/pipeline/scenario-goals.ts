/* The goals that `check` calculates, as lines of the scenarios to which they apply. Times are in ns. */

import { findDemand } from '../analysis/goals/staying-up/cases.ts';
import { listCallers } from '../analysis/needs/callers.ts';
import { listOwners } from '../analysis/needs/goal-owners.ts';
import { findAllowedReroute } from '../analysis/rules/whole-network.ts';
import type { Span } from '../base/source.ts';
import { uniqueBy } from '../base/unique-by.ts';
import { formatQuantity } from '../base/units.ts';
import { metricsOf } from '../execution/simulator/verdicts/expectations.ts';
import type { FindingCode } from '../findings/finding.ts';
import type { Expression } from '../language/model/code.ts';
import { conjuncts } from '../language/model/conjuncts.ts';
import { excessOf } from '../language/model/fault-budget.ts';
import type { Metric, NetworkMetric } from '../language/model/metric.ts';
import { measuredNames, type NetworkGoalCode } from '../language/model/network-goal.ts';
import type { Expectation, FaultAction, Scenario } from '../language/model/scenario.ts';
import { type GoalOwner, listOwnServices, type Service, withOwnGoals } from '../language/model/service.ts';
import {
  type Calls,
  covers,
  findDowntimeGoal,
  isLatency,
  type LoadGoal,
  listGoals,
  listLoadGoals,
} from '../language/model/service-goal.ts';
import { spanKey } from '../language/model/span-key.ts';
import type { FaultModel, System } from '../language/model/system.ts';
import type { SystemCode } from '../language/model/system-code.ts';
import { metricText } from '../language/model/text/metric-text.ts';
import { someExpression } from '../language/model/walk.ts';

/** One system under the fault model of a scenario. */
export interface Case {
  readonly code: SystemCode;
  readonly system: System;
  /** Undefined without faults. */
  readonly model: FaultModel | undefined;
}

/** If the file expects one of these findings, its scenarios aren't held to such a goal. */
const findingsAbout: Readonly<Record<'network' | 'stops' | 'downtime' | 'recovery' | 'load', readonly FindingCode[]>> = {
  network: ['DS3002', 'DS3005'],
  stops: ['DS3002', 'DS3004', 'DS3007', 'DS3013', 'DS3403', 'DS3901', 'DS3902', 'DS3905', 'DS3908', 'DS3910'],
  downtime: ['DS3904'],
  recovery: ['DS3906'],
  load: ['DS3907', 'DS3909'],
};

export function addScenarioGoals(code: SystemCode, system: System): System {
  if (code.skipsGoals) return system;
  const scenarios = system.scenarios.map((scenario) => {
    const goals = listScenarioGoals(code, system, scenario);
    return goals.length === 0 ? scenario : { ...scenario, expectations: [...scenario.expectations, ...goals] };
  });
  return { ...system, scenarios };
}

/** They apply without faults, and within a fault model. An `expect` line about the same metric takes the place of a goal. */
export function listScenarioGoals(code: SystemCode, system: System, scenario: Scenario): Expectation[] {
  const { faults, actions, expectations } = scenario;
  const model = system.faultModels[faults ?? -1];
  if (model ? excessOf(system, model, actions).length > 0 : actions.length > 0) return [];
  const judged: Case = { code, system, model };
  const goals = [
    ...(actions.some(delaysLinks) ? [] : listNetworkGoals(judged)),
    ...listOwners(system).flatMap((owner) => listDowntimeGoals(judged, owner, scenario)),
    ...listOwnServices(system).flatMap((service) => listServiceGoals(judged, service, scenario)),
  ];
  const stated = new Set(expectations.flatMap(listMetricTexts));
  return uniqueBy(goals, ({ span }) => spanKey(span)).filter((goal) => !listMetricTexts(goal).some((text) => stated.has(text)));
}

/** These faults need no budget, so no fault model allows them, and `check` promises no figure of the network in spite of them. */
function delaysLinks({ action }: FaultAction): boolean {
  return action.kind === 'delay' || action.kind === 'hold' || (action.kind === 'slow' && Boolean(action.to));
}

function listMetricTexts({ expect }: Expectation): string[] {
  return expect.kind === 'metric' ? metricsOf(expect.condition).map(metricText) : [];
}

export function isExpected({ code }: Case, topic: keyof typeof findingsAbout): boolean {
  const codes = [...code.expectedFindings.map((line) => line.code), ...(code.expectedInComments ?? [])];
  return findingsAbout[topic].some((each) => codes.includes(each));
}

export function isAccepted({ code, model }: Case, outcome: string, names: readonly string[]): boolean {
  return code.acceptances.some(
    (line) => line.outcome === outcome && names.includes(line.deployment) && (line.faultModel ?? model?.name) === model?.name,
  );
}

function listNetworkGoals(judged: Case): Expectation[] {
  const { code, system, model } = judged;
  if (isExpected(judged, 'network')) return [];
  return (code.networkGoals ?? []).flatMap((goal) => {
    const applies = !model || (goal.faultModel ?? model.name) === model.name;
    const isIdle = goal.load === 'implied' && !system.demands?.rate.length;
    return applies && !isIdle && !isAccepted(judged, 'stops', [goal.called])
      ? toMetrics(goal).map((line) => ({
          ...line,
          allowedReroute: findAllowedReroute(goal),
          ...(goal.load === 'implied' && { isImplied: true }),
        }))
      : [];
  });
}

/** A clause that only `check` can judge, such as one on `connectivity`, is left out. */
function toMetrics({ requirement, nodes, nodesText, clauses: texts }: NetworkGoalCode): Expectation[] {
  const isStatic = (part: Expression): boolean => part.kind === 'given' && !measuredNames.includes(part.name);
  const replace = (part: Expression): Expression => {
    if (part.kind === 'binary') return { ...part, left: replace(part.left), right: replace(part.right) };
    if (part.kind !== 'given') return part;
    const metric = { kind: part.name, ...(nodesText !== null && { on: nodesText }) } as NetworkMetric;
    return { kind: 'metric', metric, type: part.type, span: part.span, ...(nodes && { nodes }) };
  };
  const clauses = conjuncts(requirement.condition);
  return clauses.flatMap((clause, at): Expectation | [] => {
    const condition = replace(clause);
    if (someExpression(clause, isStatic) || someExpression(condition, ({ kind }) => kind === 'given')) return [];
    const { span } = clauses.length > 1 ? clause : requirement;
    return toGoal(`${texts[at]}${nodesText === null ? '' : ` on ${nodesText}`}`, span, condition);
  });
}

/** One line for the service or deployment itself, and one for each choice of its calls. */
function listDowntimeGoals(judged: Case, owner: GoalOwner, { workloads }: Scenario): Expectation[] {
  const { system, model } = judged;
  if (owner.goals.length === 0 && !owner.survives) return [];
  const { index: service, name } = owner;
  const { stated, limit, isExempt } = findDemand(system, service, model?.name);
  if (isExempt || mayStop(judged, owner) || isExpected(judged, stated ? 'recovery' : 'downtime')) return [];
  const span = stated ? (stated.limitedBy ?? stated.rtoSpan) : findDowntimeGoal(withOwnGoals(owner), model?.name)?.span;
  const ofCalls = listGoals(owner, 'downtime').filter((goal) => goal.calls && covers(goal, model?.name) && workloads === 'all');
  return [
    ...(limit !== null && span ? [compare({ kind: 'downtime', service, name }, limit, span)] : []),
    ...ofCalls.map((goal) => compare(goal.calls as Calls, goal.limit, goal.span)),
  ];
}

function mayStop(judged: Case, owner: GoalOwner): boolean {
  const { system } = judged;
  const callers = listCallers(system).flatMap(({ workload, callee }) => (callee === owner.index && workload) || []);
  return isExpected(judged, 'stops') || isAccepted(judged, 'stops', [owner.name, ...callers]);
}

function listServiceGoals(judged: Case, service: Service, { workloads }: Scenario): Expectation[] {
  const { system, model } = judged;
  const { stated, isExempt } = findDemand(system, service.index, model?.name);
  const of = { service: service.index, name: service.name };
  const goals: Expectation[] = [];
  if (stated && !isExpected(judged, 'recovery') && !isAccepted(judged, 'lost_writes', [service.name]))
    goals.push(compare({ ...of, kind: 'lost_data' }, stated.rpo ?? 0, stated.span));
  if (workloads !== 'all' || mayStop(judged, service) || isExpected(judged, 'load')) return goals;
  const isLeftOut = isExempt || (service.survives !== undefined && stated === null);
  const applies = (goal: LoadGoal): boolean => !model || (goal.faultModels ? covers(goal, model.name) : !isLeftOut);
  const strictestFirst = listLoadGoals(service)
    .filter(applies)
    .toSorted((a, b) => a.limit - b.limit);
  for (const { measure, limit: most, span } of uniqueBy(strictestFirst, (goal) => goal.measure)) {
    if (isLatency(measure)) goals.push(compare({ ...of, kind: 'latency', statistic: measure }, most, span));
    if (measure === 'failures') goals.push(compare({ ...of, kind: 'success' }, 1 - most, span));
  }
  return goals;
}

function compare(metric: Metric, value: number, span: Span): Expectation {
  const isShare = metric.kind === 'success';
  const operator = isShare ? '>=' : '<=';
  const type = { kind: isShare ? 'Real' : 'Duration' } as const;
  const left: Expression = { kind: 'metric', metric, type, span };
  const right: Expression = { kind: 'literal', value, type, span };
  const text = `${metricText(metric)} ${operator} ${formatQuantity(value, isShare ? 'ratio' : 'duration')}`;
  return toGoal(text, span, { kind: 'binary', operator, left, right, type: { kind: 'Bool' }, span });
}

function toGoal(text: string, span: Span, condition: Expression): Expectation {
  return { text, span, isGoal: true, isCalculated: true, expect: { kind: 'metric', condition } };
}
