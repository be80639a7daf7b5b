// Keeps what the light views of runs leave out, and the code that ran, so that later edits don't change their details.

import type { CancellationToken } from 'vscode-languageserver';
import type { Trace } from '../../src/execution/simulator/trace/trace.ts';
import type { RunDetailsParams } from '../../src/output/editor-api/messages.ts';
import type { RunDetails } from '../../src/output/editor-api/run-details.ts';
import type { Recording } from '../../src/pipeline/workers/record-task.ts';
import { refuse } from '../host/refuse.ts';
import { cancelled } from '../services/answer.ts';

export interface LightRun {
  /** It lacks the whole values and the lines that ran. */
  readonly trace: Trace;
  /** Runs the seed again, to record everything. */
  readonly record: (signal: AbortSignal) => Promise<Recording>;
  readonly toDetails: (trace: Trace) => RunDetails;
  /** Lets exports and the debugger use the complete run. */
  readonly complete: (trace: Trace, details: RunDetails) => void;
}

/** The panel shows one run, but others may have ended since, such as the tries of a replay that was stopped. */
const maxKept = 3;

const failures: Readonly<Record<'memory' | 'differs', string>> = {
  memory: 'recording the run needs too much memory',
  differs: 'the same seed has given another run, so a program is not deterministic',
};

export class LightRuns {
  private readonly kept = new Map<string, LightRun>();
  private count = 0;

  /** Returns its key. The digest keeps a restarted server from mistaking another run for it. */
  keep(digest: string, run: LightRun): string {
    const key = `${digest} ${++this.count}`;
    this.kept.set(key, run);
    if (this.kept.size > maxKept) this.kept.delete(this.kept.keys().next().value as string);
    return key;
  }

  async load({ key, level }: RunDetailsParams, token: CancellationToken): Promise<RunDetails> {
    const run = this.kept.get(key);
    if (!run) throw refuse('the language server no longer has this run; simulate it again');
    if (level === 'tables') return run.toDetails(run.trace);
    const abort = new AbortController();
    token.onCancellationRequested(() => abort.abort());
    const trace = await run.record(abort.signal);
    if (trace === 'cancelled') throw cancelled;
    if (typeof trace === 'string') throw refuse(failures[trace]);
    const details = run.toDetails(trace);
    run.complete(trace, details);
    return details;
  }
}
