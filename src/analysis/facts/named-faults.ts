import type { Fault, FaultKind } from '../../findings/explanation/trigger.ts';
import type { NodeFault } from '../../language/model/budget.ts';
import { areHubs } from '../../language/model/degrees.ts';
import { sharedNoun } from '../../language/model/domains.ts';
import type { LinkId } from '../../language/model/network/link-id.ts';
import { nameLink } from '../../language/model/network/link-names.ts';
import type { System } from '../../language/model/system.ts';
import { nodeNames, zoneNames } from '../../language/model/text/node-names.ts';
import type { FaultSet } from '../../theory/quorums/fault-sets.ts';
import { listOf } from '../../theory/quorums/fault-sets.ts';
import type { DataLoss, DiskLoss } from './lost-disks.ts';
import type { NetworkHarm } from './network-figures.ts';

/* The faults of a search, in the user's names. */

export const partitionFault: Fault = { kind: 'partition', names: [] };

export function listFaults(system: System, faults: FaultSet): Fault[] {
  const ofStores = faults.outages.flatMap((zone) => system.zones[zone]?.fault ?? []);
  const zones = faults.outages.filter((zone) => !system.zones[zone]?.fault);
  return [
    ...listZoneFaults(system, 'outage', zones),
    ...ofStores.map(({ kind, name }): Fault => ({ kind, names: [name] })),
    ...(['crash', 'omission', 'byzantine', 'timing'] as const).flatMap((kind) => listFaultsOfKind(system, faults, kind)),
  ];
}

/** A domain that is faulty as a whole stands for its nodes. */
function listFaultsOfKind(system: System, faults: FaultSet, kind: NodeFault): Fault[] {
  if (kind === 'timing' && faults.slowness)
    return faults.slowness.map(({ nodes, externals, factor }) => ({
      kind: 'slow',
      names: [...nodeNames(system, nodes), ...externals],
      factor,
    }));
  const named = kind === 'timing' ? 'slow' : kind;
  const zones = (faults.domains ?? []).flatMap((domain) => (domain.kind === kind ? [domain.zone] : []));
  const inside = new Set(zones.flatMap((zone) => system.zones[zone]?.nodes ?? []));
  const outside = faults[listOf[kind]].filter((node) => !inside.has(node));
  return [...listZoneFaults(system, named, zones), ...listNodeFaults(system, named, outside)];
}

export function listNodeFaults(system: System, kind: FaultKind, nodes: readonly number[]): Fault[] {
  return nodes.length === 0 ? [] : [{ kind, names: nodeNames(system, nodes), ...(areHubs(system, nodes) && { areHubs: true }) }];
}

export function listZoneFaults(system: System, kind: FaultKind, zones: readonly number[]): Fault[] {
  return zones.length === 0 ? [] : [{ kind, names: zoneNames(system, zones), noun: sharedNoun(system, zones) }];
}

export function listCuts(system: System, links: readonly LinkId[]): Fault[] {
  return links.length === 0 ? [] : [{ kind: 'cut', names: links.map((link) => nameLink(system, link)), noun: 'link' }];
}

export function listLosses(system: System, loss: DiskLoss | DataLoss, { crashed, outages }: FaultSet): Fault[] {
  const kind = loss === 'unsynced' ? 'write-loss' : 'disk-loss';
  return [...listNodeFaults(system, kind, crashed), ...listZoneFaults(system, kind, outages)];
}

export function listDamage(system: System, { faults, cut, sides }: Pick<NetworkHarm, 'faults' | 'cut' | 'sides'>): Fault[] {
  return sides ? [partitionFault] : [...listFaults(system, faults), ...listCuts(system, cut)];
}
