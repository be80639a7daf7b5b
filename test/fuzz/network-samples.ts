/** Tiny files with the syntax for networks, spreads and slowness. */
export const networkSamples: Readonly<Record<string, string>> = {
  'network goals': `system Net {
  node p[6]
  link small_world(p, neighbors: 4, rewire: 10%)
  faults Churn { crash 20% of p with (chosen: random) }
  faults Attack { crash 1 of hubs(p, 2) }
  faults Cuts { cut 1 of p with (chosen: random) }
  requires connected_share >= 75% under Churn
  requires stays_connected on p under Attack
  requires worst_diameter <= 4 under Attack
}
`,
  'a map': `system Relays {
  node pop from "relays.csv"
  node edge[2]
  link pop["x"] -- edge
  faults One { crash 1 of edge }
  requires stays_connected on pop
}
`,
  'traffic and ducts': `system Wan {
  node pop[3] (forwards: true)
  node host (forwards: false, uplink: 5Gbps)
  link ring(pop) with (bandwidth: 10Gbps, metric: 2, reroute: 50ms)
  link access = host -- pop[0..1] with (bandwidth: 10Gbps, metric: 1, count: 2)
  link spare = pop[0] -- pop[1] with (bandwidth: 1Gbps, metric: 9)
  domain duct bridge = spare + links(pop[1], pop[2])
  traffic pop -> host with (rate: 1Gbps)
  faults Dig { outage 1 of [bridge] }
  faults Cut { cut 1 of access }
  requires link_utilization <= 80%
  scenario Fire (duration: 5s) { at 1s cut(spare)  expect link_utilization <= 90% }
}
`,
  'alternatives and carriers': `protocol Echo(wait: Duration = 1s) {
  carried by members
  requires liveness stays_connected and transfer_time(1KB) < wait
  operation Submit(command: String)
  on op: Submit { reply }
}
system Choice {
  const load = 100/s
  node v[3] (cores: 2, signatures: ed25519, uplink: 1Gbps)
  node home[2] (nat: true)
  link dialed(v + home, dials: 2)
  run Echo or Echo(wait: 2s) on v
  workload users on v { call Submit(payload(512B, cpu: 50us)) to nearest(v) with (rate: load, bundle: 100ms) }
  scenario Limit for Echo (duration: 4s, measure_from: 1s) {
    vary load in 100/s..900/s
    expect throughput(Submit) >= 90% * load
  }
}
`,
  'a spread': `protocol Tell(size: Size = 100KB) {
  event Found(id: Int)
  event Heard(id: Int)
  var seen = 0
  on start { emit Found(1)  emit Heard(1) }
  show seen, leader: seen > 1
  spreads Heard with (payload: size, source: Found, every: 10s, fanout: 2, takes: 5ms)
}
system Spread {
  zone world = internet.bitcoin_2019
  node p[4] across world (uplink: 50Mbps, downlink: 1Gbps)
  link ring(p) with (slow_start: true)
  run Tell on p
  scenario Block (duration: 60s) { expect max(time_to_reach(Heard, 95%)) <= 4s }
}
`,
  slowness: `system Portal {
  node web[2] (workers: 4, queue: 300ms, cpu: 20ms)
  external Rates (latency: 50ms)
  faults Slow { slow 1 of Rates with (factor: 10, for: 40s) }
  workload traders { call Quote with (rate: 20/s, timeout: 2s) }
  service Quote {
    needs serving(web, choices: 2)
    prefers serving(Rates, timeout: 200ms, concurrency: 3)
    requires success >= 90%
  }
}
`,
  'ranges and triggers': `protocol Store(wait: Duration) {
  serves on 2 of members
  risks stops "it waits" if wait > 1s when can_disturb(members)
}
product Db(beat: Duration from 1ms to wait / 5 = 100ms, wait: Duration from 5 * beat = 2s) {
  runs Store(wait: wait)
  serves on any of members
}
system S {
  node db[3]
  faults One { crash 1 of db }
  run Db(beat: 50ms) on db
}
`,
};
