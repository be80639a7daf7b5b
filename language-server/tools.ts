import { audit } from '../src/tools/audit/editor/index.ts';
import { prover } from '../src/tools/prover/editor/index.ts';
import type { EditorTool } from './tool.ts';

export const tools: readonly EditorTool[] = [audit, prover];
