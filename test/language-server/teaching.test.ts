import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { withoutStops } from '../../language-server/completion/snippets.ts';
import { listExamples } from '../../src/apps/extension/starters.ts';
import { withEdits } from '../../src/findings/edits.ts';
import { checkedFile } from '../support/library.ts';
import { scenarioProblems } from '../support/scenario-problems.ts';
import { offered, uri, workspace } from './typing.ts';

function listErrors(text: string) {
  workspace.setText(uri, text);
  return workspace.check(uri).findings.filter(({ severity }) => severity === 'error');
}

const system = (lines: string): string => `system S {\n  node v[4]\n  ${lines}\n}`;

it.each([
  [system('run PBFT on v'), 'Pbft'],
  [system('run raft on v'), 'Raft'],
  [system('run etcd on v'), 'Etcd'],
  [system('run Tendermnit on v'), 'Tendermint'],
  [system('run multi_paxos on v'), 'MultiPaxos'],
  [system('run ApacheKafka on v'), 'Kafka'],
  [system('run PostgreSQL on postgres: v, etcd: v'), 'Postgres'],
  [`import Etcd from "dsys/products"\n${system('run Etcd on v  run postgresql on v')}`, 'Etcd, Postgres'],
  [`import Pbft from "dsys/consensus/pbft"\n${system('run PBFT on v')}`, 'Pbft'],
  ['protocol P { uses log: raft }', 'Raft'],
])('one fix corrects a near miss and imports it: %j', (text, imported) => {
  const [error, ...others] = listErrors(text);
  const fixed = withEdits(text, error?.fixes?.[0]?.edits ?? []);
  expect(fixed).toContain(`import ${imported} from`);
  expect([...others, ...listErrors(fixed)].map(({ message }) => message)).toEqual([]);
});

it('suggests nothing for a name that is like no other', () => {
  expect(listErrors(system('run Records on v'))[0]?.fixes).toBeUndefined();
});

it.each([
  ['run Pbft on v', 'call Submit(command: unique)'],
  ['node user\nrun Etcd on v', 'on user'],
  ['run Pbft as a on v\nrun Pbft as b on v', 'call b.Submit('],
  ['node api[2] (capacity: 100/s)\nservice Shop { needs serving(api) }', 'call Shop with'],
])('the snippets of a workload and a scenario run after %j', (lines, call) => {
  const text = `import Pbft from "dsys/consensus/pbft"\nimport Etcd from "dsys/products"\n${system(`timing synchronous(delay: 50ms)\n${lines}\nwork|`)}`;
  const snippets = offered(text).filter(({ label }) => label === 'workload' || label === 'scenario');
  const inserted = snippets.map(({ insertText = '' }) => withoutStops(insertText)).join('\n');
  expect(inserted).toContain(call);
  const called = /call ([\w.]+)/.exec(inserted)?.[1];
  expectToPass(text.replace('work|', inserted.replace('…', `expect success(${called}) > 50%`).replace('30s, seeds: 20', '8s, seeds: 1')));
});

function expectToPass(text: string): void {
  const { findings, systems } = checkedFile('typed.dsys', text);
  expect(findings.filter(({ severity }) => severity === 'error').map(({ message }) => message)).toEqual([]);
  const problems = systems.flatMap(({ code, system }) => system?.scenarios.map((scenario) => scenarioProblems(code, scenario)) ?? []);
  expect(problems.length).toBeGreaterThan(0);
  expect(problems.flat()).toEqual([]);
}

it.each(readdirSync('templates/new'))('the template %s has no findings, and passes its scenarios', (name) => {
  const { findings, text } = checkedFile(`templates/new/${name}`);
  expect(findings.filter(({ isAccepted }) => !isAccepted).map(({ message }) => message)).toEqual([]);
  expectToPass(text);
});

it.each(['topology', 'small world', 'traffic', 'byzantine', 'raft'])('Open Example finds "%s"', (typed) => {
  const read = (name: string): string => readFileSync(`examples/${name}`, 'utf8');
  const files = readdirSync('examples').filter((name) => name.endsWith('.dsys'));
  const examples = Object.fromEntries(files.map((name) => [name.replace('.dsys', ''), read(name)]));
  const items = listExamples({ examples, exampleIndex: read('README.md') });
  expect(items.some(({ description }) => description?.toLowerCase().includes(typed))).toBe(true);
});
