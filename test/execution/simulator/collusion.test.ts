/** Adversaries that know what the others of their kind know, and so tell the same nodes the same story. */
import { describe, expect, it } from 'vitest';
import { compileDeployment } from '../../../src/compiler/compile.ts';
import type { RunResult } from '../../../src/execution/simulator/result.ts';
import { runOnce } from '../../../src/execution/simulator/run-once.ts';
import { Workspace } from '../../../src/language/frontend/workspace.ts';
import { expand } from '../../../src/language/model/expand/expand.ts';
import type { System } from '../../../src/language/model/system.ts';

const uri = 'file:///collusion.dsys';

function check(text: string): { readonly system: System | null; readonly errors: string[] } {
  const workspace = new Workspace({ readText: () => undefined, library: { list: () => [], read: () => undefined } });
  workspace.setText(uri, text);
  const { systems, findings } = workspace.check(uri);
  const errors = findings.filter(({ severity }) => severity === 'error').map(({ code, message }) => `${code}: ${message}`);
  return { system: errors.length > 0 ? null : expand(systems[0]!).system, errors };
}

/** Runs of an echo broadcast among 3f = 6 nodes that takes 2f = 4 echoes, which is safe from one liar and not from two. */
function runs(adversary: string, faults: string, seeds = 12): RunResult[] {
  const { system, errors } = check(`
protocol EchoBroadcast(needed: Int) {
  var heard: Int? = none
  var echoes: Map<Int, Set<Node>> = {0: {}, 1: {}}
  var delivered: Int? = none
  message Propose(value: Int)
  message Echo(value: Int)
  on start { if self == members.first { broadcast Propose(0)  hear(0) } }
  on m: Propose from p { if p == members.first and heard == none { hear(m.value) } }
  on m: Echo from p { note(m.value, p) }
  fun hear(value: Int) { heard = value  broadcast Echo(value)  note(value, self) }
  fun note(value: Int, p: Node) {
    echoes[value] += p
    if delivered == none and echoes[value].size >= needed { delivered = value }
  }
  invariant Agreement { forall a, b in members: a.delivered != none and b.delivered != none implies a.delivered == b.delivered }
}
${adversary}
system S {
  node r[6]
  link r -- r with (latency: uniform(1ms, 5ms))
  run EchoBroadcast(needed: 4) on r
  scenario X (duration: 1s, seeds: 1) { ${faults} }
}`);
  expect(errors).toEqual([]);
  const programs = [compileDeployment(system!, 0)];
  return Array.from({ length: seeds }, (_, at) => runOnce(system!, programs, system!.scenarios[0]!, at + 1));
}

const broken = (results: readonly RunResult[]): number => results.filter(({ violations }) => violations.length > 0).length;

/** `plan`: whose choice of the nodes to deceive is followed. */
const liar = (plan: string): string => `
adversary Liar for EchoBroadcast {
  var deceived: Set<Node> = {}
  var told = false
  on start {
    deceived = choose(members \\ byzantine, 2)
    if self == members.first { for p in members \\ byzantine { send Propose(if p in deceived then 1 else 0) to p } }
  }
  on m: Echo {
    if not told {
      told = true
      for p in members \\ byzantine { send Echo(if p in ${plan} then 1 else 0) to p }
    }
  }
}`;

