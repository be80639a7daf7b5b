// The sentences about a run that goes on, or that the user has stopped.

import { counted, formatCount, formatInstant, formatTime } from '../../../base/units.ts';
import type { RunMoment } from '../../../execution/simulator/run-moment.ts';
import { countSteps } from '../../../findings/served-rows.ts';
import type { LiveProgress, RunningView } from '../../../output/editor-api/running-view.ts';

/** After this many seeds, their count says more than the time within one. */
const manySeeds = 10;

export function writeTitle({ progress = {}, isStopped }: RunningView): string {
  const { moment, states, seeds } = progress;
  if (states !== undefined) return `${isStopped ? 'Stopped after' : 'Exploring:'} ${counted(states, 'state')}`;
  if (!moment) return isStopped ? 'Stopped before the run began' : 'Starting…';
  if (seeds && countsSeeds(progress))
    return `${isStopped ? 'Stopped after' : 'Running:'} ${formatCount(seeds.done)} of ${formatCount(seeds.total)} seeds`;
  return `${isStopped ? 'Stopped at' : 'Running:'} ${formatInstant(roundNow(moment))} of ${formatInstant(moment.duration)}`;
}

function countsSeeds({ seeds, isRepeat }: LiveProgress): boolean {
  return seeds !== undefined && seeds.done >= manySeeds && !isRepeat;
}

/** Rounded down to a second, or to less in a short run. */
export function roundNow({ now, duration }: RunMoment): number {
  const step = Math.min(1e9, 10 ** Math.floor(Math.log10(duration / 20)));
  return now < duration ? step * Math.floor(now / step) : duration;
}

/** What is running, from the general to the particular. */
export function writePath({ system, progress }: RunningView): string {
  const { protocol, variant, seed } = progress ?? {};
  return [system, protocol, variant, seed !== undefined && `seed ${seed}`].filter(Boolean).join(' · ');
}

export function writeSentences({ progress = {}, isStopped = false }: RunningView): string {
  const { moment } = progress;
  const counts = moment && writeCalls(moment);
  const calls = counts && (progress.seeds?.total ?? 1) > 1 ? `${counts} in seed ${progress.seed}` : counts;
  if (isStopped) return ['There is no verdict.', writeSeeds(progress), calls && `Until then, ${calls}.`].filter(Boolean).join(' ');
  return [writeSeeds(progress), writeStage(progress), calls && `So far, ${calls}.`, moment && writeNextFault(moment)]
    .filter(Boolean)
    .join(' ');
}

function writeSeeds(progress: LiveProgress): string {
  const { done = 0, total = 0, failing = 0 } = progress.seeds ?? {};
  if (total < 2) return '';
  if (countsSeeds(progress)) return failing > 0 ? `${formatCount(failing)} of them failed.` : '';
  const failed = failing > 0 ? `, and ${formatCount(failing)} failed` : '';
  return `${formatCount(done)} of ${formatCount(total)} seeds ${done === 1 ? 'is' : 'are'} done${failed}.`;
}

/** Says why the time has started again, or why some rows are still empty. */
function writeStage({ isRepeat, moment }: LiveProgress): string {
  const order = moment?.requests === 'later' ? ['The protocols run first, and then the requests to services.'] : [];
  if (isRepeat) return ['This seed runs again, to explain the result.', ...order].join(' ');
  return [...(moment?.isForGoals ? ['The seed runs again, to measure the goals.'] : []), ...order].join(' ');
}

function writeCalls({ served }: RunMoment): string {
  const { good, late, failed, total } = countSteps(served?.rows.flatMap(({ steps }) => steps) ?? []);
  if (total === 0) return '';
  if (failed > 0) return `${formatCount(failed)} of ${counted(total, 'call')} failed`;
  if (late > 0) return `${formatCount(late)} of ${counted(total, 'answer')} came late`;
  const [limit, other] = new Set(served?.rows.map(({ goal }) => goal?.limit));
  const answers = good === 1 ? 'the only answer' : `all ${formatCount(good)} answers`;
  if (limit !== undefined && other === undefined && served?.rows.every(({ goal }) => goal))
    return `${answers} came within ${formatTime(limit)}`;
  return `none of ${counted(good, 'call')} failed`;
}

function writeNextFault(moment: RunMoment): string {
  const next = moment.faults.find(({ from }) => from > moment.now);
  return next ? `At ${formatInstant(next.from)}, ${next.label}.` : '';
}
