import { describe, expect, test } from 'vitest';
import { mentioned, withDependencies } from '../../src/analysis/facts/mentions.ts';
import { risksOf } from '../../src/analysis/views/summary/risks.ts';
import { Workspace } from '../../src/language/frontend/workspace.ts';
import { checkFile } from '../../src/pipeline/check.ts';
import { library, libraryFile } from '../support/library.ts';

/*
 * No parameter of the library may switch a guarantee off in silence. `describeLibrary` adds the other half: a system whose runs
 * break a property or a consistency model has a finding or a risk.
 */

const protocols = library.list().flatMap((path) => libraryFile(path).protocols);

/** Switches that no requirement and no risk needs to mention, with the reason. */
const harmless = {
  'Cache.policy': 'It decides only which key is evicted.',
  'CircuitBreaker.always_one': 'Every request is answered either way.',
  'EtcdRaft.pre_vote': 'Without it, a member that returns costs one more election.',
  'EtcdRaft.resend': 'Without it, the writes of one failover time out, as calls to the failed leader do.',
  'GossipSub.flood_publish': 'It only changes how fast a message spreads, which the `spreads` line states.',
  'GossipSub.idontwant': 'It only saves duplicates.',
  'LightClientRelay.ordered': 'Unordered channels are the default, and each packet is still received once.',
  'LoadBalancer.strategy': 'It decides only which healthy backend gets a request.',
  'MeshProxy.always_one': 'Every request is answered either way.',
  'MongoReplicaSet.chaining': 'The requirements never count on it.',
  'MongoReplicaSet.sync_sources': 'It only lengthens a failover, which the `pauses` line states.',
  'Mysticeti.waits_for_crashed': 'It only lengthens a round whose leader has crashed.',
  'Patroni.quorum_commit': 'As many servers may fail either way. It only avoids a wait, which the `pauses` line states.',
  'ProofOfWork.push_own': 'It only saves a round trip, on which the requirements never count.',
  'Raft.watches_leader': 'It only shortens a failover, which the `pauses` line states.',
  'RedisSentinel.staggered': 'It only shifts the moment of the second at which each Sentinel pings.',
  'Retry.cancels': 'It matters only for answers that come after the timeout, which a requirement rules out.',
  'Retry.jitter': 'It changes when retries are sent, not how many.',
  'Retry.throttle': 'Retries stay within the budget either way.',
};

const switchesOf = ({ parameters }: (typeof protocols)[number]) =>
  parameters.filter(({ type }) => type.kind === 'Bool' || type.kind === 'Enum').map(({ name }) => name);

test('each switch is mentioned by a requirement or a risk, or is listed as harmless', () => {
  const silent = protocols.flatMap((protocol) => {
    const named = mentioned(withDependencies(protocol, [protocol.requirements, protocol.risks]), 'parameter');
    return switchesOf(protocol).flatMap((name) => (named.has(name) ? [] : `${protocol.name}.${name}`));
  });
  expect(silent.sort()).toEqual(Object.keys(harmless));
});

test('each switch that turns off an invariant, or by which the application accepts something, is the condition of a risk', () => {
  const silent = protocols.flatMap((protocol) => {
    const inRisks = mentioned(
      protocol.risks.map(({ condition }) => condition),
      'parameter',
    );
    const inInvariants = mentioned(protocol.invariants, 'parameter');
    const waivers = protocol.parameters.filter(({ documentation }) => /\bapplication accepts\b/.test(documentation));
    return switchesOf(protocol)
      .filter((name) => (inInvariants.has(name) || waivers.some((each) => each.name === name)) && !inRisks.has(name))
      .map((name) => `${protocol.name}.${name}`);
  });
  expect(silent.filter((name) => !(name in harmless))).toEqual([]);
});

