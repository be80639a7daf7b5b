/** A call as `longestOutage` needs it. All times are in ns. */
export interface TimedCall {
  readonly invokedAt: number;
  /** -1 if it was never answered. */
  readonly answeredAt: number;
  /** When the client gave up, or -1 if it didn't. */
  readonly gaveUpAt: number;
}

export interface Downtime {
  /** The longest outage in ns. */
  readonly longest: number;
  /** When it ended, in ns. */
  readonly endedAt: number;
  /** Whether calls were still failing at the end, so that the last outage may be longer than any that was measured. */
  readonly isUnfinished: boolean;
}

/**
 * The longest time for which clients waited without any call being answered. `calls` are in the order of invocation.
 *
 * An outage starts with a call, or with the previous answer if a call was already waiting, and ends with the next
 * answer to any call. A call stops counting once a later call has been answered, because a single lost request is no
 * outage. The cold start, which lasts until the first answer or the first fault, doesn't count unless no call is ever
 * answered. At the end of the run, a call that has waited for less than `grace`, or is on schedule, is taken to be in flight.
 * If single calls kept timing out after the longest outage, for example at a crashed server, it takes two more to start a new one.
 */
export function longestOutage<Call extends TimedCall>(
  calls: readonly Call[],
  end: number,
  firstFault: number,
  grace: number,
  isOnSchedule: (call: Call) => boolean = () => false,
): Downtime {
  const answers = calls.flatMap(({ answeredAt }, index) => (answeredAt < 0 ? [] : [{ answeredAt, index }]));
  answers.sort((a, b) => a.answeredAt - b.answeredAt);
  let since = answers[0] ? Math.min(answers[0].answeredAt, firstFault) : 0;
  let oldest = 0;
  let longest = 0;
  let recovered = 0;
  for (const { answeredAt, index } of answers) {
    const waiting = calls[oldest];
    const waited = waiting ? answeredAt - Math.max(since, waiting.invokedAt) : 0;
    if (waited > longest) [longest, recovered] = [waited, answeredAt];
    since = answeredAt;
    oldest = Math.max(oldest, index + 1);
  }
  const unanswered = calls.slice(oldest);
  if (!unanswered[0]) return { longest, endedAt: recovered, isUnfinished: false };
  const until = unanswered.reduce((latest, { gaveUpAt }) => Math.max(latest, gaveUpAt < 0 ? end : gaveUpAt), 0);
  const last = until - Math.max(since, unanswered[0].invokedAt);
  const timeout = calls
    .slice(0, oldest)
    .reduce((most, { invokedAt, gaveUpAt }) => (invokedAt >= recovered ? Math.max(most, gaveUpAt - invokedAt) : most), 0);
  const failed = unanswered.filter(({ invokedAt, gaveUpAt }) => gaveUpAt >= 0 || end - invokedAt > timeout);
  const isUnfinished =
    timeout > 0
      ? failed.length > 1 || failed.some(({ gaveUpAt }) => gaveUpAt < 0)
      : (last >= grace && !unanswered.every(isOnSchedule)) || unanswered.some(({ gaveUpAt }) => gaveUpAt >= 0);
  return { longest: Math.max(longest, last), endedAt: last > longest ? until : recovered, isUnfinished };
}
