import { formatDuration } from '../../base/units.ts';
import type { Finding } from '../../findings/finding.ts';
import { tell } from '../../findings/words/findings.ts';
import type { GoalOwner } from '../../language/model/service.ts';
import { findDowntimeLimit } from '../../language/model/service-goal.ts';
import type { Deployment, FaultModel } from '../../language/model/system.ts';
import { chanceOfRisk, type DeploymentRules, type Engine } from '../engine/index.ts';
import { findDemand } from '../goals/staying-up/cases.ts';
import { acceptHead } from '../harms/accept-lines.ts';
import { explainHarm } from '../harms/harm.ts';
import { identifyOwner, listOwners } from '../needs/goal-owners.ts';
import { isExcusedFinding, judgedByGoals } from '../needs/judged-by-goals.ts';
import { componentOf } from '../needs/service-graph.ts';
import { acceptanceOf } from '../rules/accept.ts';
import { maxBriefStop } from '../rules/disruptions.ts';
import { modelsOf } from '../rules/fault-models.ts';
import { awaitedBy } from '../services/graph.ts';
import { consequence } from '../wording/words.ts';
import type { SystemCheck, SystemUnderCheck } from './system-check.ts';

type RiskedStop = DeploymentRules['riskedStops'][number];

/** How long a service or deployment may be down. */
interface Allowance {
  readonly owner: GoalOwner;
  /** In ns. */
  readonly limit: number;
  /** False for the minute that applies without a goal. */
  readonly isGoal: boolean;
}

/** DS3014: the stop of a `risks` line lasts longer than a goal allows, or than a minute without one. It runs after the goals. */
export const longRiskedStops: SystemCheck = (checked) =>
  checked.system.deployments.flatMap((deployment) => {
    const findings = modelsOf(checked.system).flatMap((model) => checkUnder(checked, deployment, model) ?? []);
    const faultless = findings.length > 0 && checkUnder(checked, deployment, null);
    return faultless ? [faultless] : findings;
  });

function checkUnder(checked: SystemUnderCheck, deployment: Deployment, model: FaultModel | null): Finding | null {
  const { engine, code } = checked;
  const rules = engine.rulesOf(deployment, model);
  const stops = rules.riskedStops;
  // The summary lists an accepted risk with its reason.
  if (stops.length === 0 || rules.areStopsAccepted(code.acceptances)) return null;
  const isAccepted = ({ owner }: Allowance): boolean =>
    acceptanceOf(code.acceptances, owner.name, ['stops'], [model?.name ?? null]).isAccepted;
  const allowances = listAllowances(engine, deployment, model);
  const excesses = stops.flatMap((stop) => allowances.filter((each) => exceeds(stop, each)).map((allowance) => ({ stop, allowance })));
  const excess = excesses.find(({ allowance }) => !isAccepted(allowance)) ?? excesses[0];
  if (excess === undefined) return null;
  const { stop, allowance } = excess;
  if (isReported(checked, [deployment.called, allowance.owner.name], model)) return null;
  const finding = describeStop(engine, deployment, model, stop, allowance);
  if (!isAccepted(allowance)) return finding;
  const { deployment: _, ...rest } = finding;
  return { ...rest, ...identifyOwner(engine.system, allowance.owner) };
}

/** A risk that states its probability is what a requirement leaves within its accepted odds, so only a goal rules it out. */
function exceeds({ harm, time }: RiskedStop, { limit, isGoal }: Allowance): boolean {
  return time > limit && (isGoal || chanceOfRisk(harm) === null);
}

/** Those of the deployment and of all that stops with it, the strictest first. */
function listAllowances(engine: Engine, deployment: Deployment, model: FaultModel | null): Allowance[] {
  const { system, graph } = engine;
  const { isUp } = engine.outageOf({ components: [componentOf(system, deployment)] });
  const stopped = listOwners(system).filter(({ index }) => !isUp(index));
  const ofGoals = stopped.flatMap((owner): Allowance[] => {
    const { stated, isExempt } = findDemand(system, owner.index, model?.name);
    const limit = stated?.rto ?? findDowntimeLimit(owner, model?.name);
    if (isExempt || (limit === null && stated === null)) return [];
    return [{ owner, limit: limit ?? maxBriefStop, isGoal: limit !== null }];
  });
  const belowGoals = new Set(ofGoals.flatMap(({ owner }) => awaitedBy(graph, owner.index)));
  const isLeftToGoals = ({ index, name }: GoalOwner): boolean =>
    belowGoals.has(index) || (model !== null && judgedByGoals(system).has(name));
  const others = stopped.filter((owner) => !isLeftToGoals(owner)).map((owner) => ({ owner, limit: maxBriefStop, isGoal: false }));
  return [...ofGoals, ...others].sort((a, b) => a.limit - b.limit);
}

/** Whether an error already says that one of the subjects is down for too long under these faults. */
function isReported({ system, report }: SystemUnderCheck, subjects: readonly string[], model: FaultModel | null): boolean {
  return report.findings.some((finding) => {
    const { severity, outcomes, deployment, service, faultModel = model?.name } = finding;
    if (severity !== 'error' || !outcomes?.includes('stops') || faultModel !== model?.name) return false;
    return subjects.includes(deployment ?? service ?? '') && !report.isAccepted(finding) && !isExcusedFinding(system, finding);
  });
}

function describeStop(engine: Engine, deployment: Deployment, model: FaultModel | null, stop: RiskedStop, allowance: Allowance): Finding {
  const { harm, time } = stop;
  const { owner, limit, isGoal } = allowance;
  const explanation = explainHarm(engine, harm.origin, model, { ...harm, outcomes: ['stops'] });
  const isBounded = time < Infinity;
  const accept = `write \`${acceptHead('stops', deployment.called)} because "…"\``;
  const goal = isGoal ? 'relax the goal' : 'allow it with `requires downtime <= …`';
  return {
    code: 'DS3014',
    severity: 'error',
    span: deployment.nameSpan,
    ...consequence(deployment, ['stops'], model),
    ...tell(isBounded ? { ...explanation, outcome: { kind: 'outage', time, isBound: true } } : explanation),
    help: isBounded ? `Shorten the wait, ${goal}, or ${accept}.` : `The stop may not end by itself. Remove its cause, or ${accept}.`,
    notes: isGoal ? [`The goal of \`${owner.name}\` allows ${formatDuration(limit)}.`] : [],
    numbers: { limit, ...(isBounded && { longest_stop: time }) },
  };
}
