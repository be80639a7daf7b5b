/** The behaviors `twins` and `withhold`, on protocols that the library doesn't know. */
import { describe, expect, it } from 'vitest';
import type { ScenarioResult } from '../../../src/execution/simulator/result.ts';
import { defaultLimits, shrinkRunsDefault } from '../../../src/pipeline/api.ts';
import { checkedText, runText } from '../../language/model/builtins/run-text.ts';
import { runScenarios } from '../../support/run-scenarios.ts';

/** The first member proposes a command, and everybody signs the hash of the first proposal that it sees. */
const voting = `
protocol Voting(needed: Int) {
  durable voted = false
  var seen: Map<Int, String> = {}
  var votes: Map<Int, Set<Node>> = {}
  var decided: String? = none
  message Propose(command: String, id: Signed<Int>)
  message Vote(id: Signed<Int>)
  operation Submit(command: String)
  event Decided(command: String)
  on op: Submit { if not voted { send Propose(op.command, sign(hash(op.command))) to members }  reply }
  on m: Propose {
    if voted or m.id.signer != members.first or m.id.value != hash(m.command) { return }
    voted = true
    seen[m.id.value] = m.command
    send Vote(sign(m.id.value)) to members
  }
  on m: Vote {
    let id = m.id.value
    votes[id] = votes.get(id, {}) + {m.id.signer}
    if decided == none and id in seen and votes[id].size >= needed { decided = seen[id]  emit Decided(seen[id]) }
  }
  invariant Agreement { forall a, b in members: a.decided == none or b.decided == none or a.decided == b.decided }
}`;

const wrapper = `
protocol Wrapper {
  uses inner: Voting
  var outcome: String? = none
  operation Order(command: String)
  on op: Order { call inner.Submit(op.command)  reply }
  on e: inner.Decided { outcome = e.command }
  invariant SameOutcome { forall a, b in members: a.outcome == none or b.outcome == none or a.outcome == b.outcome }
}`;

const submit = 'at 1s call Submit(command: "x") from client to r[0]';

const system = (scenario: string, more = ''): string => `${voting}${more ? wrapper : ''}
system S {
  node r[4]
  node client
  link nodes -- nodes with (latency: uniform(1ms, 5ms))
  run Voting(needed: 3) on r
  ${more}
  scenario X (duration: 2s, seeds: 12) { ${scenario} }
}`;

const run = (scenario: string, more = ''): ScenarioResult => runText(system(scenario, more))[0]!;
const broken = ({ verdicts }: ScenarioResult): string[] => verdicts.filter(({ passed }) => !passed).map(({ text }) => text);

describe('twins', () => {
  it.each(['twins', 'collude'])('fork a protocol beyond its bound, and not within it: %s', (behavior) => {
    expect(broken(run(`byzantine(r[0..1], ${behavior})  ${submit}`))).toEqual(['invariant Agreement']);
    expect(broken(run(`byzantine(r[0], ${behavior})  ${submit}`))).toEqual([]);
  });

  it('talk to the sides that `deceives` names', () => {
    expect(broken(run(`byzantine(r[0..1], twins, deceives: r[2])  ${submit}`))).toEqual(['invariant Agreement']);
    expect(broken(run(`byzantine(r[0..1], twins, deceives: r[2..3])  ${submit}`))).toEqual([]);
  });

  it('both start with the state that the node has', () => {
    // The honest members forget their votes, but neither copy proposes again.
    const amnesia = 'at 100ms crash(r[2], loses: all, for: 1ms)';
    const first = 'at 10ms call Submit(command: "w") from client to r[0]';
    expect(broken(run(`${first}  ${amnesia}  at 500ms byzantine(r[0..1], twins, deceives: r[2])  ${submit}`))).toEqual([]);
    expect(broken(run(`${amnesia}  at 500ms byzantine(r[0..1], twins, deceives: r[2])  ${submit}`))).toEqual(['invariant Agreement']);
  });

  it('both come back after a crash, and are one node again when the fault ends', () => {
    expect(broken(run(`byzantine(r[0..1], twins)  at 100ms crash(r[0], for: 100ms)  ${submit}`))).toEqual(['invariant Agreement']);
    expect(broken(run(`byzantine(r[0..1], twins, for: 500ms)  ${submit}`))).toEqual([]);
  });

  it('run all protocols of their node', () => {
    const result = run('byzantine(r[0..1], twins)  at 1s call Order(command: "x") from client to r[0]', 'run Wrapper on r');
    expect(broken(result)).toEqual(['invariant Agreement', 'invariant SameOutcome']);
  });

  it('shrink to one line that names the sides', () => {
    const noise = 'at 100ms slow(r[3], factor: 2, for: 100ms)  at 1500ms call Submit(command: "y") from client to r[2]';
    const { code } = checkedText(system(`byzantine(r[0..1], collude)  ${noise}  ${submit}`)).systems[0]!;
    const request = { code, scenarios: [], seed: null, runs: null, trace: false, constants: {}, limits: defaultLimits };
    const [result] = runScenarios({ ...request, shrink: { runs: shrinkRunsDefault, expected: false } }).results;
    const lines = result!.shrunk![0]!.text.split('\n').slice(1, -1);
    expect(lines.map((line) => line.trim())).toEqual([
      expect.stringMatching(/^at 0s byzantine\(\[r\[0\], r\[1\]\], twins, deceives: r\[[23]\], eavesdrops: false\)$/),
      'at 0s call Submit(command: "x") from client to r[0]',
    ]);
  });
});

describe('nodes that withhold', () => {
  const decisions = (at: string): boolean =>
    run(`byzantine(r[0], withhold, secret: 1s)  at ${at} call Submit(command: "x") from client to r[0]  expect count(Decided) == 3`).passed;

  it('alternate between open and secret phases', () => {
    expect(['100ms', '300ms', '1100ms', '1300ms', '1500ms'].map(decisions)).toEqual([true, false, false, true, false]);
  });
});

it('an argument that the behavior ignores gets a warning', () => {
  const warnings = (action: string): string[] =>
    checkedText(system(action))
      .findings.filter(({ code }) => code === 'DS2014')
      .map(({ message }) => message);
  expect(warnings('byzantine(r[0], silent, deceives: r[1])')).toEqual(['`deceives` has no effect with this behavior.']);
  expect(warnings('byzantine(r[0], twins, secret: 1s)')).toEqual(['`secret` has no effect with this behavior.']);
  expect(warnings('byzantine(r[0], collude, deceives: r[1], secret: 1s, eavesdrops: true)')).toEqual([]);
});
