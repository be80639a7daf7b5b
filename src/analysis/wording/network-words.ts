import { describeParts } from '../../base/network-text.ts';
import { counted, formatCount, formatDuration, formatNumber, formatRatio, formatShareDown, listed } from '../../base/units.ts';
import type { NetworkFigure } from '../../language/model/network-goal.ts';
import type { System } from '../../language/model/system.ts';
import { nodeNames } from '../../language/model/text/node-names.ts';
import type { Link } from '../../theory/graphs/edge-connectivity.ts';
import { hasFaults } from '../../theory/quorums/fault-sets.ts';
import { isSplit, type NetworkHarm } from '../facts/network-figures.ts';
import { faultPhrase, joined } from './words.ts';

export interface JudgedHarm extends NetworkHarm {
  /** In how many draws the clause is false. */
  readonly misses: number;
}

export function formatFigure(figure: NetworkFigure, value: number): string {
  if (figure === 'connected_share') return formatShareDown(value);
  if (figure === 'worst_latency') return formatDuration(value);
  return Number.isInteger(value) ? counted(value, 'hop') : `${formatNumber(value)} hops`;
}

export function formatLink(system: System, link: Link): string {
  return nodeNames(system, link).join(' -- ');
}

/** To follow "if". Null if nothing fails. */
export function describeDamage(system: System, { faults, cut, sides }: NetworkHarm): string | null {
  if (sides) return 'a partition separates two halves';
  const links = listed(
    cut.map((link) => formatLink(system, link)),
    3,
  );
  const ofLinks = cut.length === 1 ? `the link ${links} is cut` : `the links ${links} are cut`;
  return joined([...(hasFaults(faults) ? [faultPhrase(system, faults)] : []), ...(cut.length > 0 ? [ofLinks] : [])]) || null;
}

/** What the damage does: "if `a` crashes, it cuts off 3 nodes". */
export function describeHarm(system: System, harm: NetworkHarm, sides: readonly (readonly number[])[]): string {
  const { figure, value, pair } = harm;
  const damage = describeDamage(system, harm);
  const condition = damage === null ? '' : `if ${damage}, `;
  if (figure === 'connected_share')
    return `${condition}only ${formatShareDown(value)} of the ${damage ? 'survivors stay' : 'nodes are'} connected`;
  if (!isSplit(harm)) return `${condition}${pair ? listed(nodeNames(system, pair)) : 'nodes'} are ${formatFigure(figure, value)} apart`;
  const sizes = sides.map(({ length }) => length).sort((a, b) => b - a);
  if (damage === null) return `it has ${describeParts(sizes)}`;
  const cutOff = sizes.slice(1).reduce((sum, size) => sum + size, 0);
  return `${condition}it cuts off ${counted(cutOff, 'node')}`;
}

/** "none of 300 draws failed" */
export function describeDraws({ misses, sample }: JudgedHarm): string {
  return `${misses === 0 ? 'none' : formatCount(misses)} of ${counted(sample?.values.length ?? 0, 'draw')} failed`;
}

/** The figure behind a goal that holds: "at most 7 hops". Null if there is nothing to add. */
export function describeMargin(harm: JudgedHarm): string | null {
  const { figure, bound, sample } = harm;
  if (figure === 'stays_connected') return sample ? describeDraws(harm) : null;
  if (figure === 'connected_share' && bound === 1 && !sample) return 'all survivors stay connected';
  const limit = `${figure === 'connected_share' ? 'at least' : 'at most'} ${formatFigure(figure, bound)}`;
  if (!sample) return limit;
  const mean = sample.values.reduce((sum, value) => sum + value, 0) / sample.values.length;
  return `${sample.isExact && mean < Infinity ? `${formatFigure(figure, mean)} on average` : limit}, and ${describeDraws(harm)}`;
}

/** Why a range decides nothing. */
export function describeDoubt(harm: JudgedHarm): string {
  const { figure, value, bound, sample } = harm;
  if (sample?.isExact) return `${describeDraws(harm)}, which can't show whether the risk is below ${formatRatio(sample.risk)}`;
  if (figure === 'stays_connected') return 'the search hit its work limit';
  const proven = bound > 0 && bound < Infinity ? `, and ruled out only worse than ${formatFigure(figure, bound)}` : '';
  return `the search hit its work limit; it found ${formatFigure(figure, value)}${proven}`;
}