describe('weak settings', () => {
  const workspace = new Workspace({ readText: () => undefined, library });

  /** The outcomes of the errors, and of the risks after "risk". */
  function outcomesOf(path: string, run: string, faults: string): string[] {
    const uri = 'file:///weak.dsys';
    workspace.setText(
      uri,
      `import ${/^\w+/.exec(run)} from "dsys/${path}"
      system S {
        zone a, b, c
        node x[3] in [a, b, c]  node y[3] in [a, b, c]  node z[9] in [a, b, c]  node one in a
        timing partially_synchronous(delay: 5ms, gst: 0s)
        faults F { ${faults} }
        run ${run}
      }`,
    );
    const { findings, systems } = checkFile(workspace, uri);
    const errors = findings.filter(({ severity }) => severity === 'error').flatMap(({ outcomes, message }) => outcomes ?? message);
    const system = systems[0]?.system;
    const risks = system ? risksOf(system) : [];
    expect(risks.filter(({ text }) => !text.includes(': '))).toEqual([]);
    return [...new Set([...errors, ...risks.flatMap(({ outcomes }) => outcomes.map((outcome) => `risk ${outcome}`))])];
  }

  const [restart, gone, split] = ['crash 1 of x with (recovers: true)', 'crash 1 of x', 'partition with (for: 10s)'];
  const weak = 'LeaderlessStore(reads: 1, writes: 1, eventual: true) on x';
  const redis = (appendonly: boolean) => `RedisSentinel(appendonly: ${appendonly}) on redis: x, sentinel: y`;
  const kafka = (least: number) => `InSyncReplicas(min_in_sync: ${least}) on broker: x, controller: y`;

  test.each([
    ['replication/leaderless', 'LeaderlessStore on x', gone, []],
    ['replication/leaderless', 'LeaderlessStore on z', 'outage 1 of [a, b, c]', []],
    ['replication/leaderless', weak, restart, ['risk stale_reads']],
    ['replication/leaderless', weak, gone, ['lost_writes', 'risk stale_reads']],
    ['replication/leaderless', 'LeaderlessStore(reads: 3, writes: 1) on x', gone, ['lost_writes', 'stops']],
    ['replication/leaderless', 'LeaderlessStore(sloppy: true, eventual: true) on x', restart, ['risk stale_reads']],
    ['replication/multi_primary', 'MultiPrimary(lossy: true) on x', gone, ['risk stale_reads', 'risk lost_writes']],
    ['replication/counter', 'PNCounter on x', restart, ['risk stale_reads']],
    ['replication/counter', 'PNCounter on x', gone, ['risk stale_reads', 'risk lost_writes']],
    ['replication/redis_sentinel', redis(false), restart, ['lost_writes', 'data_loss']],
    ['replication/redis_sentinel', redis(true), restart, ['lost_writes']],
    ['replication/redis_sentinel', redis(false), `${gone}  crash 1 of y with (recovers: true)`, ['lost_writes']],
    ['replication/redis_sentinel', redis(false), 'outage 1 of [a, b, c] with (recovers: true)', ['lost_writes', 'data_loss']],
    ['replication/in_sync_replicas', kafka(2), gone, []],
    ['replication/in_sync_replicas', kafka(1), `${gone}  ${split}`, ['stops', 'risk lost_writes']],
    ['replication/chain_replication', 'ChainReplication on server: x, master: one', `${gone}  ${split}`, ['risk lost_writes']],
    ['replication/register', 'Register(write_back: false) on x', gone, ['risk stale_reads']],
    ['storage/replicated_blocks', 'ReplicatedBlocks(acks: 1) on server: x, master: one, gateway: y', gone, ['stops', 'risk lost_writes']],
    ['streaming/event_bus', 'EventBus on broker: one, subscriber: x', restart, ['risk lost_writes']],
    ['service/cache', 'Cache on cache: x, store: one', restart, ['risk stale_reads']],
    ['service/retry', 'Retry(attempts: 1) on client: y, server: x', restart, []],
    ['service/registry', 'Registry(preserve: 85%) on registry: y, instance: x', gone, ['risk stale_reads']],
  ])('%s: %s under %s', (path, run, faults, expected) => {
    expect(outcomesOf(path, run, faults)).toEqual(expected);
  });

  const pause = (length: string) => `pause 1 of x with (for: ${length})`;
  const partition = (length: string) => `partition with (for: ${length})`;

  test.each([
    ['service/registry', 'Registry(renewal: 30s, ttl: 180s) on registry: y, instance: x', '149s', '151s', 'stops'],
    ['membership/swim', 'Swim on x', '2s', '5s', 'stops'],
    ['membership/heartbeat', 'Heartbeat on x', '300ms', '450ms', 'stops'],
    ['membership/phi_accrual', 'PhiAccrual on x', '2s', '5s', 'stops'],
    ['dht/discovery', 'PeerDiscovery on x', '40s', '50s', 'stops'],
    ['streaming/event_bus', 'EventBus on broker: one, subscriber: x', '3s', '5s', 'lost_writes'],
  ])('%s: %s tolerates a silence of %s, but not one of %s', (path, run, short, long, outcome) => {
    for (const fault of [pause, partition]) {
      expect(outcomesOf(path, run, fault(short))).not.toContain(`risk ${outcome}`);
      expect(outcomesOf(path, run, fault(long))).toContain(`risk ${outcome}`);
    }
    expect(outcomesOf(path, run, 'partition')).toContain(`risk ${outcome}`);
    expect(outcomesOf(path, run, restart)).not.toContain('risk stops');
  });

  test.each([
    ['consensus/raft', 'Raft(election: 1s..@) on x'],
    ['consensus/raft_etcd', 'EtcdRaft(election: 1s..@) on x'],
    ['consensus/multi_paxos', 'MultiPaxos(patience: 1s..@) on x'],
    ['consensus/paxos', 'Paxos(patience: 1s..@) on x'],
    ['consensus/zab', 'Zab(patience: 10s..@) on x'],
    ['consensus/pbft', 'Pbft(patience: @) on z'],
    ['consensus/hotstuff', 'HotStuff(patience: @) on z'],
    ['consensus/jolteon', 'Jolteon(patience: @ / 2) on z'],
    ['consensus/minimmit', 'Minimmit(patience: @) on z'],
    ['consensus/mysticeti', 'Mysticeti(patience: @) on z'],
    ['consensus/tendermint', 'Tendermint(propose: @ - 2s) on z'],
    ['membership/leader_lease', 'LeaderLease(lease: @) on x'],
    ['replication/primary_backup', 'PrimaryBackup(patience: 1s..@) on x'],
    ['replication/redis_sentinel', 'RedisSentinel(down_after: @) on redis: x, sentinel: y'],
    ['replication/in_sync_replicas', 'InSyncReplicas(session: @) on broker: x, controller: y'],
    ['replication/chain_replication', 'ChainReplication(patience: @) on server: x, master: one'],
    ['service/load_balancer', 'LoadBalancer(period: @ / 4) on balancer: y, backend: x'],
    ['service/retry', 'Retry(timeout: @) on client: y, server: x'],
  ])('%s: %s names a failover that waits for more than a minute', (path, run) => {
    expect(outcomesOf(path, run.replace('@', '60s'), restart)).not.toContain('risk stops');
    expect(outcomesOf(path, run.replace('@', '61s'), restart)).toContain('risk stops');
  });

  test('a partition that outlasts its patience makes Kademlia miss pairs', () => {
    expect(outcomesOf('dht/kademlia', 'Kademlia on z', partition('100ms'))).not.toContain('risk stale_reads');
    expect(outcomesOf('dht/kademlia', 'Kademlia on z', split)).toContain('risk stale_reads');
  });
});
