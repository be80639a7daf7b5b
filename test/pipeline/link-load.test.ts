import { describe, expect, test } from 'vitest';
import { Engine } from '../../src/analysis/engine/engine.ts';
import { systemLoad } from '../../src/analysis/facts/load.ts';
import { searchLoads } from '../../src/analysis/facts/load-searches.ts';
import { worstCasesOf } from '../../src/analysis/goals/worst-cases.ts';
import { listBusiestLinks } from '../../src/analysis/views/overview/busiest-links.ts';
import { Work } from '../../src/base/work.ts';
import { replaysOf } from '../support/replays.ts';
import { factsOf } from '../support/told.ts';
import { changesOf, edited } from './diff/compare.ts';
import { repaired, reportOn } from './repair/support.ts';

const backbone = `system Backbone {
  node site[3] (forwards: true)
  link north = site[0] -- site[1] with (bandwidth: 100Gbps)
  link south = site[0] -- site[1] with (bandwidth: 100Gbps)
  link site[2] -- site[0..1] with (bandwidth: 40Gbps)
  domain duct bridge = north + south
  traffic site[0] -> site[1] with (rate: 70Gbps)
  faults Cable { cut 1 of site }
  faults Digger { outage 1 of [bridge] }
  requires link_utilization <= 80%
}
`;

const fabric = `system Fabric {
  node spine[2] (forwards: true)
  node leaf[4] (forwards: true)
  node server[8] (forwards: false)
  link spine -- leaf with (bandwidth: 100Gbps)
  link server[0..3] -- leaf[0..1] with (bandwidth: 100Gbps)
  link server[4..7] -- leaf[2..3] with (bandwidth: 100Gbps)
  traffic server[0..3] -- server[4..7] with (rate: 45Gbps)
  faults One { crash 1 of spine + leaf }
  requires link_utilization <= 80%
}
`;

const wan = (lines: string) => `protocol Echo { operation Ask(body: Data)  on op: Ask { reply } }
system Wan {
  node a (forwards: true)  node b (forwards: true)  node c (forwards: true)
  link a -- b with (bandwidth: 10Gbps)
  link a + b -- c with (bandwidth: 1Gbps)
  faults Cable { cut 1 of nodes }
  ${lines}
}`;
const calls = (rate: number) => `run Echo on b  workload w on a { call Ask(payload(10MB)) to b with (rate: ${rate}/s) }\n`;
const traffic = (mbps: number) => `traffic a -> b with (rate: ${mbps}Mbps)\n`;

const problemsOf = (text: string, fixes = false) =>
  reportOn(text, fixes).findings.filter(({ severity, expected }) => !expected && (severity === 'error' || severity === 'warning'));
const systemOf = (text: string) => reportOn(text).systems[0]!.system!;

test('a duct overloads the detour', () => {
  const [finding, ...others] = problemsOf(backbone, true);
  expect(others).toEqual([]);
  expect(finding!.explanation).toMatchObject({
    outcome: { kind: 'busy-links', count: 2, isOverloaded: true },
    trigger: { faults: [{ names: ['bridge'] }] },
    facts: [
      { failed: ['north', 'south'], rate: 70e9, via: ['site[2]'] },
      { offered: 70e9, capacity: 40e9, limit: 0.8 },
    ],
    asides: [
      { from: 'site[0]', to: 'site[1]', rate: 70e9 },
      { name: 'Cable', utilization: 0.7 },
    ],
  });
  expect(finding!.fixes!.map(({ edits }) => edits[0]?.text)).toEqual(['100Gbps', ', count: 3', undefined]);
  expect(repaired(backbone).text).toBe(edited(backbone, '40Gbps', '100Gbps'));
});

test('a fabric needs a third spine', () => {
  const [finding] = problemsOf(fabric);
  expect(finding!.explanation!.outcome).toMatchObject({ count: 4, isOverloaded: false });
  expect(factsOf(finding, 'other-misses')).toMatchObject([{ count: 5, noun: 'crash' }]);
  expect(repaired(fabric).text).toBe(edited(fabric, 'spine[2]', 'spine[3]'));
  expect(listBusiestLinks(systemOf(fabric), 1).map(({ utilization }) => utilization)).toEqual([...Array(8).fill(0.9), 0.45, 0.45]);
});

test('single links of a line get a channel', () => {
  const text = edited(wan(`node d\n${traffic(9000)}`), 'a + b -- c', 'a + b + d -- c');
  expect(repaired(text).text).toContain('channel a -- c with (bandwidth: 10Gbps)');
});

test.each([
  [traffic(1000), []],
  [traffic(1001), ['DS3603']],
  [`${traffic(800)} requires link_utilization <= 80%`, []],
  [`${traffic(800)} requires link_utilization < 80%`, ['DS3603']],
  [`${traffic(900)} requires stays_connected and link_utilization <= 80%`, ['DS3603']],
  [`${traffic(900)} requires link_utilization <= 80% on a + b`, []],
  [`${traffic(2000)} requires link_utilization <= 80% on a + b`, ['DS3603']],
  [`${traffic(2000)} requires link_utilization <= 80% under Cable`, ['DS3603']],
  [`${traffic(900)} faults C { crash 1 of c } requires link_utilization <= 80% under C`, []],
  [`${traffic(2000)} accept stops of Wan under Cable because "rare"`, []],
  [`${traffic(1)} faults Two { cut 2 of nodes }`, ['DS3005']],
  [`${traffic(1)} faults Two { cut 2 of nodes with (chosen: random) }`, ['DS3090']],
  [`${traffic(1)} faults Split { partition }`, ['DS3090']],
  ['requires link_utilization <= 80%', ['DS3090']],
  ['requires link_utilization > 80%', ['DS1014']],
  [calls(7), []],
  [calls(100), ['DS3603']],
  [calls(7) + traffic(400), []],
  [calls(7) + traffic(500), ['DS3603']],
  [`${calls(7)} requires link_utilization <= 50%`, ['DS3603']],
])('%s', (lines, codes) => {
  expect(problemsOf(wan(lines)).map(({ code }) => code)).toEqual(codes);
});

