import { expect, test } from 'vitest';
import { emptyLibrary } from '../../../src/language/frontend/library.ts';
import { Workspace } from '../../../src/language/frontend/workspace.ts';
import { expand } from '../../../src/language/model/expand/expand.ts';
import { isMet } from '../../../src/language/model/quorum-values.ts';
import { compile, holds } from '../../../src/theory/quorums/formula.ts';
import { check } from '../../analysis/engine/commands.ts';
import { compileText, RecordingHost, shown } from '../../support/compile-text.ts';
import { checkedFile } from '../../support/library.ts';
import { twoValues } from '../../support/two-evaluators.ts';

function problemsOf(text: string): string[] {
  const uri = 'file:///shares.dsys';
  const workspace = new Workspace({ readText: () => undefined, library: emptyLibrary });
  workspace.setText(uri, text);
  const { findings, systems } = workspace.check(uri);
  return (findings.length > 0 ? findings : expand(systems[0]!).findings).map(({ message }) => message);
}

interface Case {
  readonly quorum: string;
  readonly nodes?: string;
  readonly file?: string;
  readonly parameters?: string;
  readonly members?: string;
  readonly run?: string;
}

const textOf = ({ quorum, nodes = '[5] (stake: 1000)', file = '', parameters = '', members = '', run = 'P' }: Case): string => `${file}
  protocol P${parameters} {
    ${members}
    quorum Q = ${quorum}
    var named = 0
    var built = 0
    on start {
      named = (0..n).count(k => not Q.met(members.to_list().take(k).to_set()))
      built = (0..n).count(k => not ${quorum}.met(members.to_list().take(k).to_set()))
    }
  }
  system S { node v${nodes}  run ${run} on v }`;

/** How many of the first nodes make a quorum: in constants, in the checks' formula, and in a run, by name and built again. */
function countNeeded(written: Case): number[] {
  const { program, system } = compileText(textOf(written), { system: '' });
  const size = system.nodes.length;
  const quorum = system.deployments[0]!.quorums[0]!.system!;
  const counts = Array.from({ length: size + 1 }, (_, count) => count);
  const instance = program.instantiate(0, new RecordingHost(size));
  instance.start();
  const firstNodes = (count: number): Uint8Array => Uint8Array.from({ length: size }, (_, node) => Number(node < count));
  return [
    counts.findIndex((count) => isMet(quorum, (node) => node < count)),
    counts.findIndex((count) => holds(compile(quorum), firstNodes(count))),
    ...['named', 'built'].map((name) => Number(shown(program, instance, name))),
  ];
}

const byT = 'weighted(members, threshold: t)';

test.each<[number, Case]>([
  [4, { quorum: 'weighted(members, threshold: 80%)' }],
  [5, { quorum: 'weighted(members, threshold: 80.01%)' }],
  [4, { quorum: 'atleast(80%, members)' }],
  [3, { quorum: 'atleast(41%, members)' }],
  [7, { quorum: 'atleast(7%, members)', nodes: '[100]' }],
  [7, { quorum: 'weighted(members, 7%)', nodes: '[100]' }],
  [3, { quorum: 'atleast(10% + 20%, members)', nodes: '[10]' }],
  [5, { quorum: 'atleast(5.0 / 6, members)', nodes: '[6]' }],
  [8, { quorum: 'weighted(members, 80%)', nodes: '[10] (stake: 0.1)' }],
  [10, { quorum: 'weighted(members, 100%)', nodes: '[10] (stake: 0.1)' }],
  [2, { quorum: 'weighted(members, 50%)', nodes: '[2] (stake: [1000000000000000, 1000000000000001])' }],
  [2, { quorum: 'weighted(members, 80%)', nodes: '[3] (stake: [70%, 10%, 20%])' }],
  [4, { quorum: 'weighted(members, 1 - 20%)' }],
  [4, { quorum: 'weighted(members, max(50%, if n > 3 then 80% else 100%))' }],
  [4, { quorum: byT, file: 'const t: Real = 80%' }],
  [4, { quorum: byT, members: 'const t = 80%' }],
  [4, { quorum: byT, parameters: '(t: Real = 80%)' }],
  [4, { quorum: byT, parameters: '(t: Real)', run: 'P(t: 80%)' }],
  [4, { quorum: byT, parameters: '(t: Real = 1500)', file: 'const most = 80%', run: 'P(t: most)' }],
  [4, { quorum: byT, parameters: '(t: Real = 1500)', file: 'product X(s: Real = 80%) { runs P(t: s) }', run: 'X' }],
  [4, { quorum: 'atleast(t, members)', parameters: '(t: Real)', run: 'P(t: 80%)' }],
  [4, { quorum: 'weighted(members, t.or(50%))', parameters: '(t: Real? = none)', run: 'P(t: 80%)' }],
  [4, { quorum: 'make(80%)', members: 'fun make(t: Real): Quorum { let own = t  return weighted(members, own) }' }],
  [4, { quorum: 'weighted(members, most())', members: 'fun most(): Real = 80%' }],
  [4, { quorum: 'weighted(members, rule.t)', members: 'record Rule(t: Real, w: Real)  const rule = Rule(t: 80%, w: 2.5)' }],
  [2, { quorum: byT, parameters: '(t: Real = 80%)', run: 'P(t: 1500)' }],
  [4, { quorum: 'weighted(members, 80% * weight(members))' }],
  [2, { quorum: 'weighted(members, 0.8)', nodes: '[5] (stake: 0.5)' }],
  [8, { quorum: 'weighted(members, 0.8)', nodes: '[10] (stake: 0.1)' }],
])('%i nodes are needed: %j', (count, written) => {
  expect(countNeeded(written)).toEqual([count, count, count, count]);
});

