import { geoMercator } from 'd3-geo';
import { expect, test } from 'vitest';
import { distance } from '../../../../src/apps/panel/stage/geometry.ts';
import { findMeridian, fitProjection } from '../../../../src/apps/panel/stage/network/geography.ts';
import { chooseShape } from '../../../../src/apps/panel/stage/network/shape.ts';
import { topologyView } from '../../../../src/output/editor-api/topology-view.ts';
import { load } from '../../../language/frontend/maps/samples.ts';

test('a map keeps north on top, spans the date line, and has nodes without coordinates beside their neighbors', () => {
  const map = 'graph { Tokyo [lat=36, lon=140]  Sydney [lat=-34, lon=151]  Seattle [lat=48, lon=-122]  Tokyo -- Sydney -- Seattle -- lab }';
  const [tokyo, sydney, seattle, lab] = chooseShape(topologyView(load('node p from "m.dot"', map).system()), undefined).points;
  expect(tokyo!.y).toBeLessThan(sydney!.y);
  expect(tokyo!.x).toBeLessThan(seattle!.x);
  expect(distance(lab!, seattle!)).toBeCloseTo(1);
});

test.each([
  'a [lat=36, lon=140]  b [lat=-34, lon=151]  c [lat=48, lon=-122]',
  'a [lat=10, lon=20]  b [lat=40, lon=20]  c [lat=60, lon=20]',
])('the projection of the coasts puts each place where its node is: %s', (places) => {
  const topology = topologyView(load('node p from "m.dot"', `graph { ${places}  a -- b -- c }`).system());
  const points = chooseShape(topology, undefined).points.map(({ x, y }) => ({ x: 50 * x + 7, y: 50 * y - 300 }));
  const { origin, scale } = fitProjection(topology, points);
  const projection = geoMercator()
    .rotate([-findMeridian(topology), 0])
    .scale(scale.x)
    .translate([origin.x, origin.y]);
  for (const [node, { place }] of topology.nodes.entries()) {
    const [x, y] = projection([place!.longitude, place!.latitude])!;
    expect(distance({ x, y }, points[node]!)).toBeLessThan(2);
  }
});
