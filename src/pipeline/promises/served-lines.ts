/* The promise that callers are served, as `expect` lines. Without a goal, no outage lasts over a minute, and most calls succeed. */

import { findDemand } from '../../analysis/goals/staying-up/cases.ts';
import { ownerAt } from '../../analysis/needs/goal-owners.ts';
import { isExcused } from '../../analysis/needs/judged-by-goals.ts';
import { componentOf, serviceGraphOf } from '../../analysis/needs/service-graph.ts';
import { hasStatedOutages } from '../../analysis/needs/stated-outages.ts';
import { nodesHitBy } from '../../analysis/replay/witness-faults.ts';
import { reliedOnBy } from '../../analysis/services/stores.ts';
import { setText } from '../../base/set-text.ts';
import { uniqueBy } from '../../base/unique-by.ts';
import { durationLiteral } from '../../base/units.ts';
import { ifDecided } from '../../base/work.ts';
import { probePlan } from '../../execution/simulator/services/probes.ts';
import { metricsOf } from '../../execution/simulator/verdicts/expectations.ts';
import type { ReplayFault, Subject } from '../../findings/replay.ts';
import { isOnlyBelow } from '../../language/model/layers.ts';
import { listRunning } from '../../language/model/network-goal.ts';
import { listOwnServices, type Service } from '../../language/model/service.ts';
import { covers, listGoals } from '../../language/model/service-goal.ts';
import type { Deployment, System } from '../../language/model/system.ts';
import { nodeNames } from '../../language/model/text/node-names.ts';
import { writeSubject } from '../replay/scenario-text.ts';
import { type Case, isAccepted, isExpected } from '../scenario-goals.ts';

/** In ns. */
export const longestOutage: number = 60e9;

export interface ServedLine {
  readonly text: string;
  /** The longest outage that it allows, in ns. Null if it is about the share of calls that succeed. */
  readonly limit: number | null;
  /** Whose promise it is. */
  readonly subject: Subject;
  /** The service or deployment whose answers it measures during the whole run. Null if the calls may be over before the faults. */
  readonly callee: string | null;
}

/** The calls of one `call` line. */
export interface Calls {
  readonly workload: string;
  readonly called: string;
  readonly component: number;
  readonly clients: readonly number[];
  /** Empty for a service, which chooses its own nodes. */
  readonly targets: readonly number[];
  readonly retries: number;
  /** The calls per second that a client makes at least. */
  readonly rate: number;
  readonly isEndless: boolean;
  /** How long they may go unanswered without a goal, in ns. */
  readonly patience: number;
}

/** A share of fewer calls says too little. */
const leastCalls = 30;

/** A client of a slow ledger says with its `timeout` that an answer takes over a minute. */
export function findPatience(timeout: number | null): number {
  return Math.max(longestOutage, timeout ?? 0);
}

export function listCalls({ system }: Case): Calls[] {
  const ofOperations = system.workloads.flatMap(({ name, clients, calls }) =>
    calls.map(
      ({ operation, deployment, targets, retries, rate, timeout, limit }): Calls => ({
        workload: name,
        called: operation,
        component: componentOf(system, { index: deployment }),
        clients,
        targets: targets.length > 0 ? targets : system.deployments[deployment]!.members,
        retries,
        rate: rate ?? 1e9 / ((timeout ?? 1e9) * (retries + 1)),
        isEndless: limit === null,
        patience: findPatience(timeout),
      }),
    ),
  );
  const ofServices = (system.traffic ?? []).flatMap(({ workload, callee, clients, rate }): Calls | [] => {
    if (callee.kind !== 'service') return [];
    const called = system.services[callee.service]!.name;
    return {
      workload,
      called,
      component: callee.service,
      clients,
      targets: [],
      retries: 0,
      rate: rate / (clients.length || 1),
      isEndless: true,
      patience: longestOutage,
    };
  });
  return [...ofOperations, ...ofServices];
}

/** The goal takes the place of the minute, and `survives` lines or an `accept` withdraw the promise. */
export function owesService(judged: Case, component: number, ...others: readonly string[]): boolean {
  const { system, model } = judged;
  const { isExempt } = findDemand(system, component, model?.name);
  const isLeftToGoals = component >= system.services.length && isExcused(system, ownerAt(system, component).name, ['stops'], model?.name);
  return (
    !isExempt &&
    !isLeftToGoals &&
    !isExpected(judged, 'stops') &&
    !isAccepted(judged, 'stops', [ownerAt(system, component).name, ...others])
  );
}

function findLimit({ system, model }: Case, component: number): number | null {
  const { limit, stated } = findDemand(system, component, model?.name);
  return limit ?? (stated && Infinity);
}

/**
 * A run measures the goal of the callee at its own nodes, so callers need a line besides. It leaves them some time to notice the end of an
 * outage. Null under a `survives` line, whose standby may have other callers.
 */
function findLongestWait({ system, model }: Case, { component, patience }: Calls): number | null {
  const { limit, stated } = findDemand(system, component, model?.name);
  return stated ? null : Math.max(patience, Math.ceil((1.1 * (limit ?? 0)) / 1e9) * 1e9);
}

/** An outage of over a minute can take most calls of a run. */
function owesMostAnswers(judged: Case, calls: Calls, faults: readonly ReplayFault[]): boolean {
  const limit = faults.length > 0 ? findLimit(judged, calls.component) : null;
  return (limit ?? calls.patience) <= longestOutage && !hasSuccessGoal(judged, calls) && !isExpected(judged, 'load');
}

