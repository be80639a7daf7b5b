import { getOrInsert } from '../../base/get-or-insert.ts';
import { Digest } from '../../execution/simulator/digest.ts';
import { type RequestSource, requestOutcomes, type TraceAnnex } from '../../execution/simulator/trace/annex.ts';
import { AnnexBuilder } from '../../execution/simulator/trace/annex-builder.ts';
import type { Trace } from '../../execution/simulator/trace/trace.ts';
import { fromStoredWord } from '../fault-words.ts';
import { AnnexReader } from './annex-reader.ts';
import { RequestTableBuilder } from './request-table-builder.ts';
import { type TraceHeader, traceColumns, traceFormat, traceVersion } from './trace-file.ts';
import { kindNumber, namesAction } from './trace-names.ts';
import { isStoredResult, type TraceOpening } from './trace-opening.ts';

/** Explains why a file can't be read as a trace. The message follows the file's name in a sentence. */
export class TraceFileError extends Error {}

/** A trace as read from a file. */
export interface TraceFile {
  readonly header: TraceHeader;
  readonly trace: Trace;
  /** False if the file is truncated. `trace` then holds only the rows that a checksum confirmed. */
  readonly whole: boolean;
  /** Absent in files of earlier versions. */
  readonly opening?: TraceOpening | undefined;
}

/** The maximum number of rows to hold in memory. Each takes about 100 bytes, plus its texts. */
export const maxTraceRows = 5_000_000;
/** The maximum length of a line in UTF-16 units. Rows are short, but the header lists every node. */
const maxLineLength = 16_000_000;

type Row = readonly [number, number, number, number, number, number, number];

/** Parses a trace file incrementally. It allocates memory only for data that it has read, never for sizes that the file claims. */
export class TraceReader {
  private rest = '';
  private header: TraceHeader | null = null;
  private ended: { readonly truncated: boolean; readonly valuesUntil: number | undefined } | null = null;
  private readonly checksum = new Digest();
  private readonly nodes = new Map<string, number>();
  private readonly names = new Texts();
  private readonly details = new Texts();
  private readonly rows: Row[] = [];
  private tableChecksum: Digest | undefined;
  private readonly requests = new RequestTableBuilder();
  private readonly sources: RequestSource[] = [];
  private readonly sourceIndices = new Map<string, number>();
  /** Rows that a checksum has confirmed. */
  private confirmed = 0;
  private unconfirmedOpening: TraceOpening | undefined;
  private opening: TraceOpening | undefined;
  private readonly annex: AnnexReader | undefined;

  /** Exports need no other table than the requests, so without `readsAnnex` the others are only checked. */
  constructor({ readsAnnex = false }: { readonly readsAnnex?: boolean } = {}) {
    const nodeOf = (name: unknown): number => this.nodeOf(name);
    this.annex = readsAnnex ? new AnnexReader(nodeOf, () => this.changed()) : undefined;
  }

  get confirmedRows(): number {
    return this.confirmed;
  }

  /** Whether a checksum has confirmed anything. */
  get hasIntactPart(): boolean {
    return this.confirmed > 0 || this.opening !== undefined || this.ended !== null;
  }

  /** What checksums have confirmed so far. It can also be read after an error. */
  intactPart(): TraceFile {
    const { header, opening } = this;
    if (!header) throw this.noTrace();
    return { header, trace: this.columns(header), whole: this.ended !== null, opening };
  }

  /** Parses the next chunk of the file. Throws `TraceFileError`. */
  push(text: string): void {
    const lines = (this.rest + text).split(/\r?\n/);
    this.rest = lines.pop() ?? '';
    // A power failure can leave any number of zeros at the end. One is kept, so that a line with zeros in it stays invalid.
    const zero = this.rest.indexOf('\0');
    if (zero >= 0 && !this.header && lines.length === 0) throw this.noTrace();
    if (zero >= 0 && !/[^\0]/.test(this.rest.slice(zero))) this.rest = this.rest.slice(0, zero + 1);
    if (this.rest.length > maxLineLength) throw this.noTrace();
    for (const line of lines) this.line(line);
  }

