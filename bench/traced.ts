import type { RunResult } from '../src/simulator/result.ts';
import type { Trace } from '../src/simulator/trace.ts';
import { type Prepared, simulate, timed } from './dsys.ts';
import { report } from './report.ts';

/** The engine takes about five rounds to compile what a trace adds to a run. */
const rounds = 15;

interface Plan {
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
export function reportTraced(prepared: Prepared, { traceEvents, counted, share }: Plan): void {
  const options = { trace: true, limits: { traceEvents } };
  const speedOf = (run: () => RunResult): number => {
    const { value, ms } = timed(run);
    return value[counted] / ms / 1000;
  };
  const best = { without: 0, traced: 0, read: 0 };
  for (let round = 0; round < rounds; round += 1) {
    best.without = Math.max(
      best.without,
      speedOf(() => simulate(prepared, 1)),
    );
    best.traced = Math.max(
      best.traced,
      speedOf(() => simulate(prepared, 1, options)),
    );
  }
  // Afterwards, so that collecting the rows as garbage isn't counted against runs that make none.
  for (let round = 0; round < rounds; round += 1)
    best.read = Math.max(
      best.read,
      speedOf(() => readAll(simulate(prepared, 1, options))),
    );
  const reference = { name: 'without', value: best.without };
  report({ name: '  with a full trace', value: best.traced, unit: 'M/s', reference, atLeast: share * best.without });
  report({ name: '  with a full trace, and every row read', value: best.read, unit: 'M/s', reference });
}

/** Reads every cell of a run's trace, with all texts spelled out. */
function readAll(run: RunResult): RunResult {
  const { length, truncated, time, kind, node, peer, name, link, detail, details } = run.trace as Trace;
  if (truncated) throw new Error('the trace is not whole');
  let sum = details.length;
  for (let row = 0; row < length; row += 1) {
    sum += (time[row] as number) + (kind[row] as number) + (node[row] as number) + (peer[row] as number);
    sum += (name[row] as number) + (link[row] as number) + (detail[row] as number);
  }
  if (Number.isNaN(sum)) throw new Error('a column is too short');
  return run;
}
