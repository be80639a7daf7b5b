// Validation is paid once for each member and value, so the use of cores is known without looking at the mesh.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { verdictOf } from '../library/verdict.ts';
import { scenarioProblems } from '../support/scenario-problems.ts';
import { casesOf } from '../support/tries.ts';
import { type Dice, drawnBy } from './dice.ts';

interface Gossiping {
  readonly text: string;
  /** The share of its cores that each member needs. */
  readonly load: number;
}

function draw(dice: Dice, percents: readonly number[]): Gossiping {
  const [cores, rate, d, percent] = [dice.pick([1, 2, 8]), dice.pick([5, 10, 20]), dice.between(3, 8), dice.pick(percents)];
  const each = `${(10 * percent * cores) / rate}ms`;
  // `check` leaves the `cpu` of payloads to runs.
  const isInPayload = percent < 100 && dice.chance(40);
  const text = `import GossipSub from "dsys/broadcast/gossipsub"
system S {
  node peer[${dice.between(9, 14)}] (cores: ${cores})
  run GossipSub(d: ${d}, d_low: 3, validation: ${isInPayload ? '0s' : each}) on peer
  workload news on peer[0] {
    call Publish(payload(100B${isInPayload ? `, cpu: ${each}` : ''})) to peer[0] with (rate: ${rate}/s, arrival: constant)
  }
  scenario Steady (duration: 10s, measure_from: 2s, seeds: 1) {
    expect cpu_use(peer) >= ${0.96 * Math.min(100, percent)}%
    expect cpu_use(peer) <= ${1.04 * percent}%
  }
}`;
  return { text, load: percent / 100 };
}

test('`cpu_use` is rate × validation ÷ cores, whatever the mesh', async () => {
  const law = ({ text }: Gossiping): void => {
    const { code, system } = verdictOf(text).report.systems[0]!;
    expect(scenarioProblems(code, system!.scenarios[0]!)).toEqual([]);
  };
  await fc.assert(
    fc.property(
      drawnBy((dice) => draw(dice, [10, 25, 50, 75])),
      law,
    ),
    casesOf(80, 8),
  );
});

test('`check` fails exactly if that share reaches 100%', async () => {
  const law = ({ text, load }: Gossiping): void => {
    expect(verdictOf(text).errors.map(({ code }) => code)).toEqual(load < 1 ? [] : ['DS3002']);
  };
  await fc.assert(
    fc.property(
      drawnBy((dice) => draw(dice, [50, 95, 100, 105, 300])),
      law,
    ),
    casesOf(80, 8),
  );
});

test('without `cores`, validation only takes time, and the estimates stay', () => {
  const { report } = verdictOf(`import GossipSub from "dsys/broadcast/gossipsub"
system S {
  node peer[30]
  link mesh(peer) with (latency: 10ms)
  run GossipSub(validation: 300ms) on peer
  scenario One (duration: 10s, seeds: 1) {
    at 2s call Publish(payload(1KB)) from peer[0] to peer[0]
    expect max(time_to_reach(Heard, 100%)) <= 100ms
  }
}`);
  expect(report.findings.map(({ code }) => code)).toContain('DS3620');
});

test('a member that states no `cores` has one', () => {
  const { errors } = verdictOf(`import GossipSub from "dsys/broadcast/gossipsub"
system S {
  node big[4] (cores: 16)
  node small
  run GossipSub(validation: 300ms) on nodes
  workload news on big[0] { call Publish(payload(1KB)) to big[0] with (rate: 10/s) }
}`);
  expect(errors.map(({ code }) => code)).toEqual(['DS3002']);
});
