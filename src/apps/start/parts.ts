// A browser evaluates this file too, so it may only import on demand.
import { tools } from './tools.ts';

/** The programs in the bundle. Each evaluates only the modules that it imports. */
export const parts: Readonly<Record<'cli' | 'server' | 'worker' | 'analysis' | 'api' | 'web', () => Promise<unknown>>> = {
  cli: async () => (await import('../cli/main.ts')).main(),
  api: async () => (await import('../api/worker.ts')).answerCall(),
  server: () => import('../../../language-server/main.ts'),
  web: () => import('../../../language-server/web.ts'),
  worker: () => import('../../pipeline/workers/worker.ts'),
  analysis: () => import('../../pipeline/workers/analysis-worker.ts'),
  ...Object.fromEntries(tools.flatMap(Object.entries)),
};

/** For `dsys/langium`, whose services are created synchronously. */
export const langiumChecker = (): unknown => require('../langium/checker.ts');
export const langiumServer = (): unknown => require('../langium/server.ts');
