// An audit of manifests, and a check of the file that `dsys import` writes for them, must agree.
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { catalogue, entryNamed } from '../../../src/tools/audit/catalogue.ts';
import { casesOf } from '../../support/tries.ts';
import { apart, audited, budget, imported, set, together } from '../../tools/audit/manifests.ts';
import { check } from './commands.ts';

const read = (name: string) => readFileSync(new URL(`reported/${name}.yaml`, import.meta.url), 'utf8');
const names = catalogue.filter((entry) => entryNamed(entry.name) === entry && entry.product !== null).map(({ name }) => name);

function expectSameDrain(text: string) {
  const stops = check(imported([text])).report.systems.some(({ cards }) =>
    cards.some((card) => card.faultModel === 'Drain' && card.outcomes.includes('stops')),
  );
  expect(stops).toBe(
    audited(text).findings.some(({ outcomes, code }) => ['DS6002', 'DS6004'].includes(code) && outcomes?.includes('stops')),
  );
}

test('a drain stops the imported system exactly if it stops the audited one', async () => {
  expectSameDrain(read('search'));
  await fc.assert(
    fc.property(fc.constantFrom(...names), fc.integer({ min: 3, max: 7 }), fc.integer({ min: 1, max: 3 }), (name, replicas, most) => {
      const metadata = `\n  annotations: { dsys-product: ${name} }`;
      expectSameDrain(together(set({ image: 'own', replicas, spec: apart, metadata }), budget(`maxUnavailable: ${most}`)));
    }),
    casesOf(400, 40),
  );
});

test('the names of racks give no claim about zones', () => {
  expect(audited(read('ingesters')).findings.map(({ code }) => code)).toContain('DS6001');
  expect(check(imported([read('ingesters')])).system.faultModels.map(({ name }) => name)).toEqual(['MachineLoss', 'Drain']);
});
