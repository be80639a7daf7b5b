import type { TraceAnnex } from './annex.ts';

/**
 * A trace in columns: typed arrays of equal length, with one row per event in order of time. Names and texts are
 * indices into side tables. The columns are transferable, so a million events reach the panel as a few buffers. A run
 * returns a `LazyTrace`, which builds the columns when they are first read.
 */
export interface Trace {
  readonly version: 1;
  readonly nodes: readonly string[];
  /** Zone name of each node, '' for none. */
  readonly zones: readonly string[];
  readonly length: number;
  /** True if the run had more events than the trace's limit. The digest still covers all of them. */
  readonly truncated: boolean;
  /** ns. */
  readonly time: Float64Array;
  readonly kind: Uint8Array;
  /** The node at which it happens; -1 for what concerns the whole system. */
  readonly node: IntColumn;
  /** The other node: of a send its target, of a delivery or loss its sender; -1 for none. */
  readonly peer: IntColumn;
  /** Index into `names`: message type, timer, event, operation, or what a fault is called. -1 for none. */
  readonly name: IntColumn;
  /** Rows that belong together: send ↔ deliver/lose share a message number; call ↔ reply a call number. -1 for none. */
  readonly link: Int32Array;
  /** Index into `details`, -1 for none: fields of a message, value of a reply, `name = value` of state, a log line. */
  readonly detail: IntColumn;
  readonly names: readonly string[];
  readonly details: readonly string[];
  /** Of a trace that was read from a file, it has only the file's tables. */
  readonly annex?: TraceAnnex | undefined;
}

/** An integer column of the narrowest type that fits its values. */
export type IntColumn = Int8Array | Int16Array | Int32Array;

/** Receives a trace in parts while the run continues, so that memory doesn't limit its length. Each part has its own texts. */
export type TraceSink = (part: Trace) => void;

/** Values of `Trace.kind`. */
export const EventKind = {
  send: 0,
  deliver: 1,
  /** A message that was lost in flight, or dropped by a partition or a crashed node. `node` is the intended receiver. */
  lose: 2,
  timeout: 3,
  start: 4,
  crash: 5,
  recover: 6,
  /** `name` is the zone; `link` pairs it with its `outageEnd`. */
  outage: 7,
  outageEnd: 8,
  /** `detail` lists the sides. */
  partition: 9,
  heal: 10,
  byzantine: 11,
  emit: 12,
  call: 13,
  reply: 14,
  /** A call that got no answer in time. */
  giveUp: 15,
  /** A state variable changed: `name` the variable, `detail` its new value. */
  state: 16,
  violation: 17,
  error: 18,
  slow: 19,
  skew: 20,
  duplicate: 21,
  /** An omission fault of a node changes. `detail` describes it, and is '' when it ends. */
  omit: 22,
  /** A link fault starts. `name` is its action, `detail` lists its targets, and `link` pairs it with its `linksEnd`. */
  links: 23,
  linksEnd: 24,
  /** A node is paused for the time in `detail`, which is '' when it resumes. */
  pause: 25,
  /** A clock changes its rate. `detail` is the deviation, and is '' when the drift ends. */
  drift: 26,
  /** A local step. `name` is the event of a used protocol (`health.Suspected`) or the called operation, and `link` is the call's id. */
  local: 27,
  /** A node's call to an operation of a used protocol, and its answer. They correspond to `call` and `reply` for clients. */
  nodeCall: 28,
  nodeAnswer: 29,
} as const;

export type EventKindValue = (typeof EventKind)[keyof typeof EventKind];
