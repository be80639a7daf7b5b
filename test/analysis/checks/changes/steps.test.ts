import { describe, expect, test } from 'vitest';
import type { Finding, Fix } from '../../../../src/findings/finding.ts';
import { renderChecklist } from '../../../../src/output/report/checklist.ts';
import { RunningCode } from '../../../../src/stored/running-code.ts';
import { told } from '../../../support/told.ts';
import { cluster, crash, zoneLoss } from './cases.ts';
import { checked } from './support.ts';

const three = (run: string, faults: string, change: string, more = '') => cluster(run, 'a, b, c', faults, change, more);
const messages = (text: string) => checked(text).findings.map(told);
const applied = (text: string, { edits: [edit] }: Fix) => text.slice(0, edit!.span.start) + edit!.text + text.slice(edit!.span.end);
const replace = 'node fresh in c  move s[2] to fresh';

describe('a step is exposed', () => {
  test.each<[string, RegExp]>([
    [
      three('Etcd', crash, 'add node fresh in c  remove s[2]'),
      /^During step 1, `Etcd` stops if `s\[\d\]` crashes\. Step 1 is `add fresh`\. Meanwhile `fresh` catches up/,
    ],
    [
      three('Etcd', zoneLoss, 'restart s'),
      /^During step 1, `Etcd` stops if zone `[bc]` fails\. Step 1 is `restart s\[0\]`\. Meanwhile `s\[0\]` restarts/,
    ],
    [three('Etcd', crash, 'remove s[2]'), /^After step 1, `Etcd` stops if .* Step 1 is `remove s\[2\]`/],
    [cluster('Etcd', 'a', 'crash 0 of s', 'upgrade s to "3.6"'), /`Etcd` stops\. .* Meanwhile `s\[0\]` restarts/],
    [three('Etcd', 'crash 0 of s', 'set election_timeout = 200ms'), /`Etcd` can stop\. .*(refuses to start|election timeout)/],
    [three('Etcd', crash, 'set election_timeout = 50s'), /`Etcd` can stop\. .* After the leader fails/],
    [three('ZooKeeper', 'crash 0 of s', 'set force_sync = false'), /`ZooKeeper` can lose writes\. .* `force_sync` is off/],
    [
      three('Etcd', zoneLoss, replace, 'service Shop { needs Etcd }'),
      /^After step 2, `Shop` stops if zone `c` fails\. Step 2 is `promote fresh`\. `Shop` needs `Etcd`/,
    ],
    [three('MongoDB', zoneLoss, replace), /`MongoDB` stops if zone `c` fails/],
    [three('KafkaControllers', zoneLoss, replace), /^After step 2, .* Step 2 is `promote fresh`/],
    [three('Kafka(replication_factor: 3, min_insync_replicas: 2)', crash, 'restart s[0]'), /^During step 1/],
    [three('Kafka(replication_factor: 3, min_insync_replicas: 2)', crash, 'set min_insync_replicas = 3'), /^After step 1/],
    [
      cluster('MongoDB(w: "majority") on data: s, arbiter: k', 'a, b, c, d', 'crash 2 of s', 'restart k', 'node k in e'),
      /Meanwhile `k` restarts/,
    ],
    // The faults were written before the new zones and nodes existed.
    [three('Consul', zoneLoss, 'node t[2] in d  add t[0]  remove s[0]  add t[1]'), /stops if zone `d` fails/],
    [three('Consul', 'crash 1 of s[0..2]', 'node t in d  add t  remove s'), /^After step 4, .*can lose writes/],
  ])('%#: $1', (text, message) => {
    expect(messages(text)).toContainEqual(expect.stringMatching(message));
    expect(checked(text).verdict).toMatchObject({ isSafe: false, claim: null });
  });

  test('by the latency of a new zone', () => {
    const far = 'channel s -- s with (latency: 1ms)  channel d -- nodes with (latency: 400ms)';
    expect(messages(three('Etcd', crash, 'node fresh in d  move s[2] to fresh', far))).toEqual([
      expect.stringMatching(/can stop.*`promote fresh`/),
    ]);
  });

  test('if the final state misses a goal of a service', () => {
    const text = three(
      'Etcd',
      crash,
      'node t[3] in a (mtbf: 1d, mttr: 2h)  move s to t',
      'service Shop { needs Etcd  requires availability >= 99.99% }',
    );
    expect(messages(text.replace('in [a, b, c]', 'in [a, b, c] (mtbf: 90d, mttr: 1h)'))).toEqual([
      expect.stringMatching(
        /^After `C`, `Shop` misses its availability goal.* the downtime is at least .* a year, but 99.99% allows 52.6min/,
      ),
    ]);
  });
});