test('needs a bandwidth, which may be that of an uplink', () => {
  const text = (attributes: string) => `system S { node a[3] ${attributes}  traffic a -> a with (rate: 2Gbps) }`;
  expect(problemsOf(text(''))).toMatchObject([{ code: 'DS3090' }]);
  expect(factsOf(problemsOf(text('(uplink: 1Gbps)'))[0], 'link-load')).toMatchObject([{ line: 'uplink', offered: 2e9 }]);
});

describe('the bytes of protocols', () => {
  const copy = (carriers: string, lines: string) => `protocol Copy {
    ${carriers}
    message Block(body: Data)  operation Put(body: Data)
    on op: Put { broadcast Block(op.body) reply }
    on m: Block { }
  }
  system S { node client  ${lines}  run Copy on m
    workload w on client { call Put(payload(1MB)) to any(m) with (rate: 10/s) } }`;
  const utilizationOf = (text: string) => problemsOf(text).find(({ code }) => code === 'DS3603')?.numbers?.utilisation;

  test('take the detour after a relay crashes', () => {
    const lines = `node m[2]  node fast  node thin  link m + client -- fast
      link m + client -- thin with (latency: 3ms, bandwidth: 10Mbps)  faults F { crash 1 of fast }`;
    expect(utilizationOf(copy('', lines))).toBeCloseTo(8, 1);
  });

  test('add up on a trunk, although only some targets are probed', () => {
    const lines = `node m[32]  node s[2]  link client + m[0..15] -- s[0]  link m[16..31] -- s[1]
      link s[0] -- s[1] with (bandwidth: 100Mbps)`;
    expect(utilizationOf(copy('', lines))).toBeCloseTo(6.8, 1);
  });

  test('go to the survivors, also in a full mesh', () => {
    const lines = 'node m[2]  channel client -- m with (bandwidth: 100Mbps)  faults F { crash 1 of m }  requires link_utilization <= 50%';
    expect(utilizationOf(copy('', lines))).toBeCloseTo(0.8, 2);
  });

  test('use only their carriers', () => {
    const lines = 'node m[3] (forwards: false)  link client -- m with (latency: 9ms)  link m[1] -- m[0] + m[2] with (bandwidth: 40Mbps)';
    expect(utilizationOf(copy('', lines))).toBeUndefined();
    expect(utilizationOf(copy('carried by routers + members', lines))).toBeCloseTo(4 / 3, 2);
  });
});

test.each([backbone, fabric, wan(calls(100)), wan(`${traffic(1)} faults Two { cut 2 of nodes }`)])('a run shows harm %#', (text) => {
  const { findings, run } = replaysOf(text);
  expect(findings.map(({ replay }) => run(replay!).outcome)).toEqual(['harm']);
});

test('the worst cases miss the goal where the check does', () => {
  const { system, run } = replaysOf(backbone);
  const cases = system.faultModels.flatMap((model) => worstCasesOf(new Engine(system, {}), model));
  expect(cases.map((replay) => run(replay, true).outcome === 'harm')).toEqual([false, true]);
});

test('`diff` reports a weaker goal and a busier link', () => {
  const goal = (percent: number) => `requires link_utilization < ${percent}%`;
  const isWorse = (old: string, now: string) => changesOf(wan(old), wan(now)).some(({ effect }) => effect === 'worse');
  expect(isWorse(traffic(100) + goal(50), traffic(100) + goal(60))).toBe(true);
  expect(isWorse(traffic(100) + goal(50), traffic(100))).toBe(true);
  expect(isWorse(traffic(100), traffic(100) + goal(50))).toBe(false);
  expect(isWorse(traffic(100), traffic(900))).toBe(true);
});

test('searches again only if links, traffic or faults change', () => {
  const countSteps = (text: string): number => {
    const [system, work] = [systemOf(text), new Work()];
    searchLoads(system, system.faultModels[0]!, { ...systemLoad(system).sent(), count: 3, floor: 0 }, work);
    return work.spent;
  };
  expect(countSteps(fabric)).toBeGreaterThan(0);
  expect(countSteps(`// A comment.\n${edited(fabric, '80%', '70%')}`)).toBe(0);
  for (const [from, to] of [
    ['45', '46'],
    ['100', '101'],
    ['crash 1', 'crash 2'],
    ['false', 'true'],
  ] as const)
    expect(countSteps(edited(fabric, from, to))).toBeGreaterThan(0);
});

test('a migration may not overload a link', () => {
  const text = (gbps: number) => `import Etcd from "dsys/products"
  system S {
    node etcd[3] (forwards: false)  node hub (forwards: true)  node store (forwards: false)
    link etcd + store -- hub with (bandwidth: 10Gbps)
    traffic etcd -> store with (rate: ${gbps}Gbps)
    faults One { crash 1 of etcd }
    run Etcd on etcd
    change Grow { node fresh[2]  goal etcd + fresh }
  }`;
  const listErrors = (gbps: number) => problemsOf(text(gbps)).filter(({ severity }) => severity === 'error');
  expect(listErrors(1)).toEqual([]);
  expect(listErrors(3)).not.toEqual([]);
});
