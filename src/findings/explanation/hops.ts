/* The way of a value from member to member. Times are in ns. */

/** In the order in which they follow each other. */
export const hopParts = ['held', 'waiting', 'uplinks', 'flight', 'handlers'] as const;
export type HopPart = (typeof hopParts)[number];

/**
 * How long a value takes from one member to the next: `held` while a fault keeps them apart, `waiting` until it is sent, in `uplinks`,
 * downlinks and links with a bandwidth, in `flight`, and in the inbox and the `handlers` of its receiver.
 */
export interface Hop extends Readonly<Record<Exclude<HopPart, 'held'>, number>> {
  readonly held?: number;
  readonly from: string;
  readonly to: string;
}

/** The parts that take any time, the longest first. */
export function sumHops(hops: readonly Hop[]): { readonly part: HopPart; readonly time: number }[] {
  const sums = hopParts.map((part) => ({ part, time: hops.reduce((sum, hop) => sum + (hop[part] ?? 0), 0) }));
  return sums.filter(({ time }) => time > 0).sort((a, b) => b.time - a.time);
}
