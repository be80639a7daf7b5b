/** How today's verdicts on a shipped file of the last release are meant to differ. A failure of the test prints the lines. */
export interface Difference {
  readonly path: string;
  readonly gone?: readonly string[];
  readonly added?: readonly string[];
  readonly reason: string;
}

const tooLong = 'A stop of over a minute is an error, unless a goal allows it.';
const refuted = 'A generated run breaks a promise.';
const confirmed = 'Generated runs confirm what was not checked.';
const undecided = 'Neither the calculation nor the generated runs of `check` decide a promise.';
const acceptedPart = 'What stops with an accepted part is judged too.';

export const differences: readonly Difference[] = [
  {
    path: 'examples/authorities.dsys',
    added: ['Banks: open', 'Banks: risk'],
    reason: 'A partition that moves can reverse confirmed blocks, and after one of a whole minute the chain resumes too late.',
  },
  {
    path: 'test/library-tests/ledger/proof_of_authority.dsys',
    added: [
      ...['Admitted', 'Cloned', 'GethDeadlock', 'Halves', 'LostDisks', 'TwoConfirmations'].map((system) => `${system}: risk`),
      'information DS3001 under NewDisks',
    ],
    reason: "The same risk as in the example. A signer that has lost its disk can also seal on the minority's side.",
  },
  {
    path: 'test/library-tests/ledger/proof_of_authority.dsys',
    gone: ['Cloned: holds'],
    added: ['Cloned: breaks', 'error DS5040 under Byzantine'],
    reason: refuted,
  },
  {
    path: 'examples/redis-sentinel.dsys',
    gone: ['Sentinel: holds'],
    added: ['Sentinel: breaks', 'error DS3002 under OneMachine'],
    reason: 'A partition can make an attempt to fail over miss, and the default `failover_timeout` delays the next by 6 min.',
  },
  {
    path: 'test/library-tests/replication/redis_sentinel.dsys',
    gone: ['PrimaryFails: holds', 'TriesAgain: holds'],
    added: ['PrimaryFails: breaks', 'TriesAgain: breaks', 'error DS3002 under One', 'error DS3902 under OneOfEach'],
    reason: 'The same failed attempt as in the example, and a failover of over a minute.',
  },
  {
    path: 'test/library-tests/ledger/validator_signer.dsys',
    gone: ['JustInTime: holds'],
    added: ['FarApart.Late fails', 'JustInTime.Restarts fails', 'JustInTime: breaks', 'error DS3002'],
    reason: 'A signature with a shared key takes three round trips, and `Voted` needs both signatures of a block.',
  },
  {
    path: 'test/library-tests/broadcast/random_walk.dsys',
    added: ['information DS3005 under One'],
    reason: 'Its members need routes between them, and the crash that this system expects to do harm cuts them.',
  },
  { path: 'examples/longhorn-volumes.dsys', added: ['information DS3902 under OneNode'], reason: acceptedPart },
  { path: 'examples/ewd840.dsys', added: ['Ring: holds'], reason: confirmed },
  { path: 'examples/ewd998.dsys', added: ['Ring: holds'], reason: confirmed },
  { path: 'examples/retry-storm.dsys', added: ['Melts: holds'], reason: confirmed },
  { path: 'test/library-tests/broadcast/flooding.dsys', added: ['Lossy: holds'], reason: confirmed },
  { path: 'test/library-tests/consensus/jolteon.dsys', added: ['OneChain: holds'], reason: confirmed },
  { path: 'test/library-tests/dht/chord.dsys', added: ['Lossy: holds'], reason: confirmed },
  { path: 'test/library-tests/dht/kademlia.dsys', added: ['Lossy: holds'], reason: confirmed },
  { path: 'test/library-tests/ledger/delegated_proof_of_stake.dsys', added: ['LostDisks: holds'], reason: confirmed },
  { path: 'test/library-tests/ledger/proof_of_work.dsys', added: ['CutOff: holds'], reason: confirmed },
  { path: 'test/library-tests/membership/swim.dsys', added: ['Hasty: holds', 'NoHelp: holds'], reason: confirmed },
  { path: 'test/library-tests/service/cache.dsys', added: ['TwoHomes: holds'], reason: confirmed },
  { path: 'test/library-tests/service/retry.dsys', added: ['Storming: holds'], reason: confirmed },
  { path: 'test/library-tests/streaming/exactly_once.dsys', added: ['ProcessorRestarts: holds'], reason: confirmed },
  { path: 'test/library-tests/streaming/stream_operators.dsys', added: ['Restarts: holds'], reason: confirmed },
  { path: 'test/library-tests/transaction/saga.dsys', added: ['Recovering: holds'], reason: confirmed },
  { path: 'test/library-tests/transaction/two_phase_commit.dsys', added: ['Recovering: holds'], reason: confirmed },
  {
    path: 'examples/cap.dsys',
    gone: ['Consistent: holds'],
    added: ['Consistent: breaks', 'Consistent: open', 'error DS5040 under Cut'],
    reason: refuted,
  },
  {
    path: 'examples/phi-accrual.dsys',
    gone: ['Fixed: holds'],
    added: ['Fixed: breaks', 'Fixed: open', 'error DS5040 under One'],
    reason: refuted,
  },
  {
    path: 'test/library-tests/consistency/sessions.dsys',
    gone: ['Admitted: holds'],
    added: ['Admitted: breaks', 'error DS5040 under Two'],
    reason: refuted,
  },
  {
    path: 'test/library-tests/ledger/stellar.dsys',
    gone: ['Majorities: holds'],
    added: ['Majorities: breaks', 'error DS5040 under Down'],
    reason: refuted,
  },
  {
    path: 'test/library-tests/consensus/pbft.dsys',
    added: ['Admitted: risk', 'LostDisks: risk'],
    reason: 'Timeouts double during a partition, which delays the view change after it.',
  },
  {
    path: 'test/library-tests/consensus/qbft.dsys',
    added: ['Forgetful: risk', 'NewDisk: risk'],
    reason: 'Timeouts double during a partition, which delays the round change after it.',
  },
  {
    path: 'test/library-tests/consensus/hotstuff.dsys',
    gone: ['Admitted: holds'],
    added: ['Admitted: breaks', 'Admitted: risk', 'LostDisks: risk', 'error DS5040 under OneDown'],
    reason: 'Timeouts grow during a partition. If just a quorum is left, one replica can then stay a turn ahead of the others.',
  },
  {
    path: 'test/library-tests/ledger/proof_of_stake.dsys',
    gone: ['Admitted: holds'],
    added: ['Admitted: breaks', 'error DS5040 under Down'],
    reason: refuted,
  },
  {
    path: 'test/library-tests/replication/mongo_replica_set.dsys',
    gone: ['OneByzantine: holds'],
    added: ['OneByzantine: breaks', 'error DS5040 under Byzantine'],
    reason: refuted,
  },
  {
    path: 'test/library-tests/replication/patroni.dsys',
    gone: ['Failsafe: holds', 'Sluggish: holds', 'Synchronous: holds', 'Watched: holds'],
    added: [
      'Failsafe: breaks',
      'Sluggish: breaks',
      'Synchronous: breaks',
      'Watched: breaks',
      'error DS5040 under Both',
      'error DS5040 under Network',
      'error DS5040 under Network',
      'error DS5040 under Network',
    ],
    reason: refuted,
  },
  {
    path: 'test/library-tests/transaction/three_phase_commit.dsys',
    added: ['Mute: breaks', 'Recovering: holds', 'error DS5040 under Omits'],
    reason: refuted,
  },
  {
    path: 'examples/hotstuff-consortium.dsys',
    gone: ['VotesToTheLeader: holds'],
    added: ['VotesToTheLeader: breaks', 'error DS3902 under Byzantine'],
    reason: tooLong,
  },
  { path: 'examples/proxmox-qdevice.dsys', gone: ['Lab: holds'], added: ['Lab: breaks', 'error DS3902 under OneMachine'], reason: tooLong },
  {
    path: 'examples/rabbitmq-partitions.dsys',
    gone: ['Brokers: holds'],
    added: ['Brokers: breaks', 'error DS3902 under OneZone', 'error DS3902 under Split'],
    reason: tooLong,
  },
  {
    path: 'examples/search-tiebreaker.dsys',
    gone: ['Tiebreaker: holds'],
    added: ['Tiebreaker: breaks', 'error DS3902 under OneZone'],
    reason: tooLong,
  },
  { path: 'test/library-tests/membership/mnesia_partitions.dsys', added: ['Ignore: breaks', 'error DS3014 under Split'], reason: tooLong },
  {
    path: 'test/library-tests/membership/votequorum.dsys',
    gone: ['ThreeHosts: holds', 'WithQDevice: holds'],
    added: [
      'Frozen: breaks',
      'ThreeHosts: breaks',
      'TwoDevices: breaks',
      'TwoNodeWatchdog: breaks',
      'WithQDevice: breaks',
      'error DS3014 under One',
      'error DS3014 under One',
      'error DS3014 under Split',
      'error DS3014 under Split',
      'error DS3014 under Still',
    ],
    reason: tooLong,
  },
  {
    path: 'test/library-tests/replication/elasticsearch.dsys',
    gone: ['DedicatedMasters: holds', 'FourMasters: holds', 'OneByzantine: holds', 'Tiebreaker: holds'],
    added: [
      'DedicatedMasters: breaks',
      'FourMasters: breaks',
      'OneByzantine: breaks',
      'Tiebreaker: breaks',
      'error DS3902 under Byzantine',
      'error DS3902 under One',
      'error DS3902 under One',
      'error DS3902 under Zone',
    ],
    reason: tooLong,
  },
  {
    path: 'test/library-tests/replication/mysql_orchestrator.dsys',
    gone: ['Asynchronous: holds', 'Blocked: holds', 'FallsBack: holds', 'OneByzantine: holds'],
    added: [
      'Asynchronous: breaks',
      'Blocked: breaks',
      'ComesBack: breaks',
      'FallsBack: breaks',
      'NewDisk: breaks',
      'OneByzantine: breaks',
      'error DS3014 under One',
      'error DS3902 under Compromised',
      'error DS3902 under One',
      'error DS3902 under One',
      'error DS3902 under One',
      'error DS3902 under Wipe',
    ],
    reason: tooLong,
  },
  {
    path: 'test/library-tests/service/bulkhead.dsys',
    gone: ['Admitted: holds'],
    added: ['Admitted: breaks', 'error DS3014 under Some'],
    reason: tooLong,
  },
  {
    path: 'test/library-tests/service/registry.dsys',
    gone: ['Preserving: holds'],
    added: ['Preserving: breaks', 'error DS3014 under Some'],
    reason: tooLong,
  },
  {
    path: 'test/library-tests/broadcast/gossipsub.dsys',
    gone: ['OneByzantine: holds', 'information DS3001 under Byzantine'],
    added: ['OneByzantine.Slander fails', 'OneByzantine: breaks', 'OneByzantine: risk', 'error DS2090'],
    reason: 'GossipSub signs its messages, so the forgery that the file expects fails.',
  },
  { path: 'examples/load-balancer.dsys', added: ['Turns: open'], reason: undecided },
  { path: 'examples/patroni-etcd.dsys', added: ['Asynchronous: open'], reason: undecided },
  { path: 'examples/site-availability.dsys', added: ['Site: open'], reason: undecided },
  { path: 'examples/stellar-seven-orgs.dsys', added: ['OneOrganisationAlone: open', 'SevenOrganisations: open'], reason: undecided },
];
