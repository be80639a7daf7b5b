import { describe, expect, test } from 'vitest';
import { scenarioText } from '../../../src/language/model/text/scenario-text.ts';
import { worstCases } from '../../../src/pipeline/replay/replays.ts';
import { systemSummary } from '../../../src/pipeline/summary.ts';
import { contentOf } from '../../../src/stored/campaign/campaign-file.ts';
import { check } from '../../analysis/engine/commands.ts';
import { linesOf } from '../../pipeline/diff/compare.ts';
import { fileWith, replaysOf } from '../../support/replays.ts';
import { runRecorded } from '../../systems/recorded-requests.ts';

const shop = (goals: string, rest = '') => `system Shop {
  node db (mtbf: 365d, mttr: 10min)
  node web[2] (capacity: 100/s, cpu: 5ms)
  faults Reboot { crash 1 of db with (recovers: true) }
  faults Web { crash 1 of web }
  service Site { needs serving(web) }
  service Books { needs db  survives Web }
  workload w { call Site with (rate: 50/s, timeout: 1s) }
  ${goals}
  ${rest}
}`;

const store = (rest: string) => `protocol Echo { operation Ask()  event Asked  on op: Ask { emit Asked  reply } }
system Store {
  node server[2]
  node app
  run Echo as db on server
  workload w on app { call Ask() to server[0] with (rate: 10/s, timeout: 100ms) }
  ${rest}
}`;

const codesOf = (text: string) => check(text).errors.map(({ code }) => code);
const mistakesIn = (text: string) => fileWith(text).findings.filter(({ severity }) => severity === 'error');
const judged = (text: string) =>
  runRecorded(check(text).checked.code).map(({ verdicts }) => verdicts.flatMap((each) => (each.kind === 'expectation' ? each.passed : [])));

describe('what `check` calculates', () => {
  test.each([
    ['utilization(Site) <= 50%', []],
    ['utilization(Site) < 50%', ['DS3907']],
    ['utilization(Site) < 50% under Reboot', []],
    ['utilization(Site) <= 60% and p99(latency(Site)) < 1ms', ['DS3907']],
    ['downtime(Books) <= 1s', []],
    ['downtime(Books) <= 10min under Reboot', []],
    ['downtime(Books) < 10min under Reboot', ['DS3904']],
    ['downtime(Books) <= 1s under Web, Reboot', ['DS3904']],
    ['availability(Books) > 99.9%', []],
    ['availability(Books) > 99.9999%', ['DS3903']],
  ])('%s', (goal, codes) => {
    expect(codesOf(shop(`requires ${goal}`))).toEqual(codes);
  });

  test('a strict limit for availability excludes an equal figure', () => {
    const text = (operator: string) =>
      `system S { external Mail (availability: 99.9%)  service Post { needs Mail }  requires availability ${operator} 99.9% }`;
    expect([codesOf(text('>=')), codesOf(text('>'))]).toEqual([[], ['DS3903']]);
  });

  test('the nodes of a network can be its argument, and each fault model gets a goal', () => {
    const goalsOf = (goal: string) => check(shop(`requires ${goal}`)).checked.code.networkGoals!.map(({ text }) => text);
    expect(goalsOf('worst_diameter(web) <= 2')).toEqual(goalsOf('worst_diameter <= 2 on web'));
    expect(goalsOf('stays_connected and success(Site) >= 9% under Web, Reboot')).toEqual([
      'stays_connected under Web',
      'stays_connected under Reboot',
    ]);
  });

  test('`diff` sees a goal that covers less, but none that covers more', () => {
    const [all, one] = [shop('requires downtime(Site) <= 1s'), shop('requires downtime(Site) <= 1s under Web')];
    expect(linesOf(all, one)).toEqual(['worse: Site no longer states the downtime goal of 1s']);
    expect(linesOf(one, all)).toEqual([]);
    expect(linesOf(one, one.replace('1s under', '2s under'))).toEqual([
      'worse: Site now states a weaker downtime goal under `Web`: 1s → 2s',
    ]);
  });

  test('stored campaigns find the digest that 0.7 gave to the goals of a service', () => {
    const goals = 'requires p99(latency) <= 1s  requires downtime <= 1min  requires success >= 9%  requires availability >= 9%';
    const text = `system S { node web (cpu: 1ms)  service Site { needs serving(web)  ${goals} } }`;
    expect(contentOf(check(text).checked.code)).toBe('b4f6909fe707a407');
  });
});

