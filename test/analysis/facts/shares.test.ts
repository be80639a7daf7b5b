// The checker's share of the calls for each node, against runs, which route every call through the protocol's code.
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { systemLoad } from '../../../src/analysis/facts/load.ts';
import { closeIn, overloadedIn } from '../../../src/analysis/facts/overload.ts';
import { sampleKey } from '../../../src/execution/simulator/verdicts/metrics.ts';
import type { System } from '../../../src/language/model/system.ts';
import { balancedShares } from '../../../src/theory/probability/balancing.ts';
import { casesOf } from '../../support/tries.ts';
import { librarySystem, simulate } from '../checks/simulated.ts';

const imports = `
  import Cache from "dsys/service/cache"
  import EventLog from "dsys/streaming/event_log"
  import HashShards from "dsys/sharding/hash_shards"
  import LoadBalancer from "dsys/service/load_balancer"
  import Retry from "dsys/service/retry"
  import Tendermint from "dsys/consensus/tendermint"`;

/** A protocol without a `scales` line, whose front sends a call to the server with this number. */
const routing = (number: string) => `
  protocol Own {
    message Work
    role front {
      var turn = 0
      operation Request(other: Int, key: Int)
      on op: Request { turn += 1  send Work() to server.to_list()[(${number}) mod server.size]  reply }
    }
    role server { on m: Work { } }
  }`;

interface Design {
  readonly protocol?: string;
  readonly run: string;
  readonly calls: readonly string[];
}

function systemOf({ protocol = '', run, calls }: Design, nodes: string, rate: number, seconds = 8000 / rate): System {
  return librarySystem(`${imports} ${protocol}
    system S {
      ${nodes}
      node user
      run ${run}
      workload w on user { ${calls.map((call, i) => `call ${call} to any(a) with (rate: ${i === 0 ? rate : rate / 10}/s)`).join('\n')} }
      scenario Run (duration: ${Math.ceil(seconds)}s) {}
    }`);
}

/** Scales the rate so that the checker expects 60% on the busiest node, and compares every node with a run. */
function compare(design: Design, nodes: string): void {
  const busiest = Math.max(...systemLoad(systemOf(design, nodes, 100)).nodes.map(({ utilisation }) => utilisation));
  const system = systemOf(design, nodes, Math.round(60 / busiest));
  const { busy } = simulate(system, 1);
  for (const { node, utilisation, margin, rate } of systemLoad(system).nodes) {
    const noise = (3 * utilisation) / Math.sqrt(1 + (rate * (system.scenarios[0]?.duration ?? 0)) / 1e9);
    expect(Math.abs(utilisation - (busy[node] as number)), system.nodes[node]?.name).toBeLessThan(0.02 + noise + margin);
  }
}

const keys = fc.oneof(
  fc.tuple(fc.constantFrom(20, 1000, 50_000), fc.constantFrom(0.5, 0.9, 1.2, 2)).map(([n, s]) => `zipf(${n}, ${s.toFixed(1)})`),
  fc.constantFrom(5, 300, 100_000).map((n) => `uniform_key(${n})`),
  fc.constantFrom('unique', 'random(3..9)', 'random(1..5000)', '7'),
);
const own = (number: string) => (key: string) => ({
  protocol: routing(number),
  run: 'Own on front: a, server: b + c',
  calls: [`Request(other: random(1..2), key: ${key})`],
});
const designs: Readonly<Record<string, (key: string, servers: number) => Design>> = {
  'hash shards': (key) => ({ run: 'HashShards on router: a, server: b + c', calls: [`Get(key: ${key})`] }),
  'a remainder of the key': own('op.key'),
  'ranges of keys': own('min(op.key / 100, server.size - 1)'),
  'uneven turns': own('if turn mod 3 == 0 then 0 else turn / 3'),
  'a random choice': own('random(0..server.size - 1)'),
  'random servers': (key) => ({ run: 'Retry(timeout: 1min) on client: a, server: b + c', calls: [`Request(key: ${key})`] }),
  weights: (key, servers) => ({
    run: `LoadBalancer(strategy: Strategy.WeightedRoundRobin, weights: [${Array.from({ length: servers }, (_, i) => `${1 + ((7 * i) % 5)}.0`)}])
      on balancer: a, backend: b + c`,
    calls: [`Request(key: ${key})`],
  }),
};

