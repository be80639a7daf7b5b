import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { Driver, Server } from './driver.ts';
import { decode, encode } from './drivers/bson.ts';
import { drivers } from './drivers/index.ts';
import { parseReply, redis, storedValues } from './drivers/redis.ts';
import { sentinel } from './drivers/sentinel.ts';
import { main } from './main.ts';
import { readMigrationResults, replacementPlan } from './migration.ts';
import { outcomeOf } from './outcome.ts';
import { mismatches, pagePath, renderPage } from './page.ts';
import { type Drill, drillsIn, drillsOf, planOf } from './plan.ts';
import { replay } from './replay.ts';
import { compare, predict, readResults } from './results.ts';

function redisDrill(fault: string, call = 'rate: 20/s, arrival: constant, timeout: 1s'): Drill {
  const text = `
    import Redis from "dsys/products"
    system Test {
      node redis[2]
      node sentinel
      node client
      run Redis(down_after: 10min) on redis: redis, sentinel: sentinel
      workload writes on client { call Write(v: unique) to redis[0] with (${call}, start: 2s) }
      scenario Test (duration: 4s) { ${fault} }
    }`;
  return drillsIn(text)[0] as Drill;
}

test.skipIf(process.platform !== 'linux' || !sentinel.version())(
  'a real Redis replica gets none of the writes that its primary acknowledges behind a cut, and nothing is left running',
  async () => {
    // The cut is in place before the first write, and the results are read from the replica. So no timer decides the outcome.
    const plan = planOf(redisDrill('at 1.9s partition(redis[0] + client)', 'rate: 20/s, arrival: constant, timeout: 1s, limit: 10'), 1);
    const patient = { ...plan, end: 2600, writes: plan.writes.map((write) => ({ ...write, timeout: 60_000 })) };
    let servers: readonly Server[] = [];
    let onPrimary: readonly number[] = [];
    const driver: Driver = {
      ...sentinel,
      async stored(_, deployment) {
        servers = deployment.servers;
        onPrimary = await storedValues(servers[0] as Server, []);
        return storedValues(servers[1] as Server, []);
      },
    };
    const { lost, failed } = await replay(driver, patient);
    expect({ lost, failed, onPrimary: onPrimary.length }).toEqual({ lost: 10, failed: 0, onPrimary: 10 });
    for (const server of servers) await expect(redis(server, 'PING', AbortSignal.timeout(60_000))).rejects.toThrow('ECONNREFUSED');
  },
);

test.skipIf(process.platform !== 'linux')('a server that exits on its own ends the drill with its last words', async () => {
  const driver: Driver = {
    ...sentinel,
    command: () => ['sh', '-c', 'echo bad configuration; exit 3'],
    setUp: (deployment) => deployment.start(deployment.servers[0] as Server).then(() => new Promise(() => {})),
  };
  await expect(replay(driver, planOf(redisDrill(''), 1))).rejects.toThrow('sh exited on its own (3): bad configuration');
});

describe('the recorded results', () => {
  const results = readResults();

  test('are those on the page', () => {
    const page = readFileSync(pagePath, 'utf8');
    expect(page).toBe(renderPage(page, results));
  });

  test('cover every product with all its runs, and at least four agree with the prediction', () => {
    const runs = drivers.map(({ name }) => [...new Set(results[name]?.scenarios.map((scenario) => scenario.runs.length))]);
    expect(runs).toEqual(drivers.map((driver) => [driver.runs]));
    expect(Object.values(results).filter((product) => mismatches(product).length === 0).length).toBeGreaterThanOrEqual(4);
  });

  test("show that today's plan for replacing an etcd member lost no write", () => {
    const { steps, runs } = readMigrationResults();
    expect(steps).toEqual(replacementPlan().texts);
    expect(runs.map(({ acknowledged, lost }) => [acknowledged > 500, lost])).toEqual(Array(4).fill([true, 0]));
  });

  // After a change to the library, run `npm run test:servers -- --predict`.
  test.each(Object.entries(results))("agree and differ where they did, with today's library: %s", (name, recorded) => {
    const scenarios = drillsOf(name).map((drill) => ({
      ...drill,
      predicted: predict(drill),
      runs: recorded.scenarios.find((scenario) => scenario.name === drill.name)?.runs ?? [],
    }));
    expect(mismatches({ ...recorded, scenarios })).toEqual(mismatches(recorded));
  });
});