  /** Returns the parsed trace. Throws `TraceFileError` if the header is incomplete or there is data after the trailer. */
  finish(): TraceFile {
    if (!this.header && this.rest === '') throw new TraceFileError('is empty');
    if (this.ended && this.rest !== '' && this.rest !== '\0') throw new TraceFileError(pastEnd);
    return this.intactPart();
  }

  private line(line: string): void {
    if (this.ended) throw new TraceFileError(pastEnd);
    const value = parsed(line);
    if (!this.header) {
      this.header = this.readHeader(value);
      for (const [index, { name }] of this.header.nodes.entries()) this.nodes.set(name, index);
      this.checksum.addText(line);
    } else if (Array.isArray(value)) {
      if (this.rows.length >= maxTraceRows) {
        throw new TraceFileError(`has more than ${maxTraceRows} rows; save fewer with --trace-sample`);
      }
      this.rows.push(this.readRow(value));
      this.checksum.addText(line);
    } else this.readSeal(value, line);
  }

  private readHeader(value: unknown): TraceHeader {
    const header = value as Partial<TraceHeader> | null;
    if (typeof header !== 'object' || header === null || header.format !== traceFormat) throw this.noTrace();
    if (header.version !== traceVersion) {
      throw new TraceFileError(`has version ${JSON.stringify(header.version)} of the format; this dsys reads only version ${traceVersion}`);
    }
    const texts = [header.tool, header.file, header.content, header.system, header.scenario, header.digest];
    const numbers = [header.seed, header.end, header.sample];
    const sound =
      texts.every((text) => typeof text === 'string') &&
      numbers.every((number) => Number.isSafeInteger(number)) &&
      (header.variant === null || typeof header.variant === 'string') &&
      typeof (header.schedule ?? '') === 'string' &&
      Array.isArray(header.constants) &&
      Array.isArray(header.nodes) &&
      header.nodes.every((node: unknown) => {
        const { name, zone } = (node ?? {}) as { name?: unknown; zone?: unknown };
        return typeof name === 'string' && (zone === null || typeof zone === 'string');
      }) &&
      Array.isArray(header.operations ?? []) &&
      (header.operations ?? []).every((operation) => typeof operation?.name === 'string') &&
      /^[0-9a-f]{16}$/.test(header.digest ?? '') &&
      JSON.stringify(header.columns) === JSON.stringify(traceColumns);
    if (!sound) throw this.changed();
    return header as TraceHeader;
  }

  private readRow(cells: readonly unknown[]): Row {
    const [time, kind, node, peer, name, link, detail] = cells;
    const known = typeof kind === 'string' ? kindNumber(kind) : undefined;
    const last = this.rows.at(-1)?.[0] ?? 0;
    if (cells.length !== traceColumns.length || known === undefined || !Number.isFinite(time) || (time as number) < last)
      throw this.changed();
    if (link !== null && !(Number.isInteger(link) && (link as number) >= 0 && (link as number) < 2 ** 31)) throw this.changed();
    if (![name, detail].every((text) => text === null || typeof text === 'string')) throw this.changed();
    return [
      time as number,
      known,
      this.nodeOf(node),
      this.nodeOf(peer),
      this.names.indexOf(typeof name === 'string' && namesAction(known) ? fromStoredWord(name) : (name as string | null)),
      (link as number | null) ?? -1,
      this.details.indexOf(detail as string | null),
    ];
  }

  private nodeOf(name: unknown): number {
    if (name === null) return -1;
    const index = this.nodes.get(name as string);
    if (index === undefined) throw this.changed();
    return index;
  }

