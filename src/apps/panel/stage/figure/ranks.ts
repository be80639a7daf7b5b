// Where the pictures of one kind of harm stand among the general ones.

import type { PictureName } from '../../../../output/diagram/pictures.ts';
import { rankDecisions } from '../decisions/rank.ts';
import { rankRoles } from '../roles/rank.ts';
import { rankServed } from '../served/rank.ts';
import { rankSides } from '../sides/split.ts';
import { rankSpread } from '../spread/rank.ts';
import { rankWorkers } from '../workers/pool.ts';
import type { Footage, Rank } from './footage.ts';

const rules: ReadonlyMap<PictureName, (film: Footage) => Rank> = new Map([
  ['Decisions', rankDecisions],
  ['Workers', rankWorkers],
  ['Sides', rankSides],
  ['Roles', rankRoles],
  ['Spread', rankSpread],
  ['Served', rankServed],
]);

export function addFigures(film: Footage, general: readonly PictureName[]): PictureName[] {
  // The picture of a harm also shows that an edit has fixed it.
  const fixed = film.account.explanation?.trigger.run?.isHarmless && film.previous;
  const ranked = Array.from(rules, ([name, rule]) => {
    const rank = rule(film);
    return { name, rank: rank && fixed && rule(fixed) === 'leads' ? 'leads' : rank };
  });
  const list = (wanted: Rank): PictureName[] => ranked.flatMap(({ name, rank }) => (rank === wanted ? name : []));
  return [...list('leads'), ...general, ...list('follows')];
}

export function isFigure(name: PictureName): boolean {
  return rules.has(name);
}
