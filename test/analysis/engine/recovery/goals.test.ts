import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { summaryOf } from '../../../../src/pipeline/summary.ts';
import { changesOf } from '../../../pipeline/diff/compare.ts';
import { told } from '../../../support/told.ts';
import { prepared } from '../../services/runs.ts';
import { analyze, check, plan } from '../commands.ts';
import { answer, hour, minute, withLines } from './answer.ts';

const example = readFileSync(new URL('../../../../examples/disaster-recovery.dsys', import.meta.url), 'utf8');
const firstEdit = (text: string) => check(text, true).report.findings.find(({ fixes }) => fixes?.length)?.fixes?.[0]?.edits[0]?.text;

describe('the example', () => {
  const withoutStandby = example.replace(/^.*(standby|db_us).*\n/gm, '');

  test('meets its goals without a gap', () => {
    expect(answer(example)).toEqual({
      ZoneLoss: [2 * minute, 0],
      RegionLoss: [15 * minute, 5],
      BadMigration: [2 * hour, 24 * hour],
      errors: [],
      open: [],
    });
  });

  test.each([
    ['too few servers', example.replace('web_us[4]', 'web_us[3]'), 'RegionLoss', ['unbounded', 5], '4'],
    ['no standby', withoutStandby, 'RegionLoss', [2 * hour, 24 * hour], undefined],
    ['a backup that burns too', withoutStandby.replace('orders in us', 'orders in eu'), 'RegionLoss', ['unbounded', 'unbounded'], 'us'],
    ['no backup', example.replace(/^ *backup.*\n/m, ''), 'BadMigration', ['unbounded', 'unbounded'], undefined],
    ['one database node', example.replace('true', 'false').replace('db_eu[2]', 'db_eu[1]'), 'ZoneLoss', [15 * minute, 5], undefined],
    ['a provider in one region', example.replace('Payments (', 'Payments in eu ('), 'RegionLoss', ['unbounded', 5], undefined],
  ])('has one error with %s', (_, text, model, figures, edit) => {
    expect(answer(text)).toMatchObject({ [model]: figures, errors: [`DS3906 ${model}`] });
    expect(firstEdit(text)).toBe(edit);
  });

  test('shows a fault model that it need not survive, without an error', () => {
    const text = withoutStandby.replace(/^.*survives RegionLoss.*\n/m, '');
    expect(answer(text)).toMatchObject({ RegionLoss: [2 * hour, 24 * hour], errors: [], open: [] });
    expect(analyze(text).overview.headline.verdict).toBe('holds');
  });

  test('a service without `survives` keeps the database from being excused', () => {
    expect(answer(withLines(example, 'service Reports { needs orders }')).errors).toContain('DS3901 RegionLoss');
  });

  test("accepting lost writes doesn't waive an rpo", () => {
    const text = withLines(example.replace('lag: 5s', 'lag: 5min'), 'accept lost_writes of orders because "It is asynchronous."');
    expect(answer(text).errors).toEqual(['DS3906 RegionLoss']);
  });

  test('falling back to the standby itself would skip its promotion', () => {
    expect(answer(example.replace(', orders,', ', failover(orders, orders_us, after: 1min),')).open).toEqual(['recovery-goal']);
  });

  test.each(['failover(orders, orders_us, after: 10s)', 'orders or orders_us'])("`%s` doesn't hide a pause of the original", (need) => {
    const openAt = (rto: string) =>
      answer(example.replace(/needs failover.*?24h\)/s, `needs atleast(1, web_eu + web_us), ${need}  survives ZoneLoss with (rto: ${rto})`))
        .open;
    expect([openAt('30s'), openAt('3min')]).toEqual([['recovery-goal'], []]);
  });

  test("a passive member isn't known to add capacity", () => {
    const openAt = (rate: number) =>
      answer(example.replace('db_eu[2] across eu', '$& (capacity: 500/s)').replace(', orders,', `, orders, serving(${rate}/s, db_eu),`))
        .open;
    expect([openAt(500), openAt(900)]).toEqual([[], ['passive-capacity']]);
  });

  test('the drill of the manual passes', () => {
    const drill = /^scenario Drill.*?^}/ms.exec(readFileSync(new URL('../../../../docs/guides/services.md', import.meta.url), 'utf8'))![0];
    const [[run] = []] = prepared(withLines(example, drill)).runs();
    expect([run!.violations, run!.expectations[0]!.held]).toEqual([[], true]);
  });

  test('a restore waits for a key that is in the database itself', () => {
    const text = withLines(example, 'dependencies of nightly { needs orders }');
    expect(answer(text)).toMatchObject({ BadMigration: ['unbounded', 'unbounded'] });
  });

  test.each([
    ['outage(eu_a)', 120],
    ['outage(eu)', 150],
    ['corrupt(orders)', 200],
  ])('a run with %s confirms %i s', (action, expected) => {
    const text = example.replace('15min', '150s').replace('2h)', '200s)');
    const [[run] = []] = prepared(
      withLines(text, `scenario S (duration: 250s, seeds: 1) { at 10s ${action}\n expect downtime(Checkout) <= 0s }`),
    ).runs();
    expect(run!.expectations[0]!.measured! / 1e9).toBeCloseTo(expected, -1);
  });
});

