import { describe, expect, it } from 'vitest';
import { compileDeployment } from '../../../../src/compiler/compile.ts';
import { nodeLibrary } from '../../../../src/language/frontend/node-library.ts';
import { Workspace } from '../../../../src/language/frontend/workspace.ts';
import { criteria } from '../../../../src/language/model/builtins/criteria.ts';
import { distributionFunctions, functions, isRunFunction } from '../../../../src/language/model/builtins/functions.ts';
import { generators } from '../../../../src/language/model/builtins/generators.ts';
import { methods, recordMethods } from '../../../../src/language/model/builtins/methods.ts';
import { metrics, reachable, statistics, violated } from '../../../../src/language/model/builtins/metrics.ts';
import { byzantineMembers, defaultNames, deploymentNames, givenNames, memberNames } from '../../../../src/language/model/builtins/names.ts';
import { questions } from '../../../../src/language/model/builtins/questions.ts';
import { signaturePattern } from '../../../../src/language/model/builtins/signature.ts';
import type { WordEntry } from '../../../../src/language/model/builtins/word.ts';
import { expand } from '../../../../src/language/model/expand/expand.ts';
import { checkFile } from '../../../../src/pipeline/check.ts';
import { systemOf } from '../../../support/compile-text.ts';
import { runScenario } from '../../../support/run-scenarios.ts';
import { twoDistributions, twoValues } from '../../../support/two-evaluators.ts';

/* What the declarations of words say is so: their signatures can be read, and their examples are true, in constants and in runs. */

const entries = (words: Readonly<Record<string, WordEntry>>): (readonly [string, WordEntry])[] => Object.entries(words);

describe('functions', () => {
  it.each(entries(functions).filter(([name]) => !(name in distributionFunctions)))('%s', (name, { example }) => {
    const [inConstants, inRuns] = twoValues('Bool', example);
    expect(inRuns).toBe('true');
    if (!isRunFunction(name as keyof typeof functions)) expect(inConstants).toBe('true');
  });

  it('text writes every kind of value as a run does', () => {
    const values = ['1.5', 'true', '"a"', '2ms', '2/s', '64KiB', '1Gbps', 'members', '["a"]', '{1: 2ms}', '1..3', '[1].find(x => x > 3)'];
    for (const value of [...values, 'boxed("a")', 'boxed([2ms])', '[boxed(1)]']) {
      const [inConstants, inRuns] = twoValues('String', `text(${value})`);
      expect(inConstants, value).toBe(inRuns);
    }
  });

  it.each(entries(distributionFunctions))('%s', (_, { example }) => {
    const text = example.replace(/^latency: /, '');
    const [inConstants, inRuns] = twoDistributions(text);
    expect(inConstants).toEqual(inRuns);
    const system = `system S { node r[2]  link r -- r with (${example}) }`;
    expect(findingsOf(system)).toEqual([]);
  });
});

