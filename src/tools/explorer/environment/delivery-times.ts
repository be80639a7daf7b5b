import type { AllowedFaults } from './allowed-faults.ts';
import type { Clock } from './clock.ts';
import type { Way } from './ways.ts';

/** The delivery deadlines of a message in ns: `onTime` if no node is slow, and `latest` in any case. */
export type DeliveryDeadlines = (way: Way, sentAt: number) => { readonly onTime: number; readonly latest: number };

export function deliveryDeadlines(clock: Clock | null, faults: AllowedFaults): DeliveryDeadlines {
  return (way, sentAt) => {
    const onTime = clock?.latestAfter(sentAt, faults.maxHops(way)) ?? Number.POSITIVE_INFINITY;
    return { onTime, latest: sentAt + Math.ceil((onTime - sentAt) * faults.slowdown(way)) };
  };
}
