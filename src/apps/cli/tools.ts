import { prover } from '../../tools/prover/cli/index.ts';
import type { CliTool } from './tool.ts';

export const tools: readonly CliTool[] = [prover];
