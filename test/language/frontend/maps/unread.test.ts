/* Whatever a map or a traffic file has is read, harmless, or named in a note. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { expand } from '../../../../src/language/model/expand/expand.ts';
import { examplesOf } from '../../../support/check-pages.ts';
import { load, samples } from './samples.ts';

function notesOf(lines: string, text: string): string[] {
  const loaded = load(lines, text);
  const findings = [...loaded.findings, ...expand(loaded.code).findings];
  expect(findings.filter(({ code, severity }) => code !== 'DS1284' || severity !== 'information')).toEqual([]);
  return findings.map(({ message }) => message);
}

type Fields = Record<string, string>;
const join = (fields: Fields, write: (key: string, value: string) => string, between = ' ') =>
  Object.entries(fields)
    .map(([key, value]) => write(key, value))
    .join(between);

/** Each writes links from `a` to `b` with these fields. */
const writers: Record<string, (links: Fields[]) => string> = {
  csv: (links) => [['from', 'to', ...Object.keys(links[0]!)], ...links.map((link) => ['a', 'b', ...Object.values(link)])].join('\n'),
  txt: (links) => links.map((link) => `a b {${join(link, (key, value) => `'${key}': '${value}'`, ', ')}}`).join('\n'),
  json: (links) => JSON.stringify({ links: links.map((link) => ({ source: 'a', target: 'b', ...link })) }),
  gml: (links) =>
    `graph [ ${links.map((link) => `edge [ source "a" target "b" ${join(link, (key, value) => `${key} "${value}"`)} ]`).join('\n')} ]`,
  dot: (links) => `graph { ${links.map((link) => `a -- b [${join(link, (key, value) => `${key}="${value}"`)}]`).join('\n')} }`,
  graphml: (links) =>
    `<graphml><graph>${links.map((link) => `<edge source="a" target="b">${join(link, (key, value) => `<data key="${key}">${value}</data>`)}</edge>`).join('\n')}</graph></graphml>`,
  'clab.yml': (links) =>
    JSON.stringify({ topology: { nodes: { a: {}, b: {} }, links: links.map((labels) => ({ endpoints: ['a:1', 'b:1'], labels })) } }),
};

test.each(Object.entries(writers))('a map in %s names its unread fields, and has ducts', (extension, write) => {
  const line = `node p from "m.${extension}"`;
  const fields = { latency_ms: '2', capacity: '10', unit: 'G', name: 'x', Comment: 'y', StartPort: '1', lat: '5', empty: '' };
  expect(notesOf(line, write([fields]))).toEqual([]);
  const text = write([{ ...fields, Status: 'secret', duct_id: 'Old river;7', delay_ms: '9' }]);
  const [note, ...others] = notesOf(line, text);
  expect([note!.match(/`[^`]+`/g), others]).toEqual([[`m.${extension}`, 'Status', 'duct_id', 'delay_ms'].map((name) => `\`${name}\``), []]);
  const withDucts = `${line} (ducts: "Duct ID")`;
  const { system } = load(withDucts, text);
  expect(system().zones.map(({ name, links }) => `${name} ${links}`)).toEqual(['duct_7 0,1', 'Old_river 0,1']);
  expect(notesOf(withDucts, text)[0]).not.toContain('duct_id');
});

test.each(Object.entries(writers).slice(0, -1))('a map in %s names a link that nothing tells from its twin', (extension, write) => {
  const notes = (...links: Fields[]) => notesOf(`node p from "m.${extension}"`, write(links));
  expect(notes({ circuit: 'C4', note: 'old' }, { circuit: 'C4', note: 'new' })).toEqual([expect.stringContaining('`a` and `b` again')]);
  expect(notes({ circuit: 'C4' }, { circuit: 'C5' })).toEqual([]);
  expect(notes({ latency: '1' }, { latency: '2' })).toEqual([]);
});

const demands = '{"graph": {"demands": {"a": {"b": 2}}}, "links": [{"source": "a", "target": "b"}]}';

test.each([
  ['txt', 'a b 5 7\nb c 6 8', 'text in column 3 of line 1'],
  ['txt', 'a b {}\nb c {}', null],
  ['csv', 'x,y,5\nsource,target,latency\nb,c,1', 'a full row above its headings in line 1'],
  ['csv', 'Links,May\n,source,target,latency\n0,b,c,1', null],
  ['csv', 'from,to,latency,latency,\na,b,1,2,3', '`latency (column 4)` and `unnamed (column 5)`'],
  ['csv', 'from,to,bandwidth (Gbps),unit\na,b,1,m', 'the column `unit`'],
  ['csv', 'from,to,latency,dist\na,b,1,100\nb,a,1,100', null],
  ['dot', 'graph { a:1 -- b:1 [color=red]  a:2 -- b:2  a [shape=box] }', null],
  ['dot', 'graph { a -- b  a [Country=NO] }', 'the attribute `Country` on its nodes'],
  ['gml', samples.gml, null],
  ['graphml', samples.graphml, null],
  ['json', '{"links": [{"from": 1, "to": 2, "policy": {"disabled": true}}]}', 'the attribute `policy` on its links'],
  ['json', demands, 'demands, which no `traffic` line reads'],
])('%s %j: %s', (extension, text, part) => {
  expect(notesOf(`node p from "m.${extension}"`, text)).toEqual(part ? [expect.stringContaining(part)] : []);
});

test('demands that a line reads raise nothing', () => {
  expect(notesOf('node p from "m.json"  traffic "m.json" with (unit: 1Mbps)', demands)).toEqual([]);
});

test.each([
  ['from,to,avg rate (Gbps),peak\na,b,10,95', ['the column `peak`']],
  ['from,to,traffic (Gbps),return (Gbps),unit\na,b,10,95,Mbps', ['the columns `return (Gbps)` and `unit`']],
  ['from,to,traffic (Gbps),B to A,Circuit number\na,b,10,95,7', ['the column `B to A`']],
  ['Id,from,to,Gbps,Comment,hour,peak\n1,a,b,10,x,8,\nTotal,,,10,,,', []],
  ['hour,from,to,Gbps\n8,a,b,1\n9,a,b,2\n8,a,b,3', ['2 times in `hour`', 'from `a` to `b` again in line 4']],
  ['Gbps,a,b\na,,1\nb,1,\na,,2', ['from `a` to `b` again in line 4']],
])('traffic %j', (text, parts) => {
  expect(notesOf('node a  node b  traffic "t.csv"', text)).toEqual(parts.map((part) => expect.stringContaining(part)));
});

test('the page of DS1284 shows what has it, and what has not', () => {
  const [, map] = /```csv.*\n([^`]*)/.exec(readFileSync(new URL('../../../../docs/checks/DS1284.md', import.meta.url), 'utf8'))!;
  const bodies = examplesOf('DS1284').map(({ text }) => text.replace(/^system.*|}\n$/g, ''));
  expect(bodies.map((lines) => notesOf(lines, map!).length)).toEqual([1, 0]);
});
