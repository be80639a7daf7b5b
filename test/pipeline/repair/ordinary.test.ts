/* What a repair applies, what it only proposes, and when it stops. */
import { describe, expect, test } from 'vitest';
import { writeIndependentServices } from '../../../bench/broken-systems.ts';
import { repairLines } from '../../../src/output/report/repair-words.ts';
import { runScenarios } from '../../support/run-scenarios.ts';
import { errorsOf, repaired, repairFile, reported, reportOn } from './support.ts';

const titlesOf = ({ changes }: ReturnType<typeof repaired>) => changes.map(({ title }) => title);

describe('it changes the cause', () => {
  test.each([
    ['fix-moves-database', 'Move the backup `nightly` to `dr`', 'no-harm'],
    ['fix-provider', 'of the stake from provider `amazon`', 'no-harm'],
    ['fix-ttl', 'Set `ttl` to 20s', 'no-harm'],
    ['slower-checks-hide-overload', 'Raise `web` from 2 to 3 nodes', 'no-harm'],
    ['one-spare-worker', 'Set `share` to 24', 'no-harm'],
    ['confirmations', 'Set `confirmations` to 20', 'rare-harm'],
  ])('%s: %s', (name, title, outcome) => {
    const changes = [{ title: expect.stringContaining(title) }];
    const repair = repaired(reported(name));
    expect(repair).toMatchObject({ outcome: 'repaired', changes });
    expect(new Set(repair.replays?.map((replay) => replay.outcome))).toEqual(new Set([outcome]));
  });

  test.each([
    ['too-few-replicas', 'rack_aware: true, replication_factor: 3,'],
    ['no-replicas', 'awareness: true, number_of_shards: 12, number_of_replicas: 1)'],
    ['replicas-beside-masters', 'in [a, b, c, b, c, a]'],
    ['one-stream-replica', 'num_replicas: 3'],
    ['cold-cache', 'reader[6]'],
    ['single-nodes', 'lb[2] in [a, b]'],
    ['large-validator', 'weight: [29,'],
    ['one-hub', 'link hub[1] -- branch[5] with (latency: 12ms)'],
  ])('%s gets the usual design', (name, part) => {
    expect(repaired(reported(name)).text).toContain(part);
  });

  test.each([
    [
      'nodes leave a domain',
      'zone a, b  domain cloud = a  node db[2] in a  faults F { outage 1 of [cloud] }  service Shop { needs atleast(1, db) }',
      'Spread `db` evenly over `a` and `b`',
    ],
    [
      'an unrelated deployment is no reason to keep a Byzantine group small',
      'node db  node other  run Idle on other  faults F { byzantine 1 of db }  service Shop { verifies atleast(1, db) }',
      'Raise `db` from 1 to 2 nodes',
    ],
    [
      'a slow switch is not blamed for an alternative that lacks nodes',
      `node db  node copy  node other  faults F { crash 1 of other }
       service Shop { needs failover(atleast(2, db), copy, after: 5s)  survives F with (rto: 3s) }`,
      'Raise `db` from 1 to 2 nodes',
    ],
  ])('%s', (_, body, title) => {
    expect(repaired(`protocol Idle {}  system S { ${body} }`)).toMatchObject({ outcome: 'repaired', changes: [{ title }] });
  });

  test('lost writes are not left as a risk', () => {
    expect(titlesOf(repaired(reported('leader-acks')))).toEqual([
      'Set `min_insync_replicas` to 2 in `bus`',
      'Set `acks` to "all" in `bus`',
    ]);
  });

  test('a topic that needs all its replicas gets a lower minimum, and no more brokers', () => {
    const repair = repaired(`import Kafka from "dsys/products"
      system S { zone a, b, c  node broker[3] in [a, b, c]  faults Z { outage any zone }
        run Kafka(replication_factor: 3, min_insync_replicas: 3) as log on broker  service Feed { needs log } }`);
    expect(titlesOf(repair)).toEqual(['Set `min_insync_replicas` to 2 in `log`']);
  });

  test('shards are spread before they get more copies', () => {
    const repair = repaired(`import Elasticsearch from "dsys/products"
      system S { zone a, b, c  node es[6] in [a, b, c]  faults Z { outage any zone }
        run Elasticsearch as index on es  service Search { needs index  requires downtime <= 2min } }`);
    expect(titlesOf(repair)).toEqual([expect.stringContaining('`awareness` to true')]);
  });

  test('a group that grows keeps a tenth of its capacity spare', () => {
    const textWith = (rate: number) =>
      `system S { node api[4] (capacity: 100/s)  faults F { crash 1 of api }  service Web { needs serving(${rate}/s, api) } }`;
    expect([360, 361, 400].map((rate) => repaired(textWith(rate)).addedNodes)).toEqual([1, 2, 2]);
  });

  test.each(['\n', '\r\n'])('a network gets its links, in lines that end with %j', (end) => {
    const lines = [
      'system S {',
      '  node n[5]',
      '  link line(n) // fibre',
      '  faults F { crash 1 of n }',
      '  requires stays_connected',
      '}',
      '',
    ];
    const { outcome, text, replays } = repaired(lines.join(end));
    expect([outcome, replays]).toMatchObject(['repaired', [{ outcome: 'no-harm' }]]);
    expect(text).toContain(`line(n) // fibre${end}  link n[0] -- n[4]`);
    expect(text.split(end)).toEqual(text.split(/\r?\n/));
  });
});

