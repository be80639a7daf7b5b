import type { Fault } from '../../findings/explanation/trigger.ts';
import { type OutcomeName, predicateOf } from '../../findings/outcomes.ts';
import type { Requirement } from '../../language/model/code.ts';
import { isNetworkFigure } from '../../language/model/network-goal.ts';
import type { FaultModel } from '../../language/model/system.ts';
import { withDomains } from '../../theory/quorums/domain-faults.ts';
import { type FaultKinds, type FaultSet, noFaults, unresponsive } from '../../theory/quorums/fault-sets.ts';
import { Facts, kindsCounted } from '../facts/facts.ts';
import { longestPartition } from '../facts/longest-partition.ts';
import { budgetsThatLose, type DataLoss, type DiskLoss, diskLosses } from '../facts/lost-disks.ts';
import { listCuts, listDamage, listFaults, listLosses, partitionFault } from '../facts/named-faults.ts';
import { evaluateRequirement, type RequirementOutcome } from './evaluate.ts';
import { neededFaults } from './needed-faults.ts';
import { namesNetwork } from './network-notes.ts';

export type RequirementFailure = RequirementOutcome & { readonly holds: false };

/** An allowed fault set that violates a requirement. Null if no fault is needed, or if no single set can be named. */
export function breakingFaults({ cause, used, partition, network, load, counted }: RequirementFailure, whole: Facts): FaultSet | null {
  const facts = partition ?? whole;
  if (cause.kind === 'available') return cause.loss.faults;
  if (cause.kind === 'explained') return cause.refutation.faults?.sets.length === 1 ? (cause.refutation.faults.sets[0] as FaultSet) : null;
  if (cause.kind !== 'numbers') return null;
  if (network) return network.faults;
  if (load) return load.faults;
  // For network clauses, the fault counts say how many nodes may fail, but not which nodes form the cut.
  return namesNetwork(used) ? null : (facts.reaching(used) ?? counted ?? null);
}

/** Like `breakingFaults`, but without the faults that aren't needed for the violation. */
export function fewestBreakingFaults(requirement: Requirement, failure: RequirementFailure, facts: Facts): FaultSet | null {
  const { cause } = failure;
  // If two quorums share only Byzantine members, those members are the faults.
  const faults = cause.kind === 'intersect' ? { ...noFaults, byzantine: cause.split.faulty } : breakingFaults(failure, facts);
  // A fault set that leaves no quorum is already minimal.
  if (faults === null || cause.kind === 'available' || failure.network || failure.load) return faults;
  const needed = neededFaults(requirement, faults, failure.partition ?? facts);
  return needed && withDomains(facts.system, facts.model, needed);
}

/** The faults behind a violation, by name. */
export function listBreakingFaults(
  failure: RequirementFailure,
  facts: Facts,
  faults: FaultSet | null = breakingFaults(failure, facts),
): Fault[] {
  const { cause, network } = failure;
  const { system } = facts;
  if (network && cause.kind !== 'available') return listDamage(system, network);
  if (failure.load) return [...listFaults(system, failure.load.faults), ...listCuts(system, failure.load.cut)];
  const lost = lossOf(failure, facts);
  const isSplitToo = failure.counted !== undefined && failure.used.has('longest_partition') && longestPartition(facts) !== 0;
  return [
    ...listFaults(system, faults ?? noFaults),
    ...(lost ? listLosses(system, lost.loss, lost.faults) : []),
    ...(cause.kind === 'available' && cause.loss.how === 'partition' ? [{ ...partitionFault, lasts: Infinity }] : []),
    ...(isSplitToo ? [partitionFault] : []),
  ];
}

/** The lost disks or writes that a requirement is about, if any. */
export function lossOf(
  { cause, used }: RequirementFailure,
  facts: Facts,
): { readonly loss: DiskLoss | DataLoss; readonly faults: FaultSet } | null {
  if (cause.kind === 'explained') return cause.refutation.forgotten ?? null;
  const loss = cause.kind === 'numbers' ? diskLosses.find((name) => used.has(name)) : undefined;
  if (loss === undefined) return null;
  const { faults, value } = facts.lostDisks(loss);
  return value === 0 ? null : { loss, faults };
}

