import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { withEdits } from '../../../src/findings/edits.ts';
import { errorsOf, repaired, reportOn } from './support.ts';

const example = (name: string) => readFileSync(`examples/${name}.dsys`, 'utf8').replace(/expect finding.*/, '');
const system = (lines: string) => `import CometBFT, Etcd from "dsys/products"\nsystem S {\n  ${lines}\n}`;
const cut = 'faults F { cut 1 of nodes }';
const connected = 'requires stays_connected';
const sentries = `node v[4]  node s[4]  ${[0, 1, 2, 3].map((i) => `link v[${i}] -- s[${i}] with (latency: 1ms)`).join('  ')}`;
const racks = (attributes: string) => `node spine[2]  node leaf[2]  node server[4] ${attributes}
  link spine -- leaf  link server[0..1] -- leaf[0]  link server[2..3] -- leaf[1]  faults F { crash 1 of leaf }`;

test.each([
  ['sentries', example('sentries'), /link sentry -- sentry/],
  ['NAT', example('peers-behind-nat'), /run GossipSub on peer \+ relay/],
  ['a goal for validators', system(`${sentries}  node hub  link s -- hub  faults F { crash 1 of hub }  ${connected} on v`), /link s -- s/],
  [
    'one sentry each',
    system(`${sentries}  link mesh(s) with (latency: 30ms)  faults F { crash 2 of s }  run CometBFT on v`),
    /\n {2}link v.* -- s.*1ms/,
  ],
  ['one gateway', system('node gate  node v[5]  link star(gate, v)  faults F { crash 1 of nodes }  run Etcd on v'), /gate\[2\]/],
  [
    'spines in one hall',
    system(`zone a, b, c  node spine[2] in a  node leaf[12] in [a, b, c]  link spine -- leaf  faults F { outage any zone }  ${connected}`),
    /spine\[2\] in \[a, b\]/,
  ],
  [
    'a site behind another',
    system(`zone a, b, c  node r[3] in [a, b, c] (forwards: true)  node v[3] in [a, b, c] (forwards: false)
      ${[0, 1, 2].map((i) => `link v[${i}] -- r[${i}] with (latency: 100us)`).join('  ')}
      link r[0] -- r[1..2] with (latency: 9ms)  faults F { outage any zone }  run Etcd on v`),
    /link r\[1\] -- r\[2\] with \(latency: 9ms/,
  ],
  [
    'one duct',
    system(`node a  node b  node c  link up = a -- b with (bandwidth: 10Gbps)  link b -- c with (bandwidth: 1Gbps)
      domain duct d = up  traffic a -> b with (rate: 5Gbps)  faults F { outage 1 of [d] }`),
    /circuit2 = a -- b with \(bandwidth: 10Gbps/,
  ],
  [
    'a firewall',
    system(
      `node edge[2]  node gate  node core[2]  link edge -- edge  link core -- core  link gate -- edge + core  faults F { crash 1 of gate }  ${connected}`,
    ),
    /gate\[2\]/,
  ],
  ['one circuit', system(`node a  node b  link a -- b with (metric: 7)  ${cut}  ${connected}`), /circuit2 = a -- b with \(metric: 7\)/],
  ['a replaced circuit', system(`node a  node b  link a -- b  link a -- b  ${cut}  ${connected}`), /(link \w+ = a -- b\s+){2}faults/],
  [
    'a metric from elsewhere',
    system(`node n[3]  link line(n)  channel n -- n with (metric: 7)  ${cut}  ${connected}`),
    /n\[2\] with \(metric: 7/,
  ],
  [
    'a named circuit',
    system(`node a  node b  link up = a -- b  faults F { cut 2 of up }  ${connected}`),
    /cut 2 of up \+ circuit2 \+ circuit3/,
  ],
  ['named links', system(`node n[4]  link wan = line(n)  faults F { cut 1 of wan }  ${connected}`), /of wan \+ links\(n\[0\], n\[3\]\)/],
  ['selected links', system(`node n[4]  link line(n)  faults F { cut 1 of links(n, n) }  ${connected}`), /of links\(n, n\) }/],
  ['the links of some nodes', system(`node n[4]  link line(n)  faults F { cut 1 of n[0..2] }  ${connected}`), /link n\[0\] -- n/],
  ['hosts', system(`${racks('(forwards: false)')}  ${connected}`), /leaf\[1\] -- server\[0\]/],
  ['unstated hosts', system(`${racks('')}  ${connected}`), /leaf\[1\] -- server\[0\]/],
  [
    'traffic',
    system(`node n[4]  link line(n) with (bandwidth: 10Gbps)  traffic n[0] -> n[3] with (rate: 1Gbps)  ${cut}`),
    /n\[0\] -- n\[3\]/,
  ],
])('a network is repaired: %s', (_, before, change) => {
  const { outcome, text, addedNodes } = repaired(before);
  expect(outcome).toBe('repaired');
  expect(text).toMatch(change);
  expect(addedNodes).toBe(Number(text.includes('gate[2]')));
  expect(text).not.toMatch(/link (v|validator|server)\S* -- \1/);
});

const swarm = (faults: string) => `import GossipSub from "dsys/broadcast/gossipsub"
system S {
  node home[4] (nat: true)  node hub[1] (forwards: true)
  link home -- hub // uplinks
  faults One { crash 1 of nodes }  ${faults}  ${connected}  run GossipSub on home + hub
}`;

test('the link between new hubs fits into the file, and can be cut', () => {
  expect(repaired(swarm('').replaceAll('\n', '\r\n')).text).toContain('// uplinks\r\n  link hub -- hub\r\n');
  expect(repaired(swarm('faults Cut { cut 1 of links(home, hub) }'))).toMatchObject({ outcome: 'proposed', addedNodes: 2 });
});

test('no quick fix adds a hub that is cut off without any fault', () => {
  const text = swarm('');
  const fixes = reportOn(text, true).findings.flatMap(({ fixes = [] }) => fixes);
  expect(fixes).not.toEqual([]);
  expect(fixes.flatMap(({ edits }) => errorsOf(withEdits(text, edits)))).toEqual([]);
});

test('no repair says who forwards, or rests on a doubtful relay', () => {
  const { text } = repaired(`import BesuQbft from "dsys/products"
    system S { node v[4]  node edge[1]  link v -- edge  faults F { crash 1 of edge }  run BesuQbft on v }`);
  expect(text).toContain('node edge[1]  link v -- edge  faults');
});

test('no repair passes because its new links are the only ones that cannot be cut', () => {
  const { text, outcome } = repaired(system(`node n[4]  link wan = ring(n)  faults F { cut 2 of wan }  ${connected}`));
  expect(outcome).toBe('repaired');
  expect(errorsOf(text.replace(/cut 2 of [^}]*/, 'cut 2 of nodes '))).toEqual([]);
  expect(repaired(system(`node a  node b  link up = a -- b  faults F { cut 100% of up }  ${connected}`)).outcome).not.toBe('repaired');
});
