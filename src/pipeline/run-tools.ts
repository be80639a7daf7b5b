import { programs } from '../tools/programs/index.ts';
import type { RunTool } from './tool.ts';

/** Apart from `check-tools.ts`, so that a check doesn't load what only runs need. */
export const tools: readonly RunTool[] = [programs];

export function requireRunTool(): RunTool {
  const [tool] = tools;
  if (!tool) throw new Error("this build can't run programs");
  return tool;
}
