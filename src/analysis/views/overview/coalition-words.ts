import { formatCount, formatRatio, listed, pluralOf, roundTo } from '../../../base/units.ts';
import type { Coalition, Coalitions, SystemOverview } from './system-overview.ts';

/** For each ledger, a title and one sentence for each kind of domain. */
export function coalitionLists({
  coalitions = [],
}: Pick<SystemOverview, 'coalitions'>): { readonly title: string; readonly items: readonly string[] }[] {
  return Array.from(
    Map.groupBy(coalitions, ({ deployment }) => deployment),
    ([name, kinds]) => ({ title: `How few can halt or fork \`${name}\``, items: kinds.map(kindSentence) }),
  );
}

/** The same in short, for the first screen. Kinds of parties with equal counts share a sentence. */
export function sumUpCoalitions(coalitions: readonly Coalitions[]): string[] {
  const known = coalitions.filter(({ halt, fork }) => (halt.count ?? fork.count) !== null);
  const keyOf = ({ deployment, total, covered, halt, fork }: Coalitions): string =>
    [deployment, total, shareText(covered), writeCount(halt), writeCount(fork)].join(' ');
  return Array.from(Map.groupBy(known, keyOf).values(), (same) => {
    const { deployment, total, covered, halt, fork, kind } = same.at(-1)!;
    const kinds = same.map((each) => (total === 1 ? each.kind : pluralOf(each.kind)));
    const rest = covered < 1 - 1e-9 ? ` with ${shareText(covered)} of the votes` : '';
    const parties = `${rest && 'the '}${formatCount(total)} ${[kinds.slice(0, -1).join(', '), kinds.at(-1)].filter(Boolean).join(' or ')}${rest}`;
    const first = halt.count === null ? fork : halt;
    const example = kind !== 'member' && first.names.length > 0 && first.names.length <= 3 ? ` (${listed(first.names)})` : '';
    const lead = (verb: string): string => `${writeCount(first)} of ${parties} can ${verb} \`${deployment}\`${example}`;
    if (halt.count === null) return lead('fork');
    if (fork.count === null) return lead('halt');
    return writeCount(halt) === writeCount(fork) ? lead('halt or fork') : `${lead('halt')}, and ${writeCount(fork)} can fork it`;
  });
}

function writeCount({ count, isExact }: Coalition): string {
  return count === null ? '' : `${formatCount(count)}${isExact ? '' : ' or fewer'}`;
}

const shareText = (share: number): string => formatRatio(roundTo(share, 3));

function kindSentence({ kind, total, covered, halt, fork }: Coalitions): string {
  const isSame = JSON.stringify(halt) === JSON.stringify(fork);
  const mean = kind === 'member' ? 1 / total : null;
  const clauses = isSame ? clauseOf(halt, 'halt or fork', mean) : `${clauseOf(halt, 'halt', mean)}, and ${clauseOf(fork, 'fork', mean)}`;
  const rest = covered < 1 - 1e-9 ? ` This leaves out ${shareText(1 - covered)} of the votes, whose ${kind} isn't declared.` : '';
  return `Of ${formatCount(total)} ${total === 1 ? kind : pluralOf(kind)}, ${clauses}.${rest}`;
}

function clauseOf(coalition: Coalition, verb: string, meanShare: number | null): string {
  const { count, isExact, names, share } = coalition;
  if (count === null) return isExact ? `not even all can ${verb} it` : `it is unknown how many can ${verb} it`;
  const clause = `${writeCount(coalition)} can ${verb} it`;
  // Among equal members, there are no largest ones to name.
  if (share === null || (meanShare !== null && Math.abs(share - count * meanShare) < 1e-9)) return clause;
  return `${clause} (${names.length > 3 ? 'the largest' : listed(names)}, with ${shareText(share)})`;
}
