// A small system for each picture that explains one kind of harm.

export const partition = `import Raft from "dsys/consensus/raft"
system Config {
  zone east, west
  node server[5] in [east, east, east, west, west]
  node app in west
  timing partially_synchronous(delay: 100ms, gst: 0s)
  run Raft(election: 300ms..600ms) on server
  workload writes on app { call Submit(command: unique) to any(server) with (rate: 5/s, timeout: 1s) }
  scenario Cut (duration: 10s, seeds: 1) { at 2s partition(east, west, for: 5s)  expect success(Submit) >= 95% }
}`;

export const slowdown = `system Shop {
  node web[2] (capacity: 200/s, cpu: 5ms, workers: 8)
  external Payments (latency: 100ms)
  service Browse { needs serving(web) }
  service Checkout { needs serving(web), serving(Payments) }
  workload w { call Browse with (rate: 30/s, timeout: 1s)  call Checkout with (rate: 20/s, timeout: 5s) }
  scenario Slow (duration: 30s, seeds: 1) { at 6s slow(Payments, factor: 30, for: 15s)  expect success(Browse) >= 99% }
}`;

export const bridge = `import Bridge from "dsys/transaction/bridge"
system Portal {
  node solana
  node guardian[4]
  node ethereum
  node user
  domain operator acme = guardian[0..1]
  run Bridge(k: 3) on target: solana, guardian: guardian, source: ethereum
  workload deposits on user { call Lock(amount: 10) to ethereum with (rate: 2/s, timeout: 2s) }
  scenario Offline (duration: 8s, seeds: 1) { at 2s crash(acme)  expect count(Mint) >= 12 }
}`;

export const fork = `import HotStuff from "dsys/consensus/hotstuff"
system Consortium {
  node bank[4]
  node teller
  link nodes -- nodes with (latency: 20ms)
  timing partially_synchronous(delay: 100ms, gst: 0s)
  run HotStuff on bank
  workload transfers on teller { call Submit(command: unique) to any(bank) with (rate: 5/s, timeout: 2s) }
  scenario Cartel (duration: 10s, seeds: 1, seed: 4) { at 0s byzantine({bank[0], bank[1]}, collude) }
}`;

export const chord = `import Chord from "dsys/dht/chord"
system Directory {
  node peer[8]
  link nodes -- nodes with (latency: 20ms)
  timing partially_synchronous(delay: 100ms, gst: 0s)
  run Chord on peer
  scenario Exodus (duration: 14s, seeds: 1) { at 8s crash(peer[2]) }
}`;
