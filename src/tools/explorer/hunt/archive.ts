import type { Random } from '../../../base/random.ts';
import type { Grade } from './abstractions.ts';
import type { Run } from './runs.ts';

/** A run that has reached a feature. */
export interface ArchiveEntry {
  run: Run;
  /** The number of its timeouts, calls and faults. Runs have only a few of those, so a cheaper run has more ways to go on. */
  readonly cost: number;
  /** How often the feature was reached at this cost, and how often the hunt went on from it. */
  visits: number;
  picks: number;
}

interface Shelf {
  readonly byFeature: Map<number, ArchiveEntry>;
  /** One list for each cost that occurs. */
  readonly levels: ArchiveEntry[][];
  readonly byCost: ArchiveEntry[][];
}

/** An abstraction with more features than this is too fine to tell anything, and takes no new ones. */
const maxFeatures = 20_000;
const maxEntries = 400_000;
/** The entry that was picked least among this many random ones is picked next. */
const tournamentSize = 6;
/** How the picks are divided among the grades of abstractions. */
const attention: Readonly<Record<Grade, number>> = { coarse: 3, exact: 2, detail: 1 };
/** A later run to a known feature replaces the stored one with at least this probability, because that one may be a dead end. */
const minReplacement = 1 / 16;

/** The runs from which a hunt goes on: for each feature of each abstraction, one of the cheapest runs that reach it, as in Go-Explore. */
export class Archive {
  private readonly shelves: Shelf[] = [];
  private readonly byGrade: Readonly<Record<Grade, Shelf[]>> = { coarse: [], exact: [], detail: [] };
  /** Each list of `byGrade` that is not empty, as often as its `attention` says. */
  private readonly lottery: (readonly Shelf[])[] = [];
  private size = 0;

  constructor(
    private readonly random: Random,
    private readonly gradeOf: (abstraction: number) => Grade,
  ) {}

  add(abstraction: number, feature: number, run: Run, cost: number): void {
    const shelf = this.shelves[abstraction] ?? this.newShelf(abstraction);
    // Small integers are faster as keys.
    const key = feature >> 1;
    const known = shelf.byFeature.get(key);
    if (known && known.cost <= cost) {
      if (known.cost === cost && this.random.chance(Math.max(minReplacement, 1 / ++known.visits))) known.run = run;
      return;
    }
    if (!known && shelf.byFeature.size >= (this.size < maxEntries ? maxFeatures : 1)) return;
    const entry = { run, cost, visits: 1, picks: 0 };
    this.size += 1;
    shelf.byFeature.set(key, entry);
    if (!shelf.byCost[cost]) {
      shelf.byCost[cost] = [];
      shelf.levels.push(shelf.byCost[cost]);
    }
    shelf.byCost[cost].push(entry);
  }

  /**
   * Picks an abstraction, then a cost, then an entry. So the few features of a coarse abstraction get as much attention as the many of
   * a fine one, and the few cheap runs as much as the many that have used up their budgets.
   */
  pick(): ArchiveEntry | null {
    const { random } = this;
    if (this.size === 0) return null;
    const any = <T>(items: readonly T[]): T => items[random.nextInt(items.length)] as T;
    const level = any(any(any(this.lottery)).levels);
    let best: ArchiveEntry | null = null;
    for (let round = 0; round < tournamentSize; round++) {
      // New entries are at the end, and should be tried soon.
      const share = random.nextFloat();
      const entry = level[level.length - 1 - Math.floor(level.length * share * share)] as ArchiveEntry;
      if (!best || entry.picks < best.picks) best = entry;
    }
    if (best) best.picks += 1;
    return best;
  }

  private newShelf(abstraction: number): Shelf {
    const shelf: Shelf = { byFeature: new Map(), levels: [], byCost: [] };
    this.shelves[abstraction] = shelf;
    const grade = this.gradeOf(abstraction);
    const group = this.byGrade[grade];
    if (group.push(shelf) === 1) for (let left = attention[grade]; left > 0; left--) this.lottery.push(group);
    return shelf;
  }
}
