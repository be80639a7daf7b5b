import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { realisticSystems } from '../../../bench/systems.ts';
import { withEdits } from '../../../src/findings/edits.ts';
import { fateOf } from '../../../src/findings/gap-fates.ts';
import { repairLines } from '../../../src/output/report/repair-words.ts';
import { listOpenGaps } from '../../../src/pipeline/summary.ts';
import { check } from '../../analysis/engine/commands.ts';
import { shop } from '../../support/shop.ts';
import { errorsOf, repaired, repairFile, reported, reportOn } from './support.ts';

const system = (lines: string) => `import Etcd from "dsys/products"\nsystem S {\n${lines}\n}\n`;

describe('the reported systems', () => {
  test.each([
    ['capacity', 1, 2, 'api[6]'],
    ['one-zone', 3, 0, 'etcd[3]   in [a, b, c]'],
    ['two-groups', 2, 0, 'pg[3]     in [a, b, c]'],
    ['availability', 1, 1, 'proxy[3]'],
    ['standby-beside-primary', 1, 0, 'db_us in us_a'],
    ['weekly-backup', 1, 0, 'every: 1d'],
    ['validators-and-rpc', 2, 1, 'validator[4] in [aws, gcp, ovh, metal]'],
    ['fewer-attempts-not-offered', 1, 0, 'const tries = 2'],
  ])('%s takes %i changes and %i nodes, and a second run changes nothing', (name, changes, addedNodes, part) => {
    const repair = repaired(reported(name));
    expect(repair).toMatchObject({ outcome: 'repaired', changes: { length: changes }, addedNodes, text: expect.stringContaining(part) });
    expect(repaired(repair.text).outcome).toBe('sound');
  });

  test.each(['one-zone', 'more-copies-dont-help'])('`check` gives no advice for %s that it has tried in vain', (name) => {
    expect(check(reported(name), true).errors.map(({ help }) => help)).toContainEqual(expect.stringMatching(/^No quick fix is enough/));
  });

  test('backups that are all too rare for one goal are all taken more often', () => {
    const { text } = repaired(`system S { zone eu, us  node db in eu  node files in eu  node index in eu
      ${['db', 'files', 'index'].map((store) => `backup ${store}_copy of ${store} in us (every: 1d, restore: 1min)`).join('\n')}
      faults Fire { outage 1 of [eu] with (recovers: true, loses: all) }
      service Shop { needs db, files, index  survives Fire with (rto: 1h, rpo: 1h) } }`);
    expect(text.match(/every: 1h/g)).toHaveLength(3);
  });

  test('a standby is only proposed, with limits that pass', () => {
    const text = reported('no-standby');
    const { outcome, proposals } = repaired(text);
    expect(outcome).toBe('proposed');
    expect(proposals).toMatchObject([{ kind: 'standby', store: 'orders', place: 'us', lag: 60e9, failover: 1800e9 }]);
    expect(errorsOf(text.replace(/\}\s*$/, `${proposals[0]!.lines.join('\n')}\n}`))).toEqual([]);
  });

  test('so is a backup', () => {
    const { proposals } = repaired(reported('weekly-backup').replace(/ *backup nightly.*\n/, ''));
    expect(proposals).toMatchObject([{ kind: 'backup', store: 'orders', every: 86_400e9, restore: 14_400e9 }]);
  });
});

