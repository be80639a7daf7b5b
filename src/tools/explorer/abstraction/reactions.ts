import { grown } from '../../../base/grown.ts';
import type { StepCache } from '../nodes/step-cache.ts';

const unknown = -1;
/** The reaction of a node that ignores a message, or can't receive it now. Other reactions without an effect are below `unknown`. */
const ignored = 0;
const effectBits = 30;
const emptyRow = new Int32Array(0);

/**
 * Memoizes how each node state reacts to each message. A delivery has an effect if it can change the node, answer a call or fail. Its
 * reaction is then a positive mask, with one bit for each next state. A negative reaction means that the node only sends messages, as when
 * it rejects an old request.
 */
export class Reactions {
  private readonly rows: Int32Array[] = [];
  /** By node state, its next states in the order of their bits. Two of them may share a bit, which costs only precision. */
  private readonly nextStates: number[][] = [];
  private readonly replies: (readonly number[])[] = [];
  private readonly replyIds = new Map<string, number>();

  constructor(private readonly cache: StepCache) {}

  of(state: number, message: number): number {
    const row = this.rows[state] ?? emptyRow;
    const known = message < row.length ? (row[message] as number) : unknown;
    return known === unknown ? this.fill(state, message) : known;
  }

  /** The messages that are sent in a negative reaction. */
  repliesOf(reaction: number): readonly number[] {
    return this.replies[unknown - 1 - reaction] as readonly number[];
  }

  private fill(state: number, message: number): number {
    const { nextStates, rows } = this;
    while (rows.length <= state) nextStates[rows.push(emptyRow) - 1] = [];
    if (message >= (rows[state] as Int32Array).length) rows[state] = grown(rows[state] as Int32Array, message + 64, unknown);
    const reaction = this.compute(state, message);
    (rows[state] as Int32Array)[message] = reaction;
    return reaction;
  }

  private compute(state: number, message: number): number {
    const { actions, nodeStates, outcomes } = this.cache;
    if (!nodeStates.isUp(state) || nodeStates.isUnstarted[state] || nodeStates.localQueue[state]?.queue.length) return ignored;
    const nextStates = this.nextStates[state] as number[];
    const sent: number[] = [];
    let mask = 0;
    const first = this.cache.step(state, actions.firstMessage + message, 0);
    for (let outcome = first; outcome !== 0; outcome = outcomes.alternativeOf(outcome)) {
      const next = outcomes.nextOf(outcome);
      if (next === state && outcomes.isSilent(outcome)) {
        sent.push(...outcomes.sentOf(outcome));
        continue;
      }
      if (!nextStates.includes(next)) nextStates.push(next);
      mask |= 1 << (nextStates.indexOf(next) % effectBits);
    }
    if (mask !== 0 || sent.length === 0) return mask;
    const key = sent.join();
    if (!this.replyIds.has(key)) this.replyIds.set(key, unknown - this.replies.push(sent));
    return this.replyIds.get(key) as number;
  }
}
