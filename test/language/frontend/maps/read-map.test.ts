import { expect, test } from 'vitest';
import type { NetworkMap } from '../../../../src/language/model/network/map.ts';
import type { MapOptions } from '../../../../src/readers/maps/builder.ts';
import { type MapFormat, mapFormatOf } from '../../../../src/readers/maps/formats.ts';
import { MapError } from '../../../../src/readers/maps/map-error.ts';
import { readMap } from '../../../../src/readers/maps/read-map.ts';
import { lab, linksOf, samples } from './samples.ts';

function read(format: MapFormat, text: string, options?: MapOptions): string {
  const map = readMap(format, text, options);
  return map instanceof MapError ? map.message : linksOf(map).join(', ');
}

test.each(Object.keys(samples) as (keyof typeof samples)[])('reads %s, also as Windows saves it', (format) => {
  for (const text of [samples[format], `\ufeff${samples[format].replaceAll('\n', '\r\n')}`]) {
    // The sample in DOT is a directed graph.
    const twoWay = format === 'dot' ? { isOneWay: false } : {};
    expect(read(format, text, twoWay)).toBe('a-b, b-c');
    expect(readMap(format, text, twoWay)).toMatchObject({ names: ['a', 'b', 'c'], merged: 1, selfLoops: 1 });
    expect(read(format, text, { isOneWay: true })).toBe('a-b, b-c, b-a');
  }
});

test('the extension tells the format', () => {
  expect(['a.GraphML', 'b.TSV', 'x/dsys.json', 'gml', 'a.constructor'].map(mapFormatOf)).toEqual([
    'graphml',
    'csv',
    undefined,
    undefined,
    undefined,
  ]);
});

type Case = [format: MapFormat, expected: string, text: string, options?: MapOptions];

const spellings: Case[] = [
  ['csv', 'a-b 1.5', 'source,target,latency\ra,b,1.5\r'],
  ['csv', 'a-b 1.5', 'sep=;\r\nCables;;\r\n;;\r\n Target ;SOURCE;Latency (ms)\r\nb;a;"1,5"\r\n'],
  ['csv', 'a-b 3', 'from,to,latency\na,b,3 ms\nb,a,2'],
  ['csv', 'a-b 3', 'from,to,latency\na,b,2 ms\nb,a,3'],
  ['csv', 'a-b 3, a-b 2, a-b 4', 'from,to,latency\na,b,3\na,b,2\nb,a,2\nb,a,4\nb,a,3'],
  ['csv', 'a-b 0.5, b-c 2000', 'from,to,Delay (µs)\na,b,500\nb,c,2 s'],
  ['gml', '1-2 0.5', 'graph [ edge [ source 1 target 2 latency "500 us" ] ]'],
  ['dot', 'a-b', 'strict graph { a -- b; a -- b; b -- a }'],
  ['csv', 'a-b 1.234, b-c 2.5', 'from;to;latency\na;b;1.234\nb;c;2.5'],
  ['csv', 'a-b 1234, b-c 2.5', 'from;to;latency\na;b;1.234\nb;c;2,5'],
  ['csv', 'a-b 1.234', 'from,to,latency\na,b,"1,234 ms"'],
  ['csv', 'a-b 2, Total-a 3', 'from,to,latency\na,b,2\nTotal,a,3\nTotal,,5'],
  ['csv', 'a-b 0.85', 'from,to,dist\na,b,100'],
  ['csv', 'a-b 4', 'One,Port,Other,Ping\na,1,b,4', { columns: ['one', 3, 'Ping'] }],
  ['csv', 'a-b', 'StartDevice,Port,EndDevice\na,1,b', { columns: [1, 3] }],
  ['csv', 'host-a-host-b, host-b-c', 'host-a,host-b\nhost-b,c', { columns: [1, 2] }],
  ['edges', 'New York-b', 'Source\tTarget\r\nNew York\tb\r\n'],
  ['edges', 'New York-b', '"New York" b'],
  ['edges', 'src-dst, dst-c', 'src dst\ndst c'],
  ['edges', '1-2', '# "a\n1|2|-1'],
  ['edges', '1-2 7', '1 2 7', { columns: [1, 2, 3] }],
  ['edges', "'x'-␛[2J", '`x` \x1b[2J'],
  ['gml', '1-2', 'graph [ node [ id 1 label "x" ] node [ id 2 label "x" ] edge [ source 1 target 2 ] ]'],
  ['dot', 'a-c 2, b-c 2, c-d', 'graph { { edge [latency=2] a, b -- c } c -- d }'],
  [
    'json',
    'A-B 2',
    '{"nodes": [{"key": "0", "attributes": {"label": "A"}}, {"key": "1", "attributes": {"label": "B"}}], "edges": [{"source": "0", "target": "1", "attributes": {"latency": 2}}]}',
  ],
  ['json', '(0, 0)-(0, 1)', '{"nodes": [{"id": [0, 0]}, {"id": [0, 1]}], "links": [{"source": [0, 0], "target": [0, 1]}]}'],
  ['containerlab', 'a-b, a-b, 01-b, side-a', lab.replaceAll('\n', '\r\n')],
  ['json', '02a-02b', '{"nodes": [{"pub_key": "02a"}, {"pub_key": "02b"}], "edges": [{"node1_pub": "02a", "node2_pub": "02b"}]}'],
  ['json', '9007199254740993-9007199254740992', '{"links": [{"source": 9007199254740993, "target": 9007199254740992}]}'],
];

