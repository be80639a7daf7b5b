import type { GoalKind } from '../../../../src/analysis/scorecard/goal-kind.ts';
import type { Figure, Scorecard } from '../../../../src/analysis/scorecard/scorecard.ts';
import { componentAt, neededBy } from '../../../../src/analysis/services/graph.ts';
import type { Replay } from '../../../../src/findings/replay.ts';
import { verdictOn } from '../../../../src/findings/verdict.ts';
import type { Service } from '../../../../src/language/model/service.ts';

export const budgetSyntax = {
  signature: 'budget(service: Service): Real',
  summary: 'A toy.',
  example: 'requires budget <= 3',
  unit: 'number',
  subjects: ['service'],
  limit: 'upper',
} as const;

/** With `requires budget <= N`, a service may need at most N members of deployments, less the `const discount`. Otherwise one is switched off. */
export const budgetGoal: GoalKind<Service> = {
  noun: 'budget',
  measure,
  listLimits: (card, service) => measure(card, service).map((figure) => ({ ...figure, value: figure.limit! })),
  score: (card, service) =>
    measure(card, service).map((each) => ({ ...each, verdict: verdictOn(each, each.value > each.limit! ? [each] : [], []) })),

  explain({ card, remarks }, service, [score]) {
    const { name, nameSpan: span } = service;
    if (score?.verdict.kind === 'holds') remarks.claims.push('keeps its budget');
    if (score?.verdict.kind === 'breaks')
      remarks.findings.push({
        code: 'DS3907',
        severity: 'error',
        span,
        service: name,
        message: `${name} is over budget.`,
        replay: switchOff(card, service, null),
      });
  },

  findMissedCell: (card, service) => (isMissed(card, service) ? { code: 'DS3907', text: 'over budget', witness: null } : null),
  listWorstCases: (card, service, { name }) =>
    isMissed(card, service) ? [{ topic: 'budget', size: 0, replay: switchOff(card, service, name) }] : [],
  listDecisions: ({ constants }) =>
    constants
      .filter(({ name }) => name === 'discount')
      .map(
        ({ value: { span } }) =>
          () =>
            [1, 2, 3].map((cost) => ({ title: `Ask for a discount of ${cost}`, cost, edits: [{ span, text: `${cost}` }] })),
      ),
};

function isMissed(card: Scorecard, service: Service): boolean {
  return card.get(budgetGoal, service)[0]?.verdict.kind === 'breaks';
}

function switchOff({ system }: Scorecard, { name }: Service, faultModel: string | null): Replay {
  const nodes = system.nodes.slice(-1).map((node) => node.name);
  return {
    faultModel,
    faults: [{ kind: 'crash', nodes, loses: null, at: 0, lasts: null }],
    measure: {
      kind: 'downtime',
      subject: { kind: 'service', name },
      predicted: null,
      goal: 7e9,
      isHarm: true,
      hasTakeovers: false,
    },
  };
}

function measure({ system, engine: { graph } }: Scorecard, { index, goals }: Service): Figure[] {
  const limit = goals.find(({ measure }) => (measure as string) === 'budget')?.limit;
  const discount = Number(system.constants.find(({ name }) => name === 'discount')?.value ?? 0);
  const members = neededBy(graph, index)
    .map((each) => componentAt(graph, each))
    .filter(({ kind }) => kind === 'deployment')
    .flatMap((each) => each.members);
  return typeof limit === 'number' ? [{ faults: null, part: 'budget', value: members.length - discount, limit }] : [];
}
