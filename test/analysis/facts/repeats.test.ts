import { expect, test } from 'vitest';
import { findRepeatPeriod } from '../../../src/analysis/facts/repeats.ts';
import { checkOne } from '../../support/one-system.ts';

const protocolWith = (onTimeout: string) => `protocol Relay(resend: Bool = true) {
    message Pass(value: Int)  message Batch(values: List<Int>)
    var open: Map<Int, Int> = {}  var tries: Map<Int, Int> = {}  var next = 0
    timer again
    operation Put(value: Int)
    on op: Put { open[op.value] = op.value  reply }
    on start { set again after 200ms }
    on m: Pass { open -= m.value }
    on m: Batch { for value in m.values { open -= value } }
    fun pass(key: Int) { tries[key] = tries.get(key, 0) + 1  broadcast Pass(open[key]) }
    fun advance(key: Int) { next = key  broadcast Pass(key) }
    on timeout again { ${onTimeout} }
  }`;

const again = 'set again after 200ms';

test.each([
  ['each item', `for key in open { broadcast Pass(key) }  ${again}`, '', 200e6],
  ['each item to each node', `for p in peers { for key in open { let value = open[key]  send Pass(value) to p } }  ${again}`, '', 200e6],
  ['each item in a function that counts its tries', `for key in open.keys { pass(key) }  ${again}`, '', 200e6],
  ['each item if a parameter says so', `if resend { for key in open { pass(key) } }  ${again}`, '', 200e6],
  ['nothing, because of a parameter', `if resend { for key in open { pass(key) } }  ${again}`, '(resend: false)', Infinity],
  ['each item once', 'for key in open { pass(key) }', '', Infinity],
  ['one message to each node', `for p in peers { send Batch(open.values) to p }  ${again}`, '', Infinity],
  ['batches', `for k in 0..open.size / 64 { broadcast Batch(open.values.drop(64 * k).take(64)) }  ${again}`, '', Infinity],
  ['new work', `for key in next + 1..open.size { advance(key) }  ${again}`, '', Infinity],
])('a timer that sends %s', (_, onTimeout, settings, period) => {
  const { system } = checkOne(`${protocolWith(onTimeout)}  system S { node n[3]  run Relay${settings} on n }`);
  expect(findRepeatPeriod(system, system.deployments[0]!)).toBe(period);
});

test('the repeats of a used protocol count for its user', () => {
  const { system } = checkOne(`${protocolWith(`for key in open { pass(key) }  ${again}`)}
    protocol Front { uses relay: Relay  operation Ask()  on op: Ask { call relay.Put(1)  reply } }
    system S { node n[3]  run Relay on n  run Front on n }`);
  expect(findRepeatPeriod(system, system.deployments[1]!)).toBe(200e6);
});
