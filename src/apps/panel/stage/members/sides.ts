// On which side each member stands under some faults, and what counts there.

import { findFact } from '../../../../findings/explanation/explanation.ts';
import { bandsAt, Faults, silent } from '../faults.ts';
import type { Footage } from '../figure/footage.ts';
import type { Member } from './layout.ts';
import { findRoster, type Roster } from './roster.ts';

export interface Side {
  readonly nodes: ReadonlySet<number>;
  /** The weight that works. */
  readonly weight: number;
  /** More than 1 if it stands for all further parts of the network. */
  readonly parts: number;
}

/** What counts stands on the left, so that the mark of the quorum shows what is missing. */
export const ranks = { first: 0, counts: 1, second: 2, faulty: 3, down: 4, uncounted: 5 } as const;

const maxSides = 4;
/** The nodes that the bar doesn't count take at most this share of the counted ones' room. */
const uncountedShare = 0.6;
const maxMoments = 40;

/** The heaviest first. A part without counted members is no side. */
export function listSides(roster: Roster, faults: Faults): Side[] {
  const { counted } = roster;
  const weigh = (nodes: readonly number[]): number =>
    nodes.reduce((sum, node) => sum + (works(roster, faults, node) ? (counted.get(node) ?? 0) : 0), 0);
  const divided = faults.sides.length > 0 && faults.parts.length <= faults.sides.length ? faults.sides : faults.parts;
  const parts = divided.filter((part) => part.some((node) => counted.has(node)));
  if (parts.length === 0) return [{ nodes: new Set(), weight: 0, parts: 1 }];
  const sides = parts.map((nodes) => ({ nodes: new Set(nodes), weight: weigh(nodes), parts: 1 })).sort((a, b) => b.weight - a.weight);
  if (sides.length <= maxSides) return sides;
  const rest = sides.slice(maxSides - 2);
  return [...sides.slice(0, maxSides - 2), { nodes: new Set(rest.flatMap(({ nodes }) => [...nodes])), weight: 0, parts: rest.length }];
}

export function listMembers(roster: Roster, sides: readonly Side[], faults: Faults): Member[] {
  const { nodes, counted, total, groups } = roster;
  const mean = total / counted.size || 1;
  const uncounted = mean * Math.min(1, (uncountedShare * counted.size) / (nodes.length - counted.size || 1));
  return nodes.map((node) => ({
    node,
    // A member without a vote must stay visible.
    weight: counted.get(node) || uncounted / (counted.has(node) ? 8 : 1),
    group: groups.get(node)?.name ?? null,
    side: Math.max(
      0,
      sides.findIndex((side) => side.nodes.has(node)),
    ),
    rank: findRank(roster, faults, node),
  }));
}

function findRank(roster: Roster, faults: Faults, node: number): number {
  const [first, second] = roster.quorums;
  if (first && second && (first.has(node) || second.has(node))) return ranks.counts + Number(second.has(node)) - Number(first.has(node));
  if (!roster.counted.get(node)) return ranks.uncounted;
  if (faults.conditionOf(node) === 'crash') return ranks.down;
  return works(roster, faults, node) && !first ? ranks.counts : ranks.faulty;
}

function works({ absent }: Roster, faults: Faults, node: number): boolean {
  const condition = faults.conditionOf(node);
  return condition !== 'crash' && !silent.includes(condition) && !absent.has(node);
}

/** False if the words count other members than the faults leave, for example because some lack what they need. */
export function agreesWithFacts(film: Footage): boolean {
  return findCountedTime(film) !== undefined;
}

/** The first start of a fault from which a side has what the words count. */
export function findCountedTime(film: Footage): number | undefined {
  const times = [...new Set([...film.run.bands.map(({ fromMs }) => fromMs), 0])].slice(0, maxMoments);
  return times.find((timeMs) => isCountedAt(film, timeMs));
}

/** True if the words count nothing. */
export function isCountedAt(film: Footage, timeMs: number): boolean {
  const lack = findFact(film.account.explanation?.facts ?? [], 'too-few');
  if (!lack) return true;
  const roster = findRoster(film);
  const isSame = (weight: number): boolean => Math.abs(weight / roster.total - lack.left / lack.total) < 1e-6;
  return listSides(roster, new Faults(bandsAt(film.run, timeMs), film.topology)).some(({ weight }) => isSame(weight));
}