const withEntity = (value: string): string =>
  `<!DOCTYPE graphml [<!ENTITY e ${value}>]>\n<graphml><graph><node id="&e;"/></graph></graphml>`;

const mistakes: Case[] = [
  ['edges', "it is in a format of SNDlib, which dsys doesn't read", '?SNDlib native format; type: network'],
  ['graphml', "it is in a format of SNDlib, which dsys doesn't read", '<network xmlns="http://sndlib.zib.de/network"/>'],
  ['containerlab', "line 14 has a link to `c`, which isn't the id of a node", lab.replace('b:e2', 'c:e2')],
  ['containerlab', 'line 14 has a link without two `endpoints` such as `leaf1:eth1`', lab.replace('b:e2,', '')],
  ['containerlab', "line 14 has a variable in a node's name", lab.replace('b:e2', '$B:e2')],
  ['containerlab', 'line 9 repeats a key', lab.replace('01:', 'a:')],
  ['containerlab', 'line 9 is part of a template', lab.replace('01:', '{{- range .x }}')],
  ['containerlab', 'line 1 has an alias without an anchor above it', 'a: &a [*a]'],
  ['edges', "line 3 doesn't name both ends of its link", 'a b\n\nc\n'],
  ['edges', 'it has no nodes or links', '# nothing'],
  ['edges', 'no node has a `Country`', 'a b', { zones: 'Country' }],
  ['csv', 'line 1 lacks the headings `source` and `target`', 'Device,Port,Peer\na,1,b'],
  ['csv', "line 5 has a quote that isn't closed at the end of its cell", 'sep=,\nfrom,to\n"a\nb",c\n"d,e'],
  ['csv', "line 2 has a quote that isn't closed at the end of its cell", 'from,to\n"a,b\n"c,d'],
  ['csv', 'line 2 has more cells than there are headings', 'from,to,latency\na,b,1,5'],
  ['csv', 'line 2 has `1.234`, whose mark may separate thousands', 'from;to;dist\na;b;1.234'],
  ['csv', 'line 2 has `1.234`, whose mark may separate thousands', 'from\tto\tlatency\na\tb\t1.234\nb\tc\t2,5'],
  ['gml', "line 2 has a `[` that isn't closed", 'graph [\nnode [ id 1\n'],
  ['gml', 'line 2 repeats the id `1` of a node in line 1', 'graph [ node [ id 1 ]\nnode [ id 1 ] ]'],
  ['gml', "line 1 has a latitude that isn't a number", 'graph [ node [ id 1 lat north ] ]'],
  ['gml', 'line 1 is nested more than 200 levels deep', 'a ['.repeat(20_000)],
  ['dot', 'line 2 has a name with `-`, which needs quotes', 'graph {\nleaf-1 -- b }'],
  ['dot', 'line 1 is nested more than 200 levels deep', `graph ${'{'.repeat(20_000)}`],
  [
    'graphml',
    "line 2 has a link to `b`, which isn't the id of a node",
    '<graphml><graph><node id="a"/>\n<edge source="a" target="b"/></graph></graphml>',
  ],
  ['graphml', "line 2 isn't valid XML: named entity isn't defined", withEntity('SYSTEM "other.txt"')],
  ['graphml', "line 2 isn't valid XML: named entity isn't defined", withEntity('"&e;&e;"')],
  ['graphml', 'line 1 is nested too deeply', '<a>'.repeat(20_000)],
  ['json', "line 3 doesn't name both ends of its link", '{"nodes": ["a", "b"], "links": [\n{"from": "a", "to": "b"},\n{"from": "a"}]}'],
  ['json', "line 2 isn't valid JSON: comma ',' expected after value", '{"nodes": [\n{"addr": 192.0.2.1}]}'],
  ['json', "line 1 isn't valid JSON: it is nested too deeply", '['.repeat(100_000)],
];

