/* A graph that declares its links directed keeps their directions, and Shadow's graphs keep their figures. */
import { expect, test } from 'vitest';
import type { NetworkMap } from '../../../../src/language/model/network/map.ts';
import { checkFile } from '../../../../src/pipeline/check.ts';
import type { MapFormat } from '../../../../src/readers/maps/formats.ts';
import { readMap } from '../../../../src/readers/maps/read-map.ts';
import { linksOf, load, uri } from './samples.ts';

const graphml = (usual: string, own = ''): string =>
  `<graphml><graph edgedefault="${usual}"><edge source="a" target="b"/><edge source="b" target="c" ${own}/></graph></graphml>`;
const gml = (directed: number): string => `graph [ edge [ source "a" target "b" ] edge [ source "b" target "c" ] directed ${directed} ]`;
const json = (more: object): string => JSON.stringify({ ...more, links: ['ab', 'bc'].map(([source, target]) => ({ source, target })) });

test.each<[MapFormat, string, string]>([
  ['gml', gml(1), 'one-way a-b,b-c'],
  ['gml', gml(0), 'two-way a-b,b-c'],
  ['graphml', graphml('directed'), 'one-way a-b,b-c'],
  ['graphml', graphml('undirected'), 'two-way a-b,b-c'],
  ['graphml', graphml('directed', 'directed="false"'), 'one-way a-b,b-c,c-b'],
  ['graphml', graphml('undirected', 'directed="true"'), 'one-way a-b,b-a,b-c'],
  ['json', json({ directed: true }), 'one-way a-b,b-c'],
  ['json', json({ options: { type: 'directed' } }), 'one-way a-b,b-c'],
  ['json', json({ directed: false }), 'two-way a-b,b-c'],
  ['dot', 'digraph { a -> b -> c }', 'one-way a-b,b-c'],
  ['dot', 'digraph { a -> b [dir=both]  b -> c [dir=back] }', 'one-way a-b,b-a,c-b'],
  ['dot', 'digraph { edge [dir=none]  a -> b -> c }', 'two-way a-b,b-c'],
])('%s %s is %s', (format, text, expected) => {
  const describe = (map: NetworkMap): string => `${map.isOneWay ? 'one-way' : 'two-way'} ${linksOf(map)}`;
  const map = readMap(format, text) as NetworkMap;
  expect(describe(map)).toBe(expected);
  expect(map.unread.map(({ kind }) => kind)).toEqual(map.isOneWay ? ['one-way-links'] : []);
  expect(describe(readMap(format, text, { isOneWay: false }) as NetworkMap)).toBe('two-way a-b,b-c');
});

const shadow = (latency: string, loss = '0.02', uplink = '20 Mbit'): string => `graph [
  directed 1
  node [ id 0 host_bandwidth_up "${uplink}" host_bandwidth_down "200 Mbit" ]
  node [ id 1 host_bandwidth_up "1 Gbit" host_bandwidth_down "1 Gbit" ]
  edge [ source 0 target 0 latency "1 ms" packet_loss 0.0 ]
  edge [ source 0 target 1 latency "${latency}" jitter "0 ms" packet_loss ${loss} ]
  edge [ source 1 target 0 latency "30 ms" packet_loss 0.0 ]
]`;

function codesOf(map: string): string[] {
  const { workspace } = load('node host from "m.gml"  requires worst_latency <= 100ms', map);
  return checkFile(workspace, uri).findings.map(({ code }) => code);
}

test('the slower direction decides a goal', () => {
  expect(codesOf(shadow('180 ms'))).toEqual(['DS3005']);
  expect(codesOf(shadow('80 ms'))).toEqual([]);
});

test("Shadow's latencies are in seconds", () => {
  expect(linksOf(readMap('gml', shadow('2')) as NetworkMap)).toEqual(['0-1 2000', '1-0 30']);
});

function figuresOf(lines: string): unknown {
  const { nodes, network } = load(lines, shadow('180 ms')).system();
  return {
    access: nodes.map(({ uplink, downlink }) => [uplink, downlink]),
    losses: Array.from(network.linkClass, (own) => network.classes[own]!.loss),
  };
}

test('nodes get their bandwidths, and links their loss', () => {
  expect(figuresOf('node host from "m.gml"')).toEqual({
    access: [
      [2e7, 2e8],
      [1e9, 1e9],
    ],
    losses: [0.02, 0],
  });
});

test('written attributes come first', () => {
  const lines = 'node host from "m.gml" (uplink: 5Mbps)  channel host -- host with (loss: 0%)';
  expect(figuresOf(lines)).toEqual({
    access: [
      [5e6, 2e8],
      [5e6, 1e9],
    ],
    losses: [0, 0],
  });
});

test.each([
  ['5Mbits', 5e6],
  ['2 Kibit', 2048],
  ['10 kilobits', 1e4],
  ['1 mebibit', 2 ** 20],
  ['128 bits', 128],
  ['1 Gbps', 1e9],
])('%s is %d bits per second', (text, rate) => expect(readMap('gml', shadow('1 ms', '0', text))).toMatchObject({ uplinks: [rate, 1e9] }));

test.each([
  ['packet_loss', '2%'],
  ['packet loss (%)', '2'],
  ['packet_loss', '2e-2'],
])('%s %s is a loss of 2%%', (heading, cell) => {
  expect(readMap('csv', `from,to,${heading}\na,b,0\nb,a,${cell}`)).toMatchObject({ losses: [0.02], unread: [] });
});

test.each([shadow('1 ms', '2'), shadow('1 ms', '0', 'fast')])('a figure that makes no sense is refused: %#', (map) => {
  expect(codesOf(map)).toEqual(['DS1285']);
});
