import { describe, expect, it } from 'vitest';
import type { Finding, Fix } from '../../../../src/findings/finding.ts';
import { Workspace } from '../../../../src/language/frontend/workspace.ts';
import { checkFile } from '../../../../src/pipeline/check.ts';

/** Every fix that is offered is applied to the text: its finding must disappear, and no other may appear. */

const uri = 'test:///fix.dsys';

function check(text: string): readonly Finding[] {
  const workspace = new Workspace({ readText: () => undefined, library: { list: () => [], read: () => undefined } });
  workspace.setText(uri, text);
  return checkFile(workspace, uri).findings.filter(({ severity }) => severity === 'error');
}

function apply(text: string, fix: Fix): string {
  let changed = text;
  for (const { span, text: inserted } of [...fix.edits].sort((a, b) => b.span.start - a.span.start)) {
    expect(span.uri).toBe(uri);
    changed = changed.slice(0, span.start) + inserted + changed.slice(span.end);
  }
  return changed;
}

/** Which requirement fails, whatever faults break it. */
function identity(finding: Finding): string {
  return `${finding.code} ${finding.labels?.[0]?.span.end}`;
}

const store = `protocol Store(patience: Duration = 100ms, votes: Int = n / 2 + 1) {
  quorum Decision = atleast(votes, members)
  requires safety   intersect(Decision)
  requires liveness available(Decision)
  requires liveness 2 * delay < patience
}
`;

/** A lease that a pause outlasts. */
const shortLease = (run: string): string => `protocol Lease(lease: Duration = 15s, margin: Real = 0.1) {
  requires safety lease * (1 - margin) + longest_pause(members) <= lease
}
system S {
  node member[3]
  faults F { pause 1 of member with (for: 25s) }
  run ${run} on member
}`;

const given = `protocol Given(decision: Quorum) {
  requires safety   intersect(decision)
  requires liveness available(decision)
}
`;

