import type { IntColumn, Trace } from './trace.ts';

const columnNames = ['time', 'kind', 'node', 'peer', 'name', 'link', 'detail'] as const;
export type Columns = Pick<Trace, (typeof columnNames)[number]>;

/** How many there are of what the rows refer to by number. */
export interface Counts {
  nodes: number;
  names: number;
  details: number;
}

/** Room for some rows of a trace. Columns are as narrow as their numbers allow: fresh memory is much of what a trace costs. */
export class TraceBlock implements Columns {
  readonly time: Float64Array;
  readonly kind: Uint8Array;
  readonly node: IntColumn;
  readonly peer: IntColumn;
  name: IntColumn;
  readonly link: Int32Array;
  detail: IntColumn;
  /** Rows that are written. */
  filled = 0;

  constructor(
    readonly rows: number,
    { nodes, names, details }: Counts,
  ) {
    this.time = new Float64Array(rows);
    this.kind = new Uint8Array(rows);
    this.node = columnFor(nodes, rows);
    this.peer = columnFor(nodes, rows);
    this.name = columnFor(names, rows);
    this.link = new Int32Array(rows);
    this.detail = columnFor(Math.max(details, fewestDetails), rows);
  }

  /** Makes a column wide enough for the numbers below `count`. */
  widen(name: 'name' | 'detail', count: number): void {
    const column = this[name];
    if (count <= 2 ** (8 * column.BYTES_PER_ELEMENT - 1)) return;
    this[name] = columnFor(count, this.rows);
    this[name].set(column.subarray(0, this.filled));
  }

  /** Adds the rows of another block. */
  append(other: TraceBlock): void {
    const written = other.written();
    for (const name of columnNames) this[name].set(written[name], this.filled);
    this.filled += other.filled;
  }

  written(): Columns {
    const { filled } = this;
    return {
      time: this.time.subarray(0, filled),
      kind: this.kind.subarray(0, filled),
      node: this.node.subarray(0, filled),
      peer: this.peer.subarray(0, filled),
      name: this.name.subarray(0, filled),
      link: this.link.subarray(0, filled),
      detail: this.detail.subarray(0, filled),
    };
  }
}

/** Hardly a trace has so few details that a byte would do. */
const fewestDetails = 2 ** 15;

/** For -1 and the numbers below `count`. */
function columnFor(count: number, rows: number): IntColumn {
  if (count <= 2 ** 7) return new Int8Array(rows);
  return count <= 2 ** 15 ? new Int16Array(rows) : new Int32Array(rows);
}
