import { externalProgram } from '#external-program';
import type { RunTool } from '../../pipeline/tool.ts';

export const programs: RunTool = {
  loadReader: async () => (await import('./read-program.ts')).readProgram,
  implement: externalProgram,
};
