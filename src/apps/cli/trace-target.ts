import { mkdirSync, readdirSync, rmdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { ScenarioResult } from '../../execution/simulator/result.ts';
import type { Trace, TraceSink } from '../../execution/simulator/trace/trace.ts';
import type { TraceEnd } from '../../pipeline/workers/trace-task.ts';
import { type TraceOrigin, TraceWriter, traceHeader } from '../../stored/trace/trace-file.ts';
import type { TraceOpening } from '../../stored/trace/trace-opening.ts';
import { sampledRows } from '../../stored/trace/trace-sample.ts';
import { OutFile, outFailure } from './out-file.ts';

export interface TraceChoice {
  /** With `failing`, nothing is written for scenarios that pass. */
  readonly when: 'always' | 'failing';
  /** The trace keeps one in every `sample` messages. */
  readonly sample: number;
}

/** Repeats a run of a scenario and streams its complete trace. */
export type RunAgain = (variant: string | null, seed: number, sink: TraceSink) => Promise<TraceEnd>;

/** A scenario's result, with everything needed to write the traces of its runs. */
export interface TracedResult {
  readonly result: ScenarioResult;
  readonly origin: TraceOrigin;
  readonly again: RunAgain;
  /** Null if the run can't be repeated. */
  readonly describe: (run: { readonly seed: number; readonly digest: string }) => Promise<DescribedRun | null>;
}

export interface DescribedRun {
  readonly trace: Trace | null;
  readonly opening: TraceOpening | undefined;
}

/** Where `--trace` writes. */
export interface TraceTarget {
  readonly isFolder: boolean;
  /** Called when a scenario has finished. Resolves with the reason if a trace was cut short, and otherwise with null. */
  take(of: TracedResult): Promise<CutShort | null>;
  /** Called when all scenarios have finished. `chosen` is the result to write if there is only one file. */
  finish(chosen: TracedResult | null): Promise<CutShort | null>;
  /** The number of files that have been written. */
  readonly written: number;
}

/** A file that holds only the beginning of a trace, and the reason. */
export interface CutShort {
  readonly path: string;
  readonly seed: number;
  readonly end: Exclude<TraceEnd, { kind: 'whole' }>;
}

/** Whether the result has a shown run and was not canceled. */
export function isRun({ shown, stopped }: ScenarioResult): boolean {
  return shown !== null && stopped !== 'cancelled';
}

/** The maximum number of failing seeds per scenario and variant whose traces are saved in a folder. */
export const maxFolderSeeds = 20;

export function traceTarget(path: string, choice: TraceChoice, namesSystems: boolean): TraceTarget {
  return /[/\\]$/.test(path) || isFolder(path) ? new TraceFolder(path, choice, namesSystems) : new TraceFile(path, choice);
}

/** Writes one run to a single file. The file is opened before the run, so that an unwritable path is reported immediately. */
class TraceFile implements TraceTarget {
  readonly isFolder = false;
  written = 0;
  private readonly file: OutFile;

  constructor(
    path: string,
    private readonly choice: TraceChoice,
  ) {
    this.file = new OutFile(path, 'the trace to ');
  }

  take(): Promise<null> {
    return Promise.resolve(null);
  }

  async finish(chosen: TracedResult | null): Promise<CutShort | null> {
    const run = chosen?.result.shown;
    if (!chosen || !run) {
      this.file.discard();
      return null;
    }
    const cut = await writeRun(this.file, chosen, run, this.choice.sample);
    this.written = this.file.isGone ? 0 : 1;
    return cut;
  }
}

/** Writes a file for each failing seed to a folder or, if no seed fails, one for the shown run. */
class TraceFolder implements TraceTarget {
  readonly isFolder = true;
  written = 0;
  private readonly isNew: boolean;

  constructor(
    private readonly path: string,
    private readonly choice: TraceChoice,
    /** Whether file names include the system, because scenarios of several systems are run. */
    private readonly namesSystems: boolean,
  ) {
    try {
      this.isNew = mkdirSync(path, { recursive: true }) !== undefined;
    } catch (error) {
      throw outFailure(path, 'traces to ', error);
    }
  }

  async take(of: TracedResult): Promise<CutShort | null> {
    const { result } = of;
    const { shown } = result;
    const failing = result.runs.filter(({ fails }) => fails).slice(0, maxFolderSeeds);
    if (!isRun(result)) return null;
    const asShown = shown && (this.choice.when === 'always' || !result.passed) ? [shown] : [];
    for (const run of failing.length > 0 ? failing : asShown) {
      const file = new OutFile(join(this.path, this.nameOf(result, run.seed)), 'the trace to ');
      const cut = await writeRun(file, of, run, this.choice.sample);
      if (!file.isGone) this.written += 1;
      if (cut) return cut;
    }
    return null;
  }

  finish(): Promise<null> {
    if (this.isNew && readdirSync(this.path).length === 0) rmdirSync(this.path);
    return Promise.resolve(null);
  }

  private nameOf({ system, scenario, variant }: ScenarioResult, seed: number): string {
    const parts = [...(this.namesSystems ? [system] : []), scenario, ...(variant === null ? [] : [variant]), `seed${seed}`];
    return `${parts.map((part) => part.replaceAll(/\s/g, '').replaceAll(/[^\p{L}\p{N}_=.+-]/gu, '_')).join('-')}.trace`;
  }
}

/** Writes a run to a file and closes it. The file is deleted if nothing was written. */
async function writeRun(
  file: OutFile,
  { result, origin, again, describe }: TracedResult,
  run: { readonly seed: number; readonly digest: string; readonly end: number },
  sample: number,
): Promise<CutShort | null> {
  const writer = new TraceWriter((text) => file.write(text));
  const described = await describe(run);
  let isBegun = false;
  const add = (part: Trace): void => {
    if (!isBegun) writer.header(traceHeader(result, run, part, origin, sample));
    if (!isBegun && described?.opening) writer.opening(described.opening);
    isBegun = true;
    writer.add(part, sample === 1 ? undefined : sampledRows(part, sample));
  };
  const kept = described?.trace ?? (result.shown?.seed === run.seed ? result.shown.trace : null);
  let end: TraceEnd = { kind: 'whole', digest: run.digest };
  if (kept && !kept.truncated && kept.annex?.values?.fullAt === undefined) add(kept);
  else {
    // The complete trace is not in memory, so the run is repeated and streamed to the file.
    end = await again(result.variant, run.seed, add);
    if (kept && !isBegun) add(kept);
  }
  if (end.kind === 'whole') writer.finish(false);
  else if (isBegun) writer.cut();
  if (isBegun) file.close();
  else file.discard();
  return end.kind === 'whole' ? null : { path: file.path, seed: run.seed, end };
}

function isFolder(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isDirectory() ?? false;
}
