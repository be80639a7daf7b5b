import { counted, formatCount, formatDuration, formatHops, formatRatio, formatShareDown } from '../../base/units.ts';
import { phraseFaults } from '../../findings/words/faults.ts';
import type { NetworkFigure } from '../../language/model/network-goal.ts';
import type { System } from '../../language/model/system.ts';
import { nodeNames } from '../../language/model/text/node-names.ts';
import type { Link } from '../../theory/graphs/edge-connectivity.ts';
import { listDamage } from '../facts/named-faults.ts';
import type { NetworkHarm } from '../facts/network-figures.ts';

export interface JudgedHarm extends NetworkHarm {
  /** In how many draws the clause is false. */
  readonly misses: number;
}

export function formatFigure(figure: NetworkFigure, value: number): string {
  if (figure === 'connected_share') return formatShareDown(value);
  if (figure === 'worst_latency') return formatDuration(value);
  return formatHops(value);
}

export function formatLink(system: System, link: Link): string {
  return nodeNames(system, link).join(' -- ');
}

/** To follow "if". Null if nothing fails. */
export function describeDamage(system: System, harm: Pick<NetworkHarm, 'faults' | 'cut' | 'sides'>): string | null {
  const faults = listDamage(system, harm);
  return faults.length === 0 ? null : phraseFaults({ faults });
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