const cases: Readonly<Record<string, { readonly text: string; readonly offers: readonly string[] }>> = {
  'a range from which members draw times that are too similar': {
    text: `protocol Elect(patience: Range<Duration> = 1s..1050ms) {
  requires liveness 2 * delay < patience.max - patience.min
}
system S {
  node voter[3]
  timing partially_synchronous(delay: 125ms)
  run Elect on voter
}`,
    offers: ['Set `patience` to 1s..2s, at the cost of a slower reaction to failures'],
  },
  'members whose weights are listed one by one': {
    text: `protocol Chain {
  quorum Polka = weighted(members, floor(2 * weight(members) / 3) + 1)
  requires safety   intersect(Polka)
  requires liveness available(Polka)
}
system S {
  node validator[4] (weight: [40, 20, 20, 20])
  faults F { byzantine 1 of validator }
  run Chain on validator
}`,
    offers: ['Raise `validator` from 4 to 6 nodes, the new ones with weight 20'],
  },
  'equal weights, listed, over more zones': {
    text: `${store}
system S {
  zone a  zone b  zone c
  node member[2] in [a, b] (weight: [1, 1])
  timing synchronous(delay: 10ms)
  faults F { outage 1 of [a, b, c] }
  run Store on member
}`,
    offers: ['Raise `member` from 2 to 3 nodes and spread them evenly over `a`, `b` and `c`'],
  },
  'a threshold in a quorum of the system': {
    text: `${given}
system S {
  node voter[6]
  quorum Three = atleast(3, voter)
  faults F { byzantine 1 of voter }
  run Given(decision: Three) on voter
}`,
    offers: [
      'Raise the threshold of `Three` from 3 to 4, at the cost of waiting for 4 nodes instead of 3 and tolerating 2 crashes instead of 3',
    ],
  },
  'a threshold in an argument of the run': {
    text: `${given}
system S {
  node voter[4]
  faults F { crash 1 of voter }
  run Given(decision: atleast(4, voter)) on voter
}`,
    offers: [
      'Lower the threshold of `decision` from 4 to 3, at the cost of a higher risk of losing data (a quorum is 3 nodes instead of 4)',
    ],
  },
  'a switch of the protocol': {
    text: `protocol Copy(waits: Bool = false) {
  requires safety waits or crashed == 0
}
system S {
  node copy[2]
  faults F { crash 1 of copy }
  run Copy on copy
}`,
    offers: ['Set `waits` to true'],
  },
  'a number that must grow many times over': {
    text: `protocol Chain(confirmations: Int = 6) {
  requires safety double_spend(30%, confirmations) <= 0.1%
}
system S {
  node miner[3]
  run Chain on miner
}`,
    offers: ['Set `confirmations` to 35'],
  },
  'a threshold that liars reach, and too few others to reach a larger one': {
    text: `protocol Signers(k: Int) {
  quorum Enough = atleast(k, members)
  requires safety   byzantine < k
  requires liveness available(Enough)
}
system S {
  node signer[9]
  faults F { byzantine 5 of signer }
  run Signers(k: 5) on signer
}`,
    offers: ['Raise `signer` from 9 to 11 nodes, and set `k` to 6'],
  },
  'a threshold of weights': {
    text: `${given}
system S {
  node voter[4] (weight: [3, 2, 2, 2])
  faults F { crash 1 of voter }
  run Given(decision: weighted(voter, 4)) on voter
}`,
    offers: ['Raise the threshold of `decision` from 4 to 5, at the cost of tolerating 1 crash instead of 2'],
  },
  'a quorum that cannot form, by the system': {
    text: `${given}
system S {
  node voter[3]
  faults F { crash 1 of voter }
  quorum Four = atleast(4, voter)
  run Given(decision: Four) on voter
}`,
    offers: ['Lower the threshold of `Four` from 4 to 2', 'Raise `voter` from 3 to 5 nodes'],
  },
  'a quorum that cannot form, by an argument': {
    text: `${store}
system S {
  node voter[3]
  timing synchronous(delay: 10ms)
  run Store(votes: 7) on voter
}`,
    offers: ['Set `votes` to 3', 'Raise `voter` from 3 to 7 nodes'],
  },
  'two zones': {
    text: `${store}
system S {
  zone a
  zone b
  node replica[3] in [a, b]
  timing synchronous(delay: 10ms)
  faults F { outage 1 of [a, b] }
  run Store on replica
}`,
    offers: ['Add zone `c` and spread `replica` evenly over `a`, `b` and `c`'],
  },
  'nodes crowded into one zone': {
    text: `${store}
system S {
  zone eu { zone eu1  zone eu2 }
  zone us
  node replica[5] in [eu1, eu1, eu1, eu2, us]
  timing synchronous(delay: 10ms)
  faults F { outage 1 of [eu1, eu2, us] }
  run Store on replica
}`,
    offers: ['Spread `replica` evenly over `eu1`, `eu2` and `us`'],
  },
  'too few nodes, by a constant': {
    text: `${store}
const size = 3
system S {
  node replica[size]
  timing synchronous(delay: 10ms)
  faults F { crash 2 of replica }
  run Store on replica
}`,
    offers: ['Change `size` from 3 to 5, at the cost of 2 more nodes'],
  },
  'too few nodes, by a number': {
    text: `${store}
system S {
  node replica[3]
  node other[2]
  timing synchronous(delay: 10ms)
  faults F { crash 1 of replica  byzantine 1 of other  crash 1 of other }
  run Store on replica + other
}`,
    // Five would keep it running, but leave it unsafe.
    offers: ['Raise `replica` from 3 to 6 nodes'],
  },
  'a quorum that is too small': {
    text: `${store}
system S {
  node replica[6]
  timing synchronous(delay: 10ms)
  faults F { byzantine 1 of replica }
  run Store(votes: 3) on replica
}`,
    offers: ['Set `votes` to 4, at the cost of waiting for 4 nodes instead of 3 and tolerating 2 crashes instead of 3'],
  },
  'a share: what is left of a lease after a long pause': {
    text: `protocol Lease(lease: Duration = 15s, margin: Real = 0.3, renewal: Duration = 2s, risk: Real = 0.1%) {
  requires safety   lease * (1 - margin) + longest_pause(members) <= lease
  requires liveness lease * (1 - margin) > 2 * renewal
  requires safety   risk > 10%
}
system S {
  node member[3]
  faults F { pause 1 of member with (for: 10s) }
  run Lease on member
}`,
    offers: ['Set `margin` to 0.7', 'Set `lease` to 45s, at the cost of a slower reaction to failures'],
  },
  'a lease that is shorter than the pause': {
    text: shortLease('Lease'),
    offers: [
      'Set `lease` to 1min and `margin` to 0.5, at the cost of a slower reaction to failures',
      'Set `lease` to 5min, at the cost of a slower reaction to failures',
    ],
  },
  'the same, one of its arguments written': {
    text: shortLease('Lease(margin: 0.2)'),
    offers: ['Set `lease` to 1min and `margin` to 0.5, at the cost of a slower reaction to failures'],
  },
  'a time-out that is too short, its argument not written': {
    text: `${store}
system S {
  node replica[3]
  timing partially_synchronous(delay: 200ms, gst: 1s)
  run Store on replica
}`,
    offers: ['Set `patience` to 500ms, at the cost of a slower reaction to failures'],
  },
  'a time-out that is too short, beside another argument': {
    text: `${store}
system S {
  node replica[3]
  timing partially_synchronous(delay: 60ms, gst: 1s)
  run Store(votes: 2) on replica
}`,
    offers: ['Set `patience` to 200ms, at the cost of a slower reaction to failures'],
  },
  'no timing at all': {
    text: `${store}
system S {
  node replica[3]
  run Store on replica
}`,
    offers: ['Assume that after 1s messages take at most 20ms: `timing partially_synchronous(delay: 20ms, gst: 1s)`'],
  },
  'no timing, and links that are slower than the time-out allows': {
    text: `${store}
system S {
  node replica[3]
  link replica -- replica with (latency: 40ms)
  link replica[0] -- replica[1] with (latency: 120ms)
  run Store(votes: 2, patience: 150ms) on replica
}`,
    offers: [
      'Set `patience` to 450ms, and assume that after 1s messages take at most 150ms: `timing partially_synchronous(delay: 150ms, gst: 1s)`, at the cost of a slower reaction to failures',
    ],
  },
  'voting power that is shared out unevenly, and two zones': {
    text: `protocol Chain {
  quorum Polka = weighted(members, floor(2 * weight(members) / 3) + 1)
  requires safety   intersect(Polka)
  requires liveness available(Polka)
}
system S {
  zone eu
  zone us
  node validator[7] in [eu, eu, eu, us, us, us, us] (weight: [30, 20, 15, 15, 10, 5, 5])
  faults F { outage 1 of [eu, us] }
  run Chain on validator
}`,
    offers: ['Add zones `third` and `fourth` and spread the weight of `validator` evenly over `eu`, `us`, `third` and `fourth`'],
  },
  'two regions with names and a distance': {
    text: `${store}
system S {
  zone east
  zone west
  node replica[3] in [east, west]
  channel east -- west with (latency: lognormal(30ms, 0.1))
  timing partially_synchronous(delay: 200ms, gst: 0s)
  faults F { outage 1 of [east, west] }
  run Store(patience: 1s) on replica
}`,
    offers: ['Add zone `third` and spread `replica` evenly over `east`, `west` and `third`'],
  },
  'a partition that never heals': {
    text: `${store}
system S {
  node replica[4]
  timing synchronous(delay: 10ms)
  faults F { partition }
  run Store on replica
}`,
    offers: ['Raise `replica` from 4 to 5 nodes'],
  },
};

