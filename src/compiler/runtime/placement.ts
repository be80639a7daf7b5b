import type { Span } from '../../base/source.ts';
import { countShare, selectHubs } from '../../language/model/amounts.ts';
import { groupByZone, placementSteps, spreadNodes } from '../../language/model/placement.ts';
import { charge, type Fuel } from './failure.ts';

/** For each node, the zones around it. */
type Zones = readonly (readonly number[])[];

/** `spread(nodes, count, from)` */
export function spreadOver(nodes: readonly number[], count: number, from: number, zones: Zones, fuel: Fuel, span: Span): number[] {
  charge(fuel, placementSteps(nodes.length, count), span);
  return spreadNodes(nodes, count, from, (node) => zones[node] ?? []);
}

/** `by_zone(nodes)` */
export function groupsByZone(nodes: readonly number[], zones: Zones, fuel: Fuel, span: Span): number[][] {
  charge(fuel, nodes.length, span);
  return groupByZone(nodes, (node) => zones[node] ?? []);
}

/** `dialable(nodes)` */
export function dialableAmong(nodes: readonly number[], isBehindNat: readonly boolean[], fuel: Fuel, span: Span): number[] {
  charge(fuel, nodes.length, span);
  return nodes.filter((node) => !isBehindNat[node]);
}

export function hubsAmong(
  nodes: readonly number[],
  amount: number,
  isShare: boolean,
  degrees: readonly number[],
  fuel: Fuel,
  span: Span,
): number[] {
  charge(fuel, nodes.length, span);
  return selectHubs(nodes, isShare ? countShare(amount, nodes.length) : amount, degrees);
}
