// A run or a prediction, indexed so that any moment of it can be drawn at once.

import type { Explanation } from '../../../findings/explanation/explanation.ts';
import { type Box, sideKinds, type Votes } from '../../../output/diagram/diagram.ts';
import type { PictureName } from '../../../output/diagram/pictures.ts';
import type { SystemView } from '../../../output/editor-api/system-view.ts';
import type { PlayedRun, TopologyView } from '../../../output/editor-api/view-model.ts';
import { Account, explainRun } from './account.ts';
import { listPictures } from './choice.ts';
import { Playback, type Situation } from './components/playback.ts';
import { bandsAt, Faults } from './faults.ts';
import { Flights } from './flights.ts';
import { followKeys, type KeptKeys } from './keys/losses.ts';
import { findPointers, type Pointers } from './pointers.ts';
import { type Fork, type Label, Shown } from './shown.ts';
import { findWave, type Wave } from './wave.ts';

/** The state of a run at some time. It stays the same object until something other than a message changes. */
export interface Moment {
  readonly faults: Faults;
  readonly shown: Shown;
  readonly fork: Fork | null;
  /** The side of each member in a disagreement. */
  readonly camps: ReadonlyMap<number, number>;
  /** The node with an error, or those at which a property has broken unless they have camps. */
  readonly culprits: readonly number[];
}

export interface FilmContext {
  /** Of a prediction. */
  readonly system?: SystemView;
  /** Set while a prediction shows the failure of its headline. */
  readonly explanation?: Explanation | undefined;
  /** The run of the same scenario and seed before the last edit. */
  readonly previous?: Film | undefined;
}

export class Film {
  readonly account: Account;
  readonly system: FilmContext['system'];
  readonly previous: FilmContext['previous'];
  /** The deployments that count votes. */
  readonly quorums: readonly (Box & { readonly votes: Votes })[];
  readonly playback: Playback | null;
  /** Those that suit it, the best first. */
  readonly pictures: readonly PictureName[];
  readonly isPredicted: boolean;
  /** Whether it needs a timeline. A predicted story is about the parts, and not their callers. */
  readonly hasTime: boolean;
  readonly topology: TopologyView;
  readonly flights: Flights;
  readonly wave: Wave | null;
  readonly shown: Shown;
  /** The time of the first violation, or null. */
  readonly violationMs: number | null;
  /** Whether only deadlines have passed, if anything has broken. */
  readonly isOnlyLate: boolean;
  /** Whether, besides, some nodes never get the news. */
  readonly isWaveStuck: boolean;
  /** Set if honest members have decided differently by the first violation. */
  readonly fork: Fork | null;
  readonly pointers: Pointers | null;
  /** Null if the words describe another seed. */
  readonly keys: KeptKeys | null;
  private last: (Moment & { readonly applied: number; readonly isBroken: boolean; readonly situation: Situation | undefined }) | undefined;

  /** @param zeroMs of a prediction: when its failure begins, and its clock shows 0. */
  constructor(
    readonly run: PlayedRun,
    readonly zeroMs: number = 0,
    { system, explanation = explainRun(run), previous }: FilmContext = {},
  ) {
    const { topology, scene, durationMs, verdicts } = run;
    this.topology = isMesh(topology) ? { ...topology, complete: true, links: [] } : topology;
    this.account = new Account(explanation, topology);
    this.playback = run.playback ? new Playback(run.playback, zeroMs, (box) => this.account.weighBlame(box)) : null;
    this.system = system;
    this.previous = previous;
    this.quorums = run.playback?.diagram.boxes.flatMap(({ votes, ...box }) => (votes ? { ...box, votes } : [])) ?? [];
    this.isPredicted = zeroMs > 0;
    this.hasTime = !this.isPredicted || ((run.playback?.story.end ?? 0) > 0 && explanation?.subject.kind !== 'caller');
    this.flights = new Flights(scene, durationMs);
    this.shown = new Shown(scene.shown);
    this.wave = findWave(run);
    const violations = verdicts.flatMap(({ timeMs }) => timeMs ?? []);
    this.violationMs = violations.length > 0 ? Math.min(...violations) : null;
    this.isOnlyLate = verdicts.every(({ timeMs, kind }) => timeMs === null || kind === 'eventually' || kind === 'leads_to');
    this.isWaveStuck = this.isOnlyLate && Boolean(this.wave?.missed.length);
    this.fork = this.violationMs === null ? null : this.momentAt(this.violationMs).fork;
    this.pointers = findPointers(run);
    this.keys = run.summary?.seed === undefined ? followKeys(run) : null;
    this.pictures = listPictures(this);
  }

