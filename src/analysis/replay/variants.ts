import { uniqueBy } from '../../base/unique-by.ts';
import { attackOf, type Leader, predictsHarm, type Replay, type ReplayFault, type Subject } from '../../findings/replay.ts';
import type { Deployment, System } from '../../language/model/system.ts';
import { nodeNames } from '../../language/model/text/node-names.ts';
import type { Engine } from '../engine/index.ts';
import { unknownPauses } from '../facts/pause-times.ts';
import { type Pause, pausesOf } from '../facts/pauses.ts';
import { componentOf, deploymentAt, serviceGraphOf } from '../needs/service-graph.ts';
import { deploymentsNeededBy } from '../services/graph.ts';
import { scopeOf } from '../services/timeline/scope.ts';
import { poolsBehind } from '../services/traffic/pools.ts';
import { Outage } from '../services/what-if.ts';
import { buildDrillControl, listDrills } from './drills.ts';
import { listTrials } from './trials.ts';
import { briefFault, nodesHitBy } from './witness-faults.ts';

/* The checks assume the worst leader, the worst moment and endless patience. A run has to be told each of them. */

const longestWait = 86_400e9;
/** A pause that nothing estimates counts as a stop after this long, in ns. */
const longestPause = 60e9;
const hashesPerShard = 3;
const fadingFactors: readonly number[] = [1.5, 1.2, 1.1];
const seedsForJams = 12;
const seedsForBackdating = 5;
const seedsForSilence = 20;
const mostHashes = 30;

/** Other ways to show the harm of a replay, the closest to it first. Throws OutOfWork. */
export function listVariants(engine: Engine, replay: Replay): Replay[] {
  const ofProtocols = varyProtocols(engine, replay);
  return [
    ...endWithPhase(replay),
    ...varySeeds(engine, replay),
    ...fadeStall(replay),
    ...widenStall(engine, replay),
    ...ofProtocols,
    ...[replay, ...ofProtocols.filter(({ leader }) => leader)].flatMap((each) => silenceCrashes(engine.system, each)),
    ...backdateAttack(replay),
  ];
}

/**
 * For the checks, a crash may be the loss of the whole machine. In a run it only kills the process, which the other members notice at once
 * unless it is cut off too. The prediction is a 99th percentile, so it also takes more seeds.
 */
function silenceCrashes(system: System, replay: Replay): Replay[] {
  const { measure, faults } = replay;
  if (measure.kind !== 'downtime' || typeof measure.predicted !== 'number' || !predictsHarm(measure)) return [];
  const pauses = system.deployments.flatMap((deployment) => pausesOf(system, deployment).pauses).filter(isLongerAfterSilence);
  const refuses = (node: number): boolean => system.groups[system.nodes[node]?.group ?? -1]?.attributes.refuses === true;
  const watched = new Set(
    nodeNames(
      system,
      pauses.flatMap(({ nodes }) => nodes).filter((node) => !refuses(node)),
    ),
  );
  const partitions = faults.flatMap((fault): ReplayFault[] => {
    const nodes = fault.kind === 'crash' ? fault.nodes.filter((name) => watched.has(name)) : [];
    return nodes.length > 0 ? [{ kind: 'partition', sides: [nodes], at: fault.at, lasts: fault.lasts }] : [];
  });
  if (partitions.length === 0) return [];
  return [{ ...replay, faults: [...faults, ...partitions], ...(measure.predicted <= longRun && { seeds: seedsForSilence }) }];
}

function isLongerAfterSilence({ lengths }: Pause): boolean {
  return lengths.some(({ killed, silent }) => silent.p99 > killed.p99);
}

/** An attack that the checks call harmless looks for mistakes in the handlers. Colluding leaders never propose on an older parent. */
function backdateAttack(replay: Replay): Replay[] {
  const { measure, faults } = replay;
  if (measure.kind !== 'invariants' || predictsHarm(measure) || !faults.some(({ kind }) => kind === 'byzantine')) return [];
  const backdated = faults.map((fault) => (fault.kind === 'byzantine' ? { ...fault, adversary: 'backdate' } : fault));
  return [{ ...replay, faults: backdated, seeds: seedsForBackdating }];
}

/** A figure is measured over the whole run, so the run ends with the phase that has it. */
function endWithPhase(replay: Replay): Replay[] {
  const { measure } = replay;
  return measure.kind === 'load' && measure.phase ? [{ ...replay, wait: measure.phase.end }] : [];
}

