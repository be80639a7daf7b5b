// The time to send a block: its bounds against runs, and the verdicts that follow from them.
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { Facts } from '../../src/analysis/facts/facts.ts';
import { pauseLength, pausesOf } from '../../src/analysis/facts/pauses.ts';
import { boundTransfer, findLeastRivalShare, findLeastTransfer } from '../../src/analysis/facts/transfers.ts';
import { forkChance } from '../../src/theory/probability/longest-chain.ts';
import { checkOne, runScenarioOf } from '../support/one-system.ts';
import { seedFrom } from '../support/tries.ts';

const probe = (floods: boolean) => `protocol Probe {
  ${floods ? 'carried by members' : ''}
  var has = false
  message Block with (payload: 1MB)
  event Heard(block: Int)
  operation Publish()
  on op: Publish { has = true  emit Heard(1)  send Block to ${floods ? 'neighbors & members' : 'peers'}  reply }
  on m: Block { if not has { has = true  emit Heard(1)  ${floods ? 'send Block to neighbors & members' : ''} } }
}`;

test('every run lies between the bounds, and after a crash below the upper one', async () => {
  const line = fc.constantFrom('1Mbps', '8Mbps', '1000Gbps', 'lognormal(4Mbps, 1.0)');
  const designs = fc.record({
    floods: fc.boolean(),
    size: fc.constantFrom(5, 7, 11),
    shape: fc.constantFrom('', 'ring(v)', 'tree(v)', 'mesh(v)', 'random(v, degree: 4)', 'star(v[0], v)'),
    bandwidth: fc.constantFrom('1Mbps', '5Mbps', '1000Gbps'),
    uplink: line,
    downlink: line,
    sender: fc.nat(3),
  });
  for (const { floods, size, shape, bandwidth, uplink, downlink, sender } of await fc.sample(designs, { numRuns: 60, seed: seedFrom(1) })) {
    const publish = `at 1s call Publish() from v[${sender}] to v[${sender}]  expect max(time_to_reach(Heard, 100%)) > 0s`;
    const text = `${probe(floods)} system S {
      node v[${size}] (uplink: ${uplink}, downlink: ${downlink})
      ${shape ? `link ${shape}` : 'channel v -- v'} with (bandwidth: ${bandwidth}, latency: 1ns)
      faults One { crash 1 of v[4] }
      run Probe on v
      scenario Calm (duration: 1h) { ${publish}  expect max(time_to_reach(Heard, 50%)) > 0s }
      scenario Crash under One (duration: 1h) { at 0s crash(v[4])  ${publish} }
    }`;
    const { system } = checkOne(text);
    const calm = new Facts(system, system.deployments[0]!, null);
    const [all, half] = runScenarioOf(system).expectations;
    expect(half!.measured, text).toBeGreaterThanOrEqual(findLeastTransfer(calm, 1e6)!.time);
    expect(all!.measured, text).toBeLessThanOrEqual(boundTransfer(calm, 1e6));
    const after = runScenarioOf(system, 1).expectations[0]!.measured ?? Infinity;
    if (after < Infinity) expect(after, text).toBeLessThanOrEqual(boundTransfer(calm.under(system.faultModels[0]!), 1e6));
  }
});

const chain = (run: string, rest = '') =>
  `
  import Tendermint from "dsys/consensus/tendermint"
  import HotStuff from "dsys/consensus/hotstuff"
  import ProofOfStake from "dsys/ledger/proof_of_stake"
  import DelegatedProofOfStake from "dsys/ledger/delegated_proof_of_stake"
  import CometBFT from "dsys/products"
  system Chain {
    node validator[4] (uplink: 10Mbps)
    timing partially_synchronous(delay: 20ms, gst: 0s)
    faults One { crash 1 of validator }
    run ${run} on validator
    ${rest}
  }`.replace(/import (\w+) .*/g, (line, name) => (run.startsWith(name) ? line : ''));

