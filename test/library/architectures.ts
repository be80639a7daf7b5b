/** A layout that a vendor recommends, in the zones `a`, `b` and `c`, with a deployment called `store`. */
export interface Architecture {
  readonly name: string;
  readonly source: string;
  readonly layout: string;
  /** The edit of the layout that removes one safeguard. */
  readonly without: readonly [string, string];
  /** What the vendor says that it survives, if not the loss of any zone. */
  readonly fault?: string;
  readonly goal?: string;
  /** Set if the vendor says that the latest writes can be lost. */
  readonly loses?: true;
  readonly needs?: string;
}

export const architectures: readonly Architecture[] = [
  {
    name: 'Patroni, synchronous',
    source: 'Patroni, "HA multi datacenter"',
    layout: `node etcd[3] in [a, b, c]  run Etcd on etcd  node db[2] in [a, b]
      run Postgres(synchronous_mode: true) as store on postgres: db, etcd: etcd`,
    without: ['synchronous_mode: true', 'synchronous_mode: false'],
  },
  {
    name: 'Patroni, quorum commit',
    source: 'Patroni, "Dynamic configuration"',
    layout: `node etcd[3] in [a, b, c]  run Etcd on etcd  node db[3] in [a, b, c]
      run Postgres(synchronous_mode: true, quorum_commit: true) as store on postgres: db, etcd: etcd`,
    without: ['db[3] in [a, b, c]', 'db[3] in [a, a, b]'],
  },
  {
    name: 'Patroni, standby cluster',
    source: 'Patroni, "HA multi datacenter"',
    layout: `node db[3] in a  run Etcd as near on db  run Postgres(synchronous_mode: true) as store on db
      node dr[3] in b  run Etcd as far on dr  run Postgres(synchronous_mode: true) as spare on dr
      standby spare of store (lag: 5s, failover: 10min)`,
    without: ['dr[3] in b', 'dr[3] in a'],
    fault: 'outage 1 of [a, b]',
    goal: 'rto: 15min, rpo: 5s',
  },
  {
    name: 'CloudNativePG, with Patroni in place of the operator',
    source: 'CloudNativePG, "Architecture"',
    layout: `node etcd[3] in [a, b, c]  run Etcd on etcd  node db[3] in [a, b, c]
      run Postgres(synchronous_mode: true, synchronous_mode_strict: true, quorum_commit: true) as store on postgres: db, etcd: etcd`,
    without: ['db[3] in [a, b, c]', 'db[2] in [a, b]'],
  },
  {
    name: 'Kafka, 3 zones',
    source: 'Kafka, "Operations"',
    layout: 'node db[3] in [a, b, c]  run Kafka(replication_factor: 3, min_insync_replicas: 2, rack_aware: true) as store on db',
    without: ['rack_aware: true', 'rack_aware: true, acks: "1"'],
  },
  {
    name: 'Strimzi, 3 zones',
    source: "Strimzi's guide to distributing brokers",
    layout: `node db[6] in [a, b, c]  node kraft[3] in [a, b, c]
      run Kafka(replication_factor: 3, min_insync_replicas: 2, rack_aware: true) as store on broker: db, controller: kraft`,
    without: ['rack_aware: true', 'rack_aware: false'],
  },
  {
    name: 'Kafka, mirrored',
    source: 'Kafka, "Datacenters"',
    layout: `node db[3] in a  run Kafka(replication_factor: 3, min_insync_replicas: 2, rack_aware: true) as store on db
      node dr[3] in b  run Kafka(replication_factor: 3, min_insync_replicas: 2, rack_aware: true) as spare on dr
      standby spare of store (lag: 5s, failover: 10min)`,
    without: ['dr[3] in b', 'dr[3] in a'],
    fault: 'outage 1 of [a, b]',
    goal: 'rto: 15min, rpo: 5s',
  },
  {
    name: 'Redis Sentinel',
    source: 'Redis, "Sentinel"',
    layout: 'node db[3] in [a, b, c]  run Redis(appendonly: true) as store on db',
    without: ['db[3] in [a, b, c]', 'db[2] in [a, b]'],
    loses: true,
    fault: 'crash 1 of db',
  },
  {
    name: 'Redis Cluster',
    source: 'Redis, "Cluster specification"',
    layout: 'node db[6] in [a, b, c]  run RedisCluster(cluster_replicas: 1, appendonly: true) as store on db',
    without: ['replicas: 1', 'replicas: 0'],
    loses: true,
    fault: 'crash 1 of db',
  },
  {
    name: 'MongoDB replica set',
    source: 'MongoDB, "Replica Set Elections"',
    layout: 'node db[5] in [a, b, c]  run MongoDB(w: "majority") as store on db',
    without: ['"majority"', '"1"'],
  },
  {
    name: 'MongoDB, sharded',
    source: 'MongoDB, "Sharded Cluster Components"',
    layout: `node db[3] in [a, b, c]  node second[3] in [a, b, c]  node config[3] in [a, b, c]  node mongos[2] in [a, b]
      run MongoDB as store on db  run MongoDB as shard on second  run MongoDB as catalog on config`,
    without: ['config[3] in [a, b, c]', 'config[3] in a'],
    needs: 'store, shard, catalog, atleast(1, mongos)',
  },
  {
    name: 'Elasticsearch',
    source: 'Elasticsearch, "Designing for resilience"',
    layout: `node db[6] in [a, b, c]  node master[3] in [a, b, c]
      run Elasticsearch(awareness: true) as store on data: db, master: master`,
    goal: 'rto: 90s',
    without: ['awareness: true', 'awareness: false'],
  },
  {
    name: 'Cassandra, 3 racks',
    source: 'Cassandra, "Dynamo"',
    layout: `node db[6] in [a, b, c]
      run Cassandra(replication_factor: 3, read_consistency: "LOCAL_QUORUM", write_consistency: "LOCAL_QUORUM", rack_aware: true) as store on db`,
    without: ['rack_aware: true', 'rack_aware: false'],
  },
  {
    name: 'Cassandra, 2 data centers',
    source: 'Cassandra, "Dynamo"',
    layout: `node db[8] in [a, b]
      run Cassandra(replication_factor: 3, read_consistency: "LOCAL_QUORUM", write_consistency: "LOCAL_QUORUM", rack_aware: true,
        multi_dc: true, dc_failover: true) as store on db`,
    without: ['dc_failover: true', 'dc_failover: false'],
    loses: true,
    fault: 'outage 1 of [a, b]',
  },
  {
    name: 'RabbitMQ',
    source: 'RabbitMQ, "Network Partitions"',
    layout: 'node db[3] in [a, b, c]  run RabbitMQQuorumQueue as store on db',
    without: ['db[3] in [a, b, c]', 'db[2] in [a, b]'],
    fault: 'crash 1 of db',
  },
  {
    name: 'etcd',
    source: "etcd's FAQ",
    layout: 'node db[5] in [a, b, c]  run Etcd as store on db',
    without: ['db[5]', 'db[4]'],
    fault: 'crash 2 of db',
  },
  {
    name: 'Vault',
    source: 'Vault, "Integrated storage reference architecture"',
    layout: 'node db[5] in [a, b, c]  run Vault(auto_unseal: true) as store on db',
    without: ['db[5] in [a, b, c]', 'db[5] in [a, b]'],
  },
  {
    name: 'Vault, redundancy zones',
    source: 'Vault, "Redundancy zones"',
    layout: 'node db[6] in [a, b, c]  run Vault(auto_unseal: true, redundancy_zones: true) as store on db',
    without: ['db[6] in [a, b, c]', 'db[6] in [a, b]'],
  },
  {
    name: 'CockroachDB, region survival',
    source: 'CockroachDB, "Multi-Region Survival Goals"',
    layout: 'node db[9] in [a, b, c]  run CockroachDB(num_replicas: 5, locality: true) as store on db',
    without: ['locality: true', 'locality: false'],
  },
  {
    name: 'Ceph, 3 racks',
    source: 'Ceph, "Monitor/OSD Interaction"',
    layout: `node db[6] in [a, b, c]  node mon[3] in [a, b, c]
      run Ceph(failure_domain: "rack") as store on osd: db, monitor: mon`,
    without: ['"rack"', '"host"'],
  },
  {
    name: 'Ceph, stretch mode',
    source: 'Ceph, "Stretch Clusters"',
    layout: `node db[6] in [a, b]  node mon[5] in [a, b, c]
      run Ceph(stretch_mode: true) as store on osd: db, monitor: mon`,
    without: ['mon[5] in [a, b, c]', 'mon[4] in [a, b]'],
  },
  {
    name: 'HDFS with a standby',
    source: 'Hadoop, "HDFS High Availability"',
    layout: `node db[6] in [a, b, c]  node name[2] in [a, b]  node journal[3] in [a, b, c]  node zk[3] in [a, b, c]
      run HDFS(rack_aware: true, synconclose: true, avoid_write_stale_datanode: true) as store
        on namenode: name, datanode: db, journalnode: journal, zookeeper: zk`,
    without: ['journal[3] in [a, b, c]', 'journal[3] in [a, b]'],
  },
  {
    name: 'RDS Multi-AZ instance',
    source: 'RDS, "Multi-AZ DB instance deployments"',
    layout: 'node db[2] in [a, b]  run RDS(multi_az: true) as store on db',
    without: ['multi_az: true', 'multi_az: false'],
    goal: 'rto: 120s',
  },
  {
    name: 'RDS Multi-AZ cluster',
    source: 'RDS, "Multi-AZ DB cluster deployments"',
    layout: 'node db[3] in [a, b, c]  run RDSCluster as store on db',
    without: ['db[3] in [a, b, c]', 'db[3] in [a, a, b]'],
    goal: 'rto: 35s',
  },
  {
    name: 'Aurora',
    source: 'Aurora, "High availability"',
    layout: 'node db[2] in [a, b]  run Aurora as store on db',
    without: ['db[2] in [a, b]', 'db[2] in a'],
    goal: 'rto: 60s',
  },
  {
    name: 'Aurora global database',
    source: "Aurora's guide, on disaster recovery",
    layout: `node db[2] in a  run Aurora as store on db  node dr[2] in b  run Aurora as spare on dr
      standby spare of store (lag: 5s, failover: 10min)`,
    without: ['dr[2] in b', 'dr[2] in a'],
    fault: 'outage 1 of [a, b]',
    goal: 'rto: 15min, rpo: 5s',
  },
  {
    name: 'ElastiCache Multi-AZ',
    source: 'ElastiCache, "Multi-AZ"',
    layout: 'node db[2] in [a, b]  run ElastiCache(automatic_failover_enabled: true) as store on db',
    without: ['automatic_failover_enabled: true', 'automatic_failover_enabled: false'],
    loses: true,
  },
  {
    name: 'MSK',
    source: 'MSK, "Best practices"',
    layout: 'node db[3] in [a, b, c]  run MSK(replication_factor: 3) as store on db',
    without: ['factor: 3', 'factor: 2'],
    loses: true,
  },
  {
    name: 'OpenSearch with standby',
    source: 'OpenSearch Service, "Multi-AZ"',
    layout: `node db[6] in [a, b, c]  node manager[3] in [a, b, c]
      run OpenSearch(number_of_replicas: 2, awareness: true) as store on data: db, cluster_manager: manager`,
    goal: 'rto: 90s',
    without: ['manager[3] in [a, b, c]', 'manager[3] in [a, b]'],
  },
  {
    name: 'DynamoDB',
    source: "DynamoDB's guide",
    layout: 'node db[3] in [a, b, c]  run DynamoDB as store on db',
    without: ['db[3] in [a, b, c]', 'db[3] in [a, a, b]'],
  },
  {
    name: 'Cloud SQL, regional',
    source: 'Cloud SQL, "About high availability"',
    layout: 'node db[2] in [a, b]  run CloudSQL(availability_type: "REGIONAL") as store on db',
    without: ['REGIONAL', 'ZONAL'],
    goal: 'rto: 60s',
  },
  {
    name: 'Memorystore, Standard Tier',
    source: 'Memorystore, "High availability"',
    layout: 'node db[2] in [a, b]  run Memorystore(tier: "STANDARD_HA") as store on db',
    without: ['STANDARD_HA', 'BASIC'],
    loses: true,
    goal: 'rto: 30s',
  },
  {
    name: 'Azure PostgreSQL',
    source: "Azure's reliability guide",
    layout: 'node db[2] in [a, b]  run AzurePostgres(high_availability: true) as store on db',
    without: ['high_availability: true', 'high_availability: false'],
    goal: 'rto: 120s',
  },
  {
    name: 'Azure SQL Database',
    source: "Azure's reliability guide",
    layout: 'node db[3] in [a, b, c]  run AzureSQL(zone_redundant: true) as store on db',
    without: ['zone_redundant: true', 'zone_redundant: false'],
    goal: 'rto: 30s',
  },
  // These have no product, so the layout itself states the vendor's kind of replication and failover time.
  {
    name: 'AlloyDB, regional',
    source: "AlloyDB's overview",
    layout: 'node db[2] in [a, b]  timing synchronous(delay: 10ms)  run ManagedFailover(failover: 60s) as store on db',
    without: ['db[2] in [a, b]', 'db[2] in a'],
    goal: 'rto: 60s',
  },
  {
    name: 'Cosmos DB',
    source: "Azure's reliability guide",
    layout: 'node db[3] in [a, b, c]  timing synchronous(delay: 10ms)  run ManagedFailover(least: 2) as store on db',
    without: ['db[3] in [a, b, c]', 'db[3] in [a, a, b]'],
  },
  {
    name: 'Azure Managed Redis',
    source: "Azure's reliability guide",
    layout: 'node db[2] in [a, b]  timing synchronous(delay: 10ms)  run ManagedFailover(failover: 15s, synchronous: false) as store on db',
    without: ['db[2] in [a, b]', 'db[2] in a'],
    loses: true,
    goal: 'rto: 15s',
  },
  {
    name: 'Event Hubs',
    source: "Azure's reliability guide",
    layout: 'node db[3] in [a, b, c]  timing synchronous(delay: 10ms)  run ManagedFailover(least: 2) as store on db',
    without: ['db[3] in [a, b, c]', 'db[3] in [a, a, b]'],
  },
];
