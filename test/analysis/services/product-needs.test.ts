import { describe, expect, test } from 'vitest';
import { whatIf } from '../../../src/analysis/needs/what-if.ts';
import type { System } from '../../../src/language/model/system.ts';
import { systemOverview } from '../../../src/pipeline/overview.ts';
import { summaryOf } from '../../../src/pipeline/summary.ts';
import { checkedFile } from '../../support/library.ts';
import { told } from '../../support/told.ts';

function check(products: string, body: string) {
  const report = checkedFile('services.dsys', `import ${products} from "dsys/products"\nsystem H {\nzone a, b, c\n${body}\n}`);
  const summary = summaryOf(report, { scenarios: 'run' }).map(({ text }) => text);
  return {
    errors: report.findings.filter(({ severity }) => severity === 'error'),
    summary: summary.join('\n'),
    verdict: report.systems[0]?.services.find(({ name }) => name === 'S'),
    system: report.systems[0]?.system as System,
    /** The verdict that the overview shows beside the claim about `S`. */
    mark: () => {
      const { headline, others } = systemOverview(report, report.systems[0]!);
      return [headline, ...others].find(({ text }) => text.startsWith('S stays up'))?.verdict;
    },
  };
}

const zoneLoss = 'faults Z { outage 1 of [a, b, c] with (recovers: true) }';

describe('Postgres without etcd', () => {
  const postgres = (settings: string, faults: string, goal = '') =>
    check(
      'Etcd, Postgres',
      `node pg[2] in [a, b] (mtbf: 90d, mttr: 10s)  node etcd[3] in c (mtbf: 90d, mttr: 1h)  ${faults}
       run Etcd on etcd  accept stops of Etcd because "known"
       run Postgres(synchronous_mode: true${settings}) as db on postgres: pg, etcd: etcd  service S { needs db ${goal} }`,
    );
  const failsafe = ', failsafe_mode: true';
  const withoutEtcd = (more: string) => `faults F { crash 3 of etcd with (recovers: true)  ${more} }`;

  test('stays up only in failsafe mode, while all servers are up', () => {
    const { errors, verdict, system } = postgres(failsafe, zoneLoss, 'requires downtime <= 1min');
    expect([errors, verdict?.holds]).toEqual([[], true]);
    expect([[2], [0], [0, 2]].map((domains) => whatIf(system, { domains })[0]?.state)).toEqual(['up', 'up', 'down']);
    expect(postgres('', zoneLoss).verdict?.holds).toBe(false);
  });

  test.each([
    ['a server fails too', failsafe, 'crash 1 of pg with (recovers: true)'],
    ['a short partition demotes the primary', failsafe, 'partition with (for: 20s)'],
    ['the watchdog fires first', `${failsafe}, watchdog: true, loop_wait: 20s, retry_timeout: 5s`, ''],
  ])('stops if %s', (_, settings, more) => {
    expect(postgres(settings, withoutEtcd(more)).verdict?.holds).toBe(false);
  });

  test('stays down after the repair of a server, until etcd is back', () => {
    const { verdict } = postgres(failsafe, withoutEtcd('crash 1 of pg with (recovers: true)'), 'requires downtime <= 10min');
    expect(verdict?.downtime?.holds).toBe(false);
  });
});

describe('a stop that one setting causes', () => {
  const stop = (product: string, run: string) =>
    check(product, `node x[3] in [a, b, c]  node y[2] in [a, b]  ${zoneLoss}  run ${product}${run}  service S { needs db }`).errors.find(
      ({ code }) => code === 'DS3901',
    );

  test.each([
    ['HAProxy', ' as db on proxy: y, server: x', '`check` is off', 'Set `check` to true'],
    [
      'Kafka',
      '(replication_factor: 3, min_insync_replicas: 2, offsets_topic_replication_factor: 1) as db on x',
      '`offsets_topic_replication_factor` is 1',
      'Set `offsets_topic_replication_factor` to 3',
    ],
    ['Elasticsearch', '(awareness: true, wait_for_active_shards: 2) as db on x', 'Too few copies', 'Set `number_of_replicas` to 2'],
    ['Longhorn', ' as db on x', 'The pod of a StatefulSet', 'Review the setting `node_down_pod_deletion_policy`'],
  ])('names the rule of %s and the setting', (product, run, cause, help) => {
    const finding = stop(product, run);
    expect(told(finding)).toContain(`\`S\` needs \`db\`. ${cause}`);
    expect(finding?.help).toContain(help);
    expect(finding?.help).not.toContain('enough on its own');
  });
});

