// Three implementations must agree on every recovery: the checks, a brute force, and the runs.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Engine } from '../../../../src/analysis/engine/engine.ts';
import { casesOf } from '../../../support/tries.ts';
import { prepared } from '../../services/runs.ts';
import { analyze, check } from '../commands.ts';
import { bruteForce, designs, failureSets, horizon, textOf } from './generated.ts';

test('the worst downtime and loss are those of a brute force', async () => {
  await fc.assert(
    fc.property(designs, (design) => {
      const all = failureSets(design).map((failed) => bruteForce(design, failed));
      const { system, errors } = check(textOf(design));
      const assessment = new Engine(system).assess(2, system.faultModels[0]!);
      const { slowest, lossiest } = assessment.recovery!;
      const meets = all.every((each) => each.meets);
      expect(errors.length === 0).toBe(meets);
      expect(assessment.stop !== null).toBe(
        failureSets(design).some((failed) => !bruteForce({ ...design, rto: null, rpo: Infinity }, failed).meets),
      );
      // Without an `rto`, a short stop is worse than a long failover.
      if (meets || design.rto !== null) expect(slowest.time / 1e9).toBe(Math.max(...all.map(({ time }) => time)));
      expect(Number(lossiest.losses[0]?.amount ?? 0) / 1e9).toBe(Math.max(...all.map(({ loss }) => loss)));
      expect(['stops', 'unsafe'].includes(analyze(textOf(design)).cell('Checkout', 'model:Disaster')!.status)).toBe(!meets);
    }),
    casesOf(600),
  );
});

test('a run is down for as long as the brute force says', async () => {
  await fc.assert(
    fc.property(designs, fc.nat(), (design, pick) => {
      const sets = failureSets(design).slice(1);
      const failed = sets[pick % sets.length]!;
      const lasts = design.mttr === null ? '' : `, for: ${design.mttr}s`;
      const actions = failed.map((each) =>
        each === 'corrupt' ? 'corrupt(db)' : `${each.includes('[') ? 'crash' : 'outage'}(${each}${lasts})`,
      );
      const scenario = `scenario Drill under Disaster (duration: ${10 + horizon}s, seeds: 1) {
        ${actions.map((action) => `at 10s ${action}`).join('\n')}
        expect downtime(Checkout) <= 0s
      }`;
      const [[run] = []] = prepared(textOf(design, scenario)).runs();
      expect(run!.expectations[0]!.measured! / 1e9).toBe(Math.min(horizon, bruteForce(design, failed).time));
    }),
    casesOf(600),
  );
});
