import { Work } from '../../../base/work.ts';
import { gapId } from '../../../findings/gap-names.ts';
import { breaksWith, holdsOn, leaveOpen, type Verdict } from '../../../findings/verdict.ts';
import { payloadBytesOf } from '../../../language/model/payloads.ts';
import type { System } from '../../../language/model/system.ts';
import { spreadsOf } from '../../facts/spreads.ts';
import type { GoalKind } from '../../scorecard/goal-kind.ts';
import type { Score } from '../../scorecard/scorecard.ts';
import type { Sheet } from '../../scorecard/sheet.ts';
import { type Estimate, estimateScenario, estimateSteps } from './estimate.ts';
import { maxMeshBytes } from './figures.ts';
import { spreadReplay } from './replays.ts';
import type { Obstacle } from './starts.ts';
import { describeEstimate, largePayloadText, missedFinding } from './words.ts';

interface SpreadScore extends Score {
  readonly estimate: Estimate;
  readonly work: Work;
}

/** The `expect` lines that a `spreads` line lets the check estimate. */
export const spreadGoal: GoalKind<System, SpreadScore> = {
  noun: '`expect` lines about spreading',

  score({ engine: { options } }, system) {
    const work = new Work(estimateSteps * (options.effort ?? 1), options.shouldStop);
    // With `vary`, each value has a system of its own.
    const estimates = system.scenarios.flatMap((scenario) => (scenario.vary.length > 0 ? [] : estimateScenario(system, scenario, work)));
    return estimates.map((estimate) => ({ faults: null, part: estimate.scenario.name, verdict: judge(estimate), estimate, work }));
  },

  explain(sheet, _, scores) {
    reportLargePayloads(sheet);
    for (const { estimate, verdict, work } of scores) {
      if (verdict.kind === 'breaks') sheet.remarks.findings.push({ ...missedFinding(estimate), replay: spreadReplay(estimate) });
      sheet.remarks.estimates.push(describeEstimate(estimate));
      sheet.remarks.leftOpen ||= work.spent > work.limit;
    }
  },
};

function judge(estimate: Estimate): Verdict<Estimate['figures'], Obstacle> {
  const { verdict, figures } = estimate;
  if (verdict === 'holds') return holdsOn(estimate);
  return verdict === 'fails' ? breaksWith(figures) : leaveOpen(verdict);
}

function reportLargePayloads({ card: { system }, notChecked }: Sheet): void {
  for (const { deployment, bytes, fanout } of spreadsOf(system)) {
    const calls = [...system.scenarios, ...system.workloads].flatMap((each) =>
      each.calls.filter((call) => call.deployment === deployment.index).map(payloadBytesOf),
    );
    const isLarge = (bytes === null ? calls : [bytes]).some((size) => size > maxMeshBytes);
    if (isLarge && fanout < Infinity) notChecked(gapId('flow-control'), largePayloadText(deployment.called), deployment);
  }
}
