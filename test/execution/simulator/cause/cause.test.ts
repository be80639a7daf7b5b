/** Why a property broke, in runs of the planted bugs and of the examples: each rule finds what it is for. */
import { describe, expect, test } from 'vitest';
import type { Cause } from '../../../../src/execution/simulator/cause/cause.ts';
import type { ScenarioResult } from '../../../../src/execution/simulator/result.ts';
import { writeCause } from '../../../../src/findings/words/cause.ts';
import { emptyLibrary } from '../../../../src/language/frontend/library.ts';
import { Workspace } from '../../../../src/language/frontend/workspace.ts';
import type { SystemCode } from '../../../../src/language/model/system-code.ts';
import { defaultLimits } from '../../../../src/pipeline/api.ts';
import { runExplorations } from '../../../../src/tools/explorer/workers/explore.ts';
import { checkedFile } from '../../../support/library.ts';
import { plantedText } from '../../../support/planted.ts';
import { runScenarios } from '../../../support/run-scenarios.ts';

function run(file: string, seed: number | null, system?: string, text?: string): ScenarioResult {
  const { systems } = checkedFile(file, text);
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

function planted(name: string, seed: number | null): Cause {
  return run(`${name}.dsys`, seed, undefined, plantedText(name)).cause!;
}

const listFacts = (cause?: Cause) => [...cause!.explanation.facts, ...cause!.explanation.asides!];
const breaksOn = (name: string, message: string, sender: string) => ({ kind: 'breaking-step', name, stimulus: { name: message, sender } });

describe('a liar', () => {
  test('that told two nodes different things is the fork, and each was told one of them', () => {
    const cause = planted('B2-too-small-certificates', 1);
    expect(cause.explanation.facts.at(-1)).toMatchObject({
      sender: 'replica[0]',
      names: ['replica[1]', 'replica[2]'],
      values: ['"v1"', '"v2"'],
      lies: true,
      isBelieved: true,
    });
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
      [
        {
          names: ['replica[1]', 'replica[2]'],
          values: [
            ['role', 'Role.Leader'],
            ['term', '6'],
          ],
        },
        { kind: 'double-vote', sender: 'replica[0]', message: 'Vote' },
        { remark: 'restart-between' },
        breaksOn('replica[2]', 'Vote', 'replica[0]'),
      ],
    ],
    [
      'one node that is wrong by itself',
      'R14-no-sessions',
      1,
      [{ names: ['server'], values: [['total', '26']] }, breaksOn('server', 'Add', 'client[1]')],
    ],
    [
      'two nodes that agree where they must not',
      'M5-lamport-mutex-without-fifo',
      null,
      [{ names: ['process[1]', 'process[2]'], values: [['inside', 'true']] }, breaksOn('process[2]', 'Release', 'process[0]')],
    ],
  ])('%s', (_, name, seed, facts) => {
    expect(listFacts(planted(name, seed))).toMatchObject(facts);
  });

  test('two nodes that are one too many for a property that names none', () => {
    const [system] = checkedFile('test/vscode/workspace/explore.dsys').systems;
    const { results } = runExplorations({ code: system?.code as SystemCode, constants: {}, scenarios: ['TwoCandidates'], trace: true });
    expect(listFacts(results[0]?.cause)).toMatchObject([
      { names: ['replica[0]', 'replica[1]'], values: [['votes', '2']] },
      { name: 'replica[0]', message: 'Grant', senders: ['replica[1]'] },
      { name: 'replica[1]', message: 'Grant', senders: ['replica[0]'] },
      breaksOn('replica[1]', 'Grant', 'replica[0]'),
    ]);
  });

  test('a message that only one node got', () => {
    const { cause } = run('examples/flight-computers.dsys', null, 'OneRoundTooFew');
    expect(listFacts(cause)).toMatchObject([
      { names: ['computer[2]', 'computer[3]'], path: 'decision', values: ['250', '300'] },
      { sender: 'computer[1]', names: ['computer[2]', 'computer[3]'], fate: 'lost' },
      { name: 'computer[3]', stimulus: { kind: 'timer', name: 'round_ends' } },
    ]);
  });

  test('what never came names the nodes that were down', () => {
    const { cause } = run('examples/etcd-two-zones.dsys', 1, 'EtcdInTwoZones');
    expect(writeCause(cause!.explanation)).toBe('`Etcd` fails to ensure that a leader is elected. `etcd[0]` and `etcd[2]` are down.');
    expect(cause?.explanation.asides).toMatchObject([
      { property: 'LeaderElected', how: 'deadline', at: 20e9 },
      { remark: 'suspect-nodes' },
    ]);
    expect(cause?.sides).toEqual([]);
    // The story begins with the outage.
    expect(cause?.from).toBe(10e9);
  });
});

/** Each of two nodes keeps a list, and the second one lacks what the first one was given before. */
test.each([
  ['2', '3', '`kept` is `[2, 3]` on `node[0]`, but `[3]` on `node[1]`.'],
  [
    '"the first of two long texts"',
    '"the second of them"',
    'In `kept`, `node[0]` has `"the first of two long texts"`, but `node[1]` doesn\'t.',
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
  expect(writeCause(results[0]!.cause!.explanation)).toBe(sentence);
});

test('a run that breaks nothing has no cause', () => {
  expect(run('examples/flight-computers.dsys', 1, 'Avionics').cause).toBeUndefined();
});

test.each([
  ['within 50ms', 'scenario W (duration: 100ms, seeds: 1) { }', { outcome: { how: 'deadline' } }],
  ['', 'scenario W (duration: 100ms, seeds: 1) { }', { outcome: { how: 'unmet' } }],
  ['', 'explore W (liveness: true) { timeouts t: unlimited }', { outcome: { how: 'unmet' }, asides: [{ remark: 'loop' }] }],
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
  expect(results[0]?.cause?.explanation).toMatchObject(said);
});
