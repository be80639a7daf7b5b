import { jsonText } from '../../../base/printable.ts';
import { EventKind } from '../../../execution/simulator/trace/trace.ts';
import { contentAt, nameAt, stepsOf } from '../../../execution/simulator/trace/trace-steps.ts';
import { kindName } from '../../../stored/trace/trace-names.ts';
import type { TraceFile } from '../../../stored/trace/trace-reader.ts';
import { describeEvent } from '../trace-text.ts';

/** Runs start at 2000-01-01T00:00:00Z, in nanoseconds since 1970, because some backends reject timestamps near zero. */
const epoch = 946_684_800_000_000_000n;

/** Values of SpanKind and StatusCode (opentelemetry-proto, trace/v1/trace.proto). */
const SpanKind = { internal: 1, client: 3, consumer: 5 } as const;
const Status = { ok: 1, error: 2 } as const;

/**
 * Renders spans in the JSON encoding of OTLP 1.x, on one line because collectors read files line by line.
 *
 * Each node is a resource. Each call starts a trace, and so does each step without a cause. Calls, messages (from send
 * to delivery) and timers are spans, as children of the step that caused them. Ids depend only on the digest and the
 * row.
 */
export function* renderOtlp({ header, trace }: TraceFile): Generator<string> {
  const { stepOf, causeOf, endOf } = stepsOf(trace);
  const parents = parentsOf(trace, stepOf, causeOf);
  const roots = rootsOf(parents);
  const byNode: number[][] = trace.nodes.map(() => []);
  for (let row = 0; row < trace.length; row += 1) if (stepOf[row] === row) byNode[trace.node[row] as number]?.push(row);

  yield '{"resourceSpans":[';
  for (const [node, rows] of byNode.entries()) {
    const resource = {
      attributes: [
        attribute('service.name', trace.nodes[node] ?? ''),
        attribute('service.namespace', header.system),
        // All nodes share one host id. Otherwise Jaeger would mistake message latency for clock skew and shift the
        // spans.
        attribute('host.id', header.digest),
        ...(trace.zones[node] ? [attribute('cloud.availability_zone', trace.zones[node])] : []),
        attribute('dsys.scenario', header.scenario),
        attribute('dsys.seed', String(header.seed)),
        attribute('dsys.digest', header.digest),
      ],
    };
    const scope = jsonText({ name: 'dsys', version: header.tool });
    yield `${node === 0 ? '' : ','}{"resource":${jsonText(resource)},"scopeSpans":[{"scope":${scope},"spans":[`;
    let separator = '';
    for (const row of rows) {
      yield separator + jsonText(span(row));
      separator = ',';
    }
    yield ']}]}';
  }
  yield ']}\n';

  function span(row: number) {
    const kind = trace.kind[row] as number;
    const cause = causeOf[row] as number;
    const end = endOf.get(row);
    const begun = kind === EventKind.deliver && cause >= 0 ? cause : row;
    const ended = kind === EventKind.call ? (end === undefined ? header.end : (trace.time[end] as number)) : (trace.time[row] as number);
    const parent = parents[row] as number;
    const detail = contentAt(trace, row, causeOf);
    const answered = end !== undefined && trace.kind[end] === EventKind.reply;
    return {
      traceId: header.digest + id((roots[row] as number) + 1),
      spanId: id(row + 1),
      ...(parent < 0 ? {} : { parentSpanId: id(parent + 1) }),
      name: nameAt(trace, row) || kindName(kind),
      kind: kind === EventKind.call ? SpanKind.client : kind === EventKind.deliver ? SpanKind.consumer : SpanKind.internal,
      startTimeUnixNano: nanoseconds(trace.time[begun] as number),
      endTimeUnixNano: nanoseconds(ended),
      attributes: [
        attribute('dsys.event', kindName(kind)),
        ...(detail === '' ? [] : [attribute('dsys.detail', detail)]),
        ...((trace.peer[row] as number) < 0 ? [] : [attribute('dsys.peer', trace.nodes[trace.peer[row] as number] ?? '')]),
      ],
      events: eventsOf(row),
      ...(kind !== EventKind.call ? {} : { status: answered ? { code: Status.ok } : { code: Status.error, message: 'no answer' } }),
    };
  }

  /** The span events of a step: everything it did except sending messages and replies. */
  function eventsOf(step: number) {
    const events = [];
    for (let row = step + 1; row < trace.length && trace.time[row] === trace.time[step] && stepOf[row] !== row; row += 1) {
      const kind = trace.kind[row];
      if (stepOf[row] !== step || kind === EventKind.send || kind === EventKind.reply) continue;
      events.push({ timeUnixNano: nanoseconds(trace.time[row] as number), name: describeEvent(trace, row).text });
    }
    return events;
  }
}

/** For each step, the step that caused it, or -1. */
function parentsOf(trace: TraceFile['trace'], stepOf: Int32Array, causeOf: Int32Array): Int32Array {
  return Int32Array.from({ length: trace.length }, (_, row) => {
    const cause = stepOf[row] === row ? (causeOf[row] as number) : -1;
    return cause < 0 ? -1 : (stepOf[cause] as number);
  });
}

function rootsOf(parents: Int32Array): Int32Array {
  const roots = new Int32Array(parents.length);
  // One pass is enough, because a cause always precedes its effects.
  for (let row = 0; row < parents.length; row += 1) {
    const parent = parents[row] as number;
    roots[row] = parent < 0 ? row : (roots[parent] as number);
  }
  return roots;
}

function attribute(key: string, value: string) {
  return { key, value: { stringValue: value } };
}

/** Formats a positive integer as 8 bytes in hexadecimal. */
function id(value: number): string {
  return value.toString(16).padStart(16, '0');
}

function nanoseconds(time: number): string {
  return String(epoch + BigInt(Math.round(time)));
}
