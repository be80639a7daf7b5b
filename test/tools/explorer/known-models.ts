// Well-known models for the benchmarks and tests of the explorer's reductions.

/** The election of Dolev, Klawe and Rodeh on a one-way ring (J. Algorithms, 1982). Its runs differ only in the order of independent steps. */
export const ringElection = (size: number): string => `protocol Election {
  message First(number: Int)
  message Second(number: Int)
  message Winner(number: Int)
  var active = true
  var knows = false
  var leads = false
  var largest = 0
  var neighbor = 0
  fun own(): Int = (n + 2 - members.count(p => p < self)) mod n + 1
  fun successor(): Node = members.find(p => p > self).or(members.first)
  on start { largest = own()  send First(own()) to successor() }
  on m: First {
    if not active { send First(m.number) to successor() }
    else if m.number != largest { neighbor = m.number  send Second(m.number) to successor() }
    else { assert m.number == n  knows = true  send Winner(m.number) to successor() }
  }
  on m: Second {
    if not active { send Second(m.number) to successor() }
    else if neighbor > m.number and neighbor > largest { largest = neighbor  send First(neighbor) to successor() }
    else { active = false }
  }
  on m: Winner { leads = m.number == own()  if not knows { send Winner(m.number) to successor() } }
  invariant OneLeader { members.count(a => a.leads) <= 1 }
}

system Ring {
  node station[${size}]
  channel station -- station with (fifo: true)
  run Election on station
  explore All (states: 200000000) { expect reachable(exists a in members: a.leads) }
}`;

/** Two-phase commit, whose participants are interchangeable. */
export const twoPhaseCommit = (size: number): string => `protocol Commit {
  enum State { Working, Prepared, Committed, Aborted }
  message Prepare
  message Yes
  message No
  message Decide(commit: Bool)
  role coordinator {
    var votes: Set<Node> = {}
    var done = false
    on start { send Prepare to participant }
    on m: Yes from p {
      if done { return }
      votes += p
      if votes == participant { done = true  send Decide(true) to participant }
    }
    on m: No { if not done { done = true  send Decide(false) to participant } }
  }
  role participant {
    var state = State.Working
    on m: Prepare {
      if state != State.Working { return }
      if choose([true, false]) { state = State.Prepared  reply Yes } else { state = State.Aborted  reply No }
    }
    on m: Decide { state = if m.commit then State.Committed else State.Aborted }
  }
  invariant Consistent { forall a, b in participant: not (a.state == State.Committed and b.state == State.Aborted) }
}
system S {
  node tm
  node rm[${size}]
  run Commit on coordinator: tm, participant: rm
  explore All { }
}`;

/** Hunts for a run in which a client's entry is committed, and the cluster then goes on under another leader. */
export const leaderChanges = {
  'a second leader of EtcdRaft': `import EtcdRaft from "dsys/consensus/raft_etcd"
system Cluster {
  node etcd[3]
  node client
  timing partially_synchronous(delay: 10ms, gst: 0s)
  faults OneCrash { crash 1 of etcd }
  run EtcdRaft(heartbeat: 50ms, election: 150ms..250ms) on etcd
  explore SecondLeader under OneCrash (duration: 600ms, step: 50ms, hunt: true, states: 100000) {
    call Put(key: "k", value: "v") from client to etcd[0]
    expect reachable(exists a, b in etcd: a.store.size > 0 and b.role == Role.Leader and b.term > a.term and b.committed > a.committed)
  }
}`,
  'a view change of Pbft': `import Pbft from "dsys/consensus/pbft"
system Cluster {
  node replica[4]
  node client
  timing partially_synchronous(delay: 10ms)
  run Pbft on replica
  explore NewPrimary (timeouts: 3, hunt: true, states: 100000) {
    call Submit(command: "a") from client to replica[1]
    expect reachable(exists a, b in replica: a.view == 0 and a.ledger.size > 0 and b.view == 1 and b.active and b.ledger.size > 0)
  }
}`,
};
