// The sentences about a run that goes on, or that the user has stopped.

import { counted, formatCount, formatDuration, formatTime } from '../../../base/units.ts';
import type { RunMoment } from '../../../execution/simulator/run-moment.ts';
import { countSteps } from '../../../execution/simulator/summary/served-rows.ts';
import type { LiveProgress, RunningView } from '../../../output/editor-api/running-view.ts';

export function writeTitle({ progress, isStopped }: RunningView): string {
  const { moment, states } = progress ?? {};
  if (states !== undefined) return `${isStopped ? 'Stopped after' : 'Exploring:'} ${counted(states, 'state')}`;
  if (!moment) return isStopped ? 'Stopped before the run began' : 'Starting…';
  return `${isStopped ? 'Stopped at' : 'Running:'} ${writeNow(moment)} of ${formatDuration(moment.duration)}`;
}

/** Rounded down to about a hundredth of the run, so that it never claims the end too early. */
function writeNow({ now, duration }: RunMoment): string {
  const unit = 10 ** Math.round(Math.log10(duration / 50));
  return formatDuration(now < duration ? unit * Math.floor(now / unit) : duration);
}

/** What is running, from the general to the particular. */
export function writePath({ system, progress }: RunningView): string {
  const { protocol, variant, seed } = progress ?? {};
  return [system, protocol, variant, seed !== undefined && `seed ${seed}`].filter(Boolean).join(' · ');
}

export function writeSentences({ progress = {}, isStopped = false }: RunningView): string {
  const { moment } = progress;
  const calls = moment && writeCalls(moment);
  if (isStopped) return ['There is no verdict.', writeSeeds(progress), calls && `Until then, ${calls}.`].filter(Boolean).join(' ');
  return [writeSeeds(progress), writeStage(progress), calls && `So far, ${calls}.`, moment && writeNextFault(moment)].filter(Boolean).join(' ');
}

function writeSeeds({ seeds }: LiveProgress): string {
  if (!seeds || seeds.total < 2) return '';
  const { done, total, failing } = seeds;
  const failed = failing > 0 ? `, and ${formatCount(failing)} failed` : '';
  return `${formatCount(done)} of ${formatCount(total)} seeds ${done === 1 ? 'is' : 'are'} done${failed}.`;
}

/** Says why the time has started again, or why some rows are still empty. */
function writeStage({ isRepeat, moment }: LiveProgress): string {
  if (isRepeat) return 'This seed runs again, to explain the result.';
  if (moment?.isForGoals) return 'The seed runs again, to measure the goals.';
  return moment?.requests === 'later' ? 'The protocols run first, and then the requests to services.' : '';
}

function writeCalls({ served }: RunMoment): string {
  const { good, late, failed, total } = countSteps(served?.rows.flatMap(({ steps }) => steps) ?? []);
  if (total === 0) return '';
  if (failed > 0) return `${formatCount(failed)} of ${counted(total, 'call')} failed`;
  if (late > 0) return `${formatCount(late)} of ${counted(total, 'answer')} came late`;
  const [limit, other] = new Set(served?.rows.map(({ goal }) => goal?.limit));
  const answers = good === 1 ? 'the only answer' : `all ${formatCount(good)} answers`;
  if (limit !== undefined && other === undefined && served?.rows.every(({ goal }) => goal)) return `${answers} came within ${formatTime(limit)}`;
  return `${counted(good, 'call')} ${good === 1 ? 'was' : 'were'} answered, and none failed`;
}

function writeNextFault({ faults, now }: RunMoment): string {
  const next = faults.find(({ from }) => from > now);
  return next ? `At ${formatDuration(next.from)}, ${next.label}.` : '';
}
