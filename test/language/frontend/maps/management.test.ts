/* The nodes of a lab that have no links. */
import { expect, test } from 'vitest';
import { load } from './samples.ts';

const lab = `topology:
  nodes: {r1: {}, dash: {}, r2: {}, logs: {}, agent: {network-mode: "container:logs"}, side: {network-mode: "container:r1"}}
  links: [{endpoints: ["r1:e1", "r2:e1"]}, {endpoints: ["dash:e1", "mgmt-net:d"]}]`;

function membersOf(lines: string, on = ''): string {
  const { findings, system } = load(`node p from "m.clab.yml"\n${lines}\nrequires stays_connected ${on}`, lab);
  expect(findings).toEqual([]);
  const { deployments, nodes } = system();
  expect(nodes[2]!.name).toBe('p["r2"]');
  return deployments
    .at(-1)!
    .members.map((node) => nodes[node]!.name.slice(3, -2))
    .join(' ');
}

test.each([
  ['faults One { crash 1 of p }', 'r1 r2 side'],
  ['link p["dash"] -- p["r1"]', 'r1 dash r2 side'],
  ['link p["agent"] -- p["r1"]', 'r1 r2 logs agent side'],
  ['service Board { needs p["dash"] }', 'r1 dash r2 side'],
  ['traffic p["r1"] -> p["logs"] with (rate: 1Mbps)', 'r1 r2 logs agent side'],
])('with %j, a goal is about %s', (lines, members) => {
  expect(membersOf(lines)).toBe(members);
});

test('a goal counts those that it picks from their group', () => {
  expect([membersOf('', 'on p'), membersOf('', 'on p[0..1]')]).toEqual(['r1 r2 side', 'r1 dash']);
});

test('in other maps, a node without links is cut off', () => {
  expect(load('node p from "m.dot"  requires stays_connected', 'graph { a -- b  c }').system().deployments[0]!.members).toEqual([0, 1, 2]);
});
