/*
 * Tells the calls and `leads_to` requests that are merely in flight at the end of a run from those that are stuck. The evidence is how
 * long the answered ones have waited. All times are in ns.
 */

/** A wait is an outage if it lasts this many times as long as the median one. */
export const outageFactor: number = 10;

/** A wait can be a new record without being stuck, so it may exceed the longest one by this factor. */
const recordFactor: number = 2;

/** Waits grow if all of their last third exceed the median of their first third by this factor. */
const growthFactor: number = 1.5;

const fewestPerThird: number = 3;

/** What the answered waits give reason to expect. */
export interface ExpectedWait {
  /** A longer wait is in doubt if the answers have stopped. */
  readonly usual: number;
  /** A longer wait is stuck. */
  readonly limit: number;
}

/** A wait this short never looks like an outage: one second, or a tenth of a short run. */
export function graceOf(duration: number): number {
  return Math.min(1e9, duration / 10);
}

/**
 * Long waits excuse another one only if they are typical or recur throughout, unlike those during one election. Waits that keep growing
 * excuse none, because a backlog has caused them.
 * @param answered in the order of time.
 */
export function expectedWait(answered: Float64Array, grace: number): ExpectedWait {
  const longest = longestOf(answered);
  const thirds = thirdsOf(answered);
  const recurring = thirds ? Math.min(...thirds.map(longestOf)) : 0;
  const ordinary = Math.max(outageFactor * medianOf(answered), recordFactor * recurring);
  const outage = thirds && isGrowing(thirds) ? grace : Math.max(grace, ordinary);
  return { usual: Math.max(grace, Math.min(longest, outage)), limit: Math.min(recordFactor * longest, outage) };
}

interface AnsweredCall {
  readonly client: number;
  readonly invokedAt: number;
  readonly answeredAt: number;
}

/** A client that is slower than the others is measured by its own answers. */
export function expectWaitsOfClients(answered: readonly AnsweredCall[], grace: number): (client: number) => ExpectedWait {
  const expect = (calls: readonly AnsweredCall[]): ExpectedWait =>
    expectedWait(
      Float64Array.from(calls, ({ invokedAt, answeredAt }) => answeredAt - invokedAt),
      grace,
    );
  const ofAll = expect(answered);
  const own = [...Map.groupBy(answered, ({ client }) => client)].map(([client, calls]) => [client, expect(calls)] as const);
  const slow = new Map(own.filter(([, { usual }]) => usual > ofAll.limit));
  return (client) => slow.get(client) ?? ofAll;
}

type Thirds = readonly [Float64Array, Float64Array, Float64Array];

/** Null if there are too few waits to show a trend. */
function thirdsOf(waits: Float64Array): Thirds | null {
  const size = Math.floor(waits.length / 3);
  return size < fewestPerThird ? null : [waits.subarray(0, size), waits.subarray(size, -size), waits.subarray(-size)];
}

function isGrowing([first, , last]: Thirds): boolean {
  const usualAtFirst = medianOf(first);
  return last.every((wait) => wait > growthFactor * usualAtFirst);
}

function longestOf(waits: Float64Array): number {
  return waits.reduce((most, wait) => Math.max(most, wait), 0);
}

function medianOf(waits: Float64Array): number {
  return waits.toSorted()[Math.ceil(waits.length / 2) - 1] ?? 0;
}
