import { describe, expect, test } from 'vitest';
import { Engine } from '../../src/analysis/engine/engine.ts';
import { mentioned } from '../../src/analysis/facts/mentions.ts';
import type { Expression, Risk } from '../../src/language/model/code.ts';
import { clausesOfRisk } from '../../src/language/model/risk-clauses.ts';
import { summaryOf } from '../../src/pipeline/summary.ts';
import { checkedFile, library, libraryFile } from '../support/library.ts';
import { libraryProducts } from '../support/products.ts';

/* A risk does its harm only under the faults that cause it. */

const products = libraryProducts();

describe('every risk of the library names its faults', () => {
  /** Each is 0 or false if nothing fails. */
  const signsOfFaults = [
    ...['crashed', 'omitting', 'byzantine', 'timing', 'faulty', 'lost', 'wiped', 'zones_lost', 'region_lost', 'message_loss'],
    ...['longest_partition', 'longest_pause', 'largest_skew', 'can_lose', 'can_forget', 'can_restart', 'can_disturb'],
  ];
  /** Each is true if nothing fails. */
  const signsOfCalm = ['available', 'keeps_data', 'keeps_disks', 'keeps_writes', 'keeps_last', 'fail_only_with', 'stays_connected'];

  const mentionsAny = (code: Expression, names: string[]) =>
    names.some((name) => mentioned(code, 'given').has(name) || mentioned(code, 'intrinsic').has(name));

  function takesFault(clause: Expression): boolean {
    if (clause.kind === 'unary') return mentionsAny(clause, signsOfCalm);
    if (clause.kind === 'given' || clause.kind === 'intrinsic') return signsOfFaults.includes(clause.name);
    if (clause.kind !== 'binary') return mentioned(clause, 'intrinsic').has('fail_only_with');
    if (clause.operator === 'and') return takesFault(clause.left) || takesFault(clause.right);
    if (clause.operator === 'or') return takesFault(clause.left) && takesFault(clause.right);
    return ['>', '>='].includes(clause.operator) && mentionsAny(clause.left, signsOfFaults);
  }

  /** The outcomes that happen without any fault, by the reason. */
  const faultless = {
    'replicas answer before they have every write': {
      stale_reads: [
        ...['Cache', 'ClickHouseKeeper', 'Consul', 'DynamoDB', 'GaleraReplication', 'LeaderlessStore', 'LwwRegister', 'MultiPrimary'],
        ...['MVRegister', 'ORSet', 'PNCounter', 'Register', 'SessionGuarantees', 'StateSync', 'Zab'],
      ],
      'stale_reads,dirty_reads': ['ElasticsearchShard', 'MongoReplicaSet'],
    },
    'clients act at the same time': {
      lost_updates: ['LeaderlessStore', 'LwwRegister', 'MultiPrimary'],
      dirty_reads: ['Saga'],
      split_brain: ['Tangle'],
    },
    'a healthy server can answer late': { duplicates: ['MeshProxy', 'Retry'] },
    'healthy clocks drift': { lost_writes: ['LeaderlessStore'], stops: ['Qbft'] },
    'a message takes longer to validate than to forget': { lost_writes: ['GossipSub'] },
    'the settings are invalid': { stops: ['Pulsar'] },
  };

  test('unless it happens without any', () => {
    const unnamed = (owner: string, risks: readonly Risk[]) =>
      risks.filter((risk) => !clausesOfRisk(risk).some(takesFault)).map(({ outcomes }) => `${owner} ${outcomes}`);
    const protocols = library.list().flatMap((path) => libraryFile(path).protocols.filter(({ product }) => !product));
    const ownRisks = ({ code, span }: (typeof products)[number]) => code.risks.filter((risk) => risk.span.uri === span.uri);
    const found = [
      ...protocols.flatMap(({ name, risks }) => unnamed(name, risks)),
      ...products.flatMap((product) => unnamed(product.name, ownRisks(product))),
    ];
    const excused = Object.values(faultless)
      .flatMap((byOutcome) => Object.entries(byOutcome))
      .flatMap(([outcomes, owners]) => owners.map((owner) => `${owner} ${outcomes}`));
    expect(found.sort()).toEqual(excused.sort());
  });
});

