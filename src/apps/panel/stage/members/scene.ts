// What the parts of the picture of members share at one moment.

import { groupBy } from '../../../../base/group-by.ts';
import { formatCount, formatShare } from '../../../../base/units.ts';
import type { NumberedFact } from '../account.ts';
import type { PictureProps } from '../picture.ts';
import type { Caller } from './callers.ts';
import type { Column } from './layout.ts';
import type { Roster } from './roster.ts';
import type { Side } from './sides.ts';

/** `node 3`, `group hetzner`, `caller app`, `side 0` or `chains`. */
type Place = string;

export interface Scene extends Pick<PictureProps, 'film' | 'moment' | 'timeMs' | 'selected' | 'choose'> {
  readonly roster: Roster;
  readonly sides: readonly Side[];
  readonly columns: readonly Column[];
  readonly callers: readonly Caller[];
  /** Undefined if no threshold explains this moment. */
  readonly needed: number | undefined;
  readonly marks: ReadonlyMap<Place, readonly number[]>;
}

export function formatWeight({ noun, total }: Roster, weight: number): string {
  return noun ? formatShare(weight / total, 2) : formatCount(weight);
}

export function findSpan(columns: readonly Column[]): { readonly x: number; readonly width: number } {
  const x = Math.min(...columns.map((column) => column.x));
  return { x, width: Math.max(...columns.map((column) => column.x + column.width)) - x };
}

export function placeMarks(scene: Omit<Scene, 'marks'>): Scene['marks'] {
  const byPlace = groupBy(scene.film.account.facts, (fact) => findPlace(scene, fact));
  return new Map(Array.from(byPlace, ([place, facts]) => [place, facts.map(({ number }) => number)]));
}

function findPlace({ roster, sides, columns, callers, moment }: Omit<Scene, 'marks'>, { fact, names, nodes }: NumberedFact): Place {
  if (fact.kind === 'difference' && moment.fork && sides.length > 1) return 'chains';
  if (fact.kind === 'too-few') {
    const side = sides.findLastIndex(({ weight }) => Math.abs(weight / roster.total - fact.left / fact.total) < 1e-6);
    return `side ${Math.max(0, side)}`;
  }
  const caller = callers.find(
    (each) => nodes.some((node) => each.nodes.includes(node) && !roster.counted.has(node)) || each.name === names[0],
  );
  if (caller) return `caller ${caller.name}`;
  const whole = columns.find(({ members }) => members.length === nodes.length && members.every(({ node }) => nodes.includes(node)));
  const column = whole ?? columns.find(({ group }) => names.includes(group ?? ''));
  if (column?.group) return `group ${column.group}`;
  return nodes.length === 1 && roster.nodes.length <= 12 ? `node ${nodes[0]}` : 'side 0';
}