describe('methods', () => {
  const owned = Object.entries<Readonly<Record<string, WordEntry>>>({ ...methods, Record: recordMethods });
  const all = owned.flatMap(([owner, words]) => entries(words).map(([name, entry]) => [`${owner}.${name}`, entry] as const));

  it.each(all)('%s', (name, { example }) => {
    const [inConstants, inRuns] = twoValues('Bool', example);
    expect(inRuns).toBe('true');
    // Only a running node can sign.
    if (!name.startsWith('Signed.')) expect(inConstants).toBe('true');
  });

  it.each(all)('the signature of %s has its name', (name, { signature }) => {
    expect(signaturePattern(signature).form.replace(/\(.*/, '')).toBe(name.replace(/.*\./, ''));
  });
});

describe('questions of requirements', () => {
  it.each(entries(questions))('%s', (_, { example }) => {
    expect(findingsOf(deployed(example))).toEqual([]);
  });
});

const expectations = entries({ violated, reachable, ...criteria, ...metrics, ...statistics });

describe('expectations', () => {
  // `anomalies` needs a program, so test/tools/programs/workloads.test.ts runs its example.
  it.each(expectations.filter(([name]) => name !== 'anomalies'))('%s', (_, { example }) => {
    const system = systemOf(store, { system: tested(example) });
    const programs = system.deployments.map(({ index }) => compileDeployment(system, index));
    const [scenario] = system.scenarios;
    if (!scenario) throw new Error('no scenario');
    const { verdicts } = runScenario({ system, programs, scenario, variant: null, firstSeed: 1, seeds: 2, trace: false });
    expect(verdicts[0]).toMatchObject({ text: example.replace('expect ', ''), passed: true });
  });
});

describe('values of calls', () => {
  it.each(entries(generators))('%s', (name, { example }) => {
    const store = `protocol Store { operation Put(key: ${name === 'payload' ? 'String' : 'Int'})  on op: Put { reply } }`;
    expect(codesOf(`${store}\nsystem S { node a[3]  run Store on a  workload w on a { call Put(${example}) with (rate: 5/s) } }`)).toEqual(
      [],
    );
  });
});

describe('names', () => {
  it.each(entries(memberNames))('%s', (_, { example }) => {
    const line = /^(requires|quorum|invariant) /.test(example) ? example : `on recover { ${example} }`;
    const protocol = `protocol P { var votes: Set<Node> = {}  var deadline = 0s  ${line}  on start { votes = {self}  deadline = now } }`;
    expect(codesOf(protocol)).toEqual([]);
  });
  it.each(entries(deploymentNames))('%s', (_, { example }) => {
    expect(codesOf(`protocol P { ${example} }`)).toEqual([]);
  });
  it.each(entries(defaultNames))('%s', (_, { example }) => {
    expect(codesOf(example)).toEqual([]);
  });
  it('byzantine in an adversary', () => {
    const adversary = `adversary A for P { on start { ${byzantineMembers.example} } }`;
    expect(codesOf(`protocol P { var votes: Set<Node> = {} }\n${adversary}`)).toEqual([]);
  });
});

const called = [...entries(functions), ...entries(questions), ...entries(givenNames), ...expectations];

it.each(called)('the signature of %s has its name', (name, { signature }) => {
  expect(signaturePattern(signature).form.replace(/\(.*/, '')).toBe(name);
});

it('examples that are half typed, or have a wrong argument, give findings and never an exception', () => {
  const texts = [functions, ...Object.values(methods)].flatMap((words) => entries(words).map(([, { example }]) => example));
  const library = { list: () => [], read: () => undefined };
  for (const example of texts) {
    const cuts = Array.from(example, (_, end) => example.slice(0, end));
    const wrong = [/\w+(?=[,)\]}])/, /(\w+|\(\w+, \w+\)) => [^)]*/].flatMap((argument) =>
      ['', 'unknown', 'none', '7'].map((value) => example.replace(argument, value)),
    );
    for (const text of [...cuts, ...wrong]) {
      const workspace = new Workspace({ readText: () => undefined, library });
      workspace.setText('file:///half.dsys', `system S { const members = {1, 2}  const x = ${text} }`);
      for (const system of workspace.check('file:///half.dsys').systems) expect(() => expand(system), text).not.toThrow();
    }
  }
});
/** What is wrong with names and types. */
function codesOf(text: string): string[] {
  const workspace = new Workspace({ readText: () => undefined, library: nodeLibrary(import.meta.url) });
  workspace.setText('file:///words.dsys', text);
  return workspace.check('file:///words.dsys').findings.map(({ code, message }) => `${code}: ${message}`);
}

/** A deployment of which every question can be asked. */
function deployed(requirement: string): string {
  return `protocol P(Trust: Quorum) {
  quorum Majority = majority(members)
  ${requirement}
  operation Submit(value: Int): Int
  on op: Submit { reply op.value }
}
system S {
  node r[5] (cpu: 0.1ms, availability: 99.9%, compromise: 0.1%)
  link r -- r with (latency: 5ms)
  timing synchronous(delay: 50ms)
  faults Crash { crash 1 of r }
  quorum Trust = slices { r: atleast(4, r) }
  run P(Trust) on r
}`;
}

/** One member answers all calls and copies what it stores to the others a little later. */
const store = `specification Register {
  var last = 0
  operation Submit(value: Int) { last = value  reply }
  operation Last(): Int { reply last }
}
protocol Store {
  var last = 0
  var leads = false
  event Committed(value: Int)
  message Copy(value: Int)
  operation Submit(value: Int)
  operation Last(): Int
  on start { leads = self == members.first }
  on op: Submit { last = op.value  emit Committed(op.value)  broadcast Copy(op.value)  reply }
  on op: Last { reply last }
  on m: Copy { last = m.value  emit Committed(m.value) }
  stores Submit.value for m in members with (value: m.last, version: m.last, primary: m.leads)
  invariant Agreement { forall a, b in members: a.last == b.last }
}`;

function tested(expectation: string): string {
  return `system S {
  node r[3]
  node client
  run Store on r
  service Checkout { needs r }
  workload w on client {
    call Submit(value: unique) to r[0] with (rate: 200/s, limit: 250)
    call Last() to r[0] with (rate: 20/s)
  }
  scenario Test (duration: 2s) { ${expectation} }
}`;
}

function findingsOf(text: string): string[] {
  const workspace = new Workspace({ readText: () => undefined, library: nodeLibrary(import.meta.url) });
  workspace.setText('file:///words.dsys', text);
  const { findings } = checkFile(workspace, 'file:///words.dsys');
  return findings
    .filter(({ severity }) => severity === 'error' || severity === 'warning')
    .map(({ code, message }) => `${code}: ${message}`);
}