export function failsWithoutFaults(requirement: Requirement, { system, deployment }: Facts): boolean {
  return evaluateRequirement(requirement, new Facts(system, deployment, null)).holds === false;
}

/** Outcomes in a phrase that has no subject: "can lose writes", "unsafe". */
export function outcomeWords(outcomes: readonly OutcomeName[]): string {
  return predicateOf(outcomes).replace(/^is /, '');
}

/** Indices of the budgets that allow the faults shown. */
export function spentBudgets(failure: RequirementFailure, facts: Facts, model: FaultModel): number[] {
  const { cause, used } = failure;
  const { members } = facts.deployment;
  if (cause.kind === 'intersect') {
    return cause.split.faulty.length > 0 ? facts.family.budgetsThatReach(['byzantine'], members) : [];
  }
  const partitions = model.budgets.flatMap((budget, index) => (budget.kind === 'partition' ? [index] : []));
  if (used.has('longest_partition') || failure.network?.sides) return partitions;
  const lost = lossOf(failure, facts);
  const losing = lost === null ? [] : budgetsThatLose(lost.loss, model);
  const sets = shownSets(failure, facts);
  if (sets.length === 0) return [...losing];
  const present = (kind: string): boolean =>
    sets.some(
      (faults) =>
        (kind === 'crash' && faults.crashed.length > 0) ||
        (kind === 'omission' && faults.omitting.length > 0) ||
        (kind === 'byzantine' && faults.byzantine.length > 0) ||
        (kind === 'timing' && faults.slow.length > 0) ||
        (kind === 'outage' && faults.outages.length > 0),
    );
  const spent = facts.family
    .budgetsThatReach([...kindsBehind(failure)], members)
    .filter((index) => present(model.budgets[index]?.kind ?? ''));
  const others = cause.kind === 'available' && cause.loss.how === 'partition' ? partitions : [];
  return [...new Set([...spent, ...losing, ...others])];
}

/** The fault sets that a finding's numbers and text refer to. */
function shownSets(failure: RequirementFailure, facts: Facts): readonly FaultSet[] {
  const { cause, used } = failure;
  if (cause.kind === 'explained') return cause.refutation.faults?.sets ?? [];
  const faults = breakingFaults(failure, facts) ?? (cause.kind === 'numbers' ? facts.reaching(used) : null);
  return faults === null ? separateSets(failure, facts) : [faults];
}

/** If no single fault set attains all the fault counts of a requirement, returns the worst set for each count. */
export function separateSets({ cause, used, network }: RequirementFailure, facts: Facts): readonly FaultSet[] {
  if (cause.kind !== 'numbers' || network || facts.reaching(used) !== null) return [];
  return [...used].flatMap((name) => {
    const quantity = facts.quantity(name);
    return quantity !== undefined && quantity.value > 0 ? [quantity.faults] : [];
  });
}

function kindsBehind({ cause, used }: RequirementFailure): FaultKinds {
  if (cause.kind === 'available') return unresponsive;
  if (cause.kind === 'explained') return cause.refutation.faults?.kinds ?? [];
  return [...used].flatMap((name) => (isNetworkFigure(name) ? unresponsive : (kindsCounted(name) ?? [])));
}

/** Without a quorum a deployment certainly stops, unless Byzantine members or members that drop messages happen to answer. */
export function isCertainStop({ outcomes }: Requirement, { cause }: RequirementFailure): boolean {
  if (outcomes.some((outcome) => outcome !== 'stops') || cause.kind !== 'available') return false;
  return cause.loss.faults.byzantine.length + cause.loss.faults.omitting.length === 0;
}

/** The verb phrase for a violation. */
export function breakWords(requirement: Requirement, failure: RequirementFailure): string {
  return isCertainStop(requirement, failure) ? 'stops' : outcomeWords(requirement.outcomes);
}
