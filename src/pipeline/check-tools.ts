import { explorer } from '../tools/explorer/check/index.ts';
import type { CheckTool } from './tool.ts';

export const tools: readonly CheckTool[] = [explorer];
