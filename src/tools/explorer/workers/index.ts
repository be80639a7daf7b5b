import type { WorkerTool } from '../../../pipeline/workers/tool.ts';
import { exploredCard } from './explored-card.ts';
import { followOrder } from './follow-order.ts';
import { stepViewOf } from './step-through.ts';

export const explorer: WorkerTool = { explore: followOrder, exploredCard, stepViewOf };