  momentAt(timeMs: number): Moment {
    const { last, shown } = this;
    const faults = this.faultsAt(timeMs);
    shown.seek(timeMs);
    const situation = this.playback?.situationAt(timeMs);
    const { cause, breach } = this.run;
    const isBroken = timeMs >= ((cause ?? breach)?.timeMs ?? Infinity);
    if (last?.faults === faults && last.isBroken === isBroken && last.applied === shown.applied && last.situation === situation)
      return last;
    const found = shown.findFork((node) => faults.conditionOf(node) !== 'byzantine');
    const fork = found && { ...found, camps: this.orderCamps(found.camps) };
    const sides = fork?.camps ?? this.orderCamps(this.findSides(situation));
    const camps = new Map(sides.flatMap(({ nodes }, camp) => nodes.map((node) => [node, camp])));
    const uncamped = camps.size === 0 ? (cause?.sides ?? []) : [];
    const broken = breach?.error ? [breach.error] : uncamped;
    const culprits = isBroken ? broken.flatMap(({ node }) => (node >= 0 ? node : [])) : this.listToldCulprits();
    this.last = { faults, shown, fork, camps, culprits, isBroken, situation, applied: shown.applied };
    return this.last;
  }

  /** What a node shows, after its inbox if that ever fills. Without a time, these are the longest texts. */
  listLabels(node: number, timeMs?: number): Label[] {
    const own = timeMs === undefined ? this.shown.widestLabelsOf(node) : this.momentAt(timeMs).shown.labelsOf(node);
    const inbox = this.run.scene.inboxes.find((each) => each.node === node);
    if (!inbox) return own;
    const length = timeMs === undefined ? inbox.longest : inbox.lengths[this.sampleAt(timeMs)];
    return [{ name: 'inbox', text: `${length}` }, ...own];
  }

  /** Which of an inbox's lengths applies. */
  sampleAt(timeMs: number): number {
    const { scene, durationMs } = this.run;
    return Math.floor((timeMs / durationMs) * ((scene.inboxes[0]?.lengths.length ?? 1) - 1));
  }

  /** A prediction only has the words of the run that has broken a property. */
  private listToldCulprits(): number[] {
    const facts = this.isPredicted ? this.account.facts : [];
    return facts.flatMap(({ fact, nodes }) => (fact.kind === 'state' || fact.kind === 'difference' ? nodes : []));
  }

  /** If a protocol doesn't show its decisions, the violated invariant tells who disagrees. */
  private findSides(situation: Situation | undefined): { readonly nodes: readonly number[] }[] {
    const box = this.playback?.diagram.boxes.find(({ id }) => situation?.readingOf(id, sideKinds[0]));
    return box ? sideKinds.map((kind) => ({ nodes: situation?.readingOf(box.id, kind)?.nodes ?? [] })) : [];
  }

  /** The sides have the colors that the headline gives them. */
  private orderCamps<Camp extends { readonly nodes: readonly number[] }>(camps: readonly Camp[]): Camp[] {
    const first = this.run.cause?.sides[0]?.node ?? -1;
    return camps.toSorted((a, b) => Number(b.nodes.includes(first)) - Number(a.nodes.includes(first)));
  }

  private faultsAt(timeMs: number): Faults {
    const bands = bandsAt(this.run, timeMs);
    const known = this.last?.faults;
    const isSame = known?.bands.length === bands.length && bands.every((band, at) => known.bands[at] === band);
    return known && isSame ? known : new Faults(bands, this.topology, this.quorums[0]?.votes);
  }
}

/** Whether the declared links join every two nodes, and are all alike. */
function isMesh({ nodes, links }: TopologyView): boolean {
  const isAlike = links.every(({ directed, label }) => !directed && label === links[0]?.label);
  return nodes.length > 4 && isAlike && links.length === (nodes.length * (nodes.length - 1)) / 2;
}
