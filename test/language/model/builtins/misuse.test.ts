/* No built-in passes over a plain number where a share is meant, or over an argument that it doesn't use. */
import { describe, expect, test } from 'vitest';
import { compileDeployment } from '../../../../src/compiler/compile.ts';
import { withEdits } from '../../../../src/findings/edits.ts';
import { expectationEntries } from '../../../../src/language/frontend/elaborate/metrics.ts';
import { Workspace } from '../../../../src/language/frontend/workspace.ts';
import { domainAttributes, groupAttributes, zoneAttributes } from '../../../../src/language/model/builtins/attributes.ts';
import { faultActionWords } from '../../../../src/language/model/builtins/fault-actions.ts';
import { functions } from '../../../../src/language/model/builtins/functions.ts';
import { generators } from '../../../../src/language/model/builtins/generators.ts';
import { linkAttributes } from '../../../../src/language/model/builtins/link-attributes.ts';
import { methods } from '../../../../src/language/model/builtins/methods.ts';
import { deploymentNames } from '../../../../src/language/model/builtins/names.ts';
import { questions } from '../../../../src/language/model/builtins/questions.ts';
import { takesShare, type ValueWord } from '../../../../src/language/model/builtins/value-word.ts';
import type { WordEntry } from '../../../../src/language/model/builtins/word.ts';
import { systemOf } from '../../../support/compile-text.ts';
import { library } from '../../../support/library.ts';
import { runScenario } from '../../../support/run-scenarios.ts';

const workspace = new Workspace({ readText: () => undefined, library });

function errorsIn(text: string) {
  workspace.setText('file:///a.dsys', text);
  return workspace.check('file:///a.dsys').findings.filter(({ severity }) => severity === 'error');
}

const protocol = (line = '') => `specification Register { operation Submit(value: Int) { reply } }
protocol Store(Trust: Quorum = majority(members), tolerated: Real = 1%) {
  quorum Majority = majority(members)
  var leads = false
  var votes: Set<Node> = {}
  event Committed(value: Int)
  message Copy(value: Int)
  message Note() with (payload: 1KB)
  operation Submit(value: Int)
  operation Txn(text: String)
  on op: Submit { emit Committed(op.value)  broadcast Copy(op.value)  send Note() to members.last  reply }
  show leader: leads
  invariant Agreement { true }
  ${line}
}`;

const system = (line: string, run = 'Store') => `system S {
  zone a
  node r[3] in a
  run ${run} on r
  service Checkout { needs r }
  workload w on r[0] { call Submit(value: unique) to r[0] with (rate: 10/s, limit: 5) }
  ${line}
}`;

const inSystem = (line: string) => `${protocol()}\n${system(line)}`;
const inScenario = (line: string) => inSystem(line.startsWith('requires') ? line : `scenario T (duration: 2s) { ${line} }`);
const inProtocol = (line: string) => `${protocol(line)}\n${system('')}`;
const inHandler = (condition: string) => inProtocol(`on start { let x = ${condition.replace(/^latency: /, '')} }`);
const inCall = (value: string) => inScenario(`call ${value.startsWith('payload') ? 'Txn' : 'Submit'}(${value}) from r[0] to r[0]`);

type Case = readonly [name: string, example: string, file: (example: string) => string];

const casesOf = (words: Readonly<Record<string, WordEntry>>, file: Case[2]) =>
  Object.entries(words).map(([name, { example }]): Case => [name, example, file]);

const cases: Case[] = [
  ...casesOf(expectationEntries, inScenario),
  ...casesOf(questions, inProtocol),
  ...casesOf(deploymentNames, inProtocol),
  ...casesOf(functions, inHandler),
  ...Object.values<Readonly<Record<string, WordEntry>>>(methods).flatMap((words) => casesOf(words, inHandler)),
  ...casesOf(generators, inCall),
  ['leader', 'crash(leader(Store))', inScenario],
  ['any', 'crash(any(r))', inScenario],
  ['worst_latency', 'requires worst_latency(r) <= 1s', inScenario],
  ['success', 'requires success(Checkout) >= 99%', inScenario],
  ['latency', 'requires p99(latency(Checkout)) <= 1s', inScenario],
];

/** The example with other arguments for the first use of the built-in. */
function withArguments(name: string, example: string, change: (given: string) => string): string {
  const start = example.search(new RegExp(`(?<!requires )\\b${name}\\b|(?<=requires )${name}(?=[( ])`)) + name.length;
  let end = start;
  for (let depth = 0; example[start] === '(' && (depth > 0 || end === start); end++) {
    depth += Number(example[end] === '(') - Number(example[end] === ')');
  }
  return `${example.slice(0, start)}(${change(example.slice(start + 1, Math.max(start + 1, end - 1)))})${example.slice(end)}`;
}