const system = (lines: string, products = '') => `${products && `import ${products} from "dsys/products"`}
  system S { zone eu { zone a, b, c } \n faults Zone { outage 1 of [a, b, c] } \n ${lines} }`;

describe('what is unknown meets no goal', () => {
  test.each([
    ['a failover time', 'node s[3] across eu\n run S3 on s\n service X { needs S3 survives Zone with (rto: 1h) }', 'S3', 'recovery-goal'],
    [
      'a replication lag',
      'node s[3] across eu\n run Redis on s\n service X { needs Redis survives Zone with (rpo: 1h) }',
      'Redis',
      'recovery-goal',
    ],
    ['a switch', 'node s[3] across eu\n service X { needs atleast(1, s) requires downtime <= 1s }', '', 'downtime-switch'],
    [
      'the outage of a provider without an `mttr`',
      'node s[3] across eu\n external Db (availability: 99.9%)\n service X { needs failover(s, after: 5s), Db requires downtime <= 30s }',
      '',
      'downtime-externals',
    ],
  ])('%s', (_, lines, products, gap) => {
    expect(answer(system(lines, products))).toMatchObject({ errors: [], open: [gap] });
    expect(check(system(lines, products)).checked.services[0]?.holds).toBe('undecided');
  });

  test('too many combinations of faults', () => {
    const groups = Array.from({ length: 60 }, (_, at) => `g${at}`);
    const text = `system S { ${groups.map((name) => `node ${name}[4]`).join('\n')}
      faults Three { crash 3 of nodes }
      service X { needs ${groups.map((name) => `failover(${name}, after: 10s)`)} survives Three with (rto: 1min) } }`;
    expect(answer(text)).toEqual({ Three: [10, 0], errors: [], open: [] });
    expect(answer(text.replace('g59[4]', 'g59[3]')).errors).toEqual(['DS3901 Three']);
  });
});

test.each([
  ['failover(s, after: 30s)', ''],
  ['atleast(1, s), Db', 'external Db in eu (failover: 30s, mttr: 1s)'],
])('`needs %s` counts against a downtime goal', (needs, more) => {
  const errorsWith = (goal: string) =>
    answer(system(`node s[3] across eu\n ${more}\n service X { needs ${needs} requires downtime <= ${goal} }`)).errors;
  expect([errorsWith('29s'), errorsWith('30s')]).toEqual([['DS3904 Zone'], []]);
});

test('one provider can stand in for another', () => {
  const errorsWith = (count: number) =>
    answer(`system S { external A\n external B\n faults F { outage ${count} of [A, B] }\n service X { needs A or B } }`).errors;
  expect([errorsWith(1), errorsWith(2)]).toEqual([[], ['DS3901 F']]);
});

describe('the rates on the same nodes add up', () => {
  const stops = (lines: string) => check(`system S { ${lines} }`).errors.length > 0;

  test('for several services', () => {
    const text = (size: number) => `node w[${size}] (capacity: 100/s)\n faults F { crash 1 of w }
      service A { needs serving(150/s, w) }\n service B { needs serving(150/s, w) }`;
    expect([stops(text(3)), stops(text(4))]).toEqual([true, false]);
  });

  test('behind a cache, only once it fails', () => {
    const text = (
      capacity: number,
      target: string,
    ) => `node cache\n node db[2] (capacity: ${capacity}/s)\n faults F { crash 1 of ${target} }
      ${['A', 'B'].map((name) => `service ${name} { needs (cache and serving(100/s, db)) or serving(1000/s, db) }`).join('\n')}`;
    expect([text(199, 'db'), text(200, 'db'), text(999, 'cache'), text(1000, 'cache')].map(stops)).toEqual([true, false, true, false]);
  });

  test('for nodes of different sizes', () => {
    const text = (rate: number) => `node big (capacity: 500/s)\n node small[3] (capacity: 100/s)\n faults F { crash 1 of nodes }
      service A { needs serving(${rate}/s, big + small) }`;
    expect([stops(text(300)), stops(text(301))]).toEqual([false, true]);
  });
});

