// `check`, the table and the predicted worst cases name the same missed goals.
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { findDemand } from '../../src/analysis/goals/staying-up/cases.ts';
import { predictsHarm } from '../../src/findings/replay.ts';
import { worstCases } from '../../src/pipeline/replay/replays.ts';
import { analyze, check } from '../analysis/engine/commands.ts';
import { casesOf } from '../support/tries.ts';
import { textOf } from './print.ts';
import { systems } from './systems.ts';

/** A stop, and the goals for downtime, recovery and load. The others belong to no fault model. */
const codes = ['DS3901', 'DS3902', 'DS3904', 'DS3906', 'DS3907'];

/** Compares the services that miss a goal under each fault model, and returns them. */
function compareViews(text: string): string[] {
  const { checked, system } = check(text);
  const { rows, columns } = analyze(text).overview;
  const harms = worstCases(system).filter(({ measure }) => predictsHarm(measure));
  return system.faultModels.flatMap(({ name: model }) => {
    const required = checked.services.filter(({ service }) => !findDemand(system, service, model).isExempt).map(({ name }) => name);
    const findings = checked.findings.filter(
      ({ code, replay, faultModel = replay?.faultModel ?? model }) => codes.includes(code) && faultModel === model,
    );
    // A stop that takes no faults is reported under the first fault model only.
    const stopped = checked.findings
      .filter(({ code, replay }) => code === 'DS3901' && replay?.faults.length === 0)
      .map(({ service }) => service);
    const ofCheck = required.filter((name) => stopped.includes(name) || findings.some(({ service }) => service === name));

    const ofRuns = required.filter((name) =>
      harms.some(({ faultModel, measure }) => faultModel === model && measure.subject?.name === name),
    );
    // Only the worst of the services is run.
    expect(ofCheck, `runs of ${model}\n${text}`).toEqual(expect.arrayContaining(ofRuns));
    // Lost writes are measured at their store.
    const losesWrites = harms.some(({ faultModel, measure }) => faultModel === model && measure.kind === 'lost_writes');
    if (ofCheck.length > 0) expect(ofRuns.length > 0 || losesWrites, `runs of ${model}\n${text}`).toBe(true);

    for (const { name, cells } of rows.filter((row) => required.includes(row.name))) {
      const own = cells.filter((_, at) => columns[at]!.faultModels.includes(model));
      const unshared = cells.filter((_, at) => `${columns[at]!.faultModels}` === model);
      const label = `${name} under ${model}\n${text}`;
      // An accepted harm must not hide what is open besides, so such a cell has both.
      const isAcceptedButOpen =
        checked.code.acceptances.length > 0 && own.some(({ status, outcomes }) => status === 'not-checked' && outcomes.length > 0);
      if (!ofCheck.includes(name))
        expect(
          unshared.filter(({ status, isAccepted }) => status === 'stops' && !isAccepted),
          label,
        ).toEqual([]);
      else if (own.length > 0 && !isAcceptedButOpen) expect(own.map(({ status }) => status).join(), label).toMatch(/stops|unsafe/);
    }
    return ofCheck;
  });
}

test('on generated systems', async () => {
  let misses = 0;
  await fc.assert(
    fc.property(systems, (design) => {
      misses += compareViews(textOf(design)).length;
    }),
    casesOf(600),
  );
  expect(misses).toBeGreaterThan(0);
});

const read = (name: string) => readFileSync(new URL(`../analysis/scorecard/reported/${name}.dsys`, import.meta.url), 'utf8');

test('a downtime goal does not apply to a fault model that no `survives` line names', () => {
  const text = read('goal-not-required');
  expect(compareViews(text)).toEqual([]);
  expect(worstCases(check(text).system)).toMatchObject([
    { faultModel: 'OneMember', measure: { goal: 30e9, isHarm: false } },
    { faultModel: 'ZoneLoss', measure: { goal: null, isHarm: false } },
  ]);
});

test('a goal for load is missed although nothing stops', () => {
  expect(compareViews(read('missed-goal-no-harm'))).toEqual(['Checkout']);
});

test('a doubt about cut links hides no stop that needs no cut', () => {
  const text = `system S {
    node db[2] (capacity: 100/s)
    node aux
    faults Both { pause 1 of db with (for: 61s)  cut 1 of nodes }
    service Shop { needs serving(160/s, db) }
  }`;
  expect(compareViews(text)).toEqual(['Shop']);
});

test('a service that has no route to its store is down in the table, although a `survives` line judges it', () => {
  const text = `system S {
    node web  node db  node spare  node aux  node replica[2] (nat: true)  node ledger
    seed 7  link random(nodes, degree: 2)
    standby replica of db (lag: 1s, failover: 1s)
    faults Bad { crash 1 of spare }
    service Shop { needs ledger  survives Bad }
    service Ledger { needs atleast(1, db) }
    dependencies of ledger { needs Ledger }
  }`;
  expect(compareViews(text)).toEqual(['Shop']);
});
