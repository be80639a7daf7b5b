import type { Explanation, Fact, Outcome } from '../../../findings/explanation/explanation.ts';
import { addAsides } from '../../../findings/explanation/explanation.ts';
import type { Finding } from '../../../findings/finding.ts';
import { isLoss } from '../../../findings/outcomes.ts';
import { phraseFacts } from '../../../findings/words/facts.ts';
import { tell } from '../../../findings/words/findings.ts';
import type { Service } from '../../../language/model/service.ts';
import type { FaultModel } from '../../../language/model/system.ts';
import { hasFaults } from '../../../theory/quorums/fault-sets.ts';
import { breachOf, type Conflict, type Course, type Engine, exceeds, type Gap, type Harm } from '../../engine/index.ts';
import { pausesOf } from '../../facts/pauses.ts';
import { acceptHead } from '../../harms/accept-lines.ts';
import { gapReason } from '../../harms/gap-words.ts';
import { explainHarm } from '../../harms/harm.ts';
import { deploymentAt } from '../../needs/service-graph.ts';
import { componentAt, type ServiceGraph } from '../../services/graph.ts';
import { copiesOf } from '../../services/stores.ts';
import { openEnded } from '../../services/timeline/incident.ts';
import { breachWitness, type StopReport } from '../staying-up/findings.ts';
import { adviseOnMiss, type GoalHarm, traceMiss } from './advice.ts';
import { addCauses, listOtherCauses } from './causes.ts';

export function isGoalHarm(harm: Harm): harm is GoalHarm {
  return 'goal' in harm.cause;
}

/** Why a goal is open, and what would decide it. */
export function goalGapText(engine: Engine, gap: Gap): string {
  const { system, graph } = engine;
  const reason = gapReason(graph, gap);
  // The goal judges this risk, so nothing else describes it.
  if (gap.kind === 'risked-stop') return `${reason}: ${phraseFacts(explainHarm(engine, gap.origin, null, gap.risk).facts)}`;
  const origin = gap.kind === 'condition' ? gap.origins[0] : 'origin' in gap && gap.origin;
  const deployment = typeof origin === 'number' ? deploymentAt(system, origin) : undefined;
  if (deployment === undefined) return reason;
  const assume = (figure: string): string => `${reason}; measure it, and write \`assume ${deployment.called} (${figure}: …) because "…"\``;
  const { unknown, unset = [] } = pausesOf(system, deployment);
  if (gap.kind === 'condition') return gap.figure === 'failover' && unset.length > 0 ? `${reason}; ${unknown}` : assume(gap.figure);
  if (gap.kind === 'failover-time') return assume('failover');
  return gap.kind === 'loss-amount'
    ? `${reason}; if you can afford that, write \`${acceptHead('lost_writes', deployment.called)} because "…"\``
    : reason;
}

