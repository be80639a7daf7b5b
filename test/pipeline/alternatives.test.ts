import { expect, test } from 'vitest';
import { systemOverview } from '../../src/pipeline/overview.ts';
import { listOffers, scenarioOfReplay } from '../../src/pipeline/replay/replays.ts';
import { offered, session, uri, workspace } from '../language-server/typing.ts';
import { checkedFile } from '../support/library.ts';
import { changesOf } from './diff/compare.ts';
import { repairFile } from './repair/support.ts';
import { twoServers } from './two-servers.ts';

const file = (lines: string) => `protocol Most { quorum Q = majority(members)  requires liveness available(Q) }
protocol Some(k: Int = 1) { quorum Q = atleast(k, members)  requires liveness available(Q) }
system S {
  node v[3]
  faults F { crash 2 of v }
  ${lines}
}`;
const check = (text: string) => checkedFile('alternatives.dsys', text);
const problemsIn = (text: string) => check(text).findings.filter(({ severity }) => severity === 'error' || severity === 'warning');

test('each alternative has its own verdict, and its findings name it', () => {
  const report = check(file('run Some or Most or Some(k: 3) as db on v'));
  expect(report.systems.map(({ code }) => code.name)).toEqual(['S/Some-1', 'S/Most', 'S/Some-2']);
  expect(report.systems.map((each) => systemOverview(report, each).headline.verdict)).toEqual(['holds', 'breaks', 'breaks']);
  expect(report.findings.flatMap(({ severity, alternative }) => (severity === 'error' ? alternative : []))).toEqual(['Most', 'Some(k: 3)']);
});

test('errors with one headline keep their own fault models', () => {
  const errors = problemsIn(
    file('faults G { crash 2 of v }  run Some or Some(k: 2) on v  service Shop { needs majority(v)  survives F, G }'),
  );
  expect(errors.flatMap(({ code, faultModel }) => (code === 'DS3901' ? faultModel : []))).toEqual(['F', 'G']);
});

test.each([
  'run Some or Most on v  accept stops of Most because "Known."',
  'run Some or Most as db on v  accept stops of db because "Known."',
  'run Some or Most on v  expect finding DS3004',
])('a line is useful if one alternative needs it: %s', (lines) => {
  expect(problemsIn(file(lines))).toEqual([]);
});

test.each([
  ['DS3004', file('run Some(k: 3) or Most on v  accept stops of Most because "Known."')],
  ['DS2090', file('run Some or Some(k: 1) on v  expect finding DS3004')],
  ['DS1230', file('run Some or Missing on v')],
  ['DS1210', file('run Some or Some on v')],
  ['DS1210', file('run Some or Most on v  run Some or Most as other on v')],
  ['DS1210', file(`run ${Array.from({ length: 13 }, (_, k) => `Some(k: ${k})`).join(' or ')} on v`)],
  ['DS1245', file('run Some or Most on v  scenario X for Few (duration: 1s) { }')],
  ['DS1250', file('run Some or Most on v  scenario X under G (duration: 1s) { }')],
  ['DS1253', `adversary Mute for Most { }\n${file('run Some or Most on v  scenario X (duration: 1s) { at 0s byzantine(v[0], Mute) }')}`],
  ['DS1245', twoServers.replace('call Put', 'call Ship.Put')],
  ['DS1240', twoServers.replace('or Check', 'or Idle or Check').replace('system', 'protocol Idle { }\nsystem')],
  ['DS2002', twoServers.replace('100/s..4000/s', '100/s..100/s')],
  ['DS2002', twoServers.replace('100/s..4000/s', '4000/s..100/s')],
  ['DS2002', twoServers.replace('100/s..', '0/s..')],
  ['DS1254', twoServers.replace(/expect .*/, '')],
])('one mistake gets one %s (%#)', (code, text) => {
  expect(check(text).findings.flatMap((each) => (each.severity === 'error' ? each.code : []))).toEqual([code]);
});

test('the editor knows each name once, and completes protocols and their parameters', () => {
  workspace.setText(uri, file('const wanted = 1  run Most or Some(k: wanted) on v'));
  const { declarations, uses } = workspace.check(uri);
  for (const [name, count] of Object.entries({ v: 2, wanted: 1, Some: 1 })) {
    const declared = declarations.filter((each) => each.name === name);
    expect([declared.length, uses.filter(({ declaration }) => declaration === declared[0]).length]).toEqual([1, count]);
  }
  expect(
    offered(file('run Most or |'))
      .slice(0, 10)
      .map(({ label }) => label),
  ).toContain('Some');
  expect(offered(file('run Most or Some(|) on v'))[0]?.label).toBe('k');
});

test('a repair cures every alternative', () => {
  expect(problemsIn(repairFile(file('run Some or Most on v')).text)).toEqual([]);
});

test('`diff` judges each alternative, and a search that starts lower', () => {
  const worse = (old: string, now: string) => [
    ...new Set(changesOf(old, now).flatMap(({ effect, system }) => (effect === 'worse' ? system : []))),
  ];
  expect(worse(file('run Some on v'), file('run Some or Most on v'))).toEqual(['S/Most']);
  expect(worse(file('run Some or Most on v'), file('run Most or Some(k: 3) on v'))).toEqual(['S/Some']);
  expect(worse(twoServers, twoServers.replace('100/s..', '50/s..'))).toEqual(['Pair/Ship', 'Pair/Check']);
});

test('the replay of a finding is a scenario for its own alternative', () => {
  const text = file('run Some or Most on v');
  const { systems, findings } = check(text);
  const { code, system, replay } = listOffers(systems, findings, {})[0]!;
  const chosen = scenarioOfReplay({ text, code, fileAs: (other) => session.fileAs(uri, other) }, system, replay, false);
  const saved = check(file(`run Some or Most on v\n${chosen.kind === 'new' && chosen.scenario.lines.join('\n')}`));
  expect(saved.systems.map((each) => each.system?.scenarios.length)).toEqual([0, 1]);
});
