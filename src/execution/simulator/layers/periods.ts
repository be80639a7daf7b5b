type Period = readonly [item: number, from: number, to: number];

/** When each of some numbers was in a set that is looked at from time to time. */
export class Periods {
  private readonly ended: Period[] = [];
  private since: Map<number, number> = new Map();

  update(items: readonly number[], time: number): void {
    const before = this.since;
    this.since = new Map(items.map((item) => [item, before.get(item) ?? time]));
    for (const [item, from] of before) if (!this.since.has(item)) this.ended.push([item, from, time]);
  }

  list(end: number): Period[] {
    return [...this.ended, ...Array.from(this.since, ([item, from]): Period => [item, from, end])];
  }
}
