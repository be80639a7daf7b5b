import { listed } from '../../../base/units.ts';
import type { Cluster, ReplicaSet, Settings } from '../cluster.ts';
import { maxMembers } from '../judge.ts';
import { clause } from '../statements.ts';
import { NotKnown, type Resource, valueAt } from './resource.ts';

/* Maps each resource to its product, settings and instances. One that the library lacks gets a quorum rule instead of a product. */

export interface Deployment {
  /** Its name, if the resource has several parts that must all be up. */
  readonly part?: string;
  readonly product: Cluster['product'];
  readonly settings?: Settings;
  readonly replicaSets?: readonly ReplicaSet[];
  /** The Availability Zone of each instance, if it is known. It is a number if AWS chooses the zone. */
  readonly instances: readonly { readonly zone: string | number | undefined }[];
  /** The attributes that decide the number of instances and their zones, each with the change that makes it safe. */
  readonly size: Advice;
  readonly spread?: Advice;
  /** The attribute that lets a replica take over from a failed primary. */
  readonly failover?: Advice;
  readonly assumes?: readonly string[];
}

export interface Advice {
  readonly path: string;
  readonly help: string;
}

const anyOne = { needs: 1 };

type Rule = (resource: Resource) => Deployment | readonly Deployment[];

export const deployments: ReadonlyMap<string, Rule> = new Map<string, Rule>([
  ['aws_db_instance', dbInstance],
  ['aws_rds_cluster', rdsCluster],
  ['aws_docdb_cluster', sharedStorage],
  ['aws_neptune_cluster', sharedStorage],
  ['aws_elasticache_replication_group', replicationGroup],
  ['aws_elasticache_cluster', cacheCluster],
  ['aws_msk_cluster', mskCluster],
  ['aws_mq_broker', mqBroker],
  ['aws_opensearch_domain', searchDomain],
  ['aws_elasticsearch_domain', searchDomain],
]);

/** Databases and brokers for which there is no rule. */
export const otherStores = new RegExp(
  [
    /^aws_(memorydb_cluster|dynamodb_table|redshift_cluster|dax_cluster|docdbelastic_cluster|msk_serverless_cluster|\w+_file_system)$/,
    /^aws_(elasticache_(serverless_cache|global_replication_group)|opensearchserverless_collection|(rds|docdb|neptune)_global_cluster)$/,
    /^google_(sql_database|redis|memorystore|spanner|alloydb|bigtable|firestore|filestore|managed_kafka)_(instance|cluster|database)$/,
    /^azurerm_(\w+_(flexible_server|cache)|(mssql|sql|mysql|mariadb|postgresql|cosmosdb|mongo|redis|kusto)_(managed_|enterprise_)?(server|instance|cluster|account|database))$/,
  ]
    .map(({ source }) => source)
    .join('|'),
);

/** Whether data is lost with a resource. Read replicas and global clusters have no data of their own. */
export function storesData(type: string, values: unknown): boolean {
  if (type.includes('_global_') || type === 'google_alloydb_instance' || valueAt(values, ['replicate_source_db'])) return false;
  if (type === 'aws_elasticache_cluster') return !valueAt(values, ['replication_group_id']);
  return (
    deployments.has(type) ||
    otherStores.test(type) ||
    /^(azurerm_(cosmosdb|\w+_flexible_server)|google_big(table|query))_(\w+_)?(database|dataset|table|container|collection|keyspace)$/.test(
      type,
    ) ||
    /^aws_(s3_bucket|ebs_volume|\w+_file_system|sqs_queue|kinesis_stream|backup_vault)$|_(storage_(bucket|account)|(compute|managed)_disk|sql_database)$/.test(
      type,
    )
  );
}

/** The attributes that say for how many days backups are kept. */
export const retentionKeys: readonly string[] = ['backup_retention_period', 'snapshot_retention_limit'];

/** The cluster of an instance of Aurora, DocumentDB or Neptune. */
export function clusterOf(instance: Resource): Resource | undefined {
  return instance.target('cluster_identifier', instance.type.replace(/_instance$/, ''), 'cluster_identifier');
}

