import type { ToolThreads } from '../../../apps/start/tool.ts';

export const prover: ToolThreads = { prover: () => import('./prover-worker.ts') };
