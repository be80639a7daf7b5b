import { formatDuration } from '../../../base/units.ts';
import { ifDecided } from '../../../base/work.ts';
import type { FaultModel } from '../../../language/model/system.ts';
import type { Facts } from '../../facts/facts.ts';
import { boundReroute, briefReroute } from '../../facts/links.ts';
import { mayChangeRoutes } from '../../needs/needed-nodes.ts';
import type { RequirementOutcome } from '../../rules/evaluate.ts';
import { findReroute } from './reroutes.ts';
import { listRoutings, type RouteFailure } from './routings.ts';

/** The figures of a network count on detours. So a goal that they meet is open if routes take a detour late, or never. */
export function doubtDetours(outcome: RequirementOutcome, facts: Facts): RequirementOutcome {
  const { system, deployment, model } = facts;
  if (outcome.holds !== true || !deployment.goal || model === null) return outcome;
  const demands = outcome.used.includes('link_utilization') && deployment.goal.nodesText === null ? system.demands : undefined;
  const reason =
    (outcome.figures && findDoubt(facts, model, deployment.members, false)) ??
    (demands && findDoubt(facts, model, [...new Set([...demands.from, ...demands.to])], true));
  return reason ? { holds: 'undecided', reason } : outcome;
}

/** @param isDivided whether all equal routes carry a share, as for `traffic`. */
function findDoubt(facts: Facts, model: FaultModel, ends: readonly number[], isDivided: boolean): string | null {
  const { system } = facts;
  if (!mayChangeRoutes(system, ends, model)) return null;
  const mayHit = (isOfKind: (failure: RouteFailure) => boolean): boolean => {
    const search = (): boolean => {
      for (const { next } of listRoutings(system, ends, model, facts.work())) if (next.some(isOfKind)) return true;
      return false;
    };
    return ifDecided(search) ?? true;
  };
  const isRelay = (node: number): boolean => !system.network.hosts?.[node];
  const omits = model.budgets.some((budget) => budget.kind === 'omission' && budget.count > 0 && budget.nodes.some(isRelay));
  if (omits && mayHit(({ kind }) => kind === 'omission')) return "routes don't avoid a relay that omits messages";
  const bound = boundReroute(system);
  if (bound <= briefReroute) return null;
  const isNoticed = ({ kind }: RouteFailure): boolean => kind !== 'omission' && kind !== 'byzantine';
  const time = isDivided ? bound * Number(mayHit(isNoticed)) : findReroute(system, ends, model, facts.work()).time;
  return time > briefReroute ? `routes can lose messages for up to ${formatDuration(time)}, until their \`reroute\` is over` : null;
}
