import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { defaultLimits, type RunRequest } from '../../../src/pipeline/api.ts';
import { planOf, setUp } from '../../../src/pipeline/plan.ts';
import { streamTrace } from '../../../src/pipeline/stream-trace.ts';
import { SimulationPool } from '../../../src/pipeline/workers/pool.ts';
import { checkedFile, uncheckedSystems } from '../../support/library.ts';
import { runScenarios } from '../../support/run-scenarios.ts';

const turns = `protocol Turns(order: Int = seed_index) {
  const share = 12 / (7 - order)
  timer tick
  var ticks = 0
  on start { set tick after 1ms }
  on timeout tick { ticks += 1  set tick after share * 1ms }
  invariant Unlucky { order != 2 or forall m in members: m.ticks < 200 }
}
system S { node p[2]  run Turns on p  scenario T (duration: 2s, seeds: 4) { at 1ms crash(p[0]) } }`;

function requestOf(text: string, more: Partial<RunRequest> = {}): RunRequest {
  const code = uncheckedSystems('seeds.dsys', text)[0]!;
  return { code, scenarios: [], seed: null, runs: null, trace: false, summary: true, constants: {}, limits: defaultLimits, ...more };
}

const resultOf = (...given: Parameters<typeof requestOf>) => runScenarios(requestOf(...given)).results[0]!;

test('each seed has its own value, alone, in a trace and after shrinking', () => {
  const { runs, shrunk } = resultOf(turns, { shrink: { runs: 50, expected: false } });
  expect(runs.map(({ fails }) => fails)).toEqual([false, false, true, false]);
  expect(resultOf(turns, { seed: 3, runs: 1 }).runs).toEqual([runs[2]]);
  const request = requestOf(turns);
  const setup = setUp(request, planOf(request).parts[0]!);
  const never = () => false;
  expect('system' in setup && streamTrace(setup, 4, never, never)).toBe(runs[3]!.digest);
  const [{ name, text, digest }] = shrunk as [NonNullable<typeof shrunk>[number]];
  expect(resultOf(turns.replace(/\}$/, `${text} }`), { scenarios: [name] }).runs).toMatchObject([{ seed: 3, digest, fails: true }]);
});

test.each(['Jolteon consensus/jolteon', 'Minimmit consensus/minimmit', 'Aptos products/aptos', 'Sui products/sui'])('%s', (entry) => {
  const [name, path] = entry.split(' ');
  const digestOf = (given: string) =>
    resultOf(`import ${name} from "dsys/${path}"
    system S { node v[6]  run ${name}${given} on v  scenario T (duration: 100ms, seed: 3, seeds: 1) { at 0s crash(v[0]) } }`).runs[0]!
      .digest;
  const digest = digestOf('');
  expect([digestOf('(order: 2)') === digest, digestOf('(order: 0)') === digest]).toEqual([true, false]);
});

test('a value that is invalid in one seed is an error of the specification', async () => {
  const pool = new SimulationPool(fileURLToPath(new URL('../../../dist/worker/worker.cjs', import.meta.url)), defaultLimits.memoryMb, 1);
  const { findings } = await pool.run(requestOf(turns, { seed: 7, runs: 3 }), {});
  pool.close();
  expect(findings).toMatchObject([{ severity: 'error', notes: ['`seed_index` is 7 in seed 8'] }]);
});

test('only defaults can read it, and a name of the user wins', () => {
  const codesOf = (text: string) => checkedFile('names.dsys', text).findings.filter(({ severity }) => severity === 'error');
  expect(codesOf('protocol P { var x = seed_index }')).toMatchObject([{ code: 'DS1014' }]);
  expect(codesOf('protocol P(seed_index: Int = 1) { var x = seed_index }')).toEqual([]);
  expect(resultOf(`const seed_index = 2\n${turns}`).seeds.failing).toBe(4);
});
