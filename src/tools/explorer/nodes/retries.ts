import type { ExploredCall } from '../environment/explored-calls.ts';
import type { Ways } from '../environment/ways.ts';
import type { StepCache } from './step-cache.ts';

/** The timing of a client that may retry. */
export interface RetryState {
  /** The first attempt was sent between `from` and `to`, in ns. */
  readonly from: number;
  readonly to: number;
  /** The time in ns by which the client has an answer. It is infinite while there is none, or if the answer may be lost. */
  readonly answerDeadline: number;
  /** The node that answered, or -1. */
  readonly by: number;
}

/**
 * With a clock, a client retries exactly when its `timeout` expires without an answer. Only the arrival of a call is a step, so the time at
 * which it was sent is known only as an interval. Each further attempt narrows that interval.
 */
export class Retries {
  private readonly earliest: readonly ((arrival: number) => number)[];

  constructor(
    private readonly cache: StepCache,
    private readonly ways: Ways,
    private readonly calls: readonly ExploredCall[],
    /** Whether attempts may be lost, so that a later one is the next to arrive. */
    private readonly mayMiss: boolean,
    /** Whether a crashed node's machine refuses calls. The next attempt then follows without a wait. */
    private readonly mayRefuse: boolean,
  ) {
    this.earliest = calls.map(({ call, handle }) => {
      const latest = (sentAt: number): number =>
        Math.max(...call.targets.map((node) => cache.messages.deadlinesOf(ways.find(handle.client, node), sentAt).latest));
      const settled = cache.clock?.gst ?? 0;
      const [first, longest] = [latest(0), latest(settled) - settled];
      return (arrival) => (arrival <= first ? 0 : arrival - longest);
    });
  }

  /** The state of a client whose first attempt arrives at time `now`. */
  begin(call: number, now: number): RetryState {
    return { from: this.sentFrom(call, now), to: now, answerDeadline: Number.POSITIVE_INFINITY, by: -1 };
  }

  /** The possible states if another attempt arrives at time `now`, each with the new number of attempts. `made` is the number so far. */
  next(
    call: number,
    retryState: RetryState,
    made: number,
    now: number,
  ): readonly { readonly made: number; readonly retryState: RetryState }[] {
    const { timeout, retries } = (this.calls[call] as ExploredCall).call;
    const results: { readonly made: number; readonly retryState: RetryState }[] = [];
    for (let before = made; before <= (this.mayMiss ? retries : Math.min(made, retries)); before++) {
      const wait = before * (timeout ?? 0);
      const from = Math.max(retryState.from, this.sentFrom(call, now) - wait);
      const to = Math.min(retryState.to, this.mayRefuse ? now : Math.min(now, retryState.answerDeadline) - wait);
      if (from <= to) results.push({ made: before + 1, retryState: { ...retryState, from, to } });
    }
    return results;
  }

  /** Node `by` answers at time `now`. `isLost` says that the answer may be lost. */
  answered(call: number, retryState: RetryState, by: number, now: number, isLost: boolean): RetryState {
    if (isLost) return retryState;
    const { latest } = this.cache.messages.deadlinesOf(this.ways.find(by, (this.calls[call] as ExploredCall).handle.client), now);
    return latest < retryState.answerDeadline ? { ...retryState, answerDeadline: latest, by } : retryState;
  }

  /** Loses the answer if it may still be in flight at time `now`. */
  answerLost(retryState: RetryState, now: number): RetryState {
    return retryState.answerDeadline >= now ? { ...retryState, answerDeadline: Number.POSITIVE_INFINITY, by: -1 } : retryState;
  }

  private sentFrom(call: number, arrival: number): number {
    return (this.earliest[call] as (arrival: number) => number)(arrival);
  }
}
