import { groupBy } from '../../../base/group-by.ts';
import { formatCount, formatRatio, listed, pluralOf, roundTo } from '../../../base/units.ts';
import type { Coalition, Coalitions, SystemOverview } from './system-overview.ts';

/** For each ledger, a title and one sentence for each kind of domain. */
export function coalitionLists({
  coalitions = [],
}: Pick<SystemOverview, 'coalitions'>): { readonly title: string; readonly items: readonly string[] }[] {
  return Array.from(
    groupBy(coalitions, ({ deployment }) => deployment),
    ([name, kinds]) => ({ title: `How few can halt or fork \`${name}\``, items: kinds.map(kindSentence) }),
  );
}

const shareText = (share: number): string => formatRatio(roundTo(share, 3));

function kindSentence({ kind, total, covered, halt, fork }: Coalitions): string {
  const isSame = JSON.stringify(halt) === JSON.stringify(fork);
  const mean = kind === 'member' ? 1 / total : null;
  const clauses = isSame ? clauseOf(halt, 'halt or fork', mean) : `${clauseOf(halt, 'halt', mean)}, and ${clauseOf(fork, 'fork', mean)}`;
  const rest = covered < 1 - 1e-9 ? ` This leaves out ${shareText(1 - covered)} of the votes, whose ${kind} isn't declared.` : '';
  return `Of ${formatCount(total)} ${total === 1 ? kind : pluralOf(kind)}, ${clauses}.${rest}`;
}

function clauseOf({ count, isExact, names, share }: Coalition, verb: string, meanShare: number | null): string {
  if (count === null) return isExact ? `not even all can ${verb} it` : `it is unknown how many can ${verb} it`;
  const clause = `${formatCount(count)}${isExact ? '' : ' or fewer'} can ${verb} it`;
  // Among equal members, there are no largest ones to name.
  if (share === null || (meanShare !== null && Math.abs(share - count * meanShare) < 1e-9)) return clause;
  return `${clause} (${names.length > 3 ? 'the largest' : listed(names)}, with ${shareText(share)})`;
}
