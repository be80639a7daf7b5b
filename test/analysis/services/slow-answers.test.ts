/* A deployment that takes minutes to answer gets fewer probes, so that they don't pile up in its state. */
import { expect, test } from 'vitest';
import { prepared, verdictOf } from './runs.ts';

/** A deployment that answers all waiting calls once per `period`, if they are at least `age` old. */
function ledger(settings: string, duration: string, faults: string = ''): string {
  return `protocol Ledger(period: Duration, age: Duration) {
  record Waiting(op: Call, since: Duration)
  var waiting: List<Waiting> = []
  timer block every period
  operation Submit(command: String)
  event Asked
  on op: Submit { waiting += Waiting(op, now)  emit Asked }
  on timeout block {
    for w in waiting { if now - w.since >= age { reply to w.op } }
    waiting = waiting.filter(w => now - w.since < age)
  }
}
system S {
  node server
  run Ledger(${settings}) on server
  service Shop { needs Ledger }
  scenario A (duration: ${duration}, seeds: 1) { ${faults}  expect downtime(Shop) <= 1min  expect count(Asked) >= 0 }
}`;
}

function runOf(text: string) {
  const [downtime, probes] = prepared(text).runs()[0]![0]!.expectations;
  return { downtime: downtime!, probes: probes!.measured! };
}

test.each(['period: 1s, age: 3min', 'period: 2min, age: 3min'])('with %s, few probes show that it is up', (settings) => {
  const { downtime, probes } = runOf(ledger(settings, '30min'));
  expect(downtime).toMatchObject({ held: true, measured: 0 });
  expect(probes).toBeLessThan(1400);
});

test('its outage is measured', () => {
  const { downtime } = runOf(ledger('period: 1s, age: 3min', '30min', 'at 10min crash(server, for: 5min)'));
  expect(downtime.held).toBe(false);
  expect(Math.abs(downtime.measured! - 480e9)).toBeLessThanOrEqual(5e9);
});

test('a run with too few batches of answers decides nothing', () => {
  const verdict = verdictOf(ledger('period: 5min, age: 3min', '14min'));
  expect(JSON.stringify(verdict)).toContain('`Ledger` answered its probes too rarely, so lengthen the run');
  expect(runOf(ledger('period: 5min, age: 3min', '14min')).downtime.measured).toBe(0);
});

test('a deployment that is silent because of an early fault gets all probes', () => {
  const { downtime } = runOf(ledger('period: 100ms, age: 0s', '5min', 'at 0s crash(server, for: 121s)'));
  expect(Math.abs(downtime.measured! - 121e9)).toBeLessThanOrEqual(0.2e9);
});

test('a quick answer brings all probes back', () => {
  expect(runOf(ledger('period: 2min, age: 0s', '5min')).probes).toBeGreaterThan(2800);
});
