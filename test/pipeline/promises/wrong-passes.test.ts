/* Ordinary systems that once passed although they are broken or open. Each has a healthy twin, which needs no scenario or `accept` more. */
import { describe, expect, test } from 'vitest';
import { judge } from '../../support/promises.ts';

const product = (name: string, lines: string): string => `import ${name} from "dsys/products"\nsystem S {\n${lines}\n}`;

const timing = 'timing partially_synchronous(delay: 50ms, gst: 0s)';

const sidecar = (timeout: string): string => `import Heartbeat from "dsys/membership/heartbeat"
  import Registry from "dsys/service/registry"
  ${product(
    'Envoy',
    `node proxy  node pod[3]  node control  node app  channel proxy -- pod with (latency: 40ms)  faults F { crash 1 of pod }
    run Heartbeat(period: 1s, timeout: ${timeout}) on proxy + pod
    run Registry on registry: control, instance: pod
    run Envoy(per_try_timeout: 1s, num_retries: 2) on proxy: proxy, upstream: pod, control_plane: control
    workload users on app { call Request(key: unique) to proxy with (rate: 10/s, timeout: 4s, start: 5s) }
    ${timeout === '100ms' ? 'accept stops of Heartbeat because "It may suspect a pod."' : ''}`,
  )}`;

const group = (crashes: string): string =>
  product(
    'MySQLGroupReplication',
    `node sql[3]  faults F { crash ${crashes} of sql with (for: 20s) }  run MySQLGroupReplication as db on sql
    service Order { needs db  survives F with (rto: 2min) }`,
  );

const chain = (faults: string, target = 'any(validator)'): string =>
  product(
    'CometBFT',
    `node validator[4]  node app  faults F { ${faults} }  run CometBFT on validator
    workload users on app { call Submit(command: unique) to ${target} with (rate: 2/s, timeout: 10s, retries: 2) }`,
  );

const table = (hubs: string): string => `import Kademlia from "dsys/dht/kademlia"
  system S { node hub[${hubs}] (forwards: true)  node peer[8] (forwards: false)  link hub -- peer with (latency: 5ms)  ${timing}
    faults Hub { crash 1 of hub }  faults Peer { crash 1 of peer with (recovers: true) }  run Kademlia on peer }`;

const store = (retries: string): string => `import Raft from "dsys/consensus/raft"
  system S { node server[3]  node app  ${timing}  faults F { crash 1 of server }  run Raft on server
    workload users on app { call Submit(command: unique) to any(server) with (rate: 20/s, timeout: 1s, retries: ${retries}, start: 2s) }
    requires success(Submit) >= 99% under F  scenario Calm under F (duration: 30s, seeds: 1) { } }`;

const checkout = (repair: string): string => `system S { node web[2]  external Payments (mtbf: 30d, mttr: ${repair})
  faults F { crash 1 of web }  service Shop { needs failover(web, after: 10s), Payments  requires downtime <= 1min } }`;

const split = (members: string): string => product('Etcd', `node db[${members}]  faults F { partition with (for: 24h) }  run Etcd on db`);

const till = (loss: string): string => `system S { node shop  node api[2] (capacity: 100/s, cpu: 5ms)
  faults Line { loss ${loss} on shop }  faults F { crash 1 of api }  service Pay { needs serving(api)  requires success >= 99% }
  workload tills on shop { call Pay with (rate: 10/s, timeout: 2s${loss === '1%' ? ', retries: 2' : ''}) } }`;

const config = (channel: string, timeout = '1s'): string =>
  product(
    'Etcd',
    `node db[3]  node app  channel ${channel}  faults F { crash 1 of db }  run Etcd on db
    workload users on app { call Put(key: uniform_key(10), value: unique) to any(db) with (rate: 10/s, timeout: ${timeout}, start: 3s) }`,
  );

const gateway = (rates: string): string =>
  product(
    'Etcd',
    `node db[3] (mtbf: 365d, mttr: 10min)  node gateway ${rates}  faults F { crash 1 of db }  run Etcd on db
    service Api { needs gateway, Etcd  requires availability >= 99.99% }`,
  );

