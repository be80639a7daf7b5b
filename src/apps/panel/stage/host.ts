// What the page around the stage can do, and the menus that offer it. A report can't run or debug.

import type { PictureName } from '../../../output/diagram/pictures.ts';
import type { SourcePlace } from '../../../output/editor-api/view-model.ts';
import { offerFaults, type Target } from './fault-lines.ts';
import type { Film } from './film.ts';
import type { MenuItem } from './menu.tsx';
import type { NodeState } from './state/node-history.ts';

/** Adds and removes links, as edits of the text. */
export interface LinkEditor {
  /** Shows the line that `add` would write, or with null nothing. */
  readonly preview: (ends: readonly [number, number] | null) => void;
  readonly add: (ends: readonly [number, number]) => void;
  /** Null unless the link has a line of its own. */
  readonly offerRemoval: (from: number, to: number) => MenuItem | null;
}

export interface StageHost {
  /** The picture to open with, if the system has it. */
  readonly picture?: PictureName | undefined;
  /** Where the buttons go that choose the picture. */
  readonly switcher: HTMLElement;
  readonly switched?: (picture: PictureName) => void;
  readonly stateAt?: (node: number, timeMs: number) => NodeState;
  readonly reveal?: (place: SourcePlace) => void;
  /** Runs the scenario again with more lines. */
  readonly addLines?: ((lines: readonly string[], timeMs: number) => void) | undefined;
  readonly debug?: ((node: number, timeMs: number) => void) | undefined;
  /** The user has moved the time or chosen a node. While it plays, this is called only now and then. */
  readonly moved?: (timeMs: number, node: number) => void;
  /** In a prediction, a click fails or repairs its target at once. */
  readonly flip?: (target: Exclude<Target, { kind: 'link' }>) => void;
  readonly links?: LinkEditor | undefined;
  /** Only a run can tell what a cut link does. */
  readonly simulateCut?: ((from: number, to: number) => void) | undefined;
}

export function listMenuItems(target: Target, film: Film, timeMs: number, host: StageHost, select: (node: number) => void): MenuItem[] {
  const { addLines } = host;
  const looks = listLooks(target, film, timeMs, host, select);
  if (!addLines || timeMs + 1 >= film.run.durationMs) return looks;
  const offers = offerFaults(target, timeMs, film.topology, film.momentAt(timeMs).faults);
  return [...looks, ...offers.map((offer) => ({ ...offer, act: () => addLines([offer.line], Math.floor(timeMs) + 1) }))];
}

function listLooks(
  target: Target,
  film: Film,
  timeMs: number,
  { stateAt, reveal, simulateCut, links }: StageHost,
  select: (node: number) => void,
): MenuItem[] {
  const { run } = film;
  const showState = (node: number | undefined): MenuItem[] =>
    stateAt && node !== undefined ? [{ title: `Show the state of ${run.topology.nodes[node]?.name}`, act: () => select(node) }] : [];
  if (target.kind === 'node') return showState(target.node);
  if (target.kind === 'link' && simulateCut) {
    const removal = links?.offerRemoval(target.from, target.to);
    return [{ title: 'Simulate a cut of this link', act: () => simulateCut(target.from, target.to) }, ...(removal ? [removal] : [])];
  }
  if (target.kind !== 'box') return [];
  const { name, component, nodes, isService } = target.box;
  const { shown, faults } = film.momentAt(timeMs);
  const working = nodes.filter((node) => faults.conditionOf(node) !== 'crash');
  const place = run.playback?.places[component];
  return [
    ...(reveal && place ? [{ title: `Go to ${name}`, act: () => reveal(place) }] : []),
    ...(isService ? [] : showState(working.find((node) => shown.leads(node)) ?? working[0] ?? nodes[0])),
  ];
}
