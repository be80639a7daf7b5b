/* Failed nodes that take turns in order prolong a pause only as far as they follow each other. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { longestPause } from '../../../src/analysis/facts/pause-times.ts';
import { worstPause } from '../../../src/analysis/facts/worst-pause.ts';
import { noFaults } from '../../../src/theory/quorums/fault-sets.ts';
import { checkText, systemIn } from '../../support/pauses.ts';
import { fileWith, resultsOf } from '../../support/replays.ts';
import { casesOf } from '../../support/tries.ts';

const size = 8;
const all = Array.from({ length: size }, (_, node) => node);
const set = (nodes: readonly number[]) => `{${nodes.map((node) => `v[${node}]`).join(', ')}}`;

function choices<T>(items: readonly T[], most: number): T[][] {
  const sets: T[][] = [[]];
  for (const item of items) sets.push(...sets.filter(({ length }) => length < most).map((each) => [...each, item]));
  return sets;
}

/** The most turns that fail before one succeeds, for any first leader. */
function failedTurns(failed: readonly number[]): number {
  return Math.max(...all.map((first) => [...all.map((turn) => failed.includes((first + turn) % size)), false].indexOf(false)));
}

const some = fc.subarray(all, { minLength: 1 });
const crashes = fc.array(fc.record({ nodes: some, count: fc.integer({ min: 1, max: 4 }) }), { maxLength: 2 });
const racks = fc.array(fc.subarray(all, { minLength: 1, maxLength: 3 }), { minLength: 2, maxLength: 4 });

test('the pause of a fault model is that of its longest row, and no single failure gets less than its own', async () => {
  await fc.assert(
    fc.property(crashes, racks, fc.integer({ min: 0, max: 2 }), (drawn, domains, outages) => {
      const budgets = drawn.map(({ nodes, count }) => ({ nodes, count: Math.min(count, nodes.length) }));
      const system = systemIn(`protocol P { pauses "turn" when any of members fails with (mean: 1s, p99: crashed * 1s, in_order: true) }
        system S {
          node v[${size}]
          ${domains.map((nodes, at) => `domain rack r${at} = ${set(nodes)}`).join('\n')}
          faults F {
            ${budgets.map(({ nodes, count }) => `crash ${count} of ${set(nodes)}`).join('\n')}
            outage ${outages} of [${domains.map((_, at) => `r${at}`)}]
          }
          run P on v
        }`);
      const failures = budgets.reduce(
        (sets, { nodes, count }) => sets.flatMap((failed) => choices(nodes, count).map((more) => [...new Set([...failed, ...more])])),
        choices(domains, outages).map((down) => [...new Set(down.flat())]),
      );
      const { time, faults } = worstPause(system, system.deployments, system.faultModels[0]!);
      const witness = [...faults.crashed, ...faults.outages.flatMap((zone) => system.zones[zone]!.nodes)];
      expect(time / 1e9).toBe(Math.max(...failures.map(failedTurns)));
      expect(failedTurns(witness)).toBe(time / 1e9);
      for (const crashed of failures.slice(-20))
        expect(longestPause(system, system.deployments, { ...noFaults, crashed }).time / 1e9).toBeGreaterThanOrEqual(failedTurns(crashed));
    }),
    casesOf(600, 60),
  );
});

const pbft = (lines: string) => `import Pbft from "dsys/consensus/pbft"
  system S {
    node v[13]  node client
    timing partially_synchronous(delay: 10ms, gst: 0s)
    run Pbft on v
    ${lines}
  }`;
const named = set([0, 1, 3, 4]);

test.each([
  [named, 3],
  [set([12, 0, 1, 5]), 7],
  [set([0, 2, 4, 6]), 1],
  ['v', 15],
])('four crashes of %s pause PBFT for %i timeouts, in the summary and in a goal', (nodes, timeouts) => {
  const text = (rto: number) => pbft(`faults F { crash 4 of ${nodes} }  service Log { needs Pbft  survives F with (rto: ${rto}s) }`);
  const system = systemIn(text(100));
  expect(Math.floor(worstPause(system, system.deployments, system.faultModels[0]!).time / 1e9)).toBe(timeouts);
  const fails = (rto: number) => checkText(text(rto), false).findings.some(({ severity }) => severity === 'error');
  expect([fails(timeouts), fails(timeouts + 1)]).toEqual([true, false]);
});

test('runs of PBFT take as long as the row, and not as long as all failed replicas', () => {
  const text = pbft(`faults F { crash 4 of ${named} }
    workload w on client { call Submit(unique) to v[8] with (rate: 10/s, arrival: constant) }
    scenario Once (duration: 10s, seeds: 2) { at 1s crash(${named})  expect downtime(Submit) <= 1min }`);
  const system = systemIn(text);
  const bound = worstPause(system, system.deployments, system.faultModels[0]!).time;
  const [result] = resultsOf(fileWith(text).systems[0]!, ['Once']);
  const measured = result!.verdicts.find(({ kind }) => kind === 'expectation')!.measured![0]!.value!;
  // The workload only calls every 100 ms.
  expect(Math.abs(measured - bound)).toBeLessThan(0.11e9);
});
