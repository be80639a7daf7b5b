import { componentOf, serviceGraphOf } from '../../analysis/assess/index.ts';
import { parametersOf } from '../../analysis/facts/mentions.ts';
import { type Condition, componentAt, type Failures, leavesOf, type ServiceGraph } from '../../analysis/services/graph.ts';
import { standbysOf } from '../../analysis/services/stores.ts';
import { scopeOf } from '../../analysis/services/timeline/scope.ts';
import { Outage } from '../../analysis/services/what-if.ts';
import type { Finding } from '../../base/finding.ts';
import { getOrInsert } from '../../base/get-or-insert.ts';
import type { ReplayFault } from '../../base/replay.ts';
import type { System } from '../../language/model/system.ts';
import type { CheckedSystem } from '../api.ts';

/** The parts of a system that the witnesses of its problems point to, by their indices. */
export interface Suspects {
  readonly groups: ReadonlySet<number>;
  /** Each with the parameters of its violated requirements. */
  readonly deployments: ReadonlyMap<number, ReadonlySet<string>>;
  readonly backups: ReadonlySet<number>;
  readonly hasTraffic: boolean;
}

export function suspectsOf(
  { system, checked }: { readonly system: System; readonly checked: CheckedSystem },
  problems: readonly Finding[],
): Suspects {
  const graph = serviceGraphOf(system);
  const parts = problems.map((problem) => partsBehind(system, graph, problem));
  const deployments = new Map<number, Set<string>>();
  const components = parts.flatMap((each) => each.components).map((each) => componentAt(graph, each));
  for (const { kind, index } of components) if (kind === 'deployment') deployments.set(index, new Set());
  // A report merges the violated requirements of a deployment into the stop of its service.
  const causes = new Set(problems.flatMap(({ sharedCause }) => sharedCause ?? []));
  const merged = checked.findings.filter(({ sharedCause = '' }) => causes.has(sharedCause));
  for (const { deployment: name, requirementIndex } of [...problems, ...merged]) {
    const deployment = system.deployments.find(({ called }) => called === name);
    const protocol = system.protocols[deployment?.protocol ?? -1];
    if (!deployment || !protocol || requirementIndex === undefined) continue;
    for (const parameter of parametersOf(protocol, requirementIndex))
      getOrInsert(deployments, deployment.index, () => new Set()).add(parameter);
  }
  const nodes = [...parts.flatMap((each) => each.nodes), ...components.flatMap(({ members }) => members)];
  const isOfService = problems.some(({ service }) => service !== undefined);
  return {
    groups: new Set(nodes.map((node) => system.nodes[node]?.group ?? -1)),
    deployments,
    backups: new Set(isOfService ? (system.backups ?? []).keys() : []),
    hasTraffic: isOfService && system.traffic !== undefined,
  };
}

interface Parts {
  readonly components: readonly number[];
  readonly nodes: readonly number[];
}

/** What the faults of a problem take away from its subject. If they stop nothing, it is all that the subject relies on. */
function partsBehind(system: System, graph: ServiceGraph, problem: Finding): Parts {
  const subject = subjectOf(system, problem);
  if (subject < 0) return { components: [...graph.components.keys()], nodes: [...system.nodes.keys()] };
  const outage = new Outage(graph, failuresOf(system, problem.replay?.faults ?? []));
  if (outage.isUp(subject)) return everythingBehind(graph, [subject]);
  const components = new Set([subject]);
  const nodes: number[] = [];
  const blame = (condition: Condition): void => {
    if (outage.holds(condition)) return;
    if (condition.kind === 'component') components.add(condition.component);
    if (condition.kind === 'node' && !outage.isUp(graph.nodes[condition.node]?.component ?? -1))
      components.add(graph.nodes[condition.node]?.component ?? -1);
    if (condition.kind !== 'atleast') return;
    // The nodes that are left count too, since more of them may be enough.
    nodes.push(...leavesOf(condition.of.filter(({ kind }) => kind === 'node')).nodes);
    condition.of.forEach(blame);
  };
  for (const component of components) {
    const { needs } = componentAt(graph, component);
    nodes.push(...needs.flatMap((need) => (need.kind === 'node' && !outage.holds(need) ? need.node : [])));
    needs.forEach(blame);
  }
  const stores = [...components, ...nodes.map((node) => graph.nodes[node]?.component ?? -1)];
  const standbys = everythingBehind(
    graph,
    stores.flatMap((store) => (store < 0 ? [] : standbysOf(graph, store))),
  );
  return { components: [...components, ...standbys.components], nodes: [...nodes, ...standbys.nodes] };
}

/** The component that a problem is about, or -1. */
function subjectOf(system: System, { service, deployment }: Finding): number {
  const own = system.deployments.find(({ called }) => called === deployment);
  return service === undefined && own ? componentOf(system, own) : system.services.findIndex(({ name }) => name === service);
}

/** Whether a problem is only that crashes or outages stop its subject, and the same ones stop it in this version. */
export function stillStops(system: System, problem: Finding): boolean {
  const { replay } = problem;
  if (replay?.measure.kind !== 'downtime' || replay.measure.goal !== null || replay.measure.hasTakeovers) return false;
  const subject = subjectOf(system, problem);
  if (subject < 0 || !replay.faults.every(({ kind, at }) => at === 0 && (kind === 'crash' || kind === 'outage'))) return false;
  return !new Outage(serviceGraphOf(system), failuresOf(system, replay.faults)).isUp(subject);
}

function everythingBehind(graph: ServiceGraph, roots: readonly number[]): Parts {
  const { components, nodes } = scopeOf(graph, [], roots);
  return { components, nodes: [...nodes.keys()] };
}

/** The nodes and zones that the faults take away. Names that this version lacks are left out. */
function failuresOf({ nodes, zones }: System, faults: readonly ReplayFault[]): Failures {
  const lost = new Set(faults.flatMap((fault) => ('nodes' in fault && fault.kind !== 'slow' && fault.kind !== 'skew' ? fault.nodes : [])));
  const places = new Set(faults.flatMap((fault) => (fault.kind === 'outage' ? fault.zone : [])));
  const domains = zones.filter(({ name }) => places.has(name));
  const named = nodes.filter(({ name }) => lost.has(name) || lost.has(name.replace(/\[0\]$/, '')));
  return {
    nodes: [...named.map(({ index }) => index), ...domains.flatMap((zone) => zone.nodes)],
    domains: domains.map(({ index }) => index),
  };
}

/** How many needs these faults break. It falls with each need that is fixed, although the service stays down until the last one is. */
export function brokenNeeds(system: System, faults: readonly ReplayFault[]): number {
  const graph = serviceGraphOf(system);
  const { holds } = new Outage(graph, failuresOf(system, faults));
  return graph.components.reduce((sum, { needs }) => sum + needs.filter((need) => !holds(need)).length, 0);
}
