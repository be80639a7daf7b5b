import { WeakMemo } from '../../base/memo.ts';
import { findReachable } from '../../base/reachable.ts';
import type { ProtocolCode } from '../../language/model/code.ts';
import { zonesAround } from '../../language/model/placement.ts';
import type { Need } from '../../language/model/service.ts';
import type { Budget, Deployment, FaultModel, System, Zone } from '../../language/model/system.ts';
import { mentioned, withDependencies } from './mentions.ts';

/** `spans_regions`: the members are in several outermost zones, and one of those has inner zones. */
export function spansRegions({ nodes, zones }: System, { members }: Deployment): boolean {
  const around = zonesAround(nodes, zones);
  const outermost = new Set(members.flatMap((node) => around(node).filter((zone) => zones[zone]?.parent === -1)));
  return outermost.size > 1 && zones.some(({ parent }) => outermost.has(parent));
}

/** The members' innermost zones, and the zones beside those. */
function nearZones({ nodes, zones }: System, { members }: Deployment): number[] {
  const parents = new Set(members.flatMap((node) => zones[nodes[node]?.zone ?? -1]?.parent ?? []));
  const isInnermost = (zone: Zone): boolean => !zone.domainKind && !zone.fault && !zones.some(({ parent }) => parent === zone.index);
  return zones.filter((zone) => parents.has(zone.parent) && isInnermost(zone)).map(({ index }) => index);
}

/** The zones and domains whose outage its protocol asks about, even if they have no member. */
export function countedZones(system: System, deployment: Deployment): number[] {
  const protocol = system.protocols[deployment.protocol];
  if (protocol === undefined || ![protocol.requirements, protocol.risks].some((lines) => countsZones(protocol, lines))) return [];
  const near = nearZones(system, deployment);
  return system.zones.flatMap(({ index, covers = [] }) => ([index, ...covers].some((zone) => near.includes(zone)) ? index : []));
}

export function countsZones(protocol: ProtocolCode, code: unknown): boolean {
  return countingCode.get(withDependencies(protocol, code), (all) => {
    const names = mentioned(all, 'given');
    return names.has('zones_down') || names.has('zones_lost');
  });
}

const countingCode = new WeakMemo<readonly unknown[], boolean>();

/** `zones_down`: how many of the members' innermost zones, and of the zones beside those, can be down at once. */
export function zonesDown(system: System, deployment: Deployment, model: FaultModel | null): number {
  const { zones } = system;
  const near = nearZones(system, deployment);
  const lostWith = (zone: number): number[] => near.filter((each) => each === zone || zones[zone]?.covers?.includes(each));
  const outages = (model?.budgets ?? []).filter((budget) => budget.kind === 'outage');
  const largest = outages.flatMap(({ zones: targets, count }) =>
    targets
      .map((zone) => lostWith(zone).length)
      .sort((a, b) => b - a)
      .slice(0, count),
  );
  const reachable = new Set(outages.flatMap((budget) => budget.zones.flatMap(lostWith)));
  return Math.min(
    reachable.size,
    largest.reduce((sum, size) => sum + size, 0),
  );
}

/** `zones_lost`: the same for the outages that destroy data. */
export function zonesLost(system: System, deployment: Deployment, model: FaultModel | null): number {
  return zonesDown(system, deployment, model && { ...model, budgets: model.budgets.filter(destroysZones) });
}

/** `region_lost`: such an outage can hit an outermost zone or a domain that has all members. */
export function isRegionLost({ zones }: System, { members }: Deployment, model: FaultModel | null): boolean {
  const targets = (model?.budgets ?? []).filter(destroysZones).flatMap((budget) => budget.zones.flatMap((zone) => zones[zone] ?? []));
  return targets.some(({ parent, nodes }) => parent === -1 && members.every((member) => nodes.includes(member)));
}

function destroysZones(budget: Budget): budget is Extract<Budget, { kind: 'outage' }> {
  return budget.kind === 'outage' && budget.count > 0 && (!budget.recovers || budget.loses === 'all');
}

/** `has_alternative`: a service can use another deployment of the same protocol instead of this one. */
export function hasAlternative(system: System, own: Deployment): boolean {
  const isTwin = (index: number): boolean => index !== own.index && system.deployments[index]?.protocol === own.protocol;
  if (!system.deployments.some(({ index }) => isTwin(index))) return false;
  return alternatives.get(system, listAlternatives).some((choices) => {
    const without = choices.filter((used) => !used.includes(own.index));
    return without.length < choices.length && without.flat().some(isTwin);
  });
}

/** The deployments behind each choice of a need. */
type Choices = readonly (readonly number[])[];

const alternatives = new WeakMemo<System, readonly Choices[]>();

function listAlternatives({ services }: System): Choices[] {
  const listParts = (need: Need): readonly Need[] =>
    need.kind === 'atleast' ? need.of : need.kind === 'service' ? (services[need.service]?.needs ?? []) : [];
  const within = (needs: readonly Need[]): Need[] => [...findReachable(needs, listParts)];
  return within(services.flatMap(({ needs }) => needs)).flatMap((need) => {
    if (need.kind !== 'atleast' || need.count >= need.of.length) return [];
    const choices = need.of.map((choice) => within([choice]).flatMap((each) => (each.kind === 'deployment' ? each.deployment : [])));
    return choices.some(({ length }) => length > 0) ? [choices] : [];
  });
}