describe('it only proposes', () => {
  test.each([
    ['fix-three-continents', 'db'],
    ['fix-slow', 'users'],
  ])('a standby for %s, without a search', (name, store) => {
    const { outcome, proposals, trials } = repaired(reported(name));
    expect([outcome, proposals, trials]).toMatchObject(['proposed', [{ kind: 'standby', store, place: 'us' }], 0]);
    expect(errorsOf(reported(name).replace(/\}\s*$/, `${proposals[0]!.lines.join('\n')}\n}`))).toEqual([]);
  });

  test('a store across regions, with its round trips', () => {
    const { outcome, changes } = repaired(reported('fix-three-continents').replace(' with (rto: 30min, rpo: 1min)', ''));
    expect(outcome).toBe('proposed');
    expect(changes.map(({ price }) => price)).toContainEqual(expect.stringMatching(/^round trips of up to \d{3}/));
  });

  test('a second node for a single one, with the need that uses it', () => {
    const repair = repaired('system S { node lb  faults F { crash 1 of lb }  service Web { needs lb } }');
    expect(repair).toMatchObject({ outcome: 'proposed', proposals: [{ kind: 'any-node', group: 'lb' }], addedNodes: 1 });
  });

  test('a rebuild of web nodes if there are hours for it', () => {
    const { proposals, addedNodes } = repaired(reported('fix-moves-database').replace(/rebuild.*/, ''));
    expect([proposals, addedNodes]).toMatchObject([[{ kind: 'rebuild', group: 'web', place: 'dr' }], 0]);
  });

  test('a backup against corruption, although the provider rebuilds nodes', () => {
    expect(repaired(reported('warm-standby')).proposals).toMatchObject([{ kind: 'backup', store: 'db' }]);
  });

  test('smaller quorums for writes, with larger ones for reads', () => {
    const repair = repaired(reported('writes-to-all'));
    expect(repair.outcome).toBe('proposed');
    expect(titlesOf(repair)).toEqual(['Set `write_consistency` to "QUORUM" in `q`', 'Set `read_consistency` to "QUORUM" in `q`']);
  });

  test('a replica that lags, with the line that accepts it', () => {
    expect(repaired(reported('single-cache'))).toMatchObject({ addedNodes: 1, proposals: [{}, {}, { kind: 'lost-writes' }] });
  });

  test('a timeout for a slow third party that is only preferred', () => {
    expect(repaired(reported('slow-reviews')).proposals).toMatchObject([{ lines: ['serving(Reviews, timeout: 240ms)'] }]);
  });

  test('a third data member in place of an arbiter', () => {
    const repair = repaired(reported('arbiter'));
    expect(repair).toMatchObject({ proposals: [{ kind: 'retire', group: 'arb' }], addedNodes: 0 });
  });

  test('slower writes', () => {
    const repair = repaired(reported('fix-ttl').replace('(synchronous_mode: true)', '').replace('rto: 30s', 'rto: 5min, rpo: 0s'));
    expect(repair).toMatchObject({ outcome: 'proposed', changes: [{ price: 'slower writes' }] });
  });

  test('a remedy for each cause', () => {
    const repair = repaired(reported('three-causes'));
    expect(repair.proposals).toMatchObject([
      { kind: 'standby', store: 'events' },
      { kind: 'disposable', store: 'cache' },
      { figure: 'lag', owner: 'db_dr', allowed: 60e9 },
    ]);
    expect(titlesOf(repair)).toEqual([expect.stringContaining('Raise `api` from 6 to 8 nodes')]);
    expect(repair.trials).toBeLessThan(30);
  });
});