describe('every fix resolves its finding and breaks nothing', () => {
  for (const [name, { text, offers }] of Object.entries(cases)) {
    it(name, () => {
      const before = check(text);
      const known = new Set(before.map(identity));
      const offered = before.flatMap((finding) => (finding.fixes ?? []).map((fix) => ({ finding, fix })));
      expect(offered.map(({ fix }) => fix.title)).toEqual(expect.arrayContaining([...offers]));
      for (const { finding, fix } of offered) {
        const after = check(apply(text, fix)).map(identity);
        expect(after).not.toContain(identity(finding));
        expect(after.filter((left) => !known.has(left))).toEqual([]);
      }
      for (const finding of before) expect((finding.fixes ?? []).filter((fix) => fix.preferred).length).toBeLessThanOrEqual(1);
    });
  }
});

it('a new zone is as far from the others as the last one', () => {
  const { text } = cases['two regions with names and a distance'] as (typeof cases)[string];
  const fixes = check(text).flatMap((finding) => finding.fixes ?? []);
  const fix = fixes.find(({ title }) => title.startsWith('Add zone'));
  if (fix === undefined) throw new Error('no zone is added');
  const fixed = apply(text, fix);
  expect(fixed).toContain('channel east -- third with (latency: lognormal(30ms, 0.1))');
  expect(fixed).toContain('channel west -- third with (latency: lognormal(30ms, 0.1))');
});

