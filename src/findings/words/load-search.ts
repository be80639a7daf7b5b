import { formatCount, formatRoundedRate, roundTo } from '../../base/units.ts';

/** `150,000/s`, in three digits. */
export function formatLoad(rate: number): string {
  return rate < 1_000 ? formatRoundedRate(rate) : `${formatCount(roundTo(rate, 3))}/s`;
}

export function describeBounds({ holdsUpTo, failsAt }: { readonly holdsUpTo: number | null; readonly failsAt: number | null }): string {
  const known = [holdsUpTo && `${formatLoad(holdsUpTo)} holds`, failsAt && `${formatLoad(failsAt)} fails`];
  return ['searching', ...known.filter(Boolean)].join(', ');
}

export function nameBottleneck(resources: readonly string[]): string {
  return resources.length === 0 ? 'neither uplinks nor cores alone' : resources.join(' or ');
}
