import { finish } from '../../base/steps.ts';
import type { Play } from '../../pipeline/promises/play.ts';
import type { SimulationPool } from '../../pipeline/workers/pool.ts';
import type { Checker } from './checker.ts';
import type { Monitor } from './monitor.ts';
import type { Results } from './results.ts';

export async function checkFiles(monitor: Monitor, checker: Checker, results: Results, isStrict: boolean = false): Promise<void> {
  const pool = new LazyPool();
  try {
    for (const [index, uri] of checker.uris.entries()) {
      const title = `checking ${checker.sources.pathOf(uri)} (${index + 1} of ${checker.uris.length})`;
      monitor.progress.update(title);
      const begun = process.uptime();
      const calculated = finish(checker.checkInSteps(uri), ({ subject }) => monitor.progress.update(`${title}: ${subject}`));
      const checked = isStrict ? await checker.vary(calculated, results.hidesHints) : calculated;
      const report = await checker.addRuns(checked, 'check', playIn(pool.open, monitor, title));
      results.file(checker.fileReport(report, results, begun));
      if (await monitor.isInterrupted()) return results.stop('cancelled');
    }
  } finally {
    pool.close();
  }
}

/** A pool whose code is loaded only if something runs. */
export class LazyPool {
  private pool: SimulationPool | undefined;

  readonly open = async (): Promise<SimulationPool> => {
    this.pool ??= (await import('./simulate.ts')).simulationPool();
    return this.pool;
  };

  close(): void {
    this.pool?.close();
  }
}

/** Plays generated runs with progress, until Ctrl-C. */
export function playIn(openPool: () => Promise<SimulationPool>, { progress, signal }: Monitor, title: string): Play {
  return async (request) => {
    progress.update(`${title}: running ${request.code.name}.${request.scenarios}`);
    return (await openPool()).run(request, { signal });
  };
}
