import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { Engine } from '../../../src/analysis/engine/index.ts';
import { cutOffFrom } from '../../../src/analysis/rules/fault-models.ts';
import { runWithSample } from '../../../src/execution/simulator/run-once.ts';
import { untriedFaults } from '../../../src/tools/explorer/output/untried-faults.ts';
import { checkedFile } from '../../support/library.ts';
import { told } from '../../support/told.ts';
import { casesOf, seedsOf } from '../../support/tries.ts';
import { architectures, bruteForce, textOf } from './architectures.ts';
import { downtimesOf, prepared, replayOf } from './runs.ts';

const log = 'protocol Log { quorum Majority = majority(members)  requires liveness available(Majority)  pauses never }';

function checked(text: string) {
  const { findings, systems } = checkedFile('s.dsys', text);
  const messages = (code: string) => findings.flatMap((finding) => (finding.code === code ? [told(finding)] : []));
  return { messages, services: systems[0]?.services ?? [], all: JSON.stringify(systems[0]?.caveats) };
}

describe('`requires serves`', () => {
  const shop = (goal: string, links = '') => `${log}
system S {
  zone a, b, c
  node x[3] in [a, b, c]
  node web[3] in [a, b, c]
  ${links}
  run Log as log on x
  service Site { needs atleast(1, web), log  requires serves ${goal} }
}`;

  test.each(['[a, b] when cut off', 'a when cut off from c', 'web[0] when cut off from x[0]'])('`%s` holds', (goal) => {
    expect(checked(shop(goal)).services[0]?.servesCutOff).toBe(true);
  });

  test('many different nodes beyond the partition are one disaster', () => {
    const groups = Array.from({ length: 24 }, (_, at) => `far${at}`);
    const text = `system S { zone a, b  node web in a  ${groups.map((name) => `node ${name} in b`).join('  ')}
      service Site { needs grace(atleast(1, [web, ${groups}]), for: 1s)  requires serves a when cut off } }`;
    const system = checkedFile('s.dsys', text).systems[0]!.system!;
    const { recovery } = new Engine(system).assess(0, cutOffFrom(system, system.zones[1]!.nodes));
    expect(recovery).toMatchObject({ limit: null, isAutomatic: true });
  });

  test('a failure names the side and the chain, and its scenario fails', () => {
    expect(checked(shop('c when cut off')).messages('DS3911')).toEqual([
      "`Site` doesn't serve `c` when cut off. `Site` needs `log`. That side has 1 of 3 nodes, and 2 are needed.",
    ]);
    expect(replayOf(shop('c when cut off'), 'DS3911').outcome).toBe('harm');
  });

  test('a side that is connected only through the other one fails', () => {
    const links = 'link x[2] -- x[0]  link x[2] -- x[1]  link web[0] -- x[0]  link web[1] -- x[1]  link web[2] -- x[2]';
    expect(checked(shop('[a, b] when cut off', links)).messages('DS3911')).toHaveLength(1);
  });

  test.each(['a when cut off from x', '[a, b, c] when cut off'])('`%s` is rejected', (goal) => {
    expect(checked(shop(goal)).messages('DS2001').join()).toContain("so the goal can't be checked");
  });

  test('it agrees with brute force', { timeout: 60_000 }, async () => {
    const agrees = fc.property(architectures, fc.constantFrom('a', 'b', 'c'), (architecture, zone) => {
      const placed = architecture.placements.flat();
      fc.pre(placed.includes(zone) && placed.some((other) => other !== zone));
      const { states, namesIn } = bruteForce(architecture);
      const up = states.find(({ mask }) => `${namesIn(mask)}` === zone)?.up;
      const text = textOf(architecture).replace(/service \w \{/g, `$& requires serves nodes - ${zone} when cut off\n`);
      for (const { name, servesCutOff } of checked(text).services) expect(servesCutOff).toBe(up?.has(name));
    });
    await fc.assert(agrees, { numRuns: casesOf(100, 5).numRuns });
  });
});

describe('`cut`', () => {
  test('a deployment stops exactly if no majority stays connected, and is never said to survive', { timeout: 60_000 }, async () => {
    const size = fc.integer({ min: 2, max: 5 });
    const agrees = fc.property(size, fc.nat(1), fc.integer({ min: 1, max: 3 }), fc.boolean(), (n, crashes, cuts, isRing) => {
      const nodes = [...Array(n).keys()];
      const links = nodes.flatMap((a) => nodes.filter((b) => a < b && (!isRing || b === a + 1 || b - a === n - 1)).map((b) => [a, b]));
      const largest = (crashed: number, cut: number) => {
        const part = [...nodes];
        links.forEach(([a = 0, b = 0], at) => {
          if (cut & (1 << at) || a === crashed || b === crashed) return;
          const [from, to] = [part[a], part[b] as number];
          for (const node of nodes) if (part[node] === from) part[node] = to;
        });
        return Math.max(...nodes.map((node) => (node === crashed ? 0 : part.filter((each) => each === part[node]).length)));
      };
      const sets = [...Array(2 ** links.length).keys()].filter((cut) => cut.toString(2).replaceAll('0', '').length <= cuts);
      const stops = (among: number[]) => among.some((cut) => [-1, ...(crashes ? nodes : [])].some((node) => largest(node, cut) <= n / 2));
      const { messages, services } = checked(`${log}
system S {
  node x[${n}]
  ${isRing ? links.map(([a, b]) => `link x[${a}] -- x[${b}]`).join('\n') : ''}
  faults F { crash ${crashes} of x  cut ${cuts} of x }
  run Log as log on x
  service Site { needs log }
}`);
      expect(services[0]?.faultModels[0]?.survives).toBe(stops(sets) ? false : 'undecided');
      if (!stops([0])) expect(/(is|are) cut/.test(messages('DS3901').join())).toBe(stops(sets));
    });
    await fc.assert(agrees, casesOf(100, 10));
  });

  test('a service that is said to survive stays up in a run under every cut, and one that stops fails its scenario', async () => {
    const tier = fc.integer({ min: 1, max: 3 }).chain((size) => fc.tuple(fc.constant(size), fc.integer({ min: 1, max: size })));
    const agrees = fc.property(tier, tier, ([webs, web], [dbs, db]) => {
      const names = [...Array(webs + dbs).keys()].map((at) => (at < webs ? `web[${at}]` : `db[${at - webs}]`));
      const file = (lines: string) =>
        `system S { node web[${webs}]  node db[${dbs}]  faults F { cut 1 of nodes }
  service Site { needs atleast(${web}, web), atleast(${db}, db) }
  ${lines} }`;
      const pairs = names.flatMap((a, at) => names.slice(at + 1).map((b) => `${a}, ${b}`));
      const scenarios = pairs.map(
        (pair, at) => `scenario T${at} under F (duration: 2s, seeds: 1) { at 1s cut(${pair})  expect downtime(Site) <= 1ms }`,
      );
      const survives = checked(file('')).services[0]?.faultModels[0]?.survives;
      expect(survives === true).toBe(downtimesOf(file(scenarios.join('\n'))).downtimes.every(([seconds]) => seconds === 0));
      if (survives === false) expect(replayOf(file(''), 'DS3901').outcome).toBe('harm');
    });
    await fc.assert(agrees, casesOf(60, 6));
  });

  const three = (lines: string) => `${log}\nsystem S { node x[3]  node web  faults F { cut 1 of x }  run Log on x\n${lines} }`;

  test('a connected quorum is listed as not checked, and so is the budget in an exploration', () => {
    expect(checked(three('')).all).toContain('the cut links of `F`');
    expect(checkedFile('s.dsys', three('')).systems[0]?.cards.map(({ survives }) => survives)).toEqual(['undecided']);
    const { system } = prepared(three('explore E under F { }'));
    expect(system.explorations.flatMap((each) => untriedFaults(system, each))).toContainEqual(
      expect.objectContaining({ text: expect.stringContaining("doesn't cut single links") }),
    );
  });

  test.each([
    ['at 1s cut(x[0], x[1])', 0],
    ['at 1s cut(x[0], x[1], for: 1s)  at 2s cut(x[1], x[2])', 0],
    ['at 1s cut(x[0], x[1])  at 2s heal()  at 3s cut(x[1], x[2])', 0],
    ['at 1s cut(x[0], x[1])  at 2s cut(x[1], x[2])', 1],
    ['at 1s cut(x[0], web)', 1],
    ['at 1s isolate(x[0])', 1],
  ])('`%s` exceeds the budget %d times', (actions, count) => {
    expect(checked(three(`scenario T under F (duration: 5s) { ${actions} }`)).messages('DS2111')).toHaveLength(count);
  });

  test('Raft without pre-vote loses its leader over a cut link, although a majority stays connected', () => {
    const { downtimes } = downtimesOf(`import Raft from "dsys/consensus/raft"
system S {
  timing partially_synchronous(delay: 10ms)
  node x[3]
  run Raft on x
  service Site { needs Raft }
  ${['x[0], x[1]', 'x[0], x[2]'].map((pair, at) => `scenario T${at} (duration: 3s, seeds: 1) { at 1s cut(${pair})  expect downtime(Site) <= 1h }`).join('\n')}
}`);
    expect(Math.max(...downtimes.flat())).toBeGreaterThan(0.1);
  });

  test('chaos cuts every link, but only one at a time', () => {
    const { system, programs } = prepared(three('scenario T under F (duration: 20s) { at 0s chaos(rate: 2/s) }'));
    const links = new Set<string>();
    for (const seed of seedsOf(50, 10)) {
      let free = 0;
      for (const { at, action } of runWithSample(system, programs, system.scenarios[0] as never, seed, { trace: false }).applied) {
        if (action.kind !== 'cut') throw new Error(action.kind);
        expect(at).toBeGreaterThan(free);
        free = at + (action.for ?? Number.POSITIVE_INFINITY);
        links.add(`${action.from} ${action.to}`);
      }
    }
    expect([...links].sort()).toEqual(['0 1', '0 2', '1 2']);
  });
});

describe('what a partition goal leaves open', () => {
  const system = (product: string, more = '', goal = '[b, c] when cut off from a') => `import ${product} from "dsys/products"
system S {
  zone a, b, c
  node x[3] in [a, b, c]
  node nat in a
  run ${product} on x
  service W { needs ${product}  requires serves ${goal} }
  ${more}
}`;
  const gap = 'in a partition, because no fault model has a `partition` budget';
  const accept = (outcome: string) => `accept ${outcome} of Redis because "It is a cache."\n`;

  test('a possible split brain is listed as not checked', () => {
    expect(checked(system('Redis', accept('lost_writes'))).all).toContain(`whether \`Redis\` risks split brain ${gap}`);
  });

  test.each([
    ['the protocol tolerates partitions', system('Etcd')],
    ['a budget checks it', system('Redis', 'faults P { partition }')],
    ['it is accepted', system('Redis', accept('lost_writes') + accept('split_brain'))],
    ['all members are on one side', system('Redis', '', 'x when cut off')],
  ])('safety is not listed if %s', (_, text) => {
    expect(checked(text).services).toHaveLength(1);
    expect(checked(text).all).not.toContain(gap);
  });

  test('the help of unlisted zones is an assumption', () => {
    expect(checked(system('Etcd', '', 'c when cut off from a')).all).toContain(
      'W can still use zone `b` to serve zone `c` when cut off from zone `a`',
    );
    expect(checked(system('Etcd')).all).not.toContain('can still use');
  });

  test('a node on the other side is unreachable rather than down', () => {
    expect(checked(system('Etcd', 'dependencies of x { needs nat }')).messages('DS3911').join()).toContain('`nat` is out of reach');
  });
});

test.each([
  ['synchronous_mode: true', '', false],
  ['synchronous_mode: true', 'pause 1 of pg with (for: 1min)', true],
  ['synchronous_mode: true, failsafe_mode: true', 'crash 1 of pg with (recovers: true)', true],
])('an endless partition of Postgres(%s) with "%s" risks split brain: %s', (settings, budget, risks) => {
  const { findings } = checkedFile(
    's.dsys',
    `import Etcd, Postgres from "dsys/products"
system S { node pg[2]  node etcd[3]  faults P { partition  ${budget} }  run Etcd on etcd  run Postgres(${settings}) on postgres: pg, etcd: etcd }`,
  );
  expect(findings.some(({ code }) => code === 'DS3004')).toBe(true);
  expect(findings.some(({ message }) => message.includes('split brain'))).toBe(risks);
});

test.each([
  ['[a, b] when cut off from c', 0],
  ['c when cut off', 1],
])("a partition doesn't seal Vault: serves %s", (goal, errors) => {
  const { messages } = checked(`import Vault from "dsys/products"
system S { zone a, b, c  node vault[5] in [a, b, c]  run Vault on vault  service W { needs Vault  requires serves ${goal} } }`);
  expect(messages('DS3911')).toHaveLength(errors);
});
