import type { Versions } from '../../base/versions.ts';
import { asAnswer } from '../../findings/verdict.ts';
import type { FaultModel } from '../../language/model/system.ts';
import type { Assessment } from '../engine/index.ts';
import type { Guarantee, Standing } from './guarantees.ts';
import type { Figure, Score, Scorecard, ScoreKey, Scorer } from './scorecard.ts';

/* The meaning of "worse", for quick fixes, repairs, `plan` and `diff`. */

export type Trend = 'worse' | 'better';

/** A computed figure has changed only if it differs by more than this share. */
const tolerance = 0.05;

/** The differences in times that are too small to matter, in ns. */
export const leastDifference: Readonly<Record<'downtime' | 'pause', number>> = { downtime: 10e9, pause: 50e6 };

/** Without `noise`, the values are exact. */
export function compareValues({ old, now }: Versions<number>, noise?: number): Trend | null {
  const exceeds = (a: number, b: number): boolean => (noise === undefined ? a > b : a > b * (1 + tolerance) && a - b > noise);
  if (exceeds(now, old)) return 'worse';
  return exceeds(old, now) ? 'better' : null;
}

/** An open answer is worse than "holds", and better than "breaks". The old one is only computed if it matters. */
function isWorseAnswer(old: () => Standing, now: Standing): boolean {
  if (now === true) return false;
  return now === false ? old() !== false : old() === true;
}

export interface WeakerGuarantee extends Versions<Standing> {
  readonly guarantee: Guarantee;
}

/** The guarantees that the same faults leave worse off in the new version. */
export function* findWeakerGuarantees(guarantees: readonly Guarantee[], assessed: Versions<Assessment>): Generator<WeakerGuarantee> {
  for (const guarantee of guarantees) {
    const now = guarantee.standingIn(assessed.now);
    const findOld = (): Standing => guarantee.standingIn(assessed.old);
    if (isWorseAnswer(findOld, now)) yield { guarantee, old: findOld(), now };
  }
}

export interface FigureChange<Item> extends Versions<Item> {
  readonly trend: Trend;
}

export interface Counterparts<Item> {
  readonly old: Item;
  readonly now: Item | undefined;
}

type Listing<Subject, Item> = (card: Scorecard, subject: Subject) => readonly Item[];

/** One subject in two versions of a system. */
export class Comparison<Subject> {
  /**
   * @param models the fault models that both versions have.
   * @param survival how the faults that the subject survives have changed, if that is known.
   */
  constructor(
    readonly cards: Versions<Scorecard>,
    readonly subject: Versions<Subject>,
    private readonly models: readonly Versions<FaultModel>[],
    readonly survival: Trend | null = null,
  ) {}

  about<Other>(subject: Versions<Other>): Comparison<Other> {
    return new Comparison(this.cards, subject, this.models, this.survival);
  }

  /** A score that is gone counts as open. */
  findWorseScores(kind: Scorer<Subject>): Counterparts<Score>[] {
    const pairs = this.pair((card, subject) => card.get(kind, subject)).filter(({ old, now }) => !old.isRedundant && !now?.isRedundant);
    return pairs.filter(({ old, now }) => isWorseAnswer(() => asAnswer(old.verdict), now ? asAnswer(now.verdict) : 'undecided'));
  }

  findLaxerLimits<Limit extends Figure>(list: Listing<Subject, Limit> = () => []): Counterparts<Limit>[] {
    return this.pair(list).filter(({ old, now }) => compareValues({ old: old.value, now: now?.value ?? Infinity }) === 'worse');
  }

  /** The figures that both versions have, and that differ. */
  compareFigures<Item extends Figure>(list: Listing<Subject, Item> = () => []): FigureChange<Item>[] {
    return this.pair(list).flatMap(({ old, now }) => {
      const trend = now && compareValues({ old: old.value, now: now.value }, now.noise);
      return trend ? { old, now, trend } : [];
    });
  }

  /** Items with equal keys are paired in their order. */
  private pair<Item extends ScoreKey>(list: Listing<Subject, Item>): Counterparts<Item>[] {
    const { cards, subject, models } = this;
    const makeKey = (side: keyof Versions<unknown>, { faults, part }: Item): string =>
      `${faults && models.findIndex((model) => model[side] === faults)} ${part}`;
    const before = list(cards.old, subject.old).filter(({ faults }) => faults === null || models.some(({ old }) => old === faults));
    if (before.length === 0) return [];
    const after = Map.groupBy(list(cards.now, subject.now), (item) => makeKey('now', item));
    return before.map((old) => ({ old, now: after.get(makeKey('old', old))?.shift() }));
  }
}
