import type { DependencyKind, IsolationLevel } from '../../execution/history/transactions/model.ts';
import type { CallTexts } from '../../execution/simulator/summary/summary.ts';
import { describeReturn } from '../../execution/simulator/summary/summary.ts';
import { isReadName, type RecordedCall } from './calls.ts';
import { datumText, fullText } from './datum.ts';

/** The verdict on a recorded history. */
export interface Judgement {
  readonly verdict: 'holds' | 'broken' | 'undecided';
  /** The number of calls that were checked. */
  readonly calls: number;
  /** The number of those calls that were answered. A history without answers satisfies every criterion. */
  readonly answered: number;
  /** The smallest counterexample found, or the call at which an undecided search got stuck. */
  readonly shown: readonly ShownCall[];
  /** Why it is broken or undecided. */
  readonly why: string | null;
  /** What was checked, if the model differs from the requested specification or translates the criterion. */
  readonly criterion?: string;
  /** The kind of violation, if the model has names for them. `why` is then a sentence that describes it. */
  readonly anomaly?: string;
  readonly cycle?: readonly ShownDependency[];
  readonly ruledOut?: readonly IsolationLevel[];
  readonly notRuledOut?: readonly IsolationLevel[];
  readonly assumed?: readonly string[];
  readonly notChecked?: readonly string[];
}

export interface ShownCall extends CallTexts {
  readonly line: number;
  readonly answerLine: number | null;
  readonly client: string;
  readonly when: string | null;
  /** The ranks of its invocation and its answer among all recorded events. `end` is null if its outcome is unknown. */
  readonly start: number;
  readonly end: number | null;
}

export interface ShownDependency {
  readonly from: string;
  readonly to: string;
  readonly kind: DependencyKind;
  readonly key: string | null;
  readonly text: string;
}

export const outcomeWords = { answered: 'done', declined: 'declined', failed: 'failed', open: 'no answer' } as const;

export function shownCall(call: RecordedCall, textsOf: (call: RecordedCall) => CallTexts = recordedTexts): ShownCall {
  const { line, answerLine = null, client, when = null, start } = call;
  return { line, answerLine, client, ...textsOf(call), when, start, end: call.outcome === 'open' ? null : call.end };
}

/** `write 3` and `done`, without the field names of a specification. */
export function recordedTexts({ operation, given = null, answer = null, outcome }: RecordedCall): CallTexts {
  const isRead = isReadName(operation);
  const isEcho = !isRead && (answer === null || fullText(answer) === fullText(given));
  const call = given === null || isRead ? operation : `${operation} ${datumText(given)}`;
  if (outcome !== 'answered' || isEcho) return { call, result: outcomeWords[outcome] };
  return describeReturn(call, answer === null ? 'nil' : datumText(answer));
}

export function criterionText(criterion: string): string {
  return criterion.replaceAll('_', ' ');
}

/** The judgment of a history from those of its independent keys. The worst one decides. */
export function combined(parts: readonly (readonly [key: string, judgement: Judgement])[]): Judgement {
  const withVerdict = (verdict: Judgement['verdict']): (typeof parts)[number] | undefined =>
    parts.find(([, each]) => each.verdict === verdict);
  const [key, worst] = withVerdict('broken') ?? withVerdict('undecided') ?? (parts[0] as (typeof parts)[number]);
  const sum = (count: 'calls' | 'answered'): number => parts.reduce((total, [, each]) => total + each[count], 0);
  const assumed = [...new Set(parts.flatMap(([, each]) => each.assumed ?? []))];
  const notChecked = parts.flatMap(([name, each]) => each.notChecked?.map((text) => `key ${name}: ${text}`) ?? []);
  return {
    ...worst,
    calls: sum('calls'),
    answered: sum('answered'),
    why: worst.why === null ? null : `key ${key}: ${worst.why}`,
    ...(assumed.length > 0 && { assumed }),
    ...(notChecked.length > 0 && { notChecked }),
  };
}
