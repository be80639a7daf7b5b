import { EventKind, type Trace } from '../../execution/simulator/trace/trace.ts';

/**
 * Selects the rows of a sampled trace. It keeps the sends, deliveries, losses and duplicates of each message whose
 * number is a multiple of `every`, and all rows that are not about messages.
 */
export function sampledRows(trace: Trace, every: number): (row: number) => boolean {
  return (row) => {
    const kind = trace.kind[row];
    const ofMessage = kind === EventKind.send || kind === EventKind.deliver || kind === EventKind.lose || kind === EventKind.duplicate;
    return !ofMessage || (trace.link[row] as number) % every === 0;
  };
}
