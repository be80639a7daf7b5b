// A run, indexed so that any moment of it can be drawn at once.

import type { PlayedRun, TopologyView } from '../../../output/editor-api/view-model.ts';
import { bandsAt, Faults } from './faults.ts';
import { Flights } from './flights.ts';
import { type Fork, Shown } from './shown.ts';
import { findWave, type Wave } from './wave.ts';

/** The state of a run at some time. It stays the same object until something other than a message changes. */
export interface Moment {
  readonly faults: Faults;
  readonly shown: Shown;
  readonly fork: Fork | null;
}

export class Film {
  readonly topology: TopologyView;
  readonly flights: Flights;
  readonly wave: Wave | null;
  readonly shown: Shown;
  /** The time of the first violation, or null. */
  readonly violationMs: number | null;
  /** Whether honest members have decided differently at that time. */
  readonly hasFork: boolean;
  private last: (Moment & { readonly applied: number }) | undefined;

  constructor(readonly run: PlayedRun) {
    const { topology, scene, durationMs, bands, verdicts } = run;
    this.topology = isMesh(topology) ? { ...topology, complete: true, links: [] } : topology;
    this.flights = new Flights(scene, durationMs);
    this.shown = new Shown(scene.shown);
    this.wave = findWave(scene.shown, topology.nodes.length, scene.memberCounts, bands[0]?.fromMs ?? 0);
    const violations = verdicts.flatMap(({ timeMs }) => timeMs ?? []);
    this.violationMs = violations.length > 0 ? Math.min(...violations) : null;
    this.hasFork = this.violationMs !== null && this.momentAt(this.violationMs).fork !== null;
  }

  momentAt(timeMs: number): Moment {
    const { last, shown } = this;
    const faults = this.faultsAt(timeMs);
    shown.seek(timeMs);
    if (last?.faults === faults && last.applied === shown.applied) return last;
    const fork = shown.findFork((node) => faults.conditionOf(node) !== 'byzantine');
    this.last = { faults, shown, fork, applied: shown.applied };
    return this.last;
  }

  /** The violation, or else the middle of a wave, or else a busy moment of the first fault or of the run. */
  findOpeningTime(): number {
    const { wave, flights, violationMs } = this;
    if (violationMs !== null) return violationMs;
    if (wave) return wave.timesMs[Math.floor(wave.timesMs.length * 0.55)] as number;
    const { bands, scene } = this.run;
    const { fromMs, toMs } = bands[0] ?? { fromMs: 0, toMs: scene.knownMs };
    const early = fromMs + (toMs - fromMs) / (bands.length > 0 ? 20 : 3);
    return flights.findBusyTime(early, (fromMs + toMs) / 2) ?? (bands.length > 0 ? early : (flights.findBusyTime(-1, toMs) ?? 0));
  }

  private faultsAt(timeMs: number): Faults {
    const bands = bandsAt(this.run, timeMs);
    const known = this.last?.faults;
    const isSame = known?.bands.length === bands.length && bands.every((band, at) => known.bands[at] === band);
    return known && isSame ? known : new Faults(bands, this.topology.nodes.length);
  }
}

/** Whether the declared links join every two nodes, and are all alike. */
function isMesh({ nodes, links }: TopologyView): boolean {
  const isAlike = links.every(({ directed, label }) => !directed && label === links[0]?.label);
  return nodes.length > 4 && isAlike && links.length === (nodes.length * (nodes.length - 1)) / 2;
}
