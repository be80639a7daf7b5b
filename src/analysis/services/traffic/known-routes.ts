import { getOrInsert } from '../../../base/get-or-insert.ts';
import type { Entry } from './flows.ts';
import type { Hop } from './hops.ts';
import { withStations } from './with-stations.ts';

export type ChangeHops = (hops: readonly Hop[]) => readonly Hop[];

/** The fields of a hop that are compared by identity. */
const references: readonly string[] = ['pool', 'limits', 'need', 'hops', 'detours'];

/** Many moments of many disasters have the same routes. This makes equal lists of hops identical, so that they are solved once. */
export class KnownRoutes {
  private readonly numbers = new Map<unknown, number>();
  private readonly lists = new Map<string, readonly Hop[]>();
  private readonly solutions = new Map<string, ChangeHops>();

  /** Returns the function that `solve` gives for equal entries. */
  solve(entries: readonly Entry[], solve: (entries: readonly Entry[]) => ChangeHops): ChangeHops {
    const intern = withStations(
      (station) => station,
      undefined,
      (hops) => getOrInsert(this.lists, this.writeKey(hops), () => hops),
    );
    const interned = entries.map(({ source, hops }) => ({ source, hops: intern(hops) }));
    const key = interned.map(({ source, hops }) => [source, hops].map(this.identify)).join();
    const load = getOrInsert(this.solutions, key, () => solve(interned));
    return (hops) => load(intern(hops));
  }

  private writeKey(hops: readonly Hop[]): string {
    return JSON.stringify(hops, (field, value) => {
      if (field === 'behind') return value.map(this.identify);
      return references.includes(field) ? this.identify(value) : value;
    });
  }

  private readonly identify = (part: unknown): number => getOrInsert(this.numbers, part, () => this.numbers.size);
}
