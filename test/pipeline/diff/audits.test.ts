import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { inOrder } from '../../../src/pipeline/diff/change.ts';
import { auditChanges } from '../../../src/tools/audit/diff/audits.ts';
import { apart, budget, cluster, library, set, together } from '../../tools/audit/manifests.ts';

const filesOf = (side: string, texts: string[]) =>
  texts.map((text, at) => ({ uri: `file:///${side}/${at}.yaml`, path: `${at}.yaml`, text }));
const linesOf = (old: string[], now: string[]): string =>
  inOrder(auditChanges({ old: filesOf('old', old), now: filesOf('now', now) }, library).changes)
    .map(({ effect, text }) => `${effect}: ${text}`)
    .join('\n');
const captured = (name: string): string => readFileSync(new URL(`../../tools/audit/captured/${name}`, import.meta.url), 'utf8');

const safe = together(set({ spec: apart }), budget('maxUnavailable: 1'));
const five = (evicted: number): string => together(set({ spec: apart, replicas: 5 }), budget(`maxUnavailable: ${evicted}`));
const placed = (...zones: string[]): string[] => [safe, cluster(zones.map((zone, at) => `m${at}/${zone}`))];
const inSpace = (space: string, evicted: number): string =>
  five(evicted)
    .replace(/name: db\n/, `$&  namespace: ${space}\n`)
    .replace('name: db-budget', `$&, namespace: ${space}`);

