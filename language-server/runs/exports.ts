import type { ExportFormatInfo, ExportParams, ExportResult } from '../../src/output/editor-api/messages.ts';
import { toOpening } from '../../src/output/editor-api/stored-run.ts';
import type { RunView } from '../../src/output/editor-api/view-model.ts';
import { renderExport } from '../../src/output/report/exports/export.ts';
import { exportFormats, exportTitles } from '../../src/output/report/exports/formats.ts';
import { joined } from '../../src/output/report/exports/joined.ts';
import { renderTrace } from '../../src/stored/trace/trace-file.ts';
import type { TraceFile } from '../../src/stored/trace/trace-reader.ts';

const asTrace: ExportFormatInfo = { format: 'trace', title: 'dsys trace', opensIn: 'this panel, without the source', ending: 'trace' };

/** Exports the displayed run as a trace, or in the formats of other tools. The panel gets only what it draws, so this keeps the rest. */
export class RunExporter {
  private kept: TraceFile | null = null;
  private view: RunView | undefined;
  private pieces: Iterator<string> | null = null;
  private next: string | null = null;

  constructor(readonly toolVersion: string) {}

  /** Replaces the previous run. Pass null if the new run has no trace. */
  keep(run: TraceFile | null, view: RunView): void {
    this.view = view;
    this.kept = run;
    this.pieces = null;
  }

  formats(): ExportFormatInfo[] {
    return [asTrace, ...exportFormats.map((format) => ({ format, ...exportTitles[format] }))];
  }

  /** The next chunk of an export. Returns null if the run has been replaced or no export is in progress. */
  piece({ digest, format, begin }: ExportParams): ExportResult | null {
    const { kept, view } = this;
    const known = exportFormats.find((name) => name === format);
    if (!kept || !view || !(known || format === asTrace.format) || kept.header.digest !== digest) return null;
    if (begin) {
      this.pieces = joined(known ? renderExport(known, kept) : renderTrace(kept.header, kept.trace, toOpening(view)))[Symbol.iterator]();
      this.next = this.draw();
    }
    if (!this.pieces) return null;
    const text = this.next ?? '';
    this.next = this.draw();
    const more = this.next !== null;
    if (!more) this.pieces = null;
    return { text, more, truncated: kept.trace.truncated };
  }

  private draw(): string | null {
    const { value, done } = this.pieces?.next() ?? { value: null, done: true };
    return done ? null : (value as string);
  }
}