/** DS3906. If the same failures miss both goals, the findings share their cause. */
export function goalReport(engine: Engine, service: Service, model: FaultModel, harm: GoalHarm, all: readonly Finding[]): StopReport {
  const { system, graph } = engine;
  const { kind, goal, course } = harm.cause;
  const limit = goal[kind];
  const loss = kind === 'rpo' ? course.losses.find((each) => exceeds(each, goal)) : undefined;
  const amount = loss ? loss.amount : course.time;
  const isBounded = typeof amount === 'number' && amount < openEnded;
  const details = course.details?.();
  const { root, parts } = traceMiss(graph, service.index, harm);
  // If a store has copies, its nodes are meant to fail together, and moving them to another region is no fix.
  const hasCopies = typeof loss?.amount !== 'object' && parts.some((part) => copiesOf(graph, part).length > 0);
  const culprits = hasCopies ? [] : parts.map((part) => graph.components[part]?.name);
  const other = engine
    .assess(service.index, model)
    .problems.filter(isGoalHarm)
    .find((each) => each.cause.kind !== kind && isSameDisaster(each.cause.course, course));
  const own = explainMiss(engine, service.index, model, harm);
  const both = other ? joinMisses(own, explainMiss(engine, service.index, model, other)) : null;
  const causes = [
    ...listOtherCauses(engine, service.index, model, harm),
    ...(other ? listOtherCauses(engine, service.index, model, harm, other) : []),
  ];
  const told = both && other ? [harm, other] : [harm];
  const explanation = addAsides(both ?? own, details?.conflict ? [explainConflict(graph, details.conflict)] : []);
  const finding: Finding = {
    code: 'DS3906',
    severity: 'error',
    span: goal.span,
    ...(goal.limitedBy && !loss && { labels: [{ span: goal.limitedBy, message: 'limits the `rto`' }] }),
    ...tell(explanation),
    service: service.name,
    outcome: harm.outcomes[0],
    outcomes: harm.outcomes,
    faultModel: model.name,
    help: [...new Set(told.map((each) => adviseOnMiss(engine, service.index, each)))].join(' '),
    ...((hasFaults(course.faults) || course.sides) && { witness: breachWitness(system, model, breachOf(course)) }),
    numbers: { ...(isBounded && { [loss ? 'loss' : 'downtime']: amount }), ...(limit !== null && { goal: limit }) },
    sharedCause: `${system.name} ${model.name} goal ${service.name} ${other ? '' : kind}`,
    sharedRank: loss ? (amount === Infinity ? 3 : 1) : 2,
  };
  const related = all.filter(
    ({ deployment = '', faultModel = model.name, outcomes = [] }) =>
      culprits.includes(deployment) &&
      faultModel === model.name &&
      outcomes.length > 0 &&
      outcomes.every((each) => (loss ? isLoss(each) : each === 'stops')),
  );
  const complete = addCauses(
    engine,
    service.index,
    model,
    finding,
    causes.filter((each) => !told.includes(each)),
  );
  // The fixes may be for one of the further harms.
  const keepsHelp = complete.further !== undefined;
  return { finding: complete, related, nodes: root?.kind === 'nodes' && !hasCopies ? root.nodes : [], course, keepsHelp };
}

function isSameDisaster(first: Course, second: Course): boolean {
  return JSON.stringify([first.faults, first.sides]) === JSON.stringify([second.faults, second.sides]);
}

/** A miss by a known amount ends with that amount beside the goal. */
function explainMiss(engine: Engine, service: number, model: FaultModel, harm: GoalHarm): Explanation {
  const explanation = explainHarm(engine, service, model, harm);
  const { kind, goal } = harm.cause;
  const compared = compareWithGoal(explanation.outcome, goal[kind]);
  if (compared === null) return explanation;
  return { ...explanation, outcome: { kind: 'missed-goal', goals: [kind] }, facts: [...explanation.facts, compared] };
}

function compareWithGoal(outcome: Outcome, limit: number | null): Fact | null {
  const isKnown = (amount: number | null): amount is number => amount !== null && amount < Infinity;
  if (limit === null) return null;
  if (outcome.kind === 'outage' && isKnown(outcome.time)) return { kind: 'too-slow', goal: 'rto', takes: outcome.time, limit };
  if (outcome.kind === 'loss' && isKnown(outcome.amount)) return { kind: 'too-lossy', store: outcome.store, loses: outcome.amount, limit };
  return null;
}

/** Null unless both are misses by a known amount. */
function joinMisses(first: Explanation, second: Explanation): Explanation | null {
  if (first.outcome.kind !== 'missed-goal' || second.outcome.kind !== 'missed-goal') return null;
  const facts = [...first.facts.slice(0, -1), ...second.facts, ...first.facts.slice(-1)];
  return { ...first, outcome: { kind: 'missed-goal', goals: ['rto', 'rpo'], own: first.outcome.goals }, facts };
}

function explainConflict(graph: ServiceGraph, { copies, misses }: Conflict): Fact {
  const names = new Set(misses.map(({ service }) => componentAt(graph, service).name));
  return { kind: 'conflict', copies: copies.map(({ name }) => name), names: [...names] };
}
