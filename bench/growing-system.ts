// Systems of any size with products and traffic, for measuring how the time of a check grows. All of them pass.

const pod = 'capacity: 200/s, cpu: exponential(4ms), mtbf: 90d, mttr: 2min';
const machine = 'mtbf: 150d, mttr: 1h';

/** The teams take these in turn as their third store. */
const otherStores = [
  'Cassandra(replication_factor: 3, read_consistency: "QUORUM", write_consistency: "QUORUM", rack_aware: true)',
  'Etcd',
  'MongoDB',
];

/** Two regions and teams of ten services, which share sign-in and Kafka. `services` is a multiple of ten. */
export function writeGrowingSystem(services: number): string {
  const teams = Array.from({ length: services / 10 }, (_, team) => writeTeam(team));
  return `import Cassandra, Etcd, Kafka, MongoDB, RDS, Redis from "dsys/products"

system Company {
  // East serves, and west is a warm standby.
  zone east (mtbf: 36500d, mttr: 2h) { zone east_a, east_b, east_c (mtbf: 730d, mttr: 2h) }
  zone west (mtbf: 36500d, mttr: 2h) { zone west_a, west_b, west_c (mtbf: 730d, mttr: 2h) }
  faults ZoneLoss { outage any zone }

  node login[6] across east (mtbf: 60d, mttr: 2min)
  node idp[2] across east (${machine})
  node broker[3] across east (${machine})
  run RDS(multi_az: true, failover: 40s) as accounts on idp
  run Kafka(replication_factor: 3, min_insync_replicas: 2, rack_aware: true) as events on broker
  service SignIn { needs atleast(2, login), accounts }
${teams.join('')}}
`;
}

function writeTeam(team: number): string {
  return `
  node web${team}[6] across east (${pod})
  node web_dr${team}[3] across west (${pod})
  node api${team}[3] in [east_a, east_b, east_c] (${pod})
  node orders${team}[3] across east (${pod})
  node sessions${team}[3] across east (${pod})
  node catalog${team}[3] across east (${pod})
  node search${team}[3] across east (${pod})
  node reports${team}[3] across east (${pod})
  node checkout${team}[3] across east (${pod})
  node worker${team}[3] across east (mtbf: 60d, mttr: 2min)
  node sql${team}[2] across east (${machine})
  node sql_dr${team}[2] across west (${machine})
  node redis${team}[3] across east (${machine})
  node data${team}[3] across east (${machine})
  run RDS(multi_az: true, failover: 40s) as db${team} on sql${team}
  run RDS(multi_az: true, failover: 40s) as db_dr${team} on sql_dr${team}
  run Redis as cache${team} on redis${team}
  run ${otherStores[team % otherStores.length]} as store${team} on data${team}
  standby db_dr${team} of db${team} (lag: 20s, failover: 10min)
  backup nightly${team} of db${team} in west (every: 12h, restore: 90min)
  accept lost_writes of cache${team} because "It is only a cache."

  service Front${team} { needs failover(serving(web${team}), serving(web_dr${team}), after: 3min) }
  service Api${team} { needs serving(api${team}), SignIn }
  service Orders${team} { needs serving(orders${team}), db${team}, events }
  service Sessions${team} { needs serving(sessions${team}), cache${team}, SignIn }
  service Catalog${team} { needs serving(catalog${team}), store${team} }
  service Search${team} { needs serving(search${team}), Catalog${team}, cache${team} }
  service Jobs${team} { needs atleast(1, worker${team}), events }
  service Reports${team} { needs serving(reports${team}), Jobs${team}, db${team} }
  service Checkout${team} {
    needs serving(checkout${team}), Api${team}, Orders${team}, Sessions${team}
    survives ZoneLoss with (rto: 10min)
  }
  service Site${team} {
    needs Front${team}, Checkout${team}, Search${team}
    prefers Reports${team}
    requires availability >= 99.9%
  }
  workload users${team} { call Site${team} with (rate: ${100 + team}/s, timeout: 2s) }
`;
}

/** Each service has its own nodes, and calls each of the next two for half of its requests. */
export function writeChain(services: number): string {
  const links = Array.from({ length: services }, (_, at) => {
    const called = [at + 1, at + 2].filter((next) => next < services).map((next) => `serving(S${next}, calls: 0.5)`);
    const needs = [`serving(web${at})`, ...called];
    return `  node web${at}[3] in [a, b, c] (${pod})\n  service S${at} { needs ${needs.join(', ')} }\n`;
  });
  return `system Chain {
  zone a, b, c (mtbf: 730d, mttr: 2h)
  faults ZoneLoss { outage any zone }
  workload users { call S0 with (rate: 100/s, timeout: 10s, retries: 1) }
${links.join('')}}
`;
}
