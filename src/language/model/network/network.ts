import type { Span } from '../../../base/source.ts';
import type { Distribution } from '../values.ts';

/**
 * The physical network. Explicit links are stored as columns of equal length. A full mesh, which is the default without
 * any `link`, has `complete` set and lists no edges. The link class of a pair is then `pairClass[kind[a] * kinds +
 * kind[b]]`, where two nodes are of the same kind if no link or channel distinguishes them.
 */
export interface Network {
  readonly complete: boolean;
  readonly from: Int32Array;
  readonly to: Int32Array;
  /** 1 for `->`. */
  readonly directed: Uint8Array;
  /** For each link, the index into `classes` of its attributes after channels are applied. */
  readonly linkClass: Int32Array;
  readonly classes: readonly LinkAttributes[];
  readonly kind: Int32Array;
  readonly kinds: number;
  readonly pairClass: Int32Array;
  /** For each link, its number among those between the same two nodes. Absent if no links are parallel. */
  readonly copy?: Int32Array;
  /** For each link, its index in `lines`. That of a map's link is beyond them. */
  readonly line?: Int32Array;
  readonly lines?: readonly { readonly span: Span; readonly name?: string }[];
  /** 1 for each node that passes no message on. Absent if all do. `networkOf` has those of a deployment. */
  readonly hosts?: Uint8Array;
  /** Set by `metric` and `traffic`: each hop uses all links of its cheapest routes. Otherwise it prefers a direct link. */
  readonly isMultipath?: true;
}

export interface LinkAttributes {
  /** One-way delay, ns. */
  readonly latency: Distribution;
  /** The mean share of messages that are lost. */
  readonly loss: number;
  /** The mean length of a burst of losses, in each direction of a link; null if losses are independent. */
  readonly burst: number | null;
  readonly duplicate: number;
  /** The probability that the next message on the same link overtakes a message; 0 on a FIFO link. */
  readonly reorder: number;
  /** bits per second, null for unlimited. */
  readonly bandwidth: number | null;
  readonly fifo: boolean;
  readonly slowStart?: boolean;
  readonly metric?: number;
  /** ns. */
  readonly reroute?: number;
  /** Where the latency comes from (the link's or channel's text), null for the default. */
  readonly span: Span | null;
  /** Set if the latency comes from regions or a `latencies` file: the two zones, and the `text` of their `ZoneLatency`. */
  readonly origin?: { readonly from: string; readonly to: string; readonly text: string; readonly isAssumed?: true };
}

/** The nodes that may pass on the messages of a deployment. */
export interface Carriers {
  /** Whether all nodes that forward do. If not, the protocol's own code relays, and each message crosses one link. */
  readonly hasRouters: boolean;
  /** The others, ascending. */
  readonly nodes: readonly number[];
}
