import * as fc from 'fast-check';

/** Random choices from fast-check's seeded source. */
export class Dice {
  constructor(private readonly random: fc.Random) {}

  /** Dice whose throws leave these as they are, so that a seed keeps its other choices. */
  fork(): Dice {
    return new Dice(this.random.clone());
  }

  between(least: number, most: number): number {
    return this.random.nextInt(least, most);
  }

  chance(percent: number): boolean {
    return this.between(1, 100) <= percent;
  }

  pick<const Item>(items: readonly Item[]): Item {
    return items[this.between(0, items.length - 1)]!;
  }

  /** Up to `count` different items. */
  several<Item>(items: readonly Item[], count: number): Item[] {
    const left = [...items];
    return Array.from({ length: Math.min(count, items.length) }, () => left.splice(this.between(0, left.length - 1), 1)[0]!);
  }

  each<Item>(percent: number, items: readonly Item[]): Item[] {
    return items.filter(() => this.chance(percent));
  }

  maybe<Value>(percent: number, value: Value): Value | null {
    return this.chance(percent) ? value : null;
  }

  times<Value>(least: number, most: number, make: (at: number) => Value): Value[] {
    return Array.from({ length: this.between(least, most) }, (_, at) => make(at));
  }

  /** Mostly a few seconds, so that the steps of a recovery often race. */
  seconds(): number {
    return this.chance(95) ? this.between(1, 9) : 40;
  }
}

/** Systems that fast-check shows as source text, and doesn't shrink. */
export function drawnBy<Drawn extends { readonly text: string }>(draw: (dice: Dice) => Drawn): fc.Arbitrary<Drawn> {
  return new (class extends fc.Arbitrary<Drawn> {
    generate(random: fc.Random): fc.Value<Drawn> {
      const drawn = draw(new Dice(random));
      return new fc.Value(Object.defineProperty(drawn, fc.toStringMethod, { value: () => `\n${drawn.text}\n` }), undefined);
    }

    canShrinkWithoutContext(_: unknown): _ is Drawn {
      return false;
    }

    shrink(): IteratorObject<fc.Value<Drawn>> {
      return [].values();
    }
  })();
}
