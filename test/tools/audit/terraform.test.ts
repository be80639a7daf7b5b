import { expect, it } from 'vitest';
import { audited, captured } from './audited.ts';

const text = captured('aws-plan.txt');
const plan = audited(text);

it.each([
  ['aws_db_instance.single', /^warning DS6002: .*only one member/],
  ['aws_db_instance.standby', /^holds: .*or Availability Zone\nrisk: .*no automated backups.*by default$/],
  ['aws_db_instance.pending', /^risk: .*no automated backups.*\nnot-checked: .*`multi_az` is only known after apply$/],
  ['aws_rds_cluster.spread', /^holds: .*or Availability Zone$/],
  ['aws_docdb_cluster.open', /^holds: .*any one instance\nnot-checked: what losing a zone/],
  ['module.cache["manual"]', /^warning DS6002: .*no replica takes over/],
  ['module.cache["automatic"]', /^holds: .*or Availability Zone\nrisk: .*asynchronous/],
  ['aws_msk_cluster.strict', /^warning DS600\d: .*3 must be up/],
  [
    'aws_msk_cluster.defaults["three"]',
    /^holds: .*or Availability Zone\nrisk: .*`unclean_leader_election_enable` is on.*\nassumed: .*`min.insync.replicas=2`/,
  ],
  ['aws_msk_cluster.defaults["six"]', /^not-checked: .*`client_subnets`/],
  ['aws_mq_broker.queue["single"]', /^warning DS6002/],
  ['aws_mq_broker.queue["cluster"]', /^holds: .*or Availability Zone\nassumed: .*quorum queues/],
  ['aws_opensearch_domain.small', /^warning DS6002/],
  ['two_zones["shared"]', /^error DS6001: Losing one Availability Zone .*\(masters\).* 2 of the 4 instances, and 3 must be up/],
  ['two_zones["dedicated"]', /^holds: .*or Availability Zone\nholds: .*or Availability Zone\nassumed/],
])('a real plan: %s', (address, expected) => {
  expect(plan.lines.filter((line) => line.includes(address)).join('\n')).toMatch(expected);
});

it('points to the attribute', () => {
  const spans = plan.findings.map(({ span }) => text.slice(span.start, span.end));
  expect(spans).toEqual(expect.arrayContaining(['"automatic_failover_enabled":false', '"deployment_mode":"SINGLE_INSTANCE"']));
});

it('reads a plan that is indented, between the lines of a wrapper', () => {
  expect(audited(`[command]terraform show -json\n${JSON.stringify(JSON.parse(text), null, 2)}\n::debug::done\n`).lines).toEqual(plan.lines);
});

it.each([
  [text.slice(0, 200), 'cut off'],
  [text.trimEnd().slice(0, -1), 'cut off'],
  [text + text, 'a second plan'],
  [text.replace('"errored":false', '"errored":true'), 'failed to finish'],
  [text.replace('"multi_az":true', '"multi_az":"yes"'), 'must be a boolean'],
])('refuses a damaged plan (%#)', (damaged, message) => {
  expect(audited(damaged).lines).toEqual([expect.stringMatching(new RegExp(`^invalid \\d+: .*${message}`))]);
});

const instance = (zone: string) => ['aws_rds_cluster_instance', { cluster_identifier: 'db', availability_zone: zone }] as const;
const aurora = ['aws_rds_cluster', { cluster_identifier: 'db', engine: 'aurora-mysql' }] as const;
const msk = (brokers: number, subnets: string, more = {}) =>
  ['aws_msk_cluster', { number_of_broker_nodes: brokers, broker_node_group_info: [{ client_subnets: [...subnets] }], ...more }] as const;
const configured = { configuration_info: [{ arn: 'arn', revision: 1 }] };
const properties = 'default.replication.factor=3\n#min.insync.replicas=1\nmin.insync.replicas=2';
const mskWith = (server_properties: string, more = {}) =>
  [msk(3, 'abc', { ...configured, ...more }), ['aws_msk_configuration', { arn: 'arn', server_properties }]] as const;
