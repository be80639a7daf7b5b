/** Jepsen's checkers for queues. They count the elements that go in and come out, and ignore their order. */

import { counted, listed } from '../../../base/units.ts';
import type { RecordedCall } from '../calls.ts';
import { type Datum, fullText, isList, isSameName } from '../datum.ts';
import type { Judgement } from '../judgement.ts';
import {
  acknowledgedAt,
  argumentOf,
  byOperation,
  invalid,
  isAnswered,
  type JepsenModel,
  mayHaveEffect,
  misfit,
  resultOf,
  undecided,
  valid,
} from './model.ts';

/** Each element comes out at most once. */
export const queue: JepsenModel = {
  name: 'queue',
  criteria: ['valid'],
  options: [],
  values: 'collected',
  showsKey: ({ operation }) => !isSameName(operation, 'enqueue'),
  judge: (calls) => judgeQueue(calls, 'at-most-once'),
};

/** Each acknowledged element comes out at least once, so the test must empty the queue. */
export const totalQueue: JepsenModel = { ...queue, name: 'total-queue', judge: (calls) => judgeQueue(calls, 'at-least-once') };

function judgeQueue(calls: readonly RecordedCall[], delivery: 'at-most-once' | 'at-least-once'): Judgement {
  const { enqueue, dequeue, drain } = byOperation(calls, ['enqueue', 'dequeue', 'drain']);
  const enqueued = Map.groupBy(enqueue.filter(mayHaveEffect), (call) => fullText(argumentOf(call)));
  const deliveries = [
    ...dequeue.filter((call) => isAnswered(call) && resultOf(call) !== null).map((call) => ({ call, element: resultOf(call) })),
    ...drain.filter(isAnswered).flatMap((call) => drained(call).map((element) => ({ call, element }))),
  ].sort((a, b) => acknowledgedAt(a.call) - acknowledgedAt(b.call));
  const delivered = Map.groupBy(deliveries, ({ element }) => fullText(element));
  for (const [text, each] of delivered) {
    const sources = enqueued.get(text) ?? [];
    for (const [at, { call }] of each.entries()) {
      const source = sources[delivery === 'at-most-once' ? at : 0];
      if (source && source.start <= acknowledgedAt(call)) continue;
      if (at === 0) return invalid(calls, 'unexpected', `${text} was dequeued, but nobody had enqueued it${source ? ' yet' : ''}`, [call]);
      const shown = new Set([...sources.slice(0, at), ...each.slice(0, at + 1).map((other) => other.call)]);
      return invalid(calls, 'duplicated', `${text} was dequeued ${at + 1} times after ${counted(at, 'enqueue')}`, [...shown]);
    }
  }
  const left = [...enqueued].flatMap(([text, sources]) => sources.filter(isAnswered).slice(delivered.get(text)?.length ?? 0));
  if (left.length === 0) return valid(calls);
  const lastDrain = drain.findLast(isAnswered);
  const lost = delivery === 'at-least-once' ? left : left.filter((call) => lastDrain && acknowledgedAt(call) < lastDrain.start);
  const texts = listed((lost.length > 0 ? lost : left).map((call) => fullText(argumentOf(call))));
  const isOpen = ({ outcome }: RecordedCall): boolean => outcome === 'open';
  if (lost.length > dequeue.filter(isOpen).length && !drain.some(isOpen)) {
    const why = `${counted(lost.length, 'acknowledged element')} never came out of the queue: ${texts}`;
    return invalid(calls, 'lost', why, [lost[0] as RecordedCall, ...(lastDrain ? [lastDrain] : [])]);
  }
  const cause = lost.length > 0 ? 'calls without an answer may have taken them' : 'the history does not end with a `drain`';
  const doubt = `whether elements were lost; ${texts} never came out, but ${cause}`;
  return delivery === 'at-least-once' ? undecided(calls, `dsys can't tell ${doubt}`) : valid(calls, [doubt]);
}

function drained(call: RecordedCall): readonly Datum[] {
  const result = resultOf(call) ?? [];
  if (!isList(result)) throw misfit(call, result, 'a list of elements');
  return result;
}
