import type { HistoryOperation, OperationKind, SequentialModel } from './model.ts';

/**
 * The session order of a history. The calls of one client form a session, in which a call precedes another if it was
 * answered before the other was invoked. Concurrent calls of one client are therefore unordered. An unanswered call
 * precedes nothing, since it may take effect at any later time.
 */
export class Sessions {
  /** The operations in order of invocation. Unanswered reads are omitted, because they have neither an effect nor a result. */
  readonly operations: readonly HistoryOperation[];
  readonly kinds: readonly OperationKind[];
  /** Each client's operations, as indices into `operations`. */
  readonly sessions: readonly (readonly number[])[];

  constructor(history: readonly HistoryOperation[], model: SequentialModel) {
    const kind = (operation: HistoryOperation): OperationKind => model.kind?.(operation.operation) ?? 'both';
    this.operations = history
      .filter((operation) => operation.response !== null || kind(operation) !== 'read')
      .sort((a, b) => a.call - b.call || a.id - b.id);
    this.kinds = this.operations.map(kind);
    this.sessions = [...Map.groupBy(this.operations.keys(), (index) => this.at(index).client).values()];
  }

  at(index: number): HistoryOperation {
    return this.operations[index] as HistoryOperation;
  }

  /** Whether `a` comes before `b` in their session. */
  before(a: number, b: number): boolean {
    const first = this.at(a);
    const second = this.at(b);
    return first.client === second.client && first.response !== null && first.response < second.call;
  }

  answered(index: number): boolean {
    return this.at(index).response !== null;
  }

  updates(index: number): boolean {
    return this.kinds[index] !== 'read';
  }

  /** Whether the operation has a known result that can reveal something about the state. */
  observes(index: number): boolean {
    return this.kinds[index] !== 'write' && this.answered(index);
  }

  /**
   * For each maximal observing operation of a session, lists that operation and the observing operations that precede
   * it. A session without concurrent calls yields a single list.
   */
  experiences(session: readonly number[]): readonly (readonly number[])[] {
    const observed = session.filter((index) => this.observes(index));
    const last = observed.filter((index) => !observed.some((other) => this.before(index, other)));
    return last.map((index) => observed.filter((other) => other === index || this.before(other, index)));
  }

  /**
   * The immediate predecessors of each operation in its session. Their transitive closure is the session order. The
   * result's size is linear in the number of operations times the number of calls that a client has outstanding at
   * once.
   */
  predecessors(): readonly (readonly number[])[] {
    const result: number[][] = this.operations.map(() => []);
    for (const session of this.sessions) {
      const answered = session.filter((index) => this.answered(index));
      for (const index of session) {
        const earlier = answered.filter((other) => this.before(other, index));
        // A call that was answered before the latest of these invocations is only a transitive predecessor.
        const latest = Math.max(...earlier.map((other) => this.at(other).call));
        result[index] = earlier.filter((other) => (this.at(other).response as number) >= latest);
      }
    }
    return result;
  }
}
