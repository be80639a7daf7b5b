import { formatDuration } from '../../../base/units.ts';
import { ifDecided, type Work } from '../../../base/work.ts';
import { canCutBetween } from '../../../language/model/cut-links.ts';
import type { Deployment, FaultModel, System } from '../../../language/model/system.ts';
import { arcsOf } from '../../../theory/paths/arcs.ts';
import { nodesKnownTo } from '../../facts/cost/known-nodes.ts';
import type { Facts } from '../../facts/facts.ts';
import { boundReroute } from '../../facts/links.ts';
import { mayChangeRoutes } from '../../needs/needed-nodes.ts';
import type { RequirementOutcome } from '../../rules/evaluate.ts';
import { findAllowedReroute } from '../../rules/whole-network.ts';
import { type Failure, isSilent, listEntering } from '../situations/failures.ts';
import { listRoutings } from '../situations/routings.ts';

/** The figures of a network count on detours. So a goal that they meet is open if routes take a detour late, or never. */
export function doubtDetours(outcome: RequirementOutcome, facts: Facts): RequirementOutcome {
  const { system, deployment, model } = facts;
  if (outcome.holds !== true || !deployment.goal || model === null) return outcome;
  // Each `traffic` line is a caller, so the goal that it implies leaves dead routes to the callers' goal.
  if (deployment.goal.load === 'implied') return outcome;
  const demands = outcome.used.includes('link_utilization') && deployment.goal.nodesText === null ? system.demands : undefined;
  const ends = outcome.figures ? deployment.members : [...new Set([...(demands?.from ?? []), ...(demands?.to ?? [])])];
  if (!mayChangeRoutes(system, ends, model)) return outcome;
  if (mayCrossOmittingRelay(system, model, ends, () => facts.work()))
    return { holds: 'undecided', reason: "routes don't avoid a relay that omits messages", unrouted: 'omission' };
  const bound = boundReroute(system);
  const allowed = findAllowedReroute(deployment.goal);
  const isLate = (failure: Failure): boolean => isAvoidedLate(system, failure, allowed);
  if (bound <= allowed || !mayBreakRoute(system, model, ends, facts.work(), isLate)) return outcome;
  return { holds: 'undecided', reason: `routes take up to ${formatDuration(bound)} to avoid a failure`, unrouted: 'reroute' };
}

export function mayCrossOmittingRelay(system: System, model: FaultModel, ends: readonly number[], createWork: () => Work): boolean {
  if (!mayOmit(system, model) || !mayChangeRoutes(system, ends, model)) return false;
  return mayBreakRoute(system, model, ends, createWork(), ({ kind }) => kind === 'omission');
}

/** Whether a cut link may be on a route between the members of a deployment. With carriers or neighbors, a protocol can use any link. */
export function mayCutMessages(system: System, deployment: Deployment, model: FaultModel | null, createWork: () => Work): boolean {
  if (model === null || !canCutBetween(system, model, deployment.members)) return false;
  const known = system.network.complete || deployment.carriers ? null : nodesKnownTo(system, deployment);
  const clients = new Set(system.workloads.flatMap((workload) => workload.clients));
  const ends = known && [...known].filter((node) => !clients.has(node) || deployment.members.includes(node));
  return ends === null || mayBreakRoute(system, model, ends, createWork(), ({ kind }) => kind === 'cut');
}

function mayOmit({ network }: System, { budgets }: FaultModel): boolean {
  return budgets.some((budget) => budget.kind === 'omission' && budget.count > 0 && budget.nodes.some((node) => !network.hosts?.[node]));
}

function mayBreakRoute(
  system: System,
  model: FaultModel,
  ends: readonly number[],
  work: Work,
  isHarmful: (failure: Failure) => boolean,
): boolean {
  const search = (): boolean => {
    for (const { next } of listRoutings(system, ends, model, work)) if (next.some(isHarmful)) return true;
    return false;
  };
  return ifDecided(search) ?? true;
}

/** Every link to a failed node counts, because the first detour can lead to the same node over another one. */
function isAvoidedLate({ network, nodes }: System, failure: Failure, allowed: number): boolean {
  if (isSilent(failure)) return false;
  const arcs = arcsOf(network, nodes.length);
  const entering = failure.nodes.flatMap((node) => listEntering(arcs, node));
  const broken = [...entering, ...failure.links.flatMap((link) => arcs.listDirections(link))];
  return broken.some((arc) => (network.classes[arcs.linkClass[arc]!]!.reroute ?? 0) > allowed);
}
