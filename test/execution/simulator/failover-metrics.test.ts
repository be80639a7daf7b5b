import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { compileDeployment } from '../../../src/compiler/compile.ts';
import { runOnce } from '../../../src/execution/simulator/run-once.ts';
import { longestOutage } from '../../../src/execution/simulator/verdicts/downtime.ts';
import { expand } from '../../../src/language/model/expand/expand.ts';
import { RunningCode } from '../../../src/stored/running-code.ts';
import { workspace } from '../../support/library.ts';
import { runScenario } from '../../support/run-scenarios.ts';
import { isSoak, someOf } from '../../support/tries.ts';

function checked(text: string) {
  workspace.setText('file:///failover.dsys', text);
  return workspace.check('file:///failover.dsys');
}

function setUp(text: string) {
  const { findings, systems } = checked(text);
  expect(findings.filter(({ severity }) => severity === 'error').map(({ message }) => message)).toEqual([]);
  const { system, findings: more } = expand(systems[0]!);
  if (!system) throw new Error(more.map(({ message }) => message).join());
  return { system, programs: system.deployments.map(({ index }) => compileDeployment(system, index)), scenario: system.scenarios[0]! };
}

function verdictOf(text: string, seeds = 1) {
  return runScenario({ ...setUp(text), variant: null, firstSeed: 1, seeds, trace: false }).verdicts[0]!;
}

function expectToHold(text: string, seeds = 1) {
  const { passed, notChecked, detail } = verdictOf(text, seeds);
  expect({ passed, notChecked }, detail).toEqual({ passed: true, notChecked: undefined });
}

describe('the longest outage', () => {
  const never = Number.POSITIVE_INFINITY;
  // Each call is [invoked, answered, given up], and the run ends at 100.
  it.each([
    ['is the latency if calls are rare', '0 1, 40 42, 80 81', never, 2, false],
    ['starts with the first call that fails', '0 1, 10 -1 11, 20 -1 21, 30 32', 5, 22, false],
    ['starts with the last answer if a call was waiting', '0 1, 2 6, 3 50', 5, 44, false],
    ['leaves out the cold start', '0 20, 21 22', never, 1, false],
    ['counts a cold start from the first fault', '0 20, 21 22', 5, 15, false],
    ['counts everything if nothing is answered', '10 -1', never, 90, true],
    ['forgets a lost call once a later one is answered', '0 1, 2 -1, 3 4, 60 61', 1, 2, false],
    ['lasts to the end of the run', '0 1, 70 -1 71, 99 -1', 5, 30, true],
    ['ends when the last client gives up', '0 1, 70 -1 75', 5, 5, true],
    ['is unfinished even if an earlier one was longer', '0 1, 2 52, 90 -1', 1, 50, true],
    ['takes a last call to be in flight if single calls keep timing out', '0 1, 2 52, 60 -1 70, 61 62, 95 -1', 1, 50, false],
    ['is not reopened by one more such call', '0 1, 2 52, 60 -1 70, 61 62, 85 -1 95', 1, 50, false],
    ['is unfinished once two of them time out in a row', '0 1, 2 52, 60 -1 70, 61 62, 85 -1 95, 86 -1 96', 1, 50, true],
    ['takes a last young call to be in flight', '0 1, 50 53, 99 -1', never, 3, false],
  ])('%s', (_, text, firstFault, longest, isUnfinished) => {
    const calls = text.split(', ').map((call) => {
      const [invokedAt = 0, answeredAt = 0, gaveUpAt = -1] = call.split(' ').map(Number);
      return { invokedAt, answeredAt, gaveUpAt };
    });
    expect(longestOutage(calls, 100, firstFault, 2)).toEqual({ longest, endedAt: expect.any(Number), isUnfinished });
  });
});

const stores = 'stores Write.v for m in members with (value: m.value, version: m.offset, primary: m.leads)';

/** An asynchronous pair. Writes 1 to 3 reach the backup, 4 and 5 don't, and the backup takes over at 6.5 s. */
function pair(expectation: string, { line = stores, last = 8, more = '' } = {}): string {
  const write = (at: number, to: number, v = at) => `at ${at}s call Write(v: ${v}) from c to r[${to}] with (timeout: 500ms, retries: 0)`;
  return `protocol Pair {
    durable value = 0  durable offset = 0  durable leads = self == members.first
    message Copy(offset: Int, value: Int)  timer takeover  operation Write(v: Int)
    on start { if not leads { set takeover after 6500ms } }
    on timeout takeover { leads = true }
    on op: Write { if leads { value = op.v  offset += 1  broadcast Copy(offset, value)  reply } }
    on m: Copy { if not leads { value = m.value  offset = m.offset } }
    ${line}
  }
  system S {
    node r[2]  node c  link r[0] -- r[1] with (latency: 1ms)  link c -- r with (latency: 1ms)  run Pair on r
    scenario T (duration: 10s) {
      ${[1, 2, 3, 4, 5].map((at) => write(at, 0)).join('\n')}
      at 3500ms partition(r[0] | c, r[1], for: 2s)
      ${write(6, 1)}  ${write(7, 1)}  ${write(8, 1, last)}  ${more}
      expect ${expectation}
    }
  }`;
}

