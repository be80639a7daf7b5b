// The two branches of a fork: what they decide, how they differ, and who is behind them.

import { counted } from '../../../../base/units.ts';
import { shortenHashes, type ValueTree } from '../../../../base/value-tree.ts';
import { findFact } from '../../../../findings/explanation/explanation.ts';
import { findQuorum } from '../figure/footage.ts';
import type { Film } from '../film.ts';
import { lookOfCamp } from '../icons.tsx';
import { findDifference, summarize } from '../state/value-words.ts';
import { countVotes } from '../tally.tsx';

export interface Decision {
  /** From 0. */
  readonly position: number;
  /** `14` before the fork, and `A15` from there on. */
  readonly name: string;
  readonly text: string;
  readonly timeMs: number;
}

export interface Branch {
  readonly hue: string;
  /** Those that have decided it when the property breaks. The decisions are those of the first. */
  readonly nodes: readonly number[];
  readonly shared: readonly Decision[];
  readonly own: readonly [Decision, ...Decision[]];
  /** The field that the words name, or else the first that differs, with its value. */
  readonly field: string;
  /** Empty unless both branches are known to have a quorum. */
  readonly voters: readonly number[];
}

const maxShared = 2;
const maxOwn = 3;

/** When these members give up their side of the fork, if they do. */
export function findLoss({ account }: Film, members: readonly number[]): { readonly timeMs: number; readonly number: number } | undefined {
  const { fact, nodes = [], number = 0 } = account.facts.find((each) => each.fact.kind === 'undone') ?? {};
  return fact?.kind === 'undone' && members.some((node) => nodes.includes(node)) ? { timeMs: fact.time / 1e6, number } : undefined;
}

export function listBranches(film: Film): Branch[] {
  const { fork, run, account } = film;
  if (!fork) return [];
  const isNamed = (node: number): boolean => account.named.has(node);
  const named = fork.camps.filter(({ nodes }) => nodes.some(isNamed));
  const camps = (named.length > 1 ? named : fork.camps).slice(0, 2);
  const backed = camps.map(({ value }) => run.scene.disputed?.find((each) => film.shown.table.values[each.value] === value));
  const votes = findQuorum(film)?.votes;
  const hasQuorums = backed.every((each) => each && votes && countVotes(votes, (node) => each.voters.includes(node)).isMet);
  const contents = backed.flatMap((each) => each?.content ?? []);
  const fields = writeFields(contents.length === 2 ? contents : camps.map(({ value }) => value));
  const told = findFact(account.explanation?.facts ?? [], 'difference');
  const isTold = told?.path && told.decision === fork.position + 1;
  return camps.map((camp, at) => {
    const { hue, letter } = lookOfCamp(fork.camps.indexOf(camp));
    const nodes = camp.nodes.toSorted((a, b) => Number(isNamed(b)) - Number(isNamed(a)));
    const decisions = listDecisions(film, nodes[0] as number, letter);
    const shared = decisions.filter(({ position }) => position < fork.position);
    const own = decisions.slice(shared.length) as [Decision];
    const value = isTold && told.values?.[told.names.indexOf(film.topology.nodes[nodes[0] as number]?.name ?? '')];
    const field = value ? `${told?.path}: ${value}` : (fields[at] ?? '');
    return { hue, nodes, shared, own, field, voters: (hasQuorums && backed[at]?.voters) || [] };
  });
}

/** Those around the fork, as they stand when the property breaks. */
function listDecisions({ shown, fork, violationMs }: Film, member: number, letter: string): Decision[] {
  const { line, node, index, value, values, time } = shown.table;
  const rows: number[] = [];
  for (const row of shown.listRows('decided')) {
    if (line[row] !== fork?.line || node[row] !== member || (time[row] as number) > Math.round((violationMs ?? 0) * 1e6)) continue;
    rows.length = index[row] as number;
    if (value[row] !== -1) rows.push(row);
  }
  const first = fork?.position ?? 0;
  return rows.slice(Math.max(0, first - maxShared), first + maxOwn).map((row) => {
    const position = index[row] as number;
    const text = shortenHashes(summarize(values[value[row] as number] ?? '', 400));
    return { position, name: `${position < first ? '' : letter}${position + 1}`, text, timeMs: (time[row] as number) / 1e6 };
  });
}

function writeFields(values: readonly ValueTree[]): string[] {
  const { path, rows } = findDifference(values);
  const { key = '', values: parts = values } = rows.find(({ differs }) => differs) ?? {};
  const isItem = key === '' || key.startsWith('[');
  if (isItem && parts.includes(undefined))
    return values.map((_, at) => `${path && `${path}: `}${counted(rows.filter((row) => row.values[at] !== undefined).length, 'item')}`);
  const name = isItem ? path + key : key;
  return parts.map((part) => `${name && `${name}: `}${shortenHashes(summarize(part ?? 'none', 30))}`);
}
