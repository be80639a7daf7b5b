import { uniqueBy } from '../../base/unique-by.ts';
import type { Explanation, Fact, Outcome } from '../../findings/explanation/explanation.ts';
import type { System } from '../../language/model/system.ts';
import type { Course, Engine, Harm, LostData } from '../engine/index.ts';
import { deploymentAt, hasOtherPartitions } from '../needs/service-graph.ts';
import { explainChain, explainNeeds } from '../services/chain-facts.ts';
import { componentAt } from '../services/graph.ts';
import { copiesOf } from '../services/stores.ts';
import { openEnded } from '../services/timeline/incident.ts';
import { usedInCycle } from '../services/timeline/scope.ts';
import { View } from '../services/timeline/state.ts';
import { explainStep, nameCondition } from '../services/timeline/step-facts.ts';
import { chainOf, criticalPath, findAwaitedStart, waitsToStart } from '../services/timeline/steps.ts';
import type { Timeline } from '../services/timeline/timeline.ts';
import { jamsOf } from '../services/traffic/congestion.ts';
import { explainJam } from '../services/traffic/jam-facts.ts';
import { explainCongestion, explainWaiting } from './congestion.ts';
import { explainShortfall, explainUselessCopies, findCopyLine } from './copies.ts';
import { explainPlacement, stateAfter } from './quorums.ts';

type Account = Pick<Explanation, 'outcome' | 'facts' | 'asides'>;

/** Explains the harm of a deployment that the service needs. */
type ExplainPart = (harm: Harm) => readonly Fact[];

/** Why a service is down for so long after some failures. */
export function explainOutage(engine: Engine, service: number, course: Course, explainPart: ExplainPart): Account {
  const { system, graph } = engine;
  const { time, faults } = course;
  const outcome: Outcome = { kind: 'outage', time: time >= openEnded && time < Infinity ? null : time };
  const details = course.details?.();
  if (details === undefined) return { outcome, facts: time < Infinity ? explainPath(engine, course) : [] };
  const { timeline } = details;
  const jam = course.line ? undefined : jamsOf(graph, timeline.moments, timeline.jams, service).findLast(({ to }) => to >= time);
  const isFlowing = new View(timeline.state, 'flowing').isUp(service);
  const jammed = jam && (jam.cause.kind !== 'overload' || isFlowing) ? [explainJam(graph, jam)] : [];
  const chain = chainOf(timeline, service, course.line);
  const last = chain.at(-1);
  if (last === undefined) return { outcome, facts: explainDelay(engine, service, course, timeline, jammed) };

  const stop = details.stops.get(last.component);
  const isCutOff = faults.crashed.length + faults.outages.length === 0;
  const cause =
    stop && last.reason.kind !== 'nodes'
      ? [...explainNeeds(graph, chain), ...explainPart(stop)]
      : explainChain(graph, chain, isCutOff && faults.byzantine.length === 0 ? 'silent' : stateAfter(faults));
  const nodes = last.reason.kind === 'nodes' ? last.reason.nodes : [];
  const stores = new Set([...chain.map(({ component }) => component), graph.nodes[nodes[0] ?? -1]?.component ?? -1]);
  const copies = time < openEnded ? [] : [...stores].flatMap((store) => explainUselessCopies(course, service, store));
  // The jam of other requests can keep it down once its needs are back.
  const aftermath = time === Infinity && !course.line && isFlowing ? explainCongestion(timeline, service) : [];
  const facts = [
    ...cause.map((fact) => addShard(system, last.component, fact)),
    ...explainWaits(engine, service, course, timeline),
    ...(jam ? jammed : [...copies, ...aftermath]),
  ];
  return { outcome, facts: uniqueBy(facts, (fact) => JSON.stringify(fact)), asides: explainPlacement(system, nodes, faults) };
}

/** Marks a count of all nodes of a sharded deployment, which only the placement of its copies explains. */
function addShard(system: System, component: number, fact: Fact): Fact {
  const sharding = deploymentAt(system, component)?.sharding;
  if (!sharding || !hasOtherPartitions(system, component) || fact.kind !== 'too-few') return fact;
  const isOfCopies = fact.total === sharding.nodes.length && fact.needed < fact.total && !fact.areFaulty;
  return isOfCopies ? { ...fact, shard: sharding.unit ?? 'partition' } : fact;
}

