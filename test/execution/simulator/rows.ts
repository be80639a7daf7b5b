import type { Trace } from '../../../src/execution/simulator/trace/trace.ts';

/** Each row in words, whatever the numbers of its texts. */
export function rowsOf(trace: Trace): string[] {
  return Array.from({ length: trace.length }, (_, row) =>
    [
      ...[trace.time[row], trace.kind[row], trace.node[row], trace.peer[row], trace.link[row]],
      ...[trace.names[trace.name[row] as number], trace.details[trace.detail[row] as number]],
    ].join(' '),
  );
}
