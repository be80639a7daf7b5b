// The layout of a spread, on generated arrivals of 1 to 10,000 nodes.

import { expect, test } from 'vitest';
import { Account } from '../../../../src/apps/panel/stage/account.ts';
import type { Footage } from '../../../../src/apps/panel/stage/figure/footage.ts';
import { arrangeSpread } from '../../../../src/apps/panel/stage/spread/arrange.ts';
import { findMemberAt } from '../../../../src/apps/panel/stage/spread/layout.ts';
import { readPlot } from '../../../../src/apps/panel/stage/spread/plot.ts';
import { listStreaks, traceDots } from '../../../../src/apps/panel/stage/spread/shapes.ts';
import { Random } from '../../../../src/base/random.ts';
import type { Arrivals } from '../../../../src/findings/explanation/arrivals.ts';
import type { Explanation, Fact } from '../../../../src/findings/explanation/explanation.ts';
import { noTrigger } from '../../../../src/findings/explanation/trigger.ts';

const ruler = (text: string, font: string) => text.length * Number(/(\d+)px/.exec(font)![1]) * (font.startsWith('600') ? 0.68 : 0.6);

function generate(seed: number, count: number) {
  const random = new Random(seed, 'spread layout');
  const pick = <T>(...items: T[]) => items[random.nextInt(items.length)]!;
  const [groups, zones, stem] = [pick(1, 1, 2, 5, 12), pick(1, 3, 20), pick('n', 'validator', 'a_very_long_name_'.repeat(4))];
  const skewed = (most: number) => Math.floor(most * random.nextFloat() ** 2);
  const nodes = Array.from({ length: count }, (_, node) => {
    const group = `${stem}${skewed(groups)}`;
    return { name: `${group}[${node}]`, group, zone: skewed(zones) };
  });
  const topology = { nodes, zones: Array.from({ length: zones }, (_, zone) => ({ name: `${stem}_zone${zone}`, parent: -1 })) };
  const order = random.shuffle([...nodes.keys()]);
  const heard = order.slice(0, Math.ceil(count * pick(1, 1, 0.97, 0.5, 0.01)));
  const missed = order.slice(heard.length);
  const [start, length] = [pick(0, 3e9), pick(0, 2e5, 1.5e9, 4e12)];
  const draw = pick(
    () => random.nextFloat(),
    () => random.nextFloat() ** 6,
    () => random.nextInt(4) / 3,
  );
  const times = heard.map((_, at) => start + (at && Math.round(length * draw()))).sort((a, b) => a - b);
  const share = pick(null, 0.5, 0.95, 1);
  const value = share === null ? pick(0.1, 0.9, 1) : Math.round(pick(0.02, 0.6, 1, 3, 50) * length) + 1000;
  const limit = share === null ? { value, unit: 'ratio', operator: '>=' } : { value, unit: 'duration', operator: '<=' };
  const down = missed.filter(() => random.chance(0.3));
  const arrivals = { nodes: heard, times, missed, down, byzantine: [], share, values: pick(1, 40), uplinks: [], limit, isMet: false };
  const stops = [...new Set([0, ...Array.from({ length: pick(0, 5, 40) }, () => random.nextInt(heard.length)), heard.length - 1])];
  const hops = stops
    .sort((a, b) => a - b)
    .slice(1)
    .map((to, at) => {
      const time = (times[to]! - times[stops[at]!]!) / 4;
      return {
        from: nodes[heard[stops[at]!]!]!.name,
        to: nodes[heard[to]!]!.name,
        waiting: time,
        uplinks: time,
        flight: time,
        handlers: time,
      };
    });
  const last = { name: nodes[heard.at(-1)!]!.name, time: times.at(-1)! - start, hops };
  const isComplete = share !== null && heard.length >= share * (count - down.length);
  const ofWay: Fact[] = [
    { kind: 'last-reached', name: '', origin: '', distance: null, last },
    { kind: 'way-time', part: 'flight', time: 1 },
  ];
  const ofMissed: Fact[] = missed.length > 0 ? [{ kind: 'unreached', names: [] }] : [];
  const explanation: Explanation = {
    subject: { kind: 'event', name: 'Heard' },
    outcome: { kind: 'reaches', count: heard.length, total: count, by: 0 },
    trigger: noTrigger,
    facts: isComplete && hops.length > 0 ? ofWay : ofMissed,
    arrivals: arrivals as Arrivals,
  };
  const account = new Account(explanation, topology);
  const plot = readPlot({ wave: null, account, topology, run: { bands: [] } } as unknown as Footage)!;
  const incidents = Array.from({ length: pick(0, 1, 6) }, () => {
    const fromMs = (start + length * (2 * random.nextFloat() - 0.5)) / 1e6;
    return { text: `${pick(...nodes.slice(0, 9)).name} is down`, fromMs, toMs: fromMs + pick(0, length / 1e6) };
  });
  const room = pick({ width: 626, height: 520 }, { width: 626, height: 330 }, { width: 1300, height: 560 }, { width: 380, height: 600 });
  return { account, arrivals, nodes, room, ...arrangeSpread(plot, incidents, room, ruler) };
}