test.each([...spellings, ...mistakes])('%s %#: %s', (...[format, expected, text, options]) => {
  expect(read(format, text, options)).toBe(expected);
});

test.each<[MapFormat, string]>([
  ['csv', 'from,to,Metric,bandwidth (Mbps)\na,b,10,2500\na,b,20,1G\nb,a,20,1000\nb,a,,'],
  ['csv', 'from;to;IGP metric;Capacity in MB/s\na;b;10;312,5\na;b;20;125'],
  ['edges', "a b {'metric': 10, 'bandwidth_gbps': 2.5}\na b {'metric': 20.0, 'bandwidth': '1 Gbit/s'}"],
  ['dot', 'graph { a -- b [metric=10, bandwidth="2.5Gbps"]; a -- b [metric=20, bandwidthBps=125000000] }'],
  ['json', '{"links": [{"from": 1, "to": 2, "metric": 10, "bw_bps": 2.5e9}, {"from": 1, "to": 2, "metric": 20, "bw_bps": 1e9}]}'],
])('%s %#: parallel links have their own metric and bandwidth', (format, text) => {
  expect(readMap(format, text)).toMatchObject({ metrics: [10, 20], bandwidths: [2.5e9, 1e9], unread: [] });
});

test.each<[MapFormat, string, string, string, number]>([
  ['csv', 'from,to,Metric\na,b,1\nb,c,0.5', 'metric', 'Metric', 3],
  ['csv', 'from,to,bandwidth\na,b,40000', 'unit', 'bandwidth', 2],
  ['csv', 'from,to,bandwidth\na,b,"1,000 Mbps"', 'mark', 'bandwidth', 2],
  ['csv', 'from;to;bandwidth (Mbps)\na;b;1.000', 'mark', 'bandwidth (Mbps)', 2],
  ['csv', 'from,to,Speed\na,b,high\nb,c,2x2x2G\nc,d,0x1G', 'bandwidth', 'Speed', 2],
  ['gml', 'graph [ node [ id 1 lat 9 lon 9 ]\nnode [ id 2 lat 91 lon 9 ] ]', 'degrees', 'lat', 2],
])('%s %#: odd figures are left unread', (format, text, problem, field, line) => {
  const { unread, metrics, bandwidths, longitudes } = readMap(format, text) as NetworkMap;
  expect([unread, metrics, bandwidths, longitudes[0]]).toEqual([
    [{ kind: 'values', problem, field, line }],
    undefined,
    undefined,
    Number.NaN,
  ]);
});

test.each<[string, string, number]>([
  ['capacity', '100G', 100],
  ['bandwidth', '10GE', 10],
  ['speed', '25 GbE', 25],
  ['bw', '10GigE', 10],
  ['bandwidth', '2x10G', 20],
  ['bandwidth', '4 × 2.5 Gbps', 10],
  ['bandwidth', '100GE*3', 300],
  ['bandwidth', '4xGE', 4],
  ['bandwidth (Gbps)', '2X40', 80],
  ['bandwidth,unit', '400,Mbps', 0.4],
  ['Capacity unit,Capacity', 'G,2x100', 200],
  ['bandwidth,unit', '5G,Mbps', 5],
])('%s %j is %d Gbps', (headings, cells, gbps) => {
  expect(readMap('csv', `from,to,${headings}\na,b,${cells}`)).toMatchObject({ bandwidths: [gbps * 1e9], unread: [] });
});

test('a lab has inherited zones, and the figures of its links', () => {
  expect(readMap('containerlab', lab, { zones: 'site' })).toMatchObject({
    zones: ['east', 'east', 'west', 'west'],
    bandwidths: [1e11, Number.NaN, Number.NaN, Number.NaN],
    unread: [{ kind: 'outer-links', line: 16 }],
  });
});

test('an unknown id gets the nearest one', () => {
  expect(readMap('json', '{"nodes": ["Oslo", "Bern"], "links": [{"from": "Oslo", "to": "Berne"}]}')).toMatchObject({
    help: 'Did you mean `Bern`?',
  });
});

test('a map beyond the limits is refused', () => {
  const names = (count: number): string[] => Array.from({ length: count }, (_, at) => `n${at}`);
  expect(read('edges', 'a b\n'.repeat(1_100_000))).toBe('it has more than 1,000,000 links, which is the limit');
  expect(read('dot', `graph { {${names(1001)}} -- {${names(1001)}} }`)).toBe('it has more than 1,000,000 links, which is the limit');
  expect(read('edges', names(100_001).join(' hub\n'))).toBe('it has more than 100,000 nodes, which is the limit');
  expect(read('gml', ' '.repeat(2 ** 26 + 1))).toBe('it is larger than 64 MiB, which is the limit');
});
