import type { GoalKind } from '../../../../src/analysis/scorecard/goal-kind.ts';
import type { Figure, Scorecard } from '../../../../src/analysis/scorecard/scorecard.ts';
import { componentAt, neededBy } from '../../../../src/analysis/services/graph.ts';
import { verdictOn } from '../../../../src/base/verdict.ts';
import type { Service } from '../../../../src/language/model/service.ts';

/** With `const budget = N`, a service may need at most N members of deployments. */
export const budgetGoal: GoalKind<Service> = {
  noun: 'budget',
  measure,
  listLimits: (card, service) => measure(card, service).map((figure) => ({ ...figure, value: figure.limit! })),
  score: (card, service) =>
    measure(card, service).map((each) => ({ ...each, verdict: verdictOn(each, each.value > each.limit! ? [each] : [], []) })),

  explain({ remarks }, { name, nameSpan: span }, [score]) {
    if (score?.verdict.kind === 'holds') remarks.claims.push('keeps its budget');
    if (score?.verdict.kind === 'breaks')
      remarks.findings.push({ code: 'DS3907', severity: 'error', span, service: name, message: `${name} is over budget.` });
  },
};

function measure({ system, engine: { graph } }: Scorecard, { index }: Service): Figure[] {
  const limit = system.constants.find(({ name }) => name === 'budget')?.value;
  const members = neededBy(graph, index)
    .map((each) => componentAt(graph, each))
    .filter(({ kind }) => kind === 'deployment')
    .flatMap((each) => each.members);
  return typeof limit === 'number' ? [{ faults: null, part: '', value: members.length, limit }] : [];
}
