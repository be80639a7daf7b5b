import { Digest } from '../../execution/simulator/digest.ts';
import type { RunResult, ScenarioResult } from '../../execution/simulator/result.ts';
import type { Trace } from '../../execution/simulator/trace/trace.ts';
import type { OperationAnswers } from '../../language/model/answers.ts';
import { toStoredWord } from '../fault-words.ts';
import { kindName, namesAction, nodeName } from './trace-names.ts';
import type { TraceOpening } from './trace-opening.ts';
import { listTables } from './trace-tables.ts';

/** Columns of a row, in their order in the file. */
export const traceColumns = ['time', 'kind', 'node', 'peer', 'name', 'link', 'detail'] as const;

export const traceFormat = 'dsys-trace';
export const traceVersion = 2;

/** The number of rows between two checksums. Rows are also written in chunks of this size, because single writes would be too slow. */
const chunkRows = 2_000;
/** A line of a table ends once it has this many characters. */
const tableLineLength = 100_000;

/** A longer view is left out, so that its line stays readable. */
const maxViewLength = 12_000_000;

/** Describes the code and options that produced a trace. */
export interface TraceOrigin {
  /** Version of dsys. */
  readonly tool: string;
  /** The specification's path as it was given on the command line. */
  readonly file: string;
  /** A 16-digit hexadecimal hash of the system's checked code, including its imports. */
  readonly content: string;
  /** `--set` as written: `n=7`. */
  readonly constants: readonly string[];
  /** Absent in files of earlier versions. */
  readonly operations?: readonly OperationAnswers[];
}

/** First line of a trace file. */
export interface TraceHeader extends TraceOrigin {
  readonly format: typeof traceFormat;
  readonly version: typeof traceVersion;
  readonly system: string;
  readonly scenario: string;
  readonly variant: string | null;
  /** Set if the run has another schedule than its scenario: `pct:3`. */
  readonly schedule?: string | undefined;
  readonly seed: number;
  readonly digest: string;
  /** The simulated time at which the run ended, in nanoseconds. */
  readonly end: number;
  /** The trace keeps one in every `sample` messages. */
  readonly sample: number;
  readonly nodes: readonly { readonly name: string; readonly zone: string | null }[];
  readonly columns: readonly string[];
}

export function traceHeader(
  result: ScenarioResult,
  run: Pick<RunResult, 'seed' | 'digest' | 'end'>,
  trace: Trace,
  origin: TraceOrigin,
  sample = 1,
): TraceHeader {
  return {
    format: traceFormat,
    version: traceVersion,
    ...origin,
    system: result.system,
    scenario: result.scenario,
    variant: result.variant,
    ...(result.schedule !== undefined && { schedule: result.schedule }),
    seed: run.seed,
    digest: run.digest,
    end: run.end,
    sample,
    nodes: trace.nodes.map((name, index) => ({ name, zone: trace.zones[index] || null })),
    columns: traceColumns,
  };
}

/**
 * Streams a trace file as JSON lines: a header, an array for each row, a running checksum after each chunk of rows, and
 * a trailer that marks the file as complete. Rows can be added in any number of batches, so a trace need not fit in
 * memory. Times are in nanoseconds, and unused cells are null. See docs/reference/formats.md.
 *
 * Tables are further keys of checksum lines, with a checksum of their own, so that readers which don't know them skip them.
 */
export class TraceWriter {
  /** The time from which the changes of whole values are missing, because they were too large. */
  private valuesUntil: number | undefined;
  private sample = 1;
  private tableChecksum: Digest | undefined;
  private rows = 0;
  private sinceChecksum = 0;
  private readonly checksum = new Digest();

  constructor(private readonly put: (text: string) => void) {}

  header(header: TraceHeader): void {
    this.sample = header.sample;
    this.line(JSON.stringify(header));
  }

  /** Follows the header. A checksum confirms it at once, so that readers needn't wait for the last line. */
  opening({ result, view }: TraceOpening): void {
    this.addTable('result', [result]);
    const text = view && JSON.stringify(view);
    if (text && text.length <= maxViewLength) this.putRecords('view', text);
    this.put(`${JSON.stringify({ rows: this.rows, checksum: this.checksum.toString(), tableChecksum: this.tableChecksum?.toString() })}\n`);
  }

  /** Writes the rows of a trace for which `kept` holds, and its tables. */
  add(trace: Trace, kept: (row: number) => boolean = () => true): void {
    let chunk = '';
    for (let row = 0; row < trace.length; row += 1) {
      if (!kept(row)) continue;
      const text = rowText(trace, row);
      this.checksum.addText(text);
      chunk += `${text}\n`;
      this.rows += 1;
      this.sinceChecksum += 1;
      if (this.sinceChecksum < chunkRows) continue;
      this.put(`${chunk}${this.seal()}\n`);
      chunk = '';
    }
    if (chunk !== '') this.put(chunk);
    for (const [table, records] of Object.entries(listTables(trace, this.sample))) this.addTable(table, records);
    this.valuesUntil ??= trace.annex?.values?.fullAt;
  }

  /** @param truncated whether the run had more events than were written, sampling aside */
  finish(truncated: boolean): void {
    const { rows, valuesUntil } = this;
    const checksums = { checksum: this.checksumOf(String(truncated)), tableChecksum: this.tableChecksum?.toString() };
    this.put(`${JSON.stringify({ whole: true, truncated, rows, ...checksums, valuesUntil })}\n`);
  }

  /** Ends an incomplete file with a checksum, so that all rows written so far can be read. */
  cut(): void {
    if (this.sinceChecksum > 0) this.put(`${this.seal()}\n`);
  }

  private addTable(table: string, records: Iterable<unknown>): void {
    let text = '';
    for (const record of records) {
      text += `${text && ','}${JSON.stringify(record)}`;
      if (text.length < tableLineLength) continue;
      this.putRecords(table, text);
      text = '';
    }
    if (text !== '') this.putRecords(table, text);
  }

  private putRecords(table: string, records: string): void {
    const line = `{"rows":${this.rows},"checksum":"${this.checksum}","table":"${table}","records":[${records}]}`;
    this.tableChecksum ??= new Digest();
    this.tableChecksum.addText(line);
    this.put(`${line}\n`);
  }

  private line(text: string): void {
    this.checksum.addText(text);
    this.put(`${text}\n`);
  }

  private seal(): string {
    this.sinceChecksum = 0;
    return JSON.stringify({ rows: this.rows, checksum: this.checksum.toString() });
  }

  private checksumOf(end: string): string {
    this.checksum.addText(end);
    return this.checksum.toString();
  }
}

/** A whole file, for a trace that is in memory. */
export function renderTrace(header: TraceHeader, trace: Trace, opening: TraceOpening): string[] {
  const pieces: string[] = [];
  const writer = new TraceWriter((piece) => pieces.push(piece));
  writer.header(header);
  writer.opening(opening);
  writer.add(trace);
  writer.finish(trace.truncated);
  return pieces;
}

function rowText(trace: Trace, row: number): string {
  const link = trace.link[row] as number;
  const kind = trace.kind[row] as number;
  const name = trace.names[trace.name[row] as number] ?? null;
  return JSON.stringify([
    trace.time[row],
    kindName(kind),
    nodeName(trace, trace.node[row] as number) || null,
    nodeName(trace, trace.peer[row] as number) || null,
    name !== null && namesAction(kind) ? toStoredWord(name) : name,
    link < 0 ? null : link,
    trace.details[trace.detail[row] as number] ?? null,
  ]);
}
