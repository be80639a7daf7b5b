/** How today's verdicts on a shipped file of the last release are meant to differ. A failure of the test prints the lines. */
export interface Difference {
  readonly path: string;
  readonly gone?: readonly string[];
  readonly added?: readonly string[];
  readonly reason: string;
}

export const differences: readonly Difference[] = [
  {
    path: 'test/library-tests/service/retry.dsys',
    gone: ['Recovering: not-checked', 'Storming: not-checked'],
    reason: 'The upgraded `pause` budget allows no slow nodes, which no requirement of `Retry` covers.',
  },
  {
    path: 'examples/redis-sentinel.dsys',
    gone: ['Sentinel: holds'],
    added: ['Sentinel: breaks', 'error DS3002 under OneMachine'],
    reason: 'A partition can make an attempt to fail over miss, and the default `failover_timeout` delays the next by 6 min.',
  },
  {
    path: 'test/library-tests/replication/redis_sentinel.dsys',
    gone: ['PrimaryFails: holds'],
    added: ['PrimaryFails: breaks', 'error DS3002 under One'],
    reason: 'The same failed attempt as in the example.',
  },
  {
    path: 'test/library-tests/ledger/validator_signer.dsys',
    gone: ['JustInTime: holds'],
    added: ['FarApart.Late fails', 'JustInTime.Restarts fails', 'JustInTime: breaks', 'error DS3002'],
    reason: 'A signature with a shared key takes three round trips, and `Voted` needs both signatures of a block.',
  },
  {
    path: 'test/library-tests/broadcast/random_walk.dsys',
    added: ['OneWay: accepted', 'information DS3005 under One'],
    reason: 'Its members need routes between them, and the crash that this system expects to do harm cuts them.',
  },
];
