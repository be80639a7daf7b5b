// A standby with `catch_up` is one without lag whose failover includes the time to catch up.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { check } from '../analysis/engine/commands.ts';
import { scenarioProblems } from '../support/scenario-problems.ts';
import { casesOf } from '../support/tries.ts';
import { type LateStandby, lateStandbys } from './draw-catch-up.ts';

function answersTo(text: string): unknown {
  const { checked, errors } = check(text);
  const rows = checked.services.flatMap(({ recovery = [] }) => recovery);
  return { rows: JSON.stringify(rows, (key, value) => (/span$/i.test(key) ? undefined : value)), errors: errors.map(({ code }) => code) };
}

test('`check` answers as for the expansion', async () => {
  const law = ({ text, expanded, promotion, rto }: LateStandby): void => {
    expect(answersTo(text)).toEqual(answersTo(expanded));
    if (promotion > rto) expect(check(text).errors).not.toEqual([]);
  };
  await fc.assert(fc.property(lateStandbys, law), casesOf(300));
});

test('a run is down for as long', async () => {
  const law = ({ text, promotion }: LateStandby): void => {
    const { checked, system } = check(`${text.slice(0, -1)}
  scenario Takeover under HomeDown (duration: 10min, seeds: 1) {
    at 10s outage(home)
    expect downtime(Signing) >= ${promotion - 1}s
    expect downtime(Signing) <= ${promotion + 1}s
  }
}`);
    expect(scenarioProblems(checked.code, system.scenarios[0]!)).toEqual([]);
  };
  await fc.assert(fc.property(lateStandbys, law), casesOf(100, 10));
});

test('after a partition without an end, it may never catch up', () => {
  const { errors } = check(`system S {
  zone home, cloud
  node signer in home
  node spare in cloud
  faults HomeDown { outage 1 of [home] }
  faults Split { partition }
  standby spare of signer (lag: 1s, failover: 1s, catch_up: 100)
  service Signing {
    needs signer
    survives HomeDown with (rto: 30d)
  }
}`);
  expect(errors.map(({ faultModel }) => faultModel)).toEqual(['HomeDown']);
});
