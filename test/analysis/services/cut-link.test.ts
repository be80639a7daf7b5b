import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { defaultLimits } from '../../../src/pipeline/api.ts';
import { checkedFile } from '../../support/library.ts';
import { replaysOf } from '../../support/replays.ts';
import { runScenarios } from '../../support/run-scenarios.ts';
import { prepared } from './runs.ts';

const recipe = /^scenario Cut [^}]*\}/m.exec(readFileSync(new URL('../../../docs/guides/services.md', import.meta.url), 'utf8'))?.[0];
const fileOf = (lines: string) => `import Etcd from "dsys/products"\nsystem S { node etcd[3]  ${lines} }`;

test.each([true, false])(
  "the manual's scenario for a cut link passes only with pre-vote: %s",
  (preVote) => {
    const runs = prepared(fileOf(`run Etcd(pre_vote: ${preVote}) on etcd  service Store { needs Etcd }  ${recipe}`))
      .runs()
      .flat();
    expect(runs.flatMap(({ violations }) => violations)).toEqual([]);
    expect(runs.every(({ expectations }) => expectations[0]!.measured! <= 500e6)).toBe(preVote);
  },
  120_000,
);

test.each([
  ['at 1s cut(n[0], n[1])', /`n\[0\]` still has `waits = true`\. The link `n\[0\] – n\[1\]` is still cut.*end the fault with `for:`/],
  ['at 1s partition(n[0], n[1..2])', /`n\[0\]` is still cut off from `n\[1\]` and `n\[2\]`/],
  ['at 1s cut(n[1], n[2])', /shows no cause/],
  ['at 1s cut(n[0], n[1], for: 1s)', /shows no cause/],
  ['at 1s cut(n[0], n[1])  at 2s heal()', /shows no cause/],
])('a missed deadline names a cut only if it still affects the member: %s', (faults, expected) => {
  const text = `protocol P { var waits = true  eventually Served within 2s { forall m in members: m.waits leads_to not m.waits } }
    system S { node n[3]  run P on n  scenario Cut (duration: 9s, seeds: 1) { ${faults} } }`;
  const { code } = checkedFile('cut.dsys', text).systems[0]!;
  const { results } = runScenarios({
    code,
    scenarios: [],
    seed: null,
    runs: null,
    trace: true,
    summary: true,
    constants: {},
    limits: defaultLimits,
  });
  expect(`${results[0]?.summary?.sentence} ${results[0]?.summary?.detail}`).toMatch(expected);
});

test("a product's liveness failure opens with the guarantee that it missed", () => {
  const text = fileOf(`node client  run Etcd on etcd  scenario Cut (duration: 15s, seeds: 1) {
    at 0s cut(etcd[0], etcd[1..2])  at 1s call Get(key: "k") from client to etcd[0] }`);
  const { code } = checkedFile('cut.dsys', text).systems[0]!;
  const request = { code, scenarios: [], seed: null, runs: null, trace: true, summary: true, constants: {}, limits: defaultLimits };
  const { summary, findings } = runScenarios(request).results[0]!;
  expect(summary?.explanation).toMatchObject({
    subject: { name: 'Etcd' },
    outcome: { guarantee: 'every member answers reads' },
    facts: [{ kind: 'still-cut', link: 'etcd[0] – {etcd[1], etcd[2]}' }],
    asides: [
      { property: 'ReadAnswered', how: 'deadline', at: expect.closeTo(11e9, -9) },
      { names: ['etcd[0]'], values: [['asking', '1']], since: expect.closeTo(1.001e9, -6) },
      { kind: 'lost-message' },
      { remark: 'lasting-cut' },
    ],
  });
  expect(findings[0]?.message).toMatch(/^`Etcd` fails to ensure that every member answers reads\. `ReadAnswered` hadn't happened by /);
});

test.each([
  ['', false],
  ['node other', 'undecided'],
])('a cut within a group only stops a service for sure if no third node is there: %s', (other, holds) => {
  const text = `system S { node spare[2]  ${other}  faults Cut { cut 1 of spare }  service Search { needs atleast(2, spare) } }`;
  expect(checkedFile('cut.dsys', text).systems[0]!.services[0]!.holds).toBe(holds);
});

test('nodes that a lost relay strands hold up no service that is none of their business', () => {
  const { findings, run } = replaysOf(`system S { zone eu, us  node hub in us  node other[2] in eu  link hub -- other  external Pay
    backup copy of hub in eu (every: 1s, restore: 6s)  faults Bad { outage 1 of [us] }
    service Ledger { needs failover(hub, Pay, after: 9s)  survives Bad with (rto: 3s, rpo: 6s) } }`);
  expect(run(findings.find(({ code }) => code === 'DS3906')!.replay).measured).toBe(6e9);
});
