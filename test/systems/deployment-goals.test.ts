// A goal on a deployment means the same as on a service with that one need, on generated systems.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Engine } from '../../src/analysis/engine/index.ts';
import { availabilityGoal } from '../../src/analysis/goals/availability/index.ts';
import { downtimeGoal } from '../../src/analysis/goals/downtime/index.ts';
import { restartGoal } from '../../src/analysis/goals/restart/index.ts';
import { listOwners } from '../../src/analysis/needs/goal-owners.ts';
import { CheckFindings } from '../../src/analysis/scorecard/check-findings.ts';
import { fillSheet } from '../../src/analysis/scorecard/goal-kind.ts';
import { combineScores, Scorecard } from '../../src/analysis/scorecard/scorecard.ts';
import { expand } from '../../src/language/model/expand/expand.ts';
import { fileWith } from '../support/replays.ts';
import { casesOf, isSoak } from '../support/tries.ts';
import { textOf } from './print.ts';
import { drafts } from './systems.ts';

const deployed = drafts.filter(({ deployments, models }) => deployments.length > 0 && models.length > 0);

/** `$` is the subject. */
const goals = fc.constantFrom(
  ...[2, 8, 45, 2000].map((limit) => `requires downtime($) <= ${limit}s`),
  ...[99, 99.99].map((limit) => `requires availability($) >= ${limit}%`),
);

function judge(text: string, lines: string, name: string) {
  const code = fileWith(text.replace(/\}\s*$/, () => `  ${lines}\n}`)).systems[0]!;
  const system = expand(code).system!;
  const card = new Scorecard(new Engine(system, { effort: 5 }), code.acceptances);
  const owner = listOwners(system).find((each) => each.name === name)!;
  const kinds = [restartGoal, availabilityGoal, downtimeGoal];
  const verdict = combineScores([...card.get(availabilityGoal, owner), ...card.get(downtimeGoal, owner)])!.kind;
  return { verdict, explain: () => fillSheet(new CheckFindings(card), kinds, owner).remarks };
}

/** A deployment's own requirements can add a doubt, or prove a miss that stays open for the service. */
const allowedAfter = { holds: ['holds', 'open'], open: ['open', 'breaks'], breaks: ['breaks'] };

test('a deployment meets a goal only if a service with that one need does, and misses it if that does', async () => {
  await fc.assert(
    fc.property(deployed, goals, fc.nat(), (design, goal, at) => {
      const { name } = design.deployments[at % design.deployments.length]!;
      const own = judge(textOf(design), goal.replace('$', name), name);
      const twin = judge(textOf(design), `service Twin { needs ${name} }  ${goal.replace('$', 'Twin')}`, 'Twin');
      expect(allowedAfter[twin.verdict]).toContain(own.verdict);
      const { findings, gaps, openZones } = own.explain();
      if (own.verdict === 'breaks') expect(findings).toContainEqual(expect.objectContaining({ severity: 'error', deployment: name }));
      if (own.verdict === 'open') expect(gaps.length + openZones.length).toBeGreaterThan(0);
    }),
    casesOf(isSoak ? 2000 : 200),
  );
});
