import type { Work } from '../../base/work.ts';
import type { ProtocolCode } from '../../language/model/code.ts';
import { usesSync } from '../../language/model/disk-writes.ts';
import type { Budget, Deployment, FaultModel, System } from '../../language/model/system.ts';
import type { QuorumSystem } from '../../language/model/values.ts';
import { type Availability, canAllFail, isAvailable } from '../../theory/quorums/availability.ts';
import { FaultFamily, type FaultSet, noFaults } from '../../theory/quorums/fault-sets.ts';
import type { Facts } from './facts.ts';
import { mentions } from './mentions.ts';
import { quorumsAmong } from './quorum-facts.ts';

/** `wiped`: members that come back without their disks, `wiped_weight`: their weight. `lost`: also members that never come back. */
export type DiskLoss = 'wiped' | 'wiped_weight' | 'lost';

export const diskLosses: readonly DiskLoss[] = ['wiped', 'wiped_weight', 'lost'];

/**
 * The kinds of data loss. `erased` (for `keeps_disks`): a node loses its disk, whether or not it recovers. `unsynced`
 * (for `keeps_writes`): a node recovers without its latest writes. `lost` (for `keeps_data`): a node loses its disk or
 * never recovers.
 */
export type DataLoss = 'erased' | 'unsynced' | 'lost';

function allows(budget: Budget, loss: DiskLoss | DataLoss): boolean {
  if (budget.kind !== 'crash' && budget.kind !== 'outage') return false;
  if (!budget.recovers && loss === 'lost') return true;
  if (loss === 'unsynced') return budget.loses === 'unsynced' && budget.recovers;
  return budget.loses === 'all' && (budget.recovers || loss === 'erased');
}

/** Whether the code or a requirement says what `loses: unsynced` does. */
export function coversUnsynced(protocol: ProtocolCode): boolean {
  return usesSync(protocol) || mentions(protocol.requirements, 'intrinsic', 'keeps_writes');
}

/** The indices of the budgets that allow this kind of loss. */
export function budgetsThatLose(loss: DiskLoss | DataLoss, model: FaultModel | null): readonly number[] {
  return (model?.budgets ?? []).flatMap((budget, index) => (allows(budget, loss) ? [index] : []));
}

/** The fault sets in which every crashed node suffers this loss, or null if no budget allows it. */
function losses(loss: DiskLoss | DataLoss, system: System, model: FaultModel | null): FaultFamily | null {
  const budgets = model?.budgets.filter((budget) => allows(budget, loss)) ?? [];
  return model === null || budgets.length === 0 ? null : new FaultFamily(system, { ...model, budgets });
}

/** The members that have durable state. The others are unaffected by losing a disk. */
export function membersWithDisk({ protocols }: System, { protocol, members, roles }: Deployment): readonly number[] {
  const durable = protocols[protocol]?.state.filter((variable) => variable.durable) ?? [];
  if (durable.some(({ role }) => role === null)) return members;
  const nodes = new Set(roles.filter(({ name }) => durable.some(({ role }) => role === name)).flatMap((role) => role.nodes));
  return members.filter((node) => nodes.has(node));
}

/** The most members (or the heaviest) whose disks can be lost at once, with one such set of them. */
export function lostDisks(
  loss: DiskLoss,
  { system, deployment, model, members }: Facts,
  work: Work,
): { readonly value: number; readonly faults: FaultSet } {
  const losing = losses(loss, system, model);
  if (losing === null) return { value: 0, faults: noFaults };
  const weights = loss === 'wiped_weight' ? members.nodes.map((node) => system.nodes[node]?.weight ?? 1) : undefined;
  const family = members.family(system, losing.model, ['crash'], system.network);
  const { value, faults } = family.maximum(['crash'], members.list(membersWithDisk(system, deployment)).value, work, weights);
  return { value, faults: members.faultsToGlobal(faults) };
}

/** Whether the nodes that keep their data always contain a quorum. */
export function remembering(loss: DataLoss, quorum: QuorumSystem, { system, model }: Facts, work: Work): Availability {
  const connected = { ...system, network: { ...system.network, complete: true } };
  return isAvailable(losses(loss, connected, model) ?? new FaultFamily(connected, null), quorum, work);
}

/** Whether all nodes of some quorum can suffer this loss. */
export function canLoseQuorum(loss: DataLoss, quorum: QuorumSystem, facts: Facts): boolean {
  const { system, members, model } = facts;
  const family = losses(loss, system, model);
  if (family === null) return false;
  const { among, seen } = quorumsAmong({ system, members }, [quorum]);
  return seen.some(({ value }) => canAllFail(among.family(system, family.model, ['crash'], system.network), value, facts.work()));
}