/** A `queue` rejects so much during a stall that little work is left when it ends at once. */
function fadeStall(replay: Replay): Replay[] {
  const { measure, faults } = replay;
  const stall = faults.at(-1);
  if (measure.kind !== 'load' || measure.metric !== 'downtime' || stall?.kind !== 'slow' || typeof stall.lasts !== 'number') return [];
  const { lasts } = stall;
  return [{ ...replay, faults: [...faults, ...fadingFactors.map((amount, step) => ({ ...stall, amount, at: (step + 1) * lasts }))] }];
}

/** If the faults split a pool, a run may send the requests to another side than the one that the checks name. */
function widenStall({ system, graph }: Engine, replay: Replay): Replay[] {
  const { measure, faults } = replay;
  const stall = faults.at(-1);
  if (measure.kind !== 'load' || measure.metric !== 'downtime' || stall?.kind !== 'slow') return [];
  const gone = nodesHitBy(system, faults.slice(0, -1));
  const nodes = poolsBehind(graph, findComponent(system, measure.subject))
    .map(({ pool }) => nodeNames(system, pool.nodes).filter((name) => !gone.includes(name)))
    .find((names) => names.length > stall.nodes.length && stall.nodes.every((name) => names.includes(name)));
  return nodes ? [{ ...replay, faults: faults.with(-1, { ...stall, nodes }) }] : [];
}

/** Queues fill and drain at random. The checks also give the hottest key to the worst shard, which a run does in one of so many seeds. */
function varySeeds({ system, graph }: Engine, replay: Replay): Replay[] {
  const { measure } = replay;
  if (!graph.traffic || measure.subject?.kind !== 'service' || !predictsHarm(measure)) return [];
  const isOfJam = measure.kind === 'load' ? measure.goal === null : 'needsLoad' in measure;
  const shards = Math.max(
    0,
    ...poolsBehind(graph, findComponent(system, measure.subject)).map(({ pool }) => (pool.keys ? pool.nodes.length : 0)),
  );
  const seeds = Math.max(isOfJam ? seedsForJams : 0, shards > 1 && (isOfJam || measure.kind === 'load') ? hashesPerShard * shards : 0);
  return seeds > 0 ? [{ ...replay, seeds: Math.min(mostHashes, seeds) }] : [];
}

function varyProtocols(engine: Engine, replay: Replay): Replay[] {
  const { system, graph } = engine;
  const { measure } = replay;
  const isOfProtocols = ['downtime', 'lost_writes', 'invariants', 'none'].includes(measure.kind);
  if (!isOfProtocols || !measure.subject || !predictsHarm(measure) || attackOf(measure)) return [];
  const component = findComponent(system, measure.subject);
  if (component < 0) return [];
  const own = deploymentAt(system, component);
  const needed = own ? [own] : deploymentsNeededBy(graph, component).flatMap((each) => deploymentAt(system, each) ?? []);
  const patient = waitForRepairs(replay);
  const led = measure.kind === 'none' ? [] : needed.flatMap((deployment) => moveLeader(engine, replay, deployment));
  // A property can show that a deployment stops, but not for how long.
  const isTimed = measure.kind === 'downtime' && (measure.goal !== null || typeof measure.predicted === 'number');
  const blamed = own ?? findStopped(engine, replay, component, needed);
  if (!blamed || isTimed) return [...patient, ...led];
  const replaced = replaceLostNodes(engine, replay, component);
  return [...patient, ...led, ...listDrills(engine, replay, blamed), ...listTrials(engine, replay, blamed), ...replaced];
}

/** A trial without the faults of the finding. If that shows the harm too, the trial says nothing about them. Null if there are none. */
export function buildControl({ faults }: Replay, variant: Replay): Replay | null {
  if (variant.trial?.drill) return buildDrillControl(faults, variant, variant.trial, variant.trial.drill);
  if (!variant.trial || faults.length === 0) return null;
  const { hasChaos: _, ...trial } = variant.trial;
  return { ...variant, trial, faults: variant.faults.filter(({ kind }) => !faults.some((fault) => fault.kind === kind)) };
}

/** Whether neither a goal nor an estimate says how long the subject may pause, so that a short run can't tell a pause from a stop. */
export function mayPauseLonger(system: System, { measure }: Replay): boolean {
  if (measure.kind !== 'downtime' || measure.goal !== null || predictsHarm(measure)) return false;
  const component = findComponent(system, measure.subject);
  if (component < 0) return false;
  const { components } = scopeOf(serviceGraphOf(system), [], [component]);
  const deployments = components.flatMap((each) => deploymentAt(system, each) ?? []);
  return unknownPauses(system, deployments).length > 0;
}

