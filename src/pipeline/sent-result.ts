import { LazyTrace } from '../simulator/lazy-trace.ts';
import type { PackedTrace } from '../simulator/packed-trace.ts';
import type { ScenarioResult } from '../simulator/result.ts';

/** A result on its way to another thread. If nobody has read the rows of its trace yet, the trace travels packed, beside it. */
export interface SentResult {
  readonly result: ScenarioResult;
  readonly packed: PackedTrace | null;
}

export function toSend(result: ScenarioResult): SentResult {
  const { shown } = result;
  const packed = shown?.trace instanceof LazyTrace ? shown.trace.packed() : null;
  return { result: shown && packed ? { ...result, shown: { ...shown, trace: null } } : result, packed };
}

export function received({ result, packed }: SentResult): ScenarioResult {
  return result.shown && packed ? { ...result, shown: { ...result.shown, trace: new LazyTrace(packed) } } : result;
}
