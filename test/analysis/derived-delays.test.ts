// The delay bound of a system without `timing`: against brute force, and against the delays in runs.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Facts } from '../../src/analysis/facts/facts.ts';
import { roundDelay } from '../../src/language/model/expand/derived-timing.ts';
import { boundAfterCuts } from '../../src/theory/delays/after-cuts.ts';
import { boundRouteDelays } from '../../src/theory/delays/route-delays.ts';
import { checkOne, runScenarioOf } from '../support/one-system.ts';
import { casesOf } from '../support/tries.ts';
import { findLatencies } from '../theory/paths/brute-force.ts';

const probe = `protocol Probe(bound: Duration) {
  message Note(sent: Duration)
  event Late
  event Due
  timer tick
  on start { set tick after 2s }
  on recover { set tick after 2s }
  on timeout tick { send Note(now) to peers }
  on m: Note { if now - m.sent > bound { emit Late } else if now - m.sent == bound { emit Due } }
}
protocol Idle { }
product Bystander { version "1"  source "none"  omits "all"  runs Idle }`;

const nodes = [0, 1, 2, 3, 4, 5];
const pairs = nodes.flatMap((from) => nodes.slice(from + 1).map((to) => ({ from, to })));

/** In ms. A latency with a `spread` is uniform from 0 to twice its mean. */
const links = fc.record({ mean: fc.constantFrom(4, 10, 15, 40), spread: fc.boolean(), metric: fc.integer({ min: 1, max: 3 }) });

const designs = fc.record({
  wired: fc.array(fc.option(links, { freq: 2 }), { minLength: pairs.length, maxLength: pairs.length }),
  hasMetrics: fc.boolean(),
  hosts: fc.subarray(nodes, { maxLength: 2 }),
  members: fc.subarray(nodes, { minLength: 2 }),
  crashes: fc.nat(2),
  cuts: fc.nat(1),
});

const listSubsets = <T>(items: readonly T[], most: number): T[][] =>
  most === 0 ? [[]] : [[], ...items.flatMap((item, at) => listSubsets(items.slice(at + 1), most - 1).map((rest) => [item, ...rest]))];

test('it is the slowest route that faults leave between members, and no message of a run takes longer', async () => {
  await fc.assert(
    fc.property(designs, ({ wired, hasMetrics, hosts, members, crashes, cuts }) => {
      const listed = pairs.flatMap((pair, at) => (wired[at] ? { ...pair, ...wired[at] } : []));
      fc.pre(listed.length > 0);
      const outcomes = listSubsets(nodes, crashes).flatMap((down) =>
        listSubsets(listed, cuts).map((cut) => {
          const left = listed.filter((link) => !cut.includes(link) && !down.includes(link.from) && !down.includes(link.to));
          const ways = left.flatMap(({ from, to, mean, spread, metric }) => {
            const way = { cost: hasMetrics ? metric : mean, latency: spread ? 1.998 * mean : mean };
            return [
              { ...way, from, to },
              { ...way, from: to, to: from },
            ];
          });
          const latencies = findLatencies(nodes.length, ways, hosts, hasMetrics);
          return { down, cut, time: Math.max(...members.flatMap((a) => members.map((b) => latencies[a]![b]!)).filter(Number.isFinite)) };
        }),
      );
      const worst = outcomes.reduce((most, each) => (each.time > most.time ? each : most));
      const hasSpread = listed.some(({ spread }) => spread);
      const faults = [...worst.down.map((node) => `crash(n${node})`), ...worst.cut.map(({ from, to }) => `cut(n${from}, n${to})`)];
      const writeLink = ({ from, to, mean, spread, metric }: (typeof listed)[number]) =>
        `link n${from} -- n${to} with (latency: ${spread ? `uniform(0ms, ${2 * mean}ms)` : `${mean}ms`}${hasMetrics ? `, metric: ${metric}` : ''})`;
      const text = `${probe} system S {
        ${nodes.map((node) => `node n${node} (forwards: ${!hosts.includes(node)})`).join('\n')}
        ${listed.map(writeLink).join('\n')}
        faults F { crash ${crashes} of nodes  ${cuts > 0 ? 'cut 1 of nodes' : ''} }
        run Probe(${Math.ceil(hasSpread ? (worst.time * 1e6) / 0.999 : worst.time * 1e6)}ns) on ${members.map((node) => `n${node}`).join(' + ')}  run Bystander on n0
        scenario R (duration: 3s) { ${faults.map((fault) => `at 1s ${fault}`).join('\n')}  expect count(Late) == 0  expect count(Due) > 0 }
      }`;
      const { system } = checkOne(text);
      const calm = new Facts(system, system.deployments[0]!, null);
      const model = system.faultModels[0]!;
      const { low, high } = boundRouteDelays({ topology: system, model, members });
      expect(low / 1e6, text).toBeCloseTo(worst.time, 3);
      expect(high, text).toBe(low);
      expect(boundAfterCuts({ topology: system, model }) / 1e6, text).toBeGreaterThanOrEqual(worst.time);
      expect([calm.under(model).delay, calm.deployment.delay ?? system.timing.delay], text).toEqual([roundDelay(low), roundDelay(low)]);
      expect(calm.delay, text).toBe(roundDelay(outcomes[0]!.time * 1e6));
      const [isInTime, isReached] = runScenarioOf(system).expectations.map(({ held }) => held);
      expect(isInTime, text).toBe(true);
      if (!hasSpread && low > 0) expect(isReached, text).toBe(true);
    }),
    casesOf(400),
  );
});

const sentinels = (lines: string) => `import Redis from "dsys/products"
  system S { node r[3]  node app (forwards: false)  ${lines}  run Redis on r  accept lost_writes of Redis because "These are sessions." }`;

test('a distant client is no reason for an error, but a slow detour is, and only under its fault model', () => {
  const errorsOf = (lines: string) => checkOne(sentinels(lines)).problems.filter(({ code }) => code === 'DS3006');
  expect(errorsOf('link mesh(r) with (latency: 40ms)  link app -- r[0] with (latency: 300ms)  faults F { crash 1 of r }')).toEqual([]);
  const hubs = 'node near (forwards: true)  node far (forwards: true)  link near -- r + app  link far -- r + app with (latency: 60ms)';
  expect(errorsOf(`${hubs}  faults F { crash 1 of r }`)).toEqual([]);
  expect(errorsOf(`${hubs}  faults F { crash 1 of r }  faults G { crash 1 of r  crash 1 of near }`)).toMatchObject([{ faultModel: 'G' }]);
});

test('a requirement is not checked if the search leaves it open', () => {
  const judge = (limit: string) => {
    const { problems } = checkOne(
      `protocol P { requires liveness delay <= ${limit} }
      product Q { version "1"  source "none"  omits "all"  runs P }
      system S { node p[200]  link random(p, degree: 8) with (latency: 10ms)  faults F { crash 6 of p }  run Q on p }`,
      { effort: 0.1 },
    );
    return problems[0]?.code ?? 'holds';
  };
  expect(['20ms', '100ms', '2s'].map(judge)).toEqual(['DS3006', 'DS3090', 'holds']);
});
