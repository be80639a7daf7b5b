import { zonesAround } from '../placement.ts';
import type { ZoneLatency } from '../system-code.ts';
import type { ExpandContext } from './context.ts';
import { assumeLatency, locateZones } from './unknown-places.ts';

/** Looks up the latency that regions and `latencies` files give two nodes. */
export class ZoneLatencies {
  private readonly byZones = new Map<string, ZoneLatency>();
  private readonly around: (node: number) => readonly number[];
  private readonly places: ReturnType<typeof locateZones>;
  /** The nodes of each zone that has an entry, or is a place. */
  readonly sides: readonly ReadonlySet<number>[];

  constructor(private readonly context: ExpandContext) {
    const { zoneLatencies } = context.code;
    for (const entry of zoneLatencies) this.byZones.set(`${entry.from} ${entry.to}`, entry);
    this.around = zonesAround(context.nodes, context.zones);
    this.places = locateZones(context.code.zones);
    const names = [...zoneLatencies.map(({ from }) => from), ...[...this.places.values()].map(({ name }) => name)];
    this.sides = [...new Set(names)].map((name) => new Set(context.zone(name)?.nodes));
  }

  /** The entry for the innermost zones of the two nodes that have one, or else the worst case if a place is unknown. */
  between(from: number, to: number): ZoneLatency | undefined {
    if (this.sides.length === 0) return undefined;
    const { zones } = this.context;
    const [senders, receivers] = [this.around(from), this.around(to)];
    for (let depth = senders.length + receivers.length - 2; depth >= 0; depth--) {
      for (const [at, sender] of senders.entries()) {
        const entry = this.byZones.get(`${zones[sender]?.name} ${zones[receivers[depth - at] ?? -1]?.name ?? ''}`);
        if (entry) return entry;
      }
    }
    const [one, other] = [senders, receivers].map((around) => this.places.get(zones[around.at(-1) ?? -1]?.name ?? ''));
    return one && other && assumeLatency(one, other);
  }
}
