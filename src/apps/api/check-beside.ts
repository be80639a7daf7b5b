import { Cancelled } from '../../base/work.ts';
import type { CheckReport } from '../../pipeline/api.ts';
import type { Monitor } from './monitor.ts';

interface Steps<Played> {
  /** Must call its argument whenever a worker gets seeds. */
  readonly play: (onSeeds: () => void) => Promise<Played>;
  readonly analyze: () => CheckReport;
  /** Called before the result is returned, unless the user interrupts the check. */
  readonly onChecked: (checked: CheckReport) => void;
}

/** Checks a file in this thread while the workers are busy with their first seeds. */
export async function checkBeside<Played>(monitor: Monitor, { play, analyze, onChecked }: Steps<Played>): Promise<Played> {
  let onSeeds = (): void => {};
  const hasSeeds = new Promise<void>((resolve) => {
    onSeeds = resolve;
  });
  const playing = play(onSeeds);
  await Promise.race([hasSeeds, playing]);
  const checked = (await monitor.isInterrupted()) ? null : analyzeUntilInterrupted(monitor, analyze);
  // Once the signal has been read, SIGTERM again stops the runs instead of killing the process.
  if (!monitor.signal.aborted && checked) onChecked(checked);
  return playing;
}

function analyzeUntilInterrupted(monitor: Monitor, analyze: () => CheckReport): CheckReport | null {
  try {
    return monitor.interruptibly ? monitor.interruptibly(analyze) : analyze();
  } catch (error) {
    if (error instanceof Cancelled) return null;
    throw error;
  }
}
