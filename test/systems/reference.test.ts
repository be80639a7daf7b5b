import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { casesOf, isSoak, moreCasesThan, scaleToSample } from '../support/tries.ts';
import { compare, compareOtherGoals } from './disagreements.ts';
import { drafts, languageErrorsOf, systems } from './systems.ts';

test('the language accepts every generated system', async () => {
  await fc.assert(
    fc.property(drafts, (design) => {
      expect(languageErrorsOf(design)).toEqual([]);
    }),
    casesOf(isSoak ? 2000 : 300),
  );
});

test('`check` agrees with the reference, which decides most goals', async ({ annotate }) => {
  const counts = new Map<string, number>();
  const agrees = fc.property(systems, (design) => {
    const { disagreements, knowledge } = compare(design);
    for (const each of knowledge) counts.set(each, (counts.get(each) ?? 0) + 1);
    if (disagreements.length > 0) throw new Error(disagreements.join('\n'));
  });
  const shareOf = (kind: string) => (counts.get(kind) ?? 0) / [...counts.values()].reduce((sum, count) => sum + count);
  const cases = casesOf(isSoak ? 20_000 : 6000);
  await fc.assert(agrees, cases);
  if (shareOf('met') + shareOf('missed') <= 0.6) await fc.assert(agrees, moreCasesThan(cases));
  await annotate(`What the reference knows about the goals: ${[...counts].map((entry) => entry.join(' ')).join(', ')}`);
  expect(shareOf('met')).toBeGreaterThan(0.15);
  expect(shareOf('met') + shareOf('missed')).toBeGreaterThan(0.6);
});

test('`check` agrees with the reference on downtime goals, which few generated services have', async () => {
  await fc.assert(
    fc.property(drafts, fc.constantFrom(2, 8, 20, 45, 200), (design, downtime) => {
      const services = design.services.map((service) => ({ ...service, survives: [], availability: null, downtime }));
      expect(compareOtherGoals({ ...design, services })).toEqual([]);
    }),
    casesOf(isSoak ? 5000 : scaleToSample(2000)),
  );
});