describe('a change that is not a real fix is not offered', () => {
  const titles = (text: string): string[] => check(text).flatMap(({ fixes = [] }) => fixes.map(({ title }) => title));

  it('a group whose last weight is computed is not made larger', () => {
    const offered = titles(`${given}
system S {
  node voter[3] (weight: [1, 1, 3 - 2])
  faults F { crash 1 of voter }
  run Given(decision: atleast(3, voter)) on voter
}`);
    expect(offered).toContain(
      'Lower the threshold of `decision` from 3 to 2, at the cost of a higher risk of losing data (a quorum is 2 nodes instead of 3)',
    );
    expect(offered.filter((title) => title.startsWith('Raise `voter`'))).toEqual([]);
  });

  it('a new zone that fixes another fault model', () => {
    const text = `${given}
system S {
  zone us
  zone asia
  node voter[6] in [us, us, asia]
  faults AsiaDown { outage 1 of [asia] }
  faults UsDown { outage 1 of [us] }
  run Given(decision: atleast(5, voter)) on voter
}`;
    const under = (of: string): string[] => check(of).map(({ explanation, message }) => explanation?.trigger.model ?? message);
    expect(under(text)).toEqual(['AsiaDown', 'UsDown']);
    for (const [at, { fixes = [] }] of check(text).entries()) {
      for (const fix of fixes) expect(under(apply(text, fix)), fix.title).not.toContain(under(text)[at]);
    }
  });

  it('a zone that no node would be in', () => {
    const offered = titles(`protocol Both(a: Quorum, b: Quorum) { requires liveness available(a) and available(b) }
system S {
  zone x
  zone y
  zone z
  node one[3] in [x, x, y]
  node two[3] in [x, y, z]
  faults F { outage 1 of [x, y, z] }
  run Both(a: majority(one), b: majority(two)) on one + two
}`);
    expect(offered).toContain('Spread `one` evenly over `x`, `y` and `z`');
    expect(offered.filter((title) => title.startsWith('Add zone `fourth` and'))).toEqual([]);
  });

  it('more members, where each trusts all others and one lies', () => {
    const trusting = (trust: string): string => `protocol Log {
  quorum Majority = majority(members)
  ${trust}
  requires safety intersect(Majority)
}
system S {
  node replica[5]
  faults F { byzantine 1 of replica }
  run Log on replica
}`;
    expect(titles(trusting(''))).toEqual(['Raise `replica` from 5 to 6 nodes']);
    expect(titles(trusting('requires safety byzantine == 0'))).toEqual([]);
  });

  it('a quorum of nobody is not offered, though it is always available', () => {
    const offered = titles(`protocol Waiting(votes: Int = 1) {
  quorum Decision = atleast(votes, members)
  requires liveness available(Decision)
}

system S {
  node voter[1]
  faults F { crash 1 of voter }
  run Waiting on voter
}`);
    expect(offered).toEqual(['Raise `voter` from 1 to 2 nodes']);
  });

  it('two changes, where one of them is enough', () => {
    const offered = titles(`protocol Lease(lease: Duration = 15s, margin: Real = 0.1) {
  requires safety lease * (1 - margin) + longest_pause(members) <= lease
}

system S {
  node member[3]
  faults F { pause 1 of member with (for: 2s) }
  run Lease on member
}`);
    expect(offered).toEqual(['Set `margin` to 0.15', 'Set `lease` to 30s, at the cost of a slower reaction to failures']);
  });

  it('an accepted risk is not raised', () => {
    const text = (risk: string): string => `protocol Draw(risk: Real = 50%) {
  requires safety 0.99 <= risk
}

system S {
  node voter[3]
  run Draw(risk: ${risk}) on voter
}`;
    expect(titles(text('30%')).filter((title) => title.includes('risk'))).toEqual([]);
    expect(titles(text('0')).filter((title) => title.includes('risk'))).toEqual([]);
  });
});

