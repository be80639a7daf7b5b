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
  const { sentence, detail, links } = summaryOf('late-cause');
  expect(sentence).toMatch(/^db took no writes for \d+s after etcd\[0\] and etcd\[1\] crashed, and lost none\.$/);
  expect(detail).toMatch(/^db had no quorum among etcd from 40s to 100s\./);
  expect(links.map(({ text }) => text)).toEqual(['at most 10s']);
});

test('a crash is only named if the service relies on that node', () => {
  expect(summaryOf('bystander').sentence).toBe(
    'Api was down for at least 20s after etcd[0] crashed and etcd[1] crashed: config had no quorum.',
  );
  expect(summaryOf('bystander', (text) => text.replace('needs config', 'needs config, reports')).sentence).toContain('3 faults');
});

test('a drill is about the service with a goal under its fault model', () => {
  const { sentence, detail, isWarning } = summaryOf('wrong-service');
  expect([sentence, isWarning]).toEqual(['Checkout was down for 3min after zone east failed.', undefined]);
  expect(detail).toMatch(/^That meets your goal of at most 6min\..* Basket went down too/);
  const demanding = summaryOf('wrong-service', (text) => text.replace('survives OneCart', 'survives RegionLoss'));
  expect([demanding.sentence, demanding.isWarning]).toEqual([expect.stringMatching(/^Basket was down/), true]);
});

test('a chain that has halted is not said to make progress', () => {
  const { summary, verdicts } = resultOf('halted');
  expect(summary?.detail).toMatch(/^Tendermint had no quorum from 10s /);
  expect(verdicts.at(-1)).toMatchObject({ text: 'eventually Termination', notChecked: expect.stringContaining('halted the deployment') });
  for (const fault of ['validator[0..1], for: 10s)', 'validator[0])']) {
    const healthy = resultOf('halted', (text) => text.replace('validator[0..1])', fault));
    expect(healthy.verdicts.map(({ notChecked }) => notChecked)).toEqual([undefined, undefined, undefined]);
  }
});