describe('manifests and listings', () => {
  it.each([
    ['a deleted budget', [safe], [set({ spec: apart })], /worse: `db` is no longer known to survive drains/],
    ['fewer members', [five(1)], [safe], /worse: `db` survives only 1 failed member instead of 2/],
    ['fewer pods', [five(1).replace('etcd:3.5', 'own:1')], [safe.replace('etcd:3.5', 'own:1')], /`db` has only 3 pods instead of 5/],
    ['an old finding that takes more members', [five(3)], [five(4)], /worse: Worse than before: Drains can stop/],
    ['a zone that becomes fatal', placed('a', 'b', 'c'), placed('a', 'a', 'b'), /worse: `db` no longer survives the loss of zone `a`/],
    ['another fatal zone', placed('a', 'a', 'b'), placed('a', 'b', 'b'), /worse: `db` no longer survives the loss of zone `b`/],
    [
      'a problem that moves to another namespace',
      [together(inSpace('x', 3), inSpace('y', 1))],
      [together(inSpace('x', 1), inSpace('y', 3))],
      /worse/,
    ],
    [
      'a namespace on the budget alone',
      [safe],
      [safe.replace('name: db-budget', '$&, namespace: x')],
      /^worse: Newly assumed: you apply `db` to the namespace `x`/,
    ],
    [
      'a namespace on the pods alone',
      [inSpace('x', 1)],
      [inSpace('x', 1).replace(', namespace: x', '')],
      /worse: Newly assumed: you apply the disruption budget `db-budget` to the namespace `x`/,
    ],
    ['a deleted file', [safe], [], /^worse: `db` is gone/],
    ['a file that no longer parses', [safe], [`${safe}  - [`], /worse: `0.yaml` can't be read/],
    ['an image that is no longer recognized', [safe], [safe.replace('etcd:3.5', 'own:1')], /worse: Newly not checked/],
    ['a member that has failed', [captured('redis-healthy.txt')], [captured('redis-failed.txt')], /worse/],
  ])('%s is worse', (_, old, now, expected) => {
    expect(linesOf(old, now)).toMatch(expected);
  });

  it('other names, another order and other files make no difference', () => {
    const renamed = (text: string): string =>
      text
        .replace(/\bdb\b/g, 'store')
        .replace(/"a"/g, '"x"')
        .replace(/"m(\d)"/g, '"host$1"');
    const old = [together(set(), budget('maxUnavailable: 2')), cluster(['m0/a', 'm1/a', 'm2/b'])];
    expect(linesOf(old, [cluster(['m2/b', 'm1/a', 'm0/a']), budget('maxUnavailable: 2'), set()].map(renamed))).toBe('');
  });

  it('staying up by losing writes is not better', () => {
    const pg = 'apiVersion: postgresql.cnpg.io/v1\nkind: Cluster\nmetadata: { name: pg }\nspec:\n  instances: 3\n';
    const lines = linesOf([`${pg}  postgresql: { synchronous: { method: any, number: 1 } }\n`], [pg]);
    expect(lines).toMatch(/worse: .*can lose writes/);
    expect(lines).not.toContain('better');
  });

  it('a fix is only better', () => {
    expect(linesOf([five(3)], [five(1)])).toMatch(/^better: `db` now survives drains(\nbetter.*)*$/);
    expect(linesOf([five(4)], [five(3)])).toBe('');
  });
});

it('counts a closed gap as better only if the answer is good', () => {
  const worse = linesOf([safe], placed('a', 'a', 'b'));
  expect(worse).toContain('worse: New error: Losing zone `a`');
  expect(worse).not.toContain('Gone from "Not checked"');
  expect(linesOf([safe], placed('a', 'b', 'c'))).toMatch(/^better: Gone from "Not checked": what losing a zone does to `db`/m);
});

describe('Terraform plans and the details of listings', () => {
  const plan = (values = {}, actions = ['update'], type = 'aws_db_instance', more = {}): string => {
    const before = { multi_az: true, backup_retention_period: 7, deletion_protection: true };
    const [entry, after] = [
      { address: `${type}.x`, type, ...more },
      { ...before, ...values },
    ];
    const resources = `${actions}` === 'delete' ? [] : [{ ...entry, values: after }];
    return JSON.stringify({
      format_version: '1.0',
      terraform_version: '1.7.0',
      planned_values: { root_module: { resources } },
      resource_changes: [{ ...entry, change: { actions, before, after } }],
    });
  };
  const topic = (configs: string, name = 'o'): string =>
    `Topic: ${name} PartitionCount: 1 ReplicationFactor: 3 Configs: ${configs}\nTopic: ${name} Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1,2,3`;
  const mongo = (more = {}): string => JSON.stringify({ _id: 'rs', version: 1, members: [...'abc'].map((host) => ({ host })), ...more });

  it.each([
    [plan(), plan({}, ['delete', 'create']), /worse: New warning: Applying this plan replaces/],
    [plan(), plan({}, ['create', 'delete']), /worse: New warning: Applying this plan replaces/],
    [plan({}, ['delete']), plan({}, ['delete'], 'aws_s3_bucket'), /worse: .*destroys `aws_s3_bucket.x`/],
    [plan(), plan({}, ['delete', 'create'], 'aws_rds_cluster_instance'), /worse: .*replaces this instance/],
    [plan(), plan({ backup_retention_period: 1 }), /worse: .*is now 1 instead of 7/],
    [plan(), plan({ backup_retention_period: 0 }), /New risk: .*turns off the automated backups/],
    [plan(), plan({ deletion_protection: false }), /worse: .*`deletion_protection`/],
    [plan({}, [], 'aws_dynamodb_table'), plan(), /worse: .*which keeps data, is gone/],
    [plan(), plan({}, [], undefined, { address: 'y', previous_address: 'aws_db_instance.x' }), /^$/],
    [topic(''), topic('', 'p'), /worse: `kafka` no longer has topic `o`/],
    [mongo(), mongo({ settings: { electionTimeoutMillis: 15_000 } }), /worse: `rs` now pauses for up to/],
    [mongo(), mongo({ writeConcernMajorityJournalDefault: false }), /worse: .*wait for the journal/],
  ])('finds lost data (%#)', (old, now, expected) => {
    expect(linesOf([old], [now])).toMatch(expected);
  });

  it('tells apart resources with the same address in different plans', () => {
    const table = plan({}, [], 'aws_dynamodb_table');
    const lines = linesOf([table, table], [plan({}, ['delete'], 'aws_dynamodb_table'), plan()]);
    expect(lines).toContain('Applying this plan destroys `aws_dynamodb_table.x`');
    expect(lines).toContain('`aws_dynamodb_table.x`, which keeps data, is gone');
  });

  it('knows that the parts of a new resource were checked', () => {
    const domain = plan({ cluster_config: [{ dedicated_master_enabled: true }] }, ['create'], 'aws_opensearch_domain');
    expect(auditChanges({ old: [], now: filesOf('now', [domain]) }, library).uncompared).toEqual([]);
  });

  it('shows an accepted deletion once, and as worse', () => {
    const tagged = (text: string): string => text.replace('"before":{', '$&"tags":{"dsys-accept":"data_loss: unused"},');
    const lines = linesOf([plan({}, [], 'aws_s3_bucket')], [tagged(plan({}, ['delete'], 'aws_s3_bucket'))]);
    expect(lines).toMatch(/^worse: Newly accepted: .*destroys `aws_s3_bucket.x`.*$/);
  });

  it.each([
    [plan(), plan({ engine_version: '16', multi_az: false, tags: { a: 'b' } }), 'engine_version'],
    [
      topic('cleanup.policy=compact'),
      topic('cleanup.policy=compact,delete,retention.ms=1'),
      'topics.o.cleanup.policy,topics.o.retention.ms',
    ],
    [mongo(), mongo({ version: 2, settings: { electionTimeoutMillis: 1 } }), 'settings'],
  ])("names what it can't judge (%#)", (old, now, expected) => {
    const { uncompared } = auditChanges({ old: filesOf('old', [old]), now: filesOf('now', [now]) }, library);
    expect(uncompared.flatMap(({ fields }) => fields).join()).toBe(expected);
  });
});
