/* The failures whose pauses `pauses.test.ts` measures. Each protocol has its defaults, other timeouts, and a slower network. */

export interface PauseCase {
  /** The library files to import, by the name of the protocol. */
  readonly imports: Readonly<Record<string, string>>;
  /** The `node` and `run` lines. */
  readonly system: string;
  readonly latency?: string;
  /** The call that probes the deployment, with its target. */
  readonly call: string;
  /** For a protocol that also answers while it is out of service: the condition that ends the pause. */
  readonly until?: string;
  /** The sets of nodes that fail at once. */
  readonly victims: readonly string[];
  readonly silent?: boolean;
  /** The pauses that add up, each with the number of its nodes that fail if that isn't 1. */
  readonly pauses: readonly (string | readonly [string, number])[];
  /** In seconds: when the system has settled, and the period of its slowest timer, over which the failures are spread. */
  readonly timing: readonly [settled: number, period: number];
}

export const wan = 'lognormal(20ms, 0.3)';
const lan = 'lognormal(0.3ms, 0.5)';

type Variant = Partial<PauseCase> & { readonly with?: string; readonly size?: number };

export function variants(name: string, path: string, base: Omit<PauseCase, 'imports'>, list: readonly Variant[]): PauseCase[] {
  return list.map(({ with: settings = '', size = 3, ...own }) => {
    const merged = { imports: { [name]: path }, ...base, ...own };
    return { ...merged, system: merged.system.replaceAll('SIZE', String(size)).replace('PROTOCOL', `${name}(${settings})`) };
  });
}

export const flat = 'node r[SIZE]  run PROTOCOL on r';
const submit = 'Submit("x") to any(r)';
const write = 'Write(1) to any(r)';
const where = (condition: string, among = 'r') => `${among}.filter(m => ${condition})`;
/** The leader and one other member. */
const withAnother = (leads: string) => [`${where(leads)} | {${where(`not (${leads})`)}.first}`];
const raftLeads = 'm.leader == m';
const election = 'leader election';

const etcd = { EtcdRaft: 'consensus/raft_etcd' };
const standby = where('r.any(p => m in p.standbys)');
const leadingBroker = where('m.leader == m');

