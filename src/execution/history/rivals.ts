import { uniqueBy } from '../../base/unique-by.ts';
import { partitions } from './linearizability.ts';
import type { HistoryOperation, SequentialModel } from './model.ts';

/** Longer counterexamples have too many pairs. */
const maxCalls = 30;

/**
 * Two of the `offending` calls that were both answered as if they came first, such as two compare-and-sets that both
 * replaced one value. No state that the history leads to explains both results, and no third call can have come between them.
 */
export function rivalsIn(
  offending: readonly HistoryOperation[],
  history: readonly HistoryOperation[],
  model: SequentialModel,
): readonly [HistoryOperation, HistoryOperation] | null {
  const contenders = offending.filter(({ operation, response }) => response !== null && (model.kind?.(operation) ?? 'both') === 'both');
  if (contenders.length < 2 || contenders.length > maxCalls) return null;
  const part = partitions(history, model).find((each) => each.some(({ id }) => id === contenders[0]?.id)) ?? history;
  const updates = part.filter(({ operation }) => model.kind?.(operation) !== 'read');
  const states = statesOf(updates, model);

  /** The state after a call, or null if the call can't have had its result in this state. */
  const after = (state: unknown, { operation, args, response, result }: HistoryOperation): { readonly state: unknown } | null => {
    const next = model.apply(state, operation, args);
    return response === null || model.resultKey(operation, next.result) === model.resultKey(operation, result) ? next : null;
  };
  const changes = (state: unknown, call: HistoryOperation): boolean => {
    const next = after(state, call);
    return next !== null && model.stateKey(next.state) !== model.stateKey(state);
  };
  const excludes = (first: HistoryOperation, second: HistoryOperation): boolean => {
    const between = updates.filter(
      ({ id, call, response }) =>
        id !== first.id && id !== second.id && call <= (second.response as number) && (response ?? Infinity) >= first.call,
    );
    return states.every((state) => {
      const next = after(state, first);
      return next === null || (after(next.state, second) === null && !between.some((call) => changes(next.state, call)));
    });
  };
  const pairs = contenders.flatMap((first, at) => contenders.slice(at + 1).map((second) => [first, second] as const));
  const bothWin = ([a, b]: (typeof pairs)[number]): boolean => states.some((state) => changes(state, a) && changes(state, b));
  return pairs.find((pair) => bothWin(pair) && excludes(pair[0], pair[1]) && excludes(pair[1], pair[0])) ?? null;
}

/** The different states that the updates pass through, in the order of their invocation. */
function statesOf(updates: readonly HistoryOperation[], model: SequentialModel): unknown[] {
  const states = [model.initial()];
  for (const { operation, args } of updates) states.push(model.apply(states.at(-1), operation, args).state);
  return uniqueBy(states, (state) => model.stateKey(state));
}
