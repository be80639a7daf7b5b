import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { defaultLimits, type RunRequest } from '../../../src/pipeline/api.ts';
import { ChangeTrials, type TrialResult } from '../../../src/pipeline/simulate-change.ts';
import { ChangeTask } from '../../../src/pipeline/workers/change-task.ts';
import { SimulationPool } from '../../../src/pipeline/workers/pool.ts';
import { cluster, crash } from '../../analysis/checks/changes/cases.ts';
import { checked, planned } from '../../analysis/checks/changes/support.ts';

const worker = fileURLToPath(new URL('../../../dist/worker/worker.cjs', import.meta.url));
const text = cluster('KafkaControllers', 'a, b, c', crash, 'remove s[2]');
const { code } = checked(text, 1).report.systems[0]!;
const request: RunRequest = { code, scenarios: [], seed: null, runs: 2, trace: false, constants: {}, limits: defaultLimits };
const trials = new ChangeTrials(planned(text));
const choices = trials.listRuns(0, 2).map((run) => ({ ...run, change: 'C' }));

test('several workers give the results of one thread', async () => {
  const pool = new SimulationPool(worker, defaultLimits.memoryMb, 2);
  const results: (TrialResult | string)[] = [];
  await pool
    .tryChange(request, choices, (index, result) => {
      results[index] = result;
    })
    .finally(() => pool.close());
  expect(results).toEqual(choices.map((choice) => trials.run(choice)));
});

test('further workers join once the plan turns out to be long, and an interruption leaves the step undecided', () => {
  const results: (TrialResult | string)[] = [];
  const task = new ChangeTask(1, request, choices, (index, result) => {
    results[index] = result;
  });
  const [first, early, second] = [0, 1, 1000].map((now) => task.next(null, now));
  expect([early, second?.order]).toEqual([null, expect.objectContaining({ choice: choices[1] })]);
  task.receive(second!, { kind: 'tried', result: trials.run(choices[1]!) });
  task.cancel();
  expect(task.report()).toBeNull();
  task.abandoned(first!);
  expect([task.report(), results.length]).toEqual([true, choices.length]);
  expect(trials.conclude(0, results)).toMatchObject({ runs: 1, agreement: 'undecided' });
});
