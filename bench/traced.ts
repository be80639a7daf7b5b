import type { Trace } from '../src/simulator/trace.ts';
import { type Prepared, simulate, timed } from './dsys.ts';
import { report } from './report.ts';

interface Plan {
  readonly rounds: number;
  /** More rows than the run has. */
  readonly traceEvents: number;
  /** What the speed is of. */
  readonly counted: 'steps' | 'delivered';
  /** Of the speed without a trace, what a run with one must keep. */
  readonly share: number;
}

/**
 * Reports how fast a run is with a full trace, and how fast if every row is then read: a trace makes its rows only when they are
 * read. Runs with and without take turns, so that both meet the same machine.
 */
export function reportTraced(prepared: Prepared, { rounds, traceEvents, counted, share }: Plan): void {
  const best = { without: 0, traced: 0, read: 0 };
  for (let round = 0; round < rounds; round += 1) {
    const without = timed(() => simulate(prepared, 1));
    const traced = timed(() => simulate(prepared, 1, { trace: true, limits: { traceEvents } }));
    const read = timed(() => readAll(traced.value.trace as Trace));
    const millions = traced.value[counted] / 1e6;
    best.without = Math.max(best.without, (1000 * millions) / without.ms);
    best.traced = Math.max(best.traced, (1000 * millions) / traced.ms);
    best.read = Math.max(best.read, (1000 * millions) / (traced.ms + read.ms));
  }
  const reference = { name: 'without', value: best.without };
  report({ name: '  with a full trace', value: best.traced, unit: 'M/s', reference, atLeast: share * best.without });
  report({ name: '  with a full trace, and every row read', value: best.read, unit: 'M/s', reference });
}

/** A sum over every cell, with all texts spelled out. */
function readAll({ length, truncated, time, kind, node, peer, name, link, detail, details }: Trace): number {
  if (truncated) throw new Error('the trace is not whole');
  let sum = details.length;
  for (let row = 0; row < length; row += 1) {
    sum += (time[row] as number) + (kind[row] as number) + (node[row] as number) + (peer[row] as number);
    sum += (name[row] as number) + (link[row] as number) + (detail[row] as number);
  }
  return sum;
}
