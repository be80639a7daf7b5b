// Which part of a large diagram the picture shows.

import type { Cause } from '../../../../output/diagram/causes.ts';
import { among, boxIdOf, type Diagram, focusedOn, openingFocus } from '../../../../output/diagram/diagram.ts';
import type { Playback } from '../components/playback.ts';

/** More victims than this can't be read beside an editor. */
const maxVictims = 18;
/** A short path leaves room for what else its boxes need. */
const minBoxes = 7;

/** The cause with its copies and victims, or else what the headline's service relies on. */
export function foldDiagram({ diagram, subject }: Playback, cause: Cause | undefined): Diagram {
  if (!cause) return focusedOn(diagram, openingFocus(diagram, subject));
  if (cause.victims.length === 0 && cause.box.isService) return focusedOn(diagram, cause.box.id);
  const { id } = cause.box;
  // If nothing is hurt, what relies on the cause shows that.
  const others = cause.victims.length > 0 ? cause.victims : diagram.arrows.filter(({ to }) => to === id).map(({ from }) => from);
  const kept = new Set([id, ...others.slice(0, maxVictims), ...findPath(diagram, cause, boxIdOf(subject))]);
  for (const box of diagram.boxes) if (box.replaces !== undefined && kept.has(box.replaces)) kept.add(box.id);
  const hurt = new Set([id, ...cause.victims]);
  for (const { from, to } of diagram.arrows) if (hurt.has(from) && kept.size < minBoxes) kept.add(to);
  return among(diagram, kept);
}

/** From a victim to the cause. Each victim relies on one that is nearer. */
function findPath({ arrows }: Diagram, { box, victims }: Cause, start: string): string[] {
  const nearestFirst = [box.id, ...victims];
  const path: string[] = [];
  for (let at = nearestFirst.indexOf(start); at > 0;) {
    const own = nearestFirst[at] as string;
    const targets = new Set(arrows.filter(({ from }) => from === own).map(({ to }) => to));
    path.push(own);
    at = nearestFirst.findIndex((id) => targets.has(id));
  }
  return path;
}