const cases = [1, 2, 3, 7, 31, 150, 600, 2_000, 10_000].flatMap((count) =>
  Array.from({ length: count > 1_000 ? 4 : 25 }, (_, at) => [count, 100 * count + at]),
);

test.each(cases)('%i nodes with seed %i', (count, seed) => {
  const { account, arrivals, nodes, room, plot, layout, labels, ticks, goal, incidents } = generate(seed!, count!);
  const all = [...labels, ...ticks, ...incidents.flatMap(({ label }) => label ?? [])];
  const clipped = all.filter(({ x, y, width, height }) => x < 0 || y < 0 || x + width > layout.width + 0.01 || y + height > layout.height);
  const covered = all.filter((a) =>
    all.some((b) => a !== b && a.x < b.x + b.width && b.x < a.x + a.width && a.y + 0.1 < b.y + b.height && b.y + 0.1 < a.y + a.height),
  );
  expect([...clipped, ...covered]).toEqual([]);
  if (room.height > 500) expect(layout.height).toBeLessThanOrEqual(room.height + 0.01);
  expect(labels.flatMap(({ facts = [] }) => facts).sort()).toEqual(account.facts.map(({ number }) => number));
  const texts = labels.map(({ text }) => text);
  expect(texts).toEqual(expect.arrayContaining(layout.bands.map(({ name }) => name)));
  expect(texts.filter((text) => /NaN|undefined|Infinity/.test(text))).toEqual([]);
  expect(goal !== undefined).toBe(arrivals.share !== null);
  if (incidents.length > 0) expect(incidents[0]!.label).toBeDefined();
  expect(labels.filter(({ node, text }) => node !== undefined && !text.startsWith(nodes[node]!.name))).toEqual([]);

  // Each node is in its band, at its time, and on its own side of the goal.
  expect(layout.points.size).toBe(count);
  const times = new Map(arrivals.nodes.map((node, at) => [node, arrivals.times[at]! / 1e6]));
  const misplaced = layout.bands.flatMap(({ members, top, bottom }) =>
    members.filter(({ node }) => {
      const { x, y } = layout.points.get(node)!;
      const timeMs = times.get(node);
      if (y < top || y > bottom || x + layout.dot / 2 > layout.width) return true;
      if (timeMs === undefined) return x <= layout.right + layout.dot / 2;
      const isAcross = plot.goalMs !== null && timeMs > plot.goalMs !== x > layout.xOf(plot.goalMs);
      return isAcross || Math.abs(x - layout.xOf(timeMs)) > layout.dot / 2 + 0.01;
    }),
  );
  expect(misplaced).toEqual([]);
  for (const { node } of plot.members.slice(0, 20)) expect(findMemberAt(layout, layout.points.get(node)!)?.node).toBe(node);

  // A frame costs no more for a crowd.
  const dots = [...traceDots(listStreaks(plot, layout), layout, plot.timesMs[plot.timesMs.length >> 1]!).values()]
    .flat()
    .map(([, path]) => path)
    .join('');
  expect(dots.split('M').length).toBeLessThan(3_000);
});
