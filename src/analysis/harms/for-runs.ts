/* Which doubts of the calculation a run settles. The others lack a line, or would follow the same calculation in a run. */

import type { LoadMetric } from '../../language/model/service-goal.ts';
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
  'aftermath',
];

const loadKinds: readonly LoadGap['kind'][] = ['close', 'arrivals', 'absent-calls', 'losses', 'full-link', 'distant-clients', 'failures'];

export function canRunsDecide(gap: Gap): boolean {
  if (gap.kind === 'traffic') return gap.doubt === 'split' || gap.doubt === 'deadlock';
  if (gap.kind === 'recovery') return gap.limit === 'routes';
  return gap.kind === 'load' || gapKinds.includes(gap.kind);
}

/** No run measures a `utilization` as a goal. As for callers without a goal, a time that the file doesn't state fails no request. */
export function canRunsDecideLoad(measure: LoadMetric, gap: LoadGap): boolean {
  if (measure === 'utilization') return false;
  if (gap.kind === 'untimed') return measure === 'failures' && gap.parts.every(({ kind }) => kind !== 'link');
  if (gap.kind === 'degraded') return measure === 'failures';
  return gap.kind === 'other' ? canRunsDecide(gap.gap) : loadKinds.includes(gap.kind);
}

export function canRunsDecideOutage(doubt: OutageDoubt): boolean {
  return 'gap' in doubt ? canRunsDecide(doubt.gap) : doubt.kind === 'slow-reroute' || doubt.kind === 'slow-recovery';
}