test('a year counts the shorter of recovery and repair, and each switch', () => {
  const yearly = (lines: string, needs: string) => {
    const text = `system S { node db (mtbf: 365d, mttr: 4h)\n node replica (availability: 100%)\n ${lines}
      service X { needs ${needs} requires availability >= 99% } }`;
    return check(text).checked.services[0]!.availability!.down.high * 365 * 24 * 60;
  };
  expect(yearly('standby replica of db (lag: 1s, failover: 15min)', 'db')).toBeCloseTo(15, 0);
  expect(yearly('standby replica of db (lag: 1s, failover: 9h)', 'db')).toBeCloseTo(240, 0);
  expect(yearly('', 'failover(db, replica, after: 2min)')).toBeCloseTo(2, 1);
});

test('a plan is judged by the goals', () => {
  const text = (rto: string) =>
    system(
      `zone us\n node e[3] across eu\n node far[3] in us\n run Etcd as main on e\n run Etcd as copy on far
    standby copy of main (lag: 1s, failover: 10min)
    service X { needs main survives Zone with (rto: ${rto}, rpo: 1min) }
    change Patch of main { restart e }`,
      'Etcd',
    );
  expect(answer(text('1min').replace(/change.*e \}/, '')).errors).toEqual([]);
  expect([plan(text('1min')), plan(text('15min'))]).toEqual([false, true]);
});

test.each([
  ['standby s of s (lag: 1s, failover: 1s)', 'a standby of itself'],
  ['node t\n standby t of s (lag: 1s)', 'failover'],
  ['service X { needs serving(1/s, s) }', 'no `capacity`'],
  ['service X { needs failover(s) }', 'after'],
  ['service X { needs s }\n faults C { corrupt X }', 'holds no data'],
  ['backup B of s in a (every: 1h, restore: 1h)\n service X { needs B }', 'is a backup'],
  ['service X { needs s survives Zone, Zone }', 'already has goals'],
  ['external E (failover: 1s)', 'has no place'],
])('%s is an error', (lines, words) => {
  expect(() => check(system(`node s[3] across eu\n ${lines}`))).toThrow(words);
});

test.each(['', 'survives Zone with (rto: 1h)'])('the overload of a workload stops a service with "%s"', (goal) => {
  const stops = (size: number) =>
    check(`import LoadBalancer from "dsys/service/load_balancer"
    system Web {
      zone a, b
      node lb[2] in [a, b]
      node web[${size}] in [a, b] (cpu: 20ms)
      node user
      timing partially_synchronous(delay: 200ms)
      faults Zone { outage 1 of [a, b] with (recovers: true) }
      run LoadBalancer as front on balancer: lb, backend: web
      workload traffic on user { call Request(key: unique) to any(lb) with (rate: 150/s) }
      service Api { needs front ${goal} }
    }`).errors.some(({ service }) => service === 'Api');
  expect([stops(4), stops(12)]).toEqual([true, false]);
});

test.each([
  ['15min', '20min', 'now down for 20 min under `RegionLoss`', ['`failover` of the standby']],
  ['lag: 5s', 'lag: 30s', 'now loses the last 30 s of `orders`', ['`lag` of the standby']],
  ['rto: 4h', 'rto: 8h', '`rto` of 8 h instead of 4 h', []],
  [/survives BadMigration.*/, '', 'no longer required to survive', []],
])('a diff reports %s becoming "%s" as worse', (old, now, words, edits) => {
  const changed = example.replace(old, now);
  expect(changesOf(example, changed)).toMatchObject([
    { effect: 'worse', text: expect.stringContaining(words) },
    ...edits.map((edit) => ({ effect: 'neutral', text: expect.stringContaining(edit) })),
  ]);
  expect(changesOf(changed, example).filter(({ effect }) => effect === 'worse')).toEqual([]);
});

describe('a diff sees faults and copies that involve no nodes', () => {
  const hosted = withLines(
    example.replace('{ outage any zone }', '{ outage 1 of [eu_a, eu_b] }'),
    'zone far, near  external Mail in far  external Sms  faults Far { outage 1 of [far, near] }  faults Out { outage 1 of [Mail, Sms] }',
  );

  test.each([
    ['{ corrupt orders }', '{ corrupt orders_us }', 'worse'],
    ['[Mail, Sms]', '[Mail]', 'worse'],
    ['[far, near]', '[near]', 'worse'],
    [/^ *backup nightly.*/m, '', 'worse'],
    ['orders in us (', 'orders in eu (', 'neutral'],
  ])('%s becomes "%s"', (old, now, effect) => {
    expect(changesOf(hosted, hosted.replace(old, now))).toContainEqual(expect.objectContaining({ effect, kind: 'declaration' }));
  });

  test('new names make nothing worse', () => {
    const renamed = hosted.replace(/\b(orders|nightly|Mail)\b/g, '$12');
    expect(changesOf(hosted, renamed).filter(({ effect }) => effect === 'worse')).toEqual([]);
  });
});

