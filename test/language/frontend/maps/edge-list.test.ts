import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { MapOptions } from '../../../../src/readers/maps/builder.ts';
import { MapError } from '../../../../src/readers/maps/map-error.ts';
import { readMap } from '../../../../src/readers/maps/read-map.ts';
import { casesOf } from '../../../support/tries.ts';
import { linksOf } from './samples.ts';

function read(text: string, options?: MapOptions): string {
  const map = readMap('edges', text, options);
  return map instanceof MapError ? map.message : linksOf(map).join(', ');
}

type Case = [expected: string, text: string, options?: MapOptions];

const matrix = 'line 1 begins a matrix, not a list of links';
const title = 'line 1 looks like a title or headings, because it has an end that no other link has';
const counts = 'line 1 looks like the numbers of nodes and links';
const third = 'has more than two names, so the ends of its link are unclear';
const noName = "line 1 has an end that isn't a name";

test.each<Case>([
  ['a-b, b-c', 'a b {}\nb c {}'],
  ['a-b 40, b-c 2.5', "a b {'latency_ms': 40}\nb c {'weight': 1, 'latency_ms': np.float64(2.5)}"],
  ['a-b 40', "a,b,{'color': 'red', 'latency_ms': 40}"],
  ['1-2, 2-3, 3-1', '1 2 5\n2 3 7\n3 1 2'],
  ['0-1, 1-2, 2-0', '0 1 1\n1 2 1\n2 0 1'],
  ['1-2, 2-3', '1 2 7 green\n2 3 8 red'],
  ['a-b, b-c', 'a b 10 ms\nb c 1Gbps'],
  ['a-b, b-c', 'a b 1,5\nb c 2,5'],
  ['a-b, b-c, c-a', 'a b fiber\nb c copper\nc a fiber'],
  ['a-b, b-c', '// a ring\na b // one\nb c'],
  ['a-b, c-d', 'a b\nc d'],
  ['8-9, 1-2, 2-3', '8 9\n1 2\n2 3'],
  ['n8-n9, n1-n2, n2-n3', 'n8 n9\nn1 n2\nn2 n3'],
  ['x-y, a-b, b-c', 'source target\nx y\na b\nb c'],
  ['fe80::-a', 'fe80:: a'],
  ['wan-a, a-b, b-c, c-a', 'wan a\n\na b\nb c\n\nc a'],
  ['Paris,FR-Lyon,FR, Lyon,FR-Milan,IT', 'Paris,FR Lyon,FR\nLyon,FR Milan,IT'],
  ['San+Jose,+CA1-Reno,+NV2', 'San+Jose,+CA1 Reno,+NV2 4'],
  ['New York-Boston, Boston-San Jose', 'New York,Boston\nBoston,San Jose'],
  ['New York-Boston', 'sep=,\nNew York,Boston'],
  ['a-b, b-c', 'a, b\nb, c'],
  ['a-b, b-c', 'a -> b\nb -> c', { columns: [1, 3] }],
  ['0-1, 1-0, 1-0', '0 1 1\n1 0 0\n1 0 0', { columns: [1, 2], isOneWay: true }],
  ['line 1 can be split at its spaces or at `,`', 'New York,Boston'],
  [matrix, '0 1 1 1\n1 0 0 0\n1 0 0 0\n1 0 0 0'],
  [matrix, '0,5,7\n5,0,2\n7,2,0'],
  [matrix, 'a 0 5 7\nb 5 0 2\nc 7 2 0'],
  [matrix, '1 1 0 0\n1 0 1 1\n0 1 1 0'],
  [noName, 'Oslo -> Bern\nBern -> Rome'],
  [noName, 'a: b\nb: c'],
  [noName, 'a: b,c\nb: a,c'],
  ['line 1 has a name and a figure, not the two ends of a link', 'a-b 5\nb-c 6'],
  ['hub-1, hub-2', 'hub 1\nhub 2'],
  [noName, '(0, 0) (1, 0) {}\n(0, 0) (0, 1) {}'],
  [title, 'Backbone links\n\nOslo Bern\nBern Rome'],
  [title, 'Oslo backbone\n\nOslo Bern\nBern Rome'],
  [title, 'Nodes 3\n1 2\n2 3'],
  [title, 'node1 node2\na b\nb c'],
  [title, '起点 终点\n北京 上海\n上海 广州'],
  [title, 'u v\n1 2\n2 3', { columns: [1, 2] }],
  [counts, '4 3\n1 2\n2 3\n3 4'],
  [counts, '4 4 2\n1 2\n2 3'],
  [`line 1 ${third}`, 'a b c\nb c'],
  [`line 1 ${third}`, '0 1 2 3\n1 4'],
  [`line 1 ${third}`, '1 2 4\n2 1 3\n3 2 4\n4 3 1'],
  [`line 1 ${third}`, 'sw1 eth0 sw2 eth1\nsw2 eth0 sw3 eth1'],
  [`line 2 ${third}`, 'src_device src_port dst_device dst_port\nsw1 1 h1 1\nsw1 2 h2 1'],
  [`line 2 ${third}`, 'Boston Rome\nNew York Boston'],
])('%s: %j', (...[expected, text, options]) => {
  expect(read(text, options)).toBe(expected);
});

