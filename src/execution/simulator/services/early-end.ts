import type { Task } from '../events/event-store.ts';
import type { Kernel } from '../kernel.ts';
import type { Period } from '../summary/summary.ts';

/** Whether the outages of the services until `now`, in ns, make the rest of a run needless. */
export type OutageJudge = (outagesOf: (service: number) => readonly Period[], now: number) => boolean;

/** Each look replays all answers so far, so the looks get rarer as the run grows. */
const looksPerDoubling = 16;

/** Ends the run at its scenario's `earliestEnd`, or as soon after that as it is decided. `kernel.end` is then that time. */
export function endOnceDecided(kernel: Kernel, isDecided: OutageJudge): void {
  const look: Task = {
    run: () => {
      const { services, now } = kernel;
      if (services && !isDecided(services.listOutagesSoFar(), now)) {
        kernel.at(now + Math.ceil(now / looksPerDoubling), look);
        return;
      }
      kernel.end = now;
      kernel.pauseAt = kernel.steps;
    },
  };
  kernel.at(kernel.scenario.earliestEnd ?? kernel.end, look);
}