it('a fix for all related violations comes before a fix for one of them', () => {
  const text = `protocol Backup(copies: Int = n / 2 + 1, votes: Int = n / 2 + 1) {
  quorum Copies = atleast(copies, members)
  quorum Votes = atleast(votes, members)
  requires safety   intersect(Copies, Votes)
  requires liveness available(Copies)
  requires liveness available(Votes)
}
system S {
  zone a  zone b
  node db[2] in [a, b]
  faults F { outage 1 of [a, b] }
  run Backup on db
}`;
  const titles = check(text).map(({ fixes }) => fixes?.map(({ title }) => title));
  const zone = 'Add zone `c`, raise `db` to 3 nodes and spread them evenly over `a`, `b` and `c`';
  expect(titles).toEqual([[zone], [zone]]);
  const ofThree = text
    .replace('zone b', 'zone b  zone c')
    .replace('db[2] in [a, b]', 'db[3] in [a, b, c]')
    .replace('run Backup', 'run Backup(copies: 3)');
  expect(check(ofThree)[0]?.fixes?.at(-1)?.title).toBe(
    'Set `copies` to 2, at the cost of a higher risk of losing data (a quorum is 2 nodes instead of 3)',
  );
});

it('a few more nodes are offered though many more would break another limit', () => {
  const text = `protocol Keys(patience: Duration = 1s) {
  quorum Majority = majority(members)
  requires liveness available(Majority)
  requires liveness n * 200ms <= patience
}
system S {
  zone a  zone b
  node etcd[3] in [a, b]
  faults F { outage 1 of [a, b] }
  run Keys on etcd
}`;
  expect(check(text).map(({ fixes }) => fixes?.map(({ title }) => title))).toEqual([
    ['Add zone `c` and spread `etcd` evenly over `a`, `b` and `c`'],
  ]);
});

it('a finding without a fix gives other advice', () => {
  const help = (requirement: string, fault: string) =>
    check(`protocol P { quorum All = atleast(n, members)  requires safety ${requirement} }
system S { node m[3]  faults F { ${fault} 1 of m }  run P on m }`)[0]?.help;
  expect(help('byzantine == 0', 'byzantine')).toContain('Use a protocol for Byzantine nodes');
  expect(help('available(All)', 'crash')).toContain('one failed node is always enough');
  const ofTwo = (quorum: string) =>
    check(`protocol P { quorum Q = ${quorum}  requires liveness available(Q) }
system S { node a  node b  faults F { crash 1 of nodes }  run P on nodes }`)[0]?.help;
  expect(ofTwo('atleast(members.size, members)')).toContain('one failed node is always enough');
  expect(ofTwo('majority(members)')).toContain('Add members');
  expect(ofTwo('atleast(2, members)')).toContain('Add members');
  const single = check(`protocol P {
  role broker { }
  role reader { }
  quorum Brokers = atleast(1, broker)
  requires safety broker.size == 1
  requires liveness available(Brokers)
}
system S { node b  node r[3]  faults F { crash 1 of b }  run P on broker: b, reader: r }`);
  expect(single[0]?.help).toContain("Adding nodes doesn't help, because the protocol also requires `broker.size == 1`");
  const copies = check(`protocol P {
  quorum EveryKey = atleast(n, (0..n - 1).map(key => majority(spread(members, 3, from: key))))
  requires liveness available(EveryKey)
}
system S { node m[4]  faults F { crash 2 of m }  run P on m }`);
  expect(copies[0]?.help).toContain('No quick fix is enough');
});

it('a timeout that is too short for the network points to where the delay is written', () => {
  const text = `${store}
system S {
  node replica[3]
  timing partially_synchronous(delay: 250ms)
  run Store on replica
}`;
  const label = check(text)[0]?.labels?.find(({ message }) => message === 'messages can take 250ms');
  expect(text.slice(label?.span.start, label?.span.end)).toBe('250ms');
});