/** Why it is down although no need of it is missing. */
function explainDelay(engine: Engine, service: number, course: Course, timeline: Timeline, jammed: readonly Fact[]): readonly Fact[] {
  const waiting = explainWaiting(timeline, service);
  if (waiting) return [waiting, ...jammed.filter(({ kind }) => kind === 'storm')];
  if (jammed.length > 0 && course.time === Infinity) return jammed;
  if (course.steps.length === 0 || course.time === Infinity) return explainStuck(timeline, service);
  return [...explainReplaced(timeline, service, course), ...explainPath(engine, course)];
}

/** Why a copy has to take over in the first place. */
function explainReplaced(timeline: Timeline, service: number, course: Course): Fact[] {
  const { graph } = timeline.scope;
  const last = criticalPath(course).findLast(({ kind }) => kind === 'copy');
  if (last?.kind !== 'copy' || last.copy.original === service) return [];
  return [{ kind: 'lost-need', name: componentAt(graph, service).name, need: componentAt(graph, last.copy.original).name }];
}

/** The steps that decide the length of an outage. */
export function explainPath({ system, graph }: Engine, course: Course): Fact[] {
  return criticalPath(course).map((step) => ({
    ...explainStep(graph, step),
    ...(step.end < openEnded && step.end > step.start && { takes: step.end - step.start }),
    ...(step.kind === 'copy' && { span: findCopyLine(system, step.copy) }),
  }));
}

function explainWaits(engine: Engine, service: number, course: Course, timeline: Timeline): Fact[] {
  const { graph } = engine;
  if (course.time >= openEnded) return [];
  const awaited = findAwaitedStart(timeline, service, course);
  const path = explainPath(engine, course);
  if (awaited)
    return [
      { kind: 'waits', names: [componentAt(graph, awaited.user).name], to: 'start', awaited: nameCondition(graph, awaited.need) },
      ...path,
    ];
  return !course.line && waitsToStart(timeline, service) ? [{ kind: 'late-restart' }, ...path] : path;
}

function explainStuck(timeline: Timeline, service: number): Fact[] {
  const { state, end, scope } = timeline;
  const nameOf = (component: number): string => componentAt(scope.graph, component).name;
  const congestion = explainCongestion(timeline, service);
  if (congestion.length > 0) return congestion;
  for (const [deployment, needs] of state.leaderNeeds) {
    const lacking = needs.find((need) => !end.holds(need));
    if (lacking && !state.stopped.has(deployment))
      return [{ kind: 'stuck-leader', name: nameOf(deployment), leader: null, awaited: nameCondition(scope.graph, lacking) }];
  }
  for (const user of state.pauses.keys()) {
    const [used] = usedInCycle(scope, user);
    if (used === undefined) continue;
    return [
      { kind: 'needs', chain: [nameOf(used)], names: [nameOf(user)] },
      { kind: 'waits', names: [nameOf(user)], to: 'fail-over', awaited: [nameOf(used)] },
    ];
  }
  for (const [store, route] of state.moved) {
    const unmet = scope.stores.get(store)?.lines.some(({ needs }) => !needs.every(end.holds));
    const isOverloaded = state.addedLoadOn(route.host) > 0 && scope.loads.has(route.host);
    if (!route.restore && (unmet || isOverloaded))
      return [
        { kind: 'step', step: 'standby', names: [nameOf(route.host)], source: nameOf(store) },
        ...explainShortfall(timeline, store, route.host),
      ];
  }
  return [{ kind: 'late-restart' }];
}

/** Why a service loses so much of one store. */
export function explainLoss({ system, graph }: Engine, service: number, course: Course, loss: LostData, explainPart: ExplainPart): Account {
  const { store, amount, copies = [], cutOff } = loss;
  const { name } = componentAt(graph, store);
  if (typeof amount !== 'number') return { outcome: { kind: 'loss', store: name, amount: null }, facts: explainPart(amount) };
  const outcome: Outcome = { kind: 'loss', store: name, amount };
  const stale: Fact[] = cutOff ? [{ kind: 'cut-off-copy', names: copies.map((copy) => copy.name), lasts: cutOff }] : [];
  if (cutOff === Infinity) return { outcome, facts: stale };
  if (amount === Infinity) {
    const useless = explainUselessCopies(course, service, store);
    return {
      outcome,
      facts: copiesOf(graph, store).some(({ kind }) => kind === 'backup') ? useless : [...useless, { kind: 'no-backup', name }],
    };
  }
  const lags = copies.map(
    (copy): Fact => ({ kind: 'lag', name: copy.name, isBackup: copy.kind === 'backup', lag: copy.loss, span: findCopyLine(system, copy) }),
  );
  return { outcome, facts: lags.length > 0 ? [...lags, ...stale] : [{ kind: 'lag', name: null, isBackup: false, lag: amount }] };
}
