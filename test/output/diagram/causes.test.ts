import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { resultOf } from '../../../src/analysis/services/what-if-answers.ts';
import { diagramOf } from '../../../src/output/diagram/boxes.ts';
import { findCauses, findHarmfulArrows, listCauses } from '../../../src/output/diagram/causes.ts';
import { predictedStory } from '../../../src/output/diagram/predicted-story.ts';
import { frameAt, momentsOf } from '../../../src/output/diagram/story.ts';
import { mappedOverview } from '../../../src/pipeline/mapped-overview.ts';
import { check } from '../../analysis/engine/commands.ts';
import { casesOf } from '../../support/tries.ts';
import { textOf } from '../../systems/print.ts';
import { systems } from '../../systems/systems.ts';

/** What happens if the first zone fails. */
function predict(text: string) {
  const { report, checked } = check(text);
  const { overview, map } = mappedOverview(report, checked, { mostDowntimes: 0 });
  if (!map?.graph.domains.length) return null;
  const diagram = diagramOf(map);
  const selection = { nodes: [], domains: [0], components: [], isByzantine: false };
  return { diagram, story: predictedStory(overview, map, diagram, selection, resultOf(map, selection)) };
}

const shop = (lines: string) => predict(`system Shop { zone a, b  faults ZoneLoss { outage any zone }  ${lines} }`)!;

function causesOf(lines: string, subject = 'Top') {
  const { diagram, story } = shop(lines);
  const nameOf = (id: string) => diagram.boxes.find((box) => box.id === id)?.name;
  const causes = listCauses(diagram, story, diagram.boxes.find(({ name }) => name === subject)!.id);
  return causes.map(({ box, stopped }) => `${box.name} stops ${stopped.map(nameOf).sort().join() || 'none'}`);
}

const parts = 'node x in a  node y in a  node z in b  service X { needs x }  service Y { needs y }  service Z { needs z }';

test('a stop is traced to the end of its chain, past alternatives that work and preferences', () => {
  for (const lines of ['needs Mid, atleast(1, [Y, Z])', 'needs Mid  prefers Y'])
    expect(causesOf(`${parts}  service Mid { needs X }  service Top { ${lines} }`)).toEqual(['X stops Mid,Top', 'Y stops none']);
});

test("the cause of the headline's stop comes before one with more victims", () => {
  const lines = `${parts}  service Top { needs Y }  service A { needs X }  service B { needs X }`;
  expect(causesOf(lines)).toEqual(['Y stops Top', 'X stops A,B']);
  expect(causesOf(lines, 'A')).toEqual(['X stops A,B', 'Y stops Top']);
});

test('overloaded nodes are the cause, and not those that have only lost a member', () => {
  const nodes = 'node web[4] in [a, b] (capacity: 100/s)  node mail[4] in [a, b]';
  expect(causesOf(`${nodes}  service Top { needs serving(300/s, web), atleast(1, mail) }`)).toEqual(['web stops Top']);
});

test('an ending names the store of which nothing is left', () => {
  const { story } = shop(`node db in a  backup nightly of db in a (every: 24h, restore: 1h)
    service Top { needs db  survives ZoneLoss with (rpo: 24h) }`);
  expect(story.endings.map(({ text }) => text)).toContainEqual(expect.stringContaining('Top loses all data of `db`'));
});

test('a service that only lacks a need with a grace says so', () => {
  const textsOf = (needs: string) =>
    Object.values(shop(`${parts}  service Top { needs ${needs} }`).story.tracks).map((track) => track.at(-1)?.text);
  expect(textsOf('Z, grace(X, for: 20s)')).toContain('down (needs `X`) after 20 s of grace');
  expect(textsOf('Y, grace(X, for: 20s)').join()).not.toContain('grace');
});

test('in generated systems, whatever is down has a cause that is down, at every moment', async () => {
  await fc.assert(
    fc.property(systems, (design) => {
      const predicted = predict(textOf(design));
      fc.pre(predicted !== null);
      const { diagram, story } = predicted;
      for (const frame of momentsOf(story).map((time) => frameAt(story, time))) {
        const causes = findCauses(diagram, frame, findHarmfulArrows(diagram, frame)).filter(({ status }) => status.tone === 'stops');
        const explained = new Set(causes.flatMap(({ box, victims }) => [box.id, ...victims]));
        expect(diagram.boxes.filter(({ id }) => frame.statusOf(id).tone === (explained.has(id) ? 'ok' : 'stops'))).toEqual([]);
      }
    }),
    casesOf(200),
  );
});
