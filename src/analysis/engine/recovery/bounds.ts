import { isLoss } from '../../../findings/outcomes.ts';
import type { FaultModel } from '../../../language/model/system.ts';
import { noFaults } from '../../../theory/quorums/fault-sets.ts';
import { mayChangeRoutes, nodesBehind } from '../../needs/needed-nodes.ts';
import { deploymentAt } from '../../needs/service-graph.ts';
import { componentAt, hasGrace } from '../../services/graph.ts';
import { copiesOf, linesOf, primaryOf, reliedOnBy, storeNeeds, storeOf } from '../../services/stores.ts';
import type { Assessment, Course, Pause } from '../assessment.ts';
import type { Survivals } from '../needs/survival.ts';
import { isLackOfMembers, type RulesOf } from './damage.ts';
import { isStopBudget } from './disasters.ts';
import type { Loss } from './outcome.ts';

/** What the quorum searches say about a service under a whole fault model, without standbys, backups and `grace(…)`. */
export interface Searched extends Pick<Assessment, 'stop' | 'briefStop' | 'gaps'> {
  /** Whether the pause includes what broken routes add, which timelines leave out. */
  readonly isRerouted: boolean;
  pause(): Pause;
  /** An upper bound on the factor by which the requests that pile up during a pause lengthen it. */
  boundBacklog(): number;
}

export type Bound = Omit<Course, 'losses'> & { readonly losses: readonly Loss[] };

/** One course for the disasters that no timeline covers. Null if it can't decide the goal, because a copy or a repair may matter. */
export function boundOf(
  survivals: Survivals,
  rulesOf: RulesOf,
  service: number,
  model: FaultModel,
  rto: number | null,
  searched: Searched,
): Bound | null {
  const { system, graph } = survivals;
  const { stop, briefStop } = searched;
  const reached = [...reliedOnBy(graph, [service], false)];
  const isSpecial = (store: number): boolean =>
    copiesOf(graph, primaryOf(graph, store)).length > 0 || componentAt(graph, store).sites !== undefined;
  const needs = storeNeeds(
    graph,
    reached.flatMap((component) => linesOf(graph, component)),
  );
  const copied = needs.filter((need) => isSpecial(storeOf(graph, need)));
  const mayBeCutOff = stop !== null && mayChangeRoutes(system, nodesBehind(graph, service), model);
  if (copied.some((need) => mayBeCutOff || survivals.canFail(need, model))) return null;
  if (stop !== null && reached.some((component) => hasGrace(componentAt(graph, component)))) return null;
  const rules = reached.flatMap((component) => deploymentAt(system, component) ?? []).map((each) => rulesOf(each, model));
  const harms = rules.flatMap(({ harms, risks }) => [...harms, ...risks]).filter(({ outcomes }) => outcomes.some(isLoss));
  const common = { faults: noFaults, steps: [], details: null, losses: harms.map((harm) => ({ store: harm.origin, amount: harm })) };
  if (stop !== null && stop.cause.kind !== 'disruption') {
    const lacksNodes = stop.cause.kind === 'needs' || (stop.cause.kind === 'requirement' && isLackOfMembers(stop));
    const mayBeRepaired = rto !== null && lacksNodes && model.budgets.some((budget) => isStopBudget(budget) && budget.recovers);
    return mayBeRepaired ? null : { ...common, time: Infinity, stops: true };
  }
  const pause = searched.pause();
  const length = stop?.cause.kind === 'disruption' ? (stop.cause.disruption.length ?? Infinity) : 0;
  const longest = Math.max(length, briefStop?.disruption.length ?? 0);
  const time = length + pause.least;
  // The pause is only an upper bound, and so is a disruption that a copy can cut short.
  const mayBeLate = (limit: number): boolean => pause.time === 'unknown' || (time > 0 && time * searched.boundBacklog() > limit);
  const isOpen = rto !== null && (longest <= rto || copied.length > 0) && mayBeLate(rto);
  return isOpen ? null : { ...common, ...splitBehind(searched), time, stops: stop !== null };
}

/** The partition that a search has found, without which a replay would inject nothing. */
function splitBehind({ stop, briefStop }: Searched): Pick<Course, 'faults' | 'sides'> | null {
  const breach = stop?.cause.kind === 'disruption' ? stop.cause.breach : briefStop?.breach;
  return breach?.how === 'partition' ? { faults: breach.faults, sides: breach.sides } : null;
}
