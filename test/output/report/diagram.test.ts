import { readdirSync, readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { answersTo, resultOf } from '../../../src/analysis/services/what-if-answers.ts';
import { diagramOf } from '../../../src/output/diagram/boxes.ts';
import { focusedOn, openingFocus } from '../../../src/output/diagram/diagram.ts';
import { layoutOf } from '../../../src/output/diagram/layout.ts';
import { predictedStory } from '../../../src/output/diagram/predicted-story.ts';
import type { Rectangle } from '../../../src/output/diagram/routes.ts';
import { clockText, frameAt, momentsOf } from '../../../src/output/diagram/story.ts';
import { diagramSvg } from '../../../src/output/report/diagram-svg.ts';
import { mappedOverview } from '../../../src/pipeline/mapped-overview.ts';
import { check } from '../../analysis/engine/commands.ts';
import { designs, textOf } from '../../analysis/engine/recovery/generated.ts';
import { casesOf } from '../../support/tries.ts';

const read = (path: string) => readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');
const example = read('examples/disaster-recovery.dsys');

function viewOf(text: string) {
  const { report, checked } = check(text);
  const view = mappedOverview(report, checked, { mostDowntimes: 0 });
  const map = view.map!;
  const diagram = focusedOn(diagramOf(map), openingFocus(diagramOf(map), map.rows[0]!.component));
  return { view, map, diagram, layout: layoutOf(diagram) };
}

const overlap = (a: Rectangle, b: Rectangle) => a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

function expectTidy(text: string) {
  const { layout, map } = viewOf(text);
  for (const each of [layout, layoutOf(diagramOf(map))]) expectTidyLayout(each);
}

function expectTidyLayout({ boxes, places, arrows }: ReturnType<typeof layoutOf>) {
  for (const box of boxes) {
    expect(boxes.filter((other) => overlap(box, other))).toEqual([box]);
    expect(places.filter((place) => overlap(box, place)).map(({ domain }) => domain)).toEqual(box.place < 0 ? [] : [box.place]);
  }
  expect(arrows.flatMap(({ points }) => points).every(({ x, y }) => Number.isFinite(x + y))).toBe(true);
  const lines = arrows.flatMap(({ points }) =>
    points.slice(1).map(({ x, y }, at) => {
      const last = points[at]!;
      return {
        x: Math.min(x, last.x) + 0.1,
        y: Math.min(y, last.y) + 0.1,
        width: Math.abs(x - last.x) - 0.2,
        height: Math.abs(y - last.y) - 0.2,
      };
    }),
  );
  expect(boxes.filter((box) => lines.some((line) => overlap(box, line))).map(({ name }) => name)).toEqual([]);
}

test.each(readdirSync(new URL('../../../bench/systems', import.meta.url)))(
  'each box of %s is in its own place only, and no arrow crosses it',
  (name) => {
    expectTidy(read(`bench/systems/${name}`));
  },
);

test('so is each box of a generated system', async () => {
  await fc.assert(
    fc.property(designs, (design) => expectTidy(textOf(design))),
    casesOf(200),
  );
});

test('a click on a region agrees with the check', () => {
  const clicked = (text: string) => answersTo(JSON.parse(JSON.stringify(viewOf(text).map)), { domains: [0] })[0];
  expect(clicked(example)).toMatchObject({ tone: 'pause', text: 'down 15 min' });
  expect(clicked(example.replace('15min', '45min'))).toMatchObject({ tone: 'stops' });
});

test('a prediction goes from the fault through the takeover to the goal', () => {
  const { view, map, diagram } = viewOf(example);
  const selection = { nodes: [], domains: [0], components: [], isByzantine: false };
  const story = predictedStory(view.overview, map, diagram, selection, resultOf(map, selection));
  expect(JSON.parse(JSON.stringify(story))).toEqual(story);
  expect(story.steps.at(-1)).toMatchObject({ time: 900e9, text: expect.stringMatching(/`orders_us` takes over, without the last 5 s/) });
  expect(story.endings[0]).toEqual({
    tone: 'ok',
    text: expect.stringContaining('is down for 15 min, within its goal of 30 min'),
    figure: { kind: 'downtime', value: 900e9, limit: 1800e9 },
  });
  const standby = diagram.boxes.find(({ name }) => name === 'orders_us')!.id;
  const statuses = momentsOf(story).map((time) => frameAt(story, time).statusOf(standby).text);
  expect([...new Set(statuses)]).toEqual(['up', 'is taking over', 'has taken over']);
  expect(story.readings?.[standby]?.map(({ time, text }) => [time, text])).toEqual([
    [-1, '5 s behind'],
    [900e9, '5 s lost'],
  ]);
});

function zoneFailure(lines: string) {
  const { view, map, diagram } = viewOf(`system Shop { zone a, b  faults ZoneLoss { outage any zone }  ${lines} }`);
  const selection = { nodes: [], domains: [0], components: [], isByzantine: false };
  const story = predictedStory(view.overview, map, diagram, selection, resultOf(map, selection));
  return {
    story,
    textsOf: (kind: string) =>
      Object.values(story.readings!)
        .flat()
        .flatMap((each) => (each.kind === kind ? each.text : [])),
  };
}

test('a prediction draws the load of workloads, and the rate that a need states', () => {
  const nodes = 'node app[4] in [a, b] (capacity: 100/s)';
  const called = zoneFailure(`${nodes}  workload users { call Api with (rate: 300/s, timeout: 1s) }  service Api { needs serving(app) }`);
  expect(called.textsOf('load')).toEqual(['load 75%', 'load 150%']);
  expect(called.textsOf('backlog')).toEqual(['no backlog', 'requests pile up']);
  const stated = zoneFailure(`${nodes}  service Api { needs serving(300/s, app) }`);
  expect(stated.textsOf('load')).toEqual(['can serve 400/s, needs 300/s', 'can serve 200/s, needs 300/s']);
});

test('an ending names the fault model that a service must survive, unless its stop is accepted', () => {
  const { story } = zoneFailure(`node one in a  node two in a
    service Pay { needs one }  service Ads { needs two }  accept stops of Ads because "They can wait."`);
  expect(story.endings.map(({ text }) => text)).toEqual(['Pay stays down, but must survive `ZoneLoss`', 'Ads stays down']);
});

test('times read like a clock', () => {
  expect([-1, 0, 1.308e9, 59.999e9, 210e9, 9000e9].map(clockText)).toEqual(['before', '0s', '1.308s', '60s', '3.5min', '150min']);
});

test('a large system shows one service', () => {
  const names = Array.from({ length: 200 }, (_, at) => `S${at}`);
  const services = names.map((name) => `node n${name}[2]\n service ${name} { needs atleast(1, n${name}) }`);
  const { diagram, layout } = viewOf(`system Big { ${services.join('\n')} service Top { needs ${names} } }`);
  expect([diagram.boxes.length, diagram.omitted]).toEqual([12, 189]);
  expect(layout.width).toBeLessThan(600);
});

test('the picture shows the missed goal, and keeps text as text', () => {
  const { view } = viewOf(example.replace('15min', '45min'));
  const svg = diagramSvg([{ ...view, overview: { ...view.overview, headline: { ...view.overview.headline, text: '<script>' } } }]);
  for (const text of ['&lt;script&gt;', 'orders_us takes over', 'misses its goal of 30 min by 15 min', '5 s behind'])
    expect(svg).toContain(text);
  expect(svg).not.toMatch(/<script|NaN|undefined/);
});

test.each([
  ['db', 30, '', 'down for good'],
  ['Pay', 30, 'survives Slow with (rto: 1s)', 'down for good'],
  ['db', 4, 'requires mean(latency) <= 32ms', 'misses the goal'],
])('the picture of a finding shows that %s is %i times slower', (part, factor, goal, status) => {
  const { view } = viewOf(`system S {
    node web[2] (cpu: 5ms, ${factor > 4 ? 'workers: 8' : 'capacity: 2000/s'})  node db (cpu: 2ms)  external Pay (latency: 20ms)
    faults Slow { slow 1 of ${part} with (factor: ${factor}) }
    workload w { call Shop with (rate: 100/s, timeout: 1s) }
    service Shop { needs serving(web), serving(db), Pay  ${goal} }
  }`);
  const svg = diagramSvg([view]);
  expect(svg).toContain(`${status}</text>`);
  expect(svg.match(/\bslow<\/text>/g)).toHaveLength(1);
});
