import { getOrInsert } from '../../base/get-or-insert.ts';
import type { ServiceGraph } from '../services/graph.ts';
import type { CallHop, Hop, Station } from '../services/traffic/hops.ts';
import { entranceOf } from '../services/traffic/latency.ts';
import { hitShareOf, sharesOf } from '../services/traffic/visits.ts';
import { boundDelivery, certainDelivery, type Delivery, deliverAll, drawDelivery, keepDelivery, repeatDelivery } from './delivery.ts';
import type { LossyLink, LossyLinks } from './lossy-links.ts';

/** The calls that the node makes which a request has reached first. */
type LaterCalls = (place: number) => Delivery;

const noCalls: LaterCalls = () => certainDelivery;

/** Follows one attempt along its hops. It fails if any call or answer is lost, because only the client retries. */
export class LossyAttempts {
  private readonly known = new Map<readonly Hop[], Map<number, Delivery>>();
  private lossiest = { from: -1, to: -1, delivery: 1 };

  constructor(
    private readonly graph: ServiceGraph,
    private readonly links: LossyLinks,
  ) {}

  along(hops: readonly Hop[], caller: number): Delivery {
    if (hops.length === 0) return certainDelivery;
    const byCaller = getOrInsert(this.known, hops, () => new Map<number, Delivery>());
    return getOrInsert(byCaller, caller, () => this.follow(hops, caller, noCalls));
  }

  /** Of all calls that have been followed. */
  findLossiestLink(): LossyLink | undefined {
    return this.links.findLossiest(this.lossiest.from, this.lossiest.to);
  }

  private follow(hops: readonly Hop[], caller: number, later: LaterCalls): Delivery {
    const callAll = (some: readonly Hop[], from: number): Delivery =>
      some.reduce((all, hop) => deliverAll(all, this.call(hop, from, noCalls)), later(from));
    if (!entranceOf(hops)) return callAll(hops, caller);
    const known = new Map<number, Delivery>();
    return this.call(hops[0]!, caller, (place) => getOrInsert(known, place, () => callAll(hops.slice(1), place)));
  }

  private call(hop: Hop, caller: number, later: LaterCalls): Delivery {
    if (hop.kind === 'station') return this.visit(hop, caller, later);
    if (hop.kind === 'service') return this.along(hop.hops, caller);
    if (hop.kind === 'external') return certainDelivery;
    const one = this.callOnce(hop, caller);
    const last = later === noCalls ? one : this.follow(hop.hops, caller, later);
    const repeat = (times: number): Delivery => (times === 0 ? later(caller) : deliverAll(repeatDelivery(one, times - 1), last));
    const [whole, rest] = [Math.floor(hop.times), hop.times % 1];
    const all = keepDelivery([
      [1 - rest, repeat(whole)],
      [rest, repeat(whole + 1)],
    ]);
    // The request may go on once such a call has timed out.
    return hop.isOptional ? { ...all, best: 1 } : all;
  }

  private callOnce({ hops, cache }: CallHop, caller: number): Delivery {
    const missed = this.along(hops, caller);
    if (cache === null) return missed;
    const hits = hitShareOf(cache);
    const behind = keepDelivery([
      [hits, certainDelivery],
      [1 - hits, missed],
    ]);
    return deliverAll(this.visit(cache.station, caller, noCalls), behind);
  }

  private visit(station: Station, caller: number, later: LaterCalls): Delivery {
    const { pool, places, behind } = station;
    const each = places.map((place, at) => {
      const trip = this.links.measureRoundTrip(caller, place);
      if (trip.best < this.lossiest.delivery) this.lossiest = { from: caller, to: place, delivery: trip.best };
      return deliverAll(trip, deliverAll(this.along(behind[at] ?? [], place), later(place)));
    });
    // A call skips a node of a cache that is down.
    if (pool.routing === 'cache' && places.length < pool.nodes.length) return boundDelivery([...each, certainDelivery]);
    if (pool.routing !== 'any' || pool.choices !== undefined) return boundDelivery(each);
    return drawDelivery(sharesOf(this.graph, station).map((share, at) => [share, each[at]!]));
  }
}