describe('arguments', () => {
  test.each(cases)('%s refuses those that it has no use for', (name, example, file) => {
    const before = errorsIn(file(example)).length;
    const surplus = (given: string) => [given, 'Nonsense', 'Nonsense', 'Nonsense'].filter(Boolean).join(', ');
    const misnamed = (given: string) => `nonsense: ${given.replace(/^\w+: /, '') || 1}`;
    const extra = (given: string) => [given, 'nonsense: 1'].filter(Boolean).join(', ');
    for (const change of [surplus, misnamed, extra]) {
      const wrong = withArguments(name, example, change);
      expect(errorsIn(file(wrong)).length, wrong).toBeGreaterThan(before);
    }
  });

  test.each(['messages(Nonsense)', 'bytes(Committed)', 'max(time_between(second: Committed, first: Committed))'])('%s', (metric) => {
    expect(errorsIn(inScenario(`expect ${metric} == ${metric}`))).not.toEqual([]);
  });

  test.each([
    'count(event: Committed) > 0',
    'downtime(deployment: Store) < 1s',
    'success(service: Checkout) > 0',
    'max(1, 2) < messages()',
  ])('`%s` is right', (condition) => expect(errorsIn(inScenario(`expect ${condition}`))).toEqual([]));

  test('`messages` and `bytes` count one type', () => {
    const lines = [
      'messages(Copy) == 10',
      'messages(Note) == 5',
      'messages == 15',
      'bytes(Note) >= 5KB',
      'bytes(Copy) + bytes(Note) == bytes',
    ];
    const text = system(`scenario T (duration: 2s) { ${lines.map((line) => `expect ${line}`).join('\n')} }`);
    const built = systemOf(protocol(), { system: text });
    const programs = [compileDeployment(built, 0)];
    const run = { system: built, programs, scenario: built.scenarios[0]!, variant: null, firstSeed: 1, seeds: 1, trace: false };
    const verdicts = runScenario(run).verdicts.filter(({ kind }) => kind === 'expectation');
    expect(verdicts.map(({ passed, notChecked }) => passed && !notChecked)).toEqual(lines.map(() => true));
  });
});

describe('a plain number where a share is meant', () => {
  function expectFix(file: (number: string) => string): void {
    const errors = errorsIn(file('80'));
    expect(errors.map(({ code }) => code)).toEqual(['DS1052']);
    expect(withEdits(file('80'), errors[0]!.fixes![0]!.edits)).toBe(file('80%'));
    for (const right of ['0.8', '1']) expect(errorsIn(file(right)).filter(({ code }) => code === 'DS1052')).toEqual([]);
  }

  const percentage = /[\d.]+%/g;
  const ofExamples = cases.flatMap(([name, example, file]) =>
    [...example.matchAll(percentage)].map(({ 0: old, index }) => {
      const withNumber = (number: string) => file(example.slice(0, index) + number + example.slice(index + old.length));
      return [`${name}: ${old} in ${example}`, withNumber] as const;
    }),
  );
  test.each(ofExamples)('%s', (_, file) => expectFix(file));

  const attributesOf = (words: Readonly<Record<string, ValueWord>>, line: (attribute: string) => string) =>
    Object.entries(words).flatMap(([name, word]) => (takesShare(word) ? [line(`${name}: NUMBER`)] : []));
  const actions = Object.values(faultActionWords).flatMap(({ example }) => (example.includes('%') ? example : []));
  test.each([
    ...attributesOf(groupAttributes(false), (attribute) => `node x (${attribute})`),
    ...attributesOf(zoneAttributes, (attribute) => `zone z (${attribute})`),
    ...attributesOf(domainAttributes, (attribute) => `domain d = r with (${attribute})`),
    ...attributesOf(linkAttributes, (attribute) => `link ring(r) with (${attribute})`),
    ...actions.map(
      (action) =>
        `scenario T (duration: 9s) { ${action
          .replace(/\b(replica|peer|client)\b/g, 'r')
          .replace(percentage, 'NUMBER')
          .replace(/, message: \w+/, '')} }`,
    ),
    'link ring(r) with (loss: bursty(NUMBER, length: 2))',
    'faults F { loss NUMBER }',
    'requires link_utilization <= NUMBER',
    'requires NUMBER >= connected_share',
    'const limit = NUMBER  requires utilization(Checkout) <= limit',
    'scenario T (duration: 9s) { expect success(Submit) in 0.5..NUMBER }',
    'scenario T (duration: 9s) { expect 1 - success(Submit) <= NUMBER }',
    'const limit = 0.5  scenario T (duration: 9s) { vary limit in [0.5, NUMBER]  expect reach(Committed) >= limit }',
  ])('%s', (line) => expectFix((number) => inSystem(line.replace('NUMBER', number))));

  test("a file's constant", () => {
    expectFix((number) => `const limit = ${number}\n${inScenario('expect reach(Committed) >= limit')}`);
  });

  test("a protocol's parameter", () => {
    expectFix((number) => `${protocol('requires liveness message_loss <= tolerated')}\n${system('', `Store(tolerated: ${number})`)}`);
  });

  test.each(['100 * success(Submit) >= 80', 'success(Submit) >= 80 / 100', 'success(Submit) >= 1 - 1 / 5', 'link_utilization <= 150%'])(
    '`%s` is right',
    (condition) => expect(errorsIn(inScenario(`expect ${condition}`))).toEqual([]),
  );
});
