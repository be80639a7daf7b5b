import { counted } from '../../../base/units.ts';
import { type ExportWindow, maxDrawnEvents, renderExport } from '../../../output/report/exports/export.ts';
import type { ExportFormat } from '../../../output/report/exports/formats.ts';
import { joined } from '../../../output/report/exports/joined.ts';
import { type TraceFile, TraceReader } from '../../../stored/trace/trace-reader.ts';
import { suggestion } from '../../api/checker.ts';
import { UsageError } from '../../api/exit-code.ts';
import type { ExportOptions } from '../options.ts';
import { readTraceFile } from '../read-trace.ts';
import type { Terminal } from '../terminal.ts';
import { writeWhole } from '../whole-file.ts';

/** `dsys export FORMAT TRACE`: a trace file in another tool's format. */
export function exportTrace(terminal: Terminal, format: ExportFormat, path: string, options: ExportOptions): void {
  if (options.change !== undefined) throw new UsageError('--change works only with checklist');
  if (options.limit !== undefined && maxDrawnEvents[format] === undefined) {
    throw new UsageError(`--limit works only with ${Object.keys(maxDrawnEvents).join(' and ')}; ${format} always has all events`);
  }
  const file = readTrace(path);
  if (!file.whole) {
    terminal.complain(`dsys: \`${path}\` is incomplete; exported the ${counted(file.trace.length, 'row')} that are intact\n`);
  } else if (file.trace.truncated) {
    terminal.complain(`dsys: the trace holds only part of the run; exported its first ${counted(file.trace.length, 'row')}\n`);
  }
  if (file.header.sample > 1) {
    terminal.complain(`dsys: the trace holds only one message in ${file.header.sample}, and so does the export\n`);
  }
  writeExport(terminal, renderExport(format, file, windowOf(file, path, options)), options.out);
}

export function writeExport(terminal: Terminal, pieces: Iterable<string>, out: string | undefined): void {
  if (out === undefined) for (const text of joined(pieces)) terminal.print(text);
  else writeWhole(out, pieces);
}

function windowOf({ header, trace }: TraceFile, path: string, { from = 0, to, nodes, limit }: ExportOptions): ExportWindow {
  if (from > header.end) throw new UsageError(`--from is after the end of the run, ${header.end / 1e9} s`);
  if (to !== undefined && to < from) throw new UsageError('--to is before --from');
  const chosen = nodes?.map((name) => {
    const index = trace.nodes.indexOf(name);
    if (index < 0) throw new UsageError(`\`${path}\` has no node \`${name}\`${suggestion(name, trace.nodes)}`);
    return index;
  });
  return { from, to: to ?? Number.POSITIVE_INFINITY, nodes: chosen ? new Set(chosen) : null, limit: limit ?? null };
}

function readTrace(path: string): TraceFile {
  const reader = new TraceReader();
  const decoder = new TextDecoder('utf-8', { ignoreBOM: true });
  const push = (bytes: Uint8Array): boolean => {
    reader.push(decoder.decode(bytes, { stream: true }));
    return true;
  };
  return readTraceFile(path, { push, finish: () => reader.finish() });
}
