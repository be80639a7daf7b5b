import { listed } from '../../../base/units.ts';
import { looseName } from '../../../language/model/regions/regions.ts';
import type { System, Zone } from '../../../language/model/system.ts';
import type { AllowedPlacement, Instances } from '../facts.ts';

/*
 * Translates the placement that a workload's hard rules allow into the model's zones. The worst placement depends on the fault, so the
 * zones are filled in every order. Whichever zones fail, one order puts as many instances of every workload into them as the rules allow.
 */

export interface Room {
  /** For fixed places, one for each instance. */
  readonly zones: readonly number[];
  readonly isFixed: boolean;
  /** How many instances can start. */
  readonly count: number;
  readonly mostInZone: number;
  readonly isEven: boolean;
  /** Whether no rule names the zones, so that they come from the model. */
  readonly isAssumed: boolean;
}

/**
 * Returns a clause if the placement is unknown.
 * @param modeled the innermost zones that the model names for the group.
 */
export function roomFor(system: System, { count, placement }: Instances, modeled: readonly number[]): Room | string {
  const find = (name: string | undefined): number | undefined => zoneNamed(system, name, modeled)?.index;
  const fixed = (zones: readonly number[]): Room => ({ zones, isFixed: true, count, mostInZone: count, isEven: false, isAssumed: false });
  const { members = [], zones: bound } = placement;
  const places = members.flatMap(({ machine, zone }) => find(machine) ?? find(zone) ?? []);
  if (places.length === count) return fixed(places);
  // A rack is only a name that a product is told, so it says nothing about the outage of a zone.
  const hasOutages = system.faultModels.some(({ budgets }) => budgets.some(({ kind }) => kind === 'outage'));
  const racks = members.flatMap(({ rack }) => find(rack) ?? []);
  if (racks.length === count && !hasOutages) return fixed(racks);
  const lacking = [...(bound ?? []), ...members.flatMap(({ zone }) => zone ?? [])].find((name) => find(name) === undefined);
  if (lacking !== undefined) return lacksZone(lacking);
  if (placement.doubt) return placement.doubt;
  const zones = bound ? bound.flatMap((name) => find(name) ?? []) : reachableZones(system, placement, modeled);
  if (typeof zones === 'string') return zones;
  if (zones.length === 0) return 'its rules allow no zone';
  // The fewer zones a cluster has, the more pods a spread constraint allows in each. The model says how few they can be.
  let reach = bound ? zones.length : Math.max(1, modeled.filter((zone) => zones.includes(zone)).length);
  while (reach < zones.length && reach * placement.mostInZone(reach) < count) reach++;
  const most = Math.min(count, placement.mostInZone(reach));
  const started = placement.canWait ? Math.min(count, most * zones.length) : count;
  return {
    zones,
    isFixed: false,
    count: started,
    mostInZone: Math.max(most, Math.ceil(started / zones.length)),
    isEven: reach === zones.length && placement.isEven,
    isAssumed: !bound && placement.canWait,
  };
}

/** The zone of each instance. */
export function filled({ zones, isFixed, count, mostInZone, isEven }: Room, order: readonly number[]): readonly number[] {
  if (isFixed) return zones;
  const sorted = zones.toSorted((a, b) => order.indexOf(a) - order.indexOf(b));
  return Array.from({ length: count }, (_, at) => sorted[isEven ? at % sorted.length : Math.floor(at / mostInZone)] as number);
}

export function zoneNamed({ zones }: System, name: string | undefined, preferred: readonly number[] = []): Zone | undefined {
  if (name === undefined) return undefined;
  const same = zones.filter((zone) => zone.domainKind === undefined && looseName(zone.source ?? zone.name) === looseName(name));
  return same.find(({ index }) => preferred.includes(index)) ?? same[0];
}

export function innermostZones(system: System, zone: number): readonly number[] {
  const inner = system.zones.flatMap(({ parent, index }) => (parent === zone && zone >= 0 ? innermostZones(system, index) : []));
  return inner.length > 0 ? inner : [zone];
}

export function lacksZone(name: string): string {
  return `the model has no zone for \`${name}\`; declare one, or give a zone \`source: ${JSON.stringify(name)}\``;
}

function reachableZones(system: System, { region }: AllowedPlacement, modeled: readonly number[]): readonly number[] | string {
  const leaves = system.zones.filter(({ index, domainKind }) => domainKind === undefined && innermostZones(system, index)[0] === index);
  if (region !== undefined) {
    const whole = zoneNamed(system, region);
    if (whole)
      return system.zones
        .filter(({ parent }) => parent === whole.index)
        .map(({ index }) => index)
        .concat(leaves.includes(whole) ? [whole.index] : []);
    const inRegion = new RegExp(`^${looseName(region)}[a-z]$`);
    const own = leaves.filter(({ name, source = name }) => inRegion.test(looseName(source)));
    return own.length > 0 ? own.map(({ index }) => index) : lacksZone(region);
  }
  const parents = [...new Set(modeled.map((zone) => system.zones[zone]?.parent ?? -1))];
  if (parents.length > 1) {
    const names = listed(parents.flatMap((parent) => system.zones[parent]?.name ?? []));
    return `the model spreads it over ${names}, but the input names neither its zones nor its region`;
  }
  return leaves.filter(({ parent }) => parent === parents[0]).map(({ index }) => index);
}

/** Each order of some zones. The first is the declared one. */
export function* ordersOf(zones: readonly number[]): Generator<readonly number[]> {
  if (zones.length === 0) yield [];
  for (const first of zones) for (const rest of ordersOf(zones.filter((zone) => zone !== first))) yield [first, ...rest];
}
