import { formatShare } from '../../../base/units.ts';
import type { Fact } from '../../../findings/explanation/explanation.ts';
import type { Deployment, FaultModel } from '../../../language/model/system.ts';
import type { BrokenRequirement } from '../../fixes/directions.ts';
import type { FixDirection, FixTrials } from '../../fixes/fixes.ts';
import { relayDirections } from '../../fixes/relay-fixes.ts';
import type { GoalKind } from '../../scorecard/goal-kind.ts';
import type { Figure, Scorecard } from '../../scorecard/scorecard.ts';
import { callerGoal } from '../callers/index.ts';
import { explainRequirements } from '../requirements/explain.ts';
import { type RequirementScore, scoreRequirements } from '../requirements/scores.ts';
import { addedLinkDirections, type NetworkViolation } from './added-links.ts';
import { denserShapeDirections } from './denser-shapes.ts';
import { reportLoadMisses } from './load-findings.ts';
import { listMetCases, nameNetwork } from './words.ts';

/** The `requires` lines of a system, each of which is a deployment without handlers. */
export const networkGoal: GoalKind<Deployment, RequirementScore> = {
  noun: 'goal for the network',
  isCheckedInPhases: true,

  score(card, deployment) {
    return deployment.goal ? scoreRequirements(card, deployment) : [];
  },

  measure: measureLinkLoads,

  describeChanges(comparison) {
    return comparison.compareFigures(measureLinkLoads).map(({ old, now, trend }) => {
      const under = now.faults ? ` under \`${now.faults.name}\`` : '';
      const predicate = `now load(s) the busiest link to ${formatShare(now.value)} instead of ${formatShare(old.value)}${under}`;
      return { effect: trend, kind: 'survival', predicate };
    });
  },

  explain(sheet, deployment, scores) {
    if (scores[0] === undefined) return;
    const met = listMetCases(scores);
    const names = scores.flatMap(({ faults, outcome }) => (faults && outcome.holds === true ? faults.name : []));
    const asides: Fact[] = names.length > 0 ? [{ kind: 'other-models', names, isMet: true }] : [];
    reportLoadMisses(sheet, scores);
    const others = scores.filter(({ outcome }) => outcome.holds !== false || !outcome.load);
    explainRequirements(sheet, deployment, others, {
      asides,
      listDirections: (trials, broken, violation) => [
        ...listLinkDirections(trials, broken, violation),
        ...relayDirections(trials.code, trials.system, deployment, broken.model),
      ],
      notes: met.map((where) => `It holds ${where}.`),
    });
    const { condition, text } = scores[0].requirement;
    const claim = condition.kind === 'given' ? 'stays connected' : `meets \`${text}\``;
    const claimed = deployment.goal?.load === 'implied' ? listMetCases(scores.filter(({ faults }) => isCarried(sheet.card, faults))) : met;
    sheet.remarks.claims.push(...claimed.map((where) => `${nameNetwork(deployment)} ${claim} ${where}`));
  },
};

/** The load of links says little about `traffic` that dead routes lose. */
function isCarried(card: Scorecard, model: FaultModel | null): boolean {
  return card
    .get(callerGoal, card.system)
    .every(({ caller, faults, verdict }) => caller.callee !== null || faults !== model || verdict.kind === 'holds');
}

/** No constant is changed, since it may be the goal itself. */
export function listLinkDirections(trials: FixTrials, _: BrokenRequirement, violation?: NetworkViolation): FixDirection[] {
  return violation ? [...denserShapeDirections(trials.code, trials.system), ...addedLinkDirections(trials, violation)] : [];
}

function measureLinkLoads(card: Scorecard, deployment: Deployment): Figure[] {
  return card.get(networkGoal, deployment).flatMap(({ faults, outcome }) => {
    const load = 'load' in outcome ? outcome.load : undefined;
    return load?.busiest ? { faults, part: 'link_utilization', value: load.busiest.utilization, limit: load.limit, noise: 0.01 } : [];
  });
}
