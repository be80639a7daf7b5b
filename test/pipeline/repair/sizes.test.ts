import { expect, test } from 'vitest';
import { repaired } from './support.ts';

const tickets = `system Tickets {
  zone a, b, c
  node api[3] in [a, b, c] (capacity: 100/s, cpu: 10ms)
  faults ZoneLoss { outage any zone }
  service Buy {
    needs serving(api)
    requires p99(latency) <= 200ms
  }
  workload fans { call Buy with (rate: 240/s, timeout: 1s, retries: 2) }
}`;

test('a repair says what each size achieves', () => {
  expect(repaired(tickets).changes[0]?.sizes).toMatchObject([
    { nodes: 5, goal: { code: 'DS3901' } },
    { nodes: 12, goal: { code: 'DS3908' } },
    { nodes: 14, spare: 0.1 },
  ]);
});

test('a size with one reason needs no list', () => {
  expect(repaired(tickets.replace('retries: 2', 'retries: 0')).changes[0]?.sizes).toBeUndefined();
});