  private readSeal(value: unknown, line: string): void {
    const seal = value as Readonly<Record<string, unknown>> | null;
    if (typeof seal !== 'object' || seal === null || seal.rows !== this.rows.length) throw this.changed();
    if (Array.isArray(seal.records)) this.readTable(seal.table, seal.records, line);
    const confirmsTables = seal.whole === true || seal.tableChecksum !== undefined;
    if (confirmsTables && seal.tableChecksum !== this.tableChecksum?.toString()) throw this.changed();
    if (seal.whole === true) this.checksum.addText(String(seal.truncated === true));
    if (seal.checksum !== this.checksum.toString()) throw this.changed();
    this.confirmed = this.rows.length;
    if (confirmsTables) this.opening = this.unconfirmedOpening;
    if (seal.whole !== true) return;
    this.ended = { truncated: seal.truncated === true, valuesUntil: typeof seal.valuesUntil === 'number' ? seal.valuesUntil : undefined };
  }

  private readTable(table: unknown, records: readonly unknown[], line: string): void {
    this.tableChecksum ??= new Digest();
    this.tableChecksum.addText(line);
    for (const record of records) {
      if (table === 'requests') this.readRequest(record);
      else if (table === 'result' || table === 'view') this.unconfirmedOpening = this.readOpening(table, record);
      else this.annex?.read(table, record);
    }
  }

  private readOpening(table: 'result' | 'view', record: unknown): TraceOpening {
    if (table === 'result' && isStoredResult(record)) return { result: record };
    if (table === 'result' || !this.unconfirmedOpening || typeof record !== 'object' || record === null) throw this.changed();
    return { ...this.unconfirmedOpening, view: record };
  }

  private readRequest(record: unknown): void {
    if (!Array.isArray(record) || this.requests.length >= maxTraceRows) throw this.changed();
    const [start, end, client, workload, service, outcome] = record;
    const hasTimes = Number.isFinite(start) && Number.isFinite(end) && start >= 0 && start <= end;
    const hasNames = typeof workload === 'string' && typeof service === 'string';
    if (!hasTimes || !hasNames || !requestOutcomes.includes(outcome)) throw this.changed();
    const source = getOrInsert(this.sourceIndices, `${workload} ${service}`, () => this.sources.push({ workload, service }) - 1);
    this.requests.add(source, this.nodeOf(client), start, end, outcome);
  }

  /** Only the last line confirms the tables. */
  private finishAnnex(): TraceAnnex | undefined {
    const requests = this.ended && this.requests.finish(this.sources);
    if (this.ended && this.annex) return { ...this.annex.finish(this.ended.valuesUntil), requests: requests ?? undefined };
    return requests ? { ...new AnnexBuilder().finish(), requests } : undefined;
  }

  private noTrace(): TraceFileError {
    return new TraceFileError("isn't a trace; to save one, use `dsys run FILE SCENARIO --trace TRACE`");
  }

  private changed(): TraceFileError {
    return new TraceFileError(`was edited or damaged after row ${this.confirmed}; save it again with \`dsys run … --trace\``);
  }

  private columns(header: TraceHeader): Trace {
    const rows = this.rows.slice(0, this.confirmed);
    const column = (at: number): Int32Array => Int32Array.from(rows, (row) => row[at] as number);
    return {
      version: 1,
      nodes: header.nodes.map(({ name }) => name),
      zones: header.nodes.map(({ zone }) => zone ?? ''),
      length: rows.length,
      truncated: this.ended?.truncated ?? true,
      time: Float64Array.from(rows, (row) => row[0]),
      kind: Uint8Array.from(rows, (row) => row[1]),
      node: column(2),
      peer: column(3),
      name: column(4),
      link: column(5),
      detail: column(6),
      names: [...this.names.texts],
      details: this.details.texts,
      annex: this.finishAnnex(),
    };
  }
}

const pastEnd = 'was edited: it has more lines after its end';

function parsed(line: string): unknown {
  try {
    return JSON.parse(line);
  } catch {
    return undefined;
  }
}

/** Interns strings as indices. */
class Texts {
  readonly texts: string[] = [];
  private readonly indices = new Map<string, number>();

  indexOf(text: string | null): number {
    if (text === null) return -1;
    return getOrInsert(this.indices, text, () => this.texts.push(text) - 1);
  }
}
