/** Tiny files with the syntax for parts, variants, layers, figures, grids and shares of stake. Each has a short scenario. */
export const studySamples: Readonly<Record<string, string>> = {
  'parts and variants': `part Rack(size: Int = 2, home: Zone) {
  node host[size] in home (capacity: 100/s)
  quorum Vote = majority(host)
}
part Cell(region: Zone, auth: Service, sizes: List<Int> = [1, 2]) {
  part rack[2] = Rack(size: sizes, home: region)
  faults Own { crash 1 of rack.host }
  service Api { needs any(rack.host), auth }
}
system Production {
  zone eu, us
  const cells = 2
  external Auth (availability: 99.99%)
  part cell[cells] = Cell([eu, us], auth: Auth) with (mtbf: 30d, mttr: 1h)
  part site acme = Rack(3, eu)
  faults Loss { outage any cell  crash 1 of cell.rack.host[0] }
  service Signup { needs atleast(1, cell.Api), acme.Vote }
  requires downtime(cell.Api) <= 1min under cell[0].Own
  scenario Down (duration: 2s, seeds: 1) {
    vary acme.size in [3, 5]
    at 1s crash(cell[0].rack[1])
    expect downtime(Signup) <= 1s
  }
}
system Staging = Production with (cells: 1) { node extra in us }
system Large = Staging with (cells: 3)
`,
  layers: `protocol Star(hubs: Set<Node>) {
  connects kept, spare
  var kept: Set<Node> = if self in hubs then peers else hubs
  var spare: Set<Node> = {}
}
protocol Flood {
  carried by members
  connects told
  var told: Set<Node> = {}
  timer tick every 200ms
  on timeout tick { told = neighbors }
}
protocol Ping {
  message Hello
  event Heard
  timer tick every 500ms
  on timeout tick { broadcast Hello }
  on m: Hello { emit Heard }
}
system Stack {
  node hub[2]
  node leaf[3]
  run Star(hubs: hub) as star on nodes
  run Flood as flood over star on hub + leaf
  run Ping as ping over flood on leaf
  faults One { crash 1 of hub }
  scenario Eclipse (duration: 2s, seeds: 1) {
    at 1s omission(connections(star, leaf[0]))
    expect count(Heard) >= 1
  }
}
`,
  'figures and grids': `protocol Echo(wait: Duration) {
  operation Put(v: Int): Bool
  message Note
  event Done
  timer due
  on start { set due after wait }
  on timeout due { broadcast Note  emit Done }
  on m: Note { }
  on op: Put { reply true }
}
system Study {
  const size = 2
  const wait = 10ms
  const loss = 1%
  node v[size]
  channel v -- v with (latency: 5ms, loss: loss)
  run Echo(wait: wait) on v
  workload users on v[0] { call Put(v: 1) to any(v) with (rate: 5/s, timeout: 1s) }
  scenario Grid (duration: 1s, seeds: 2) {
    vary size in 2..3
    vary wait in [10ms, 2s]
    vary loss in [0%]
    measure mean(latency(Put)), messages(Note) / size, p90(time_to_each(Done))
    measure success(Put) on v[0]
    measure p50(time_to(Done))
    expect messages <= 2 * size
  }
}
`,
  'shares of stake': `protocol Vote {
  quorum Enough = weighted(members, 0.67 * weight(members))
  requires safety intersect(Enough)
  requires liveness available(Enough)
}
part Site(power: Int) { node validator (stake: power) }
system Chain {
  const share = 30%
  node v[4] (stake: [25, 20, 20, 15])
  part site[2] = Site(power: [10, 10])
  run Vote as chain on v + site.validator
  faults Cartel { byzantine share of stake }
  faults Mixed { byzantine 20% of stake(v)  crash 20% of stake with (for: 1s) }
  scenario Chaos under Mixed (duration: 2s, seeds: 1) { at 0s chaos(rate: 5/s) }
}
`,
};
