/**
 * Derives ordering constraints for registers from the reads-from relation (the rules of Gibbons & Korach 1997, and of
 * Bouajjani, Enea, Guerraoui & Hamza, POPL 2017, for causal memory). A cycle among the constraints refutes a history in
 * polynomial time. Without a cycle, little is left to search.
 */

import type { Budget, HistoryOperation, RegisterAccess, SequentialModel } from './model.ts';
import type { Precedence } from './precedence.ts';

/** The register access of each operation, or null if any operation isn't a plain read or write. */
export function accessesOf(operations: readonly HistoryOperation[], model: SequentialModel): readonly RegisterAccess[] | null {
  const accesses = operations.map((operation) => model.register?.(operation) ?? null);
  return accesses.every((access) => access !== null) ? (accesses as RegisterAccess[]) : null;
}

/** The indices of the writes that a read may have read from. -1 stands for the initial value. */
export function writersOf(read: RegisterAccess, accesses: readonly RegisterAccess[], order: Precedence | null, index: number): number[] {
  const writers: number[] = [];
  for (let other = 0; other < accesses.length; other++) {
    const { kind, key, value } = accesses[other] as RegisterAccess;
    if (kind === 'write' && value === read.value && key === read.key && !order?.has(other, index)) writers.push(other);
  }
  return read.value === read.initial ? [-1, ...writers] : writers;
}

/**
 * Adds to `order` the constraints that follow if each of `reads` returns the latest value. If r reads from w, then any
 * other write that precedes r also precedes w, and any write that follows w also follows r. Reads with several possible
 * writers add nothing.
 *
 * Returns false if no order exists, for example because a `needed` item or one of its predecessors lies on a cycle.
 * Stops after half of the budget, which is sound because the derived constraints only prune the search.
 */
export function saturate(
  order: Precedence,
  accesses: readonly RegisterAccess[],
  reads: readonly number[],
  needed: readonly number[],
  budget: Budget,
): boolean {
  const least = budget.left / 2;
  const cost = 1 + (order.size >>> 4);
  const writes = [...accesses.keys()].filter((index) => accesses[index]?.kind === 'write');
  const writesTo = Map.groupBy(writes, (index) => accesses[index]?.key);
  const known: { readonly read: number; readonly writer: number; readonly others: readonly number[] }[] = [];
  for (const read of reads) {
    const access = accesses[read] as RegisterAccess;
    const writers = writersOf(access, accesses, order, read);
    const [writer] = writers;
    if (writer === undefined) return false;
    if (writers.length > 1) continue;
    if (writer >= 0) order.add(read, writer);
    known.push({ read, writer, others: (writesTo.get(access.key) ?? []).filter((other) => other !== writer) });
  }
  for (let changed = true; changed && budget.left > least;) {
    changed = false;
    for (const { read, writer, others } of known) {
      for (const other of others) {
        if (order.has(read, other)) {
          if (writer < 0) return false;
          if (order.add(writer, other)) {
            changed = true;
            budget.left -= cost;
          }
        }
        if ((writer < 0 || order.has(other, writer)) && order.add(other, read)) {
          changed = true;
          budget.left -= cost;
        }
      }
    }
  }
  return !needed.some((item) => order.has(item, item) || order.list(item).some((before) => order.has(before, before)));
}

/** Gives every write a unique value and every read the value of its chosen writer, which makes the reads-from relation unambiguous. */
export function withWriters(
  accesses: readonly RegisterAccess[],
  writers: ReadonlyMap<number, readonly number[]>,
): readonly RegisterAccess[] {
  return accesses.map((access, index) => {
    const [writer] = access.kind === 'write' ? [index] : (writers.get(index) ?? []);
    return { ...access, value: writer === undefined ? 'initial' : `write ${writer}`, initial: 'initial' };
  });
}
