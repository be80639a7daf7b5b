/* The failures that `pauses.test.ts` measures for the protocols that model one product each. */
import { flat, type PauseCase, variants, wan } from './pause-cases.ts';

const first = { call: 'Write(1) to r[1]', victims: ['r[0]'] };

export const productPauseCases: readonly PauseCase[] = [
  ...variants('ManagedFailover', 'replication/managed_failover', { ...first, system: flat, pauses: ['failover'], timing: [3, 1] }, [
    { size: 2, with: 'failover: 1min', latency: wan, silent: true },
    { with: 'failover: 35s, least: 2', victims: ['r[2]'], pauses: ['wait for a failed standby'] },
  ]),
  ...variants('RedisShards', 'replication/redis_cluster', { ...first, system: flat, pauses: ['failover'], timing: [20, 7] }, [
    { size: 6 },
    { size: 6, with: 'node_timeout: 5s', latency: wan, silent: true, timing: [8, 3] },
    { size: 15, with: 'replicas: 2, node_timeout: 2s', timing: [4, 1] },
  ]),
  ...variants(
    'GaleraReplication',
    'replication/galera',
    { ...first, system: 'node r[SIZE]  run PROTOCOL on data: r, arbiter: {}', pauses: ['wait for a failed node'], timing: [3, 1] },
    [{}, { size: 5, with: 'suspect_timeout: 2s', victims: ['r[3]'], latency: wan, silent: true }],
  ),
  ...variants(
    'MySqlOrchestrator',
    'replication/mysql_orchestrator',
    { ...first, system: 'node r[SIZE]  node o[3]  run PROTOCOL on mysql: r, orchestrator: o', pauses: ['failover'], timing: [11, 5] },
    [
      {},
      { silent: true },
      { with: 'semi_sync: true', call: 'Write(1) to r[2]', victims: ['{r[0], r[1]}'], pauses: [['failover', 2]] },
      { size: 2, with: 'semi_sync: true, net_timeout: 4s', latency: wan, silent: true },
      { size: 2, with: 'semi_sync: true', call: 'Write(1) to r[0]', victims: ['r[1]'], pauses: ['fallback to asynchronous replication'] },
    ],
  ),
  ...variants(
    'Votequorum',
    'membership/votequorum',
    {
      system: 'node r[SIZE]  run PROTOCOL on host: r, qdevice: {}, fence: {}',
      call: 'Request() to r[1]',
      victims: ['r[0]'],
      pauses: ['fencing and restart'],
      timing: [4, 1],
    },
    [
      {},
      { system: 'node r[2]  node q  run PROTOCOL on host: r, qdevice: q, fence: {}', with: 'watchdog: 5s, takeover: 20s', latency: wan },
      { system: 'node r[2]  node f  run PROTOCOL on host: r, qdevice: {}, fence: f', with: 'two_node: true' },
    ],
  ),
  ...variants(
    'MnesiaPartitions',
    'membership/mnesia_partitions',
    { ...first, system: flat, pauses: ['wait for a failed node'], timing: [16, 15] },
    [{ silent: true }, { with: 'pause_minority: true, net_ticktime: 8s', latency: wan, silent: true, timing: [4, 2] }],
  ),
  ...variants(
    'LonghornVolume',
    'storage/longhorn_volume',
    {
      ...first,
      system: 'node r[SIZE]  run PROTOCOL on replica: r, worker: r, control: r',
      pauses: ['eviction of the pod'],
      timing: [5, 2],
    },
    [{ with: 'deletes_pods: true, eviction: 60s' }, { victims: ['r[2]'], pauses: ['wait for a failed replica'] }],
  ),
  ...variants(
    'VaultRaft',
    'consensus/raft_vault',
    { system: flat, call: 'Write(1) to any(r)', victims: ['r[0]'], pauses: ['leader election'], timing: [30, 5] },
    [{}, { size: 5, with: 'timeout: 1s', latency: wan, timing: [6, 1] }],
  ),
  ...variants(
    'Qbft',
    'consensus/qbft',
    {
      system: flat,
      call: 'Submit("x") to any(r)',
      // The validator whose turn is next.
      victims: ['r.filter(m => r.count(p => p < m) == m.chain.size mod 4)'],
      pauses: ['round change'],
      timing: [2.1, 0.8],
    },
    [{ size: 4 }, { size: 4, with: 'request_timeout: 4s', latency: wan }],
  ),
];