describe('adversaries that collude', () => {
  const both = 'byzantine([r[0], r[3]], Liar)';

  it('break in every run what none of them breaks alone', () => {
    const colluding = liar('byzantine.first.deceived');
    const together = runs(colluding, both);
    expect(together.map(({ error }) => error)).toEqual(together.map(() => null));
    expect(broken(together)).toBe(12);
    expect(broken(runs(colluding, 'byzantine(r[0], Liar)'))).toBe(0);
    expect(broken(runs(colluding, 'byzantine(r[3], Liar)'))).toBe(0);
  });

  it('do not always where each has a story of its own: when nobody is told the same by both', () => {
    // Two of four are drawn twice; one time in six those are not the same and not one of them either.
    const apart = broken(runs(liar('deceived'), both, 60));
    expect(apart).toBeGreaterThan(40);
    expect(apart).toBeLessThan(59);
  });

  it('read the state of a node that lies in a built-in way too, as the protocol has it', () => {
    const spy = `adversary Spy for EchoBroadcast {
  on m: Echo { for p in byzantine { if p.heard != none { send Echo(7 + byzantine.size) to members.last } } }
}`;
    const [result] = runs(spy, 'byzantine(r[1], silent)  byzantine(r[2], Spy)', 1);
    // Nobody has an entry for the ninth value: the last member fails when it hears that two lie.
    expect(result!.error?.message).toContain('no key 9');
    expect(result!.error?.node).toBe('r[5]');
  });

  it('give the same run again under the same seed', () => {
    const digests = (): string[] => runs(liar('byzantine.first.deceived'), both, 3).map(({ digest }) => digest);
    expect(digests()).toEqual(digests());
  });
});

describe('what an adversary may not read', () => {
  const errorOf = (read: string, faults = 'byzantine(r[0], Nosy)  byzantine(r[1], silent)') => {
    const [result] = runs(`adversary Nosy for EchoBroadcast { var mine = 1  on m: Echo { let x = ${read} } }`, faults, 1);
    const { error } = result!;
    return error && `${error.node}: ${error.message}`;
  };

  it('is a variable of its own on a correct node, whose other state it may read', () => {
    expect(errorOf('members.last.heard')).toBeNull();
    expect(errorOf('members.last.mine')).toContain('r[5]');
  });

  it('is a variable of its own where a node lies in another way', () => {
    expect(errorOf('members.to_list()[1].mine')).toContain('r[1]');
    expect(errorOf('members.to_list()[1].heard', 'byzantine([r[0], r[1]], Nosy)')).toBeNull();
    expect(errorOf('members.to_list()[1].mine', 'byzantine([r[0], r[1]], Nosy)')).toBeNull();
  });

  const errorsOf = (protocol: string, adversary: string): string[] =>
    check(`protocol P { var x = 0  message M  on start { broadcast M }  on m: M from p { ${protocol} } }
adversary A for P { var y = 0  ${adversary} }
system S { node a[3]  run P on a }`).errors;

  it('is written with `self`, nor in initial values, nor by protocols', () => {
    expect(errorsOf('', 'on m: M { y = self.y }')).toEqual(['DS1028: write `y` without `self`']);
    expect(errorsOf('x = p.x', '')).toEqual(["DS1028: a node can't read another node's state"]);
    expect(errorsOf('x = byzantine.size', '')).toEqual(['DS1014: `byzantine` can be used only in `requires`']);
    expect(errorsOf('', 'var z = byzantine.size')).toEqual([
      'DS1014: `byzantine` can be used only in handlers and functions of an adversary',
    ]);
    expect(errorsOf('', 'on m: M from p { y = p.unknown }')).toEqual(['DS1006: nodes have no state variable `unknown`']);
  });

  it('cannot be written to', () => {
    expect(errorsOf('', 'on m: M from p { p.y = 3 }')).not.toEqual([]);
  });
});

describe('a value that an adversary took from another', () => {
  it('stays as it was when its owner writes on', () => {
    const thief = `adversary Thief for EchoBroadcast {
  var log: List<Int> = []
  var stolen: List<Int> = []
  var before = 0
  on m: Echo {
    let all = self
    log += [m.value]
    for p in byzantine { if p == all { stolen = p.log  before = stolen.size } }
    log += [m.value]
    assert stolen.size == before
    if stolen.size != before { send Echo(99) to members.last }
  }
}`;
    const [result] = runs(thief, 'byzantine(r[0], Thief)', 1);
    expect(result!.error).toBeNull();
  });
});
