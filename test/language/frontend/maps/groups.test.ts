import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { assumptionsOf } from '../../../../src/analysis/views/summary/assumptions.ts';
import { formatText } from '../../../../src/language/frontend/format/format.ts';
import { mean } from '../../../../src/language/model/distributions.ts';
import type { System } from '../../../../src/language/model/system.ts';
import { graphWriters } from '../../../../src/output/report/exports/graph.ts';
import { exportedGraph } from '../../../../src/pipeline/exported-graph.ts';
import { awkwardTexts } from '../../../support/mutations.ts';
import { casesOf } from '../../../support/tries.ts';
import { load, uri } from './samples.ts';

// One degree on the equator is 111.195 km.
const map = `graph {
  a [lat=0, lon=0, land="New Zealand"]  b [lat=0, lon=1, land=7]  c [lat=0, lon=2, land=p]
  a -- b  b -- c [latency=5]  c -- d  d -- c  d -- d
}`;

const latenciesOf = ({ network: { linkClass, classes } }: System): number[] => [...linkClass].map((at) => mean(classes[at]!.latency));

test('latencies come from the map or from distances, also for written links', () => {
  const system = load('node x  node p from "m.dot"  link p["a"] -- p["c"]  link x -- p[0]', map).system();
  expect(latenciesOf(system)).toEqual([945_158, 5e6, 1e6, 1_890_315, 1e6]);
  expect(system.groups[1]?.map?.unmeasuredClasses).toEqual([system.network.linkClass[2]]);
  expect(assumptionsOf(system).map(({ text }) => text)).toEqual([
    '`m.dot` is read with 1 repeated link merged and 1 self-loop dropped',
    'a link without a latency takes 850us per 100 km',
  ]);
});

test('links and channels replace only what they state', () => {
  const system = load('node p from "m.dot"  link p["c"] -- p["b"] with (loss: 1%)  channel p -- p["d"] with (latency: 9ms)', map).system();
  expect(latenciesOf(system)).toEqual([945_158, 9e6, 5e6]);
  expect(system.groups[0]?.map?.unmeasuredClasses).toEqual([]);
});

test('values become zones, which the system may declare itself', () => {
  const { findings, system } = load(
    'zone far { zone New_Zealand }  node p from "m.dot" (zones: "Land")  faults F { outage any zone  crash 1 of zone_7 }',
    map,
  );
  expect(findings).toEqual([]);
  expect(system().zones.map(({ name, nodes }) => `${name} ${nodes}`)).toEqual(['far 0', 'New_Zealand 0', 'zone_7 1', 'p_2 2']);
  expect(system().faultModels[0]?.budgets[0]).toMatchObject({ zones: [1, 2, 3] });
});

test.each([
  [
    'node p from "m.gml" (zones: "land")  link p["a"] -- Peru  faults F { outage any zone  outage 1 of [Peru] }',
    "`m.gml` can't be read: line 2",
  ],
  ['node p from "m.dot"  link p["A"] -- p', '`p` has no node `A`'],
  ['node p from "m.dot" (columns: [0, 1])', '`columns` must be written like'],
  ['zone z  node p from "m.dot" in z (zones: "land")', '`p` has both a placement and `zones`'],
  ['node p from "m.dot" (ducts: "duct")', "`m.dot` can't be read: no link has a `duct`"],
  ['node p from "/m.dot"', "`/m.dot` isn't the path of a map"],
  ['node p[2] (zones: "land")', 'a node group has no `zones`'],
])('one message for %s', (lines, start) => {
  expect(load(lines, map).findings.map(({ message }) => message.slice(0, start.length))).toEqual([start]);
});

test('an edit of the system reuses the map, and a change of the file does not', () => {
  const { workspace, code } = load('node p from "m.dot"', map);
  const names = () => workspace.check(uri).systems[0]?.groups[0]?.map?.names;
  workspace.setText(uri, 'system T { node q from "m.dot" }');
  expect(names()).toBe(code.groups[0]?.map?.names);
  workspace.setText('file:///project/m.dot', 'graph { x }');
  expect(names()).toEqual(['x']);
});

test('the formatter spaces a map like any group', () => {
  expect(formatText(uri, 'system S {\nnode p   from"m.csv"(columns:[1,2])\nlink p[ "a" ]--p\n}')).toEqual({
    text: 'system S {\n  node p from "m.csv" (columns: [1, 2])\n  link p["a"] -- p\n}\n',
  });
});

test('an exported system reads back the same, and its names are source text', async () => {
  const text = fc.oneof(
    fc.constantFrom(...awkwardTexts, '::error::', '##[x]', '<b>&amp;', '\\N', '`', '\\"'),
    fc.string({ unit: 'binary' }),
  );
  const node = fc.record({ text, lat: fc.option(fc.integer({ min: -90, max: 90 })), lon: fc.double({ min: 0, max: 180, noNaN: true }) });
  const link = fc.record({
    source: fc.nat(5),
    target: fc.nat(5),
    metric: fc.integer({ min: 1, max: 99 }),
    bandwidth_mbps: fc.option(fc.integer({ min: 1, max: 400_000 })),
    latency: fc.option(fc.double({ min: 0, max: 900, noNaN: true })),
  });
  const property = fc.property(fc.array(node, { minLength: 6, maxLength: 6 }), fc.array(link), fc.boolean(), (given, links, isOneWay) => {
    const nodes = given.map((each, id) => ({ ...each, id, label: `${each.text}${id}${each.text}` }));
    const original = load(`node p from "m.json" (one_way: ${isOneWay})`, JSON.stringify({ nodes, links })).system();
    const graph = exportedGraph(original);
    expect(graph.links.every(({ metric }) => metric > 0)).toBe(true);
    for (const [format, write] of Object.entries(graphWriters)) {
      const domains = original.nodes.map(({ name, index }) => `domain d${index} = {${name}}`);
      const copy = load([`node p from "m.${format}" (one_way: ${isOneWay})`, ...domains].join('\n'), [...write(graph)].join(''));
      expect(copy.findings).toEqual([]);
      expect(exportedGraph(copy.system())).toEqual(graph);
      expect(copy.system().zones.flatMap((zone) => zone.nodes)).toEqual([0, 1, 2, 3, 4, 5]);
    }
  });
  await fc.assert(property, casesOf(400));
});
