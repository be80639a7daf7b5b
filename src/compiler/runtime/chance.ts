import type { Span } from '../../base/source.ts';
import type { Distribution } from '../../language/model/values.ts';
import type { Host } from '../program.ts';
import { charge, emptyFailure, fail } from './failure.ts';

/** Draws from the node's own random stream. Each draw consumes a fixed number of values, so unrelated changes don't shift it. */

export function randomInt(host: Host, node: number, span: Span, min: number, max: number): number {
  if (max < min) return fail(`nothing to draw from the empty range ${min}..${max}`, span);
  return Math.min(max, min + host.pick(node, max - min + 1));
}

export function randomDuration(host: Host, node: number, span: Span, min: number, max: number): number {
  if (max < min) return fail('nothing to draw from an empty range of durations', span);
  return host.length(node, min, max);
}

export function randomReal(host: Host, node: number, span: Span, min: number, max: number): number {
  if (max < min) return fail(`nothing to draw from the empty range ${min}..${max}`, span);
  return min + host.random(node) * (max - min);
}

export function choose(items: readonly unknown[], host: Host, node: number, span: Span): unknown {
  if (items.length === 0) return emptyFailure('choose', span);
  return items[host.pick(node, items.length)];
}

/** Returns the items in random order. */
export function shuffle(items: readonly unknown[], host: Host, node: number, span: Span): unknown[] {
  charge(host, items.length, span);
  return shuffled(items.length, items.length, host, node).map((position) => items[position]);
}

/** Samples up to `count` items without replacement. */
export function chooseSome(items: readonly unknown[], count: number, host: Host, node: number, span: Span): unknown[] {
  charge(host, items.length, span);
  return positions(items.length, count, host, node).map((position) => items[position]);
}

/** Samples up to `count` nodes without replacement. The host is offered only those that can come next, because an explorer tries all. */
export function chooseByWeight(
  nodes: readonly number[],
  weights: readonly number[],
  count: number,
  host: Host,
  node: number,
  span: Span,
): number[] {
  charge(host, nodes.length, span);
  const heavy = nodes.filter((each) => weights[each] !== 0);
  const shares = heavy.map((each) => weights[each] as number);
  const chosen: number[] = [];
  while (chosen.length < count && heavy.length > 0) {
    charge(host, heavy.length, span);
    const at = host.pick(node, heavy.length, shares);
    chosen.push(...heavy.splice(at, 1));
    shares.splice(at, 1);
  }
  const weightless = nodes.filter((each) => weights[each] === 0);
  return chosen.concat(chooseSome(weightless, count - chosen.length, host, node, span) as number[]);
}

/** Like `chooseSome` over all members except the one at index `place` (-1 for none), without building that list. */
export function choosePeers(members: readonly number[], place: number, count: number, host: Host, node: number, span: Span): number[] {
  const peers = place < 0 ? members.length : members.length - 1;
  charge(host, peers, span);
  const chosen = positions(peers, count, host, node);
  for (let i = 0; i < chosen.length; i++) chosen[i] = peerAt(members, place, chosen[i] as number);
  return chosen;
}

export function choosePeer(members: readonly number[], place: number, host: Host, node: number, span: Span): number {
  const peers = place < 0 ? members.length : members.length - 1;
  if (peers === 0) return emptyFailure('choose', span);
  return peerAt(members, place, host.pick(node, peers));
}

function peerAt(members: readonly number[], place: number, position: number): number {
  return members[place < 0 || position < place ? position : position + 1] as number;
}

/** Up to this many draws from a longer list, the shuffle tracks its swaps in a short list rather than in an array of all positions. */
const maxSparseDraws = 40;

/** A partial Fisher–Yates shuffle: the first `count` entries of a random permutation of 0 to `length` - 1. */
function positions(length: number, count: number, host: Host, node: number): number[] {
  const taken = Math.max(0, Math.min(count, length));
  if (taken > maxSparseDraws || length <= maxSparseDraws) return shuffled(length, taken, host, node);
  const result: number[] = [];
  // Position `moved[i]` currently holds `now[i]`. All other positions still hold their own index.
  const moved: number[] = [];
  const now: number[] = [];
  for (let i = 0; i < taken; i++) {
    const other = i + host.pick(node, length - i);
    const atOther = moved.indexOf(other);
    result.push(atOther < 0 ? other : (now[atOther] as number));
    if (other === i) continue;
    const atOwn = moved.indexOf(i);
    const own = atOwn < 0 ? i : (now[atOwn] as number);
    if (atOther < 0) {
      moved.push(other);
      now.push(own);
    } else now[atOther] = own;
  }
  return result;
}

function shuffled(length: number, taken: number, host: Host, node: number): number[] {
  const pool: number[] = [];
  for (let position = 0; position < length; position++) pool.push(position);
  for (let i = 0; i < taken; i++) {
    const other = i + host.pick(node, length - i);
    const position = pool[i] as number;
    pool[i] = pool[other] as number;
    pool[other] = position;
  }
  return pool.slice(0, taken);
}

export function constantDistribution(value: number): Distribution {
  return { kind: 'constant', value };
}
