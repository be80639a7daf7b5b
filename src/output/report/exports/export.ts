import type { Trace } from '../../../execution/simulator/trace/trace.ts';
import type { TraceFile } from '../../../stored/trace/trace-reader.ts';
import { renderChromeTrace } from './chrome-trace.ts';
import { renderEdn } from './edn.ts';
import type { ExportFormat } from './formats.ts';
import { renderMermaid } from './mermaid.ts';
import { renderSeriesCsv, renderSummaryCsv } from './metrics-csv.ts';
import { renderOtlp } from './otlp.ts';
import { addRequestRows } from './request-rows.ts';
import { renderShiviz } from './shiviz.ts';

/** The default event limit for formats whose viewers draw every event. */
export const maxDrawnEvents: Readonly<Partial<Record<ExportFormat, number>>> = { mermaid: 200, shiviz: 20_000 };

/** Selects the part of a trace to export. */
export interface ExportWindow {
  /** The time range in nanoseconds, including both ends. */
  readonly from: number;
  readonly to: number;
  /** Keeps only events at or between these nodes, and system-wide events. Null selects all nodes. */
  readonly nodes: ReadonlySet<number> | null;
  /** The maximum number of events to draw, or null for the format's default. */
  readonly limit: number | null;
}

export const everything: ExportWindow = { from: 0, to: Number.POSITIVE_INFINITY, nodes: null, limit: null };

/** Streams a trace in another tool's format. */
export function renderExport(format: ExportFormat, file: TraceFile, window: ExportWindow = everything): Iterable<string> {
  const shown = { ...file, trace: selected(addRequestRows(file.trace), window) };
  const limit = window.limit ?? maxDrawnEvents[format] ?? Number.POSITIVE_INFINITY;
  switch (format) {
    case 'chrome':
      return renderChromeTrace(shown);
    case 'shiviz':
      return renderShiviz(shown, limit);
    case 'otlp':
      return renderOtlp(shown);
    case 'mermaid':
      return renderMermaid(shown, limit);
    case 'csv':
      return renderSeriesCsv(shown);
    case 'csv-summary':
      return renderSummaryCsv(shown);
    case 'edn':
      return renderEdn(shown);
  }
}

/** The rows that lie in the window. */
function selected(trace: Trace, { from, to, nodes }: ExportWindow): Trace {
  if (from <= 0 && to === Number.POSITIVE_INFINITY && nodes === null) return trace;
  const inside = (node: number): boolean => node < 0 || nodes === null || nodes.has(node);
  const kept = (_: unknown, row: number): boolean => {
    const time = trace.time[row] as number;
    return time >= from && time <= to && inside(trace.node[row] as number) && inside(trace.peer[row] as number);
  };
  const time = trace.time.filter(kept);
  return {
    ...trace,
    length: time.length,
    time,
    kind: trace.kind.filter(kept),
    node: trace.node.filter(kept),
    peer: trace.peer.filter(kept),
    name: trace.name.filter(kept),
    link: trace.link.filter(kept),
    detail: trace.detail.filter(kept),
  };
}
