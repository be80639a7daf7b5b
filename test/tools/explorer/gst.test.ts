import { expect, test } from 'vitest';
import { reportOf } from './kit.ts';

const resultOf = (handler: string, gst: string, options: string, body = '') =>
  reportOf(`protocol P {
  var ok = true  var odd = false  timer t
  on start { set t after 10ms }
  on timeout t { ${handler} }
  eventually Fine within 30ms { forall m in members: m.ok }
}
system S {
  node x
  timing partially_synchronous(delay: 10ms, gst: ${gst})
  run P on x
  explore E (liveness: true${options}) { ${body} }
}`).results[0]!;
const forever = 'timeouts t: unlimited';

test.each([
  ['stops', 'ok = false'],
  ['loops', 'ok = false  odd = not odd  set t after 10ms'],
])('an `eventually` that may hold only before GST is undecided if the run then %s, and a clock decides it', (_, handler) => {
  const untimed = resultOf(handler, '20ms', '', forever);
  expect(untimed).toMatchObject({ passed: false, findings: [], explored: { isProof: false } });
  expect(untimed.verdicts[0]!.detail).toMatch(/^not decided: .*`gst`/);
  expect(resultOf(handler, '20ms', ', duration: 80ms').explored!.found).toMatchObject([{ what: 'Fine' }]);
  expect(resultOf(handler, '5ms', ', duration: 80ms').passed).toBe(true);
  expect(resultOf(handler, '0s', '', forever).explored!.isProof).toBe(true);
});

test('an `eventually` that always comes true again holds for any GST', () => {
  expect(resultOf('ok = not ok  set t after 10ms', '20ms', '', forever).explored!.isProof).toBe(true);
});

test('a run that ends without timeouts while the property is false again is listed as not checked', () => {
  const { explored } = resultOf('ok = not ok  set t after 10ms', '20ms', ', timeouts: 1');
  expect(explored!.isProof).toBe(false);
  expect(explored!.notChecked.map(({ text }) => text).join()).toContain('whether `Fine` holds after `gst`');
});
