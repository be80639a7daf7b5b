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
  const { sentence, detail, isWarning } = summaryOf('wrong-service');
  expect([sentence, isWarning]).toEqual(['`Checkout` is down for 3min after zone `east` fails.', undefined]);
  expect(detail).toMatch(/That meets your goal of at most 6min\..* `Basket` goes down too/);
  const demanding = summaryOf('wrong-service', (text) => text.replace('survives OneCart', 'survives RegionLoss'));
  expect([demanding.sentence, demanding.isWarning]).toEqual([expect.stringMatching(/^`Basket` is down/), true]);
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