describe('a safe change', () => {
  test.each(['Etcd', 'ZooKeeper', 'Consul', 'Vault(auto_unseal: true)', 'MongoDB(priority: [2, 1, 1])', 'KafkaControllers'])(
    'of %s',
    (run) => {
      const { findings, summary, verdict } = checked(three(run, crash, replace));
      expect(findings).toEqual([]);
      expect(summary('holds')).toContainEqual(expect.stringMatching(/^Change `C` keeps .* under `F`$/));
      expect(renderChecklist('S', verdict)).not.toMatch(/\{(node|target|members)\}/);
    },
  );

  test('can restart five members, even if they must be unsealed by hand', () => {
    expect(checked(cluster('Vault', 'a, b, c, d, e', crash, 'restart s')).verdict).toMatchObject({ isSafe: true, steps: { length: 5 } });
  });

  test('takes a deployment that uses this one along', () => {
    const more = 'node pg[2] in [a, b]  run Postgres(synchronous_mode: true) as db on postgres: pg, etcd: s  service Shop { needs db }';
    const text = (faults: string) =>
      three('Etcd', faults, replace, more).replace('import Etcd', 'import Etcd, Postgres').replace('change C', 'change C of Etcd');
    expect(checked(text(crash)).verdict).toMatchObject({ isSafe: true, claim: expect.stringContaining('`Etcd` and Shop') });
    expect(messages(text(zoneLoss))).toEqual([expect.stringMatching(/`Shop` stops if zone `c` fails/)]);
  });

  test("moves Kafka's partitions with their broker", () => {
    const run = 'Kafka(min_insync_replicas: 2, replica_assignment: [[s[0], s[1], s[2]]]) on broker: s, controller: k';
    const text = (change: string) => three(run, zoneLoss, change, 'node k[3] in [a, b, c]');
    expect(checked(text('node t in c  goal s[0..1] + t')).steps).toEqual(['move s[2] to t']);
    expect(messages(text('node t in a  move s[2] to t'))).toEqual([expect.stringContaining('can lose writes')]);
    expect(messages(text('remove s[2]'))).toEqual([expect.stringContaining('is impossible: partition 0')]);
    expect(messages(text('remove k[2]').replace('change C', 'change C of Kafka.controller'))).toEqual([
      expect.stringContaining('After step 1'),
    ]);
  });

  test('changes nothing that runs or stored campaigns depend on', () => {
    const text = three('Etcd', crash, replace);
    const meaningOf = (source: string) => new RunningCode(checked(source).report.systems[0]!.code).meaning;
    expect(meaningOf(text)).toBe(meaningOf(text.replace(/change C \{[^}]*\}/, '')));
    expect(meaningOf(text)).not.toContain('etcdctl');
  });
});

test.each([
  [
    three('Etcd', crash, 'node t[2] in a  add t as learner'),
    'step 2 (`add t[1] as learner`) is impossible: `Etcd` allows only 1 learner at a time',
  ],
  [three('Consul', crash, 'add node t in a as learner'), '`Consul` has no step `add … as learner`'],
  [three('Etcd', crash, 'down s[2]  add node t in a'), 'refuses this step while `s[2]` is down'],
  [three('Etcd', crash, 'down s[1..2]  remove s[2]'), "can't carry out any step"],
  [three('Etcd', crash, 'remove s[2]  restart s[2]'), "`s[2]` isn't a member"],
  [three('Etcd', crash, 'remove s'), 'is the last member'],
  [three('Etcd', crash, 'add node t'), '`t` is in no zone'],
  [three('Etcd', crash, 'remove s[7]'), "can't be computed"],
  [three('Etcd', crash, `goal s  ${replace}`), "which isn't the goal"],
  [three('Consul', crash, 'set raft_multiplier = 20'), 'must be between 1 and 10'],
])('impossible change %#: $1', (text, message) => {
  expect(checked(text).findings.map((each) => [each.code, told(each).toLowerCase()])).toEqual([
    ['DS3953', expect.stringContaining(message.toLowerCase())],
  ]);
});

