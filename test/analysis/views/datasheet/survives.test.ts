import { describe, expect, test } from 'vitest';
import type { CardSection } from '../../../../src/analysis/views/datasheet/section.ts';
import { linesOf, sectionsOf } from './card-of.ts';

function survives(text: string): CardSection | undefined {
  return sectionsOf(text).find(({ id }) => id === 'survives');
}

const raft = (body: string): string => `import Raft from "dsys/consensus/raft"
system S {
  ${body}
  timing partially_synchronous(delay: 10ms, gst: 0s)
  run Raft on replica
}`;

describe('what a deployment survives', () => {
  test('five over three zones: two crashes, one zone, nobody who lies', () => {
    const section = survives(raft('zone eu zone us zone asia node replica[5] in [eu, us, asia, eu, us] faults One { crash 1 of replica }'));
    expect(linesOf(section)).toMatchInlineSnapshot(`
      "[survives any 2 of 5 members crashing, or any 1 zone failing]
      safety: \`byzantine == 0\`: holds: 0 == 0
      safety: \`intersect(Majority)\`: holds: any two quorums always share a member
      safety: \`wiped == 0\`: holds: 0 == 0
      liveness: \`available(Majority)\`: holds: a quorum is left after any allowed faults
      liveness: \`2 * quorum_delay(Majority) < election.min and 2 * quorum_delay(Majority) < election.max - election.min and (available(Majority) implies (crashed + 1) * quorum_latency(Majority) < election.max - election.min)\`: holds: 2 * 10ms < 150ms and 2 * 10ms < 300ms - 150ms and (true implies (1 + 1) * 2ms < 300ms - 150ms)
      liveness: \`slow_utilisation + (n - 1) * slow_cpu / heartbeat < 1\`: holds: 0 + (5 - 1) * 0s / 50ms < 1
      liveness: \`heartbeat < election.min\`: holds: 50ms < 150ms
      only crashes: any 2 of 5 members can crash
        Stops if \`replica[0]\`, \`replica[1]\` and \`replica[2]\` crash (\`available(Majority)\`).
      only Byzantine members: one Byzantine member can break it
        Unsafe if \`replica[0]\` is Byzantine (\`byzantine == 0\`).
      zones: any 1 of \`eu\`, \`us\` and \`asia\` can fail
        Stops if zones \`eu\` and \`us\` fail (\`available(Majority)\`).
      unsafe with: 1 Byzantine member more than allowed: \`replica[0]\` is Byzantine
        This breaks \`byzantine == 0\`.
      can stop with: 1 failed zone more than allowed: zone \`eu\` fails and \`replica[1]\` crashes
        This breaks \`available(Majority)\`.
        Or 2 crashes more than allowed: \`replica[0]\`, \`replica[1]\` and \`replica[2]\` crash."
    `);
    expect(section?.rows.find(({ label }) => label === 'only crashes')?.data).toMatchObject({ tolerated: 2, exact: true, members: 5 });
  });

  test('does not know what lost disks do where no requirement is about them', () => {
    const section = survives(`protocol Votes { quorum Q = majority(members)  requires safety intersect(Q)  durable voted = 0 }
      system S { node m[3]  faults F { crash 1 of m with (recovers: true, loses: all) }  run Votes on m }`);
    expect(section?.headline).toBe('safety after disk loss is unknown');
  });

  test('does not know what Byzantine members do where no safety requirement is about them', () => {
    const section = survives(`protocol Topic { quorum InSync = atleast(2, members)  requires liveness available(InSync) }
      system S { node broker[3]  faults F { crash 1 of broker }  run Topic on broker }`);
    expect(section?.headline).toBe('survives any 1 of 3 members crashing');
    expect(section?.rows.find(({ label }) => label === 'only Byzantine members')).toMatchObject({
      value: 'unknown: no safety requirement covers them',
      data: { tolerated: 0, exact: false, first: null },
    });
  });

  test('two zones: the one with the majority stops it', () => {
    expect(linesOf(survives(raft('zone eu zone us node replica[3] in [eu, us, eu]')))).toMatchInlineSnapshot(`
      "[survives any 1 of 3 members crashing, but not an outage of zone eu]
      safety: \`byzantine == 0\`: holds: 0 == 0
      safety: \`intersect(Majority)\`: holds: any two quorums always share a member
      safety: \`wiped == 0\`: holds: 0 == 0
      liveness: \`available(Majority)\`: holds: a quorum is left after any allowed faults
      liveness: \`2 * quorum_delay(Majority) < election.min and 2 * quorum_delay(Majority) < election.max - election.min and (available(Majority) implies (crashed + 1) * quorum_latency(Majority) < election.max - election.min)\`: holds: 2 * 10ms < 150ms and 2 * 10ms < 300ms - 150ms and (true implies (0 + 1) * 2ms < 300ms - 150ms)
      liveness: \`slow_utilisation + (n - 1) * slow_cpu / heartbeat < 1\`: holds: 0 + (3 - 1) * 0s / 50ms < 1
      liveness: \`heartbeat < election.min\`: holds: 50ms < 150ms
      only crashes: any 1 of 3 members can crash
        Stops if \`replica[0]\` and \`replica[1]\` crash (\`available(Majority)\`).
      only Byzantine members: one Byzantine member can break it
        Unsafe if \`replica[0]\` is Byzantine (\`byzantine == 0\`).
      zones: stops if \`eu\` fails, but not if \`us\` does
        Stops if zone \`eu\` fails (\`available(Majority)\`).
      unsafe with: 1 Byzantine member: \`replica[0]\` is Byzantine
        This breaks \`byzantine == 0\`.
      can stop with: 1 failed zone: zone \`eu\` fails
        This breaks \`available(Majority)\`.
        Or 2 crashes: \`replica[0]\` and \`replica[1]\` crash."
    `);
  });

  test('what the fault model admits already breaks it', () => {
    expect(linesOf(survives(raft('node replica[3] faults Two { crash 2 of replica }')))).toMatchInlineSnapshot(`
      "[can stop under Two: \`replica\` has 1 of 3 nodes left, and 2 are needed]
      safety: \`byzantine == 0\`: holds: 0 == 0
      safety: \`intersect(Majority)\`: holds: any two quorums always share a member
      safety: \`wiped == 0\`: holds: 0 == 0
      liveness: \`available(Majority)\`: fails: no quorum is left if \`replica[0]\` and \`replica[1]\` crash
      liveness: \`2 * quorum_delay(Majority) < election.min and 2 * quorum_delay(Majority) < election.max - election.min and (available(Majority) implies (crashed + 1) * quorum_latency(Majority) < election.max - election.min)\`: holds: 2 * 10ms < 150ms and 2 * 10ms < 300ms - 150ms and (false implies (2 + 1) * unbounded < 300ms - 150ms)
      liveness: \`slow_utilisation + (n - 1) * slow_cpu / heartbeat < 1\`: holds: 0 + (3 - 1) * 0s / 50ms < 1
      liveness: \`heartbeat < election.min\`: holds: 50ms < 150ms
      only crashes: any 1 of 3 members can crash
        Stops if \`replica[0]\` and \`replica[1]\` crash (\`available(Majority)\`).
      only Byzantine members: one Byzantine member can break it
        Unsafe if \`replica[0]\` is Byzantine (\`byzantine == 0\`).
      unsafe with: 1 Byzantine member more than allowed: \`replica[0]\` is Byzantine
        This breaks \`byzantine == 0\`.
      can stop with: faults within the fault model: \`replica[0]\` and \`replica[1]\` crash
        This breaks \`available(Majority)\`."
    `);
  });

  test('a partition that leaves neither side a quorum: named if it never heals, else with how long it lasts', () => {
    const value = (members: number, heals: string, label: RegExp) =>
      survives(raft(`node replica[${members}] faults Cut { partition${heals} }`))?.rows.find((row) => label.test(row.label))?.value;
    expect(value(4, '', /^can stop with/)).toBe('faults within the fault model: the network splits for good');
    expect(value(4, ' with (for: 10s)', /available/)).toBe(
      'holds: a quorum is left after any allowed faults, except during some partitions (up to 10s)',
    );
    expect(value(5, ' with (for: 10s)', /available/)).toBe('holds: a quorum is left after any allowed faults');
  });

  test('all zones of a level may be lost where members outside of them are enough', () => {
    const text = `
      protocol Store { quorum Majority = majority(members)  requires liveness available(Majority) }
      system S {
        zone eu { zone eu1  zone eu2 }
        zone us
        zone asia
        node r[5] in [eu1, eu2, us, asia, us]
        run Store on r
      }`;
    const rows = sectionsOf(text).find(({ id }) => id === 'survives')?.rows ?? [];
    expect(rows.find(({ label }) => label === 'inner zones')?.value).toBe('all of `eu1` and `eu2` can fail at once');
  });

  test('liars that split quorums are named', () => {
    const text = `
      protocol Vote { quorum Q = atleast(3, members)  requires safety intersect(Q) }
      system S { node r[4] faults One { byzantine 1 of r } run Vote on r }`;
    const rows = survives(text)?.rows ?? [];
    expect(rows.find(({ label }) => label === 'unsafe with')?.value).toBe(
      '1 Byzantine member more than allowed: `r[0]` and `r[1]` are Byzantine',
    );
  });

  test('nested zones are looked at level by level', () => {
    const body =
      'zone eu { zone e1 zone e2 zone e3 } zone us { zone u1 zone u2 } node replica[5] in [e1, e2, e3, u1, u2] faults One { outage 1 of [e1, e2, e3, u1, u2] }';
    expect(linesOf(survives(raft(body)))).toMatchInlineSnapshot(`
      "[survives any 2 of 5 members crashing, but not an outage of zone eu]
      safety: \`byzantine == 0\`: holds: 0 == 0
      safety: \`intersect(Majority)\`: holds: any two quorums always share a member
      safety: \`wiped == 0\`: holds: 0 == 0
      liveness: \`available(Majority)\`: holds: a quorum is left after any allowed faults
      liveness: \`2 * quorum_delay(Majority) < election.min and 2 * quorum_delay(Majority) < election.max - election.min and (available(Majority) implies (crashed + 1) * quorum_latency(Majority) < election.max - election.min)\`: holds: 2 * 10ms < 150ms and 2 * 10ms < 300ms - 150ms and (true implies (1 + 1) * 2ms < 300ms - 150ms)
      liveness: \`slow_utilisation + (n - 1) * slow_cpu / heartbeat < 1\`: holds: 0 + (5 - 1) * 0s / 50ms < 1
      liveness: \`heartbeat < election.min\`: holds: 50ms < 150ms
      only crashes: any 2 of 5 members can crash
        Stops if \`replica[0]\`, \`replica[1]\` and \`replica[2]\` crash (\`available(Majority)\`).
      only Byzantine members: one Byzantine member can break it
        Unsafe if \`replica[0]\` is Byzantine (\`byzantine == 0\`).
      outer zones: stops if \`eu\` fails, but not if \`us\` does
        Stops if zone \`eu\` fails (\`available(Majority)\`).
      inner zones: any 2 of \`e1\`, \`e2\`, \`e3\`, \`u1\` and \`u2\` can fail
        Stops if zones \`e1\`, \`e2\` and \`e3\` fail (\`available(Majority)\`).
      unsafe with: 1 Byzantine member more than allowed: \`replica[0]\` is Byzantine
        This breaks \`byzantine == 0\`.
      can stop with: 1 failed zone more than allowed: zone \`eu\` fails
        This breaks \`available(Majority)\`.
        Or 2 crashes more than allowed: zone \`e1\` fails and \`replica[1]\` and \`replica[2]\` crash."
    `);
  });

  test('liars: four bear one', () => {
    const text = `import Pbft from "dsys/consensus/pbft"
system S {
  node replica[4]
  timing partially_synchronous(delay: 10ms, gst: 0s)
  faults One { byzantine 1 of replica }
  run Pbft(f: 1) on replica
}`;
    expect(linesOf(survives(text))).toMatchInlineSnapshot(`
      "[survives any 1 of 4 members crashing, or any 1 Byzantine member]
      safety: \`byzantine <= f\`: holds: 1 <= 1
      safety: \`wiped == 0 or byzantine + wiped <= f\`: holds: 0 == 0 or 1 + 0 <= 1
      safety: \`intersect(Certificate)\`: holds: any two quorums always share a non-Byzantine member
      liveness: \`available(Certificate)\`: holds: a quorum is left after any allowed faults
      liveness: \`4 * quorum_delay(Certificate) < patience\`: holds: 4 * 10ms < 1s
      only crashes: any 1 of 4 members can crash
        Stops if \`replica[0]\` and \`replica[1]\` crash (\`available(Certificate)\`).
      only Byzantine members: any 1 of 4 members can be Byzantine
        Risks split brain if \`replica[0]\` and \`replica[1]\` are Byzantine (\`byzantine <= f\`).
      unsafe with: 1 Byzantine member more than allowed: \`replica[0]\` and \`replica[1]\` are Byzantine
        This breaks \`byzantine <= f\`.
      can stop with: 1 crash more than allowed: \`replica[1]\` crashes and \`replica[0]\` is Byzantine
        This breaks \`available(Certificate)\`."
    `);
  });

  test('majorities of any size bear one less than a half', () => {
    for (let size = 1; size <= 7; size++) {
      const row = survives(raft(`node replica[${size}]`))?.rows.find(({ label }) => label === 'only crashes');
      expect(row?.data).toMatchObject({ tolerated: Math.ceil(size / 2) - 1, exact: true });
    }
  });

  test('a requirement that fails without any fault leaves no margin', () => {
    const text = 'protocol P { requires safety n >= 4 } system S { node a[3] run P on a }';
    expect(linesOf(survives(text))).toBe(
      '[unsafe as configured: the number of members is 3, but must be at least 4]\nsafety: `n >= 4`: fails: the number of members is 3, but must be at least 4',
    );
  });

  test('a protocol that requires nothing has no such section', () => {
    expect(survives('protocol P { } system S { node a[3] run P on a }')).toBeUndefined();
  });
});