describe('utilization is that of a run', () => {
  it.each(Object.entries(designs))('with %s', async (_, design) => {
    const size = fc.integer({ min: 1, max: 4 });
    await fc.assert(
      fc.property(keys, size, size, size, fc.constantFrom(2, 5), (key, a, b, c, cpu) =>
        compare(design(key, b + c), `node a[${a}]  node b[${b}] (cpu: 2ms)  node c[${c}] (cpu: ${cpu}ms)`),
      ),
      casesOf(20, 2),
    );
  });

  it('behind a cache', async () => {
    const repeated = fc.constantFrom('zipf(2000, 0.8)', 'zipf(300, 1.2)', 'uniform_key(60)', 'random(10..200)');
    const ttls = fc.constantFrom('200ms', '2s', '1h');
    await fc.assert(
      fc.property(
        repeated,
        fc.constantFrom(5, 40),
        ttls,
        fc.integer({ min: 1, max: 2 }),
        fc.boolean(),
        (key, size, ttl, caches, writes) => {
          const calls = [`Get(key: ${key})`, ...(writes ? [`Put(key: ${key}, value: 1)`] : [])];
          const design = { run: `Cache(capacity: ${size}, ttl: ${ttl}) on cache: a, store: b`, calls };
          const system = systemOf(design, `node a[${caches}]  node b (cpu: 2ms)`, 300, 20);
          const { busy, sample } = simulate(system, 1);
          const count = (event: string) => sample.events.get(sampleKey(0, event))?.count ?? 0;
          const load = systemLoad(system);
          expect(Math.abs((load.calls[0]?.hits ?? -1) - count('Hit') / (count('Hit') + count('Miss')))).toBeLessThan(0.04);
          expect(Math.abs((load.nodes[0]?.utilisation ?? -1) - (busy[caches] as number))).toBeLessThan(0.04);
        },
      ),
      casesOf(40, 4),
    );
  });
});

describe('balancing by load', () => {
  it.each([
    ['LeastConnections', 600],
    // Both draws are the slow server for a quarter of the calls.
    ['TwoChoices', 400],
  ])('%s keeps up with at most %d calls a second', (strategy, most) => {
    for (const factor of [0.85, 1.15]) {
      const design = {
        run: `LoadBalancer(strategy: Strategy.${strategy}, checks: false) on balancer: a, backend: b + c`,
        calls: ['Request(key: 1)'],
      };
      const system = systemOf(design, 'node a  node b (cpu: 2ms)  node c (cpu: 10ms)', most * factor, 10);
      const slowest = simulate(system, 1).sample.operations.get(sampleKey(0, 'Request'))?.latencies.at(-1) ?? 0;
      expect(Math.max(...systemLoad(system).nodes.map(({ utilisation }) => utilisation))).toBeCloseTo(factor);
      expect(slowest > 0.7e9).toBe(factor > 1);
    }
  });

  it('leaves the busiest server with the load of the worst set of servers', async () => {
    await fc.assert(
      fc.property(fc.array(fc.integer({ min: 1, max: 50 }), { minLength: 1, maxLength: 7 }), fc.nat(3), (speeds, choices) => {
        const sets = Array.from({ length: 2 ** speeds.length - 1 }, (_, bits) => speeds.filter((_, i) => ((bits + 1) >> i) & 1));
        const loads = sets.map((set) => (set.length / speeds.length) ** (choices || 1e6) / set.reduce((sum, speed) => sum + speed));
        const shares = balancedShares(speeds, choices);
        expect(shares.reduce((sum, share) => sum + share)).toBeCloseTo(1, 9);
        expect(Math.max(...shares.map((share, i) => share / (speeds[i] as number)))).toBeCloseTo(Math.max(...loads), 9);
      }),
      casesOf(500),
    );
  });
});

describe('a ceiling is the throughput of an overloaded run', () => {
  it.each([
    ['Tendermint(pause: 200ms, capacity: 4) on a', 'Submit(command: unique)', 'node a[4]', 30],
    ['EventLog(batch: 3) on log: a, consumer: b', 'Append(event: 1)', 'node a  node b[2] (cpu: 20ms)', 200],
  ])('%s', (run, call, nodes, rate) => {
    const system = systemOf({ run, calls: [call] }, nodes, rate, 10);
    const { operations, events } = simulate(system, 1).sample;
    const done = operations.get(sampleKey(0, 'Submit'))?.succeeded ?? (events.get(sampleKey(0, 'Consumed'))?.count ?? 0) / 2;
    const [ceiling] = systemLoad(system).ceilings;
    expect(ceiling?.verdict).toBe('above');
    expect(Math.abs(done / 10 / (ceiling?.limit ?? 0) - 1)).toBeLessThan(0.05);
  });
});

describe.each([3, 4, 5, 6, 8, 10, 12, 16, 24, 32])('%d hash shards', (shards) => {
  const loadOf = (key: string, rate: number) =>
    systemLoad(
      systemOf({ run: 'HashShards on router: a, server: b', calls: [`Get(key: ${key})`] }, `node a  node b[${shards}] (cpu: 10ms)`, rate),
    );

  it('share uniform keys evenly', () => {
    const load = loadOf('uniform_key(100000)', 60 * shards);
    for (const { utilisation } of load.nodes) expect(utilisation).toBeCloseTo(0.6);
    expect(closeIn(load)).toEqual([]);
  });

  it("can't spread a hot key", () => {
    expect(overloadedIn(loadOf('zipf(1000, 2.0)', 200))[0]?.utilisation).toBeGreaterThan(1.216);
  });
});