function hasSuccessGoal({ code, system, model }: Case, { component, called }: Calls): boolean {
  if (listGoals(ownerAt(system, component), 'failures').some((goal) => covers(goal, model?.name))) return true;
  const goals = (code.measuredGoals ?? []).filter((goal) => covers(goal, model?.name));
  const metrics = goals.flatMap(({ expect }) => (expect.kind === 'metric' ? metricsOf(expect.condition) : []));
  return metrics.some(
    (metric) => metric.kind === 'success' && !('event' in metric) && ('operation' in metric ? metric.operation : metric.name) === called,
  );
}

/** @param window how long the run measures, in ns. */
export function listCallerLines(judged: Case, faults: readonly ReplayFault[], window: number): ServedLine[] {
  const { system } = judged;
  const all = listCalls(judged);
  const cutOff = faults.flatMap((fault) => ('sides' in fault ? fault.sides[0]! : []));
  const hit = new Set([...nodesHitBy(system, faults), ...cutOff]);
  // Each fault that chooses its node during the run may hit a target.
  const unknown = [...hit].filter((name) => !system.nodes.some((node) => node.name === name)).length;
  const listSpared = (nodes: readonly number[]): string[] => nodeNames(system, nodes).filter((name) => !hit.has(name));
  const lines = all.flatMap((calls): ServedLine[] => {
    const { workload, called, component, clients, targets, retries, rate, isEndless } = calls;
    const callers = listSpared(clients);
    const mayBeHit = unknown > 0 && clients.some((client) => targets.includes(client));
    // Once the calls are over, those that went to a failed node would look like an outage.
    if (mayBeHit || (!isEndless && faults.length > 0)) return [];
    if (!owesService(judged, component, workload) || (clients.length > 0 && callers.length === 0)) return [];
    const name = all.some((other) => other.workload === workload && other.called !== called) ? `${workload}.${called}` : workload;
    const on = callers.length < clients.length ? ` on ${setText(callers)}` : '';
    const about = { subject: { kind: 'caller', name: workload } as const, callee: isEndless ? ownerAt(system, component).name : null };
    const dead = targets.length > 0 ? Math.min(1, (targets.length - listSpared(targets).length + unknown) / targets.length) : 0;
    const reached = 1 - dead ** (retries + 1);
    const isCounted = isEndless && reached * rate * (callers.length || 1) * window >= leastCalls * 1e9;
    const judgesSuccess = isCounted && owesMostAnswers(judged, calls, faults);
    const wait = findLongestWait(judged, calls);
    return [
      ...(wait === null ? [] : [{ ...about, limit: wait, text: `downtime(${name}) <= ${durationLiteral(wait)}${on}` } as const]),
      ...(judgesSuccess ? [{ ...about, limit: null, text: `success(${name}) >= ${Math.floor(50 * reached)}%${on}` } as const] : []),
    ];
  });
  return uniqueBy(lines, ({ text }) => text);
}

/** The services whose goals say how long a deployment behind them may be down. */
export function listTimedUsers(judged: Case, deployment: Deployment): Service[] {
  const { system } = judged;
  const graph = system.services.length === 0 ? null : ifDecided(() => serviceGraphOf(system));
  const isTimed = ({ index, survives }: Service): boolean => survives !== undefined || findLimit(judged, index) !== null;
  const timed = listOwnServices(system).filter(isTimed);
  return graph ? timed.filter(({ index }) => reliedOnBy(graph, [index]).has(componentOf(system, deployment))) : [];
}

/** Whether a run needs probes to tell which requests to a service are answered. */
export function hasProbedCalls(judged: Case): boolean {
  const { system } = judged;
  const called = listCalls(judged).flatMap(({ component }) => (component < system.services.length ? component : []));
  const graph = called.length === 0 ? null : ifDecided(() => serviceGraphOf(system));
  const needed = graph ? reliedOnBy(graph, called) : new Set();
  return listRunning(system).some((each) => needed.has(componentOf(system, each)) && canProbe(system, each));
}

export function canProbe(system: System, deployment: Deployment): boolean {
  return typeof probePlan(system, deployment) !== 'string';
}

/** For the services and deployments that no workload keeps calling. A run measures them with probes. */
export function listProbeLines(judged: Case): ServedLine[] {
  const { system, model } = judged;
  const called = new Set(listCalls(judged).flatMap(({ component, isEndless }) => (isEndless ? component : [])));
  const used = new Set(system.deployments.flatMap(({ uses }) => uses.flatMap(({ bound }) => [...bound])));
  const isProbed = (each: Deployment): boolean =>
    !used.has(each.index) && !isOnlyBelow(system, each) && listTimedUsers(judged, each).length === 0 && canProbe(system, each);
  const probed = listRunning(system).filter(isProbed);
  const subjects = [
    ...listOwnServices(system).map(({ index, name }) => ({ component: index, kind: 'service', name }) as const),
    ...probed.map((each) => ({ component: componentOf(system, each), kind: 'deployment', name: each.called }) as const),
  ];
  return subjects.flatMap(({ component, ...subject }): ServedLine | [] => {
    if (called.has(component) || !owesService(judged, component) || findLimit(judged, component) !== null) return [];
    if (model && ifDecided(() => hasStatedOutages(system, component, model))) return [];
    const text = `downtime(${writeSubject(system, subject)}) <= ${durationLiteral(longestOutage)}`;
    return { text, limit: longestOutage, subject, callee: subject.name };
  });
}
