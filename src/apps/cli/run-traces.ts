import { lstatSync, rmSync } from 'node:fs';
import { counted } from '../../base/units.ts';
import { renderExport } from '../../output/report/exports/export.ts';
import type { ExportFormat } from '../../output/report/exports/formats.ts';
import { traceHeader } from '../../stored/trace/trace-file.ts';
import { UsageError } from '../api/exit-code.ts';
import type { RunOptions } from './options.ts';
import type { Terminal } from './terminal.ts';
import { type CutShort, isRun, maxFolderSeeds, type TracedResult, type TraceTarget, traceTarget } from './trace-target.ts';
import { refuseUnwritable, writeWhole } from './whole-file.ts';

/**
 * Writes the traces and exports of `dsys run`. A single file holds the run of the first scenario that fails, or else of
 * the first scenario. An unwritable path is reported at the start.
 */
export class RunTraces {
  private readonly target: TraceTarget | null;
  private chosen: TracedResult | null = null;

  constructor(
    private readonly terminal: Terminal,
    private readonly options: Pick<RunOptions, 'trace' | 'traceSample' | 'traceWhen' | 'export'>,
    systems: number,
  ) {
    const { trace, traceSample: sample, traceWhen: when, export: exports } = options;
    if (trace === undefined && sample > 1) throw new UsageError('--trace-sample also needs --trace FILE');
    if (trace === undefined && exports.length === 0 && when === 'failing') {
      throw new UsageError('--trace-when also needs --trace FILE or --export FORMAT=FILE');
    }
    this.target = trace === undefined ? null : traceTarget(trace, { sample, when }, systems > 1);
    for (const { path } of exports) refuseUnwritable(path);
  }

  /** Called when a scenario has finished. Resolves with whether a limit or the user cut its traces short. */
  async take(of: TracedResult): Promise<'no' | 'limit' | 'cancelled'> {
    const { result } = of;
    const { chosen } = this;
    if (isRun(result) && (this.options.traceWhen === 'always' || !result.passed)) {
      if (chosen === null || (chosen.result.passed && !result.passed)) this.chosen = of;
    }
    const { failing } = result.seeds;
    const cut = (await this.target?.take(of)) ?? null;
    if (this.target?.isFolder && failing > maxFolderSeeds && isRun(result) && !cut) {
      this.terminal.complain(`dsys: ${result.scenario} fails with ${failing} seeds; saved the traces of the first ${maxFolderSeeds}\n`);
    }
    return this.told(cut);
  }

  /** Called when all scenarios have finished. */
  async finish(): Promise<'no' | 'limit' | 'cancelled'> {
    const { target, chosen } = this;
    const stopped = this.told((await target?.finish(chosen)) ?? null);
    const missing = [
      ...(target?.written === 0 ? ['no trace was saved'] : []),
      ...(this.options.export.length > 0 && chosen === null ? ['nothing was exported'] : []),
    ];
    const why = this.options.traceWhen === 'failing' ? 'no run failed' : 'no run finished';
    if (missing.length > 0) this.terminal.complain(`dsys: ${why}, so ${missing.join(' and ')}\n`);
    for (const { format, path } of this.options.export) this.export(format, path);
    return stopped;
  }

  private export(format: ExportFormat, path: string): void {
    const { chosen } = this;
    const run = chosen?.result.shown;
    const trace = run?.trace;
    if (chosen && (!trace || trace.truncated)) {
      const rows = counted(trace?.length ?? 0, 'row');
      this.terminal.complain(`dsys: exported only the first ${rows} of the run; for more, use \`--trace FILE\` and \`dsys export\`\n`);
    }
    if (!chosen || !trace) {
      // An earlier export would pass for this run's.
      if (lstatSync(path, { throwIfNoEntry: false })?.isFile()) rmSync(path);
      return;
    }
    const header = traceHeader(chosen.result, run, trace, chosen.origin);
    writeWhole(path, renderExport(format, { header, trace, whole: true }));
  }

  private told(cut: CutShort | null): 'no' | 'limit' | 'cancelled' {
    if (!cut) return 'no';
    const { path, seed, end } = cut;
    if (end.kind === 'cancelled') {
      this.terminal.complain(`dsys: stopped while saving the trace of seed ${seed}; \`${path}\` is incomplete\n`);
      return 'cancelled';
    }
    this.terminal.complain(
      `dsys: seed ${seed} needed more than ${end.memoryMb} MB of memory, the limit for a run; \`${path}\` is incomplete\n`,
    );
    return 'limit';
  }
}
