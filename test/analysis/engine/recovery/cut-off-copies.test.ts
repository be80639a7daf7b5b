// A copy is as old as the faults allow, in checks and in runs.

import { expect, test } from 'vitest';
import { fileWith, replaysOf, resultsOf } from '../../../support/replays.ts';
import { check } from '../commands.ts';

const standby = 'standby replica of primary (lag: 5s, failover: 20s)';
const backup = 'backup hourly of primary in west (every: 5s, restore: 20s)';

const bank = (copy: string, faults: string, scenario = '') => `system Bank {
  zone east, west
  node primary in east
  node replica in west
  node other in west
  faults Both { ${faults} }
  ${copy}
  service App { needs primary  survives Both with (rto: 1h, rpo: 10s) }
  ${scenario}
}`;

const both = 'outage 1 of [east]  partition with (for: 1min)';

test.each([
  [standby, both, [65e9]],
  [backup, both, [65e9]],
  [standby, 'outage 1 of [east]  partition with (for: 5s)', []],
  [standby, 'outage 1 of [east] with (for: 10s)  partition with (for: 1min)', []],
  [standby.replace('5s', '0s'), both, []],
])('`%s` under `%s` loses %j ns too much', (copy, faults, losses) => {
  expect(check(bank(copy, faults)).errors.map(({ numbers }) => numbers?.loss)).toEqual(losses);
});

test.each([
  [standby, both, 65e9],
  [backup, both, 65e9],
  [standby, 'outage 1 of [east]  partition', 75e9],
])('the finding for `%s` under `%s` names the partition, and its replay has one', (copy, faults, loss) => {
  const { findings, runFirst } = replaysOf(bank(copy, faults));
  const { explanation, help, replay } = findings.find(({ outcomes }) => outcomes?.includes('lost_writes'))!;
  expect(explanation?.trigger.faults.map(({ kind }) => kind)).toEqual(['partition', 'outage']);
  expect(help).not.toMatch(/lag|more often/);
  expect(runFirst(replay!).measured).toBe(loss);
});

test.each([
  ['at 10s partition(east, west, for: 1min)  at 40s outage(east)', 35],
  ['at 10s partition(east, west, for: 20s)  at 40s outage(east)', 5],
  ['at 10s isolate(other, for: 1min)  at 40s outage(east)', 5],
  ['at 10s outage(east)  at 15s isolate(other, for: 5s)', 5],
])('a run with `%s` loses %d s', (actions, seconds) => {
  const scenario = `scenario S under Both (duration: 2min, seeds: 1) { ${actions}  expect lost_data(App) == ${seconds}s }`;
  const [result] = resultsOf(fileWith(bank(standby, both, scenario)).systems[0]!);
  expect(result!.verdicts[0]).toMatchObject({ text: `lost_data(App) == ${seconds}s`, passed: true });
});