/** Instances that AWS spreads evenly over some zones. */
function spread(count: number, zones: number | undefined): Deployment['instances'] {
  if (count > maxMembers) throw new NotKnown(clause('too-many-instances', [], `it has more than ${maxMembers} instances`));
  return Array.from({ length: count }, (_, index) => ({ zone: zones && index % zones }));
}

function dbInstance(resource: Resource): Deployment {
  if (!resource.get('multi_az', false) && resource.isSet('replicate_source_db'))
    throw new NotKnown(clause('read-replica', [], 'it is a read replica, whose readers may have other sources'));
  return dbInstanceOrReplica(resource);
}

/** A model says what a replica is for, so its instances can be judged. */
export function dbInstanceOrReplica(resource: Resource): Deployment {
  const isMultiAz = resource.get('multi_az', false);
  return {
    product: 'RDS',
    settings: { multi_az: { value: isMultiAz } },
    instances: spread(isMultiAz ? 2 : 1, 2),
    size: { path: 'multi_az', help: 'Set `multi_az = true`.' },
  };
}

function rdsCluster(resource: Resource): Deployment {
  if (resource.get('engine_mode', 'provisioned') === 'serverless')
    throw new NotKnown(clause('serverless', [], 'Aurora Serverless v1 has no instances in the plan'));
  if (resource.get('engine', 'aurora').startsWith('aurora')) return { ...sharedStorage(resource), product: 'Aurora' };
  return { product: 'RDSCluster', instances: spread(3, 3), size: { path: 'engine', help: 'Use three instances.' } };
}

/** The storage spans three zones, so any one instance can take over. */
function sharedStorage(resource: Resource): Deployment {
  const type = `${resource.type}_instance`;
  const all = resource.plan.ofType(type);
  const own = all.filter((instance) => clusterOf(instance) === resource);
  const isOpen = all.some((instance) => instance.isPending('cluster_identifier') && !clusterOf(instance));
  if (isOpen) throw new NotKnown(clause('pending-cluster', [type], `the cluster of some \`${type}\` is only known after apply`));
  if (own.length === 0) throw new NotKnown(clause('no-instances', [type], `the input has no \`${type}\` for it`));
  return {
    product: anyOne,
    instances: own.map((instance) => ({ zone: instance.known('availability_zone') as string | undefined })),
    size: { path: '', help: `Add a second \`${type}\` in another Availability Zone.` },
    spread: { path: '', help: 'Give the instances different values of `availability_zone`.' },
  };
}

function replicationGroup(resource: Resource): Deployment {
  const perShard = ['replicas_per_node_group', 'cluster_mode.replicas_per_node_group'].find((path) => resource.isSet(path));
  if (!perShard && resource.get('num_node_groups', 1) > 1)
    throw new NotKnown(clause('default-replicas', [], 'it leaves `replicas_per_node_group` to AWS'));
  const path = perShard ?? (resource.isSet('number_cache_clusters') ? 'number_cache_clusters' : 'num_cache_clusters');
  const count = perShard ? resource.get(path, 0) + 1 : resource.get(path, 1);
  // A state has the replicas of only the first shard, but the nodes of all.
  const shards = Number(resource.known('num_node_groups') ?? 1);
  if (Number(resource.known('num_cache_clusters')) < shards * count)
    throw new NotKnown(clause('uneven-shards', [path], `some of its shards have fewer replicas than \`${path}\` says`));
  const isMultiAz = resource.get('multi_az_enabled', false);
  const preferred = resource.known('preferred_cache_cluster_azs');
  // AWS ignores these zones if there are several shards.
  const isSingle = shards === 1 && !resource.isPending('num_node_groups');
  const zones = isSingle && Array.isArray(preferred) && preferred.length === count ? preferred : undefined;
  const failover = 'Set `automatic_failover_enabled` and `multi_az_enabled` to `true`.';
  return {
    product: 'ElastiCache',
    settings: { automatic_failover_enabled: { value: resource.get('automatic_failover_enabled', false) } },
    instances: zones?.map((zone) => ({ zone: zone ?? undefined })) ?? spread(count, isMultiAz ? 2 : undefined),
    size: { path, help: `Set \`${path} = ${perShard ? 1 : 2}\`. ${failover}` },
    spread: { path: 'preferred_cache_cluster_azs', help: 'Name different zones, and set `multi_az_enabled = true`.' },
    failover: { path: 'automatic_failover_enabled', help: failover },
    assumes: zones && !isMultiAz ? ["was created with this `preferred_cache_cluster_azs`, because editing it doesn't move any node"] : [],
  };
}