const source = (crash: string): string =>
  product(
    'MySQLReplication',
    `node sql[3]  node orch[3]  faults F { crash 1 of sql ${crash} }
    run MySQLReplication(super_read_only: true, semi_sync_source_enabled: true, semi_sync_source_timeout: 1d, delay_master_promotion: true) as db
      on mysql: sql, orchestrator: orch
    requires downtime(db) <= 2min`,
  );

const carts = (retry: string): string =>
  product(
    'Redis',
    `zone a, b, c  node redis[3] in [a, b, c]  node sentinel[3] in [a, b, c]  node web in b
    faults F { outage any zone with (recovers: true)  partition with (for: 20s) }
    run Redis(down_after: 5s, failover_timeout: ${retry}) on redis: redis, sentinel: sentinel
    ${['lost_writes', 'data_loss', 'split_brain'].map((harm) => `accept ${harm} of Redis because "It holds carts."`).join('\n')}
    workload users on web { call Write(v: unique) to any(redis) with (rate: 2/s, timeout: 200ms, retries: 5, start: 1s) }`,
  );

const ledger = (patience: string): string => `import Pbft from "dsys/consensus/pbft"
  system S { node replica[4]  ${timing}  faults F { crash 1 of replica }  run Pbft(patience: ${patience}) on replica }`;

const shop = (rate: string): string => `system S { node web[2] (capacity: 50/s)  faults F { crash 1 of web }
  service Shop { needs serving(40/s, web) }  workload users { call Shop with (rate: ${rate}, timeout: 1s) } }`;

const slowLeader = (factor: string): string => `import Raft from "dsys/consensus/raft"
  system S { node db[3]  node app  ${timing}  channel nodes -- nodes with (latency: 30ms)  faults F { slow 1 of db with (factor: ${factor}) }
    run Raft(heartbeat: 500ms, election: 20s..40s) on db
    workload users on app { call Submit(command: unique) to any(db) with (rate: 2/s, timeout: 2s, retries: 4) } }`;

const grayLeader = (factor: string): string => `import Etcd from "dsys/products"
  system S { node db[3]  node app  channel nodes -- nodes with (latency: 30ms)  faults F { slow 1 of db with (factor: ${factor}) }
    run Etcd(heartbeat_interval: 400ms, election_timeout: 5s) on db
    workload users on app { call Put(key: "a", value: unique) to any(db) with (rate: 2/s, timeout: 2s, retries: 2) } }`;

const restart = (lines: string, faults: string, links = 'link db -- vault'): string => `system S {
    zone eu, us  node db in eu (forwards: false)  node api in us (forwards: false)  node vault[2] in us (forwards: false)
    ${links}  link api -- db + vault[0]  faults F { outage 1 of [eu] with (for: 2s)  ${faults} }
    service Shop { needs db, api  survives F with (rto: 5s)  ${lines} }`;

const [startsService, startsGroup] = ['starts_after atleast(2, vault) }', '} dependencies of db { starts_after atleast(2, vault) }'];
const startsBehind = 'starts_after Keys } service Keys { needs vault[0]  survives F with (rto: 5s) }';
const vaultCut = 'cut 1 of links(db, vault[0])';

const coupons = (grace: string): string => `system S {
    node web (forwards: false)  node db[4] (forwards: false)  node core[2] (forwards: true)
    link core[0] -- core[1]  link web + db -- core[0]  link web + db[1] + db[3] -- core[1]  faults F { crash 1 of core with (for: 10s) }
    service Shop { needs web, grace(atleast(4, db), for: ${grace})  requires downtime <= 8s } }`;

const backoff = (length: string): string => `import Pbft from "dsys/consensus/pbft"
  system S { node replica[4]  ${timing}  faults F { partition with (for: ${length}) }  run Pbft on replica }`;

const election = (goal: string): string => `import Raft from "dsys/consensus/raft"
  system S { node db[3]  ${timing}  faults F { pause 2 of db with (for: 30s) }  run Raft(heartbeat: 500ms, election: 50s..100s) on db
    requires downtime(Raft) <= ${goal} }`;

const far = 'db -- db with (latency: 40ms)';

