/** The built-in behavior `collude`: nodes that back each other up and send what their protocol never would. */
import { describe, expect, it } from 'vitest';
import { compileDeployment } from '../../../src/compiler/compile.ts';
import { type RunOutcome, runWithSample } from '../../../src/execution/simulator/run-once.ts';
import { Workspace } from '../../../src/language/frontend/workspace.ts';
import { behaviorNames } from '../../../src/language/model/builtins/behaviors.ts';
import { expand } from '../../../src/language/model/expand/expand.ts';

const seeds = 12;

function runs(protocol: string, faults: string, model = ''): RunOutcome[] {
  const uri = 'file:///colluding.dsys';
  const workspace = new Workspace({ readText: () => undefined, library: { list: () => [], read: () => undefined } });
  workspace.setText(
    uri,
    `${protocol}
system S {
  node r[5]
  link r -- r with (latency: uniform(1ms, 5ms))
  ${model}
  run P on r
  scenario X ${model === '' ? '' : 'under F'} (duration: 1s) { ${faults} }
}`,
  );
  const { systems, findings } = workspace.check(uri);
  expect(findings.filter(({ severity }) => severity === 'error')).toEqual([]);
  const system = expand(systems[0]!).system!;
  const programs = [compileDeployment(system, 0)];
  return Array.from({ length: seeds }, (_, at) => runWithSample(system, programs, system.scenarios[0]!, at + 1, { trace: false }));
}

const broken = (outcomes: readonly RunOutcome[]): number => outcomes.filter(({ result }) => result.violations.length > 0).length;

describe('a node that colludes', () => {
  // Nobody asks whether an order comes from the leader: all would be well if only leaders gave orders.
  const orders = `protocol P {
  var leader: Node? = none
  message Order(n: Int)
  timer t
  on start { if self == members.first { set t after 10ms } }
  on timeout t { broadcast Order(1)  set t after 10ms }
  on m: Order from p { leader = p }
  invariant Led { forall m in correct: m == members.first or m.leader == none or m.leader == members.first }
}`;

  it('sends what its protocol never would, which no other behavior does', () => {
    const found = behaviorNames.map((name) => [name, broken(runs(orders, `byzantine(r[2], ${name})`))]);
    expect(found).toEqual(behaviorNames.map((name) => [name, name === 'collude' ? seeds : 0]));
  });

  it('stops when its time is over', () => {
    const calm = `${orders.replace('invariant Led', 'always Led after 100ms')}`;
    expect(broken(runs(calm, 'byzantine(r[2], collude, for: 300ms)'))).toBe(0);
    expect(broken(runs(calm, 'byzantine(r[2], collude)'))).toBe(seeds);
  });
});

describe('nodes that collude', () => {
  // Only the second member votes.
  const votes = `protocol P {
  var votes: Set<Node> = {}
  message Ask
  message Yes
  on start { if self == members.first { broadcast Ask } }
  on m: Ask from p { if self == members.to_list()[1] { send Yes to p } }
  on m: Yes from p { votes += p }
  invariant Minority { forall m in correct: m.votes.size < 2 }
}`;

  it('back each other up', () => {
    expect(broken(runs(votes, 'byzantine([r[1], r[2], r[3]], collude)'))).toBeGreaterThan(seeds / 2);
    expect(broken(runs(votes, 'byzantine(r[1], collude)'))).toBe(0);
    expect(broken(runs(votes, 'byzantine(r[1], collude)  byzantine([r[2], r[3]], equivocate)'))).toBe(0);
  });

  it('are drawn by chaos where the fault model lets them', () => {
    const drawn = (more: string): number => {
      const model = `faults F { byzantine 2 of r${more} }`;
      const outcomes = runs(votes, 'chaos(rate: 1/s)', model);
      const isPlot = ({ applied }: RunOutcome): boolean =>
        applied.filter(({ action }) => action.kind === 'byzantine' && 'name' in action.behavior && action.behavior.name === 'collude')
          .length === 2;
      return outcomes.filter(isPlot).length;
    };
    expect(drawn('')).toBe(0);
    expect(drawn(' with (colludes: true)')).toBeGreaterThan(2);
  });
});
