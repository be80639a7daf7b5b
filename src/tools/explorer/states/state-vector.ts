/*
 * A global state is a short vector of integers. Node states, messages, histories and so on are interned, and the vector holds their ids:
 *
 *   node states | budgets | history | moment, lastFault (with a clock) or obligations (with liveness) | faultState | signatures | messages
 *
 * The messages are a sorted multiset, so equal states have equal vectors.
 */

/** The names of the slots of a state vector. A slot that an exploration doesn't need is left out, and its index is -1. */
export class StateLayout {
  /** The remaining timeouts, crashes and duplicates (`Budgets`). */
  readonly budgets: number;
  /** The calls and answers that clients have seen (`ClientHistories`). */
  readonly history: number;
  /** The current time and the time of the last fault, as moments of the `Clock`. */
  readonly moment: number;
  readonly lastFault: number;
  /** The open `eventually` and `leads_to` properties (`Obligations`). */
  readonly obligations: number;
  /** The partitions, omissions, pauses and outages (`NetworkFaults`). */
  readonly faultState: number;
  /** The signatures that Byzantine nodes have seen (`SeenSignatures`). */
  readonly signatures: number;
  /** The number of slots before the first message. */
  readonly head: number;

  /** The first `nodeCount` slots hold the node states, by node index. */
  constructor(
    readonly nodeCount: number,
    has: { readonly clock: boolean; readonly obligations: boolean; readonly faultState: boolean; readonly signatures?: boolean },
  ) {
    let next = nodeCount;
    const slot = (isUsed: boolean): number => (isUsed ? next++ : -1);
    this.budgets = slot(true);
    this.history = slot(true);
    this.moment = slot(has.clock);
    this.lastFault = slot(has.clock);
    this.obligations = slot(has.obligations);
    this.faultState = slot(has.faultState);
    this.signatures = slot(has.signatures === true);
    this.head = next;
  }
}