describe('downtime', () => {
  it('runs from the unanswered call at 6 s to the answer at 7.002 s', () => {
    expect(verdictOf(pair('downtime(Write) <= 1s'))).toMatchObject({ passed: false, measured: [{ value: 1.002e9 }] });
  });

  it('fails if an unfinished outage is too long already, and is not checked otherwise', () => {
    const more = 'at 5900ms crash(r[1])';
    const detail = expect.stringContaining('at least 2.5s: an outage is unfinished');
    expect(verdictOf(pair('downtime(Write) <= 2s', { more }))).toMatchObject({ passed: false, notChecked: undefined, detail });
    expect(verdictOf(pair('downtime(Write) <= 1min', { more })).notChecked).toEqual(detail);
  });
});

describe('lost_writes', () => {
  it.each(['', 'at 5900ms crash(r[0])'])('counts writes that later ones have hidden %s', (more) => {
    expect(verdictOf(pair('lost_writes(Write) == 0', { more }))).toMatchObject({ passed: false, measured: [{ value: 2 }] });
  });

  it.each([
    [{ line: '' }, 'no `stores` line for `Write`'],
    [{ last: 2 }, '`v: unique`'],
    [{ last: 0 }, '`v: unique`'],
    [{ more: 'at 9s crash(r)' }, 'no primary is up'],
    [{ more: 'at 9s crash(r[1])' }, 'the primaries have different data'],
    [{ line: stores.replace('m.offset', '1 / (m.offset - 2)') }, 'its `stores` line failed'],
    [{ line: stores.replace('m.value', 'min(m.value, 1)') }, "don't show which writes"],
  ])('is not checked with %j', (options, reason) => {
    expect(verdictOf(pair('lost_writes(Write) == 0', options))).toMatchObject({
      notChecked: expect.stringContaining(reason),
      measured: [{ value: null }],
    });
  });

  it("doesn't hide a failure of the rest of the condition", () => {
    expect(verdictOf(pair('lost_writes(Write) == 0 and success(Write) == 100%', { line: '' })).passed).toBe(false);
  });

  it('changes neither the run nor, unless it is asked for, the meaning of stored results', () => {
    const digestOf = (expectation: string) => {
      const { system, programs, scenario } = setUp(pair(expectation));
      return runOnce(system, programs, scenario, 1).digest;
    };
    expect(digestOf('lost_writes(Write) == 0')).toBe(digestOf('messages > 0'));
    const meanings = (expectation: string) =>
      new Set([stores, ''].map((line) => new RunningCode(checked(pair(expectation, { line })).systems[0]!).meaning)).size;
    expect([meanings('messages > 0'), meanings('lost_writes(Write) == 0')]).toEqual([1, 2]);
  });

  it.each([
    [stores.replace('Write', 'Wrote'), 'there is no operation `Wrote`'],
    [stores.replace('.v ', '.w '), '`Write` has no parameter `w`'],
    [stores.replace('version: m.offset, ', ''), "these attributes don't say where the writes are stored"],
    [stores.replace('version', 'verison'), '`stores` has no `verison`'],
    [`${stores} ${stores}`, '`Write` can have only one `stores`'],
  ])('rejects %s', (line, message) => {
    expect(checked(pair('messages > 0', { line })).findings.map((finding) => finding.message)).toContain(message);
  });
});