/** The replay of a downtime with a longer run. */
export function prolong(replay: Replay): Replay {
  const { measure } = replay;
  return { ...replay, wait: Math.max(longestPause, measure.kind === 'downtime' ? (measure.goal ?? 0) : 0) };
}

/** -1 if the system has no such service or deployment. */
export function findComponent(system: System, { kind, name }: Subject): number {
  if (kind === 'caller') return -1;
  if (kind === 'service') return system.services.findIndex((service) => service.name === name);
  const deployment = system.deployments.find(({ called }) => called === name);
  return deployment ? componentOf(system, deployment) : -1;
}

/** A run that has to wait longer than this gets a single seed, and at first no repair is awaited for longer. */
export const longRun: number = 300e9;

/** What a disk has lost only shows when its node is back. */
function waitForRepairs(replay: Replay): Replay[] {
  const wait = Math.max(0, ...replay.faults.map(({ lasts }) => (typeof lasts === 'number' && lasts <= longestWait ? lasts : 0)));
  return replay.measure.kind === 'lost_writes' && wait > longRun ? [{ ...replay, wait }] : [];
}

/** A deployment that has stopped for good has no primary that could lack a write, until empty nodes replace the lost ones. */
function replaceLostNodes({ system, graph }: Engine, replay: Replay, component: number): Replay[] {
  const lost = replay.faults.filter((fault) => 'loses' in fault && fault.lasts === null);
  if (replay.measure.kind !== 'lost_writes' || lost.length === 0) return [];
  const hit = nodesHitBy(system, lost);
  const nodes = system.nodes.flatMap(({ index, name }) => (hit.includes(name) ? index : []));
  if (new Outage(graph, { nodes, domains: [] }).isUp(component)) return [];
  const faults = replay.faults.map((fault) => (lost.includes(fault) ? { ...fault, loses: 'all' as const, lasts: briefFault } : fault));
  return [{ ...replay, faults }];
}

/** The first candidate usually leads, so the others only get their turn if it stands aside. */
function moveLeader({ system, graph }: Engine, replay: Replay, deployment: Deployment): Replay[] {
  const office = pausesOf(system, deployment).pauses.find(({ scope }) => scope === 'one')?.nodes ?? [];
  const candidates = office.filter((node) => replay.replicas?.includes(system.nodes[node]?.name ?? '') ?? true);
  const leaders = findWorstLeaders(system, replay.faults, nodeNames(system, candidates));
  const rivals = candidates.filter((node) => !leaders.includes(system.nodes[node]?.name ?? ''));
  if (leaders.length === 0 || rivals.length === 0) return [];
  const component = componentOf(system, deployment);
  // Operators would replace a store that is out, and the run would blame the faults for what that loses.
  const isHarmless = (nodes: readonly number[]): boolean => !graph.copies || new Outage(graph, { nodes, domains: [] }).isUp(component);
  const handovers = uniqueBy([rivals, rivals.slice(0, 1)], String)
    .filter(isHarmless)
    .map((absent): Leader => ({ deployment: deployment.called, among: leaders, absent: nodeNames(system, absent) }));
  const partial = replay.measure.kind === 'lost_writes' ? handovers.filter(({ absent }) => absent.length < rivals.length) : [];
  const lagging = partial.map((leader): Leader => ({ ...leader, behind: nodeNames(system, rivals.slice(1)) }));
  return [...handovers, ...lagging].map((leader) => ({ ...replay, leader }));
}

/** Those that fail, or else those that a partition separates from the first. */
function findWorstLeaders(system: System, faults: readonly ReplayFault[], candidates: readonly string[]): string[] {
  const hit = nodesHitBy(system, faults).filter((name) => candidates.includes(name));
  if (hit.length > 0) return hit;
  const sides = faults.flatMap((fault) => (fault.kind === 'partition' ? fault.sides : []));
  return candidates.filter((name) => sides.some((side) => side.includes(name) !== side.includes(candidates[0] as string)));
}

/** The only deployment that the faults reach, if the service can neither do without it nor replace it. */
function findStopped({ system, graph }: Engine, { faults }: Replay, service: number, needed: readonly Deployment[]): Deployment | null {
  const hit = nodesHitBy(system, faults);
  const [only, other] = needed.filter(({ members }) => hit.length === 0 || nodeNames(system, members).some((name) => hit.includes(name)));
  if (!only || other || scopeOf(graph, [], [service]).stores.size > 0) return null;
  return new Outage(graph, { nodes: only.members, domains: [] }).isUp(service) ? null : only;
}