test.each([
  [three('Nomad', crash, 'restart s'), "`Nomad` doesn't declare which steps it allows"],
  [three('Vault(redundancy_zones: true)', crash, 'restart s'), 'for this role and these settings'],
  [three('Etcd', 'outage 1 of [p, q, r]', replace, 'domain p = s[0]  domain q = s[1]  domain r = s[2]'), 'failures of `fresh`'],
  [cluster('Etcd', 'a', crash, 'restart s').replace('s[1]', 's[501]'), 'the limits are 500 members'],
  [three('Etcd', 'crash 0 of other', replace, 'node other in a'), 'any failure of a member'],
  [three('Etcd', crash, replace, 'service Shop { needs majority(s) }'), 'shutting down `s[2]`'],
  [three('Kafka(replication_factor: 3, min_insync_replicas: 2)', crash, replace), 'shutting down `s[2]`'],
])('never called safe %#: $1', (text, gap) => {
  const { verdict, summary } = checked(text);
  expect(verdict.isSafe).toBe('undecided');
  expect(summary('not-checked')).toContainEqual(expect.stringContaining(gap));
});

describe("a step's `accept`", () => {
  const errors = (text: string): Finding[] => checked(text).findings.filter(({ severity }) => severity === 'error');
  const broken = 'set election_timeout = 50ms accept downtime because "Brief."';
  const shrink = 'remove s[2] accept stops because "Brief."';
  const inSystem = 'accept stops of Etcd because "Cheaper."';

  test.each([
    [three('Etcd', crash, broken), '`election_timeout`'],
    [three('Etcd', crash, broken, inSystem), '`election_timeout`'],
    [three('Etcd', crash, broken.replace('downtime', 'stops')), '`election_timeout`'],
    [three('Etcd', crash, `${broken}  restart s[0] accept downtime because "Brief."`), '`election_timeout`'],
    [three('Etcd', crash, shrink), 'other members'],
    [three('Etcd', zoneLoss, 'node t in a  move s[2] to t accept stops because "Brief."'), 'other members'],
    [three('ZooKeeper', 'crash 0 of s', 'set force_sync = false accept lost_writes because "Fast."'), '`force_sync`'],
  ])("doesn't cover the final state %#", (text, advice) => {
    const found = errors(text);
    expect(found).not.toEqual([]);
    for (const { help, fixes } of found) expect([help, fixes]).toEqual([expect.stringContaining(advice), undefined]);
  });

  test('covers a problem that a later step ends, or that the system accepts too', () => {
    expect(errors(three('Etcd', crash, `${broken}  ${broken.replace('50ms', '2s')}`))).toEqual([]);
    const { findings, verdict } = checked(three('Etcd', crash, shrink, inSystem));
    expect(findings).toMatchObject([{ severity: 'information' }]);
    expect(verdict.assumed[0]).toMatch(/^lower fault tolerance is acceptable: afterwards, `Etcd` stops if a single member/);
  });

  test("doesn't hide a missed goal while a member is down", () => {
    const change = 'down s[2]  set election_timeout = 8s accept downtime because "Brief."';
    const text = three('Etcd', crash, change, 'service Shop { needs Etcd  requires downtime <= 10s }');
    expect(errors(text)).toMatchObject([{ message: expect.stringMatching(/^After `C`, `Shop` misses its downtime goal .* goal is 10s/) }]);
    expect(checked(text).verdict.assumed).toContain('you repair `s[2]` after the change');
  });
});