test('a restore needs a zone, and a standby that is too small still has the data', () => {
  const after = (lines: string) =>
    answer(`system S { zone a\n node db in a (capacity: 9/s)\n external Cloud\n faults F { outage 1 of [a] }\n ${lines}
    service X { needs serving(9/s, db) survives F with (rto: 1h, rpo: 1h) } }`);
  const backup = 'backup B of db in Cloud (every: 1s, restore: 2s)';
  expect(after(backup).errors).toEqual(['DS3906 F']);
  expect(after(`zone spare\n ${backup}`)).toMatchObject({ F: [2, 1], errors: [] });
  expect(after('zone b\n node small in b (capacity: 1/s)\n standby small of db (lag: 1s, failover: 2s)')).toMatchObject({
    F: ['unbounded', 1],
  });
});

test('a standby that stays jammed still has the data', () => {
  const text = `system S { zone a, b  node web in a (capacity: 400/s)  node db in a  node copy[2] in b (capacity: 100/s)
    standby copy of db (lag: 1s, failover: 1s)  dependencies of copy { needs serving(web) }
    workload users { call X with (rate: 80/s, timeout: 1s, retries: 1) }
    faults F { outage 1 of [a] with (recovers: true, loses: all) }
    service X { needs serving(copy, calls: 2)  survives F with (rto: 1h, rpo: 1s) } }`;
  expect(answer(text)).toMatchObject({ F: ['unbounded', 1] });
});

test.each(['gmail-2009', 'dynamodb-2015', 'gitlab-2017', 'vsts-2018', 'atlassian-2022'])(
  '%s fails before its remedy, and holds after',
  (name) => {
    const { report } = check(readFileSync(new URL(`../../../../examples/outage-${name}.dsys`, import.meta.url), 'utf8'));
    expect(report.systems.map(({ services }) => services[0]?.holds)).toEqual([false, true]);
  },
);

test('a standby that fails with its primary is named, instead of the advice to add one', () => {
  const { findings } = check(example.replace('db_us in us_a', 'db_us in eu_c')).report;
  expect(findings.find(({ code }) => code === 'DS3906')?.help).toContain("The standby `orders_us` can't take over");
});

test('a goal that a risk leaves open says what the risk is', () => {
  const text = `protocol Store {
      requires liveness available(majority(members))
      risks stops "it rebuilds its index" for 50s when can_disturb(members)
      pauses "election" when one of members fails with (mean: 20s, p99: 30s)
    }
    system S { node server[3]  faults F { crash 1 of nodes }
      run Store on server
      service App { needs Store  survives F with (rto: 1min) } }`;
  const said = summaryOf(check(text).report, { scenarios: 'run' }).map((each) => each.text);
  expect(said).toContainEqual(expect.stringContaining('risks a stop of up to 50s: it rebuilds its index'));
  expect(said).not.toContainEqual(expect.stringContaining('listed risk'));
});

describe('a restart that waits', () => {
  const text = (goal: string) => `system S { node dns (mtbf: 90d, mttr: 15min)  node app (mtbf: 30d, mttr: 3min)
    faults Both { crash 2 of nodes with (recovers: true) }  faults Lost { crash 1 of app }
    service App { needs app  starts_after dns  survives Both with (rto: 1h)  requires downtime <= ${goal} } }`;

  test('is named as the cause', () => {
    expect(told(check(text('5min')).errors[0])).toContain('The restart has to wait until a `starts_after` item is back. `dns` is repaired');
  });

  test('meets a downtime goal only under the fault models of its `survives` lines', () => {
    expect(check(text('20min')).checked.services[0]?.claim).toContain('recovers within its goal of 20min under `Both`');
  });
});

describe.each(['requires downtime <= 1min', 'survives Split with (rto: 1min)'])('with too many splits to play, `%s`', (goal) => {
  const holdsWith = (count: number, after: string) =>
    check(`system S { zone a, b, c, d, e  node x[5] in [a, b, c, d, e]  node y[5] in [a, b, c, d, e]
      faults Split { partition with (for: 1h) }
      service A { needs atleast(${count}, x) }  service B { needs atleast(${count}, y) }
      service App { needs failover(A, B, after: ${after})  ${goal} } }`).checked.services[2]?.holds;

  test('is missed if one node that is cut off causes a slow switch', () => expect(holdsWith(1, '10min')).toBe(false));
  test("isn't met if it takes more nodes", () => expect(holdsWith(2, '10min')).toBe('undecided'));
  test('is met if the switch is quick', () => expect(holdsWith(2, '10s')).toBe(true));
});
