/** Explains a violation in a history of registers: which write a read missed, and how its client knew of that write. */

import { counted } from '../../base/units.ts';
import type { Criterion } from '../../language/model/builtins/criteria.ts';
import type { HistoryOperation, SequentialModel } from './model.ts';
import { accessesOf, writersOf } from './registers.ts';
import { Sessions } from './sessions.ts';

/** The criteria that are violated when an effect is seen without its cause. */
const causalCriteria: ReadonlySet<Criterion> = new Set([
  'causal',
  'read_your_writes',
  'monotonic_reads',
  'monotonic_writes',
  'writes_follow_reads',
]);

/**
 * Describes the causal chain through which a reader knew of a write, and the older value that it read instead (the
 * patterns WriteCORead and WriteCOInitRead of Bouajjani et al., POPL 2017). Returns null for any other kind of
 * violation.
 */
export function reasonOf(
  criterion: Criterion,
  part: readonly HistoryOperation[],
  model: SequentialModel,
  textOf: (operation: HistoryOperation) => string,
): string | null {
  if (!causalCriteria.has(criterion)) return null;
  const sessions = new Sessions(part, model);
  const { operations } = sessions;
  const accesses = accessesOf(operations, model);
  if (!accesses) return null;
  const writers = accesses.map((access, index) => (access.kind === 'read' ? writersOf(access, accesses, null, index) : []));
  /** A shortest causal chain between two calls, following session order and reads-from edges. */
  const chain = (from: number, to: number): readonly number[] | null => {
    const reached = new Map<number, number>([[from, -1]]);
    for (const at of reached.keys()) {
      for (const next of operations.keys()) {
        const known = sessions.before(at, next) || (writers[next]?.length === 1 && writers[next]?.[0] === at);
        if (known && !reached.has(next)) reached.set(next, at);
      }
    }
    if (!reached.has(to)) return null;
    const path: number[] = [];
    for (let at = to; at >= 0; at = reached.get(at) as number) path.unshift(at);
    return path;
  };
  const text = (index: number): string => `\`${textOf(sessions.at(index))}\``;
  const through = (path: readonly number[]): string =>
    path.length > 2 ? `through ${path.slice(1, -1).map(text).join(' and ')}` : 'same client';
  for (const [read, access] of accesses.entries()) {
    if (access.kind !== 'read' || writers[read]?.length !== 1) continue;
    const writer = writers[read]?.[0] as number;
    for (const [missed, other] of accesses.entries()) {
      if (other.kind !== 'write' || other.key !== access.key || missed === writer) continue;
      const known = chain(missed, read);
      const replaced = writer < 0 ? [] : chain(writer, missed);
      if (!known || !replaced) continue;
      const expected = `${text(read)} misses ${text(missed)}, which came before it (${through(known)})`;
      if (writer < 0) return `${expected}, and shows the initial value`;
      return `${expected}, and shows the older ${text(writer)} (${through(replaced)})`;
    }
  }
  return null;
}

/** What the last read of a history should have returned, if it is a number and the order of the updates doesn't matter. Otherwise null. */
export function expectedTotal(history: readonly HistoryOperation[], model: SequentialModel): string | null {
  const isRead = ({ operation }: HistoryOperation): boolean => model.kind?.(operation) === 'read';
  const read = history.findLast((each) => isRead(each) && each.response !== null);
  const updates = history.filter((each) => !isRead(each));
  if (!read || typeof read.result !== 'number' || !updates.every(({ operation }) => model.commutes?.(operation))) return null;
  const answered = updates.filter(({ response }) => response !== null);
  const state = answered.reduce((before, { operation, args }) => model.apply(before, operation, args).state, model.initial());
  const open = answered.length < updates.length ? `, without the ${updates.length - answered.length} that got no answer` : '';
  return `the ${counted(answered.length, 'acknowledged update')} should give ${model.apply(state, read.operation, read.args).result}${open}`;
}
