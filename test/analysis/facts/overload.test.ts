import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { systemLoad } from '../../../src/analysis/facts/load.ts';
import { overloadsUnder } from '../../../src/analysis/facts/overload.ts';
import type { System } from '../../../src/language/model/system.ts';
import { casesOf } from '../../support/tries.ts';
import { librarySystem, simulate } from '../checks/simulated.ts';

const overloadsOf = (system: System) => overloadsUnder({ system, options: {} }, system.faultModels[0] ?? null);

const web = (proxies: number, servers: number, options: string, actions = '') =>
  librarySystem(`
    import HAProxy from "dsys/products"
    system Web {
      zone a, b
      node lb[${proxies}] in spread(a, b)
      node web[${servers}] in spread(a, b) (cpu: 20ms)
      node user
      faults ZoneLoss { outage 1 of [a, b] }
      run HAProxy(check: true) on proxy: lb, server: web
      workload traffic on user { call Request(key: unique) to any(lb) with (${options}) }
      scenario Run (duration: 60s) { ${actions} }
    }`);

const cache = (key: string, ttl: string, rate: number) =>
  librarySystem(`
    import Cache from "dsys/service/cache"
    system Chat {
      node db (cpu: 100ms)
      node memcached[2]
      node web
      run Cache(ttl: ${ttl}, patience: 5s) on cache: memcached, store: db
      workload boots on web { call Get(key: ${key}) to any(memcached) with (rate: ${rate}/s) }
      scenario Run (duration: 60s) {}
    }`);

describe('the load behind round-robin balancers', () => {
  it('is that of a run, before and after an outage', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 2, max: 9 }), fc.integer({ min: 2, max: 12 }), fc.boolean(), (proxies, servers, fails) => {
        // Calls start after the health checks have noticed the outage. Earlier ones could begin a retry storm, which DS3604 reports.
        const options = `rate: ${8 * servers}/s, timeout: 500ms, retries: 12, start: 8s`;
        const system = web(proxies, servers, options, fails ? 'at 0s outage(a)' : '');
        const { busy } = simulate(system, 1);
        for (const { node, utilisation } of systemLoad(system, { down: fails ? (system.zones[0]?.nodes ?? []) : [] }).nodes) {
          expect(Math.abs(utilisation - (busy[node] as number))).toBeLessThan(0.08);
        }
      }),
      casesOf(12),
    );
  });

  it('is even if there are more servers than probes', () => {
    const loads = systemLoad(web(4, 100, 'rate: 2000/s')).nodes.map(({ utilisation }) => utilisation);
    expect(Math.max(...loads)).toBeCloseTo(0.44, 1);
  });

  it("doesn't vanish with a balancer", () => {
    expect(overloadsOf(web(2, 4, 'rate: 150/s'))).toMatchObject([
      { kind: 'overloaded', nodes: [3, 5], utilisation: expect.closeTo(1.5, 1), faults: { outages: [0] } },
    ]);
    expect(overloadsOf(web(2, 8, 'rate: 150/s'))).toEqual([]);
  });
});

describe('the load behind a cache', () => {
  it.each(['10s', '7min', '1h', '1d'])('is that of a run if every call misses, with a lifetime of %s', (ttl) => {
    const system = cache('unique', ttl, 4);
    expect(Math.abs((systemLoad(system).nodes[0]?.utilisation ?? 0) - (simulate(system, 1).busy[0] as number))).toBeLessThan(0.08);
    expect(overloadsOf(cache('unique', ttl, 40))).toMatchObject([{ kind: 'overloaded', utilisation: expect.closeTo(4), faults: null }]);
  });

  it('is no overload if hits may prevent it', () => {
    const system = cache('1', '1h', 40);
    expect(simulate(system, 1).busy[0]).toBeLessThan(0.05);
    expect(overloadsOf(system)).toEqual([{ kind: 'unknown', deployment: 0, reason: 'hit-rate' }]);
  });
});

describe('an overload is unknown', () => {
  const copying = (handler: string) =>
    librarySystem(`
      protocol Copy { message Note  operation Ask  on op: Ask { broadcast Note()  reply }  on m: Note { ${handler} } }
      system S {
        node fast (cpu: 1ms)
        node slow (cpu: 100ms)
        node user
        run Copy on fast + slow
        workload w on user { call Ask() to fast with (rate: 50/s) }
      }`);

  it('if no call waits for the overloaded node', () => {
    expect(overloadsOf(copying(''))).toEqual([{ kind: 'unknown', deployment: 0, reason: 'spare' }]);
  });

  it('if the reference run fails', () => {
    expect(overloadsOf(copying('if [1][n] > 0 { broadcast Note() }'))).toEqual([{ kind: 'unknown', deployment: 0, reason: 'cost' }]);
  });
});

describe('an estimate near its limit', () => {
  const verdictOf = (run: string, call: string, rate: number) =>
    overloadsOf(
      librarySystem(`
        import HashShards from "dsys/sharding/hash_shards"
        import Tendermint from "dsys/consensus/tendermint"
        system S {
          node a
          node b[4] (cpu: ${run.startsWith('Hash') ? '10ms' : '1us'})
          node user
          run ${run}
          workload w on user { call ${call} with (rate: ${rate}/s) }
        }`),
    ).map((overload) => (overload.kind === 'unknown' ? overload.reason : overload.kind));

  it('decides nothing for a long tail of keys', () => {
    const verdicts = [350, 380, 420, 460].map((rate) => verdictOf('HashShards on router: a, server: b', 'Get(key: unique) to a', rate));
    expect(verdicts).toEqual([[], ['close'], ['close'], ['overloaded']]);
  });

  it('decides nothing just below a ceiling', () => {
    const verdicts = [8, 9.5, 10].map((rate) => verdictOf('Tendermint(capacity: 10) on b', 'Submit(command: unique) to any(b)', rate));
    expect(verdicts).toEqual([[], ['close'], ['overloaded']]);
  });
});
