/* Lies reach the services of generated systems exactly where the reference says. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { casesOf, scaleToSample } from '../support/tries.ts';
import { type Budget, type Design, nodesOf, withLines } from './design.ts';
import { subsets } from './reference/disasters.ts';
import { listMisled } from './reference/lies.ts';
import { draftsWithout, isValid } from './systems.ts';
import { answersOf } from './verdicts.ts';

const listUnsafe = (design: Design) =>
  answersOf(design).errors.flatMap(({ service, outcome }) => (service && outcome === 'unsafe' ? service : []));

test('a service is unsafe if and only if it believes the liars, and never if it verifies', async () => {
  const counts = { misled: 0, honest: 0 };
  const drafts = draftsWithout('own', 'standbys', 'accepts', 'products');
  await fc.assert(
    fc.property(drafts, fc.nat(), fc.constantFrom(1, 1, 2), (drawn, pick, count) => {
      const group = drawn.groups[pick % drawn.groups.length]!;
      fc.pre(count <= group.size);
      const lie: Budget = {
        kind: 'byzantine',
        count,
        isOfPlaces: false,
        targets: [group.name],
        recovers: null,
        loses: null,
        length: null,
        extras: [],
      };
      const services = drawn.services.map((each) => ({ ...each, survives: [] }));
      const design = { ...drawn, services, models: [{ name: 'Lie', budgets: [lie] }] };
      fc.pre(isValid(design));
      const misled = new Set(subsets(nodesOf(group), count).flatMap((liars) => listMisled(design, liars)));
      counts.misled += misled.size;
      counts.honest += services.length - misled.size;
      expect(new Set(listUnsafe(design))).toEqual(misled);
      const isService = (owner: string) => services.some(({ name }) => name === owner);
      const checking = withLines(design, (lines, owner) =>
        lines.map((line) => (line.edge === 'needs' && isService(owner) ? { ...line, edge: 'verifies' } : line)),
      );
      expect(listUnsafe(checking)).toEqual([]);
    }),
    casesOf(scaleToSample(1000)),
  );
  expect(Math.min(counts.misled, counts.honest)).toBeGreaterThan(scaleToSample(20));
});
