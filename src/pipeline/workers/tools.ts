import { explorer } from '../../tools/explorer/workers/index.ts';
import type { WorkerTool } from './tool.ts';

export const tools: readonly WorkerTool[] = [explorer];

export function requireWorkerTool(): WorkerTool {
  const [tool] = tools;
  if (!tool) throw new Error("this build can't explore");
  return tool;
}
