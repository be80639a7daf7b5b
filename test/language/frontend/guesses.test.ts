/** What newcomers guess for faults and goals. A guess is accepted, or gets one error that names what to write. */
import { expect, test } from 'vitest';
import { expand } from '../../../src/language/model/expand/expand.ts';
import { fileWith } from '../../support/replays.ts';

const system = `import Raft from "dsys/consensus/raft"
import Kafka from "dsys/products"
system Lab {
  zone eu, us, asia
  node server[5] in [eu, us, asia]
  node app in eu
  node api[2] (cpu: 1ms)
  domain provider aws = eu
  domain provider ovh = us + asia
  timing partially_synchronous(delay: 50ms, gst: 0s)
  faults F {
    crash 1 of server
  }
  run Raft as db on server
  service Api {
    needs serving(api)
  }
  workload writers on app { call Submit(command: unique) to any(server) with (rate: 5/s, timeout: 1s) }
  workload web { call Api with (rate: 5/s, timeout: 1s) }
  scenario S under F (duration: 20s) {
  }
}`;

const lineBefore: Record<string, string> = {
  faults: 'crash 1 of server',
  scenario: '(duration: 20s) {',
  service: 'needs serving(api)',
  system: 'run Raft as db on server',
};

const accepted = {
  faults: [
    'crash any server',
    'crash 1 of server with (for: 30s)',
    'crash 2 of server with (for: 1min, loses: all)',
    'crash any node',
    'crash 2 nodes',
    'crash any zone',
    'outage any zone with (for: 10min)',
    'outage 2 zones',
    'outage any provider',
    'outage 2 providers',
    'outage 1 of [eu, us] with (for: 1h)',
    'cut any link',
    'cut 2 links',
    'cut 1 of links(eu, us)',
    'slow any server with (factor: 20)',
    'slow 1 of server with (factor: 5, for: 30s)',
    'pause any server with (for: 3s)',
    'partition with (for: 1min)',
    'byzantine any provider',
    'byzantine 1 of server',
    'loss 10%',
  ],
  scenario: [
    'expect success(Submit) >= 99% on eu',
    'expect success(writers) >= 99%',
    'at 5s crash(leader)',
    'at 5s crash(leader, for: 10s)',
    'at 5s crash(leader(db))',
    'at 5s crash(any(server \\ leader))',
    'at 5s crash(any(server, 2))',
    'at 5s crash(leader + any(server))',
    'at 5s isolate(leader, for: 5s)',
    'at 5s partition(leader + app, for: 5s)',
    'at 5s partition(leader, server \\ leader, for: 5s)',
    'at 5s cut(leader, any(server \\ leader), for: 5s)',
    'at 5s cut(eu, us, for: 5s)',
    'at 5s cut(links(eu, us))',
    'at 5s slow(leader, factor: 20, for: 5s)',
    'at 5s pause(any(server), for: 2s)',
    'at 5s loss(20%, for: 5s)',
    'at 5s outage(aws, for: 5s)',
    'expect success >= 99%',
    'expect p99(latency) <= 1s',
    'expect downtime(db) <= 5s',
    'expect stays_connected on server',
  ],
  system: [
    'node broker[3]  run Kafka(acks: all) on broker',
    'requires p99(latency(Submit)) <= 1s on app',
    'requires downtime(Api) <= 5s',
    'requires downtime(db) <= 5s',
    'requires downtime(Submit) <= 5s under F',
    'requires success(Submit) >= 99%',
    'requires p99(latency(Submit)) <= 1s under F',
    'requires p99(latency(Api)) < 1s',
    'requires availability(Api) >= 99.9%',
    'requires availability(db) >= 99.9%',
    'requires availability(writers) >= 99.9%',
    'requires downtime(Submit) <= 5s on app',
    'requires throughput(Submit) >= 1/s',
    'requires lost_writes(Submit) == 0',
    'requires stays_connected(server) under F',
  ],
  service: [
    'needs any(server)',
    'requires p99(latency(Api)) <= 1s',
    'requires downtime <= 5s under F',
    'requires lost_data <= 1s',
    'requires success >= 99% and p99(latency) <= 1s',
    'requires max(latency) <= 2s',
  ],
};

const refused = [
  ['faults', 'slow 30% of stake', '`byzantine 30% of stake`'],
  ['faults', 'crash app with (for: 5s)', '`crash 1 of app`'],
  ['scenario', 'at 1s call Write() from app to server[0]', '`Submit(command: Data)`'],
  ['faults', 'crash 1 of leader', 'crash 1 of server'],
  ['faults', 'outage eu', 'outage 1 of eu'],
  ['faults', 'cut 1 of server with (for: 5s)', 'Remove `for`'],
  ['faults', 'pause 2 of server', 'with (for: 2s)'],
  ['faults', 'isolate any server', 'partition with'],
  ['faults', 'loss 10% with (for: 5s)', 'Remove `for`'],
  ['faults', 'restart any server', 'with (for: 30s)'],
  ['scenario', 'at 5s outage(any(zone))', 'outage(eu'],
  ['scenario', 'at 5s crash(any server)', 'any(server)'],
  ['scenario', 'at 5s crash(server[0], recovers: true)', 'for: 10s'],
  ['scenario', 'at 5s restart(server[0])', 'crash(server[0], for: 10s)'],
  ['scenario', 'expect availability(Api) >= 99%', 'requires availability'],
];

function listErrors(place: string, guess: string) {
  const file = fileWith(system.replace(lineBefore[place]!, `$&\n${guess}`));
  const findings = [...file.findings, ...file.systems.flatMap((code) => expand(code).findings)];
  return findings.filter(({ severity }) => severity === 'error').map(({ message, help }) => `${message} ${help}`);
}

test.each(Object.entries(accepted).flatMap(([place, guesses]) => guesses.map((guess) => [place, guess])))('%s: %s', (place, guess) => {
  expect(listErrors(place, guess)).toEqual([]);
});

test.each(refused)('%s: `%s` is refused with "%s"', (place, guess, advice) => {
  expect(listErrors(place, guess)).toEqual([expect.stringContaining(advice)]);
});
