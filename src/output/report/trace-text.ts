import { formatSeconds } from '../../base/units.ts';
import { EventKind, type Trace } from '../../execution/simulator/trace/trace.ts';
import { nodeName } from '../../stored/trace/trace-names.ts';

/** A human-readable description of one event of a run. */
export interface EventText {
  readonly time: string;
  readonly node: string;
  readonly text: string;
}

/** The last `limit` events up to the index `event` or, if that is negative, up to `time`. Violation rows are skipped. */
export function eventsBefore(trace: Trace, event: number, time: number, limit: number): EventText[] {
  let last = event >= 0 ? Math.min(event, trace.length - 1) : trace.length - 1;
  if (event < 0) while (last >= 0 && (trace.time[last] as number) > time) last--;
  const rows: number[] = [];
  for (let row = last; row >= 0 && rows.length < limit; row--) {
    if (trace.kind[row] !== EventKind.violation) rows.push(row);
  }
  return rows.reverse().map((row) => describeEvent(trace, row));
}

export function describeEvent(trace: Trace, row: number): EventText {
  const node = nodeName(trace, trace.node[row] as number);
  return { time: formatSeconds(trace.time[row] as number), node: node === '' ? 'all' : node, text: textOf(trace, row) };
}

function textOf(trace: Trace, row: number): string {
  const name = textAt(trace.names, trace.name[row] as number);
  const detail = textAt(trace.details, trace.detail[row] as number);
  const peer = nodeName(trace, trace.peer[row] as number);
  const content = name === '' || detail === '' || /^[([{]/.test(detail) ? `${name}${detail}` : `${name} ${detail}`;
  switch (trace.kind[row]) {
    case EventKind.send:
      return `sends ${content}${peer === '' ? '' : ` to ${peer}`}`;
    case EventKind.deliver:
      return `receives ${content}${peer === '' ? '' : ` from ${peer}`}`;
    case EventKind.lose:
      return `never receives ${content}${peer === '' ? '' : ` from ${peer}`}`;
    case EventKind.duplicate:
      return `its ${content}${peer === '' ? '' : ` to ${peer}`} is duplicated by the network`;
    case EventKind.timeout:
      return `timer ${content} fires`;
    case EventKind.start:
      return 'starts';
    case EventKind.crash:
      return detail === '' ? 'crashes' : `crashes and loses ${detail}`;
    case EventKind.recover:
      return 'recovers';
    case EventKind.outage:
      return `${detail || 'zone'} ${content} fails`;
    case EventKind.outageEnd:
      return `${detail || 'zone'} ${content} recovers`;
    case EventKind.partition:
      return `partition ${detail}`.trim();
    case EventKind.heal:
      return 'the partition heals';
    case EventKind.byzantine:
      return content === '' ? 'stops being Byzantine' : `becomes Byzantine: ${content}`;
    case EventKind.emit:
      return `emits ${content}`;
    case EventKind.call:
      return `calls ${content}${peer === '' ? '' : ` on ${peer}`}`;
    case EventKind.nodeCall:
      return `calls ${content} ${trace.peer[row] === trace.node[row] ? 'on itself' : `on ${peer}`}`;
    case EventKind.nodeAnswer:
    case EventKind.reply:
      return `gets ${detail === '' ? 'an answer' : `answer ${detail}`} to ${name}${peer === '' ? '' : ` from ${peer}`}`;
    case EventKind.giveUp:
      return detail === '' ? `gives up on ${name}` : `gives up on ${name}: ${detail}`;
    case EventKind.state:
      return detail === '' ? name : `${name} = ${detail}`;
    case EventKind.violation:
      return `breaks ${content}`;
    case EventKind.error:
      return `error: ${content}`;
    case EventKind.slow:
      return detail === '' ? 'runs at normal speed again' : `is ${detail} slower`;
    case EventKind.pause:
      return detail === '' ? 'resumes' : `pauses for ${detail}`;
    case EventKind.drift:
      return detail === '' ? 'clock runs at its own rate again' : `clock drifts by ${detail}`;
    case EventKind.omit:
      return detail === '' ? 'stops losing messages' : `loses ${detail}`;
    case EventKind.links:
      return `fault: ${name} ${detail}`;
    case EventKind.linksEnd:
      return `fault over: ${name}`;
    case EventKind.local:
      return `handles ${content}`;
    case EventKind.skew:
      return `clock jumps by ${content}`;
    default:
      return content;
  }
}

function textAt(table: readonly string[], index: number): string {
  return index < 0 ? '' : (table[index] ?? '');
}
