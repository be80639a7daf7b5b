/* The waves behind an estimate. Meshes, origins and the order of copies are random in a run, so each start is tried several times. */
import { ChargedMemo, WeakMemo } from '../../../base/memo.ts';
import { Random } from '../../../base/random.ts';
import type { Work } from '../../../base/work.ts';
import type { Scenario } from '../../../language/model/scenario.ts';
import type { System } from '../../../language/model/system.ts';
import { drawMesh, type Launch, type Medium, type Peers, spreadWave, type Wave } from '../../../theory/wave.ts';
import type { Spread } from '../../facts/spreads.ts';
import { hasFixedDelays, mediumOf, type Overlay, overlayOf } from './overlay.ts';
import { type Obstacle, type Start, startsOf } from './starts.ts';

export interface Setting {
  readonly system: System;
  readonly scenario: Scenario;
  readonly spread: Spread;
  readonly overlay: Overlay;
  /** Whether members leave out some of their neighbors. */
  readonly isMesh: boolean;
}

export interface Samples extends Setting {
  readonly starts: readonly SampledStart[];
}

export interface SampledStart extends Start {
  readonly launches: readonly Launch[];
  readonly medium: Medium;
  readonly usual: readonly Wave[];
  /** With short delays and, after the first start, open windows. */
  readonly fast: readonly Wave[];
  /** With long delays, and also from the worst origins. */
  readonly slow: readonly Wave[];
  /** In a mesh: as fast, if every member then also serves its other neighbors, as it does those that ask. */
  readonly eager: readonly Wave[];
}

/** Small networks vary most between runs, and get the most tries. */
const tries = { least: 3, ofOrigins: 8, most: 32, links: 100_000 } as const;

/** The latest meshes of each overlay. */
const known = new WeakMemo<Overlay, ChargedMemo<Peers[]>>();

export function sampleWaves(system: System, scenario: Scenario, spread: Spread, work: Work): Samples | Obstacle {
  const starts = startsOf(system, scenario, spread, work);
  if (typeof starts === 'string') return starts;
  const overlay = overlayOf(system, spread.deployment.members);
  if (overlay === null) return 'links';
  const { neighbors } = overlay;
  const isMesh = neighbors.some(({ length }) => length > spread.fanout);
  const setting: Setting = { system, scenario, spread, overlay, isMesh };
  const links = neighbors.reduce((sum, { length }) => sum + Math.min(length, spread.fanout), 1);
  const length = Math.max(tries.least, Math.min(tries.most, Math.floor(tries.links / links / starts.length)));
  work.spend(length * links);
  const drawn = known.get(overlay, () => new ChargedMemo(1));
  const meshes = drawn.get(`${system.seed} ${spread.fanout} ${length}`, work, () => drawMeshes(setting, length, work));
  return { ...setting, starts: starts.map((start, at) => sampleStart(setting, start, meshes, at > 0 || spread.every !== null, work)) };
}

function drawMeshes({ system, spread, overlay: { neighbors }, isMesh }: Setting, length: number, work: Work): Peers[] {
  const random = new Random(system.seed, 'spread');
  return Array.from({ length }, (_, at): Peers => {
    // A `spreads` line doesn't say whether hubs limit their peers, so half of the meshes assume it.
    if (isMesh) return drawMesh(neighbors, spread.fanout, at % 2 === 1, random, work);
    // `send … to neighbors` goes in ascending order.
    return neighbors.map((each) => (at === 0 ? [...each.toSorted()] : random.shuffle([...each])));
  });
}

function sampleStart(setting: Setting, start: Start, meshes: readonly Peers[], isWarm: boolean, work: Work): SampledStart {
  const { system, spread, overlay } = setting;
  const { origins, bytes } = start;
  const launch = (origin: number, at: number): Launch => {
    const peers = meshes[at % meshes.length]!;
    const own = peers[origin]!;
    const count = spread.firstFanout < spread.fanout ? spread.firstFanout : Math.max(spread.firstFanout, own.length);
    const first = [...new Set([...own, ...overlay.neighbors[origin]!])].filter((node) => node !== origin).slice(0, count);
    return { peers, origin, first, bytes, asks: spread.asks };
  };
  const play = (all: readonly Launch[], through: Medium): Wave[] => all.map((each) => spreadWave(each, through, work));
  const launches = pickOrigins(setting, origins, Math.max(meshes.length, origins.length > 1 ? tries.ofOrigins : 0)).map(launch);
  const medium = mediumOf(system, overlay, spread, 'usual', isWarm ? 0 : bytes);
  const usual = play(launches, medium);
  const worstBy = (cost: (node: number) => number): number => origins.reduce((a, b) => (cost(b) > cost(a) ? b : a));
  const worst = origins.length > 1 ? [worstBy((node) => -medium.uplink[node]!), worstBy((node) => usual[0]!.times[node]!)] : [];
  const isFixed = hasFixedDelays(system) && !(isWarm && system.network.classes.some(({ slowStart }) => slowStart));
  const slowMedium = isFixed ? medium : mediumOf(system, overlay, spread, 'slow', bytes);
  const fastMedium = isFixed ? medium : mediumOf(system, overlay, spread, 'fast', isWarm ? 0 : bytes);
  const addNeighbors = (own: Iterable<number>, node: number): number[] => [...new Set([...own, ...overlay.neighbors[node]!])];
  const widen = (each: Launch): Launch => ({ ...each, peers: each.peers.map(addNeighbors), first: addNeighbors(each.first, each.origin) });
  return {
    ...start,
    launches,
    medium,
    usual,
    fast: isFixed ? usual : play(launches, fastMedium),
    eager: setting.isMesh ? play(launches.slice(0, 1).map(widen), fastMedium) : [],
    slow: [...(isFixed ? usual : play(launches, slowMedium)), ...play(worst.map(launch), slowMedium)],
  };
}

/** Evenly spaced by weight, which only a `source` follows. */
function pickOrigins({ system, spread }: Setting, origins: readonly number[], length: number): number[] {
  let total = 0;
  const ends = origins.map((node) => (total += spread.every === null ? 1 : system.nodes[node]!.weight));
  return Array.from({ length }, (_, at) => origins[ends.findIndex((end) => end >= (total * (at + 0.5)) / length)]!);
}
