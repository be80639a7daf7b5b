/* What the calculation knows to be a harm is an error, and an `accept` line withdraws only what it names. */
import { describe, expect, test } from 'vitest';
import type { Finding } from '../../../src/findings/finding.ts';
import { fateOf } from '../../../src/findings/gap-fates.ts';
import { Workspace } from '../../../src/language/frontend/workspace.ts';
import { checkFile } from '../../../src/pipeline/check.ts';
import { checkForRuns } from '../../../src/pipeline/check-for-runs.ts';
import { listScenarioGoals } from '../../../src/pipeline/scenario-goals.ts';
import { listOpenGaps } from '../../../src/pipeline/summary.ts';
import { library } from '../../support/library.ts';
import { replaysOf } from '../../support/replays.ts';

const workspace = new Workspace({ readText: () => undefined, library });
const uri = 'file:///harms.dsys';

function name({ code, service, deployment, caller }: Finding): string {
  return [code, service ?? deployment ?? caller].filter(Boolean).join(' ');
}

/** @param text the last brace of its system is missing. */
function check(text: string, more = '') {
  workspace.setText(uri, `${text}\n${more} }`);
  const checked = checkFile(workspace, uri, { fixes: false }).systems[0]!;
  const listNames = (wanted: string) => checked.findings.filter(({ severity }) => severity === wanted).map(name);
  expect(checked.system).not.toBeNull();
  return { checked, errors: listNames('error').sort(), warnings: listNames('warning'), gaps: listOpenGaps(checked) };
}

const accept = (subject: string): string => `accept stops of ${subject} because "It is a test." `;

const log = (pause = 'never') => `protocol Log { quorum Majority = majority(members)  requires liveness available(Majority)
  pauses ${pause}  operation Ask()  on op: Ask { reply } }`;

const split = (members: number, length: string) =>
  `${log()} system S { node db[${members}]  faults F { partition with (for: ${length}) }  run Log on db`;

const site = (length: string, goal = '') => `system S { node web[2]  node files[2]  faults F { partition with (for: ${length}) }
  service Pages { needs atleast(1, web), atleast(1, files)  ${goal} }`;

const called = (target: string, options: string) => `${log()} system S { node db[3]  node app  link db -- db
  link app -- db with (latency: 40ms)  faults F { crash 1 of db }  run Log on db
  workload asks on app { call Ask() to ${target} with (rate: 2/s, ${options}) }`;

const shop = (timeout: string) => `system S { node api (cpu: 2ms)
  workload shoppers { call Shop with (rate: 10/s, timeout: ${timeout}) }  service Shop { needs serving(api) }`;

const switched = (after: string, goal = '') =>
  `system S { node web[2]  faults F { crash 1 of web }  service Shop { needs failover(web, after: ${after})  ${goal} }`;

const elected = (downAfter: string, faults = 'crash 1 of redis') => `import Redis from "dsys/products"
  system S { node redis[3]  faults F { ${faults} }  run Redis(down_after: ${downAfter}) as carts on redis
  accept lost_writes of carts because "It is a test."`;

const paying = (attributes: string, need = 'Payments') => `system S { node web[2]  external Payments (${attributes})
  faults F { crash 1 of web }  service Shop { needs failover(web, after: 10s), ${need}  requires downtime <= 1min }`;

describe.each([
  ['a split deployment', split(4, '24h'), split(5, '24h'), 'DS3013 Log', 'Log'],
  ['a split service', site('1h'), site('1min'), 'DS3902 Pages', 'Pages'],
  ['a caller with one target', called('db[0]', 'timeout: 1s'), called('any(db)', 'timeout: 1s'), 'DS3902 asks', 'asks'],
  ['a short timeout', called('any(db)', 'timeout: 50ms'), called('any(db)', 'timeout: 1s'), 'DS3403 asks', 'asks'],
  ['late requests', shop('1ms'), shop('1s'), 'DS3909 Shop', 'Shop'],
  ['a slow switch', switched('61s'), switched('1min'), 'DS3902 Shop', 'Shop'],
  ['a slow election', elected('2min'), elected('30s'), 'DS3902 carts', 'carts'],
  ['a slow external service', paying('mtbf: 30d, mttr: 2h'), paying('mtbf: 30d, mttr: 1min'), 'DS3904 Shop', 'Payments'],
])('%s', (_, broken, healthy, error, subject) => {
  test('is an error, and its twin passes', () => {
    expect(check(broken).errors).toEqual([error]);
    expect(check(healthy)).toMatchObject({ errors: [], warnings: [], gaps: [] });
  });

  test('passes with the line that its help names', () => {
    expect(check(broken).checked.findings.find((each) => name(each) === error)!.help).toContain(`accept stops of ${subject}`);
    expect(check(broken, accept(subject))).toMatchObject({ errors: [], warnings: [], gaps: [] });
  });

  test('also fails a command that only plays scenarios', () => {
    workspace.setText(uri, `${broken} }`);
    const { findings } = checkForRuns(workspace, uri, {}).analyze();
    expect(findings.filter(({ severity }) => severity === 'error').map(name)).toEqual([error]);
  });
});

test.each([switched('5min'), elected('2min'), paying('mtbf: 30d, mttr: 2h')])('a run shows the outage: %#', (text) => {
  const { findings, run } = replaysOf(`${text} }`);
  expect(findings.map(({ replay }) => run(replay!).outcome)).toEqual(['harm']);
});

