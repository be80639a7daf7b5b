/*
 * How one value spreads over an otherwise idle network: Dijkstra's algorithm (1959), in which a node's k-th copy waits for the earlier
 * ones on its uplink. Copies never wait for a downlink, because the one that counts is the first to arrive.
 */
import { EventHeap } from '../base/event-heap.ts';
import type { Random } from '../base/random.ts';
import type { Work } from '../base/work.ts';

/** By node: those that it sends to, in that order. A node may list itself. */
export type Peers = readonly (readonly number[])[];

/** Times are in ns, and bandwidths in bits per second. */
export interface Medium {
  readonly uplink: ArrayLike<number>;
  readonly downlink: ArrayLike<number>;
  /** By node: the time from receiving a value to passing it on. */
  readonly takes: ArrayLike<number>;
  /** By node: the time to handle a request. */
  readonly cpu: ArrayLike<number>;
  /** `rounds` are the further round trips that a copy needs. */
  link(from: number, to: number): { readonly latency: number; readonly bandwidth: number; readonly rounds: number };
}

export interface Launch {
  readonly peers: Peers;
  readonly origin: number;
  /** Those that the origin sends to. */
  readonly first: readonly number[];
  readonly bytes: number;
  /** Whether nodes announce the value, and request it from the first announcer. */
  readonly asks: boolean;
}

export interface Wave {
  /** By node: when it has accepted the value, or Infinity. */
  readonly times: Float64Array;
  /** By node: how many copies it sends. */
  readonly copies: Int32Array;
}

export function spreadWave({ peers, origin, first, bytes, asks }: Launch, medium: Medium, work: Work): Wave {
  const { uplink, downlink, takes, cpu } = medium;
  const times = new Float64Array(peers.length).fill(Infinity);
  /** When the first copy or announcement arrives. */
  const offered = times.slice();
  const copies = new Int32Array(peers.length);
  const freeAt = new Float64Array(peers.length);
  const senders = new Int32Array(peers.length);
  const offers = new EventHeap();
  const depart = (from: number, earliest: number): number => {
    const start = Math.max(earliest, freeAt[from]!);
    freeAt[from] = start + Math.max(transferTime(bytes, uplink[from]!), asks ? cpu[from]! : 0);
    copies[from]! += 1;
    return start;
  };
  const travel = (from: number, to: number): number => {
    const { latency, bandwidth, rounds } = medium.link(from, to);
    const sending = 2 * rounds * latency + transferTime(bytes, Math.min(uplink[from]!, bandwidth));
    // The downlink is busy from the first byte on, also while the sender waits for acknowledgments.
    return latency + Math.max(sending, transferTime(bytes, downlink[to]!));
  };
  const accept = (node: number, now: number, sender: number, targets: readonly number[]): void => {
    times[node] = now;
    work.spend(targets.length + 1);
    for (const to of targets) {
      if (to === sender || to === node) continue;
      const start = asks ? now : depart(node, now);
      if (start >= offered[to]!) continue;
      const at = start + (asks ? medium.link(node, to).latency : travel(node, to));
      if (at >= offered[to]!) continue;
      offered[to] = at;
      senders[to] = node;
      offers.push(to, at);
    }
  };
  offered[origin] = 0;
  accept(origin, 0, origin, first);
  while (offers.size > 0) {
    const at = offers.firstTime;
    const to = offers.pop();
    if (at > offered[to]!) continue;
    const from = senders[to]!;
    const arrival = asks ? depart(from, at + medium.link(to, from).latency + cpu[from]!) + travel(from, to) : at;
    accept(to, arrival + takes[to]!, from, peers[to]!);
  }
  return { times, copies };
}

export function transferTime(bytes: number, bandwidth: number): number {
  return (bytes * 8e9) / bandwidth;
}

/**
 * In random order, each node adds neighbors until it has `fanout` peers. Both ends of a link count it, so some get more.
 * @param refuses whether hubs turn nodes away: all at twice `fanout`, and at `fanout` those that have no other neighbor to try.
 */
export function drawMesh(neighbors: readonly Int32Array[], fanout: number, refuses: boolean, random: Random, work: Work): Peers {
  const mesh = neighbors.map((): number[] => []);
  const left = new Int32Array(neighbors.reduce((most, { length }) => Math.max(most, length), 0));
  for (const node of random.shuffle([...neighbors.keys()])) {
    const own = mesh[node]!;
    const full = neighbors[node]!.length > fanout ? 2 * fanout : fanout;
    left.set(neighbors[node]!);
    for (let count = neighbors[node]!.length; count > 0 && own.length < fanout; count -= 1) {
      const at = Math.floor(random.nextFloat() * count);
      const other = left[at]!;
      left[at] = left[count - 1]!;
      work.spend(1 + (own.length >> 4));
      if (other === node || own.includes(other) || (refuses && mesh[other]!.length >= full)) continue;
      own.push(other);
      mesh[other]!.push(node);
    }
  }
  return mesh;
}