export const pauseCases: readonly PauseCase[] = [
  ...variants(
    'Raft',
    'consensus/raft',
    { system: flat, call: submit, victims: [where(raftLeads)], pauses: [election], timing: [1.5, 0.05] },
    [
      { latency: lan },
      { latency: '5ms' },
      { size: 5, with: 'heartbeat: 100ms, election: 1s..2s', latency: wan, timing: [6, 0.1] },
      { size: 5, latency: '5ms', victims: withAnother(raftLeads), pauses: [[election, 2]] },
    ],
  ),
  ...variants(
    'EtcdRaft',
    'consensus/raft_etcd',
    { system: flat, call: 'Put("k", 1) to any(r)', victims: [where(raftLeads)], pauses: [election], timing: [6, 0.1] },
    [
      {},
      { with: 'pre_vote: false, resend: false' },
      { latency: wan, silent: true },
      { size: 5, with: 'heartbeat: 500ms, election: 5s..10s', latency: wan, timing: [20, 0.5] },
    ],
  ),
  ...variants(
    'ErasureStore',
    'storage/erasure_coding',
    {
      system: flat,
      call: 'Put(random(0..1000000000), 1) to r[5]',
      victims: ['r[0]'],
      pauses: ['wait for silent holders'],
      timing: [1, 0.2],
    },
    [
      { size: 6, with: 'upgrade: true' },
      { size: 6, with: 'upgrade: true', victims: ['r[0..1]'], pauses: [['wait for silent holders', 2]] },
      { size: 6, with: 'upgrade: true, repair_every: 1s', latency: wan, timing: [3, 1] },
    ],
  ),
  ...variants(
    'MultiPaxos',
    'consensus/multi_paxos',
    { system: flat, call: submit, victims: [where('m.leading')], pauses: [election], timing: [1, 0.05] },
    [{}, { size: 5, with: 'beat: 200ms, patience: 1s..3s', latency: wan }],
  ),
  ...variants(
    'PrimaryBackup',
    'replication/primary_backup',
    { system: flat, call: write, victims: [where('m.primary')], pauses: ['failover'], timing: [1, 0.03] },
    [{}, { size: 5, with: 'beat: 200ms, patience: 1s..3s', latency: wan }],
  ),
  ...variants('Zab', 'consensus/zab', { system: flat, call: submit, victims: ['r[0]'], pauses: [election], timing: [2, 1.13] }, [
    {},
    { size: 5, latency: wan },
    { silent: true },
    { silent: true, size: 5, with: 'beat: 200ms, patience: 2s..4s', latency: wan },
  ]),
  ...variants('Pbft', 'consensus/pbft', { system: flat, call: submit, victims: ['r[0]'], pauses: ['view change'], timing: [1, 0.1] }, [
    { size: 4 },
    { size: 4, with: 'patience: 3s', latency: wan },
  ]),
  ...variants(
    'HotStuff',
    'consensus/hotstuff',
    { system: flat, call: submit, victims: ['any(r)'], pauses: ['view timeout'], timing: [1, 1] },
    [{ size: 4 }, { size: 4, with: 'patience: 3s', latency: wan }],
  ),
  ...variants(
    'Tendermint',
    'consensus/tendermint',
    { system: flat, call: submit, victims: ['any(r)'], pauses: ['round without a proposal'], timing: [2, 1] },
    [{ size: 4 }, { size: 4, with: 'step: 500ms, propose: 2s, pause: 200ms', latency: wan }],
  ),
  ...variants(
    'ChainReplication',
    'replication/chain_replication',
    {
      system: 'node r[SIZE]  node boss  run PROTOCOL on server: r, master: boss',
      call: write,
      victims: ['any(r)'],
      pauses: ['repair of the chain'],
      timing: [1, 0.03],
    },
    [{}, { size: 4, with: 'beat: 500ms, lease: 2s, patience: 3s', latency: wan, timing: [2, 0.5] }],
  ),
  ...variants(
    'ElasticsearchShard',
    'replication/elasticsearch',
    {
      system: 'node r[SIZE]  node boss[3]  run PROTOCOL on data: r, master: boss',
      call: write,
      victims: ['any(r)'],
      pauses: ['removal of a failed copy'],
      timing: [3, 1.13],
    },
    [
      {},
      { silent: true },
      { silent: true, with: 'check_timeout: 1s', latency: wan },
      { victims: ['any(r)', where('m.leads', 'boss')], pauses: ['master election', 'removal of a failed copy'] },
      {
        silent: true,
        with: 'check_timeout: 1s',
        victims: ['any(r)', where('m.leads', 'boss')],
        pauses: ['master election', 'removal of a failed copy'],
      },
    ],
  ),
  ...variants(
    'MongoReplicaSet',
    'replication/mongo_replica_set',
    {
      system: 'node r[SIZE]  run PROTOCOL on data: r, arbiter: {}',
      call: write,
      victims: [where('m.primary == m')],
      pauses: ['election'],
      timing: [2, 2],
    },
    [
      {},
      { latency: wan, silent: true },
      { size: 5, with: 'election_timeout: 5s', latency: '5ms' },
      { with: 'sync_sources: true', pauses: ['election and catch-up'] },
      { with: 'sync_sources: true', silent: true, pauses: ['election and catch-up'] },
      { with: 'sync_sources: true, w: 1', silent: true, pauses: ['election and catch-up'] },
      { size: 5, with: 'sync_sources: true, election_timeout: 4s', silent: true, pauses: ['election and catch-up'] },
      { system: 'node r[2]  node judge  run PROTOCOL on data: r, arbiter: judge', victims: ['r[0]'] },
    ],
  ),
  ...variants(
    'Patroni',
    'replication/patroni',
    {
      system: 'node r[SIZE]  node kv[3]  run EtcdRaft(heartbeat: 500ms) on kv  run PROTOCOL on postgres: r, etcd: kv',
      call: write,
      victims: [where('m.primary')],
      pauses: ['failover'],
      timing: [25, 10],
    },
    [
      { size: 2 },
      { size: 2, silent: true, latency: wan, with: 'synchronous_mode: true, ttl: 20s, loop_wait: 4s, retry_timeout: 6s' },
      { size: 2, with: 'synchronous_mode: true', victims: [standby], pauses: ['wait for the synchronous standby'] },
      { size: 3, silent: true, with: 'synchronous_mode: true', victims: [standby], pauses: ['wait for the synchronous standby'] },
      { size: 2, with: 'synchronous_mode: true, quorum_commit: true', victims: [standby], pauses: ['wait for a synchronous standby'] },
      {
        size: 3,
        silent: true,
        with: 'synchronous_mode: true, synchronous_node_count: 2',
        victims: [`{${standby}.first}`],
        pauses: ['wait for a synchronous standby'],
      },
      {
        size: 2,
        silent: true,
        victims: [where('m.primary'), where(raftLeads, 'kv')],
        pauses: [election, 'switch to another etcd member', 'failover'],
      },
    ].map((variant) => ({ ...variant, imports: { ...etcd, Patroni: 'replication/patroni' } })),
  ),
  ...variants(
    'RedisSentinel',
    'replication/redis_sentinel',
    {
      system: 'node r[3]  node s[SIZE]  run PROTOCOL on redis: r, sentinel: s',
      call: 'Read()',
      until: '(correct & s).all(m => m.decided > 0)',
      victims: ['r[0]'],
      pauses: ['failover'],
      timing: [20, 10],
    },
    [
      {},
      { size: 5, with: 'down_after: 5s' },
      { with: 'down_after: 3s, from_first_ping: true, staggered: true' },
      {
        with: 'down_after: 5s, failover_timeout: 5s, staggered: true',
        latency: wan,
        victims: ['r[0]', 's[0]'],
        pauses: ['vote among fewer Sentinels', 'failover'],
      },
    ],
  ),
  ...variants(
    'InSyncReplicas',
    'replication/in_sync_replicas',
    {
      system: 'node r[SIZE]  node boss[3]  run PROTOCOL on broker: r, controller: boss',
      call: 'Produce(1) to any(r)',
      victims: [leadingBroker],
      pauses: ['leader failover'],
      timing: [2, 0.5],
    },
    [
      {},
      { with: 'session: 3s, acks_all: false', latency: wan },
      { victims: ['r[1]'], pauses: ['wait for a failed follower'] },
      { with: 'lag: 4s', victims: ['r[1]'], pauses: ['wait for a failed follower'] },
      { victims: [leadingBroker, where('m.active', 'boss')], pauses: ['controller election', 'leader failover'] },
    ],
  ),
  ...variants(
    'ValidatorSigner',
    'ledger/validator_signer',
    {
      // A signer has no operation, so a counter answers the calls that mark the outage.
      system: 'node r[SIZE]  run PNCounter on r  run PROTOCOL on r',
      call: 'Value()',
      until: 'not r[1].signed.is_empty',
      victims: ['r[0]'],
      pauses: ['takeover'],
      timing: [5, 1],
    },
    [{ size: 2 }, { size: 3, with: 'threshold: 2', latency: wan }].map((variant) => ({
      ...variant,
      imports: { PNCounter: 'replication/counter', ValidatorSigner: 'ledger/validator_signer' },
    })),
  ),
  ...variants(
    'LeaderLease',
    'membership/leader_lease',
    {
      system: flat,
      call: 'Act()',
      until: 'correct.any(m => m.leading)',
      victims: [where('m.leading')],
      pauses: [election],
      timing: [20, 2],
    },
    [{}, { latency: wan }, { size: 5, with: 'lease: 2s', latency: '5ms' }, { size: 5, latency: '60ms' }],
  ),
  ...variants(
    'QuorumSide',
    'membership/quorum_side',
    {
      system: 'node r[SIZE]  run Heartbeat on r  run PROTOCOL on r',
      call: 'Get(1)',
      until: 'correct.all(m => m.serves and m.formed > n)',
      victims: ['r[0]'],
      pauses: ['view change'],
      timing: [1, 0.1],
    },
    [{}, { size: 5, with: 'patience: 500ms', latency: wan, timing: [2, 0.1] as const }].map((variant) => ({
      ...variant,
      imports: { Heartbeat: 'membership/heartbeat', QuorumSide: 'membership/quorum_side' },
    })),
  ),
];