describe('a fact that forbids a goal is named without a search', () => {
  test('a promotion', () => {
    const repair = repaired(reported('slow-standby'));
    expect(repair.trials).toBe(0);
    expect(repairLines(repair, false)[1]).toContain('The promotion of `orders_us` must take at most 30 min instead of 1 h');
  });

  test('a promotion and a switch', () => {
    expect(repaired(reported('no-repair'))).toMatchObject({ trials: 0, proposals: [{ figure: 'promotion' }, { figure: 'switch' }] });
  });

  test('a restore after a corruption', () => {
    const repair = repaired(`system S { zone a  node db in a  backup copy of db in a (every: 1h, restore: 5h)  faults Bug { corrupt db }
      service Web { needs db  survives Bug with (rto: 1h, rpo: 1h) } }`);
    expect(repair).toMatchObject({ trials: 0, proposals: [{ figure: 'restore', allowed: 3600e9 }] });
  });

  test("a provider's failover", () => {
    const text = reported('fix-moves-database').replace('rto: 5min', 'rto: 10s');
    const { outcome, changes, others } = repaired(text);
    expect([outcome, changes.length]).toEqual(['partial', 1]);
    expect(others).toMatchObject([
      { outcome: 'impossible', trials: 0, obstacles: [{ figure: 'failover', owner: 'records', allowed: 10e9 }] },
    ]);
  });

  test("a provider's failovers in a year", () => {
    const repair = repaired(`import RDS from "dsys/products"
      system S { node pg[2] (mtbf: 90d, mttr: 1h)  run RDS(multi_az: true) as db on pg  service Shop { needs db  requires availability >= 99.999% } }`);
    expect(repair).toMatchObject({ trials: 0, obstacles: [{ figure: 'yearly-failovers', owner: 'db' }] });
  });

  test('a third party', () => {
    const repair = repaired(`system S { node web[3] (mtbf: 90d, mttr: 1min)  external Pay (availability: 99.9%)
      service Shop { needs atleast(1, web), Pay  requires availability >= 99.99% } }`);
    expect(repair).toMatchObject({ outcome: 'impossible', trials: 0, obstacles: [{ owner: 'Pay' }] });
  });
});

describe('independent parts', () => {
  test('take as many trials together as each alone', () => {
    const [few, many] = [2, 20].map((count) => repaired(writeIndependentServices(count)));
    expect(many).toMatchObject({ outcome: 'repaired', addedNodes: 40, trials: 10 * few!.trials });
  });

  test('may share a healthy service', () => {
    const shared = writeIndependentServices(6)
      .replaceAll('needs ', 'needs Auth, ')
      .replace(/\}\s*$/, 'node idp[3] in [a, b, c]  service Auth { needs majority(idp) } }');
    expect(repaired(shared).trials).toBe(repaired(writeIndependentServices(6)).trials);
  });

  test('are written although another has no repair', () => {
    const repair = repaired(
      writeIndependentServices(2).replace(/\}\s*$/, 'node old[2] in a  service Legacy { needs atleast(old.size, old) } }'),
    );
    expect(repair).toMatchObject({ outcome: 'partial', changes: { length: 4 }, others: [{ outcome: 'impossible' }] });
    expect(errorsOf(repair.text)).toEqual([expect.stringContaining('Legacy')]);
  });

  test('are repaired together if they share a constant', () => {
    const text = `const size = 4\n${writeIndependentServices(2).replaceAll('[4]', '[size]')}`;
    expect(repaired(text)).toMatchObject({ outcome: 'repaired', text: expect.stringContaining('const size = 6') });
  });
});

test.each([
  ['in places', ''],
  ['across places', ''],
  ['in places', 'node api[3] in places  service Api { needs atleast(2, api) }'],
])('a constant that places nodes %s gets the new zones %s', (placement, more) => {
  const repair = repaired(`import Etcd from "dsys/products"
system Shop {
  const places = [a, a, b]
  zone a, b, c
  node etcd[3] ${placement}
  ${more}
  faults ZoneLoss { outage any zone }
  run Etcd on etcd
  service Checkout { needs Etcd }
}`);
  expect(repair).toMatchObject({ outcome: 'repaired', addedNodes: 0, text: expect.stringContaining('const places = [a, b, c]') });
});

test('workers that wait for a slow third party get as many nodes as the run needs', () => {
  const repair = repaired(`system S { node web[7] (cpu: 5ms, workers: 8)
    external Pay (latency: 100ms)
    faults Slow { slow 1 of Pay with (factor: 30) }
    workload u { call Home with (rate: 100/s, timeout: 1s) call Buy with (rate: 20/s, timeout: 10s) }
    service Home { needs serving(web) } service Buy { needs serving(web), Pay } }`);
  expect(repair.replays).toMatchObject([{ outcome: 'no-harm' }, { outcome: 'no-harm' }]);
});

