import { dirname } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { Repair } from '../../findings/repair.ts';
import { isSpecification } from '../../language/frontend/library.ts';
import { filesBelow, repositoryOf } from '../../language/project/find-files.ts';
import { describeProgress } from '../../output/report/repair-words.ts';
import { findRepair, type RepairProgress, type RepairRequest } from '../../pipeline/repair/repair.ts';
import { displayPath, isInput } from './files.ts';
import type { Monitor } from './monitor.ts';
import { simulationPool } from './simulate.ts';

/**
 * If it is interrupted, the result has the repairs that were confirmed by then.
 * @param named the files of the command, which may import this one.
 */
export async function repairFile(request: RepairRequest, named: readonly string[], monitor: Monitor): Promise<Repair> {
  const pool = simulationPool(1);
  const path = displayPath(request.uri);
  const begun = performance.now();
  const update = monitor.progress.logging?.() ?? ((text: string): void => monitor.progress.update(text));
  const show = (progress: RepairProgress): void =>
    update(`repairing ${path} (${describeProgress(progress)}, ${Math.round((performance.now() - begun) / 1_000)} s)`);
  try {
    return await findRepair(
      { ...request, listNeighbors: () => [...named, ...listNeighbors(request.uri)] },
      {
        run: (run) => pool.run(run, { signal: monitor.signal }),
        onWork: show,
        interruptibly: monitor.interruptibly?.bind(monitor),
        async proceed(progress) {
          show(progress);
          return !(await monitor.isInterrupted());
        },
      },
    );
  } finally {
    pool.close();
  }
}

/** The specifications in the file's repository, or else below its folder. */
function listNeighbors(uri: string): string[] {
  if (isInput(uri)) return [];
  const folder = dirname(fileURLToPath(uri));
  const paths = filesBelow(repositoryOf(folder) ?? folder, { wanted: isSpecification, unreadable: () => undefined });
  return [...paths].map((path) => pathToFileURL(path).href);
}
