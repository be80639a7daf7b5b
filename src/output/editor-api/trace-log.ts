// The event log and the changes of state of a trace.

import { EventKind, type Trace } from '../../execution/simulator/trace/trace.ts';
import type { Texts } from './texts.ts';
import type { EventTable, StateTable } from './view-model.ts';

/** The maximum number of rows in each table of the view. */
export const maxRows = 50_000;

/** The event log's name for each kind of event, indexed by `EventKind`. */
export const eventKindNames: readonly string[] = Object.entries({
  send: 'send',
  deliver: 'deliver',
  lose: 'lost',
  timeout: 'timeout',
  start: 'start',
  crash: 'crash',
  recover: 'recover',
  outage: 'outage',
  outageEnd: 'outage ends',
  partition: 'partition',
  heal: 'heal',
  byzantine: 'byzantine',
  emit: 'event',
  call: 'call',
  reply: 'reply',
  giveUp: 'no answer',
  state: 'state',
  violation: 'violation',
  error: 'error',
  slow: 'slow',
  skew: 'clock skew',
  duplicate: 'duplicate',
  omit: 'omission',
  links: 'fault',
  linksEnd: 'fault over',
  pause: 'pause',
  drift: 'clock drift',
  local: 'local step',
  nodeCall: 'node call',
  nodeAnswer: 'node answer',
} satisfies Record<keyof typeof EventKind, string>).reduce<string[]>((names, [key, name]) => {
  names[EventKind[key as keyof typeof EventKind]] = name;
  return names;
}, []);

/** Messages and state changes have tables of their own; everything else that happened is the log. */
const notInLog: ReadonlySet<number> = new Set([EventKind.send, EventKind.deliver, EventKind.state]);

export function eventsOf(trace: Trace, texts: Texts): { table: EventTable; omitted: number } {
  const table = { timeMs: [] as number[], node: [] as number[], kind: [] as number[], text: [] as number[] };
  let omitted = 0;
  for (let row = 0; row < trace.length; row += 1) {
    const kind = trace.kind[row] as number;
    if (notInLog.has(kind)) continue;
    if (table.timeMs.length >= maxRows) {
      omitted += 1;
      continue;
    }
    table.timeMs.push((trace.time[row] as number) / 1e6);
    table.node.push(trace.node[row] as number);
    table.kind.push(kind);
    table.text.push(texts.indexOf(eventText(trace, row)));
  }
  return { table, omitted };
}

/** Node faults whose end is recorded as an event of the same kind without a name or detail. */
const ended: ReadonlySet<number> = new Set([EventKind.byzantine, EventKind.slow, EventKind.omit, EventKind.pause, EventKind.drift]);

function eventText(trace: Trace, row: number): string {
  const name = trace.names[trace.name[row] as number] ?? '';
  const detail = trace.details[trace.detail[row] as number] ?? '';
  if (ended.has(trace.kind[row] as number) && !name && !detail) return 'ends';
  const peer = trace.nodes[trace.peer[row] as number];
  const from = trace.kind[row] === EventKind.lose && peer ? `from ${peer}` : '';
  const call = name && detail && !detail.startsWith('(') ? `${name}(${detail})` : `${name}${detail}`;
  return [call, from].filter(Boolean).join(' ');
}

export function statesOf(trace: Trace, texts: Texts): { table: StateTable; omitted: number } {
  const table = { timeMs: [] as number[], node: [] as number[], variable: [] as number[], value: [] as number[] };
  let omitted = 0;
  for (let row = 0; row < trace.length; row += 1) {
    if (trace.kind[row] !== EventKind.state) continue;
    if (table.timeMs.length >= maxRows) {
      omitted += 1;
      continue;
    }
    table.timeMs.push((trace.time[row] as number) / 1e6);
    table.node.push(trace.node[row] as number);
    table.variable.push(trace.name[row] as number);
    table.value.push(texts.indexOf(trace.details[trace.detail[row] as number] ?? ''));
  }
  return { table, omitted };
}
