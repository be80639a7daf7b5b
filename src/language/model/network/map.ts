import { WeakMemo } from '../../../base/memo.ts';
import type { Span } from '../../../base/source.ts';
import type { Unread } from '../../../findings/unread.ts';
import type { Coordinates } from './distance.ts';

/** The contents of a map's file. Nodes are positions in `names`. */
export interface NetworkMap extends Pick<GroupMap, 'latitudes' | 'longitudes' | 'merged' | 'selfLoops'> {
  /** Distinct, and without control characters. */
  readonly names: readonly string[];
  /** The zone of each node, or '' for none. Empty without the option `zones`. */
  readonly zones: readonly string[];
  /** The ends of each link. Parallel links repeat a pair in the same order. */
  readonly from: readonly number[];
  readonly to: readonly number[];
  /** In ns, from a link's own latency or length. NaN if it has neither. */
  readonly latencies: readonly number[];
  /** Positive integers. Absent unless every link has one. */
  readonly metrics?: readonly number[];
  /** In bits per second, or NaN for a link without one. Absent if no link has one. */
  readonly bandwidths?: readonly number[];
  /** The share of messages that each link loses. Absent if none loses any. */
  readonly losses?: readonly number[];
  /** For each node, in bits per second, or NaN for no limit. Absent if no node has one. */
  readonly uplinks?: readonly number[];
  readonly downlinks?: readonly number[];
  /** The ducts through which each link passes. Absent without the option `ducts`. */
  readonly ducts?: readonly (readonly string[])[];
  /** The nodes of a lab that are only on its management network. Absent if there are none. */
  readonly unlinked?: readonly number[];
  /** Whether every link states a latency, rather than a length or nothing. */
  readonly hasAllLatencies: boolean;
  readonly isOneWay: boolean;
  readonly unread: readonly Unread[];
}

/** The map of `node NAME from "FILE"`, as it was read. */
export interface MapCode extends NetworkMap {
  /** The positions of the nodes that match `hosts`. Absent without that option. */
  readonly hosts?: readonly number[];
  readonly path: string;
  readonly span: Span;
}

/** What a group keeps of its map, once the nodes and links are part of the system. */
export interface GroupMap {
  /** As it is written. */
  readonly path: string;
  /** Degrees, by position in the group. NaN where the map has none. */
  readonly latitudes: Float64Array;
  readonly longitudes: Float64Array;
  /** The indices in `Network.classes` of the links that have neither a latency nor a length, and so keep the default. */
  readonly unmeasuredClasses: readonly number[];
  /** The span of the path. It is also the `span` of the link classes whose latency comes from the map. */
  readonly span: Span;
  /** Whether some latencies come from distances. */
  readonly isEstimated: boolean;
  /** How many links of the file were left out, because they are the way back of another one or lead from a node to itself. */
  readonly merged: number;
  readonly selfLoops: number;
}

export function coordinatesAt({ latitudes, longitudes }: Pick<GroupMap, 'latitudes' | 'longitudes'>, position: number): Coordinates {
  return { latitude: latitudes[position] as number, longitude: longitudes[position] as number };
}

const positions = new WeakMemo<readonly string[], ReadonlyMap<string, number>>();

export function positionIn(names: readonly string[], name: string): number | undefined {
  return positions.get(names, () => new Map(names.map((each, position) => [each, position]))).get(name);
}