test.each([
  [switched('5min', 'requires downtime <= 5min'), []],
  [switched('5min', 'requires downtime <= 4min'), ['DS3904 Shop']],
  [switched('5min', 'survives F with (rto: 5min)'), []],
  [`${switched('5min', 'requires downtime <= 5min under F')} faults G { crash 1 of web }`, ['DS3902 Shop']],
  [`${switched('5min')} service Top { needs Shop  requires downtime <= 5min }`, []],
  [`${switched('5min')} service Top { needs Shop  requires downtime <= 5min }  workload w { call Shop with (rate: 1/s) }`, ['DS3902 Shop']],
  [`${elected('2min')} requires downtime(carts) <= 3min`, []],
  [`${elected('2min')} service Cart { needs carts  requires downtime <= 3min }`, []],
  [`${elected('2min')} service Cart { needs carts }`, ['DS3902 Cart', 'DS3902 carts']],
  [`${elected('2min')} service Cart { needs carts } ${accept('carts')}`, ['DS3902 Cart']],
  [site('1h', 'requires downtime <= 2h'), []],
  [site('1h', 'requires downtime <= 30min'), ['DS3904 Pages']],
  [`${split(4, '1h')} requires downtime(Log) <= 2h`, []],
])('a goal takes the place of the minute: %#', (text, errors) => {
  expect(check(text).errors).toEqual(errors);
});

test('a pause that only a bound puts over a minute is left to runs', () => {
  const text = `import Etcd from "dsys/products"
    system S { node db[3] (forwards: false)  node r[2] (forwards: true)  link db -- r with (reroute: 59s)  faults F { crash 1 of r }  run Etcd on db`;
  const listFates = (of: string, more = '') => check(of, more).gaps.flatMap((gap) => (gap.name === 'downtime-goal' ? fateOf(gap) : []));
  expect(check(text).errors).toEqual([]);
  expect([listFates(text), listFates(text.replace('59s', '5s')), listFates(text, accept('Etcd'))]).toEqual([['runs'], [], []]);
});

test('late attempts are only a warning if the call outlasts them', () => {
  expect(check(called('any(db)', 'timeout: 50ms, retries: 2'))).toMatchObject({ errors: [], warnings: ['DS3403'] });
  expect(check(called('any(db)', 'timeout: 20ms, retries: 2')).errors).toEqual(['DS3403 asks']);
});

test('the calls to an accepted deployment are accepted with it', () => {
  expect(check(called('any(db)', 'timeout: 50ms'), accept('Log'))).toMatchObject({ errors: [], warnings: [] });
  expect(check(called('any(db)', 'timeout: 50ms'), accept('Log under F')).errors).toEqual(['DS3403 asks']);
});

test.each([paying('availability: 99.9%'), paying('mtbf: 30d, mttr: 90s', 'grace(Payments, for: 1min)')])(
  'an external outage of unknown length stays open: %#',
  (text) => {
    expect(check(text)).toMatchObject({ errors: [], gaps: [{ name: 'downtime-externals' }] });
  },
);

describe('an accepted part', () => {
  const layers = (faults: string) => `${log()}
    protocol Cache { uses log: Log  requires liveness crashed < members.size  pauses never }
    protocol Front { uses cache: Cache  requires liveness crashed < members.size  pauses never }
    system S { node db[4]  faults F { ${faults} }  run Log on db  run Cache on db  run Front on db`;

  test.each([
    ['crash 2 of db', 'DS3004', 'DS3901'],
    ['partition with (for: 1h)', 'DS3013', 'DS3902'],
  ])('leaves its users to be judged under %s', (faults, own, inherited) => {
    const listErrors = (...accepted: string[]) => check(layers(faults), accepted.map(accept).join('')).errors;
    expect(listErrors()).toEqual([`${own} Log`]);
    expect(listErrors('Log')).toEqual([`${inherited} Cache`, `${inherited} Front`]);
    expect(listErrors('Log', 'Cache')).toEqual([`${inherited} Front`]);
    expect(check(layers(faults), ['Log', 'Cache', 'Front'].map(accept).join(''))).toMatchObject({ errors: [], warnings: [] });
  });

  test('stops nobody under other faults', () => {
    expect(check(layers('crash 1 of db'), accept('Log')).errors).toEqual([]);
  });

  const behind = (need: string) => `${log()} system S { node db[3]  node spare  node web[3]  faults F { crash 2 of db }
    run Log as back on db  run Log as front on web  dependencies of front { needs ${need} }  ${accept('back')}`;

  test('is no excuse for a deployment that depends on it', () => {
    expect(check(behind('back')).errors).toEqual(['DS3901 front']);
    const { errors, gaps, checked } = check(behind('failover(back, spare, after: 5s)'));
    expect([errors, gaps]).toEqual([[], []]);
    expect(checked.claims).toEqual(['`front` stays up through the stops of `back` under `F`']);
  });

  test('leaves the goal of a service in its scenarios', () => {
    const { checked } = check(
      `${behind('spare')} service Shop { needs failover(back, front, after: 5s)  requires downtime <= 1min }`,
      'scenario Down under F (duration: 9s) { at 1s crash(db[0]) }',
    );
    expect(listScenarioGoals(checked.code, checked.system!, checked.system!.scenarios[0]!)).toHaveLength(1);
  });
});

test('a budget that selects nothing is an error', () => {
  const text = (zones: string) => `system S { zone a, b  node web[2] in [a]  faults F { outage 1 of [${zones}] }`;
  expect(check(text('b')).errors).toEqual(['DS2107']);
  expect(check(text('a, b')).errors).toEqual([]);
});
