import { prover } from '../src/tools/prover/editor/index.ts';
import type { EditorTool } from './tool.ts';

export const tools: readonly EditorTool[] = [prover];
