import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { defaultLimits } from '../../../src/pipeline/api.ts';
import { checkedFile } from '../../support/library.ts';
import { runScenarios } from '../../support/run-scenarios.ts';

function resultOf(name: string, edit = (text: string) => text) {
  const text = edit(readFileSync(new URL(`summaries/${name}.dsys`, import.meta.url), 'utf8'));
  const { code } = checkedFile(`${name}.dsys`, text).systems[0]!;
  const request = { code, scenarios: [], seed: null, runs: null, trace: false, summary: true, constants: {}, limits: defaultLimits };
  return runScenarios(request).results[0]!;
}

const summaryOf = (...given: Parameters<typeof resultOf>) => resultOf(...given).summary!;

test('a lost quorum below a deployment is the cause, rather than a timeout or a later crash', () => {
  const { explanation, links } = summaryOf('late-cause');
  expect(explanation).toMatchObject({
    subject: { name: 'db' },
    outcome: { kind: 'stalls', isOfWrites: true },
    trigger: { faults: [{ kind: 'crash', names: ['etcd[0]', 'etcd[1]'], at: 40e9 }] },
  });
  expect(explanation!.facts.at(-1)).toMatchObject({ kind: 'too-few', names: ['etcd'], left: 1, needed: 2 });
  expect(explanation!.asides).toContainEqual({ kind: 'lost-writes', count: 0 });
  expect(links.map(({ text }) => text)).toEqual([expect.stringContaining('etcd'), expect.stringContaining('at most 10s')]);
});

test.each(['needs config', 'needs config, reports'])('only the crashes that cost the majority are named: %s', (needs) => {
  const { outcome, trigger, facts } = summaryOf('bystander', (text) => text.replace('needs config', needs)).explanation!;
  expect(outcome).toMatchObject({ kind: 'down-for', isLeast: true });
  expect(trigger.faults.flatMap(({ names }) => names)).toEqual(['etcd[0]', 'etcd[1]']);
  expect(facts.at(-1)).toMatchObject({ kind: 'too-few', names: ['config'] });
});

test('a drill is about the service with a goal under its fault model', () => {
  const { sentence, detail } = summaryOf('wrong-service');
  expect(sentence).toBe('`Checkout` is down for 3min after zone `east` fails.');
  expect(detail).toMatch(/That meets your goal of at most 6min\..* `Basket` goes down too/);
  const demanding = summaryOf('wrong-service', (text) => text.replace('survives OneCart', 'survives RegionLoss'));
  expect([demanding.sentence, demanding.isInferred]).toEqual([expect.stringMatching(/^`Basket` is down/), true]);
});

test('a chain that has halted is not said to make progress', () => {
  const { summary, verdicts } = resultOf('halted');
  expect(summary?.explanation).toMatchObject({ trigger: { faults: [{ at: 10e9 }] }, facts: [{ kind: 'too-few', names: ['Tendermint'] }] });
  expect(verdicts.at(-1)).toMatchObject({ text: 'eventually Termination', notChecked: expect.stringContaining('halted the deployment') });
  for (const fault of ['validator[0..1], for: 10s)', 'validator[0])']) {
    const healthy = resultOf('halted', (text) => text.replace('validator[0..1])', fault));
    expect(healthy.verdicts.map(({ notChecked }) => notChecked)).toEqual([undefined, undefined, undefined]);
  }
});

function blamedIn(text: string) {
  const { explanation } = resultOf('halted', () => text).summary!;
  return explanation!.trigger.faults.flatMap(({ names }) => names);
}

test.each([
  ['that fail anyway', 'asked mod 3 != 0', []],
  ['that fail since the crash', 'refusing.size == 0', ['p[1]']],
])('the record of calls decides whether a crash is named: calls %s', (_, condition, names) => {
  const text = `protocol Echo { operation Ask()  var asked = 0  on op: Ask { asked += 1  if ${condition} { reply } } }
  system S {
    node user  node p[2]  run Echo on p
    workload asks on user { call Ask() to p[0] with (rate: 20/s, timeout: 100ms) }
    scenario T (duration: 6s, seeds: 1) { at 2s crash(p[1])  expect success(Ask) >= 90% }
  }`;
  expect(blamedIn(text)).toEqual(names);
});

test.each([
  ['reach(Heard) >= 70%', 'p[1]', 9, ['p[1]']],
  ['reach(Heard) >= 70%', 'p[4]', 2, []],
  ['reach(Heard) >= 100%', 'p[4]', 9, ['p[4]']],
  ['max(time_to_reach(Heard, 100%)) <= 5s', 'p[1]', 9, ['p[1]']],
  ['max(time_to_reach(Heard, 100%)) <= 5s', 'p[4]', 2, []],
])('a spread blames a fault only if it does better without: %s, %s crashes, %i hops', (goal, crashed, hops, names) => {
  const text = `protocol Chain {
    message News(hops: Int)
    event Heard
    timer begin
    on start { if self == members.first { set begin after 1s } }
    on timeout begin { send News(0) to self }
    on m: News { emit Heard  if m.hops < min(${hops}, n - 1) { send News(m.hops + 1) to members.sorted_by(p => p)[m.hops + 1] } }
  }
  system S { node p[5]  run Chain on p  scenario T (duration: 8s, seeds: 1) { at 500ms crash(${crashed})  expect ${goal} } }`;
  expect(blamedIn(text)).toEqual(names);
});
