// Goals on deployments, operations and workloads, which `check` calculates.

import { describe, expect, test } from 'vitest';
import { listScenarioGoals } from '../../../src/pipeline/scenario-goals.ts';
import { replaysOf } from '../../support/replays.ts';
import { analyze, check } from '../engine/commands.ts';

const store = (goals: string, target = 'any(server)', faults = 'crash 1 of server') => `
protocol Vote {
  quorum Enough = majority(members)
  requires liveness available(Enough)
  pauses "election" when one of members fails with (mean: 2s, p99: 2s)
  operation Put
  on op: Put { reply }
}
system Store {
  node server[3] (mtbf: 30d, mttr: 1h)
  node app[2]
  faults Down { ${faults} }
  run Vote as db on server
  workload writers on app { call Put() to ${target} with (rate: 5/s, timeout: 500ms, retries: 3) }
  ${goals}
  scenario S under Down (duration: 5s) { }
}`;

/** The codes of its problems, and the names of its gaps about goals. */
function judge(text: string) {
  const { checked } = check(text);
  const gaps = checked.caveats.flatMap((caveat) =>
    'gap' in caveat && /^(downtime|availability)/.test(caveat.gap.name) ? caveat.gap.name : [],
  );
  return [...checked.findings.flatMap(({ code }) => (code.startsWith('DS39') ? code : [])), ...gaps];
}

describe.each(['db', 'Put', 'writers'])('a goal on `%s`', (subject) => {
  test.each([
    ['downtime($) <= 2s', []],
    ['downtime($) < 2s', ['DS3904']],
    ['availability($) >= 99.99%', []],
    ['availability($) >= 99.9999%', ['DS3903']],
  ])('`%s`', (goal, problems) => {
    expect(judge(store(`requires ${goal.replace('$', subject)}`))).toEqual(problems);
  });
});

describe('a client that calls one member', () => {
  test.each([
    ['', ['DS3902']],
    ['requires downtime(db) <= 5s', ['DS3902']],
    ['requires downtime(Put) <= 5s', ['DS3904']],
    ['requires downtime(writers) <= 1h', []],
    ['requires downtime(writers) <= 1h on app[0]', ['DS3902']],
    ['requires availability(Put) >= 99%', ['DS3902', 'availability-goal']],
  ])('with `%s`', (goal, problems) => {
    expect(judge(store(goal, 'server[0]'))).toEqual(problems);
  });

  test('misses the goal in the table and in its replay', () => {
    const text = store('requires downtime(Put) <= 5s', 'server[0]');
    expect(analyze(text).overview.rows[0]!.cells.map((cell) => cell.text)).toContain('`writers` down for 1 h, over the goal');
    const { findings, runFirst } = replaysOf(text);
    expect(runFirst(findings[0]!.replay!).measured).toBeGreaterThan(5e9);
  });

  test('leaves the goal open under faults that also stop its callee', () => {
    const faults = 'crash 2 of server with (for: 10s)';
    expect(judge(store('requires downtime(Put) <= 1min', 'any(server)', faults))).toEqual([]);
    expect(judge(store('requires downtime(Put) <= 1min', 'server[0]', faults))).toEqual(['downtime-goal']);
  });
});

test('a partition that outlasts a goal on calls leaves it open', () => {
  const faults = 'partition with (for: 10s)';
  expect(judge(store('requires downtime(db) <= 5s', 'any(server)', faults))).toEqual([]);
  expect(judge(store('requires downtime(Put) <= 5s', 'any(server)', faults))).toEqual(['downtime-goal']);
});

test('a goal for some callers of a service limits no other', () => {
  const site = (goal: string) => `system Site {
    node near (forwards: false)  node far (forwards: false)  node api (forwards: false, cpu: 1ms)  node router (forwards: true, mttr: 30s)
    link near + router -- api
    link far -- router
    faults Relay { crash 1 of router with (recovers: true) }
    service Web { needs serving(api) }
    workload locals on near { call Web with (rate: 5/s, timeout: 1s) }
    workload guests on far { call Web with (rate: 5/s, timeout: 1s) }
    requires ${goal}
  }`;
  expect(judge(site('downtime(locals) <= 5s'))).toEqual([]);
  expect(judge(site('downtime(guests) <= 5s'))).toEqual(['DS3904']);
  expect(judge(site('downtime(Web) <= 5s on far'))).toEqual(['DS3904']);
});

test('each goal for downtime is a line of the scenarios', () => {
  const { checked, system } = check(store('requires downtime(db) <= 9s  requires downtime(writers) <= 8s on app[1]'));
  const lines = listScenarioGoals(checked.code, system, system.scenarios[0]!).map(({ text }) => text);
  expect(lines).toEqual(['downtime(db) <= 9s', 'downtime(writers) on app[1] <= 8s']);
});