const coin = (settings: string, rest = '') => `import ProofOfWork from "dsys/ledger/proof_of_work"
  system BigBlocks {
    node miner[30]
    link random(miner, degree: 4) with (latency: 50ms, bandwidth: 2Mbps)
    timing partially_synchronous(delay: 500ms)
    faults One { crash 1 of miner }
    run ProofOfWork(${settings}) on miner
    ${rest}
  }`;

function judge(text: string): string {
  const { problems, findGap } = checkOne(text);
  const gap = findGap('uncovered-attribute')?.gap.subjects.slice(1) ?? [];
  return [...problems.map(({ code }) => code), ...gap].join() || 'holds';
}

describe('a block', () => {
  test.each([
    ['Tendermint(', '400KB', '1.8MB', '2MB', 'count(Decided) >= 150'],
    ['CometBFT(', '400KB', '2MB', '4MB', 'count(Decided) >= 150'],
    ['HotStuff(backoff: 1, ', '100KB', '300KB', '1MB', 'count(Decided) >= 150'],
    ['ProofOfStake(slot: 3s, length: 4, ', '500KB', '1.5MB', '3MB', 'count(Finalised) >= 24'],
    ['DelegatedProofOfStake(seats: 4, ', '500KB', '1.5MB', '3MB', 'count(Irreversible) >= 140'],
  ])('of %s…) is proved at %s, open at %s and refuted at %s, and runs agree', (run, small, middle, large, goal) => {
    const text = (size: string, rest = '') => chain(`${run}block_size: ${size})`, rest);
    expect([small, middle, large].map((size) => judge(text(size)))).toEqual(['holds', 'payload', 'DS3006']);
    const scenario = `scenario R (duration: 2min) { expect ${goal} }`;
    expect([small, large].map((size) => runScenarioOf(checkOne(text(size, scenario)).system).expectations[0]!.held)).toEqual([true, false]);
  });

  test('that is too large names the uplink, in the check and in a run, and has no failover time', () => {
    const { problems, system } = checkOne(chain('Tendermint(block_size: 20MB)', 'scenario R (duration: 31min) { }'), {
      fixes: true,
      effort: 50,
    });
    expect(problems[0]?.explanation?.facts[0]).toMatchObject({ kind: 'slow-transfer', copies: 2, time: 32e9, uplink: 10e6 });
    // A longer timeout satisfies only the lower bound, and still decides nothing.
    expect(problems[0]?.fixes).toBeUndefined();
    expect(pausesOf(system, system.deployments[0]!)).toMatchObject({ pauses: [], unknown: expect.any(String) });
    expect(runScenarioOf(system).violations[0]?.congestion).toMatchObject({ kind: 'full-uplink', capacity: 10e6 });
  });

  test.each(['Tendermint(block_size: 400KB)', 'HotStuff(block_size: 150KB)'])('counts in the failover of %s', (run) => {
    for (const at of ['10s', '10.7s', '12.1s', '13.5s']) {
      const rest = `node user  workload w on user { call Submit(unique) to validator[0] with (rate: 10/s, arrival: constant, timeout: 20s) }
        scenario R under One (duration: 40s) { at ${at} crash(validator[2])  expect downtime(Submit) > 0s }`;
      const { system } = checkOne(chain(run, rest));
      const { p99 } = pauseLength(pausesOf(system, system.deployments[0]!).pauses[0]!, 'killed');
      expect(runScenarioOf(system).expectations[0]!.measured).toBeLessThanOrEqual(p99);
    }
  });

  test('is not proved if commands add to it, or if it is sent again before it has arrived', () => {
    const calls = 'node user  workload w on user { call Submit(payload(1KB)) to any(validator) with (rate: 1/s, timeout: 9s) }';
    expect(judge(chain('Tendermint(block_size: 100KB)', calls))).toBe('payload');
    expect(judge(chain('Tendermint(block_size: 20MB, propose: 1min - 3s)'))).toBe('payload');
  });
});

