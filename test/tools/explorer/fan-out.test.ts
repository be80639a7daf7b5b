import { assert, expect, test } from 'vitest';
import { PreparedSystem } from '../../../src/pipeline/prepared-system.ts';
import { excessiveFanOut } from '../../../src/tools/explorer/search/fan-out.ts';
import { stepViewOf } from '../../../src/tools/explorer/workers/step-through.ts';
import { checked, reportOf } from './kit.ts';

const chatter = (nodes: number, send: string, attributes = 'timeouts: 1') => `protocol Chatter {
  message Hello()
  timer beat
  on start { set beat after 1s }
  on timeout beat { ${send} }
  on m: Hello { }
}
system S {
  node first
  node r[${nodes - 1}]
  timing synchronous(delay: 100ms)
  run Chatter on first + r
  explore Q (${attributes}) { }
}`;

const systemIn = (text: string) => checked(text).systems[0] ?? assert.fail();

function isRefused(text: string) {
  const { system, programs } = new PreparedSystem(systemIn(text), {});
  assert(system?.explorations[0] && !('code' in programs));
  return excessiveFanOut(system, programs, system.explorations[0]).length > 0;
}

test('a thousand nodes that all broadcast are refused before the search, and before stepping in the editor', () => {
  const text = chatter(1000, 'broadcast Hello()');
  expect(reportOf(text)).toMatchObject({
    results: [],
    findings: [{ code: 'DS1090', message: '1,000 nodes are too many to try every run: their first steps send more than 250,000 messages' }],
  });
  expect(stepViewOf(systemIn(text).code, 'Q', [])).toBeNull();
});

test.each([
  [500, 'broadcast Hello()', 'timeouts: 1', false],
  [501, 'broadcast Hello()', 'timeouts: 1', true],
  [501, 'for other in members { send Hello() to other }', 'duration: 2s', true],
  [600, 'broadcast Hello()', 'duration: 500ms', false],
  [600, 'broadcast Hello()', 'timeouts: 0', false],
  [1000, 'send Hello() to self', 'timeouts: 1', false],
])('%i nodes with `%s` and `%s`: refused is %s', (nodes, send, attributes, expected) => {
  expect(isRefused(chatter(nodes, send, attributes))).toBe(expected);
});
