import type { Span } from '../../base/source.ts';
import type { Fact } from '../../findings/explanation/explanation.ts';
import type { CopyObstacle } from '../../findings/explanation/recovery-facts.ts';
import type { Standby, Store } from '../../language/model/service.ts';
import type { System } from '../../language/model/system.ts';
import type { Course } from '../engine/index.ts';
import type { Copy, Restore, StandbyCopy } from '../services/graph.ts';
import { componentAt, hasWorkingSite } from '../services/graph.ts';
import { copiesOf, needOn, servingNodesOf } from '../services/stores.ts';
import { openEnded } from '../services/timeline/incident.ts';
import type { Scope } from '../services/timeline/scope.ts';
import { View } from '../services/timeline/state.ts';
import { nameCondition } from '../services/timeline/step-facts.ts';
import { outageAtStart, waitOf } from '../services/timeline/steps.ts';
import type { Timeline } from '../services/timeline/timeline.ts';
import { explainCongestion } from './congestion.ts';

/** Why each copy of a store can't take over. */
export function explainUselessCopies(course: Course, service: number, store: number): Fact[] {
  const timeline = course.details?.().timeline;
  if (timeline === undefined) return [];
  const { outages } = course.faults;
  return copiesOf(timeline.scope.graph, store).flatMap((copy) =>
    copy.kind === 'standby' ? explainStandby(timeline, outages, copy) : explainRestore(timeline, outages, service, copy),
  );
}

function explainStandby(timeline: Timeline, outages: readonly number[], { name, original, component }: StandbyCopy): Fact[] {
  const { graph } = timeline.scope;
  const corrupted = outages.filter((domain) => graph.domains[domain]?.fault?.kind === 'corruption');
  if (!hasWorkingSite(componentAt(graph, component).sites, corrupted)) return blame('standby', name, 'corrupted');
  if (!outageAtStart(timeline).holds(needOn(graph, component))) return blame('standby', name, 'down');
  return explainShortfall(timeline, original, component);
}

/** What a standby lacks for the needs on its original. */
export function explainShortfall({ scope, state, end }: Timeline, store: number, standby: number): Fact[] {
  const { graph } = scope;
  const { name } = componentAt(graph, standby);
  const sumOf = (loads: Scope['loads']): number => (loads.get(store) ?? 0) + (loads.get(standby) ?? 0);
  const flowing = new View(state, 'flowing');
  const working = servingNodesOf(graph, standby).filter((node) => flowing.isNodeUp(node));
  const capacities = working.flatMap((node) => graph.nodes[node]?.capacity ?? []);
  const capacity = capacities.reduce((sum, each) => sum + each, 0);
  if (capacity < sumOf(scope.loads) && capacity > 0)
    return [{ kind: 'weak-standby', name, has: capacity, needed: sumOf(scope.loads), unit: 'rate' }];
  const smallest = capacities.reduce((least, each) => Math.min(least, each), Infinity);
  if (smallest <= sumOf(scope.pinnedLoads))
    return [{ kind: 'weak-standby', name, has: smallest, needed: sumOf(scope.pinnedLoads), unit: 'node-rate' }];
  const asked = (scope.stores.get(store)?.lines ?? [])
    .flatMap(({ needs }) => needs.map((need) => needOn(graph, standby, need)))
    .find((need) => !flowing.holds(need));
  if (asked === undefined && working.some((node) => !end.isNodeUp(node))) return blame('standby', name, 'late');
  if (asked?.kind !== 'atleast') return blame('standby', name, 'unused');
  if (asked.of.length === 0) return blame('standby', name, 'no-capacity');
  return [{ kind: 'weak-standby', name, has: working.length, needed: asked.count, unit: 'nodes' }];
}

function explainRestore(
  timeline: Timeline,
  outages: readonly number[],
  service: number,
  { kind, name, sites, targets, needs }: Restore,
): Fact[] {
  if (!hasWorkingSite(sites, timeline.incident.lostDomains)) return blame(kind, name, 'lost');
  if (!hasWorkingSite(sites, outages)) return blame(kind, name, 'unreachable');
  if (!hasWorkingSite(targets, outages)) return blame(kind, name, 'no-zone');
  const lacking = needs.find((need) => waitOf(timeline, need).time >= openEnded);
  if (lacking === undefined) return blame(kind, name, 'unused');
  const awaited = nameCondition(timeline.scope.graph, lacking);
  return [
    { kind: 'waits', names: [name], to: kind === 'backup' ? 'restore' : 'rebuild', awaited },
    ...explainCongestion(timeline, service),
  ];
}

function blame(copy: Copy['kind'], name: string, obstacle: CopyObstacle): Fact[] {
  return [{ kind: 'useless-copy', copy, name, obstacle }];
}

/** The line that declares a copy. */
export function findCopyLine(system: System, { kind, name }: Copy): Span | undefined {
  if (kind === 'backup') return system.backups?.find((backup) => backup.name === name)?.nameSpan;
  if (kind === 'rebuild') return system.rebuilds?.find(({ group }) => group === name)?.span;
  return findStandby(system, name)?.span;
}

export function findStandby(system: System, name: string): Standby | undefined {
  return system.standbys?.find(({ copy }) => nameStore(system, copy) === name);
}

function nameStore({ deployments, services }: System, store: Store): string | undefined {
  if (store.kind === 'group') return store.group;
  return store.kind === 'service' ? services[store.service]?.name : deployments[store.deployment]?.called;
}