const splitLedger = (patience: string): string => `import Pbft from "dsys/consensus/pbft"
  system S {
    node db[4]  node app  ${timing}  faults F { partition with (for: 20s) }
    run Pbft(patience: ${patience}) on db
    workload users on app { call Submit(command: unique) to any(db) with (rate: 1/s, timeout: 3s, retries: 4) }
  }`;

const retryingLedger = (retries: number, goal = ''): string => `import Pbft from "dsys/consensus/pbft"
  system S {
    node db[4] (cpu: 10ms)  node app  ${timing}  faults F { partition with (for: 20s) }
    run Pbft(patience: 30s) on db
    workload users on app { call Submit(command: unique) to any(db) with (rate: 2/s, timeout: 3s, retries: ${retries}) }
    ${goal}
  }`;

const pausedLedger = (cpu: string): string => `import Pbft from "dsys/consensus/pbft"
  system S {
    node db[4] (cpu: ${cpu})  node app  ${timing}  faults F { pause 1 of db with (for: 15s) }  run Pbft on db
    workload users on app { call Submit(command: unique) to db[0] with (rate: 1/s, timeout: 2s, retries: 2) }
  }`;

const busyLeader = (rate: string): string => `import Raft from "dsys/consensus/raft"
  system S {
    node db[3] (cpu: 20ms)  node app  ${timing}  run Raft(heartbeat: 500ms, election: 2s..4s) on db
    workload users on app { call Submit(command: unique) to any(db) with (rate: ${rate}, timeout: 2s, retries: 4) }
  }`;

const repeatingStore = (resend: boolean): string => `import EtcdRaft from "dsys/consensus/raft_etcd"
  system S {
    node db[4] (cpu: 10ms)  node app  ${timing}  faults F { pause 1 of db with (for: 15s) }  run EtcdRaft(resend: ${resend}) on db
    workload users on app { call Put(key: "a", value: unique) to db[0] with (rate: 1/s, timeout: 2s, retries: 2) }
  }`;

const tightGoal = 'requires downtime(Pbft) <= 65s';

const slowGossip = (step: string): string => `import Tendermint from "dsys/consensus/tendermint"
  system S {
    node db[4]  node app  ${timing}  faults F { partition with (for: 30s) }
    run Tendermint(step: ${step}) on db
    workload users on app { call Submit(command: unique) to any(db) with (rate: 1/s, timeout: 3s, retries: 4) }
  }`;

const sharedStore = (store: string): string => `system S {
    node web (capacity: 100/s)  node db[2] (capacity: 100/s)  node index (capacity: 100/s)  faults F { slow 1 of db }
    workload users { call Ledger with (rate: 60/s) }
    service Ledger { needs failover(serving(db), serving(web, calls: 0.1), after: 1s) }
    service Search { needs serving(40/s, ${store})  survives F with (rto: 20s) }
  }`;

const behindRelays = (length: string): string => `import Etcd from "dsys/products"
  system S {
    node app (forwards: false)  node db[3] (forwards: false)  node relay[2]  link app + db -- relay
    run Etcd(heartbeat_interval: 400ms, election_timeout: 8s) on db  faults F { partition with (for: ${length}) }
    workload users on app { call Put(key: "a", value: unique) to any(db) with (rate: 1/s, timeout: 2s, retries: 4) }
  }`;

