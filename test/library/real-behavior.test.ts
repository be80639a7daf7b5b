import { describe, expect, test } from 'vitest';
import { runOnce } from '../../src/execution/simulator/run-once.ts';
import { specificationsFor } from '../../src/execution/simulator/verdicts/specifications.ts';
import { drillsIn } from '../servers/plan.ts';
import { seedsOf, tries } from '../support/tries.ts';

/* What real servers were seen to do, and their protocols do if the product asks for it. */

const imports = `
  import Etcd, MongoDB, Redis from "dsys/products"
  import EtcdRaft, KeyValueStore from "dsys/consensus/raft_etcd"
  import MongoReplicaSet from "dsys/replication/mongo_replica_set"
  import RedisSentinel from "dsys/replication/redis_sentinel"
  import SharedInt from "dsys/replication/register"`;

/** The expectations and properties of a system's scenarios that fail in some seed. */
function failuresOf(body: string, seeds = 10): string[] {
  const drills = drillsIn(`${imports}\nsystem Test {\n${body}\n}`);
  expect(drills).not.toEqual([]);
  return drills.flatMap(({ system, programs, scenario }) =>
    seedsOf(seeds, 1).flatMap((seed) => {
      const { expectations, violations, error } = runOnce(system, programs, scenario, seed, {
        trace: false,
        specifications: specificationsFor(system, scenario),
      });
      const failed = expectations.flatMap(({ held, detail }, at) => (held ? [] : `${scenario.expectations[at]?.text}: ${detail}`));
      return [...failed, ...violations.map(({ property }) => property), ...(error ? [error.message] : [])].map(
        (text) => `seed ${seed}: ${text}`,
      );
    }),
  );
}

describe('etcd', () => {
  const leaderFails = (run: string, rate: number, expectations: string) => `
    zone a, b, c
    node etcd[3] in [a, b, c]
    node client in b
    run ${run} on etcd
    workload writes on client {
      call Put(key: "k", value: unique) to etcd[1] with (rate: ${rate}/s, arrival: constant, timeout: 10s, start: 5s, limit: ${5 * rate})
    }
    scenario LeaderFails (duration: 20s) {
      at 4s call MoveLeader(node: etcd[0]) from client to etcd[0]
      at 6s outage(a)
      ${expectations}
    }`;

  test('never answers the writes that were forwarded to a failed leader, and loses no answered one', () => {
    expect(failuresOf(leaderFails('Etcd', 10, 'expect success(Put) in 50%..85%  expect lost_writes(Put) == 0'))).toEqual([]);
    expect(failuresOf(leaderFails('EtcdRaft', 10, 'expect success(Put) == 100%'))).toEqual([]);
  });

  test('answers later writes although more than a thousand were lost', () => {
    expect(failuresOf(leaderFails('Etcd', 1200, 'expect downtime(Put) <= 4s  expect success(Put) >= 50%'), 2)).toEqual([]);
  });

  test('stays linearizable and keeps answering if forwarded writes are lost at random', () => {
    const lossy = `
      node etcd[3]
      node client
      run Etcd(pre_vote: false) on etcd
      workload calls on client {
        call Put(key: "k", value: unique) to any(etcd) with (rate: 2/s, timeout: 1s, start: 4s)
        call Get(key: "k") to any(etcd) with (rate: 2/s, timeout: 1s, start: 4s)
      }
      scenario Lossy (duration: 25s) {
        at 5s loss(etcd, etcd, 20%, for: 8s)
        expect linearizable(KeyValueStore)
        expect lost_writes(Put) == 0
      }`;
    expect(failuresOf(lossy)).toEqual([]);
  });

  const partialCut = (preVote: boolean, duration: string, expectation: string) => `
    node etcd[3]
    node client
    run Etcd(pre_vote: ${preVote}) on etcd
    workload writes on client { call Put(key: "k", value: unique) to etcd[0] with (rate: 5/s, arrival: constant, timeout: 1s, start: 5s) }
    scenario Cut (duration: ${duration}) {
      at 4s call MoveLeader(node: etcd[0]) from client to etcd[0]
      at 6s cut(etcd[0], etcd[1], for: 5s)
      expect ${expectation}
    }`;

  test('without pre-vote, keeps its leader during a partial cut, and stalls when the cut heals', () => {
    expect(failuresOf(partialCut(false, '11s', 'downtime(Put) <= 100ms'))).toEqual([]);
    expect(failuresOf(partialCut(false, '22s', 'downtime(Put) >= 300ms'))).toEqual([]);
    expect(failuresOf(partialCut(true, '14s', 'downtime(Put) <= 100ms'))).toEqual([]);
  });
});

