// Systems whose words or pictures are easy to get wrong.

/** `lines` come after the partition. */
export const store = (lines: string = ''): string => `import Raft from "dsys/consensus/raft"
system Store {
  zone east, west
  node server[5] in [east, east, east, west, west]
  node app[2] in [east, west]
  channel east -- west with (latency: 30ms)
  timing partially_synchronous(delay: 50ms, gst: 0s)
  run Raft on server
  workload writers on app { call Submit(command: unique) to any(server) with (rate: 10/s, timeout: 1s, start: 2s) }
  scenario Cut (duration: 30s, seeds: 1) { at 10s partition(east, west, for: 10s)  ${lines}  expect success(Submit) >= 90% }
}`;

/** Only `box[0]` ever has key 0. */
export const shelves = `protocol Shelf {
  durable kept: Set<Int> = {}
  operation Put(key: Int)
  operation Get()
  message Copy(key: Int)
  on op: Put { kept += op.key  if op.key > 0 { broadcast Copy(op.key) }  reply }
  on m: Copy { kept += m.key }
  on op: Get { reply }
  show keeps: kept
}
system Shelves {
  zone a, b
  node box[12] in [a, b, b]
  node user in b
  link nodes -- nodes with (latency: 10ms)
  faults Zone { outage 1 of [a] }
  run Shelf on box
  workload reads on user { call Get() to any(box) with (rate: 10/s, timeout: 3s) }
  scenario Gone (duration: 12s, seeds: 1) {
    at 1s call Put(key: 0) from user to box[0]
    at 2s call Put(key: 1) from user to box[0]
    at 4s outage(a)
    expect success(Get) >= 95%
  }
}`;

export const coin = `import ProofOfWork, Coins from "dsys/ledger/proof_of_work"
system Coin {
  zone north, south
  node miner[10] in [north, north, north, south, south]
  node shop[2] in [north, south]
  link nodes -- nodes with (latency: 1s)
  timing partially_synchronous(delay: 10s, gst: 0s)
  run ProofOfWork(confirmations: 3) on miner
  scenario Fork (duration: 8h, seeds: 1) {
    at 1h partition(north, south, for: 4h)
    at 70min call Spend(coin: 1, payee: 1) from shop[0] to miner[0]
    at 70min call Spend(coin: 1, payee: 2) from shop[1] to miner[3]
    expect linearizable(Coins)
  }
}`;

export const gossip = (lines: string): string => `import GossipSub from "dsys/broadcast/gossipsub"
system Blocks {
  zone europe, asia
  node peer[45] in [europe, europe, asia]
  link random(peer, degree: 12) with (latency: 10ms)
  run GossipSub(d: 6, d_low: 4, heartbeat: 700ms, flood_publish: false) on peer
  scenario Block (duration: 10s, seeds: 1) { at 3s call Publish(payload(2KB)) from peer[0] to peer[0]  ${lines} }
}`;

/** A member votes twice in a term. */
export const election = `protocol Election {
  quorum Majority = majority(members)
  message Ask(term: Int)
  message Vote(term: Int)
  message Beat(term: Int)
  timer quiet every random(150ms..300ms)
  timer beat every 50ms
  var term = 0
  var votes: Set<Node> = {}
  var leads = false
  on timeout quiet { if not leads { term += 1  votes = {self}  broadcast Ask(term) } }
  on m: Ask from p { if m.term >= term { term = m.term  leads = false  set quiet  send Vote(term) to p } }
  on m: Vote from p { if m.term == term { votes += p  leads = Majority.met(votes) } }
  on timeout beat { if leads { broadcast Beat(term) } }
  on m: Beat { if m.term > term { term = m.term  leads = false }  if m.term == term { set quiet } }
  invariant OneLeader { forall a, b in members: a.leads and b.leads and a.term == b.term implies a == b }
}
system Cluster {
  node server[5]
  link mesh(server) with (latency: 20ms)
  run Election on server
  scenario Calm (duration: 1s, seeds: 1, seed: 3) { }
}`;

export const missingKey = `protocol Lock {
  message Want(n: Int)
  message Grant(n: Int)
  timer tick every random(100ms..400ms)
  var seen: Map<Int, Int> = {}
  var n = 0
  on timeout tick { n += 1  broadcast Want(n) }
  on m: Want from p { seen[m.n] = 1  send Grant(m.n + 1) to p }
  on m: Grant {
    n = n + seen[m.n]
  }
}
system Locks {
  node box[3]
  run Lock on box
  scenario Go (duration: 3s, seeds: 1) { }
}`;

/** Only `tills` writes, and only calls of `web` fail. */
export const orders = `import PrimaryBackup from "dsys/replication/primary_backup"
system Orders {
  zone paris, berlin, madrid
  node db[3] in [paris, berlin, madrid]
  node till in paris
  node webshop in berlin
  channel paris -- berlin + madrid with (latency: 15ms)
  timing partially_synchronous(delay: 50ms, gst: 0s)
  run PrimaryBackup(copies: 1) as store on db
  workload tills on till { call Write(unique) to db[0] with (rate: 5/s, timeout: 1s) }
  workload web on webshop { call Read() to db[1] with (rate: 5/s, timeout: 1s) }
  scenario Cut (duration: 15s, seeds: 1) { at 4s partition(paris, berlin + madrid, for: 5s)  expect lost_writes(Write) == 0 }
}`;

