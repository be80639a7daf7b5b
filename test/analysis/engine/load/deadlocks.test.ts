import { expect, test } from 'vitest';
import { loadOf, systemOf } from './support.ts';

test.each([
  [true, 'needs serving(a), failover(serving(b), Inner, after: 1s)', ''],
  [true, 'needs serving(b) or serving(a), Inner', ''],
  [true, 'needs serving(b), Inner', 'standby a of b (lag: 1s, failover: 1s)'],
  [true, 'needs serving(a), serving(b) or serving(c)', 'dependencies of c { needs Inner }'],
  [false, 'needs serving(a) or Inner', ''],
  [false, 'needs Inner, serving(b) or serving(a)', ''],
  [false, 'needs serving(a), serving(b) or serving(c)', ''],
])('workers may deadlock after a failure (%s): %s  %s', (isOpen, needs, more) => {
  const nodes = ['a', 'b', 'c'].map((name) => `node ${name} (cpu: 1ms, workers: 4)`).join('  ');
  const { checked } = loadOf(
    systemOf(`${nodes}  ${more}  faults F { crash 1 of b }  workload w { call Shop with (rate: 10/s) }
      service Inner { needs serving(a) }  service Shop { ${needs}  survives F with (rto: 1h, rpo: 1h) }`),
  );
  expect(checked.caveats.some(({ text }) => text.includes('wait for another one'))).toBe(isOpen);
});

test.each([
  [true, 'a'],
  [false, 'b'],
])('pools of thousands of nodes are judged too (%s)', (isOpen, callee) => {
  const { checked } = loadOf(
    systemOf(`node a[5000] (cpu: 1ms, workers: 4)  node b[5000] (cpu: 1ms)  workload w { call Shop with (rate: 10/s) }
      service Shop { needs serving(a), serving(${callee})  requires success >= 90% }`),
  );
  expect(checked.caveats.some(({ text }) => text.includes('wait for another one'))).toBe(isOpen);
});
