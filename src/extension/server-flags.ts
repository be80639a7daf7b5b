import { availableParallelism } from 'node:os';

/** Node's own number of threads in which V8 optimizes code and collects garbage. */
const mostHelpers = 4;

/** How the server's process is started. */
export const serverFlags: readonly string[] = [
  // Megabytes. A workspace of 50,000 lines and its types need more heap than Node's default.
  '--max-old-space-size=3072',
  // New objects get less room than it gives them: that saves 20 MB and costs hardly any time.
  '--max-semi-space-size=4',
  // One core is left to the checks: else they wait while V8 optimizes them, for the first hundreds of edits.
  `--v8-pool-size=${Math.max(1, Math.min(mostHelpers, availableParallelism() - 1))}`,
];
