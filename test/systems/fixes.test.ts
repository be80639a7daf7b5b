// Applies each offered fix to the text, and compares what the two reports say. It doesn't use the comparison that accepted the fix.
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { withEdits } from '../../src/base/edits.ts';
import type { CheckedSystem } from '../../src/pipeline/api.ts';
import { check } from '../analysis/engine/commands.ts';
import { casesOf, scaleToSample } from '../support/tries.ts';
import { textOf } from './print.ts';
import { systems } from './systems.ts';

/** Every answer, and the size of every miss. Larger is worse. */
function listScores({ services, cards }: CheckedSystem) {
  const scores = new Map<string, number>();
  const add = (key: string, answer: unknown) => scores.set(key, [true, 'undecided', false].indexOf((answer ?? true) as boolean));
  for (const { deployment, faultModel, requirements } of cards)
    for (const [at, { holds }] of requirements.entries()) add(`deployment ${deployment} ${faultModel} ${at}`, holds);
  for (const { name, holds, faultModels, availability, downtime, servesCutOff, meetsLoadGoals, recovery = [] } of services) {
    for (const [at, answer] of [recovery.length > 0 || holds, availability?.holds, downtime?.holds, servesCutOff, meetsLoadGoals].entries())
      add(`${name} ${at}`, answer);
    // The two figures stand for a `survives` line, which is also open if they are 0 only because no switch has a time.
    for (const model of recovery.length > 0 ? [] : faultModels) add(`${name} ${model.name}`, model.survives);
    for (const row of recovery) {
      add(`${name} ${row.faultModel} rto`, row.downtime.meetsGoal);
      add(`${name} ${row.faultModel} rpo`, row.loss.meetsGoal);
      const { meetsGoal, value } = row.downtime;
      if (meetsGoal === false && row.goal?.rto && value !== 'unknown')
        scores.set(`${name} ${row.faultModel} time`, value === 'unbounded' ? Infinity : value);
    }
  }
  return scores;
}

test('no offered fix worsens any score', () => {
  let tried = 0;
  fc.assert(
    fc.property(systems, (design) => {
      const text = textOf(design);
      const { checked, errors } = check(text, true);
      const before = listScores(checked);
      for (const fixed of new Set(errors.flatMap(({ fixes = [] }) => fixes.map(({ edits }) => withEdits(text, edits))))) {
        const worse = [...listScores(check(fixed).checked)].filter(([key, score]) => score > 1.05 * (before.get(key) ?? Infinity));
        expect(worse, fixed).toEqual([]);
        tried++;
      }
    }),
    casesOf(scaleToSample(1500), scaleToSample(225)),
  );
  expect(tried).toBeGreaterThan(scaleToSample(20));
}, 600_000);
