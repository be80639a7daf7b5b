/* A halted chain asks nothing of anybody, which must not count as a full share. */

import { declaredScaling } from '../../../language/model/declared-scaling.ts';
import type { DeploymentHost } from '../deployment-host.ts';
import { statistic } from '../verdicts/statistic.ts';
import type { Turn } from './turn-log.ts';

const haltingIntervals = 10;

export type Progress =
  | { readonly kind: 'goes-on' }
  /** `last` is null if no turn was ever done. */
  | { readonly kind: 'halts'; readonly last: number | null }
  | { readonly kind: 'unknown'; readonly reason: string };

/** Whether turns are still done at the end of the run. */
export function judgeProgress({ kernel, deployment, program }: DeploymentHost, turns: readonly Turn[]): Progress {
  const times = [...new Set(turns.flatMap(({ at, done }) => (done.size > 0 ? at : [])))];
  const intervals = Float64Array.from(times.slice(1), (time, at) => time - times[at]!).sort();
  const { time: blockTime } = declaredScaling(kernel.system, deployment).block;
  const usual = statistic(intervals, 'p50') ?? blockTime;
  if (usual === 0) return { kind: 'unknown', reason: 'too few turns are done to tell whether they go on' };
  const last = times.at(-1) ?? null;
  // The run may end during a pause that it has got over before, such as the round of a failed proposer.
  const overcome = Math.min(1.5 * (intervals.at(-1) ?? 0), (kernel.now - kernel.measureFrom) / 3);
  if (kernel.now - (last ?? 0) <= Math.max(haltingIntervals * usual, overcome)) return { kind: 'goes-on' };
  const isCalled = kernel.calls?.records.some((call) => call.deployment === deployment.index && call.invokedAt >= (last ?? 0));
  const mayBeIdle = blockTime === 0 && program.operations.length > 0 && !isCalled;
  return mayBeIdle ? { kind: 'unknown', reason: 'its turns end before the run does, and so do its calls' } : { kind: 'halts', last };
}