function checked(run: string, faults: string, more = '') {
  const report = checkedFile(
    'triggers.dsys',
    `import ${/^\w+/.exec(run)} from "dsys/products"
    system S {
      node x[3]  node y[3]  node one  node other
      run ${run}
      faults F { ${faults} }
      service Api { needs db  survives F with (rto: 1h) }
      ${more}
    }`,
  );
  const { system, services } = report.systems[0]!;
  const { recovery } = new Engine(system!).assess(0, system!.faultModels[0]!);
  const said = (kind: string) => summaryOf(report, { scenarios: 'skipped' }).flatMap((each) => (each.kind === kind ? each.text : []));
  return { report, holds: services[0]!.holds, losesWrites: recovery!.missesData, said };
}

const restart = (nodes: string, loses = '') => `crash 1 of ${nodes} with (recovers: true${loses && `, loses: ${loses}`})`;

describe('a product that answers before it has synced', () => {
  const quorums = 'replication_factor: 3, read_consistency: "QUORUM", write_consistency: "QUORUM"';
  const runs: Record<string, string> = {
    Cassandra: `(${quorums}) as db on x`,
    ClickHouseKeeper: '(force_sync: false) as db on x',
    HBase: ' as db on master: one, regionserver: y, hdfs: x',
    HDFS: ' as db on namenode: one, datanode: x',
    NatsJetStream: '(num_replicas: 3) as db on x',
    Pulsar: '(journal_sync_data: false) as db on x',
    Riak: ' as db on x',
    ScyllaDB: `(${quorums}) as db on x`,
    YugabyteDB: ' as db on x',
    ZooKeeper: '(force_sync: false) as db on x',
  };
  const unsynced = products.filter(({ code }) => code.risks.some(({ text }) => text.sentence.includes('power cut')));

  test.each(unsynced)('$name loses writes in a power cut, but not in a restart, and the risk stays listed', ({ name }) => {
    const run = `${name}${runs[name]}`;
    for (const harmless of ['rolling 1 of x', restart('x')]) {
      const { losesWrites, said } = checked(run, harmless);
      expect(losesWrites).toBe(false);
      expect(said('risk').join()).toContain('power cut');
    }
    expect(checked(run, restart('x', 'unsynced')).losesWrites).toBe(true);
    expect(checked(run, 'crash 3 of x').losesWrites).toBe(true);
  });

  test('its `accept` line is still needed', () => {
    const accepted = 'accept lost_writes of db because "It has a battery."';
    const { report, holds, said } = checked(`YugabyteDB${runs.YugabyteDB}`, 'rolling 1 of x', accepted);
    expect(holds).toBe(true);
    expect(report.findings.filter(({ message }) => message.includes('accept'))).toEqual([]);
    expect(said('accepted').join()).toContain('power cut');
  });
});

test('writes that skip the log are lost only if their server is disturbed', () => {
  const run = 'HBase(durability: "SKIP_WAL") as db on master: one, regionserver: y, hdfs: x';
  const losesUnder = (faults: string) => checked(run, faults).losesWrites;
  expect([restart('one'), restart('y'), 'partition with (for: 10min)'].map(losesUnder)).toEqual([false, true, true]);
});

test('a slow failover counts against a goal only if a fault reaches the deployment', () => {
  const run = 'ZooKeeper(tick_time: 1h) as db on x';
  const elsewhere = checked(run, restart('other'));
  expect(elsewhere.holds).toBe(true);
  expect(elsewhere.said('risk').join()).toContain('can stop');
  expect(checked(run, restart('x')).holds).toBe(false);
  expect(checked(run.replace('1h', '30s'), restart('x')).holds).toBe(true);
  expect(checked(run, restart('other'), 'dependencies of x { needs atleast(1, other) }').holds).not.toBe(true);
});

test.each([
  ['', true],
  ['when not keeps_writes(members)', false],
  ['if n > 1 when can_restart(members)', true],
  ['if n > 3 when can_restart(members)', false],
])('a user\'s line with "%s" loses writes in a restart: %s', (clauses, loses) => {
  const { systems } = checkedFile(
    'own-risk.dsys',
    `protocol Store {
      requires liveness available(majority(members))
      risks lost_writes "it forgets" ${clauses}
    }
    system S {
      node x[3]
      run Store on x
      faults F { ${restart('x')} }
      service Api { needs Store  survives F }
    }`,
  );
  const system = systems[0]!.system!;
  expect(new Engine(system).assess(0, system.faultModels[0]!).recovery!.missesData).toBe(loses);
});
