/* What Byzantine members can do to `GossipSub`: the bound of `check`, and runs in which they fill the mesh. */
import { expect, test } from 'vitest';
import { findMissChance, listSilences } from '../../src/theory/graphs/lazy-gossip.ts';
import { judge } from '../support/promises.ts';
import { scenarioProblems } from '../support/scenario-problems.ts';
import { verdictOf } from './verdict.ts';

const check = (body: string): ReturnType<typeof verdictOf> =>
  verdictOf(`import GossipSub, MeshSquatter from "dsys/broadcast/gossipsub"\nsystem S {\n${body}\nrun GossipSub on nodes\n}`);
const listCodes = (body: string): string[] => check(body).report.findings.flatMap(({ code }) => (/^DS30(0|90)/.test(code) ? code : []));

test('a neighbor stays silent with the probability in the specification', () => {
  expect(listSilences({ fanout: 0, share: 0.25, rounds: 3 }, 4)[4]).toBe(1);
  expect(listSilences({ fanout: 1, share: 0.25, rounds: 3 }, 4)).toEqual([0, 0, 1 / 8, expect.closeTo(8 / 27), 27 / 64]);
});

test('the chance of a miss is that of trying all random faults', () => {
  const tellers = [0.5, 0.1, 0.3, 0.2].map((silence, at) => ({ silence, failure: at / 10, isTarget: at !== 3 }));
  for (const chosen of [0, 1, 2]) {
    let chance = 0;
    for (let failed = 0; failed < 16; failed++) {
      const isUp = (at: number): boolean => ((failed >> at) & 1) === 0;
      const up = tellers.filter((_, at) => isUp(at)).toSorted((a, b) => a.silence - b.silence);
      const hit = up.filter(({ isTarget }) => isTarget).slice(0, chosen);
      const likelihood = tellers.reduce((all, { failure }, at) => all * (isUp(at) ? 1 - failure : failure), 1);
      chance += up.reduce((all, each) => (hit.includes(each) ? all : all * each.silence), likelihood);
    }
    expect(findMissChance(tellers, chosen)).toBeCloseTo(chance, 12);
  }
});

test.for([
  ['400 of sybil', 50, []],
  ['20% of nodes with (chosen: random)', 50, []],
  ['20% of nodes', 50, ['DS3002', 'DS3005']],
  ['20% of nodes with (chosen: random)', 8, ['DS3002']],
] as const)('2,000 peers with `byzantine %s` and %i links each', ([budget, degree, codes]) => {
  const body = `node honest[1600]\nnode sybil[400]\nlink random(nodes, degree: ${degree})\nfaults Hostile { byzantine ${budget} }`;
  expect(listCodes(body).toSorted()).toEqual(codes);
});

test('two parts that one honest link joins get no ✓, and runs miss one of them', () => {
  const body = `node west[30]\nnode east[30]\nnode sybil[10]
link mesh(west + sybil)\nlink mesh(east)\nlink east -- sybil\nlink west[0] -- east[0]
faults Hostile { byzantine 10 of sybil }
workload news on west[1] { call Publish(payload(1KB)) to west[1] with (rate: 1/s, limit: 10, start: 3s) }
scenario Squat under Hostile (duration: 30s, seeds: 1) {
  at 0s byzantine(sybil, MeshSquatter)
  expect count(Heard) < 600
}`;
  const { code, system } = check(body).report.systems[0]!;
  expect(listCodes(body)).toEqual(['DS3090']);
  expect(scenarioProblems(code, system!.scenarios[0]!)).toEqual([]);
});

test('the runs that judge a goal include the attack on the mesh, although the file never names it', async () => {
  const { errors, requests } = await judge(`import GossipSub from "dsys/broadcast/gossipsub"
system S {
  node peer[60]
  link random(peer, degree: 30) with (latency: 10ms)
  faults Hostile { byzantine 15 of peer[1..59] }
  run GossipSub on peer
  workload news on peer[0] { call Publish(payload(1KB)) to peer[0] with (rate: 0.2/s, start: 3s) }
  requires max(time_to_reach(Heard, 95%)) <= 100ms
}`);
  const { code, scenarios } = requests.at(-1)!;
  expect(errors.map((error) => error.code)).toEqual(['DS5040']);
  expect(JSON.stringify(code.scenarios.find(({ name }) => scenarios.includes(name)))).toContain('MeshSquatter');
});