describe('Redis', () => {
  const cutOff = (run: string, expectation: string) => `
    zone a, b, c
    node redis[3] in [a, b, c]
    node sentinel[3] in [a, b, c]
    node client in a
    run ${run} on redis: redis, sentinel: sentinel
    workload writes on client { call Write(v: unique) to redis[0] with (rate: 10/s, arrival: constant, timeout: 1s, start: 4s) }
    scenario Cut (duration: 35s) {
      at 5.1s partition(a)
      expect ${expectation}
    }`;

  test('accepts writes for a second longer than min-replicas-max-lag', () => {
    // The two Sentinels split their votes in 1% of runs, so there must be time for further attempts.
    const settings = '(down_after: 5s, failover_timeout: 2s, min_replicas_to_write: 1, min_replicas_max_lag: 2s)';
    expect(failuresOf(cutOff(`RedisSentinel${settings}`, 'lost_writes(Write) in 28..30'))).toEqual([]);
    expect(failuresOf(cutOff(`Redis${settings}`, 'lost_writes(Write) in 19..31'))).toEqual([]);
  });

  test('calls a primary down no earlier than down-after-milliseconds after it fell silent', () => {
    expect(failuresOf(cutOff('Redis(down_after: 5s)', 'max(time_to(Down)) in 10s..11.3s'))).toEqual([]);
  });
});

describe('MongoDB', () => {
  const failing = (run: string, fault: string, expectations: string, target = 'mongo[2]') => `
    zone a, b, c
    node mongo[3] in [a, b, c]
    node client in c
    run ${run} on data: mongo, arbiter: {}
    workload writes on client { call Write(v: unique) to ${target} with (rate: 2/s, arrival: constant, timeout: 1s, start: 3s) }
    scenario Fails (duration: 55s) {
      at 5s ${fault}
      expect lost_writes(Write) == 0
      ${expectations}
    }`;

  test.each(['outage(a)', 'pause(mongo[0], for: 1min)'])(
    'takes longer to replace a silent primary, and is slow until 35 s: %s',
    (fault) => {
      expect(failuresOf(failing('MongoDB', fault, 'expect downtime(Write) >= 16s  expect success(Write) <= 60%'))).toEqual([]);
      // One run in forty has a split vote.
      expect(failuresOf(failing('MongoDB', fault, 'expect downtime(Write) <= 24s')).length).toBeLessThanOrEqual(tries(10, 1) / 5);
      expect(failuresOf(failing('MongoReplicaSet', fault, 'expect downtime(Write) <= 13s'))).toEqual([]);
    },
  );

  test('waits for the silent primary even if the election ends after its sync source has timed out', () => {
    const late = 'outage(a)  at 5s cut(mongo[1], mongo[2], for: 18s)';
    expect(failuresOf(failing('MongoDB', late, 'expect downtime(Write) >= 28s'))).toEqual([]);
  });

  test('replaces a killed primary after the election timeout, and one that steps down at once', () => {
    expect(failuresOf(failing('MongoDB', 'crash(mongo[0])', 'expect downtime(Write) in 9s..13s'))).toEqual([]);
    expect(failuresOf(failing('MongoDB', 'call StepDown() from client to mongo[0]', 'expect downtime(Write) <= 1s'))).toEqual([]);
  });

  test('lets a secondary copy from another one, if chaining is allowed', () => {
    const cut = 'cut(mongo[0], mongo[1])';
    expect(failuresOf(failing('MongoDB(w: 3)', cut, 'expect downtime(Write) in 16s..20s  expect count(Elected) == 1', 'mongo[0]'))).toEqual(
      [],
    );
    expect(failuresOf(failing('MongoDB(w: 3, chaining_allowed: false)', cut, 'expect downtime(Write) >= 48s', 'mongo[0]'))).toEqual([]);
  });

  test('can be explored with outages as before, unless it has to tell a killed primary from a silent one', () => {
    const explored = (run: string) => () =>
      drillsIn(
        `${imports}
        system Test {
          zone a, b, c
          node mongo[3] in [a, b, c]
          timing synchronous(delay: 5ms)
          faults Zone { outage 1 of [a, b, c] }
          run ${run} on data: mongo, arbiter: {}
          explore All under Zone (duration: 10ms) {}
        }`,
      );
    expect(explored('MongoReplicaSet')).not.toThrow();
    expect(explored('MongoDB')).toThrow("`MongoDB` reads `refusing`, which can't be explored together with `outage` yet");
  });

  test('keeps majority writes linearizable under random faults', () => {
    const chaos = `
      node mongo[5]
      node client[2]
      faults Any { crash 2 of mongo with (recovers: true)  partition with (for: 30s)  pause 1 of mongo with (for: 25s) }
      run MongoDB on mongo
      workload calls on client {
        call Write(v: unique) to any(mongo) with (rate: 0.3/s, timeout: 3s)
        call Read() to any(mongo) with (rate: 0.3/s, timeout: 3s)
      }
      scenario Chaos under Any (duration: 200s) {
        at 3s chaos(rate: 0.1/s, until: 120s)
        expect linearizable(SharedInt)
        expect lost_writes(Write) == 0
      }`;
    expect(failuresOf(chaos, 30)).toEqual([]);
  });
});
