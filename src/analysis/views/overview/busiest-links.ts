import { uniqueBy } from '../../../base/unique-by.ts';
import { phraseFaults } from '../../../findings/words/faults.ts';
import { accessOf } from '../../../language/model/network/access.ts';
import { identifyLink } from '../../../language/model/network/link-id.ts';
import { listRunning } from '../../../language/model/network-goal.ts';
import type { FaultModel, System } from '../../../language/model/system.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import { listCapacities } from '../../../theory/paths/gauges.ts';
import type { LoadMap, Traffic } from '../../../theory/paths/load-map.ts';
import { packFlows, packNetwork } from '../../../theory/paths/load-map.ts';
import { comparePeaks } from '../../../theory/paths/worst-loads.ts';
import { goneNodes } from '../../../theory/quorums/fault-sets.ts';
import type { BusyLine } from '../../facts/link-utilization.ts';
import { findBusyLines, findLoadLack, listSent } from '../../facts/link-utilization.ts';
import { hasLoad } from '../../facts/load.ts';
import { mayFillDetour } from '../../facts/may-overload.ts';
import { lastingLoad } from '../../facts/overload.ts';
import { explainTrigger } from '../../harms/trigger.ts';
import { modelsOf } from '../../rules/fault-models.ts';
import { nameGauge } from '../../rules/gauge-facts.ts';
import { factsOfNetwork } from '../../rules/whole-network.ts';
import { concreteFailure } from './columns.ts';
import { listLimits } from './network-limits.ts';
import type { BusyLink } from './system-overview.ts';

const mostLinks = 10;
/** Each link has two directions. */
const mostLines = 2 * mostLinks;
/** No picture has room for more, and no page the time. */
const maxDrawn = { nodes: 500, links: 4_000, demands: 50_000 };
/** Each loss of members takes reference runs. */
const maxLosses = 6;
/** The search for every link's worst case can skip few faults. */
const maxEffortForAll = 5;

/** The busiest links under all fault models. Empty if there is no goal for them, and the workloads can fill none. */
export function listBusiestLinks(system: System, effort: number): BusyLink[] {
  if (!mayFillLinks(system, effort)) return [];
  const { all, isExact } = searchLines(system, effort, mostLines);
  const busiest = uniqueBy(all, ({ kind, from, to, copy }) => `${kind} ${identifyLink(from, to, copy)}`).slice(0, mostLinks);
  return busiest.map((line): BusyLink => {
    const { kind, model, utilization, sent, gauge } = line;
    const [from = '', to = ''] = nodeNames(system, [line.from, line.to]);
    const { faults } = explainTrigger(system, model, line);
    const failure = model && faults.length > 0 ? concreteFailure(system, { declared: model, model }, [], line) : null;
    const damage = failure && phraseFaults({ faults });
    return { kind, name: nameGauge(system, line), from, to, bandwidth: sent.capacity[gauge]!, utilization, isExact, failure, damage };
  });
}

function hasLoadGoal({ deployments }: System): boolean {
  return deployments.some(({ goal }) => goal?.load);
}

function mayFillLinks(system: System, effort: number): boolean {
  return hasLoadGoal(system) || (hasLoad(system) && mayFillDetour(system, lastingLoad({ system, options: { effort } })));
}

function searchLines(
  system: System,
  effort: number,
  count: number,
): { readonly all: (BusyLine & { readonly model: FaultModel | null })[]; readonly isExact: boolean } {
  const searches = modelsOf(system).map((model) => ({
    model,
    ...findBusyLines(factsOfNetwork(system, model, { effort }), { count, floor: 0 }),
  }));
  const all = searches.flatMap(({ model, lines }) => lines.map((line) => ({ ...line, model }))).sort(comparePeaks);
  return { all, isExact: searches.every(({ doubt }) => doubt === null) };
}

/** The links without their traffic, if they have a goal. */
export function outlineLoads(system: System): LoadMap | undefined {
  return hasLoadGoal(system) ? mapLinks(system) : undefined;
}

/** Undefined if the load of links is no concern, or can't be drawn. */
export function mapLoads(system: System, effort: number, hasWorst: boolean): LoadMap | undefined {
  const map = mapLinks(system);
  if (!map || !mayFillLinks(system, effort)) return undefined;
  const busiest = searchLines(system, effort, hasWorst ? mostLines : 1).all;
  const loaded = addTraffic(
    map,
    system,
    effort,
    busiest.map(({ faults }) => goneNodes(system, faults)),
  );
  if (!hasWorst || system.faultModels.length === 0) return loaded;
  const { all, isExact } = searchLines(system, Math.min(effort, maxEffortForAll), map.capacity.length);
  const byGauge = Map.groupBy([...busiest, ...all].sort(comparePeaks), ({ gauge }) => gauge);
  const peaks = map.capacity.map((_, gauge) => {
    const line = byGauge.get(gauge)?.[0];
    return line ? { utilization: line.utilization, damage: phraseFaults(explainTrigger(system, line.model, line)) } : null;
  });
  return { ...loaded, worst: { isExact, peaks } };
}

/** @param losses the sets of nodes that the page is likely to show down. */
export function addTraffic(map: LoadMap, system: System, effort: number, losses: readonly (readonly number[])[]): LoadMap {
  const listMembers = (lost: readonly number[]): number[] => map.members.filter((node) => lost.includes(node));
  const distinct = uniqueBy([[], ...losses], (lost) => `${listMembers(lost)}`).slice(0, maxLosses);
  const traffic = distinct.map((lost): Traffic => {
    const { sent, isKnown } = listSent({ system, options: { effort } }, [...system.nodes.keys()], lost);
    return { down: listMembers(lost), isKnown, ...packFlows(sent) };
  });
  return { ...map, traffic };
}

function mapLinks(system: System): LoadMap | undefined {
  const { network, nodes, demands, workloads } = system;
  const isLarge = nodes.length > maxDrawn.nodes || network.from.length > maxDrawn.links || (demands?.rate.length ?? 0) > maxDrawn.demands;
  if (network.complete || isLarge || findLoadLack(system, [...nodes.keys()])) return undefined;
  const limits = listLimits(system, 'link_utilization', null);
  const called = workloads.some(({ calls }) => calls.length > 0) ? listRunning(system) : [];
  return {
    network: packNetwork(network),
    capacity: Array.from(listCapacities(network, accessOf(system)), (each) => (each < Infinity ? each : null)),
    goal: limits.length > 0 ? Math.min(...limits) : null,
    members: [...new Set(called.flatMap(({ members }) => members))],
    traffic: [],
  };
}
