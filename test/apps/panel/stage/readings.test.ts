// What the page computes from a load map, against the searches of the checks.

import { expect, test } from 'vitest';
import { mapLoads } from '../../../../src/analysis/views/overview/busiest-links.ts';
import { Faults } from '../../../../src/apps/panel/stage/faults.ts';
import { Meter } from '../../../../src/apps/panel/stage/load/readings.ts';
import { topologyView } from '../../../../src/output/editor-api/topology-view.ts';
import type { BandView } from '../../../../src/output/editor-api/view-model.ts';
import { load } from '../../../language/frontend/maps/samples.ts';

const period = { label: '', fromMs: 0, toMs: 1 };
const crash = (node: number): BandView => ({ ...period, kind: 'crash', nodes: [node] });
const cut = (from: number, to: number, copy = 0, isOneWay = false): BandView => ({
  ...period,
  kind: 'partition',
  nodes: [from, to],
  reach: { id: 0, kind: 'links', from: [from], to: [to], copy, isOneWay },
});

function meterOf(lines: string) {
  const system = load(lines).system();
  return new Meter(JSON.parse(JSON.stringify(mapLoads(system, 1, true))), topologyView(system));
}

test.each(['ring(r)', 'line(r)', 'random(r, degree: 3)', 'scale_free(r, attach: 2)'])('the loads of %s under every fault', (shape) => {
  const meter = meterOf(`node r[6] (forwards: true)  node h[2] (forwards: false, uplink: 20Gbps)
    link ${shape} with (bandwidth: 10Gbps)
    link h -- r[0] + r[3] with (bandwidth: 40Gbps)
    link north = r[1] -- r[4] with (bandwidth: 5Gbps)
    link south = r[1] -- r[4] with (bandwidth: 2Gbps)
    traffic r + h -> r[0..4] with (rate: 3Gbps)
    faults Crash { crash 1 of nodes }  faults Cut { cut 1 of nodes }
    requires link_utilization <= 70%`);
  const { topology, arcs, usual } = meter;
  const bands = [...topology.nodes.map((_, node) => crash(node)), ...topology.links.map(({ from, to, copy }) => cut(from, to, copy))];
  const readings = [usual, ...bands.map((band) => meter.read(new Faults([band], topology)))];
  expect(meter.map.goal).toBe(0.7);
  for (const [gauge, worst] of meter.readWorst().shares.entries())
    expect(worst).toBeCloseTo(Math.max(...readings.map(({ shares }) => shares[gauge]!)), 6);
  for (const { load, detour, listCrossings } of readings) {
    for (const arc of arcs.to.keys()) expect(listCrossings!(arc).reduce((sum, { rate }) => sum + rate, 0)).toBeCloseTo(load[arc]!, 0);
    expect(detour.filter((arc) => load[arc]! <= usual.load[arc]!)).toEqual([]);
    expect(detour.slice(1).map((arc) => arcs.from[arc])).toEqual(detour.slice(0, -1).map((arc) => arcs.to[arc]));
  }
});

test('a detour follows the traffic, which a cut of the other direction leaves alone', () => {
  const meter = meterOf('node r[4]  link ring(r) with (bandwidth: 10Gbps)  traffic r[0] -> r[1] with (rate: 3Gbps)');
  const trace = (band: BandView) => meter.read(new Faults([band], meter.topology)).detour.map((arc) => meter.nameGauge(arc));
  expect(trace(cut(0, 1, 0, true))).toEqual(['r[0] → r[3]', 'r[3] → r[2]', 'r[2] → r[1]']);
  expect(trace(cut(1, 0, 0, true))).toEqual([]);
});
