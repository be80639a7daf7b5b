import { expect, test } from 'vitest';
import { findGeneratedRun, listGeneratedRuns } from '../../../src/pipeline/promises/find.ts';
import { check } from '../../analysis/engine/commands.ts';

const { checked } = check(`import Raft from "dsys/consensus/raft"
system Store {
  node server[3]
  node app
  faults One { crash 1 of server }
  faults Cut { partition with (for: 5s) }
  run Raft on server
  workload writers on app { call Submit(command: unique) to any(server) with (rate: 2/s, timeout: 1s, retries: 3) }
}`);
const runs = listGeneratedRuns(checked);

test('each fault model gets runs with its own faults, and one run has none', () => {
  const kindsUnder = (name?: string) =>
    new Set(runs.filter(({ model }) => model?.name === name).flatMap(({ faults }) => faults.map(({ kind }) => kind)));
  expect([kindsUnder(), kindsUnder('One'), kindsUnder('Cut')]).toEqual([new Set(), new Set(['crash']), new Set(['partition'])]);
  expect(runs.filter(({ model }) => model === null)).toHaveLength(1);
});

test('a name finds its scenario, but only in the chosen system', () => {
  for (const { scenario } of runs) expect(findGeneratedRun([checked], undefined, scenario.name)?.scenario).toEqual(scenario);
  expect(findGeneratedRun([checked], 'Other', runs[0]!.scenario.name)).toBeUndefined();
});
