import { formatRatio, listed } from '../../../base/units.ts';
import type { ExpandContext } from './context.ts';

const roundingError = 1e-9;

/** The shares by which `across` deals nodes. Zones without a `share` divide what the zones beside them leave. */
export class ZoneShares {
  private readonly children: ReadonlyMap<number, readonly number[]>;

  constructor(
    private readonly written: readonly (number | null)[],
    parents: readonly number[],
  ) {
    this.children = Map.groupBy([...parents.keys()], (zone) => parents[zone] as number);
  }

  reportExcess(context: ExpandContext): void {
    for (const beside of this.children.values()) {
      const total = this.sumOf(beside);
      if (total <= 1 + roundingError) continue;
      const zones = context.code.zones.filter((_, zone) => beside.includes(zone) && this.written[zone] !== null);
      const message = `The shares of ${listed(zones.map(({ name }) => name))} add up to ${formatRatio(total)}, but they can be at most 100%.`;
      context.report('DS2002', 'error', (zones.at(-1) ?? context.code).nameSpan, message, { numbers: { share: total } });
    }
  }

  appliesTo(zones: readonly number[]): boolean {
    return zones.some((zone) => this.written[zone] !== null || this.appliesTo(this.children.get(zone) ?? []));
  }

  /** Each node goes to the innermost zone that is furthest below its share, so every range of nodes has nearly these shares. */
  deal(zones: readonly number[], size: number): number[] {
    const places = this.divide(zones, 1).map((place) => ({ ...place, owed: 0 }));
    return Array.from({ length: size }, () => {
      for (const place of places) place.owed += place.share;
      const next = places.reduce((most, place) => (place.owed > most.owed + roundingError ? place : most));
      next.owed -= 1;
      return next.zone;
    });
  }

  private divide(zones: readonly number[], whole: number): { readonly zone: number; readonly share: number }[] {
    const given = this.sumOf(zones);
    const others = zones.filter((zone) => this.written[zone] === null).length;
    const total = others > 0 ? Math.max(1, given) : given;
    return zones.flatMap((zone) => {
      const share = (whole * (this.written[zone] ?? (total - given) / others)) / total;
      const inner = this.children.get(zone);
      return inner ? this.divide(inner, share) : { zone, share };
    });
  }

  private sumOf(zones: readonly number[]): number {
    return zones.reduce((sum, zone) => sum + (this.written[zone] ?? 0), 0);
  }
}
