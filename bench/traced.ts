import type { RunResult } from '../src/execution/simulator/result.ts';
import type { Trace } from '../src/execution/simulator/trace/trace.ts';
import { type Prepared, simulate } from './dsys.ts';
import { inTurns } from './in-turns.ts';
import { report } from './report.ts';

const rounds = 21;

interface Plan {
  /** More rows than the run has. */
  readonly traceEvents: number;
  /** What the speed is of. */
  readonly counted: 'steps' | 'delivered';
  /** Of the speed without a trace, what a run with one must keep. */
  readonly share: number;
}

/** Reports how fast a run is with a full trace. A trace makes its rows only when they are read, so reading them is timed too. */
export function reportTraced(prepared: Prepared, { traceEvents, counted, share }: Plan): void {
  const options = { trace: true, limits: { traceEvents } };
  const without = (): number => simulate(prepared, 1)[counted];
  const { value, reference } = inTurns(rounds, () => readAll(simulate(prepared, 1, options))[counted], without);
  const name = '  with a full trace, and every row read';
  report({ name, value, unit: 'M/s', reference: { name: 'without', value: reference }, minRatio: share });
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