type Link = readonly [string, string];
type Writer = (links: readonly Link[], names: readonly string[]) => string[];

const eachLink =
  (write: (link: Link, at: number) => string): Writer =>
  (links) =>
    links.map(write);
const plain = eachLink((link) => link.join(' '));
const below =
  (...lines: string[]): Writer =>
  (links, names) => [...lines, ...plain(links, names)];
const listNeighbors = (links: readonly Link[], name: string): string[] =>
  links.flatMap(([from, to]) => (from === name ? [to] : [])).concat(links.flatMap(([from, to]) => (to === name ? [from] : [])));
const writeMatrix = (links: readonly Link[], names: readonly string[]): string[] =>
  names.map((name) => names.map((other) => 5 * Number(listNeighbors(links, name).includes(other))).join(' '));

const lists: Readonly<Record<string, Writer>> = {
  plain,
  tabs: eachLink((link) => link.join('\t')),
  quotes: eachLink(([from, to]) => `"${from}" "${to}"`),
  attributes: eachLink((link) => `${link.join(' ')} {'weight': 2, 'color': 'red'}`),
  weights: eachLink((link, at) => `${link.join(' ')} ${1 + (at % 3)}`),
  comments: below('# Nodes: 4, Edges: 5', '% sym', '// links'),
  headings: below('source target'),
};

const otherForms: Readonly<Record<string, Writer>> = {
  ...Object.fromEntries([' -> ', ' -- ', ' to ', ': ', ',', ', ', ';'].map((mark) => [mark, eachLink((link) => link.join(mark))])),
  ...Object.fromEntries(['Backbone links', 'Links of 2024', 'left right', '起点 终点'].map((line) => [line, below(line)])),
  counts: (links, names) => below(`${names.length} ${links.length}`)(links, names),
  ports: eachLink(([from, to], at) => `${from} eth${at} ${to} eth0`),
  neighbors: (links, names) => names.map((name) => [name, ...listNeighbors(links, name)].join(' ')),
  matrix: writeMatrix,
  labelledMatrix: (links, names) => [names.join(' '), ...writeMatrix(links, names).map((row, at) => `${names[at]} ${row}`)],
};

const namings: readonly ((node: number) => string)[] = [
  (node) => `${node}`,
  (node) => `${node + 1}`,
  (node) => `sw${node}`,
  (node) => `10.0.0.${node}`,
  (node) => `${'ABCDEFGH'[node]}town,FR`,
  (node) => `${node % 2 === 0 ? 'New ' : ''}${'ABCDEFGH'[node]}town`,
];

/** Rings with chords. */
const networks = fc
  .tuple(fc.integer({ min: 4, max: 8 }), fc.constantFrom(...namings), fc.uniqueArray(fc.integer({ min: 2, max: 6 })))
  .map(([size, nameOf, chords]) => {
    const names = Array.from({ length: size }, (_, node) => nameOf(node));
    const ring = names.map((name, node): Link => [name, names[(node + 1) % size]!]);
    return { names, links: [...ring, ...chords.filter((node) => node < size - 1).map((node): Link => [names[0]!, names[node]!])] };
  });

test.each(Object.entries({ ...lists, ...otherForms }))('written as `%s`, a network is never read as another', async (form, write) => {
  const sorted = (links: readonly Link[]): string[] => links.map((link) => link.toSorted().join(' & ')).sort();
  await fc.assert(
    fc.property(networks, ({ names, links }) => {
      const map = readMap('edges', write(links, names).join('\n'));
      const mayBeRefused = form in otherForms || (names[0]!.includes(' ') && form !== 'tabs' && form !== 'quotes');
      if (map instanceof MapError) return void expect(mayBeRefused && map.message).toMatch(/^line \d+ /);
      expect(sorted(map.from.map((from, at): Link => [map.names[from]!, map.names[map.to[at]!]!]))).toEqual(sorted(links));
      expect(map.names).toHaveLength(names.length);
    }),
    casesOf(500),
  );
});
