/** Why a property broke, in runs of the planted bugs and of the examples: each rule finds what it is for. */
import { describe, expect, test } from 'vitest';
import { type Cause, sentenceText } from '../../../../src/execution/simulator/cause/cause.ts';
import type { ScenarioResult } from '../../../../src/execution/simulator/result.ts';
import { emptyLibrary } from '../../../../src/language/frontend/library.ts';
import { Workspace } from '../../../../src/language/frontend/workspace.ts';
import type { SystemCode } from '../../../../src/language/model/system-code.ts';
import { defaultLimits } from '../../../../src/pipeline/api.ts';
import { runExplorations } from '../../../../src/pipeline/explore.ts';
import { checkedFile } from '../../../support/library.ts';
import { runScenarios } from '../../../support/run-scenarios.ts';

function run(file: string, seed: number | null, system?: string): ScenarioResult {
  const { systems } = checkedFile(file);
  const code = systems.find((each) => system === undefined || each.code.name === system)?.code as SystemCode;
  const { results } = runScenarios({
    code,
    scenarios: [],
    seed,
    runs: seed === null ? 8 : 1,
    trace: true,
    constants: {},
    limits: defaultLimits,
  });
  return results.find(({ cause }) => cause) ?? (results[0] as ScenarioResult);
}

function planted(name: string, seed: number | null): { readonly sentence: string; readonly cause: Cause } {
  const { cause } = run(`docs/known-bugs/${name}.dsys`, seed);
  if (!cause) throw new Error(`${name} has no cause with seed ${seed}`);
  return { sentence: sentenceText(cause.sentence), cause };
}

describe('a liar', () => {
  test('that told two nodes different things is the fork, and each was told one of them', () => {
    const { sentence, cause } = planted('B2-too-small-certificates', 1);
    expect(sentence).toBe('replica[0] lied: it told replica[1] "v1" and replica[2] "v2", and both believed it.');
    expect(cause.fork).toMatchObject({ node: 0, lies: true });
    expect(cause.fork?.time).toBeLessThan(cause.time);
    expect(cause.from).toBeLessThan(cause.fork?.time ?? 0);
    expect(cause.sides.map(({ node, value }) => [node, value])).toEqual([
      [1, '"v1"'],
      [2, '"v2"'],
    ]);
    for (const { messages } of cause.sides) expect(messages.length).toBeGreaterThan(0);
  });
});

describe('without a liar', () => {
  test.each([
    [
      'a vote that a restart forgot',
      'R2-vote-not-durable',
      4,
      'replica[1] and replica[2] (after Vote from replica[0]) both have role = Role.Leader and term = 6: replica[0] sent Vote to both, and restarted in between.',
    ],
    ['one node that is wrong by itself', 'R14-no-sessions', 1, 'After Add from client[1], server has total = 26.'],
    [
      'two nodes that agree where they must not',
      'M5-lamport-mutex-without-fifo',
      null,
      'process[1] and process[2] (after Release from process[0]) both have inside = true.',
    ],
  ])('%s', (_, name, seed, sentence) => {
    expect(planted(name, seed).sentence).toBe(sentence);
  });

  test('two nodes that are one too many for a property that names none', () => {
    const [system] = checkedFile('test/vscode/workspace/explore.dsys').systems;
    const { results } = runExplorations({ code: system?.code as SystemCode, constants: {}, scenarios: ['TwoCandidates'], trace: true });
    expect(sentenceText(results[0]?.cause?.sentence ?? [])).toBe(
      'replica[0] and replica[1] (after Grant from replica[0]) both have votes = 2: replica[0] received Grant from replica[1], while replica[1] received another Grant from replica[0].',
    );
  });

  test('a message that only one node got', () => {
    const { cause } = run('examples/flight-computers.dsys', null, 'OneRoundTooFew');
    expect(sentenceText(cause?.sentence ?? [])).toBe(
      'computer[2] has decision = 250, but computer[3] (after its timer round_ends) has 300: computer[1] told both, but its message to computer[3] was lost.',
    );
  });

  test('what never came names the nodes that were down', () => {
    const { cause } = run('examples/etcd-two-zones.dsys', 1, 'EtcdInTwoZones');
    expect(sentenceText(cause?.sentence ?? [])).toBe(
      'Etcd failed to ensure that a leader is elected: etcd[0], etcd[2] and client[0] were down.',
    );
    expect(cause?.step).toBe("LeaderElected hadn't come true by 20s. Its deadline passed, possibly because of the faulty nodes.");
    expect(cause?.sides).toEqual([]);
    // The story begins with the outage.
    expect(cause?.from).toBe(10e9);
  });
});

/** Each of two nodes keeps a list, and the second one lacks what the first one was given before. */
test.each([
  ['2', '3', 'node[0] has kept = [2, 3], but node[1] (after its start) has [3].'],
  [
    '"the first of two long texts"',
    '"the second of them"',
    `In kept, node[0] has "the first of two long texts" and node[1] (after its start) doesn't.`,
  ],
])('what only one of two nodes has is not told as all that it has: %s', (one, both, sentence) => {
  const type = one.startsWith('"') ? 'String' : 'Int';
  const text = `protocol Keep {
  var kept: List<${type}> = []
  on start { kept = if self == members.first then [${one}, ${both}] else [${both}] }
  invariant Apart { forall a, b in members: a != b implies (a.kept.to_set() & b.kept.to_set()).is_empty }
}
system S {
  node node[2]
  run Keep on node
  scenario Run (duration: 1s, seeds: 1) { }
}`;
  const workspace = new Workspace({ readText: () => undefined, library: emptyLibrary });
  workspace.setText('file:///keep.dsys', text);
  const code = workspace.check('file:///keep.dsys').systems[0] as SystemCode;
  const { results } = runScenarios({ code, scenarios: [], seed: 1, runs: 1, trace: true, constants: {}, limits: defaultLimits });
  expect(sentenceText(results[0]?.cause?.sentence ?? [])).toBe(sentence);
});

test('a run that breaks nothing has no cause', () => {
  expect(run('examples/flight-computers.dsys', 1, 'Avionics').cause).toBeUndefined();
});

test.each([
  ['within 50ms', 'scenario W (duration: 100ms, seeds: 1) { }', 'Its deadline passed'],
  ['', 'scenario W (duration: 100ms, seeds: 1) { }', 'It was still unmet when the run ended'],
  ['', 'explore W (liveness: true) { timeouts t: unlimited }', 'The run ends in a loop that can repeat forever'],
])('`eventually Done %s` has a deadline only if it says so: %s', (within, test, said) => {
  const workspace = new Workspace({ readText: () => undefined, library: emptyLibrary });
  workspace.setText(
    'file:///late.dsys',
    `protocol P { var x = 0  timer t every 10ms  on timeout t { x = 1 - x }  eventually Done ${within} { members.all(m => m.x == 2) } }
    system S { node r  run P on r  ${test} }`,
  );
  const request = { code: workspace.check('file:///late.dsys').systems[0] as SystemCode, scenarios: [], trace: true, constants: {} };
  const { results } = test.startsWith('explore')
    ? runExplorations(request)
    : runScenarios({ ...request, seed: null, runs: null, limits: defaultLimits });
  expect(results[0]?.cause?.step).toContain(said);
});