describe('lost_writes in the library', () => {
  const library = [
    ['RedisSentinel', 'replication/redis_sentinel', '(down_after: 3s) on redis: r, sentinel: e', 'Write(v: unique)'],
    ['MongoReplicaSet', 'replication/mongo_replica_set', '(election_timeout: 3s) on data: r, arbiter: {}', 'Write(v: unique)'],
    ['Patroni', 'replication/patroni', ' as db on postgres: r, etcd: e', 'Write(v: unique)'],
    ['PrimaryBackup', 'replication/primary_backup', ' on r', 'Write(v: unique)'],
    ['ElasticsearchShard', 'replication/elasticsearch', ' on data: r, master: e', 'Write(v: unique)'],
    ['InSyncReplicas', 'replication/in_sync_replicas', ' on broker: r, controller: e', 'Produce(value: unique)'],
    ['Raft', 'consensus/raft', ' on r', 'Submit(command: unique)'],
    ['MultiPaxos', 'consensus/multi_paxos', ' on r', 'Submit(command: unique)'],
    ['EtcdRaft', 'consensus/raft_etcd', '(keep: 12) on r', 'Put(key: "k", value: unique)'],
    ['Zab', 'consensus/zab', ' on r', 'Write(key: 1, value: unique)'],
  ] as const;
  const text = ([name, path, run, call]: readonly string[], lines: string) => `import ${name} from "dsys/${path}"
    ${name === 'Patroni' ? 'import EtcdRaft from "dsys/consensus/raft_etcd"' : ''}
    system S {
      node r[3]  node e[3]  node c
      ${name === 'Patroni' ? 'run EtcdRaft on e' : ''}
      run ${name}${run}
      ${lines.replaceAll('CALL', call!).replaceAll('OPERATION', call!.split('(')[0]!)}
    }`;
  const seeds = isSoak ? 10 : 1;

  it.each(someOf(library, 3))('%s loses nothing when members fail in turn', (...protocol) => {
    const lines = `workload W on c { call CALL to any(r) with (rate: 2/s, timeout: 1s, retries: 2) }
      scenario T (duration: 70s) { at 8s crash(r[2])  at 22s recover(r[2])  at 30s crash(r[0])  expect lost_writes(OPERATION) == 0 }`;
    expectToHold(text(protocol, lines), seeds);
  });

  const writes = (times: readonly number[], target = 'r[0]') =>
    times.map((at) => `at ${at}s call CALL from c to ${target} with (timeout: 1s, retries: 0)`).join('\n');

  it('ElasticsearchShard promotes no empty copy after all disks were lost', () => {
    const lines = `scenario T (duration: 70s) {
      ${writes([15, 16, 17])}  at 20s crash(r | e, for: 1s, loses: all)  ${writes([65, 66])}
      expect success(OPERATION) == 60%
    }`;
    expectToHold(text(library[4], lines));
  });

  // Patroni and Elasticsearch don't start again without any data.
  it.each(library.filter(([name]) => (isSoak ? !/Patroni|Elasticsearch/.test(name) : /Raft|Redis/.test(name))))(
    '%s loses the writes from before all disks were lost',
    (...protocol) => {
      const lines = `scenario T (duration: 70s) {
      ${writes([15, 16, 17])}  at 20s crash(r | e, for: 1s, loses: all)  ${writes([65, 66])}
      expect lost_writes(OPERATION) == 3 and success(OPERATION) == 100%
    }`;
      expectToHold(text(protocol, lines));
    },
  );

  it.each([
    [0, library[0][2]],
    [1, '(w: 1, election_timeout: 10s) on data: r, arbiter: {}'],
    [2, library[2][2]],
    [3, '(copies: 1) on r'],
    [5, '(acks_all: false) on broker: r, controller: e'],
  ])('protocol %i with %s loses what the primary answers while it is cut off', (at, run) => {
    const [name, path, , call] = library[at]!;
    const lines = `scenario T (duration: 100s) {
      ${writes([15, 16])}  at 20s partition(r[0] | c, r[1] | r[2] | e, for: 50s)  ${writes([21, 22, 23])}  ${writes([95, 96], 'r[1]')}
      expect lost_writes(OPERATION) == 3 and success(OPERATION) == 100%
    }`;
    expectToHold(text([name, path, run, call], lines));
  });
});

describe('lost_writes under random faults', () => {
  // The twin's value is a bit set of all writes that led to it, so its final state shows the losses without any history.
  const add = (value: string) => `(if (${value} / floor(2 ^ write.or(0))) mod 2 == 1 then ${value} else ${value} + floor(2 ^ write.or(0)))`;
  const bits = (value: string) => `values: (1..45).filter(i => (${value} / floor(2 ^ i)) mod 2 == 1)`;

  it.each([
    ['primary_backup', 'PrimaryBackup(copies: 1) on r', 'value = write', `value = ${add('value')}`],
    [
      'redis_sentinel',
      'RedisSentinel(down_after: 2s, failover_timeout: 3s) on redis: r, sentinel: r',
      'offset + 1, write)',
      `offset + 1, ${add('data.value')})`,
    ],
    [
      'mongo_replica_set',
      'MongoReplicaSet(w: 1, election_timeout: 3s) on data: r, arbiter: {}',
      'value = write.or(value)',
      `value = if write == none then value else ${add('value')}`,
    ],
  ])('agrees with a twin of %s that keeps all writes', (file, run, write, keep) => {
    const source = readFileSync(new URL(`../../../library/replication/${file}.dsys`, import.meta.url), 'utf8');
    const twin = source.replace(write, keep).replace(/value: (\w[\w.]*), version: [\w.]+/, (_, value) => bits(value));
    const [tracked, kept] = [source, twin].map((protocol) => {
      const { system, programs, scenario } = setUp(`${protocol}
        system S {
          node r[3]  node c[2]  run ${run}
          workload W on c { call Write(v: unique) to any(r) with (rate: 0.7/s, timeout: 700ms, retries: 3, limit: 22) }
          scenario T (duration: 70s) {
            at 4s partition(r[0] | c[0], r[1] | r[2] | c[1], for: 7s)
            at 14s crash(any(r), for: 1s)
            at 17s partition(r[1] | c[1], r[0] | r[2] | c[0], for: 6s)
            at 25s crash(any(r), for: 5s)
            expect lost_writes(Write) == 0
          }
        }`);
      return Array.from({ length: 60 }, (_, at) => runOnce(system, programs, scenario, at + 1).expectations[0]!.measured);
    });
    const known = tracked!.flatMap((lost, at) => (lost === null ? [] : [[lost, kept![at]]]));
    expect(known.filter(([lost, truth]) => lost !== truth)).toEqual([]);
    expect(known.length).toBeGreaterThanOrEqual(0.8 * tracked!.length);
    expect(known.some(([lost]) => lost! > 0)).toBe(true);
  });
});
