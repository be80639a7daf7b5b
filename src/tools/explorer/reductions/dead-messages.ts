/*
 * Drops messages that their receiver ignores in its current state and in every state that it can reach, such as votes of an old term.
 * Delivering such a message changes nothing, so states that differ only in dead messages are equivalent.
 *
 * The reachable states of a node are learned from the step cache while the search runs, and each new step is checked against the messages
 * that were dropped. If one of them matters after all, the reduction is refuted: the runs so far are real, but some are missing, and the
 * search must start again. Verdicts depend only on the cached steps, so all workers drop the same messages.
 */

import type { CachedStep, StepCache } from '../nodes/step-cache.ts';
import type { MessageFilter } from '../transitions/state-builder.ts';

const unknown = 0;
const live = 1;
const dead = 2;
const visiting = 3;

export class DeadMessages implements MessageFilter {
  isRefuted = false;
  /** By node state and message. `live` is final, but `dead` can be revoked. */
  private readonly verdicts: Uint8Array[] = [];
  private readonly dropped: number[][] = [];
  private readonly successors: number[][] = [];
  private readonly predecessors: number[][] = [];
  private validated = 0;

  constructor(private readonly cache: StepCache) {}

  /** Starts a pass, and forgets which messages were dropped. */
  begin(): void {
    this.validate();
    this.isRefuted = false;
    for (const [state, messages] of this.dropped.entries()) {
      const verdicts = this.verdicts[state] as Uint8Array;
      for (const message of messages ?? []) if (verdicts[message] === dead) verdicts[message] = unknown;
    }
    this.dropped.length = 0;
  }

  /** Forgets all steps, after the cache was emptied. */
  reset(): void {
    this.successors.length = 0;
    this.predecessors.length = 0;
    this.verdicts.length = 0;
    this.dropped.length = 0;
    this.validated = 0;
  }

  /** The dropped messages for a checkpoint, as a flat list of pairs of a node state and a message. */
  get droppedPairs(): readonly number[] {
    return this.dropped.flatMap((messages, state) =>
      messages.flatMap((message) => (this.verdicts[state]?.[message] === dead ? [state, message] : [])),
    );
  }

  /** Drops the messages of a checkpoint again. */
  restore(dropped: readonly number[], isRefuted: boolean): void {
    for (let i = 0; i < dropped.length; i += 2) this.isDead(dropped[i] as number, dropped[i + 1] as number);
    this.isRefuted = isRefuted;
  }

  isDead(state: number, message: number): boolean {
    const content = this.cache.messages.contentOf(message);
    const verdict = this.verdicts[state]?.[content];
    return verdict === live ? false : verdict === dead || this.decide(state, content);
  }

  /** Adds the new steps of the cache to each node's state graph, and checks that dropped messages stay dead along them. */
  validate(): void {
    const { cache, successors } = this;
    for (; this.validated < cache.entries.length; this.validated++) {
      const { state, first } = cache.entries[this.validated] as CachedStep;
      for (let outcome = first; outcome !== 0; outcome = cache.outcomes.alternativeOf(outcome)) {
        const next = cache.outcomes.nextOf(outcome);
        if (next === state || cache.outcomes.isFatal(outcome)) continue;
        successors[state] ??= [];
        const known = successors[state] as number[];
        if (known.includes(next)) continue;
        known.push(next);
        this.predecessors[next] ??= [];
        (this.predecessors[next] as number[]).push(state);
        for (const message of this.dropped[state] ?? []) {
          if (this.verdicts[state]?.[message] === dead && !this.isDead(next, message)) this.revive(state, message);
        }
      }
    }
  }

  /** Marks a dropped message as live in this state and in the states that lead to it. */
  private revive(state: number, message: number): void {
    this.isRefuted = true;
    const revived = [state];
    this.mark(state, message, live);
    for (const each of revived) {
      for (const predecessors of this.predecessors[each] ?? []) {
        if (this.verdicts[predecessors]?.[message] !== dead) continue;
        this.mark(predecessors, message, live);
        revived.push(predecessors);
      }
    }
  }

  /** Searches the known successors of a node state for one that reacts to the message. */
  private decide(state: number, message: number): boolean {
    const reached = [state];
    const from = [-1];
    this.mark(state, message, visiting);
    for (let at = 0; at < reached.length; at++) {
      const each = reached[at] as number;
      let matters = !this.cache.ignores(each, message);
      if (!matters) {
        for (const next of this.successors[each] ?? []) {
          const verdict = this.verdicts[next]?.[message] ?? unknown;
          matters ||= verdict === live;
          if (verdict !== unknown) continue;
          this.mark(next, message, visiting);
          reached.push(next);
          from.push(at);
        }
      }
      if (!matters) continue;
      for (const other of reached) this.mark(other, message, unknown);
      for (let back = at; back >= 0; back = from[back] as number) this.mark(reached[back] as number, message, live);
      return false;
    }
    for (const each of reached) {
      this.mark(each, message, dead);
      this.dropped[each] ??= [];
      (this.dropped[each] as number[]).push(message);
    }
    return true;
  }

  private mark(state: number, message: number, verdict: number): void {
    let row = this.verdicts[state];
    if (row === undefined || message >= row.length) {
      const longer = new Uint8Array(Math.max(message + 32, 2 * (row?.length ?? 0)));
      if (row) longer.set(row);
      row = longer;
      this.verdicts[state] = row;
    }
    row[message] = verdict;
  }
}
