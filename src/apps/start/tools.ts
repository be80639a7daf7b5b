import { prover } from '../../tools/prover/workers/index.ts';
import type { ToolThreads } from './tool.ts';

export const tools: readonly ToolThreads[] = [prover];
