import { expect, test } from 'vitest';
import { isOpenPromise } from '../../../../src/findings/mark.ts';
import { summaryOf } from '../../../../src/pipeline/summary.ts';
import { cluster, crash } from './cases.ts';
import { checked } from './support.ts';

const kafka = 'Kafka(replication_factor: 3) on broker: s, controller: k';
const five = (run: string, change: string) => checked(cluster(run, 'a, b, c, d, e', crash, change, 'node k[3] in [a, b, c]'));
const linesOf = (run: string, change: string) => five(run, change).verdict.steps.flatMap(({ instructions }) => instructions);
const leaves = /member remove|reconfig -remove|rs\.remove|consul (force-)?leave|remove-peer|remove-controller|unregister/;

test.each(['Etcd', 'ZooKeeper', 'Consul', 'Vault', 'MongoDB', 'KafkaControllers', kafka])('the checklist of %s', (run) => {
  const { verdict } = five(run, 'node t in e  move s[4] to t');
  const lines = verdict.steps.flatMap(({ instructions }) => instructions);
  const before = lines.slice(
    0,
    Math.max(
      0,
      lines.findIndex((line) => leaves.test(line)),
    ),
  );
  expect(before).toContainEqual(expect.stringMatching(/clients.*`s\[0\], s\[1\], s\[2\], s\[3\], t`/));
  expect(verdict.assumed).toContain('clients learn the new members before an old one leaves');
  expect(linesOf(run, 'node t in e  move s[4] to t  down s[4]').join()).not.toMatch(/move-leader|step-?down|consul leave|Server.sh stop/i);
});

test('a broker is emptied of all topics before it stops', () => {
  expect(linesOf(kafka, 'remove s[4]').join()).toMatch(/every topic.*__consumer_offsets.*--execute --throttle.*is empty.*Stop `s\[4\]`/);
});

test.each([
  [kafka, 'min_insync_replicas = 1 + 1', 'min.insync.replicas=2'],
  ['Etcd', 'election_timeout = 2s', '--election-timeout=2000'],
  ['ZooKeeper', 'tick_time = 3s', '`tickTime` to `3000`'],
  ['MongoDB', 'chaining_allowed = false', 'chainingAllowed = false'],
])('a setting has the name and unit of %s', (run, setting, text) => {
  expect(linesOf(run, `set ${setting}`).join()).toContain(text);
});

test.each(['Etcd', 'Consul', 'Vault'])('an upgrade of %s keeps each backup', (run) => {
  expect(new Set(linesOf(run, 'upgrade s to "2"').filter((line) => line.includes('snapshot save'))).size).toBe(5);
});

test('a failed member is replaced through a learner', () => {
  expect(five('Etcd', 'node t in e  down s[4]  goal s[0..3] + t').steps).toEqual(['remove s[4]', 'add t as learner', 'promote t']);
});

test('a certain outage needs an acceptance of its own', () => {
  const accepting = (word: string) => checked(cluster('Etcd', 'a, b, c', crash, `down s[2]  restart s[0] accept ${word} because "Brief."`));
  expect(accepting('stops').findings).toMatchObject([{ severity: 'error', help: expect.stringContaining('accept downtime') }]);
  expect(accepting('stops').findings[0]?.help).toContain('replacing the `accept` of step 1');
  const { findings, verdict } = accepting('downtime');
  expect(verdict.assumed.join()).toContain('any new fault is repaired');
  expect(findings).toMatchObject([{ severity: 'information' }]);
  expect(verdict.steps[0]?.verify).toContain('`s[2]` being down');
});

test('a list of outcomes in a system is split by the quick fix', () => {
  const [finding] = checked(cluster('Etcd', 'a, b, c', crash, 'restart s', 'accept stops, lost_writes of Etcd because "x"')).findings;
  expect(finding?.fixes?.[0]?.edits[0]?.text).toBe('accept stops of Etcd because "x"  accept lost_writes of Etcd because "x"');
});

test.each([
  ['Kafka(replication_factor: 3)', 'remove s[3..5]', '', 'the role `controller`', 1],
  ['Kafka(replication_factor: 3)', 'remove s[5]', '', 'the role `controller`', 0],
  ['Etcd', 'remove s[5]', 'service Shop { needs s[5] }', 'Shop', 1],
  ['Etcd', 'restart s[5]', 'service Shop { needs s[5] }', 'Shop', 0],
])('a step on a shared node warns: %s, %s', (run, change, more, user, stops) => {
  const { verdict, findings, report } = checked(cluster(run, 'a, b, c, a, b, c', crash, change, more));
  expect(verdict).toMatchObject({ claim: null, headline: expect.stringContaining('only partly checked') });
  for (const { instructions } of verdict.steps) expect(instructions[0]).toMatch(new RegExp(`^Warning: .*${user}`));
  expect(findings.filter(({ code }) => code === 'DS3954')).toHaveLength(stops);
  expect(summaryOf(report, { scenarios: 'skipped' }).some(isOpenPromise)).toBe(true);
});

test.each([
  ['a, b, c', 'node x[3] in d  move s to x', /stops if zone `d` fails/],
  ['a, b, c', 'node x in a  move s[2] to x', /stops if zone `a` fails/],
  ['a, b, c, d, e', 'remove s[4]', /only 1 failed member instead of 2/],
  ['a, b, c', 'node x in d  move s[2] to x', /^$/],
  ['a, a, b', 'node x in b  move s[2] to x', /^$/],
])('a plan says what its end no longer survives: %s, %s', (zones, change, expected) => {
  const { assumed } = checked(cluster('Etcd', zones, crash, change)).verdict;
  expect(assumed.filter((text) => text.includes('afterwards')).join()).toMatch(expected);
});

test('an etcd replacement starts with a snapshot, and gives clients no dead member', () => {
  const lines = linesOf('Etcd', 'down s[3] + s[4]  remove s[3]');
  expect(lines[0]).toContain('snapshot save');
  expect(lines[1]).toContain('`s[0], s[1], s[2]`');
});

test('two settings in the wrong order are swapped', () => {
  expect(five('Etcd', 'set heartbeat_interval = 500ms  set election_timeout = 5s').findings[0]?.help).toMatch(/^Swap two lines/);
});
