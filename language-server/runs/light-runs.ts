// Keeps what the light views of runs leave out, and the code that ran, so that later edits don't change their details.

import type { CancellationToken } from 'vscode-languageserver';
import type { RunResult, ScenarioResult } from '../../src/execution/simulator/result.ts';
import type { System } from '../../src/language/model/system.ts';
import type { RunDetailsParams } from '../../src/output/editor-api/messages.ts';
import type { RunDetails } from '../../src/output/editor-api/run-details.ts';
import { type PlaceOf, toRunDetails } from '../../src/output/editor-api/to-view-model.ts';
import type { Recording } from '../../src/pipeline/workers/record-task.ts';
import type { RecordChoice } from '../../src/pipeline/workers/worker-messages.ts';
import { refuse } from '../host/refuse.ts';
import { cancelled } from '../services/answer.ts';

export interface LightRun {
  readonly system: System;
  /** Its trace lacks the whole values and the lines that ran. */
  readonly result: ScenarioResult;
  readonly place: PlaceOf;
  /** Runs a seed again, to record everything. */
  readonly record: (choice: RecordChoice, signal: AbortSignal) => Promise<Recording>;
  /** Lets exports and the debugger use the complete run. */
  readonly complete: (result: ScenarioResult, details: RunDetails) => void;
}

/** The panel shows one run, but others may have ended since, such as the tries of a replay that was stopped. */
const maxKept = 3;

const failures: Readonly<Record<'memory' | 'differs', string>> = {
  memory: 'recording the run needs too much memory',
  differs: 'the same seed has given another run, so a program is not deterministic',
};

export class LightRuns {
  private readonly kept = new Map<string, LightRun & { readonly shown: RunResult }>();
  private count = 0;

  /** Returns its key, or undefined if it has no trace to defer. The digest keeps a restarted server from taking another run for it. */
  keep(run: LightRun): string | undefined {
    const { shown } = run.result;
    if (!shown?.trace) return undefined;
    const key = `${shown.digest} ${++this.count}`;
    this.kept.set(key, { ...run, shown });
    if (this.kept.size > maxKept) this.kept.delete(this.kept.keys().next().value as string);
    return key;
  }

  async load({ key, level }: RunDetailsParams, token: CancellationToken): Promise<RunDetails> {
    const run = this.kept.get(key);
    if (!run) throw refuse('the language server no longer has this run; simulate it again');
    const { system, result, place, shown } = run;
    if (level === 'tables') return toRunDetails(system, result, place);
    const abort = new AbortController();
    token.onCancellationRequested(() => abort.abort());
    const { seed, digest, isPartial = false } = shown;
    const trace = await run.record({ variant: result.variant, seed, digest, isPartial }, abort.signal);
    if (trace === 'cancelled') throw cancelled;
    if (typeof trace === 'string') throw refuse(failures[trace]);
    const traced = { ...result, shown: { ...shown, trace } };
    const details = toRunDetails(system, traced, place);
    run.complete(traced, details);
    return details;
  }
}
