import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import type { Budget } from '../../src/language/model/system.ts';
import { defaultLimits } from '../../src/pipeline/api.ts';
import { breaks, breaksBeyond, type Ladder, laddersOf, refusals, risksForgetting } from '../support/borders.ts';
import { type Target, targetsOf } from '../support/called-safe.ts';
import { checkedFile } from '../support/library.ts';
import { runScenarios } from '../support/run-scenarios.ts';
import { allOf, isSoak, someOf } from '../support/tries.ts';

/*
 * The checks and the runs agree about products: the most that is accepted of each kind of fault breaks nothing, and one step more
 * breaks something.
 */

const files = readdirSync(fileURLToPath(new URL('deployments', import.meta.url)));
const targets = files.flatMap((name) => targetsOf(`test/library/deployments/${name}`));

const compared = allOf(targets).map((target) => [target.system.name, target] as const);

/** Faults that are refused with reason, although these runs seldom show it. */
const seldom: readonly { readonly systems: RegExp; readonly faults: RegExp; readonly because: string }[] = [
  { systems: /Patroni|HBase|^Ranges/, faults: /^pause/, because: 'a node must stand still in the last seconds of its lease' },
  { systems: /SpannerReads/, faults: /^skew 1/, because: 'a read must follow a write within milliseconds' },
  { systems: /IstioMesh|AkkaFailure|IPFS/, faults: /^loss/, because: 'one mistake in 100,000 leases or questions is too many' },
  { systems: /IPFSProviders/, faults: /^(pause|slow)/, because: 'a lookup that skips a healthy peer mostly finds another one' },
  { systems: /IPFSProviders/, faults: /and lose/, because: 'what a member has published is only missed after two days' },
  { systems: /^Cassandra$/, faults: /and lose all/, because: 'the application accepts lost writes, so no property counts them' },
  { systems: /XRPL/, faults: /and lose/, because: 'a validator must restart within the seconds that it takes to agree' },
  { systems: /KubernetesAutoscaler/, faults: /of pod/, because: 'there are too few requests to overload the pods that are left' },
  { systems: /^NATS$/, faults: /listener|partition|loss/, because: 'subscribers miss events, which no property counts' },
  { systems: /IstioMesh/, faults: /^slow 1 of backend/, because: 'a slow backend notices crashes ever later, and nobody crashes' },
  { systems: /^HDFS$/, faults: /^omit/, because: 'all three servers of one block must lose messages' },
  { systems: /AcrossShards/, faults: /^slow/, because: 'links are mostly faster than the `delay` that the checks expect' },
];

/** Refused faults that do harm only in a sequence that random runs miss. `setting` alone is harmless, and `injected` spends the budget. */
const directed = [
  {
    file: 'more-databases.dsys',
    system: 'RiakStore',
    ladder: 'crash for good of riak',
    // Two replicas confirm a write that the third hasn't received. Later, the third and two stand-ins answer a read.
    setting: `at 900ms isolate(riak[2], for: 1s)
      at 1s call Put(key: 0, value: 7) from app[0] to riak[0]
      at 5s call Get(key: 0) from app[0] to riak[2]`,
    injected: 'at 1050ms crash(riak[0..1])',
    broken: 'linearizable(OneCopy)',
  },
];

/** Faults with which nothing is refused, and with which safety is promised still. */
function accepted({ system }: Target, { steps }: Ladder): { readonly all: Budget | undefined; readonly safe: Budget | undefined } {
  const refused = steps.map(({ budget }) => refusals(system, [budget]));
  const until = (isRefused: (at: number) => boolean): Budget | undefined => {
    const end = steps.findIndex((_, at) => isRefused(at));
    return steps[(end < 0 ? steps.length : end) - 1]?.budget;
  };
  return {
    all: until((at) => refused[at]?.length !== 0),
    safe: until((at) => refused[at]?.some(({ side }) => side === 'safety') ?? true),
  };
}

describe('what is accepted breaks nothing', { timeout: 600_000 }, () => {
  test.each(compared)('%s', (_, target) => {
    const ladders = laddersOf(target).map((ladder, index) => ({ ladder, index }));
    const broken = someOf(ladders, 2).flatMap(({ ladder, index }) => {
      const { all, safe } = accepted(target, ladder);
      const isWarned = all !== undefined && risksForgetting(target.system, all);
      const seeds = isSoak ? [1, 2, 3, 4, 5, 6, 7, 8] : [1 + (index % 8)];
      return seeds.flatMap((seed) => {
        const found = all ? breaks(target, [all], seed).filter(({ side }) => !isWarned || side === 'liveness') : [];
        const unsafe = safe && safe !== all ? breaks(target, [safe], seed).filter(({ side }) => side === 'safety') : [];
        return [...found, ...unsafe].map(({ text }) => `${ladder.name}, seed ${seed}: ${text}`);
      });
    });
    expect(broken).toEqual([]);
  });
});

describe.runIf(isSoak)('what is refused breaks something', { timeout: 600_000 }, () => {
  test.each(compared)('%s', (name, target) => {
    const isSeldom = (ladder: Ladder): boolean => seldom.some(({ systems, faults }) => systems.test(name) && faults.test(ladder.name));
    const refused = laddersOf(target).flatMap((ladder) => {
      const step = ladder.steps.find(({ budget }) => refusals(target.system, [budget]).length > 0);
      const isDirected = directed.some((each) => each.system === name && each.ladder === ladder.name);
      return step && !isSeldom(ladder) && !isDirected ? [{ ladder, step }] : [];
    });
    const harmless = refused.filter(({ step }) => {
      for (let seed = 1; seed <= 100; seed++) if (breaksBeyond(target, step.budget, seed).length > 0) return false;
      return true;
    });
    expect(harmless.map(({ ladder, step }) => `${ladder.name}: ${step.text}`)).toEqual([]);
  });
});

test.each(directed)(
  '$system loses an acknowledged write in a directed run: $ladder',
  ({ file, system, ladder, setting, injected, broken }) => {
    const path = `test/library/deployments/${file}`;
    const target = targets.find((each) => each.system.name === system)!;
    const { steps } = laddersOf(target).find(({ name }) => name === ladder)!;
    expect(steps.find(({ budget }) => refusals(target.system, [budget]).some(({ side }) => side === 'safety'))?.text).toBe('2');
    const scenario = (name: string, faults: string) =>
      `scenario ${name} (duration: 10s, seeds: 2, workloads: none) { ${setting}  ${faults}
      expect success(Put) == 100%  expect success(Get) == 100%  expect ${broken} }`;
    const text = readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8')
      .replace('import LeaderlessStore ', 'import LeaderlessStore, OneCopy ')
      .replace(`system ${system} {`, `$& ${scenario('Kept', '')}  ${scenario('Lost', injected)}`);
    const { code } = checkedFile(path, text).systems.find((each) => each.code.name === system)!;
    const request = { code, scenarios: ['Kept', 'Lost'], seed: null, runs: null, trace: false, constants: {}, limits: defaultLimits };
    const failed = runScenarios(request).results.map(({ verdicts }) =>
      verdicts.filter(({ kind, passed }) => kind === 'expectation' && !passed).map((verdict) => verdict.text),
    );
    expect(failed).toEqual([[], [broken]]);
  },
);
