import { addAsides, type Explanation, type Fact, type Outcome } from '../../../findings/explanation/explanation.ts';
import { noTrigger } from '../../../findings/explanation/trigger.ts';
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
 * The explanation and the picture for conflicting calls, which are in the order of invocation.
 * @param isInSequence whether a call is known to precede another although their bars overlap.
 */
export function explainHistory(
  all: readonly HistoryBar[],
  criterion: string,
  faults: readonly FaultPeriod[] = [],
  isInSequence: (first: HistoryBar, second: HistoryBar) => boolean = () => false,
): { readonly explanation: Explanation; readonly picture: HistoryPicture } {
  const calls = all.slice(-maxBars);
  const precedes = (first: HistoryBar, second: HistoryBar): boolean =>
    (first.to !== null && first.to < second.from) || isInSequence(first, second);
  // The history is consistent until the last of these results arrives.
  const culprit = latest(calls.filter((call) => call.value !== undefined));
  const earlier = calls.filter((call) => culprit !== undefined && precedes(call, culprit));
  const read = culprit && readValue(culprit);
  const missed =
    read === null ? undefined : latest(earlier.filter((call) => ![null, read].includes(writtenValue(call) ?? readValue(call))));
  const contradicted = missed ?? latest(earlier);
  const written = missed && writtenValue(missed);
  const isStale = missed && written && calls.every((call) => writtenValue(call) !== read || precedes(call, missed));
  const explanation = explainCall(all.length, culprit, contradicted, missed !== undefined);
  return {
    explanation: addAsides(explanation, criterion === 'convergent' && culprit ? [{ kind: 'divergent-reads' }] : []),
    picture: {
      kind: 'history',
      calls: calls.map(({ client, call, result, value, from, to, when }) => ({ client, call, result, value, from, to, when })),
      faults,
      culprit: culprit ? calls.indexOf(culprit) : -1,
      contradicted: contradicted ? calls.indexOf(contradicted) : -1,
      correction: isStale && realTime.has(criterion) ? `should be ${written} or newer` : '',
      omitted: all.length - calls.length,
    },
  };
}

/** The explanation and the picture for a run's conflict. What the checker knows comes before what the order of the bars suggests. */
export function explainConflict(
  { calls, criterion, rivals, anomaly }: Conflict,
  faults: readonly FaultPeriod[],
): ReturnType<typeof explainHistory> {
  const { explanation, picture } = explainHistory(calls, criterion, faults);
  const marking = (contradicted: number, culprit: number): HistoryPicture => ({
    ...picture,
    contradicted: Math.max(-1, contradicted - picture.omitted),
    culprit: Math.max(-1, culprit - picture.omitted),
    correction: '',
  });
  if (anomaly) {
    const reasons = anomaly.reasons.map((sentence): Fact => ({ kind: 'authored', sentence }));
    return { explanation: blameClient('', { kind: 'anomaly', sentence: anomaly.sentence }, reasons), picture: marking(-1, -1) };
  }
  if (!rivals) return { explanation, picture };
  const [first, second] = [calls[rivals[0]] as HistoryBar, calls[rivals[1]] as HistoryBar];
  const rival: Fact = { kind: 'rival-call', client: first.client, call: first.call, value: first.value ?? '' };
  return { explanation: blameResult(second, rival), picture: marking(...rivals) };
}

/** Who is hurt by a conflict: two rivals, or else the call whose result can't be explained. */
export function listWrongAnswers(conflict: Conflict): Fact[] {
  const { culprit, omitted } = explainConflict(conflict, []).picture;
  const positions = conflict.rivals ?? (culprit < 0 ? [] : [culprit + omitted]);
  const roles = conflict.rivals ? (['first', 'second'] as const) : (['alone'] as const);
  return positions
    .flatMap((position) => conflict.calls[position] ?? [])
    .map(({ client, call, value = '', invokedAt }, at) => ({
      kind: 'wrong-answer',
      client,
      call,
      value,
      as: roles[at] ?? 'alone',
      at: invokedAt,
    }));
}

function explainCall(count: number, culprit: HistoryBar | undefined, other: HistoryBar | undefined, isRegister: boolean): Explanation {
  if (!culprit) return blameClient('', { kind: 'no-order', count }, count === 1 ? [] : [{ kind: 'no-culprit' }]);
  if (!other) return blameResult(culprit, { kind: 'conflicting-calls', count: count - 1 });
  const client = other.client === culprit.client ? null : other.client;
  if (!isRegister) return blameResult(culprit, { kind: 'earlier-call', client, call: other.call, value: other.value ?? null });
  const written = writtenValue(other);
  const missed = written ?? readValue(other) ?? '';
  return blameClient(
    culprit.client,
    { kind: 'stale-read', value: readValue(culprit) ?? '', client, missed, isWrite: written !== null },
    [],
  );
}

function blameResult(bar: HistoryBar, reason: Fact): Explanation {
  return blameClient(bar.client, { kind: 'wrong-result', call: bar.call, value: bar.value ?? '' }, [reason]);
}

function blameClient(name: string, outcome: Outcome, facts: readonly Fact[]): Explanation {
  return { subject: { kind: 'node', name }, outcome, trigger: noTrigger, facts };
}

function latest(calls: readonly HistoryBar[]): HistoryBar | undefined {
  return calls.toSorted((a, b) => (a.to ?? 0) - (b.to ?? 0)).at(-1);
}

/** The result of a plain read of a register: `Read()`, or `read` in a recording. */
function readValue(bar: HistoryBar): string | null {
  return /^(?:read|get)(?:\(\))?$/i.test(bar.call) ? (bar.value ?? null) : null;
}

/** The argument of a plain write to a register: `Write(v: 3)`, or `write 3` in a recording. */
function writtenValue({ call }: HistoryBar): string | null {
  const [, named, bare] = /^(?:write|put|set)(?:\(\w+: ([^,]*)\)| (\S+))$/i.exec(call) ?? [];
  return named ?? bare ?? null;
}
