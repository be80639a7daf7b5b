import type { RunMetrics } from '../../execution/simulator/result.ts';
import type { CampaignRecord } from './campaign-record.ts';
import { openBlock } from './campaign-store.ts';
import { seedsInOrder } from './seeds-in-order.ts';

/** Versions 1 and 2 of the file keep the metrics in `result`. */
type Details = { readonly metrics: RunMetrics } | { readonly result: { readonly metrics: RunMetrics } };

/** Whether every call succeeded in all seeds of a campaign. */
export function servesAllCalls({ parts }: CampaignRecord): boolean {
  for (const part of parts.values()) {
    for (const { block, at } of seedsInOrder(part.closed(), openBlock)) {
      const details = JSON.parse(block.outcomeAt(at).rest) as Details;
      const { operations, requests = [] } = ('result' in details ? details.result : details).metrics;
      if ([...operations, ...requests].some(({ calls, succeeded }) => succeeded < calls)) return false;
    }
  }
  return true;
}
