/* Systems in which two features meet. Each file says what must happen. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { analyze, check } from '../commands.ts';
import { answer, hour, minute, withLines } from './answer.ts';
import { tenants } from './tenants.ts';

const reported = (name: string) => readFileSync(new URL(`reported/${name}.dsys`, import.meta.url), 'utf8');
const forever = 'unbounded';

test.each([
  ['two-goals', 'RegionLoss', [5 * minute, hour], 'DS3906'],
  ['two-primaries', 'ZoneLoss', [10, minute], 'DS3906'],
  ['domain-backup', 'ProviderLoss', [forever, forever], 'DS3906'],
  ['backup-inside-domain', 'ProviderLoss', [forever, forever], 'DS3906'],
  ['domain-external', 'ProviderLoss', [forever, 0], 'DS3901'],
  ['leader-switch', 'ZoneLoss', [20 * minute, 0], 'DS3906'],
  ['uses-switch', 'ZoneLoss', [20 * minute, 0], 'DS3906'],
  ['uses-restore', 'RegionLoss', [forever, forever], 'DS3906'],
  ['mutual-needs', 'RegionLoss', [20 * minute, 0], 'DS3906'],
  ['freeze-switch', 'Freeze', [10 * minute, 0], 'DS3906'],
  ['accept-rpo', 'RegionLoss', [0, forever], 'DS3906'],
  ['prefers-hides', 'ZoneLoss', [0, 0], 'DS3901'],
  ['standby-majority', 'Disaster', [forever, 5], 'DS3906'],
])('%s fails under %s', (name, model, figures, code) => {
  expect(answer(reported(name))).toMatchObject({ [model]: figures, errors: expect.arrayContaining([`${code} ${model}`]) });
});

test.each([
  ['freeze-standby', 'Freeze', [5 * minute, 5]],
  ['partition-short', 'Split', [20, 0]],
])('%s meets its goals for %s', (name, model, figures) => {
  const { open, ...rest } = answer(reported(name));
  expect(rest).toMatchObject({ [model]: figures, errors: [] });
  expect(open).not.toContain('recovery-goal');
});

test('an election that only may happen is no error, even beside a certain failover', () => {
  expect(answer(reported('paused-members'))).toMatchObject({ errors: [], open: expect.arrayContaining(['recovery-goal']) });
});

test('a promoted standby carries the load of its readers too', () => {
  const errorsAt = (rate: number) => answer(reported('standby-load').replace('800/s, replica', `${rate}/s, replica`)).errors;
  expect([errorsAt(200), errorsAt(201)]).toEqual([[], ['DS3906 RegionLoss']]);
});

test('the year counts the recovery that the goals call for', () => {
  const { availability } = check(reported('yearly-route')).checked.services[0]!;
  expect(availability).toMatchObject({ holds: false, down: { low: expect.closeTo(0.00137, 5) } });
});

test('a backup is only moved to a place outside the failed domain', () => {
  const editsOf = (name: string) => check(reported(name), true).errors.flatMap(({ fixes = [] }) => fixes.flatMap(({ edits }) => edits));
  expect(new Set(editsOf('domain-backup').map(({ text }) => text))).toEqual(new Set(['office']));
  expect(editsOf('backup-fix-stays-inside')).toEqual([]);
});

describe('an unknown failover time', () => {
  const text = reported('unknown-time');
  const assuming = (time: string) => withLines(text, `assume Queue (failover: ${time}) because "Measured."`);

  test('is a condition, which fails --strict', () => {
    const { downtime } = check(text).checked.services[0]!.recovery![0]!;
    expect(downtime).toMatchObject({ meetsGoal: 'undecided', metIf: { names: ['Queue'], limit: 4 * hour * 1e9 } });
    expect(answer(text)).toMatchObject({ errors: [], open: ['recovery-goal'] });
  });

  test('decides the goal at the limit of the condition, once it is supplied', () => {
    expect(answer(assuming('4h'))).toEqual({ ZoneLoss: [4 * hour, 0], errors: [], open: [] });
    expect(answer(assuming('241min')).errors).toEqual(['DS3906 ZoneLoss']);
  });
});

describe('stateless nodes', () => {
  test('come back with a `rebuild`, and lose nothing', () => {
    const text = reported('stateless-rebuild');
    expect(answer(text).RegionLoss).toEqual([forever, hour]);
    expect(answer(withLines(text, 'rebuild web in us (takes: 30min)'))).toEqual({ RegionLoss: [2 * hour, hour], errors: [], open: [] });
    expect(answer(withLines(text, 'rebuild web in us (takes: 3h)')).RegionLoss).toEqual([3 * hour, hour]);
    expect(answer(withLines(text, 'rebuild web in eu (takes: 30min)')).RegionLoss).toEqual([forever, hour]);
  });

  test('need no backup, as the help says', () => {
    const text = reported('stateless-image');
    const [, line] = /`(rebuild .*)`/.exec(check(text).errors[0]!.help!)!;
    expect(answer(text.replace(/backup image.*/, line!))).toEqual({ RegionLoss: [2 * hour, hour], errors: [], open: [] });
  });
});

