import { jsonText } from '../../../base/printable.ts';
import { EventKind, type Trace } from '../../../execution/simulator/trace/trace.ts';
import { contentAt, detailAt, isFault, nameAt, stepsOf, type TraceSteps } from '../../../execution/simulator/trace/trace-steps.ts';
import { kindName } from '../../../stored/trace/trace-names.ts';
import type { TraceFile } from '../../../stored/trace/trace-reader.ts';
import { describeEvent } from '../trace-text.ts';

/** One event of the Trace Event Format. */
interface ChromeEvent {
  readonly name: string;
  readonly ph: 'M' | 'X' | 's' | 'f' | 'b' | 'e' | 'i';
  /** The timestamp in microseconds. */
  readonly ts: number;
  readonly pid: number;
  readonly tid: number;
  readonly cat?: string;
  readonly dur?: number;
  readonly id?: string;
  readonly bp?: 'e';
  readonly s?: 'g' | 'p' | 't';
  readonly args?: Readonly<Record<string, unknown>>;
}

/** The process id for system-wide events. Nodes are numbered from 1. */
const systemPid = 0;
/** The maximum length of a slice in nanoseconds. Steps take no simulated time, but a slice of length zero would be invisible. */
const sliceLength = 1_000;

/**
 * Trace Event Format as Chrome's and Perfetto's viewers read it (Google, "Trace Event Format"): a process for each node, a slice
 * for each step with its state changes as arguments, arrows for messages, asynchronous slices for calls, instants for faults.
 */
export function* renderChromeTrace({ header, trace }: TraceFile): Generator<string> {
  yield `{"displayTimeUnit":"ms","otherData":${jsonText({
    tool: `dsys ${header.tool}`,
    file: header.file,
    system: header.system,
    scenario: header.scenario,
    seed: header.seed,
    digest: header.digest,
  })},"traceEvents":[`;
  let separator = '\n';
  const text = (event: ChromeEvent): string => {
    const line = `${separator}${jsonText(event)}`;
    separator = ',\n';
    return line;
  };
  yield text({ name: 'process_name', ph: 'M', ts: 0, pid: systemPid, tid: 1, args: { name: header.system } });
  for (const [index, name] of trace.nodes.entries()) {
    const zone = trace.zones[index];
    yield text({ name: 'process_name', ph: 'M', ts: 0, pid: index + 1, tid: 1, args: { name: zone ? `${name} (${zone})` : name } });
    yield text({ name: 'thread_name', ph: 'M', ts: 0, pid: index + 1, tid: 1, args: { name: 'steps' } });
  }
  const steps = stepsOf(trace);
  const { stepOf, causeOf, endOf } = steps;
  const slices = slicesOf(trace, steps);
  for (let row = 0; row < trace.length; row += 1) {
    const kind = trace.kind[row] as number;
    const pid = (trace.node[row] as number) + 1;
    const place = { ts: (trace.time[row] as number) / 1000, pid, tid: 1 };
    const name = nameAt(trace, row);
    // Perfetto parses flow ids as hexadecimal numbers.
    const id = `0x${(trace.link[row] as number).toString(16)}`;
    const inSlice = { ...place, ts: (slices.starts[slices.of(row)] as number) / 1000 };
    const dur = (slices.lengths[row] as number) / 1000;
    if (dur > 0) {
      const title = name === '' ? kindName(kind) : name;
      yield text({ name: title, cat: kindName(kind), ph: 'X', dur, ...inSlice, args: stepArgs(trace, row, stepOf, causeOf) });
    }
    if (kind === EventKind.send) yield text({ name, cat: 'message', ph: 's', id, ...inSlice });
    else if (kind === EventKind.deliver && (causeOf[row] as number) >= 0) {
      yield text({ name, cat: 'message', ph: 'f', bp: 'e', id, ...inSlice });
    } else if (kind === EventKind.call) {
      yield text({ name, cat: 'call', ph: 'b', id, ...place, args: { detail: detailAt(trace, row) } });
      if (!endOf.has(row)) yield text({ name, cat: 'call', ph: 'e', id, ...place, ts: header.end / 1000, args: { answered: false } });
    } else if ((kind === EventKind.reply || kind === EventKind.giveUp) && (causeOf[row] as number) >= 0) {
      const args = { answered: kind === EventKind.reply, detail: detailAt(trace, row) };
      yield text({ name, cat: 'call', ph: 'e', id, ...place, args });
    } else if (isInstant(kind)) {
      const cat = isFault(kind) ? 'fault' : kindName(kind);
      yield text({ name: describeEvent(trace, row).text, cat, ph: 'i', s: pid === systemPid ? 'g' : 'p', ...place });
    }
  }
  yield '\n]}\n';
}

function isInstant(kind: number): boolean {
  const told = [EventKind.lose, EventKind.emit, EventKind.violation, EventKind.error, EventKind.duplicate] as readonly number[];
  return isFault(kind) || told.includes(kind);
}

interface Slices {
  /** The first row of the slice that contains a row: its step, or the row itself if it belongs to no step. */
  of(row: number): number;
  /** In nanoseconds, indexed by a slice's first row. All other rows have length 0. */
  readonly starts: Float64Array;
  readonly lengths: Float64Array;
}

/**
 * Lays out each node's slices so that they neither overlap nor start together. Simultaneous steps are drawn one
 * nanosecond apart, because Perfetto binds an arrow to the slice that started last.
 */
function slicesOf(trace: Trace, { stepOf, causeOf }: TraceSteps): Slices {
  const starts = new Float64Array(trace.length);
  const lengths = new Float64Array(trace.length);
  const last = new Map<number, number>();
  const of = (row: number): number => ((stepOf[row] as number) < 0 ? row : (stepOf[row] as number));
  for (let row = 0; row < trace.length; row += 1) {
    if (stepOf[row] !== row && !(trace.kind[row] === EventKind.send && of(row) === row)) continue;
    const node = trace.node[row] as number;
    const before = last.get(node);
    const cause = causeOf[row] as number;
    const earliest = Math.max(before === undefined ? 0 : (starts[before] as number) + 1, cause < 0 ? 0 : (starts[of(cause)] as number));
    starts[row] = Math.max(trace.time[row] as number, earliest);
    lengths[row] = sliceLength;
    if (before !== undefined) lengths[before] = Math.min(sliceLength, (starts[row] as number) - (starts[before] as number));
    last.set(node, row);
  }
  return { of, starts, lengths };
}

function stepArgs(trace: Trace, step: number, stepOf: Int32Array, causeOf: Int32Array): Readonly<Record<string, unknown>> {
  const state: Record<string, string> = {};
  for (let row = step + 1; row < trace.length && trace.time[row] === trace.time[step] && stepOf[row] !== row; row += 1) {
    if (stepOf[row] === step && trace.kind[row] === EventKind.state) state[nameAt(trace, row)] = detailAt(trace, row);
  }
  const detail = contentAt(trace, step, causeOf);
  return { row: step, ...(detail === '' ? {} : { detail }), ...(Object.keys(state).length > 0 ? { state } : {}) };
}