describe('accepting and fixing', () => {
  test('an accepted step stays in the summary and the checklist, and covers only its outcomes', () => {
    const text = three('Etcd', zoneLoss, 'add node t in c as learner  promote t accept stops because "It takes seconds."  remove s[2]');
    const { findings, summary, verdict } = checked(text);
    expect(findings).toMatchObject([{ code: 'DS3950', severity: 'information' }]);
    expect(summary('accepted')).toEqual([expect.stringContaining('It takes seconds')]);
    expect(verdict.claim).toContain('apart from the accepted step 2');
    expect(renderChecklist('S', verdict)).toMatch(
      /## Step 2: `promote t`\n\n> \*\*Exposed.*It takes seconds\.\n\n- \[ \] `etcdctl member promote/,
    );
    expect(checked(text.replace('accept stops', 'accept lost_writes')).findings).toMatchObject([{ severity: 'error' }]);
    expect(checked(text.replace(zoneLoss, crash)).findings).toMatchObject([{ code: 'DS2091' }]);
  });

  test("a stop that the system accepts doesn't excuse a certain outage", () => {
    const text = (change: string) => cluster('Etcd', 'a, b', crash, change, 'accept stops of Etcd because "Two members."');
    expect(messages(text('restart s[0]'))).toEqual([
      expect.stringContaining('`Etcd` stops. Step 1 is `restart s[0]`. Meanwhile `s[0]` restarts'),
    ]);
    expect(checked(text('node t in c  move s[1] to t')).verdict.claim).toContain('apart from the problems that the system already accepts');
  });

  test.each([
    three('Etcd', crash, 'node fresh in c\n    goal s[0..1] + fresh'),
    three('Etcd', crash, 'add node fresh in c\n    remove s[2]'),
    three('Etcd', zoneLoss, 'node fresh in c\n    goal s[0..1] + fresh'),
  ])('the first quick fix leaves a safe change %#', (text) => {
    const { findings, verdict } = checked(applied(text, checked(text).findings[0]!.fixes![0]!));
    expect(findings).toEqual([]);
    expect(verdict.isSafe).toBe(true);
  });
});

describe('a membership change needs a majority', () => {
  const removal = 'down s[0]  remove s[2] accept downtime because "Brief."';
  const stuck = [{ code: 'DS3953', message: expect.stringContaining('needs a majority to commit it') }];

  test.each(['Consul', 'Etcd', 'Vault', 'ZooKeeper', 'MongoDB', 'KafkaControllers'])('of %s, whatever is accepted', (run) => {
    expect(checked(three(run, crash, removal)).findings).toMatchObject(stuck);
  });

  test("of Kafka's controllers, not of its brokers", () => {
    const kafka = (change: string) => three('Kafka on broker: s, controller: k', crash, change, 'node k[3] in [a, b, c]');
    expect(checked(kafka('down k[0..1]  add node t in a')).findings).toMatchObject(stuck);
    expect(messages(kafka(removal)).join()).not.toContain('needs a majority');
  });

  test('that a fault can take away before the step is committed', () => {
    const removing = (zones: string, line: string) => checked(cluster('Etcd', zones, crash, `down s[3]  ${line}`));
    expect(removing('a, b, c, d', 'remove s[3]').verdict).toMatchObject({
      isSafe: false,
      headline: expect.stringMatching(/^During step 1, .* stops if `s\[0\]` crashes.*while `s\[3\]` is down/),
    });
    expect(removing('a, b, c, d', 'goal s[0..2]').findings).toMatchObject([{ code: 'DS3952' }]);
    const accepted = removing('a, b, c, d', 'remove s[3] accept stops because "Brief."');
    expect(accepted.findings).toMatchObject([{ severity: 'information' }]);
    expect(accepted.verdict.assumed.join()).not.toContain('you repair');
    expect(removing('a, b, c, d, e', 'remove s[3]').verdict.isSafe).toBe(true);
  });

  test('in which an arbiter counts', () => {
    const text = three('MongoDB on data: s, arbiter: k', crash, removal, 'node k in d');
    expect(checked(text).steps).toEqual(['remove s[2]']);
  });

  test('in an order that the search finds', () => {
    expect(checked(three('Consul', crash, 'down s[0]  goal s[0..1]')).findings).toMatchObject([{ code: 'DS3953' }]);
  });
});
