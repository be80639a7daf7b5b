import { getOrInsert } from '../../../base/get-or-insert.ts';
import { WeakMemo } from '../../../base/memo.ts';
import { once } from '../../../base/once.ts';
import { strongComponents } from '../../../base/strong-components.ts';
import type { Versions } from '../../../base/versions.ts';
import { ifDecided } from '../../../base/work.ts';
import type { ProtocolCode } from '../../../language/model/code.ts';
import { fingerprintOf } from '../../../language/model/fingerprint.ts';
import { payloadBytesOf } from '../../../language/model/payloads.ts';
import type { System } from '../../../language/model/system.ts';
import { emptyZones } from '../../facts/zone-index.ts';
import { serviceGraphOf } from '../../needs/service-graph.ts';
import { cutOut } from './cut.ts';
import { listLinks } from './links.ts';
import { canCopy } from './renumber.ts';

/*
 * Divides a large system into units. A unit is a system of its own: some services, all that they rely on, and all other users of their
 * capacities and copies. Whatever is computed on it sees nothing else, so its content is a key under which a result can't go stale.
 */

export interface Unit {
  readonly system: System;
  readonly key: string;
}

const known = new WeakMemo<System, ReadonlyMap<number, () => Unit>>();

/** The unit of a service or deployment. Null if it has to be judged in the whole system. */
export function findUnit(system: System, component: number): Unit | null {
  // The sides of a partition are about all nodes, and a unit has no callers.
  const { partitionGoals = [], goals = [] } = system.services[component] ?? {};
  if (!hasManyServices(system) || partitionGoals.length > 0 || goals.some(({ calls }) => calls)) return null;
  return known.get(system, divide).get(component)?.() ?? null;
}

/** Whether a service or deployment has the same unit in two versions, and so the same scores and figures under any faults. */
export function isUnchanged(systems: Versions<System>, component: Versions<number>): boolean {
  const old = findUnit(systems.old, component.old);
  return old !== null && old.key === findUnit(systems.now, component.now)?.key;
}

/** Any node can be a relay, and the costs of operations come from runs, whose random choices depend on the numbers of the nodes. */
function canDivide(system: System): boolean {
  const { network, faultModels, workloads, scenarios, deployments, protocols } = system;
  if (!network.complete || system.demands || faultModels.some(({ cuts }) => cuts) || deployments.some(({ goal }) => goal)) return false;
  if (workloads.some(({ calls }) => calls.length > 0) || scenarios.some(({ calls }) => calls.some(payloadBytesOf))) return false;
  return (
    protocols.every(({ parameters }) => parameters.every(({ type }) => canCopy(type))) && ifDecided(() => serviceGraphOf(system)) !== null
  );
}

function divide(system: System): ReadonlyMap<number, () => Unit> {
  const units = new Map<number, () => Unit>();
  const parts = canDivide(system) ? groupParts(listLinks(system)) : [];
  if (parts.length < 2) return units;
  const declarations = [...system.services, ...system.deployments, ...system.groups];
  const empty = emptyZones(system.zones);
  const emptyKey = once(() => fingerprintOf(empty.map(({ fault: _, ...zone }) => zone)));
  for (const part of parts) {
    const unit = once((): Unit => {
      const own = [...part].sort((a, b) => a - b).map((at) => declarations[at]!);
      const copy = cutOut(system, {
        services: own.filter((each) => 'needs' in each),
        deployments: own.filter((each) => 'members' in each),
        groups: own.filter((each) => 'size' in each),
      });
      const zones = [emptyKey(), copy.zones.filter((zone, index) => zone !== empty[index])];
      return {
        system: copy,
        key: fingerprintOf({ ...copy, zones, protocols: copy.protocols.map((each) => protocolKeys.get(each, fingerprintOf)) }),
      };
    });
    for (const each of part) if (!units.has(each)) units.set(each, unit);
  }
  return units;
}

const protocolKeys = new WeakMemo<ProtocolCode, string>();

/** Each part that nothing links to starts a unit, unless most of what it links to is in one already. That keeps the total size linear. */
function groupParts(links: readonly (readonly number[])[]): Set<number>[] {
  const units: Set<number>[] = [];
  const owners = new Map<number, Set<number>>();
  const usersFirst = [...strongComponents([...links.keys()], (part) => links[part]!)].reverse();
  for (const [root = -1] of usersFirst) {
    if (owners.has(root)) continue;
    const reached = new Set([root]);
    for (const part of reached) for (const next of links[part]!) reached.add(next);
    const shared = [...reached].filter((part) => owners.has(part));
    const unit = shared.length > mostShared * reached.size ? owners.get(shared[0]!)! : new Set<number>();
    if (unit.size === 0) units.push(unit);
    for (const part of reached) {
      unit.add(part);
      getOrInsert(owners, part, () => unit);
    }
  }
  return units;
}

const mostShared = 0.5;

/** With so many services, a system is divided, and availability is computed only as precisely as the goals need. */
export function hasManyServices({ services, inWhole }: System): boolean {
  return services.length > 20 || inWhole !== undefined;
}