const cache = (values: object) => ['aws_elasticache_replication_group', { automatic_failover_enabled: true, ...values }] as const;
const domain = (config: object) => ['aws_opensearch_domain', { cluster_config: [config] }] as const;
const threeZones = { zone_awareness_enabled: true, zone_awareness_config: [{ availability_zone_count: 3 }] };

it.each<[readonly (readonly [string, object])[], RegExp]>([
  [[aurora, instance('a'), instance('a')], /^error DS6001: Losing zone `a` .*all 2 instances/],
  [[aurora, instance('a')], /^warning DS6002/],
  [[aurora], /^not-checked: .*has no `aws_rds_cluster_instance`/],
  [[instance('a')], /^not-checked: .*its cluster wasn't found/],
  [[['aws_rds_cluster', { engine: 'postgres' }]], /^holds: .*or Availability Zone$/],
  [[['aws_db_instance', { multi_az: false, replicate_source_db: 'db' }]], /^not-checked: .*read replica/],
  [[cache({ num_node_groups: 3, num_cache_clusters: 3, replicas_per_node_group: 0 })], /^warning DS6002/],
  [[cache({ num_cache_clusters: 2, preferred_cache_cluster_azs: ['a', 'a'] })], /^error DS6001: Losing zone `a`/],
  [[cache({ num_cache_clusters: 2 })], /not-checked: what losing a zone/],
  [[cache({ num_node_groups: 3, num_cache_clusters: 5, replicas_per_node_group: 1 })], /^not-checked: .*fewer replicas/],
  [[cache({ num_node_groups: 2, replicas_per_node_group: 1, preferred_cache_cluster_azs: ['a', 'b'] })], /not-checked: what losing a zone/],
  [[cache({ num_cache_clusters: 2, preferred_cache_cluster_azs: ['a', 'b'] })], /assumed: .*editing it doesn't move any node/],
  [[msk(6, 'abc')], /^holds: .*or Availability Zone/],
  [[msk(4, 'ab')], /^holds: .*or Availability Zone/],
  [[msk(4, 'ab', configured), ['aws_msk_configuration', { arn: 'arn', server_properties: properties }]], /^error DS6001/],
  [
    mskWith('unclean.leader.election.enable = TRUE\r\n', { storage_mode: 'TIERED' }),
    /risk: .*can lose writes: `unclean_leader_election_enable` is on/,
  ],
  [mskWith('#unclean.leader.election.enable=false'), /risk: .*`unclean_leader_election_enable` is on/],
  [mskWith('unclean.leader.election.enable false'), /^holds: .*\nassumed: .*enable=false`$/],
  [mskWith('', { storage_mode: 'TIERED' }), /^holds: .*\nassumed: .*enable=false`$/],
  [mskWith('', { broker_node_group_info: [{ instance_type: 'express.m7g.large' }] }), /^holds: .*\nassumed: .*enable=false`$/],
  [mskWith('min.insync.replicas=two'), /^not-checked: .*the value of its `min.insync.replicas`$/],
  [mskWith('offsets.topic.replication.factor=1'), /^(warning|error) DS600\d: .*offsets of consumer groups/],
  [mskWith('transaction.state.log.min.isr=3'), /^(warning|error) DS600\d: .*transactions/],
  [mskWith('num.partitions=6\nmin.insync.replicas=2'), /assumed: .*affected by `num.partitions`, which dsys doesn't read/],
  [[msk(3, 'abc', configured)], /^not-checked: .*`aws_msk_configuration` isn't in the input/],
  [[domain({ instance_count: 6, ...threeZones })], /^holds: .*or Availability Zone\nholds: .*or Availability Zone/],
  [[domain({ instance_count: 3 })], /^error DS6001: .*all 3 instances/],
  [[domain({ instance_count: 1e9 })], /^not-checked: .*more than 1000 instances/],
  [[['aws_memorydb_cluster', {}]], /^not-checked: .*only `dsys diff` reads/],
  [[['aws_dynamodb_table', { tags: { 'dsys-accept': 'stops: AWS replicates it' } }]], /^accepted: not checking .*only `dsys diff` reads/],
  [[['aws_vpc', {}]], /^not-checked: Terraform's resources/],
])('a state with %j', (entries, expected) => {
  const resources = entries.map(([type, values], index) => ({ address: `${type}.r${index}`, mode: 'managed', type, values }));
  const state = { format_version: '1.0', terraform_version: '1.11.4', values: { root_module: { resources } } };
  expect(audited(JSON.stringify(state)).text).toMatch(expected);
});

const tags = { 'dsys-accept': 'data_loss: we have migrated it' };
const planWith = (...changes: readonly (readonly [type: string, change: object])[]) =>
  JSON.stringify({
    format_version: '1.0',
    terraform_version: '1.11.4',
    resource_changes: changes.map(([type, change], index) => ({ address: `${type}.r${index}`, type, change })),
  });

it.each([
  [{ actions: ['delete'], before: { tags } }, /^accepted: .* destroys `aws_s3_bucket.r0`.*Reason: "we have migrated it"$/],
  [{ actions: ['delete', 'create'], before: {}, after: { tags } }, /^accepted: .* replaces [^\n]*$/],
  [{ actions: ['delete', 'create'], before: { tags }, after: {} }, /^warning DS6011/],
  [{ actions: ['delete'], before: { tags_all: tags } }, /^warning DS6011/],
  [{ actions: ['delete'], before: { tags: { 'dsys-accept': 'data_loss:' } } }, /^warning DS6011/],
  [{ actions: ['delete'], before: { tags: { 'dsys-accept': 'stops: it is idle' } } }, /^warning DS6011/],
])('lets a tag accept the deletion %j', (change, expected) => {
  expect(audited(planWith(['aws_s3_bucket', change])).text).toMatch(expected);
});

it('accepts only the resources that have the tag', () => {
  const { text } = audited(
    planWith(
      ['aws_rds_cluster', { actions: ['delete', 'create'], after: { tags } }],
      ['aws_rds_cluster_instance', { actions: ['delete', 'create'], after: { tags: { 'dsys-accept': 'stops: it is idle' } } }],
      ['aws_rds_cluster', { actions: ['delete'] }],
    ),
  );
  expect(text).toMatch(/^warning DS6011: .*\.r2`.*\naccepted: .*\.r0`.*\naccepted: not checking .*\.r1`.*$/);
});

it.each([
  [{}, ['risk']],
  [{ tags: { 'dsys-accept': 'setting backup_retention_period: it is rebuilt every night' } }, ['accepted']],
  [{ tags: { 'dsys-accept': 'data_loss: we have migrated it' } }, ['risk']],
  [{ tags: { 'dsys-accept': 'stops: a test', 'dsys-accept-2': 'setting backup_retention_period: a test' } }, ['accepted']],
  [{ replicate_source_db: 'primary' }, []],
  [{ backup_retention_period: 1 }, []],
])('reports a database without backups, with %j', (more, kinds) => {
  const values = { multi_az: true, backup_retention_period: 0, ...more };
  const root_module = { resources: [{ address: 'aws_db_instance.d', type: 'aws_db_instance', values }] };
  const { statements } = audited(JSON.stringify({ format_version: '1.2', terraform_version: '1.9.0', planned_values: { root_module } }));
  expect(statements.filter((each) => each.text.includes('no automated backups')).map(({ kind }) => kind)).toEqual(kinds);
});

it.each([
  ['lost_writes', 'module.cache["automatic"]', 'aws_db_instance.single'],
  ['stops', 'aws_db_instance.single', 'module.cache["automatic"]'],
])('a tag accepts %s and nothing else', (outcome, accepted, other) => {
  const { lines } = audited(text.replaceAll('"tags":null', `"tags":{"dsys-accept":"${outcome}: a test"}`));
  const about = (address: string) =>
    lines.filter((line) => line.includes(address) && !line.includes('backups') && /^(accepted|risk|warning)/.test(line));
  expect(about(accepted)).toEqual([expect.stringMatching(/^accepted: .*a test/)]);
  expect(about(other)).toEqual([expect.stringMatching(/^(risk|warning)/)]);
});

it.each([true, false])('says when a new standby waits for the maintenance window (apply_immediately: %s)', (apply_immediately) => {
  const change = { actions: ['update'], before: { multi_az: false }, after: { multi_az: true, apply_immediately } };
  expect(audited(planWith(['aws_db_instance', change])).text.includes('maintenance window')).toBe(!apply_immediately);
});