describe.each([
  ['an election after a split between members and their relays', behindRelays('58s'), behindRelays('20s'), 'breaks'],
  ['a stated rate that stays on a slow node', sharedStore('db'), sharedStore('index'), 'breaks'],
  ['retries that pile up in a stop', retryingLedger(4), retryingLedger(0), 'breaks'],
  ['retries that pile up at a paused member', pausedLedger('50ms'), pausedLedger('1ms'), 'breaks'],
  ['waiting calls that a protocol repeats', repeatingStore(true), repeatingStore(false), 'breaks'],
  ['an overload that is only estimated', busyLeader('20/s'), busyLeader('1/s'), 'breaks'],
  ['retries that pile up beyond a goal', retryingLedger(4, tightGoal), retryingLedger(0, tightGoal), 'breaks'],
  ['votes that are repeated long after a split', slowGossip('12s'), slowGossip('1s'), 'breaks'],
  ['a split that is shorter than the wait for a view change', splitLedger('50s'), splitLedger('1s'), 'breaks'],
  ['a part that needs an accepted one', sidecar('100ms'), sidecar('3s'), 'breaks'],
  ['a group that stays blocked', group('2'), group('1'), 'breaks'],
  ['a caller with one target', chain('crash 1 of validator', 'validator[0]'), chain('crash 1 of validator'), 'breaks'],
  ['peers behind one hub', table('1'), table('2'), 'breaks'],
  ['a goal with an empty scenario', store('0'), store('9'), 'breaks'],
  ['a slow external service', checkout('2h'), checkout('30s'), 'breaks'],
  ['a long split', split('4'), split('5'), 'breaks'],
  ['callers that lose requests', till('30%'), till('1%'), 'breaks'],
  ['a chain that loses messages', chain('loss 60%'), chain('loss 1%'), 'breaks'],
  ['a lossy channel', config('db -- db with (loss: 80%)'), config('db -- db with (loss: 1%)'), 'breaks'],
  ['a node without failure rates', gateway(''), gateway('(mtbf: 365d, mttr: 10min)'), 'open'],
  ['a source that restarts read-only', source('with (for: 5s)'), source(''), 'breaks'],
  ['a failover that is repeated late', carts('3min'), carts('10s'), 'breaks'],
  ['a short timeout', config(far, '100ms'), config(far), 'breaks'],
  ['a patient view change', ledger('10min'), ledger('1s'), 'breaks'],
  ['more calls than the stated rate', shop('300/s'), shop('30/s'), 'breaks'],
  ['a slow leader', slowLeader('200'), slowLeader('3'), 'breaks'],
  ['a leader that only a larger slowdown would depose', grayLeader('500'), grayLeader('3'), 'breaks'],
  ['a start without a link to its item', restart(startsService, vaultCut), restart(startsService, ''), 'breaks'],
  ['a start without a link to a service', restart(startsBehind, vaultCut), restart(startsBehind, ''), 'breaks'],
  ['a node that starts without a link to its item', restart(startsGroup, vaultCut), restart(startsGroup, ''), 'breaks'],
  ['a node that has no route to its item', restart(startsGroup, '', 'link db -- vault[1]'), restart(startsGroup, ''), 'breaks'],
  ['a lost relay that outlasts a grace', coupons('1s'), coupons('9s'), 'breaks'],
  ['timeouts that double in a partition', backoff('40s'), backoff('20s'), 'breaks'],
  ['a timeout just before a partition ends', backoff('31s'), backoff('29s'), 'breaks'],
  ['a long election after a pause', election('2min'), election('3min'), 'open'],
])('%s', (_, text, twin, expected) => {
  test.each(['check', 'test'] as const)(`is ${expected === 'open' ? 'open' : 'broken'} in %s`, async (command) => {
    const { mark, errors } = await judge(text, command);
    expect(mark).toBe(expected);
    expect(errors.filter(({ code }) => code < 'DS3000')).toEqual([]);
  });

  test('has a twin that holds', async () => {
    const { errors, open } = await judge(twin, 'test');
    expect([...errors.map(({ message, why }) => `${message} ${why}`), ...open]).toEqual([]);
  });
});

test('a run that also stops an accepted deployment explains the broken promise', async () => {
  const { errors } = await judge(
    `import Raft from "dsys/consensus/raft"
    system S {
      zone a, b, c  node local[3] in a  node db[3] in [a, b, c]  node app in b  ${timing}  faults F { outage 1 of [a] }
      run Raft as sidecar on local  run Raft as store on db  accept stops of sidecar because "It serves one zone."
      accept lost_writes of sidecar because "It is a cache."
      workload users on app { call store.Submit(command: unique) to any(db) with (rate: 5/s, timeout: 1s) }
      requires success(users) >= 99%
    }`,
    'test',
  );
  expect(errors.map(({ code }) => code)).toEqual(['DS5040']);
  expect(errors[0]!.run!.explanation?.subject).not.toMatchObject({ name: 'sidecar' });
});
