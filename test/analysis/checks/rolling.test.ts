import { expect, test } from 'vitest';
import { compileDeployment } from '../../../src/compiler/compile.ts';
import { runWithSample } from '../../../src/execution/simulator/run-once.ts';
import { nodeLibrary } from '../../../src/language/frontend/node-library.ts';
import { Workspace } from '../../../src/language/frontend/workspace.ts';
import { checkFile } from '../../../src/pipeline/check.ts';
import { systemOverview } from '../../../src/pipeline/overview.ts';
import { linesOf } from '../../pipeline/diff/compare.ts';
import { librarySystem } from './simulated.ts';

const uri = 'test:///rolling.dsys';
const workspace = new Workspace({ readText: () => undefined, library: nodeLibrary(import.meta.url) });

function check(budget: string, run: string) {
  workspace.setText(
    uri,
    `import Elasticsearch, Kafka from "dsys/products"
    system S {
      zone a, b, c
      node data[3] in [a, b, c]
      node control[3] in [a, b, c]
      faults F { ${budget} }
      run ${run}
    }`,
  );
  const { findings, systems } = checkFile(workspace, uri);
  expect(systems[0]?.system).toBeTruthy();
  return {
    fails: findings.some(({ severity }) => severity === 'error'),
    assumesCatchUp: systems[0]?.caveats.some(({ text }) => text.includes('catches up')),
  };
}

test.each([
  ['crash 1 of data with (recovers: true)', 2, 1, true],
  ['rolling 1 of data', 2, 1, false],
  ['rolling any zone', 2, 1, false],
  ['rolling 1 of data', 1, 1, true],
  ['rolling 1 of data', 2, 2, true],
  ['rolling 2 of data', 2, 1, true],
  ['rolling 1 of data  outage any zone', 3, 2, true],
  ['rolling 1 of data  crash 1 of data with (recovers: true)', 3, 1, true],
])('Kafka under `%s`, with %i replicas and %i in sync', (budget, replicas, inSync, fails) => {
  const run = `Kafka(replication_factor: ${replicas}, min_insync_replicas: ${inSync}) on broker: data, controller: control`;
  expect(check(budget, run).fails).toBe(fails);
});

test.each([
  ['outage any zone with (recovers: true)  partition with (for: 1min)', 1, { fails: true, assumesCatchUp: false }],
  ['outage any zone with (recovers: true)', 1, { fails: false, assumesCatchUp: true }],
  ['outage any zone with (recovers: true)', 2, { fails: false, assumesCatchUp: true }],
  ['rolling any zone', 1, { fails: false, assumesCatchUp: false }],
])('catching up is reported, assumed or stated, but only one of these: `%s` with %i replicas', (budget, replicas, expected) => {
  const goal = 'requires downtime(Elasticsearch) <= 5min';
  expect(check(budget, `Elasticsearch(number_of_replicas: ${replicas}) on master: control, data: data  ${goal}`)).toEqual(expected);
});

test('chaos lets each node of a rolling restart catch up', () => {
  const run = (budget: string) => {
    const system = librarySystem(`
      protocol Copy {
        var stale = false
        timer caught_up
        message Back
        on recover { stale = true  broadcast Back()  set caught_up after 1s }
        on timeout caught_up { stale = false }
        on m: Back { }
        invariant OneIsCurrent { members.count(m => m.stale) < 2 }
      }
      system S {
        zone a, b
        node copy[2] in [a, b]
        faults F { ${budget} }
        run Copy on copy
        scenario T under F (duration: 60s) { chaos(rate: 5/s) }
      }`);
    const { result, sample } = runWithSample(system, [compileDeployment(system, 0)], system.scenarios[0]!, 1, { trace: false });
    return { overlaps: result.violations.length > 0, restarts: sample.sentBy[0] };
  };
  for (const budget of ['rolling 1 of copy', 'rolling any zone']) {
    expect(run(budget).overlaps).toBe(false);
    expect(run(budget).restarts).toBeGreaterThan(20);
  }
  expect(run('crash 1 of copy with (recovers: true)').overlaps).toBe(true);
});

test('the overview and the diff tell a rolling restart from a crash', () => {
  const [rolling = '', crashing = ''] = ['rolling 1 of data', 'crash 1 of data with (recovers: true)'].map(
    (budget) => `import Kafka from "dsys/products"
      system S {
        node data[2]  node control[3]  faults F { ${budget} }
        run Kafka(replication_factor: 2) on broker: data, controller: control
      }`,
  );
  const overviewOf = (text: string) => {
    workspace.setText(uri, text);
    const report = checkFile(workspace, uri);
    return JSON.stringify(systemOverview(report, report.systems[0]!).rows);
  };
  expect(overviewOf(crashing)).toContain('"status":"stops"');
  expect(overviewOf(rolling)).not.toContain('"status":"stops"');
  expect(linesOf(crashing, rolling).join()).toContain('`F` is weaker');
  expect(linesOf(rolling, crashing).join()).not.toContain('is weaker');
});
