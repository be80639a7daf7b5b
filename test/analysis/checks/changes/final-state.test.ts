import { expect, test } from 'vitest';
import { checked } from './support.ts';

const system = (places: readonly string[], lines: string): string => `import Etcd from "dsys/products"
system S {
  zone a, b, c, d
  node etcd[${places.length}] in [${places}]
  node api[4] in [a, b, c, d]
  node edge in d
  faults One { crash 1 of etcd }
  run Etcd on etcd
  ${lines}
}`;
const places = ['a', 'b', 'c'];
const site = (goal: string): string => `service Site { needs Etcd  requires serves ${goal} }`;

test.each([
  site('[b, c] when cut off from a'),
  site('[a, b] when cut off from c'),
  site('[b, c] when cut off'),
  site('[a, b, c] when cut off from d'),
  site('etcd when cut off'),
  `domain east = a | d  ${site('nodes - east when cut off from east')}`,
])('the final state gets the verdict of the same system written out: %s', (lines) => {
  const errorsOf = (zones: readonly string[]): string[] =>
    checked(system(zones, lines)).report.findings.flatMap(({ severity, code }) => (severity === 'error' ? code : []));
  expect(errorsOf(places)).toEqual([]);
  for (const old of places.keys()) {
    for (const zone of ['a', 'b', 'c', 'd']) {
      const { isSafe } = checked(system(places, `${lines}  change Move { node n in ${zone}  move etcd[${old}] to n }`)).verdict;
      const holds = errorsOf(places.with(old, zone)).length === 0;
      const isOnNeitherSide = zone === 'd' && /\[., .\] when cut off from/.test(lines);
      expect(isSafe, `etcd[${old}] moves to ${zone}`).toBe(holds && (isOnNeitherSide ? 'undecided' : true));
    }
  }
});

test('a goal that names a replaced member is not checked', () => {
  const lines = `${site('etcd[1..2] when cut off from etcd[0]')}  change Move { node n in a  move etcd[0] to n }`;
  expect(checked(system(places, lines)).verdict).toMatchObject({
    isSafe: 'undecided',
    notChecked: ['whether Site still meets its `requires serves` goal afterwards'],
  });
});

test('a goal that would have a new node on both sides is not checked', () => {
  const lines = `${site('etcd when cut off from d')}  change Move { node n in d  move etcd[0] to n }`;
  expect(checked(system(places, lines)).verdict.isSafe).toBe('undecided');
});

test.each([
  ['service Site { needs d }', 'undecided'],
  ['service Site { needs majority(etcd) }', 'undecided'],
  ['quorum Q = majority(etcd)  service Site { needs Q }', 'undecided'],
  ['dependencies of api { needs atleast(2, d) }', 'undecided'],
  ['dependencies of api { needs edge }  service Site { needs atleast(1, api), etcd[0] or etcd[1], Etcd }', true],
])('needs that would include a new node are not checked: %s', (lines, isSafe) => {
  expect(checked(system(places, `${lines}  change Grow { add node n in d as learner  promote n }`)).verdict.isSafe).toBe(isSafe);
});
