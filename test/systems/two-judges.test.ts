/* Generated runs on generated systems. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { elaborateRuns } from '../../src/pipeline/promises/elaborate.ts';
import { planRuns } from '../../src/pipeline/promises/plan.ts';
import { check } from '../analysis/engine/commands.ts';
import { judge } from '../support/promises.ts';
import { fileWith } from '../support/replays.ts';
import { casesOf, scaleToSample } from '../support/tries.ts';
import { ordinarySystems, writeOrdinary } from './ordinary.ts';
import { packedTextOf } from './print-parts.ts';
import { runnableTextOf } from './runnable.ts';
import { systems, wholeDesigns } from './systems.ts';

test('every generated scenario is valid, and stays within its fault model', async () => {
  let count = 0;
  const law = fc.property(fc.oneof(systems, wholeDesigns), (design) => {
    const text = packedTextOf(design);
    const { checked, system } = check(text);
    const { code } = checked;
    const runs = [null, ...system.faultModels].flatMap((model) => planRuns(code, system, model));
    const { scenarios } = elaborateRuns({ text, code, fileAs: fileWith }, system, runs);
    expect(runs.filter(({ scenario }) => !scenarios.has(scenario.name)).map(({ scenario }) => scenario.lines.join('\n'))).toEqual([]);
    count += runs.length;
  });
  await fc.assert(law, casesOf(scaleToSample(2000)));
  expect(count).toBeGreaterThan(0);
});

test('a worst case spends each budget for timing on no more nodes than it allows', () => {
  const text = `system S {
    node db[2] (capacity: 100/s)
    faults Bad { slow 2 of nodes  pause 1 of nodes with (for: 1s) }
    service Ledger { needs serving(40/s, db) }
  }`;
  const { checked, system } = check(text);
  const runs = planRuns(checked.code, system, system.faultModels[0]!);
  expect(elaborateRuns({ text, code: checked.code, fileAs: fileWith }, system, runs).scenarios.size).toBe(runs.length);
});

test('no run of `test` contradicts a ✓ of `check`, and a ✗ of `check` stays', async () => {
  let agreed = 0;
  const law = fc.property(systems, async (design) => {
    const text = runnableTextOf(design);
    const checked = await judge(text);
    if (checked.mark === 'open') return;
    const tested = await judge(text, 'test');
    expect(tested.errors.map(({ message, notes }) => [message, notes])).toEqual(
      checked.errors.map(({ message, notes }) => [message, notes]),
    );
    if (tested.mark === 'holds') agreed++;
  });
  await fc.assert(law, casesOf(scaleToSample(1500)));
  expect(agreed).toBeGreaterThan(0);
});

test('a ✓ of `test` is a ✓ of `check`, unless its budget has run out, and a scenario removes no ✗', async () => {
  const scenario = 'scenario Calm under Some (duration: 5s, seeds: 1) { expect success(users) >= 0% }';
  const law = fc.property(ordinarySystems, async (system) => {
    const tested = await judge(system.text, 'test');
    if (tested.mark === 'breaks') expect((await judge(writeOrdinary(system, [scenario]), 'test')).mark).toBe('breaks');
    if (tested.mark !== 'holds') return;
    const { errors, open } = await judge(system.text);
    expect([...errors, ...open.filter(({ obstacle }) => obstacle !== 'postponed')]).toEqual([]);
  });
  await fc.assert(law, casesOf(scaleToSample(500), 12));
});
