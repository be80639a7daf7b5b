/* Which doubts of the calculation a run settles. The others lack a line, or would follow the same calculation in a run. */

import type { Gap, LoadGap, OutageDoubt } from '../engine/index.ts';

const gapKinds: readonly Gap['kind'][] = [
  'cut-links',
  'uncovered',
  'deafness',
  'unmodelled',
  'absent-calls',
  'close-storm',
  'onset',
  'surges',
  'estimate',
  'election',
];

const loadKinds: readonly LoadGap['kind'][] = ['close', 'arrivals', 'absent-calls', 'losses', 'full-link', 'distant-clients', 'failures'];

export function canRunsDecide(gap: Gap): boolean {
  if (gap.kind === 'traffic') return gap.doubt === 'split' || gap.doubt === 'deadlock';
  return gap.kind === 'load' || gapKinds.includes(gap.kind);
}

export function canRunsDecideLoad(gap: LoadGap): boolean {
  return gap.kind === 'other' ? canRunsDecide(gap.gap) : loadKinds.includes(gap.kind);
}

export function canRunsDecideOutage(doubt: OutageDoubt): boolean {
  return 'gap' in doubt ? canRunsDecide(doubt.gap) : doubt.kind === 'slow-reroute' || doubt.kind === 'slow-recovery';
}
