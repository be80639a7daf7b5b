import { describe, expect, test } from 'vitest';
import type { ScenarioResult } from '../../src/execution/simulator/result.ts';
import { expand } from '../../src/language/model/expand/expand.ts';
import type { SystemCode } from '../../src/language/model/system-code.ts';
import { defaultLimits } from '../../src/pipeline/api.ts';
import { listSearchSchedules } from '../../src/pipeline/search.ts';
import { planSearch } from '../../src/pipeline/search-plan.ts';
import { uncheckedSystems } from '../support/library.ts';
import { plantedBugs } from '../support/planted.ts';
import { runScenarios } from '../support/run-scenarios.ts';

const bank = ({ top = '', lines = 'run Raft on replica', head = 'under One', body = 'at 1s crash(replica[0])' } = {}) =>
  uncheckedSystems(
    'bank.dsys',
    `import Raft from "dsys/consensus/raft"
    ${top}
    system Bank {
      const size = 3
      node replica[size]
      timing partially_synchronous(delay: 50ms, gst: 0s)
      faults One { crash 1 of replica }
      faults Two { crash 2 of replica }
      ${lines}
      scenario Crash ${head} (duration: 2s, seeds: 1) { ${body} }
    }`,
  )[0]!;

const costing = ({ steps = 1e7, handlerSteps = 0, seeds = 1 } = {}) =>
  ({ shown: { steps, handlerSteps }, seeds: { count: seeds } }) as ScenarioResult;

const listRuns = (code: SystemCode, results = [costing()], chosen?: number, constants = {}) =>
  planSearch({ code, constants }, code.scenarios[0]!, results, chosen).map(({ runs }) => runs);

describe('the library within its requirements', () => {
  test.each([
    [{ steps: 1_000 }, [5, 5, 5]],
    [{ steps: 40_000 }, [3, 2, 2]],
    [{ steps: 1_000, handlerSteps: 1e9 }, [1]],
    [{}, [1]],
    [{ seeds: 4 }, [2, 1, 1]],
    [{ seeds: 20 }, [5, 5, 5]],
  ])('gets the runs that %j can afford', (cost, runs) => {
    expect(listRuns(bank(), [costing(cost)])).toEqual(runs);
  });

  test('pays for all values of a `vary`', () => {
    const results = [costing({ steps: 50_000 }), costing({ steps: 100_000 })];
    expect(listRuns(bank({ body: 'vary size in [3, 5]' }), results)).toEqual([1, 1]);
  });

  test('gets the runs that the user asks for', () => {
    expect([7, 0].map((chosen) => listRuns(bank(), [costing()], chosen))).toEqual([[7, 7, 7], []]);
  });

  test('has its steps counted by a run', () => {
    const request = { code: bank(), scenarios: [], seed: null, runs: null, trace: false, constants: {}, limits: defaultLimits };
    const { steps, handlerSteps } = runScenarios(request).results[0]!.shown!;
    expect(handlerSteps).toBeGreaterThan(0);
    expect(handlerSteps).toBeLessThan(100 * steps);
  });
});

describe('the search has all its runs, whatever they cost,', () => {
  const store = 'import ReplicatedStore, KeyValue from "dsys/replication/replicated_store"';
  const stored = `run Raft on replica  run ReplicatedStore on replica
    workload reads on replica[1] { call Get(key: 1) to any(replica) with (rate: 1/s) }`;

  test.each([
    ['a handler', { top: 'protocol Own { var isUp = false  on start { isUp = true } }', lines: 'run Own on replica' }],
    ['a property', { top: 'protocol Own { invariant Few { members.size < 9 } }', lines: 'run Raft on replica  run Own on replica' }],
    ['a program', { top: 'external protocol Own { operation Ask() }', lines: 'run Own on replica' }],
    ['an adversary', { top: 'adversary Mute for Raft { on start { } }' }],
    ['a history check', { top: store, lines: stored, body: 'expect linearizable(KeyValue)' }],
    ['a violated requirement', { head: 'under Two' }],
    ['an accepted violation', { head: 'under Two', lines: 'run Raft on replica  accept stops of Raft because "It is rare."' }],
    ['a violation for one value of a `vary`', { body: 'vary size in [3, 2]' }],
    ['faults beyond its fault model', { body: 'at 1s crash(replica[0..1])' }],
    ['faults without a fault model', { head: '' }],
  ])('with %s', (_, parts) => {
    const code = bank(parts);
    expect(expand(code).system).not.toBeNull();
    expect(listRuns(code)).toEqual([5, 5, 5]);
  });

  test('but not without the history check', () => {
    expect(listRuns(bank({ top: store, lines: stored }))).toEqual([1]);
  });

  test('with a violation that `--set` causes', () => {
    expect(listRuns(bank(), [costing()], undefined, { size: 2 })).toEqual([5, 5, 5]);
  });

  // `test/library/planted` shows that these runs find them.
  test.each(plantedBugs().map((bug) => [bug.id, bug] as const))('with the planted bug %s', (_, { name, text }) => {
    const scenarios = uncheckedSystems(`${name}.dsys`, text).flatMap((code) => code.scenarios.map((scenario) => ({ code, scenario })));
    expect(scenarios.length).toBeGreaterThan(0);
    for (const { code, scenario } of scenarios) {
      const full = listSearchSchedules(code, scenario).map((schedule) => ({ schedule, runs: 5 }));
      expect(planSearch({ code, constants: {} }, scenario, [costing()])).toEqual(full);
    }
  });
});