test('a repair whose run shows the harm is rejected', () => {
  const text = writeIndependentServices(1);
  const failing: typeof runScenarios = (request) => {
    const report = runScenarios(request);
    const fail = (verdicts: (typeof report.results)[number]['verdicts']) =>
      verdicts.map((each) => ({ ...each, passed: each.kind !== 'expectation' }));
    return { ...report, results: report.results.map((result) => ({ ...result, verdicts: fail(result.verdicts) })) };
  };
  const repair = repairFile(text, failing);
  expect(repair).toMatchObject({ text, systems: [{ outcome: 'impossible', replays: [{ outcome: 'harm' }] }] });
  expect(repairLines(repair.systems[0]!, true)[0]).toContain('a run still shows the harm');
});

test("a failover that runs measure only in part doesn't reject a repair", () => {
  const repair = repaired(`import PlacementDriver from "dsys/products"
    system S { zone a, b, c  node web[2] in a  node pd[3] in [a, b, c]  run PlacementDriver on pd
      faults Zone { outage any zone }  service Shop { needs failover(web, after: 5s), PlacementDriver } }`);
  expect(repair).toMatchObject({ outcome: 'repaired', replays: [{ outcome: 'not-measured' }] });
});

test.each([
  ['goes on', (first: number) => `at ${first - 5}s crash(web)`, 'impossible', 'harm'],
  ['ends in time', (first: number) => `at ${first - 5}s crash(web, for: 8s)`, 'repaired', 'no-harm'],
  ['comes too late again', (_: number, own: number) => `at ${own - 5}s crash(web)`, 'repaired', 'not-measured'],
])('if a run ends during an outage, a longer one shows that it %s', (_, writeFault, outcome, replayed) => {
  const text = 'system S { zone a, b  node web[2] in a  faults Zone { outage any zone }  service Shop { needs atleast(1, web) } }';
  const lengths: number[] = [];
  const { systems } = repairFile(text, (request) => {
    const { value } = request.code.scenarios[0]!.attributes.find(({ name }) => name === 'duration')!;
    const own = value.kind === 'literal' ? Number(value.value) / 1e9 : 0;
    lengths.push(own);
    const late = `scenario Late (duration: ${own}s) { ${writeFault(lengths[0]!, own)}  expect downtime(Shop) <= 10s } }`;
    return runScenarios({ ...request, code: reportOn(text.replace(/\}$/, late)).systems[0]!.code, scenarios: ['Late'] });
  });
  expect(systems).toMatchObject([{ outcome, replays: [{ outcome: replayed }] }]);
});

test('a run that measures a downtime checks no invariant', () => {
  const invariants: number[] = [];
  const text = `protocol Serve { operation Put()  on op: Put { reply }  invariant Fine { members.size > 0 }
      quorum Most = majority(members)  requires liveness available(Most) }
    system S { node db[2]  faults F { crash 1 of db }  run Serve on db }`;
  repairFile(text, (request) => {
    invariants.push(...request.code.protocols.map((protocol) => protocol.invariants.length));
    return runScenarios(request);
  });
  expect(invariants).toEqual([0]);
});

test('an accepted miss of the `rto` is no obstacle to the `rpo`', () => {
  const { outcome, text } = repaired(`system S { zone eu { zone eu1 }  zone us { zone us1 }  node db in eu1
    backup copy of db in us (every: 1d, restore: 90min)
    faults Fire { outage 1 of [eu] with (recovers: true, loses: all) }
    service Shop { needs db  survives Fire with (rto: 1h, rpo: 1h) }  accept stops of Shop because "It is rare." }`);
  expect(outcome).toBe('repaired');
  expect(text).toContain('every: 1h, restore: 90min');
});

test('a change that makes the loss of a zone fatal is only proposed', () => {
  const { outcome, changes } = repaired(`import CometBFT from "dsys/products"
    system S { zone a, b  node v[4] in [a, b, b, a] (stake: [60, 10, 10, 20])  faults F { crash 1 of v }  run CometBFT on v }`);
  expect(outcome).toBe('proposed');
  expect(changes).toMatchObject([{ price: 'no longer surviving the loss of zone `b`' }]);
});

test.each([
  ['[\n a, // old\n a, // spare\n b, // new\n ]', '[\n a, // old\n c, // spare\n b, // new\n ]'],
  ['[\n a, // old\n b // new\n ]', '[\n a, // old\n b, // new\n c]'],
])('comments stay with the items of %j', (before, after) => {
  expect(repaired(writeIndependentServices(1).replace('[a, a, b]', before)).text).toContain(after);
});
