import type { Span } from '../../../base/source.ts';
import type { InputFile } from '../input.ts';
import { dig, itemsOf, textOf } from '../kubernetes/values.ts';

/* Reads saved service graphs: the dependencies from Jaeger or Zipkin, and Prometheus' answers about OpenTelemetry's or Istio's metrics. */

export interface ObservedCall {
  readonly from: string;
  readonly to: string;
  readonly at: Span;
}

const ends = [
  ['parent', 'child'],
  ['client', 'server'],
  ['source_workload', 'destination_workload'],
] as const;

/** Null if the file isn't a service graph. */
export function observedCalls({ uri, text }: InputFile): readonly ObservedCall[] | null {
  if (!/^\s*[[{]/.test(text) || !/"(callCount|resultType|metric)"/.test(text.slice(0, 2000))) return null;
  const whole = parsed(text);
  const path = [['data', 'result'], ['data'], []].find((each) => Array.isArray(dig(whole, ...each))) ?? [];
  let offset = 0;
  const calls = itemsOf(dig(whole, ...path)).flatMap((item) => {
    const fields = dig(item, 'metric') ?? item;
    const keys = ends.find((pair) => pair.every((key) => typeof dig(fields, key) === 'string'));
    if (!keys) return [];
    offset = text.indexOf(`"${keys[1]}"`, offset) + 1;
    const at = { uri, start: offset, end: offset + keys[1].length };
    const isUnused = Number(textOf(dig(item, 'callCount') ?? dig(item, 'value', 1) ?? 1)) === 0;
    return [{ from: textOf(dig(fields, keys[0])), to: textOf(dig(fields, keys[1])), at, isUnused }];
  });
  return calls.length === 0 ? null : calls.filter(({ isUnused }) => !isUnused);
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}
