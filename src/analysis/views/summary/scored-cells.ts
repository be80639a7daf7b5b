/* The scorecard as plain data, by promise. */

import type { Promised, ScoredCell } from '../../../findings/promise-table.ts';
import type { Service } from '../../../language/model/service.ts';
import type { Deployment } from '../../../language/model/system.ts';
import { availabilityGoal } from '../../goals/availability/index.ts';
import { callerGoal } from '../../goals/callers/index.ts';
import { rightAnswersGoal } from '../../goals/dependencies/right-answers.ts';
import { downtimeGoal } from '../../goals/downtime/index.ts';
import { goalKinds } from '../../goals/index.ts';
import { loadGoal } from '../../goals/load/index.ts';
import { partitionGoal } from '../../goals/partitions/index.ts';
import type { RequirementScore } from '../../goals/requirements/scores.ts';
import type { GoalKind } from '../../scorecard/goal-kind.ts';
import type { Score, Scorecard } from '../../scorecard/scorecard.ts';

/** A goal for deployments has the noun of that for services. Every other kind is about staying up. */
const promises: ReadonlyMap<string, Promised['kind']> = new Map([
  [rightAnswersGoal.noun, 'safe'],
  [availabilityGoal.noun, 'availability'],
  [downtimeGoal.noun, 'downtime'],
  [partitionGoal.noun, 'cut-off'],
]);

function toCell(promised: Promised, { faults, verdict }: Pick<Score, 'faults' | 'verdict'>): ScoredCell {
  const isOfAll = promised.kind === 'availability' || promised.kind === 'cut-off';
  return { ...promised, verdict: verdict.kind, ...(!isOfAll && { faultModel: faults?.name ?? null }) };
}

function listCells<Subject>(card: Scorecard, kind: GoalKind<Subject>, subject: Subject, name: string): ScoredCell[] {
  const promise = promises.get(kind.noun) ?? 'runs';
  // The total of a downtime goal repeats its fault models, and adds the zones that none includes.
  const scores = card.get(kind, subject).filter(({ part }) => promise !== 'downtime' || part !== 'total');
  return scores.map((score) => toCell({ subject: name, kind: isAboutSafety(score) ? 'safe' : promise }, score));
}

function isAboutSafety(score: Score): boolean {
  return 'requirement' in score && (score as RequirementScore).requirement.kind === 'safety';
}

export function listDeploymentCells(card: Scorecard, deployment: Deployment): ScoredCell[] {
  return goalKinds.deployment.flatMap((kind) => listCells(card, kind, deployment, deployment.called));
}

export function listServiceCells(card: Scorecard, service: Service): ScoredCell[] {
  const subject = service.name;
  const ofLoad = card
    .get(loadGoal, service)
    .flatMap(({ part, cases }) => cases.map((each) => toCell({ subject, kind: 'load', detail: part }, each)));
  return [...goalKinds.service.flatMap((kind) => (kind === loadGoal ? [] : listCells(card, kind, service, subject))), ...ofLoad];
}

export function listCallerCells(card: Scorecard): ScoredCell[] {
  return card.get(callerGoal, card.system).map((score) => toCell({ subject: score.caller.workload ?? 'traffic', kind: 'served' }, score));
}
