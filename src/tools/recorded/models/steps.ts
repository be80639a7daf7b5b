import type { RecordedCall } from '../calls.ts';
import { type Datum, fullText, isList, nameOf } from '../datum.ts';
import { argumentOf, isAnswered, misfit, resultOf } from './model.ts';

/** A micro-operation as Jepsen writes it, such as `[:r :x 3]`. */
export interface RecordedStep {
  readonly kind: 'r' | 'w' | 'append';
  readonly key: string;
  readonly value: Datum;
}

const kinds: ReadonlyMap<string | undefined, RecordedStep['kind']> = new Map([
  ['r', 'r'],
  ['read', 'r'],
  ['w', 'w'],
  ['write', 'w'],
  ['append', 'append'],
]);

/** Undefined unless the value is a micro-operation. */
export function stepKindOf(step: Datum): RecordedStep['kind'] | undefined {
  return isList(step) && step.length === 3 ? kinds.get(nameOf(step[0])) : undefined;
}

/** The steps of a transaction, with the values that it read if it was answered. */
export function stepsOf(call: RecordedCall, write: 'w' | 'append'): readonly RecordedStep[] {
  const steps = isAnswered(call) ? resultOf(call) : argumentOf(call);
  const expected = `[:r key value] or [:${write} key value]`;
  if (!isList(steps)) throw misfit(call, steps, `a list of steps, each ${expected}`);
  return steps.map((step) => {
    const kind = stepKindOf(step);
    if (kind !== 'r' && kind !== write) throw misfit(call, step, expected);
    const [, key, value] = step as readonly [Datum, Datum, Datum];
    return { kind, key: typeof key === 'string' ? key : fullText(key), value };
  });
}
