import { expect, test } from 'vitest';
import { findRepair } from '../../../src/pipeline/repair/repair.ts';
import { runScenarios } from '../../support/run-scenarios.ts';
import { errorsOf, uri, workspace } from './support.ts';

const text = `system Shop {
  node api
  node mail
  faults Crash { crash 1 of api + mail }
  service Web { needs atleast(1, api) }
  service Post { needs atleast(1, mail) }
}
`;

test('wherever a search is stopped, it keeps the parts that a run has confirmed', async () => {
  const left: number[] = [];
  for (let most = 1; left.at(-1) !== 0; most++) {
    let steps = 0;
    const repair = await findRepair(
      { workspace, uri, text },
      { run: async (run) => runScenarios(run), proceed: async () => ++steps < most },
    );
    const [first] = repair.systems;
    const errors = errorsOf(repair.text).length;
    expect(first!.outcome).toBe(['repaired', 'partial', 'unfinished'][errors]);
    expect([first, ...(first!.others ?? [])].some((each) => each!.isInterrupted)).toBe(errors > 0);
    if (errors < 2) expect(first!.replays!.map(({ outcome }) => outcome)).toEqual(Array(2 - errors).fill('no-harm'));
    else expect(repair.text).toBe(text);
    if (errors > 0) expect(steps).toBe(most);
    left.push(errors);
  }
  expect([...new Set(left)]).toEqual([2, 1, 0]);
});
