import { readdirSync, readFileSync } from 'node:fs';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { outageAtStart } from '../../src/analysis/services/timeline/steps.ts';
import { answersTo, resultOf } from '../../src/analysis/services/what-if-answers.ts';
import { diagramOf, focusedOn } from '../../src/output/diagram/boxes.ts';
import { layoutOf, type Rectangle } from '../../src/output/diagram/layout.ts';
import { diagramSvg } from '../../src/output/report/diagram-svg.ts';
import { mappedOverview } from '../../src/pipeline/mapped-overview.ts';
import { check } from '../assess/commands.ts';
import { designs, textOf } from '../recovery/generated.ts';
import { casesOf } from '../support/tries.ts';

const read = (path: string) => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');
const example = read('examples/disaster-recovery.dsys');

function viewOf(text: string) {
  const { report, checked } = check(text);
  const view = mappedOverview(report, checked, { mostDowntimes: 0 });
  const map = view.map!;
  const diagram = focusedOn(diagramOf(map), map.rows[0]!.component, outageAtStart(resultOf(map, {}).timeline));
  return { view, map, diagram, layout: layoutOf(map.graph, diagram) };
}

const overlap = (a: Rectangle, b: Rectangle) => a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

function expectTidy(text: string) {
  const { boxes, places, arrows } = viewOf(text).layout;
  for (const box of boxes) {
    expect(boxes.filter((other) => overlap(box, other))).toEqual([box]);
    expect(places.filter((place) => overlap(box, place)).map(({ domain }) => domain)).toEqual(box.place < 0 ? [] : [box.place]);
  }
  expect(arrows.flatMap(({ points }) => points).every(({ x, y }) => Number.isFinite(x + y))).toBe(true);
}

test.each(readdirSync(new URL('../../bench/systems', import.meta.url)))('each box of %s is in its own place only', (name) => {
  expectTidy(read(`bench/systems/${name}`));
});

test('so is each box of a generated system', () => {
  fc.assert(
    fc.property(designs, (design) => expectTidy(textOf(design))),
    casesOf(200),
  );
});

test('a click on a region agrees with the check', () => {
  const clicked = (text: string) => answersTo(JSON.parse(JSON.stringify(viewOf(text).map)), { domains: [0] })[0];
  expect(clicked(example)).toMatchObject({ tone: 'pause', text: 'down 15 min' });
  expect(clicked(example.replace('15min', '45min'))).toMatchObject({ tone: 'stops' });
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
  for (const text of ['&lt;script&gt;', 'orders_us takes over', 'goal 30 min', '5 s behind']) expect(svg).toContain(text);
  expect(svg).not.toMatch(/<script|NaN|undefined/);
});
