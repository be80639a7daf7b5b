import type { EarlyThread } from '../pipeline/early-thread.ts';

/** What the bundle for Node can be started as. */
export const parts: Readonly<Record<'cli' | 'server' | 'worker' | 'analysis', (early?: EarlyThread) => Promise<unknown>>> = {
  cli: async (early) => (await import('../cli/main.ts')).main(early),
  server: () => import('../../language-server/main.ts'),
  worker: () => import('../pipeline/worker.ts'),
  analysis: () => import('../pipeline/analysis-worker.ts'),
};