test.each(['atleast(101%, members)', 'weighted(members, 101%)'])('`%s` has no value', (quorum) => {
  const message = 'error: a share must be between 0% and 100%, but this is 101%';
  expect(twoValues('Bool', `${quorum}.met(members)`)).toEqual([message, message]);
});

const unclear = 'this threshold can be a percentage or a weight';
const compared = (what: string): string => `this compares a ${what} with a percentage`;

test.each([
  [unclear, textOf({ quorum: 'weighted(members, if n > 3 then 80% else 2)' })],
  [unclear, textOf({ quorum: byT, parameters: '(t: Real = 2)', nodes: '[2] node w[2] run P(t: 80%) as other on w' })],
  [unclear, 'system S { const t = 2.0  node v[3]  quorum Q = weighted(v, t)  scenario A (duration: 1s) { vary t in [80%] } }'],
  [compared('count'), textOf({ quorum: 'majority(members)', members: 'requires safety byzantine <= 33%' })],
  [compared('count'), textOf({ quorum: 'majority(members)', parameters: '(t: Real = 80%)', members: 'const ok = t < n' })],
  [compared('weight'), textOf({ quorum: 'majority(members)', members: 'fun won(votes: Set<Node>): Bool = weight(votes) >= 67%' })],
  [compared('count'), 'system S { node v[3]  scenario A (duration: 1s) { expect messages < 10% } }'],
  ['this threshold is a weight of less than 1, so one node is enough', textOf({ quorum: 'weighted(members, 0.8)' })],
  ['this threshold is a weight of less than 1, so one node is enough', textOf({ quorum: 'weighted(members, 2.0 / 3)' })],
  ['this threshold is a weight of less than 1, so one node is enough', textOf({ quorum: 'weighted(members, 100% * 2 / 3)' })],
  ['this weight is a percentage, but others are whole numbers', 'system S { node a (stake: 40%)  node b[3] (stake: 1000) }'],
  ['expected Int, but this is Real', 'system S { node v[3]  quorum Q = atleast(0.8, v) }'],
])('%s: %#', (message, text) => {
  expect(new Set(problemsOf(text))).toEqual(new Set([message]));
});

test('weights that are shares can be compared with a percentage', () => {
  const members = 'fun won(votes: Set<Node>): Bool = weight(votes) >= 67%';
  expect(problemsOf(textOf({ quorum: 'majority(members)', nodes: '[4] (stake: 25%)', members }))).toEqual([]);
});

test.each([
  ['atleast(50%, db)', '[4]', 2, true],
  ['atleast(50%, db)', '[4]', 3, false],
  ['weighted(db, 50%)', '[4]', 2, true],
  ['weighted(db, 50%)', '[4] (stake: [7, 1, 1, 1])', 1, false],
])('a standby keeps the share of `%s`: %s, %i down', (need, spare, down, survives) => {
  const { errors } = check(`system S {
    node db[2]  node spare${spare}
    standby spare of db (lag: 0s, failover: 1min)
    faults F { crash 2 of db  crash ${down} of spare }
    service A { needs ${need}  survives F with (rto: 1h, rpo: 1h) }
  }`);
  expect(errors.length === 0).toBe(survives);
});

test.each([
  ['', '90%', 'P'],
  ['', '50%', 'P(t: 90%)'],
  ['const most = 90%', '50%', 'P(t: most)'],
])('a fix keeps a share a percentage: %s %s %s', (constant, usual, run) => {
  const text = `${constant}  protocol P(t: Real = ${usual}) { quorum Q = weighted(members, threshold: t)  requires liveness available(Q) }
    system S { node v[8] (stake: 1000)  faults F { crash 2 of v }  run ${run} on v }`;
  const titles = checkedFile('share.dsys', text).findings.flatMap(({ fixes = [] }) => fixes.map(({ title }) => title));
  expect(titles).toContainEqual(expect.stringContaining(' to 75%'));
});
