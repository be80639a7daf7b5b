import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ChangingRoutes } from '../../src/theory/graphs/changing-routes.ts';
import { casesOf } from '../support/tries.ts';

const count = 7;
const node = fc.nat(count - 1);
const step = fc.oneof(
  { weight: 6, arbitrary: fc.record({ from: node, to: node, time: fc.constantFrom(1, 1, 2, 3, 7, Infinity, Infinity) }) },
  { weight: 2, arbitrary: fc.record({ relay: node, isOn: fc.constantFrom(true, true, false) }) },
  { weight: 3, arbitrary: fc.record({ target: node }) },
);

/** Bellman and Ford. */
function measureAll(times: number[][], relays: boolean[], target: number) {
  const best = Array.from({ length: count }, (_, each) => (each === target ? 0 : Infinity));
  for (const _ of best) {
    for (const [from, row] of times.entries()) {
      for (const [via, time] of row.entries()) if (via === target || relays[via]) best[from] = Math.min(best[from]!, time + best[via]!);
    }
  }
  return best;
}

function expectFastest(routes: ChangingRoutes, times: number[][], relays: boolean[], target: number) {
  const best = measureAll(times, relays, target);
  const found = best.map((_, from) => {
    const via = routes.findNext(from, target);
    if (from === target) return 0;
    if (via < 0) return Infinity;
    return via === target || relays[via] ? times[from]![via]! + best[via]! : -1;
  });
  expect(found).toEqual(best);
}

test('after any changes, each first step is on a fastest way', async () => {
  const law = fc.property(fc.array(step, { minLength: 60, maxLength: 200 }), (steps) => {
    const routes = new ChangingRoutes(count);
    const times = Array.from({ length: count }, () => Array(count).fill(Infinity));
    const relays = Array(count).fill(false);
    for (const each of steps) {
      if ('relay' in each) {
        relays[each.relay] = each.isOn;
        routes.setRelay(each.relay, each.isOn);
      } else if ('target' in each) expectFastest(routes, times, relays, each.target % 3);
      else if (each.from !== each.to) {
        times[each.from]![each.to] = each.time;
        routes.setArc(each.from, each.to, each.time);
      }
    }
  });
  await fc.assert(law, casesOf(2000));
});