/** It stops although 12 of its 13 nodes are up. `goal` is a line of the system. */
export const chat = (goal: string = ''): string => `import Flooding from "dsys/broadcast/flooding"
import PeerDiscovery from "dsys/dht/discovery"
system Chat {
  node boot
  node phone[12]
  channel nodes -- nodes with (latency: 25ms)
  timing partially_synchronous(delay: 100ms, gst: 0s)
  faults BootDown { crash 1 of boot }
  run PeerDiscovery(boot: boot, target: 3) as peers on nodes
  run Flooding as room over peers on phone
  workload posts on phone[0] { call Publish(payload(1KB)) to phone[0] with (rate: 1/s, start: 5s) }
  ${goal}
  scenario Cold under BootDown (duration: 20s, seeds: 1) { at 0s crash(boot) }
}`;

/** Retries carry the overload of `seats` to `front`, which `Browse` needs too, but `Help` doesn't. */
export const tickets = `system Tickets {
  node front[3] (capacity: 100/s, cpu: exponential(10ms))
  node seats[2] (capacity: 60/s, cpu: exponential(15ms))
  node pages
  faults Reboot { crash 1 of seats with (for: 10s) }
  workload fans { call Book with (rate: 90/s, timeout: 1s, retries: 3) }
  workload browsers { call Browse with (rate: 20/s, timeout: 1s) }
  workload readers { call Help with (rate: 2/s, timeout: 1s) }
  service Book { needs serving(front), serving(seats)  requires success >= 95% }
  service Browse { needs serving(front) }
  service Help { needs pages }
  scenario Sale under Reboot (duration: 50s, seeds: 1) { at 15s crash(seats[0], for: 10s)  expect downtime(Book) <= 15s }
}`;

/** `Asia` stays down, and `Europe` only waits for an election. */
export const regions = `import Etcd from "dsys/products"
part Region(zones: List<Zone>) {
  node api[2] in zones
  node kv[3] in zones
  run Etcd as config on kv
  service Api { needs any(api), config }
}
system Stores {
  zone a, b, c
  part emea = Region(zones: [a, b, c])
  part apac = Region(zones: [b, c])
  service Europe { needs emea.Api }
  service Asia { needs apac.Api }
  workload europeans { call Europe with (rate: 5/s, timeout: 1s) }
  workload asians { call Asia with (rate: 5/s, timeout: 1s) }
  faults Zone { outage any zone }
  scenario LoseB under Zone (duration: 90s, seeds: 1) { at 10s outage(b)  expect downtime(Asia) <= 15s }
}`;

/** Only a generated run finds that a pause outlasts the lease. */
export const lease = `protocol Lease {
  message Want()
  message Grant()
  timer ask every random(200ms..400ms)
  timer expire
  timer release
  var holds = false
  var taken = false
  on timeout ask { if self != members[0] and not holds { send Want() to members[0] } }
  on m: Want from p { if not taken { taken = true  set expire after 1s  send Grant() to p } }
  on m: Grant { holds = true  set release after 900ms }
  on timeout release { holds = false }
  on timeout expire { taken = false }
  invariant OneHolder { forall a, b in members: a.holds and b.holds implies a == b }
}
system Printers {
  node worker[4]
  faults Gc { pause 1 of worker with (for: 2s) }
  run Lease on worker
}`;

export const bystanders = `import Bitcoin from "dsys/products"
system Coin {
  zone east, west
  node miner[8] in [east, west]
  node exchange in east
  node shop in west
  faults Firewall { partition with (for: 4h) }
  run Bitcoin(confirmations: 2) as coin on miner
}`;

export const rings = `import Flooding from "dsys/broadcast/flooding"
system Sensors {
  node barn[6] (forwards: false)
  node field[6] (forwards: false)
  node mast (forwards: false)
  link ring(barn) with (latency: 15ms)
  link ring(field) with (latency: 15ms)
  link mast -- barn[0] + field[0] with (latency: 40ms)
  faults OneDead { crash any node }
  run Flooding(ttl: 12) as alarm on nodes
  requires reach(Heard) >= 90%
  scenario MastDead under OneDead (duration: 6s, seeds: 1) {
    at 1s crash(mast)
    at 2s call Flood() from barn[3] to barn[3]
  }
}`;

export const detour = `system Metro {
  node core[2] (forwards: true)
  node dc (forwards: true)
  link core[0] -- core[1] with (bandwidth: 40Gbps, latency: 1ms)
  link main = dc -- core[0] with (bandwidth: 40Gbps, latency: 1ms)
  link spare = dc -- core[1] with (bandwidth: 10Gbps, latency: 4ms)
  traffic dc -> core[0] with (rate: 14Gbps)
  faults Backhoe { cut any link }
  requires link_utilization <= 85%
  scenario MainCut under Backhoe (duration: 30s, seeds: 1) {
    at 10s cut(dc, core[0])
  }
}`;
