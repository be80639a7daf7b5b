/* Explorations follow hosts and carriers, and say which faults of links they leave out. */
import { expect, test } from 'vitest';
import { reportOf } from './kit.ts';

function explore(carriers: string, lines: string, faults = '') {
  return reportOf(`protocol P { carried by ${carriers}
      message Hello()
      var heard: Set<Node> = {}
      on start { broadcast Hello() }
      on m: Hello from sender { heard += {sender} }
      eventually All { forall m in members: m.heard.size >= 2 } }
    system S { node end[2]  ${lines}
      run P on end + middle
      faults F { ${faults} }
      explore Q under F (liveness: true) { } }`).results[0]!;
}

test.each([
  ['routers', true, true],
  ['routers', false, false],
  ['routers + members', false, true],
  ['members', true, false],
])('carried by %s, through a member with `forwards: %s`', (carriers, forwards, arrives) => {
  expect(explore(carriers, `node middle (forwards: ${forwards})  link end -- middle`).passed).toBe(arrives);
});

test.each([
  [1, true],
  [5, false],
])('a direct link with metric %i, beside a route over a relay that can crash', (metric, arrives) => {
  const lines = `node middle  node hub  link mesh(end + middle) with (metric: ${metric})  link end -- hub with (metric: 1)`;
  expect(explore('routers', lines, 'crash 1 of hub').passed).toBe(arrives);
});

test('ducts, `reroute` and `traffic` are not checked', () => {
  const lines = `node middle  link north = end -- middle with (reroute: 1s, bandwidth: 1Gbps)
    domain duct d = north  traffic end -> middle with (rate: 2Gbps)`;
  const gaps = explore('routers', lines, 'outage 1 of [d]')
    .explored!.notChecked.map(({ text }) => text)
    .join();
  for (const word of ['the links that fail', '`reroute`', '`traffic`']) expect(gaps).toContain(word);
});