test('one of two servers is counted among both, and is enough to cause downtime', () => {
  const { errors } = check(
    'Etcd, Postgres',
    `node pg[2] in [a, b] (mtbf: 90d, mttr: 1h)  node etcd[3] in [a, b, c] (mtbf: 90d, mttr: 1h)  ${zoneLoss}  run Etcd on etcd
     run Postgres(synchronous_mode: true, synchronous_mode_strict: true) as db on postgres: pg, etcd: etcd
     service S { needs db  requires availability >= 99.99% }`,
  );
  expect(errors.flatMap(({ labels = [] }) => labels.map(({ message }) => message))).toContain('1 of the 2 nodes is in `a`');
  expect(told(errors.find(({ code }) => code === 'DS3903'))).toContain('Outages of `pg` cost');
});

test('claims about MySQL mention what can last longer', () => {
  const { summary, verdict } = check(
    'MySQLReplication',
    `node my[3] in [a, b, c]  node orc[3] in [a, b, c]  ${zoneLoss}
     run MySQLReplication(super_read_only: true) as db on mysql: my, orchestrator: orc
     accept stops of db because "known"  service S { needs db  requires downtime <= 10min }`,
  );
  expect(verdict?.claim).toContain('recovers within its goal of 10min (except from the stops that are listed as risks of `db`)');
  expect(summary).toContain('`db` can stop');
  const split = check(
    'MySQLReplication',
    `node my[3] in [a, b, c]  node orc[3] in [a, b, c]  faults F { partition with (for: 43s) }
     run MySQLReplication as db on mysql: my, orchestrator: orc  service S { needs db }`,
  );
  expect(split.summary).toContain('`db` stops for up to 43s if the network splits, or longer if that starts a failover');
});

test.each([
  ['downtime <= 10min', 'downtime', false],
  ['availability >= 99%', 'availability', 'undecided'],
] as const)('the goal `%s` holds apart from a stop without an end only if that is accepted', (goal, kind, otherwise) => {
  const checked = (more: string) =>
    check(
      'MySQLReplication',
      `node my[3] (mtbf: 90d, mttr: 1h)  node orc[3] (mtbf: 90d, mttr: 1h)  faults F { crash 1 of nodes with (recovers: true) }
       run MySQLReplication(super_read_only: true) as db on mysql: my, orchestrator: orc
       accept lost_writes of db because "known"  assume db (failover: 30s) because "measured"
       service S { needs db  requires ${goal} }  ${more}`,
    ).verdict;
  expect(checked('')).toMatchObject({ [kind]: { holds: otherwise } });
  const accepted = checked('accept stops of db because "known"');
  expect(accepted).toMatchObject({ holds: true, [kind]: { holds: true } });
  expect(accepted?.claim).toContain('the stops that are listed as risks of `db`');
});

test('Kafka needs controllers that the system runs separately, and misses nothing without them', () => {
  const kafka = `node broker[3] in [a, b, c]  ${zoneLoss}  service S { needs orders }
    run Kafka(replication_factor: 3, min_insync_replicas: 2, rack_aware: true) as orders on broker`;
  const separate = 'node ctl[3] in [a, a, b]  run KafkaControllers on ctl  accept stops of KafkaControllers because "known"';
  expect(check('Kafka, KafkaControllers', `${kafka}  ${separate}`).errors.map(told)).toEqual([
    expect.stringContaining('`S` stops if zone `a` fails. `S` needs `orders`, which needs `KafkaControllers`'),
    expect.stringContaining('`orders` needs `KafkaControllers`'),
  ]);
  expect(check('Kafka', kafka).summary).not.toContain('the controllers');
});

test('a restart cycle is not offered more nodes, which would leave the cycle', () => {
  const { errors } = check(
    'Consul',
    `node cs[3] in [a, b, c]  node reg[2] in [a, b]  faults F { crash 2 of cs with (recovers: true) }  run Consul as consul on cs
     service Registry { needs atleast(1, reg), consul }  dependencies of cs { starts_after Registry }`,
  );
  expect(errors.filter(({ code }) => code === 'DS3905').map(({ fixes }) => fixes)).toEqual([undefined]);
});

describe('a claim that a service stays up', () => {
  const summary = (services: string) =>
    check(
      'MySQLReplication',
      `node my[3]  node orc[3]  node web[2]  faults F { crash 1 of nodes with (recovers: true) }
       run MySQLReplication(super_read_only: true) as db on mysql: my, orchestrator: orc
       accept stops of db because "known"  accept lost_writes of db because "known"
       assume db (failover: 30s) because "measured"  ${services}`,
    ).summary;
  const exception = '(apart from the stops that are listed as risks of `db`)';

  test('leaves out the risks of the deployments that it needs, directly or not', () => {
    const lines = summary('service S { needs db }  service T { needs S }  service Web { needs atleast(1, web) }').split('\n');
    expect(lines).toEqual(
      expect.arrayContaining([`S stays up under \`F\` ${exception}`, `T stays up under \`F\` ${exception}`, 'Web stays up under `F`']),
    );
  });

  test('leaves them out if many services share one sentence', () => {
    const many = Array.from({ length: 11 }, (_, at) => `service S${at} { needs db }`).join('  ');
    expect(summary(many)).toContain(`stay up under every fault model ${exception}`);
  });
});