describe('what is left to runs', () => {
  const models = 'faults One { crash 1 of server }  faults Lossy { loss 1% }';
  const crash = (head: string) => `scenario ${head} (duration: 2s, seeds: 1) { at 1s crash(server[0]) }`;

  test('it needs no scenario', () => {
    expect(check(store(`${models}  requires success >= 90%  ${crash('S under One')}`)).errors).toEqual([]);
    expect(codesOf(store('requires count(Asked) > 0'))).toEqual([]);
  });

  test('it applies under its fault models and without faults, but not to experiments', () => {
    const scenarios = [crash('A under One'), crash('B under Lossy'), crash('C'), 'scenario D (duration: 2s, seeds: 1) { }'];
    expect(judged(store(`${models}  requires success(db) >= 90% under One  ${scenarios.join('\n')}`))).toEqual([[false], [], [], [true]]);
    expect(judged(store(`requires success >= 90%  ${crash('C')}`))).toEqual([[false]]);
  });

  test('an `expect` line on the same metric does not replace it', () => {
    const scenario = 'scenario S (duration: 2s, seeds: 1) { at 1s crash(server[0])  expect success >= 10% }';
    expect(judged(store(`requires success >= 90%  ${scenario}`))).toEqual([[true, false]]);
  });

  test('it leaves out the fault models that `survives` lines leave out', () => {
    expect(codesOf(shop('requires lost_data(Books) <= 1s', 'scenario S under Web (duration: 1s) { }'))).toEqual([]);
  });

  test.each(['skipped', 'apart'] as const)('a summary whose scenarios are %s names it as not checked', (scenarios) => {
    const { report, checked } = check(store(`requires success >= 90%  ${crash('C')}`));
    const open = systemSummary(report, checked, { scenarios }).filter((each) => 'gap' in each && each.gap?.name === 'measured-goal');
    expect(open).toMatchObject([{ kind: 'not-checked', gap: { subjects: ['success >= 90%'] } }]);
  });

  test('it gives a search for the largest load its limit', () => {
    const search = 'const rate = 1/s  scenario S (duration: 1s) { vary rate in 1/s..10/s }';
    expect(mistakesIn(store(search))).toMatchObject([{ code: 'DS1254' }]);
    expect(mistakesIn(store(`${search}  requires success >= 90%`))).toEqual([]);
  });

  test('a printed scenario does not repeat it, and the replay of a finding is not held to it', () => {
    const { system } = check(store(`requires success >= 90%  ${crash('C')}`));
    expect(scenarioText(system.scenarios[0]!, system)).not.toContain('expect');
    const replays = replaysOf(shop('requires messages < 0'));
    const [, ofWeb] = worstCases(replays.system);
    expect(replays.run(ofWeb!, true)).toMatchObject({ outcome: 'no-harm' });
  });

  test('`expect … on` counts only those nodes', () => {
    const lines = 'at 1s isolate(app)  expect stays_connected on server  expect stays_connected';
    expect(judged(store(`scenario S (duration: 2s, seeds: 1) { ${lines} }`))).toEqual([[true, false]]);
  });
});

test.each([
  ['requires downtime <= 1s', '`downtime` can be about `Site` and `Books`'],
  ['requires uptime(Site) >= 99%', "`uptime` isn't a metric"],
  ['requires downtime(Sit) <= 1s', '`downtime` needs the name of a service or an operation or a deployment'],
  ['requires lost_data(w) <= 1s', '`lost_data` measures what is called, but `w` is a workload'],
  ['requires success(w.Books) >= 99%', "workload `w` doesn't call `Books`"],
  ['requires utilization(Site) <= 50% on web', "`utilization` can't be limited to some nodes"],
  ['requires success(Site) <= 99%', 'a goal for `success` is written with `>=`'],
  ['requires latency(Site) <= 1s', '`latency` is one duration for each call, not a single one'],
  ['requires availability(Site) >= 99% under Web', "availability follows from failure rates, so it can't have a fault model"],
  ['requires availability(Site) == 100%', '`availability` needs a `requires` line of its own, about a part of the system'],
  ['requires downtime(Site) <= 1s  requires downtime(Site) <= 2s', '`Site` already has this goal'],
  ['requires downtime(Site) <= 1s under Wep', "fault model `Wep` isn't declared"],
  ['requires rto <= 1s', 'goals for recovery go in a `survives` line'],
  ['requires 1 < 2', 'this goal names no metric'],
  ['requires stays_connected(web) on db', '`stays_connected` takes one set of nodes'],
])('`%s` gets one error', (goal, message) => {
  expect(mistakesIn(shop(goal)).map((each) => each.message)).toEqual([message]);
});