describe('a plan', () => {
  test('names the leader at the first fault, which is the node that the fault selects', () => {
    const killed = drillsOf('nats').find(({ name }) => name === 'Killed') as Drill;
    const { leader, faults } = planOf(killed, 1, 'Elected');
    expect(faults.map(({ victims }) => victims)).toEqual([[leader]]);
  });

  test.each([
    ['at 3s loss(redis, redis, 10%)', undefined, 'cannot replay `loss`'],
    ['at 3s crash(redis[0], loses: all)', undefined, 'with `loses`'],
    ['', 'timeout: 1s', 'closed loop'],
    ['', 'rate: 5/s, timeout: 1s, retries: 1', 'without `retries`'],
  ])('refuses what a drill cannot replay: %s %s', (fault, call, message) => {
    expect(() => planOf(redisDrill(fault, call), 1)).toThrow(message);
  });
});

test('the outcome of a real run counts the longest outage, and the lost and failed writes', () => {
  const writes = [0, 1000, 2000, 3000, 4000].map((at) => ({ at, client: 0, target: 1, timeout: 500 }));
  expect(outcomeOf({ writes, faults: [], end: 4200 }, [10, null, null, 3020, null], new Set([3]))).toEqual({
    downtime: 2.02,
    lost: 1,
    failed: 2,
  });
});

describe('a comparison', () => {
  const scenario = (...runs: (readonly [downtime: number, lateP99: number])[]) => ({
    name: 'Killed',
    description: '',
    predicted: { downtime: 10, lost: 0, failed: 0 },
    runs: runs.map(([downtime, lateP99]) => ({ downtime, lost: 0, failed: 0, lateP99, lateMax: lateP99 })),
  });

  test('allows a quarter of the measured median', () => {
    expect(compare(scenario([1, 0], [8, 0], [99, 0]))?.differing).toEqual([]);
    expect(compare(scenario([1, 0], [7.9, 0], [99, 0]))?.differing).toEqual(['downtime']);
    expect(compare(scenario([1, 0], [13.4, 0], [99, 0]))?.differing).toEqual(['downtime']);
  });

  test('judges no noisy run, and no scenario with fewer than three quiet ones', () => {
    expect(compare(scenario([9, 50], [10, 0], [11, 0], [99, 51], [99, 51]))?.measured.downtime).toBe(10);
    const noisy = scenario([10, 0], [10, 0], [10, 51]);
    expect(compare(noisy)).toBeNull();
    expect(mismatches({ product: '', version: '', date: '', machine: '', scenarios: [noisy] })).toEqual(['Killed was too noisy to judge']);
  });
});

test('the clients read whole answers only', () => {
  const reply = Buffer.from('*2\r\n$5\r\nslave\r\n:7\r\n');
  expect(parseReply(reply)).toEqual([['slave', '7'], reply.length]);
  for (let end = 0; end < reply.length; end += 1) expect(parseReply(reply.subarray(0, end))).toBeNull();
  // The example of the BSON specification.
  expect(encode({ hello: 'world' }).toString('latin1')).toBe('\x16\0\0\0\x02hello\0\x06\0\0\0world\0\0');
  const document = { text: 'ü', list: [1, { on: true }] };
  expect(decode(encode(document))).toEqual(document);
});

test.each([
  [['kafka'], 'There is no drill for "kafka"'],
  [['--runs', '0'], '--runs needs a whole number'],
  [['--record', '--scenario', 'Killed'], '--record takes all scenarios'],
])('the command rejects %j', async (args, message) => {
  await expect(main(args)).rejects.toThrow(message);
});
