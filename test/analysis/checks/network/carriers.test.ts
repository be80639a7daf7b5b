// Hosts, NAT, parallel links and ducts, as `check` reports them.
import { expect, test } from 'vitest';
import { checkOne } from '../../../support/one-system.ts';
import { checkText, systemIn } from '../../../support/pauses.ts';

const imports = 'import BesuQbft, CometBFT, Etcd from "dsys/products"\nimport GossipSub from "dsys/broadcast/gossipsub"\n';
const problemsOf = (text: string) =>
  checkText(text).findings.filter(({ code, severity }) => code >= 'DS2' && ['error', 'warning'].includes(severity));
const behind = (attributes: string, lines: string) => `${imports}system S {
  node m[4]  node edge[2] ${attributes}
  link m -- edge
  faults One { crash 1 of nodes }
  ${lines}
}`;

test.each([
  ['', 'run BesuQbft on m', ['DS3303']],
  ['(forwards: true)', 'run BesuQbft on m', []],
  ['(forwards: false)', 'run BesuQbft on m', ['DS2102', 'DS3004']],
  ['(forwards: false)', 'run CometBFT(full_nodes: edge) on m', []],
  ['(forwards: true)', 'run GossipSub on m', ['DS3005']],
  ['(forwards: false)', 'run GossipSub on m + edge', []],
  ['', 'run Etcd on m[0..2]', []],
  ['', 'run Etcd on m[0..2]  service Web { needs atleast(1, edge) }', ['DS3303']],
  ['(forwards: true)', 'run Etcd on m[0..2]  domain duct d = links(m[0..1], edge)  faults Dig { outage 1 of [d] }', ['DS3004']],
  ['(forwards: true)', 'run Etcd on m[0..2]  domain duct d = links(m, edge[0])  faults Dig { outage 1 of [d] }', []],
])('behind `edge %s`: %s', (attributes, lines, codes) => {
  expect([...new Set(problemsOf(behind(attributes, lines)).map(({ code }) => code))].sort()).toEqual(codes);
});

test('a plain switch is an assumption, and a doubtful relay a gap whose fixes are only offered', () => {
  const aboutEdge = (line: string) => checkText(behind('', line)).systems[0]!.caveats.filter(({ text }) => text.includes('`edge`'));
  expect(aboutEdge('run Etcd on m')).toMatchObject([{ kind: 'assumed', isSpecific: true }]);
  expect(aboutEdge('run BesuQbft on m')).toMatchObject([{ gap: { name: 'unstated-relays' } }]);
  expect(problemsOf(behind('', 'run BesuQbft on m'))[0]!.fixes!.map(({ preferred }) => preferred)).toEqual([undefined, undefined]);
});

test.each([
  ['', ['DS3090']],
  ['carried by routers', []],
  ['carried by {}', ['DS3004']],
])('a protocol that asks its neighbors for a majority of a ring, with `%s`', (line, codes) => {
  const text = `protocol Ask { ${line}
      quorum Most = majority(members)  requires liveness available(Most)
      message Hello()  on start { send Hello() to neighbors }  on m: Hello { }
    }
    system S { node m[7]  link ring(m)  run Ask on m }`;
  expect(
    problemsOf(text)
      .map(({ code }) => code)
      .filter((code) => code.startsWith('DS3')),
  ).toEqual(codes);
});

test('the availability of a quorum includes its ducts', () => {
  const text = (goal: string) => `protocol Both { quorum All = atleast(2, members)  requires liveness availability(All) >= ${goal} }
    system S {
      node a  node b  link north = a -- b  link south = a -- b
      domain one = north with (availability: 90%)  domain two = south with (mtbf: 9d, mttr: 1d)
      run Both on a + b
    }`;
  expect(['98.9%', '99.1%'].map((goal) => problemsOf(text(goal)).some(({ severity }) => severity === 'error'))).toEqual([false, true]);
});

test('in a random shape, nodes behind NAT keep their degree, and have no link to each other', () => {
  const { from, to } = systemIn('system S { node peer[30] (nat: true)  node open[10]  link random(nodes, degree: 4) }').network;
  expect(from.every((node, row) => Math.max(node, to[row]!) >= 30)).toBe(true);
  expect([...from, ...to].filter((node) => node < 30)).toHaveLength(4 * 30);
});

test('hosts with countless overlapping sides get an answer', () => {
  const text = `system S {
    node peer[180] (nat: true)  node open[20] (forwards: true)  link random(nodes, degree: 6)
    faults Two { crash 2 of nodes }  requires stays_connected
  }`;
  expect(problemsOf(text).map(({ code }) => code)).toEqual(['DS3005']);
});

test.each(['', 'requires stays_connected'])('a goal of the network hides no doubt about the relays of a service: %s', (goal) => {
  const services = 'service Store { needs atleast(1, m), atleast(1, db) }  service Web { needs atleast(1, edge) }';
  const text = behind('', `node db[2]  link db -- edge  ${services}  ${goal}`);
  expect(checkOne(text).findGap('unstated-relays')).toBeDefined();
});
