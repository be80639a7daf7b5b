import { formatRatio } from '../../../base/units.ts';
import type { Amount } from '../amounts.ts';
import type { Expression } from '../code.ts';
import { limitByStake } from '../stake.ts';
import type { ExpandContext } from './context.ts';

/** The fields of a budget such as `byzantine 30% of stake`. Null after reporting why it has no meaning. */
export function expandStake(
  context: ExpandContext,
  { count, targets }: { readonly count: Expression; readonly targets: Expression },
  amount: Amount,
  among: readonly number[],
): ReturnType<typeof limitByStake> | null {
  if (!('share' in amount)) {
    context.report('DS2001', 'error', count.span, 'A budget of stake needs a share.', {
      help: `Write it with \`%\`, as in \`${Math.min(amount.count, 100)}% of stake\`.`,
    });
    return null;
  }
  const staked = context.code.groups.filter(({ attributes }) => attributes.some(({ name }) => name === 'stake'));
  const names = new Set(staked.map(({ name }) => name));
  const holders = among.filter((node) => names.has(context.groups[context.nodes[node]!.group]!.name));
  if (holders.length === 0) {
    context.report('DS2001', 'error', targets.span, 'This budget allows no fault, because none of its nodes has a `stake`.', {
      help: 'Add one, as in `node validator[4] (stake: [40, 30, 20, 10])`.',
    });
    return null;
  }
  const limited = limitByStake(context.nodes, holders, amount.share);
  if (limited.count > 0 || amount.share === 0) return limited;
  const { held } = limited.stake;
  const total = held.reduce((sum, stake) => sum + stake, 0);
  const least = holders.reduce((lightest, node) => Math.min(lightest, held[node]!), total) / total;
  const message = `This budget allows no fault, because even the smallest node holds ${formatRatio(least)} of the stake.`;
  context.report('DS2001', 'warning', count.span, message, {
    fixes: [{ title: `Change to \`${Math.ceil(100 * least)}%\``, edits: [{ span: count.span, text: `${Math.ceil(100 * least)}%` }] }],
  });
  return limited;
}
