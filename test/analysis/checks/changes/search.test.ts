import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { casesOf } from '../../../support/tries.ts';
import { cluster, sevenMembers, sixCases, zoneLoss } from './cases.ts';
import { checked } from './support.ts';

describe('the cases of the design note', () => {
  const answer = (name: keyof typeof sixCases) => checked(sixCases[name]);

  test('a member is replaced through a learner, and not at all without one', () => {
    expect(answer('replace one of 3, a crash').steps).toEqual(['add fresh as learner', 'promote fresh', 'remove s[2]']);
    expect(answer('the same without learners').findings).toMatchObject([
      { code: 'DS3952', help: expect.stringContaining('Allow learners') },
    ]);
  });

  test('in three zones, it takes a spare in a fourth', () => {
    expect(answer('replace one of 3, a zone').findings).toMatchObject([
      { code: 'DS3952', help: expect.stringContaining('a spare in zone `d`') },
    ]);
    expect(answer('the same with a spare in a fourth zone').steps).toEqual(['add spare', 'remove s[2]', 'add fresh', 'remove spare']);
    const [finding] = checked(sixCases['grow from 3 to 5, a zone'].replace(', d, e, f', '')).findings;
    expect(finding).toMatchObject({ code: 'DS3952', help: expect.stringContaining('a spare in a fourth zone') });
  });

  test('five and seven members move to other zones', () => {
    expect(answer('move 5 to other zones').verdict).toMatchObject({ isSafe: true, steps: { length: 10 } });
    expect(checked(sevenMembers).verdict).toMatchObject({ isSafe: true, steps: { length: 21 } });
  });
});

test('a search that hits its limit is undecided, and more effort is asked for', () => {
  const { findings, summary, verdict, report } = checked(sevenMembers, 0.02);
  expect(findings).toEqual([]);
  expect(verdict).toMatchObject({ isSafe: 'undecided', claim: null });
  expect(summary('not-checked')).toContainEqual(expect.stringContaining('whether a safe order exists, which is undecided'));
  expect(report.systems[0]?.leftOpen).toBe(true);
});

test('if the goal itself is exposed, it says so', () => {
  const [finding] = checked(cluster('Etcd', 'a, b, c', zoneLoss, 'node fresh in a  goal s[0..1] + fresh')).findings;
  expect(finding).toMatchObject({ code: 'DS3952', help: expect.stringContaining('The final state is itself exposed') });
});

/** Tries every order on sets of nodes, with its own count of majorities. Returns the least exposure, and the fewest steps with it. */
function bruteForce(zones: string[], start: number, goal: number, fault: string, joins: string) {
  const bits = (set: number) => zones.flatMap((_, node) => (set & (1 << node) ? [node] : []));
  const exposure = (voters: number, absent = -1) => {
    const up = bits(voters).filter((node) => node !== absent);
    const needed = (bits(voters).length >> 1) + 1;
    const worst = fault === 'crash' ? 1 : Math.max(0, ...zones.map((zone) => up.filter((node) => zones[node] === zone).length));
    return up.length < needed ? 1000 : Number(up.length - worst < needed);
  };
  const costs = new Map([[`${start} -1`, 0]]);
  for (let changed = true; changed;) {
    changed = false;
    for (const [state, cost] of costs) {
      const [voters, learner] = state.split(' ').map(Number) as [number, number];
      const reach = (next: number, nextLearner: number, during = 0) => {
        const total = cost + 1 + 100 * (during + exposure(next));
        if (total >= (costs.get(`${next} ${nextLearner}`) ?? Infinity)) return;
        costs.set(`${next} ${nextLearner}`, total);
        changed = true;
      };
      zones.forEach((_, node) => {
        const toggled = voters ^ (1 << node);
        if (node === learner) reach(toggled, -1);
        else if (toggled < voters) toggled > 0 && reach(toggled, learner);
        else {
          if (joins !== 'Etcd') reach(toggled, learner, joins === 'Consul' ? 0 : exposure(toggled, node));
          if (joins === 'Etcd' && learner < 0) reach(voters, node);
        }
      });
    }
  }
  const best = costs.get(`${goal} -1`)!;
  const costOf = (steps: string[], names: string[]) => {
    let voters = start;
    return steps.reduce((sum, step) => {
      const [kind, name, as] = step.split(' ');
      const node = names.indexOf(name!);
      if (!as) voters ^= 1 << node;
      return sum + 1 + 100 * (exposure(voters) + (kind === 'add' && !as && joins !== 'Consul' ? exposure(voters, node) : 0));
    }, 0);
  };
  return { best, costOf };
}

test('the search finds what brute force finds', async () => {
  const zone = fc.constantFrom('a', 'b', 'c', 'd');
  const cases = fc.record({
    old: fc.constantFrom(['a', 'b', 'c'], ['a', 'b', 'c', 'd'], ['a', 'a', 'b', 'b', 'c']),
    fresh: fc.array(zone, { minLength: 1, maxLength: 3 }),
    chosen: fc.integer({ min: 0, max: 255 }),
    fault: fc.constantFrom('crash', 'zone'),
    run: fc.constantFrom('Etcd', 'Etcd(max_learners: 0)', 'Consul'),
  });
  await fc.assert(
    fc.property(cases, ({ old, fresh, chosen, fault, run }) => {
      const names = [...old.map((_, at) => `s[${at}]`), ...fresh.map((_, at) => `t[${at}]`)];
      const [start, goal] = [(1 << old.length) - 1, (chosen | (1 << old.length) | 1) & ((1 << names.length) - 1)];
      const change = `node t[${fresh.length}] in [${fresh}]  goal [${names.filter((_, node) => goal & (1 << node))}]`;
      const faults = fault === 'crash' ? 'crash 1 of s' : 'outage 1 of [a, b, c, d]';
      const { findings, steps } = checked(cluster(run, old.join(), faults, change));
      const { best, costOf } = bruteForce([...old, ...fresh], start, goal, fault, run);
      expect(findings.map(({ code }) => code)).toEqual([best < 100 ? 'DS3951' : 'DS3952']);
      expect(costOf(steps!, names)).toBe(best);
    }),
    casesOf(150, 12),
  );
});
