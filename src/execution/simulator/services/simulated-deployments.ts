import { serviceGraphOf } from '../../../analysis/needs/service-graph.ts';
import { componentAt, neededBy, type ServiceGraph } from '../../../analysis/services/graph.ts';
import { reliedOnBy } from '../../../analysis/services/stores.ts';
import { WeakMemo } from '../../../base/memo.ts';
import { ifDecided } from '../../../base/work.ts';
import type { PlainAction } from '../../../language/model/builtins/fault-actions.ts';
import { listLinksIn } from '../../../language/model/cut-links.ts';
import type { Scenario } from '../../../language/model/scenario.ts';
import type { Deployment, System } from '../../../language/model/system.ts';
import { linksOf } from '../network/links.ts';
import { metricsOf } from '../verdicts/expectations.ts';

/** The components whose state decides the downtime of a service in a run. */
export function measuredFor(graph: ServiceGraph, service: number): number[] {
  return graph.copies ? [...reliedOnBy(graph, [service], false)] : neededBy(graph, service, false);
}

const none: ReadonlySet<number> = new Set();
const known = new WeakMemo<Scenario, ReadonlySet<number>>();

/** The indices of the deployments that a scenario with `deployments: affected` doesn't start. They count as working. */
export function leftOutDeployments(system: System, scenario: Scenario): ReadonlySet<number> {
  if (scenario.deployments !== 'affected') return none;
  return known.get(scenario, () => {
    // Only the run that measures the goals of `check` starts deployments for them.
    const lines = scenario.goalsApart
      ? scenario
      : { ...scenario, expectations: scenario.expectations.filter((line) => !line.isCalculated) };
    const hit = neededIn(system, lines).filter((each) => isHit(system, scenario, each));
    const running = addUsed(system, [...namedBy(system, lines), ...hit]);
    return new Set([...system.deployments.keys()].filter((index) => !running.has(index)));
  });
}

/** Whether the scenario's faults all miss its nodes and routes, and it has no clients. The deployment then runs as without faults. */
export function isUndisturbed(system: System, scenario: Scenario, index: number): boolean {
  const hasClients = scenario.calls.length > 0 || (scenario.workloads === 'all' && system.workloads.length > 0);
  return !hasClients && !losesMessages(system, scenario) && !isHit(system, scenario, index);
}

function losesMessages(system: System, { faults }: Scenario): boolean {
  const budgets = system.faultModels[faults ?? -1]?.budgets ?? [];
  return budgets.some(({ kind }) => kind === 'loss') || linksOf(system).loss.some((share) => share > 0);
}

/** These deployments and all that they use, directly or not. */
export function addUsed(system: System, deployments: readonly number[]): Set<number> {
  const all = new Set(deployments);
  for (const index of all) for (const used of usedBy(system, index)) all.add(used);
  return all;
}

function usedBy({ deployments }: System, index: number): number[] {
  const { uses, over = -1 } = deployments[index] as Deployment;
  return [over, ...uses.flatMap(({ bound }) => [...new Set(bound)])].filter((used) => used >= 0);
}

/** The deployments that the scenario calls, or whose state it reads. */
function namedBy(system: System, { workloads, calls, actions, expectations }: Scenario): number[] {
  const ofExpectations = expectations.flatMap(({ expect }) => {
    if (expect.kind !== 'metric') return 'deployment' in expect ? expect.deployment : [];
    return metricsOf(expect.condition).flatMap((metric) => {
      if ('service' in metric) return [];
      return 'deployment' in metric ? metric.deployment : [...system.deployments.keys()];
    });
  });
  const readers = [
    ...(workloads === 'all' ? system.workloads.flatMap((workload) => workload.calls) : []),
    ...calls,
    ...[...calls, ...actions].flatMap(({ when }) => when ?? []),
    ...actions.flatMap(({ choices = [] }) => choices.flatMap(({ state }) => state ?? [])),
  ];
  return [...ofExpectations, ...readers.map(({ deployment }) => deployment)];
}

/** The deployments that the measured services rely on. Without any metric, the scenario is about the properties of all. */
function neededIn(system: System, { expectations }: Scenario): number[] {
  const metrics = expectations.flatMap(({ expect }) => (expect.kind === 'metric' ? metricsOf(expect.condition) : []));
  const services = metrics.flatMap((metric) => ('service' in metric ? metric.service : []));
  if (metrics.length > 0 && services.length === 0) return [];
  const graph = metrics.length === 0 ? null : ifDecided(() => serviceGraphOf(system));
  if (graph === null) return [...system.deployments.keys()];
  const components = services.flatMap((service) => measuredFor(graph, service)).map((component) => componentAt(graph, component));
  return components.flatMap(({ kind, index }) => (kind === 'deployment' ? index : []));
}

/** Without any faults, the scenario asks whether the deployments work at all. */
function isHit(system: System, scenario: Scenario, index: number): boolean {
  const { members, over } = system.deployments[index] as Deployment;
  // Even without faults, its connections can fail it.
  if (over !== undefined) return true;
  const reaches = (action: PlainAction): boolean =>
    (members.length > 1 && mayChangeRoutes(system, action)) || (targetsOf(system, action)?.some((node) => members.includes(node)) ?? true);
  if (scenario.actions.length === 0 || scenario.actions.some(({ action }) => reaches(action))) return true;
  return usedBy(system, index).some((used) => isHit(system, scenario, used));
}

function mayChangeRoutes(system: System, action: PlainAction): boolean {
  if (action.kind === 'outage' && listLinksIn(system, [action.zone]).length > 0) return true;
  const { complete, hosts } = system.network;
  return !complete && (targetsOf(system, action) ?? []).some((node) => !hosts?.[node]);
}

/** Null if it can reach any node, as network faults and lies can. */
function targetsOf({ zones, dependencies }: System, action: PlainAction): readonly number[] | null {
  if (action.kind === 'outage') return zones[action.zone]?.nodes ?? [];
  if (action.kind === 'byzantine') return dependencies.length > 0 ? null : action.nodes;
  return ['crash', 'recover', 'pause', 'omission', 'skew', 'drift'].includes(action.kind) && 'nodes' in action ? action.nodes : null;
}
