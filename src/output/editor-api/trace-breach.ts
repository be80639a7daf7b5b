// The step in which a run breaks a property or ends with an error, and the messages that have led to it.

import { uniqueBy } from '../../base/unique-by.ts';
import type { ScenarioResult } from '../../execution/simulator/result.ts';
import { EventKind, type Trace } from '../../execution/simulator/trace/trace.ts';
import { detailAt, nameAt } from '../../execution/simulator/trace/trace-steps.ts';
import { beginsHandler } from './step-table.ts';
import type { BlamedMessage, BreachView } from './view-model.ts';

/** More arrows would hide each other. */
const maxMessages = 8;

/** Undefined if nothing breaks, or if the trace ends before that. */
export function findBreach({ cause, shown }: Pick<ScenarioResult, 'cause' | 'shown'>, trace: Trace): BreachView | undefined {
  const violation = shown?.violations.find(({ property, time }) => property === cause?.property && time === cause.time);
  if (!violation) return shown?.error?.kind === 'error' ? findError(trace) : undefined;
  const { event, time, kind } = violation;
  const step = findStep(trace, event < 0 ? trace.time.subarray(0, trace.length).findLastIndex((each) => each <= time) : event);
  // No message is to blame for a deadline that passes.
  const isOfStep = event >= 0 && trace.time[step.row] === time && kind !== 'eventually' && kind !== 'leads_to';
  const trigger = isOfStep ? listTrigger(trace, step.row) : [];
  const blamed = cause?.blamed?.length ? cause.blamed : trigger;
  return { timeMs: time / 1e6, step: step.index, messages: readMessages(trace, blamed) };
}

function findError(trace: Trace): BreachView | undefined {
  const row = trace.kind.subarray(0, trace.length).lastIndexOf(EventKind.error);
  if (row < 0) return undefined;
  const step = findStep(trace, row);
  const [node, time] = [trace.node[row] as number, trace.time[row] as number];
  const isOfStep = trace.node[step.row] === node && trace.time[step.row] === time;
  const messages = readMessages(trace, isOfStep ? listTrigger(trace, step.row) : []);
  return { timeMs: time / 1e6, step: step.index, messages, error: { node } };
}

/** The last handler that begins by this row: its place in the table of steps, and its first row. */
function findStep({ kind }: Trace, last: number): { readonly index: number; readonly row: number } {
  let [index, first] = [-1, -1];
  for (let row = 0; row <= last; row++) {
    if (!beginsHandler(kind[row] as number)) continue;
    index += 1;
    first = row;
  }
  return { index, row: first };
}

function listTrigger({ kind, link }: Trace, row: number): number[] {
  return kind[row] === EventKind.deliver ? [link[row] as number] : [];
}

function readMessages(trace: Trace, ids: readonly number[]): BlamedMessage[] {
  const wanted = new Set(ids);
  const messages: BlamedMessage[] = [];
  for (let row = 0; row < trace.length && messages.length < wanted.size; row++) {
    if (trace.kind[row] !== EventKind.send || !wanted.has(trace.link[row] as number)) continue;
    messages.push({
      from: trace.node[row] as number,
      to: trace.peer[row] as number,
      name: nameAt(trace, row),
      content: detailAt(trace, row),
    });
  }
  return uniqueBy(messages, ({ from, to }) => `${from} ${to}`).slice(0, maxMessages);
}
