// Explains the calls that violate a consistency criterion, whether they come from a simulation or from a recording.

import { counted } from '../../../base/units.ts';
import { capitalised } from '../../../output/words/grammar.ts';
import type { FaultPeriod, HistoryBar, HistoryPicture } from './summary.ts';

/** A smallest set of calls of a run that violates a criterion. */
export interface Conflict {
  readonly criterion: string;
  /** The number of calls in the whole history. */
  readonly total: number;
  /** In the order of invocation. Times are in ns, and `answeredAt` is -1 for a call without an answer. */
  readonly calls: readonly (HistoryBar & { readonly invokedAt: number; readonly answeredAt: number; readonly target: number })[];
  /** The positions of two calls that were both answered as if they came first. */
  readonly rivals?: readonly [number, number];
  /** The checker's own explanation, as clauses. */
  readonly anomaly?: { readonly sentence: string; readonly reasons: readonly string[] };
}

/** More bars would be unreadable. The latest are kept, because they include the call that can't be explained. */
const maxBars = 12;

/** The criteria under which a call must see everything that ended before it began. */
const realTime: ReadonlySet<string> = new Set(['linearizable', 'strictly_serializable']);

/**
 * The sentence and the picture for conflicting calls, which are in the order of invocation.
 * @param isInSequence whether a call is known to precede another although their bars overlap.
 */
export function explainHistory(
  all: readonly HistoryBar[],
  criterion: string,
  faults: readonly FaultPeriod[] = [],
  isInSequence: (first: HistoryBar, second: HistoryBar) => boolean = () => false,
): { readonly sentence: string; readonly picture: HistoryPicture } {
  const calls = all.slice(-maxBars);
  const precedes = (first: HistoryBar, second: HistoryBar): boolean =>
    (first.to !== null && first.to < second.from) || isInSequence(first, second);
  // The history is consistent until the last of these results arrives.
  const culprit = latest(calls.filter((call) => returned(call) !== null));
  const earlier = calls.filter((call) => culprit !== undefined && precedes(call, culprit));
  const read = culprit && readValue(culprit);
  const missed =
    read === null ? undefined : latest(earlier.filter((call) => ![null, read].includes(writtenValue(call) ?? readValue(call))));
  const contradicted = missed ?? latest(earlier);
  const written = missed && writtenValue(missed);
  const isStale = missed && written && calls.every((call) => writtenValue(call) !== read || precedes(call, missed));
  return {
    sentence:
      (criterion === 'convergent' && culprit ? "The final reads didn't converge: " : '') +
      sentenceOf(all.length, culprit, contradicted, missed !== undefined),
    picture: {
      kind: 'history',
      calls: calls.map(({ client, call, result, from, to, when }) => ({ client, call, result, from, to, when })),
      faults,
      culprit: culprit ? calls.indexOf(culprit) : -1,
      contradicted: contradicted ? calls.indexOf(contradicted) : -1,
      correction: isStale && realTime.has(criterion) ? `should be ${written} or newer` : '',
      omitted: all.length - calls.length,
    },
  };
}

/** The sentence and the picture for a run's conflict. What the checker knows comes before what the order of the bars suggests. */
export function explainConflict(
  { calls, criterion, rivals, anomaly }: Conflict,
  faults: readonly FaultPeriod[],
): ReturnType<typeof explainHistory> {
  const { sentence, picture } = explainHistory(calls, criterion, faults);
  const marking = (contradicted: number, culprit: number): HistoryPicture => ({
    ...picture,
    contradicted: Math.max(-1, contradicted - picture.omitted),
    culprit: Math.max(-1, culprit - picture.omitted),
    correction: '',
  });
  if (anomaly) return { sentence: `${capitalised(anomaly.sentence)}.`, picture: marking(-1, -1) };
  if (!rivals) return { sentence, picture };
  const [first, second] = rivals
    .map((at) => calls[at] as HistoryBar)
    .map((bar) => `${bar.client} got ${short(returned(bar))} from ${short(bar.call)}`);
  return { sentence: `${first} and ${second}, but whichever came first rules out the other result.`, picture: marking(...rivals) };
}

/** `3 of 412 calls are enough to show that the run isn't linearizable.` */
export function historyScope(shown: number, total: number, criterion: string, subject: 'run' | 'history'): string {
  const name = criterion.replaceAll('_', ' ');
  const verdict = /able$|ial$|al$|ent$|committed$/.test(name) ? `isn't ${name}` : `breaks ${name}`;
  if (shown === total) return `${shown === 1 ? 'This call shows' : `These ${shown} calls show`} that the ${subject} ${verdict}.`;
  return `${shown} of ${counted(total, 'call')} ${shown === 1 ? 'is' : 'are'} enough to show that the ${subject} ${verdict}.`;
}

function sentenceOf(count: number, culprit: HistoryBar | undefined, other: HistoryBar | undefined, isRegister: boolean): string {
  if (!culprit && count === 1) return 'No order of the calls explains the outcome of this one.';
  if (!culprit) return `No order of these ${counted(count, 'call')} explains their outcomes, and dsys can't tell which one is wrong.`;
  const who = other?.client === culprit.client ? 'it' : other?.client;
  if (other && isRegister) {
    const written = writtenValue(other);
    return `${culprit.client} read ${short(readValue(culprit))} after ${who} had ${written === null ? 'read' : 'written'} ${short(written ?? readValue(other))}.`;
  }
  const got = `${culprit.client} got ${short(returned(culprit))} from ${short(culprit.call)}`;
  if (count === 1) return `${got}, which no other call explains.`;
  if (!other) return `${got}, which conflicts with ${counted(count - 1, 'other call')}.`;
  const result = returned(other);
  return `${got} after ${who} had ${result === null ? 'completed' : `got ${short(result)} from`} ${short(other.call)}.`;
}

function latest(calls: readonly HistoryBar[]): HistoryBar | undefined {
  return calls.toSorted((a, b) => (a.to ?? 0) - (b.to ?? 0)).at(-1);
}

function returned({ result }: HistoryBar): string | null {
  return /^returned (.*)$/s.exec(result)?.[1] ?? null;
}

/** The result of a plain read of a register: `Read()`, or `read` in a recording. */
function readValue(bar: HistoryBar): string | null {
  return /^(?:read|get)(?:\(\))?$/i.test(bar.call) ? returned(bar) : null;
}

/** The argument of a plain write to a register: `Write(v: 3)`, or `write 3` in a recording. */
function writtenValue({ call }: HistoryBar): string | null {
  const [, named, bare] = /^(?:write|put|set)(?:\(\w+: ([^,]*)\)| (\S+))$/i.exec(call) ?? [];
  return named ?? bare ?? null;
}

function short(text: string | null): string {
  return text !== null && text.length > 48 ? `${text.slice(0, 47)}…` : (text ?? '');
}
