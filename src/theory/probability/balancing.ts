import { pow } from '../../base/exact-math.ts';

/**
 * The shares of calls that keep the busiest server least busy, if each call goes to the least busy of `choices` random
 * servers, or of all if `choices` is 0. Any k of n servers get at least (k/n)^choices of the calls, because all draws
 * can fall among them, and the queues are stable exactly if every such set can carry that much (Foss & Chernova 1998).
 * @param speeds positive and finite.
 */
export function balancedShares(speeds: readonly number[], choices: number): number[] {
  const n = speeds.length;
  const slowestFirst = speeds.map((speed, server) => ({ speed, server })).sort((a, b) => a.speed - b.speed);
  const forced = (k: number): number => (choices === 0 ? Number(k === n) : pow(k / n, choices));
  const shares = speeds.map(() => 0);
  for (let from = 0; from < n;) {
    let busiest = { to: n, load: -1 };
    let speed = 0;
    for (let to = from + 1; to <= n; to++) {
      speed += slowestFirst[to - 1]?.speed ?? 0;
      const load = (forced(to) - forced(from)) / speed;
      if (load >= busiest.load) busiest = { to, load };
    }
    for (const each of slowestFirst.slice(from, busiest.to)) shares[each.server] = each.speed * busiest.load;
    from = busiest.to;
  }
  return shares;
}
