import { describe, expect, it } from 'vitest';
import type { Finding } from '../../../src/findings/finding.ts';
import { Workspace } from '../../../src/language/frontend/workspace.ts';
import { checkFile } from '../../../src/pipeline/check.ts';

/** The faults that a finding shows must break the requirement, all together. */

const uri = 'test:///faults.dsys';

function check(requirement: string, system: string): { readonly finding: Finding | undefined; readonly summary: string | undefined } {
  const workspace = new Workspace({ readText: () => undefined, library: { list: () => [], read: () => undefined } });
  workspace.setText(uri, `protocol P {\n  quorum Q = majority(members)\n  requires ${requirement}\n}\nsystem S {\n${system}\n}`);
  const { findings, systems } = checkFile(workspace, uri);
  return {
    finding: findings.find(({ severity }) => severity === 'error'),
    summary: systems.flatMap(({ cards }) => cards.map((card) => card.summary))[0],
  };
}

describe('the faults that break a requirement', () => {
  it('reach all its numbers at once', () => {
    const { finding, summary } = check(
      'safety n > crashed + 3 * byzantine',
      'node a[3]\nnode b\nfaults F { crash 2 of a  byzantine 1 of b }\nrun P on a + b',
    );
    expect(finding?.witness).toMatchObject({ kind: 'fault-set', crashed: ['a[0]', 'a[1]'], byzantine: ['b'] });
    // One crash is enough.
    expect(summary).toBe('is unsafe if `a[0]` crashes and `b` is Byzantine: the number of members is 4, but must be above 5');
  });

  it('are as few as possible in the summary, the heaviest first', () => {
    const summary = (nodes: string, budgets: string, requirement = '2 * byzantine_weight + crashed_weight < weight(members)'): unknown =>
      check(`safety ${requirement}`, `${nodes}\nfaults F { ${budgets} }\nrun P on nodes`).summary;
    expect(summary('node a[4]\nnode b (weight: 2)', 'crash 4 of a  byzantine 1 of b')).toMatch(
      /^is unsafe if `a\[0\]` and `a\[1\]` crash and `b` is Byzantine: /,
    );
    expect(summary('node a[4] (weight: [1, 1, 6, 1])', 'crash 4 of a', 'crashed_weight <= 5')).toMatch(/^is unsafe if `a\[2\]` crashes: /);
    expect(summary('zone x zone y\nnode a[5] in [x, y, y, y, y]', 'outage 2 of [x, y]', 'crashed < 3')).toMatch(
      /^is unsafe if zone `y` fails: /,
    );
  });

  it('are told one by one where no single fault set reaches all its numbers', () => {
    const { finding, summary } = check('safety crashed + byzantine < 2', 'node a\nfaults F { crash 1 of a  byzantine 1 of a }\nrun P on a');
    expect(finding?.notes).toContain('The numbers are the worst case of each kind of fault: `a` crashes; `a` is Byzantine.');
    expect(finding?.witness).toBeUndefined();
    expect(finding?.explanation?.trigger.lines).toHaveLength(2);
    expect(summary).toBe('is unsafe under `F`: `crashed + byzantine` is 2, but must be below 2');
  });

  it('are not said to be none where Byzantine members are needed', () => {
    const nodes = 'node a[3]\nfaults F { byzantine 1 of a }\nrun P on a';
    expect(check('safety intersect(Q)', nodes).summary).toBe(
      'is unsafe if `a[0]` is Byzantine: two quorums of 2 nodes can overlap in just 1 node, which can be Byzantine',
    );
    expect(check('safety n > 3', nodes).summary).toBe('is unsafe as configured: the number of members is 3, but must be above 3');
  });

  it('stop a deployment for sure only if nobody can answer after all', () => {
    const message = (budget: string): string | undefined =>
      check('liveness available(Q)', `node a[3]\nfaults F { ${budget} 2 of a }\nrun P on a`).finding?.message;
    expect(message('crash')).toContain('`P` stops if `a[0]` and `a[1]` crash: `a` has 1 of 3 nodes left, and `Q` needs 2.');
    expect(message('byzantine')).toContain(' can stop if `a[0]` and `a[1]` are Byzantine: ');
    expect(message('omission')).toContain(' can stop if `a[0]` and `a[1]` drop messages: ');
  });
});
