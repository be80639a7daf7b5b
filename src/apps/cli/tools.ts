import { audit } from '../../tools/audit/cli/index.ts';
import { explorer } from '../../tools/explorer/cli/index.ts';
import { prover } from '../../tools/prover/cli/index.ts';
import { recorded } from '../../tools/recorded/cli/index.ts';
import type { CliTool } from './tool.ts';

export const tools: readonly CliTool[] = [audit, explorer, prover, recorded];