test('a service rides out an outage that ends within its `grace`', () => {
  const errorsWith = (time: string) =>
    answer(reported('rides-out-dependency').replace(', Identity }', `, grace(Identity, for: ${time}) }`)).errors;
  expect([errorsWith('1h'), errorsWith('2min'), errorsWith('119s')]).toEqual([[], [], ['DS3901 Blip']]);
});

test.each([40, 400])('%i independent stores are decided within the step limit, and one weak one is found', (count) => {
  expect(answer(tenants(count))).toEqual({ TwoCrashes: [5 * minute, 5], errors: [], open: [] });
  expect(answer(tenants(count).replace(/(far37 of db37.*)5min/, (_, start) => `${start}11min`)).errors).toEqual(['DS3906 TwoCrashes']);
});

test.each([
  ['mtbf: 90d, mttr: 10min', true],
  ['mtbf: 7d, mttr: 29min', 'undecided'],
  ['mtbf: 90d, mttr: 10min, availability: 99%', 'undecided'],
  ['mtbf: 7d, mttr: 1h', false],
])('behind a `grace`, outages with (%s) may vary in length', (rates, holds) => {
  const text = `system S { external Keys (${rates}) \n node web (mtbf: 365d, mttr: 1s)
    service A { needs web, grace(Keys, for: 30min) \n requires availability >= 99.95% } }`;
  expect(check(text).checked.services.find(({ name }) => name === 'A')?.availability?.holds).toBe(holds);
});

test('the `accept` line that a goal asks for is needed', () => {
  const text = `import SQS from "dsys/products"
    system S { zone eu, us \n node q in eu \n node spare in us \n run SQS as first on q \n run SQS as second on spare
      faults Region { outage 1 of [eu] }
      service Mail { needs failover(first, second, after: 5min) \n survives Region with (rto: 4h) } }`;
  expect(answer(text).errors).toEqual(['DS3906 Region']);
  expect(answer(withLines(text, 'accept data_loss of first because "They are sent again."')).errors).toEqual([]);
});

test('the map shows a condition only for the fault model that has it', () => {
  const lines = 'zone eu, us \n node web in eu \n rebuild web in us (takes: 20min) \n faults Region { outage 1 of [eu] }';
  const text = withLines(reported('unknown-time'), lines)
    .replace('any zone', '1 of [a, b, c]')
    .replace('needs Queue', 'needs Queue, web')
    .replace('survives ZoneLoss', 'survives ZoneLoss, Region');
  const { click } = analyze(text);
  expect([click('a').Mail, click('eu').Mail]).toEqual(['unknown', 'pause']);
});

test.each(['atleast(2, db)', 'atleast(2, [atleast(2, db), web])', 'majority([atleast(2, db), web])', 'Both'])(
  '`%s` asks for two nodes of a standby',
  (need) => {
    const errorsWith = (size: number) =>
      answer(`system S { zone eu, us \n node db[2] in eu \n node web in us \n node replica[${size}] in us \n quorum Both = atleast(2, db) * web
      standby replica of db (lag: 1s, failover: 1min) \n faults F { outage 1 of [eu] }
      service A { needs ${need} \n survives F with (rto: 1h, rpo: 1min) } }`).errors.filter((each) => each.startsWith('DS39'));
    expect([errorsWith(1), errorsWith(2)]).toEqual([['DS3906 F'], []]);
  },
);

test('a restored standby is no larger than it was', () => {
  const downtimeWith = (size: number) =>
    answer(`system S { zone eu, us \n node db[2] in eu \n node replica[${size}] in eu \n faults F { outage 1 of [eu] }
      standby replica of db (lag: 1s, failover: 1min) \n backup dump of replica in us (every: 9s, restore: 1h)
      service A { needs atleast(2, db) \n survives F with (rto: 2h, rpo: 1min) } }`).F;
  expect([downtimeWith(1), downtimeWith(2)]).toEqual([
    [forever, expect.anything()],
    [hour + minute, 10],
  ]);
});

test('a leader that needs a deployment also needs what the leader of that one needs', () => {
  const text = `import Etcd from "dsys/products"
    system S { node front[3] \n node back[3] \n external Keys \n run Etcd as outer on front \n run Etcd as inner on back
      dependencies of front { leader needs inner } \n dependencies of back { leader needs Keys }
      faults F { outage 1 of [Keys] } \n service A { needs outer } }`;
  expect(check(text).checked.services.at(-1)!.faultModels).toMatchObject([{ name: 'F', survives: false }]);
});
