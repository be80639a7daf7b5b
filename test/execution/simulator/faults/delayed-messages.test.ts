import { expect, test } from 'vitest';
import { compileDeployment } from '../../../../src/compiler/compile.ts';
import { explore } from '../../../../src/tools/explorer/explore.ts';
import { checkOne, runScenarioOf } from '../../../support/one-system.ts';

const counting = (delays: boolean, shape: string, rest: string, size = 4) =>
  checkOne(`protocol Count {
  message Next(number: Int)
  timer tick every 20ms
  var sent = 0
  var heard: Map<Node, Int> = {}
  var hasSkipped = false
  on timeout tick { if sent < 50 { sent += 1  broadcast Next(sent) } }
  on m: Next from p { hasSkipped = hasSkipped or m.number != heard.get(p, 0) + 1  heard[p] = m.number }
  invariant InOrder { forall m in members: not m.hasSkipped }
}
system S {
  node v[${size}] (forwards: true)
  ${shape} with (latency: uniform(1ms, 30ms), fifo: true)
  faults Split { partition with (for: 5s, delays: ${delays}) }
  run Count on v
  ${rest}
}`);
const full = 'channel v -- v';
const during = (actions: string) => `scenario X under Split (duration: 2s) { ${actions} }`;
const all = 4 * 3 * 50;

test.each([full, 'link line(v)'])('with `%s`, every message arrives once and in order', (shape) => {
  for (const actions of [
    'at 0s chaos(rate: 20/s, until: 1s)',
    'at 0.1s partition(v[0..1], for: 0.5s)  at 0.3s isolate(v[1])  at 1.5s heal()',
  ]) {
    const { system } = counting(true, shape, during(actions));
    for (const seed of [1, 2, 3, 4, 5]) expect(runScenarioOf(system, 0, seed)).toMatchObject({ delivered: all, violations: [] });
    expect(runScenarioOf(counting(false, shape, during(actions)).system).delivered).toBeLessThan(all);
  }
});

test('nothing crosses before the end, and `cut` still loses messages', () => {
  const deliveredWith = (action: string) => runScenarioOf(counting(true, full, during(`at 0s ${action}`)).system).delivered;
  expect(deliveredWith('isolate(v[0], for: 3s)')).toBe(all / 2);
  expect(deliveredWith('cut(v[0], v[1..3], for: 1.5s)')).toBe(all / 2);
});

test('an exploration skips no message either, or is refused', () => {
  const countViolations = (delays: boolean) => {
    const { system } = counting(delays, full, 'explore E under Split (timeouts: 2) { }', 2);
    return explore(system, [compileDeployment(system, 0)], system.explorations[0]!).found.length;
  };
  expect([countViolations(true), countViolations(false)]).toEqual([0, 1]);
  expect(counting(true, full, 'explore E under Split (liveness: true) { }').problems.map(({ code }) => code)).toContain('DS1090');
});