describe('a longest chain', () => {
  test('is unsafe if blocks spread slowly', () => {
    expect(['30s', '15s', '10s'].map((time) => judge(coin(`interval: ${time}, block_size: 1MB`)))).toEqual(['holds', 'payload', 'DS3006']);
  });

  const miners = (nodes: string, links: string, settings: string, rest = '') => `import ProofOfWork from "dsys/ledger/proof_of_work"
    system Miners {
      ${nodes}  link ${links} with (latency: 50ms, bandwidth: 2Mbps)  timing synchronous(delay: 500ms)
      run ProofOfWork(${settings}, block_size: 1MB) on m  ${rest}
    }`;

  test.each([
    ['node m[12]', 'mesh(m)', '10s', 'holds'],
    ['node m[12]', 'mesh(m)', '5s', 'payload'],
    ['node m[12]', 'mesh(m)', '2.5s', 'DS3006'],
    ['node m[2]', 'mesh(m)', '5s', 'DS3006'],
    ['node m[6] (weight: [100, 100, 1, 1, 1, 1])', 'mesh(m)', '4.5s', 'DS3006'],
    ['node m[12] (uplink: 2Mbps)', 'mesh(m)', '5s', 'DS3006'],
    ['node m[12]', 'mesh(m[0..5])  link mesh(m[6..11])  link m[0..5] -- m[6..11]', '5s', 'DS3006'],
    ['node m[8]', 'ring(m)', '10s', 'DS3006'],
  ])('forks between halves unless a rival is alone: %s, %s, every %s', (nodes, links, interval, verdict) =>
    expect(judge(miners(nodes, links, `interval: ${interval}`)).split(',')).toContain(verdict),
  );

  test('forks at least as often as an error says', () => {
    const depth = 3;
    for (const [size, links, runs] of [
      [12, 'mesh(m)', 24],
      [4, 'mesh(m)', 12],
      [8, 'ring(m)', 8],
    ] as const) {
      const settings = `interval: 10s, confirmations: ${depth}, risk: 0%`;
      const { system } = checkOne(
        miners(`node m[${size}]`, links, settings, 'scenario R (duration: 1000s) { expect count(Reversed) == 0 }'),
      );
      const facts = new Facts(system, system.deployments[0]!, null);
      const chance = forkChance(findLeastRivalShare(facts, 1e6, 10e9), depth, findLeastTransfer(facts, 1e6)!.time / 10e9);
      const seeds = [...Array(runs).keys()];
      const broken = seeds.filter((seed) => !runScenarioOf(system, 0, seed + 1).expectations[0]!.held).length;
      // Of 100 blocks, at least 70 extend the chain.
      const share = 1 - (1 - chance) ** 70;
      expect(broken, `${size} in a ${links}`).toBeGreaterThan(seeds.length * share - 2 * Math.sqrt(seeds.length * share * (1 - share)));
    }
  });

  test('has too many stale blocks, although their spreads overlap', () => {
    const scenario = 'scenario R (duration: 1h) { expect repeats(Found) <= 5% }';
    const { checked, system } = checkOne(coin('interval: 10s, block_size: 1MB', scenario).replace('500ms', '500ms, gst: 0s'));
    expect(checked.estimates?.map(({ verdict }) => verdict)).toEqual(['fails']);
    expect(runScenarioOf(system).expectations[0]!.held).toBe(false);
  });

  test('of 3,000 miners is decided without the routes between all pairs', () => {
    const text = `import ProofOfWork from "dsys/ledger/proof_of_work"
      system Coin {
        zone world = internet.bitcoin_2019
        node miner[3000] across world
        link random(miner, degree: 8)
        timing partially_synchronous(delay: 2s)
        run ProofOfWork on miner
      }`;
    expect(judge(text)).toBe('holds');
  });
});