function cacheCluster(resource: Resource): Deployment {
  if (resource.known('engine') === 'memcached') throw new NotKnown(clause('memcached', [], "Memcached doesn't replicate its keys"));
  if (resource.isSet('replication_group_id'))
    throw new NotKnown(clause('additional-replica', [], 'it is an additional replica, and its replication group was checked without it'));
  const help = 'Use an `aws_elasticache_replication_group` with two nodes and `multi_az_enabled = true`.';
  return { product: 'ElastiCache', instances: spread(1, 1), size: { path: 'num_cache_nodes', help } };
}

function mskCluster(resource: Resource): Deployment {
  const brokers = resource.get('number_of_broker_nodes', 0);
  const path = 'broker_node_group_info.client_subnets';
  const subnets = resource.known(path);
  // MSK takes two or three subnets in different zones, and the number of brokers must be a multiple of theirs.
  const [fitting, ...others] = [2, 3].filter((count) => brokers % count === 0);
  const zones = Array.isArray(subnets) && subnets.length > 0 ? subnets.length : others.length === 0 ? fitting : undefined;
  if (zones === undefined)
    throw new NotKnown(clause('pending-subnets', [], 'the number of its `client_subnets` is only known after apply'));
  const lines = serverProperties(resource).matchAll(/^[ \t]*([^\s#!=:][^\s=:]*)[ \t]*[=:]?(.*)/gm);
  const properties = new Map([...lines].map(([, key = '', value = '']) => [key, value.trim().toLowerCase()]));
  const unread = new Map(properties);
  const setting = (spelled: string, otherwise: number | boolean): Settings[string] => {
    const text = properties.get(spelled) ?? `${otherwise}`;
    const isCount = typeof otherwise === 'number';
    if (!(isCount ? /^[1-9]\d{0,3}$/ : /^(true|false)$/).test(text))
      throw new NotKnown(clause('unreadable-value', [spelled], `dsys can't read the value of its \`${spelled}\``));
    unread.delete(spelled);
    return { value: isCount ? Number(text) : text === 'true', spelled };
  };
  // Unlike Apache Kafka, MSK allows unclean elections by default, except with tiered storage or Express brokers.
  const isClean =
    resource.known('storage_mode') === 'TIERED' || /^express\./.test(`${resource.known('broker_node_group_info.instance_type')}`);
  const settings = {
    replication_factor: setting('default.replication.factor', zones > 2 ? 3 : 2),
    min_insync_replicas: setting('min.insync.replicas', zones > 2 ? 2 : 1),
    unclean_leader_election_enable: setting('unclean.leader.election.enable', !isClean),
  };
  const help = 'Use three subnets, with `default.replication.factor=3` and `min.insync.replicas=2`.';
  const { replication_factor: copies, min_insync_replicas: needs, unclean_leader_election_enable: unclean } = settings;
  const topic = (name: string, own: Settings): ReplicaSet => ({ name, at: resource.at(), settings: { ...settings, ...own } });
  const [offsets, factor, inSync] = [
    'offsets.topic.replication.factor',
    'transaction.state.log.replication.factor',
    'transaction.state.log.min.isr',
  ];
  const internal: ReplicaSet[] = [];
  if (properties.has(offsets)) internal.push(topic('the offsets of consumer groups', { replication_factor: setting(offsets, 3) }));
  if (properties.has(factor) || properties.has(inSync))
    internal.push(topic('transactions', { replication_factor: setting(factor, 3), min_insync_replicas: setting(inSync, 2) }));
  return {
    product: 'MSK',
    settings,
    ...(internal.length > 0 && { replicaSets: [topic('topics without settings of their own', {}), ...internal] }),
    instances: spread(brokers, zones),
    size: { path: 'number_of_broker_nodes', help },
    spread: { path, help },
    assumes: [
      `has only topics with its defaults: a replication factor of ${copies.value}, \`min.insync.replicas=${needs.value}\` and \`${unclean.spelled}=${unclean.value}\``,
      ...(unread.size > 0 ? [`isn't affected by ${listed([...unread.keys()], unread.size)}, which dsys doesn't read`] : []),
    ],
  };
}

function serverProperties(resource: Resource): string {
  const path = 'configuration_info.arn';
  if (!resource.isSet(path)) return '';
  const configuration = resource.target(path, 'aws_msk_configuration', 'arn');
  if (!configuration) throw new NotKnown(clause('missing-configuration', [], "its `aws_msk_configuration` isn't in the input"));
  const [used, latest] = [resource.known('configuration_info.revision'), configuration.known('latest_revision')];
  if (used !== undefined && !configuration.hasComputedValues)
    throw new NotKnown(clause('fixed-revision', [], 'it names a revision of its configuration, which may be an earlier one'));
  if (used !== undefined && latest !== undefined && used !== latest)
    throw new NotKnown(clause('earlier-revision', [], 'it uses an earlier revision of its configuration'));
  return configuration.get('server_properties', '');
}

function mqBroker(resource: Resource): Deployment {
  const path = 'deployment_mode';
  const mode = resource.get(path, 'SINGLE_INSTANCE').toUpperCase();
  const safe = /rabbit/i.test(String(resource.known('engine_type'))) ? 'CLUSTER_MULTI_AZ' : 'ACTIVE_STANDBY_MULTI_AZ';
  const size = { path, help: `Set \`${path} = "${safe}"\`.` };
  if (mode === 'SINGLE_INSTANCE') return { product: anyOne, instances: spread(1, 1), size };
  if (mode === 'ACTIVE_STANDBY_MULTI_AZ') return { product: anyOne, instances: spread(2, 2), size };
  if (mode !== 'CLUSTER_MULTI_AZ')
    throw new NotKnown(clause('unknown-mode', [path, mode], `dsys doesn't know the \`${path}\` \`${mode}\``));
  return {
    product: { needs: 'majority' },
    instances: spread(3, 3),
    size,
    assumes: ['uses quorum queues, and has its nodes and endpoints in three zones'],
  };
}

/** A domain needs a copy of each shard, and a majority of the nodes that elect its cluster manager. */
function searchDomain(resource: Resource): readonly Deployment[] {
  const config = 'cluster_config';
  const isAware = resource.get(`${config}.zone_awareness_enabled`, false);
  const zones = isAware ? resource.get(`${config}.zone_awareness_config.availability_zone_count`, 2) : 1;
  const isDedicated = resource.get(`${config}.dedicated_master_enabled`, false);
  const count = resource.get(`${config}.instance_count`, 1);
  const size = { path: `${config}.instance_count`, help: 'Run 3 data nodes, or at least 2 with 3 dedicated masters.' };
  const advice = {
    path: `${config}.zone_awareness_enabled`,
    help: 'Set `zone_awareness_enabled = true`, with `availability_zone_count = 3` or with 3 dedicated masters.',
  };
  const data: Deployment = {
    product: { needs: 1, copies: 2 },
    instances: spread(count, zones),
    size,
    spread: advice,
    assumes: count > 1 ? ['keeps one replica of each index, as it does by default'] : [],
  };
  if (count === 1 && !isDedicated) return [data];
  const voters = isDedicated ? resource.get(`${config}.dedicated_master_count`, 3) : count;
  const election: Deployment = {
    part: 'masters',
    product: { needs: Math.floor(voters / 2) + 1 },
    // AWS spreads dedicated masters over three zones, even if the data nodes are in two.
    instances: spread(voters, isDedicated && isAware ? 3 : zones),
    size: isDedicated ? { path: `${config}.dedicated_master_count`, help: 'Set `dedicated_master_count = 3`.' } : size,
    spread: advice,
    assumes: isDedicated && zones === 2 ? ["is in a region where three zones offer the masters' instance type"] : [],
  };
  return [{ ...data, part: 'data' }, election];
}