describe('from one node per group, all in one zone', () => {
  test('it designs a chain of validators', () => {
    const { text, addedNodes } = repaired(reported('validators-and-rpc').replace(/\[\d\]/g, ''));
    expect(text).toContain('validator[4] in [aws, gcp, ovh, metal]');
    expect(addedNodes).toBe(4);
  });

  test('it designs a shop', () => {
    expect(repaired(shop.replace(/\[\d\] +in \[.*\]/g, ' in a')).outcome).toBe('repaired');
  });

  test('it pairs a second node with the setting that uses it', () => {
    const { text } = repaired(
      reported('weekly-backup').replace('RDS(multi_az: true)', 'RDS').replace('db_eu[2] across eu', 'db_eu in eu_a'),
    );
    expect(text).toContain('db_eu[2] in [eu_a, eu_b]');
    expect(text).toContain('RDS(multi_az: true) as orders on');
  });

  test('it pairs more copies with the brokers that hold them', () => {
    const { text } = repaired(`import Kafka from "dsys/products"
      system S { node b[3]  node c[5]  faults Two { crash 2 of b }
        run Kafka(replication_factor: 3, min_insync_replicas: 2, offsets_topic_replication_factor: 3) as log on broker: b, controller: c
        service Feed { needs log } }`);
    expect(text).toMatch(/b\[4\].*Kafka\(replication_factor: 4/s);
  });
});

describe('a repair', () => {
  const alternatives = (costs: readonly number[]) =>
    system(`node x (capacity: 100/s, cost: ${costs[0]})  node y (capacity: 50/s, cost: ${costs[1]})  faults F { crash 1 of nodes }
      service Web { needs serving(150/s, x) or serving(150/s, y) }`);

  test('is the cheapest, even with more nodes', () => {
    expect(repaired(alternatives([10, 10]))).toMatchObject({ addedNodes: 2, addedCost: 20, text: expect.stringContaining('x[3]') });
    expect(repaired(alternatives([100, 10]))).toMatchObject({ addedNodes: 4, addedCost: 40, text: expect.stringContaining('y[5]') });
  });

  test('lowers retries rather than adding nodes', () => {
    const repair = repaired(
      system(`node api[2] (capacity: 100/s, cpu: 1ms)  service Web { needs serving(api) }
        workload Users { call Web with (rate: 80/s, timeout: 1s, retries: 5) }`),
    );
    expect(repair).toMatchObject({ addedNodes: 0, text: expect.stringContaining('retries: 1') });
  });

  test('starts with the settings of the requirement that stops a service', () => {
    const { broken } = realisticSystems(fileURLToPath(new URL('../../..', import.meta.url))).find(({ name }) => name === 'tidb')!;
    const { changes, trials } = repaired(broken);
    expect(changes).toMatchObject([{ title: 'Set `max_replicas` to 5 in `TiKV`' }]);
    expect(trials).toBeLessThanOrEqual(10);
  });

  test('keeps comments and line endings', () => {
    const text = reported('two-groups').replace('[a, a, b]', '[a, // first\n a, /* second */ b]').replaceAll('\n', '\r\n');
    const after = repaired(text).text;
    expect(after).toContain('[a, // first\r\n c, /* second */ b] (mtbf');
    expect(after.split('\r\n')).toHaveLength(text.split('\n').length);
  });

  test('changes no constant that a need or a fault model depends on', () => {
    const lines = (need: string) =>
      system(`const n = 2  node api[n]  faults F { crash 1 of api }  service Web { needs atleast(${need}, api) }`);
    expect(repaired(lines('2')).text).toContain('const n = 3');
    expect(repaired(lines('n')).outcome).toBe('impossible');
  });

  test("doesn't escape into a zone that can't fail", () => {
    const { text } = repaired(system('zone a, b  node api in a  faults F { outage 1 of [a] }  service Web { needs atleast(1, api) }'));
    expect(text).toContain('api[2] in [a, b]');
  });

  test('repairs each system of a file, and leaves a file with syntax errors alone', () => {
    const one = (name: string) => `system ${name} { node api  faults F { crash 1 of api }  service Web { needs atleast(1, api) } }\n`;
    expect(repairFile(one('A') + one('B')).text).toBe((one('A') + one('B')).replaceAll('node api', 'node api[2]'));
    expect(repairFile(`${one('A')}system {`)).toEqual({ text: `${one('A')}system {`, systems: [] });
  });

  test('only proposes a smaller quorum', () => {
    const { outcome, changes } = repaired(`protocol Copy(acks: Int) {
        quorum Acks = atleast(acks, members)  requires liveness available(Acks)
        operation Put()  on op: Put { if Acks.met(members) { reply } }
      }
      system S { node db[1 + 2]  faults F { crash 1 of db }  run Copy(acks: 3) on db }`);
    expect(outcome).toBe('proposed');
    expect(changes).toMatchObject([{ title: 'Set `acks` to 2 in `Copy`', price: expect.stringContaining('risk') }]);
  });
});

describe('without a repair', () => {
  test('it says that a majority needs a third region', () => {
    const repair = repaired(
      system(`zone eu { zone eu1, eu2 }  zone us { zone us1, us2 }  node etcd[3] in [eu1, eu2, us1]  run Etcd on etcd
        faults Region { outage 1 of [eu, us] }`),
    );
    expect(repair.proposals).toMatchObject([{ kind: 'zones', added: 1, beside: ['eu', 'us'], areRegions: true }]);
    expect(repairLines(repair, true).join('\n')).toContain('Get 1 more region');
  });

  test('it proposes a second region without the unreliable zone of the first', () => {
    const { outcome, changes } = repaired(`protocol Pair { quorum Enough = atleast(1, members)  requires liveness available(Enough)
        pauses "election" when one of members fails with (mean: 4s, p99: 4s)  serves on 2 of members }
      system S { zone eu { zone eu1, eu2 }  zone us (mtbf: 300d, mttr: 18s) { zone us1 (mtbf: 10d, mttr: 1s)  zone us2 }
        node db[3] in us2 (mtbf: 300d, mttr: 12s)  run Pair on db  service Shop { needs Pair  requires availability >= 99.99995% } }`);
    expect([outcome, ...changes.map(({ title }) => title)]).toEqual(['proposed', 'Spread `db` evenly over `us2` and `eu1`']);
  });

  test('it pairs a third region with the switch that uses it', () => {
    const { proposals, changes } = repaired(`import CockroachDB from "dsys/products"
      system S { zone eu, us  node roach[6] in [eu, us]  faults Region { outage 1 of [eu, us] }
        run CockroachDB(num_replicas: 3, locality: false) on roach }`);
    expect(proposals).toMatchObject([{ kind: 'zones', added: 1 }]);
    expect(changes.map(({ title }) => title)).toContain('Set `locality` to true in `CockroachDB`');
  });

  test('it names the goals that conflict', () => {
    const repair = repaired(
      system(`zone a, b  node api in a  node other[2] in [a, b]  faults A { outage 1 of [a] }  faults B { outage 1 of [b] }
        service Web { needs atleast(nodes.size - 2, api)  survives A, B }`),
    );
    expect(repair.conflict.map(({ faultModel }) => faultModel).sort()).toEqual(['A', 'B']);
  });

  test('it quotes the problem that no decision touches', () => {
    const repair = repaired(system('node api[2]  faults F { crash 1 of api }  service Web { needs atleast(api.size, api) }'));
    expect(repair).toMatchObject({ outcome: 'impossible', conflict: [], unmet: [expect.stringContaining('`Web` stops')] });
  });
});

describe('designs that need many changes', () => {
  const tickets = (web: string, zones: string) => `import Etcd, Postgres, Kafka from "dsys/products"
    system Tickets {
      zone a, b, c  faults ZoneLoss { outage any zone }
      node web[${web}] in [a, b, c] (capacity: 400/s)  node pg[2] in [${zones}]  node etcd[3] in [a, b, c]  node broker[3] in [a, b, c]
      run Etcd on etcd
      run Postgres(synchronous_mode: true) as db on postgres: pg, etcd: etcd
      run Kafka(replication_factor: 1, min_insync_replicas: 1, rack_aware: true) as orders on broker
      workload fans { call Buy with (rate: 1800/s, timeout: 1s) }
      service Buy { needs serving(web), db, orders  survives ZoneLoss with (rto: 1min, rpo: 0s) }
    }`;

  test('a shop with traffic gets its web tier, cache and database at once', () => {
    expect(repaired(reported('naive-shop'))).toMatchObject({ outcome: 'repaired', addedNodes: 6 });
  });

  test.each([
    ['9', 'a, b', 2],
    ['6', 'a, a', 4],
  ])("Kafka's defaults get the usual settings, with %s web nodes and Postgres in %s", (web, zones, count) => {
    const { text, changes, trials } = repaired(tickets(web, zones));
    expect(text).toContain('Kafka(replication_factor: 3, min_insync_replicas: 2,');
    expect(changes).toHaveLength(count);
    expect(trials).toBeLessThan(80);
  });

  test('a standby is proposed although it only helps with a larger web tier', () => {
    const { proposals, changes } = repaired(reported('no-standby').replace('web_us[4]', 'web_us[2]'));
    expect([proposals, changes]).toMatchObject([[{ kind: 'standby' }], [{ title: 'Raise `web_us` from 2 to 4 nodes' }]]);
  });

  test('Postgres is not left with a single etcd node', () => {
    expect(repaired(reported('one-zone').replace('etcd[3]', 'etcd')).text).toContain('etcd[3]   in [a, b, c]');
  });
});

test('whatever one quick fix can cure, a repair applies or proposes', () => {
  const folder = new URL('../../../docs/checks/', import.meta.url);
  const outcomes = readdirSync(folder).flatMap((page) => {
    const text = page.startsWith('DS3') && /```dsys.*\n([\s\S]*?)```/.exec(readFileSync(new URL(page, folder), 'utf8'))?.[1];
    if (!text) return [];
    const fixes = reportOn(text, true).findings.flatMap(({ severity, fixes = [] }) => (severity === 'error' ? fixes : []));
    const isCurable = fixes.some(({ edits }) => errorsOf(withEdits(text, edits)).length === 0);
    return isCurable ? [[page, repaired(text).outcome]] : [];
  });
  expect(outcomes.length).toBeGreaterThanOrEqual(15);
  expect(outcomes.filter(([, outcome]) => outcome !== 'repaired' && outcome !== 'proposed')).toEqual([]);
});

test('a warning that stays does not excuse an error of the same check', () => {
  const text = `system S {
    zone eu, us, asia
    node web in eu
    node db in asia
    faults Some { outage 1 of [asia, us] }
    faults None { outage 1 of [us] }
  }`;
  expect(errorsOf(text)).toHaveLength(1);
  expect(repaired(text).outcome).not.toBe('sound');
});

test('a change that keeps a promise is preferred to a cheaper one that leaves it open', () => {
  const repair = repaired(reported('opens-a-promise'));
  expect(repair).toMatchObject({ outcome: 'repaired', addedNodes: 1 });
  expect(listOpenGaps(reportOn(repair.text).systems[0]!).filter((gap) => fateOf(gap) !== 'runs')).toEqual([]);
});

test('a change is found although it takes more work to verify than a quick fix gets', () => {
  expect(repaired(reported('hard-to-verify'))).toMatchObject({ outcome: 'repaired', addedNodes: 0 });
});
