// Laws about changes of a validator set.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { exposuresAfter } from '../../src/analysis/checks/changes/review.ts';
import { checked, planned } from '../analysis/checks/changes/support.ts';
import { casesOf, generatorSeed } from '../support/tries.ts';
import { changes } from './changes.ts';

const settings = { ...casesOf(600), seed: generatorSeed };

/** The fault models under which `check` finds an error. */
function failingModels(text: string): string[] {
  const errors = checked(text).report.findings.filter(({ severity }) => severity === 'error');
  return [...new Set(errors.map(({ faultModel, message }) => faultModel ?? message))].sort();
}

test("a plan's verdict after each step is that of `check` on the same members, written out", async () => {
  const seen = { safe: 0, exposed: 0 };
  await fc.assert(
    fc.property(changes, ({ text, states }) => {
      const after = planned(text).steps.map((step) => {
        const models = exposuresAfter(step).flatMap(({ model, kind }) => (model && kind !== 'risk' ? model.name : []));
        return [...new Set(models)].sort();
      });
      expect(after).toEqual(states.slice(1).map(failingModels));
      for (const models of after) seen[models.length > 0 ? 'exposed' : 'safe']++;
    }),
    settings,
  );
  expect(Math.min(seen.safe, seen.exposed)).toBeGreaterThan(20);
});

test('the stake that a plan names is safe, and the next one is not', async () => {
  let advised = 0;
  await fc.assert(
    fc.property(changes, ({ text, withStake }) => {
      const fixes = withStake ? checked(text).findings.filter(({ fixes }) => fixes?.[0]?.title.startsWith('Change the stake')) : [];
      const [, side, stake] = /(largest|smallest) stake of \S+ that would be safe is (\d+)/.exec(fixes[0]?.help ?? '') ?? [];
      if (!withStake || stake === undefined) return;
      advised++;
      expect(checked(withStake(Number(stake))).verdict.isSafe).toBe(true);
      expect(checked(withStake(Number(stake) + (side === 'largest' ? 1 : -1))).verdict.isSafe).toBe(false);
    }),
    { ...settings, ...casesOf(1500) },
  );
  expect(advised).toBeGreaterThan(3);
});
