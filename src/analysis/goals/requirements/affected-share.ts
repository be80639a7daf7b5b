import { formatCount, formatRatio, listed, roundTo } from '../../../base/units.ts';
import { ifDecided } from '../../../base/work.ts';
import type { Finding } from '../../../findings/finding.ts';
import { withAsides } from '../../../findings/finding.ts';
import type { Requirement } from '../../../language/model/code.ts';
import type { Sharding } from '../../../language/model/shards/sharding.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import type { FaultSet } from '../../../theory/quorums/fault-sets.ts';
import { hasFaults } from '../../../theory/quorums/fault-sets.ts';
import type { Facts } from '../../facts/facts.ts';
import { otherReplicas, type PartitionClass, shardingOf } from '../../facts/shards/partitions.ts';
import { fewestBreakingFaults, type RequirementFailure } from '../../rules/breaking-faults.ts';
import { restrictedTo } from '../../rules/needed-faults.ts';
import { listViolatingClasses, type ViolatingClass } from '../../rules/violating-classes.ts';
import { failureFinding } from './findings.ts';
import { reproduction } from './reproduction.ts';

/** A violation, and the share of all partitions that its faults affect. Without `faults`, that is the share of all violations. */
interface Damage {
  readonly violation: ViolatingClass;
  readonly faults: FaultSet | null;
  readonly share: number;
}

/** The most fault sets whose damage is compared. */
const maxCompared = 12;

/**
 * The finding for a violated requirement. If the violation depends on where a partition is, the finding is about the
 * faults that affect the most partitions, and gives their share and one of their replica sets.
 */
export function findingWithShare(requirement: Requirement, failure: RequirementFailure, facts: Facts): Finding {
  const { partition } = failure;
  const sharding = shardingOf(facts.deployment);
  if (partition === undefined || sharding === undefined) return failureFinding(requirement, failure, facts);
  const findingOf = (of: RequirementFailure, named?: FaultSet): Finding => failureFinding(requirement, of, of.partition ?? facts, named);
  if (otherReplicas(facts.system, sharding) === null) return findingOf(failure);
  const violations = ifDecided(() => listViolatingClasses(requirement, facts)) ?? [];
  const exposed = totalShare(violations);
  const damages = violations.slice(0, maxCompared).map((violation) => damageOf(requirement, violation, facts, exposed));
  // Named faults come first, because a share that no single fault set causes says less.
  const [worst] = damages.sort((a, b) => Number(b.faults !== null) - Number(a.faults !== null) || b.share - a.share);
  const finding = findingOf(worst?.violation.failure ?? failure, worst?.faults ?? undefined);
  const replicas = worst?.violation.replicas ?? partition.deployment.sharding?.replicas ?? [];
  const notes = [
    `One affected ${sharding.unit ?? 'partition'} ${sharding.assignment ? 'is' : 'can be'} on ${listed(nodeNames(facts.system, replicas), 12)}.`,
    ...(worst && exposed > worst.share + 1e-9 ? [exposedSentence(`\`${facts.model?.name}\``, exposed, sharding)] : []),
    ...(finding.notes ?? []),
    reproduction(worst?.violation.facts ?? partition, worst?.violation.failure.cause.kind === 'available' ? worst.faults : null),
  ];
  if (worst === undefined) return { ...finding, notes };
  const { count, assignment, unit = 'partition' } = sharding;
  const extent = { count, unit, share: rounded(worst.share), isAssigned: assignment !== null, isAtOnce: worst.faults !== null };
  return {
    ...withAsides(finding, [{ kind: 'partitions', name: facts.deployment.called, ...extent }]),
    notes,
    numbers: { ...finding.numbers, affected_share: rounded(worst.share), exposed_share: rounded(exposed) },
  };
}

/** How much is affected by one fault set or another of a fault model. */
function exposedSentence(model: string, share: number, sharding: Sharding): string {
  const { count, assignment, unit = 'partition' } = sharding;
  if (count !== 1 || assignment !== null) {
    return `Other faults that ${model} allows hit other ${unit}s. In total, that puts ${shareText(share, sharding)} at risk.`;
  }
  const where = rounded(share) === 1 ? `Whichever nodes hold the ${unit}` : `For ${shareText(share, sharding)}`;
  return `${where}, ${model} allows a fault that affects it.`;
}

function totalShare(classes: readonly PartitionClass[]): number {
  return classes.reduce((sum, { share }) => sum + share, 0);
}

/** Removes the noise of floating-point sums, which depends on the order of the nodes. */
function rounded(share: number): number {
  return roundTo(share, 10);
}

function damageOf(requirement: Requirement, violation: ViolatingClass, facts: Facts, exposed: number): Damage {
  const { failure } = violation;
  const { model } = facts;
  const needsSplit = failure.cause.kind === 'available' && failure.cause.loss.how === 'partition';
  const faults = needsSplit ? null : ifDecided(() => fewestBreakingFaults(requirement, failure, violation.facts));
  if (model === null || faults === null || !hasFaults(faults)) return { violation, faults: null, share: exposed };
  const clause = { ...requirement, condition: failure.part };
  const share = ifDecided(() => totalShare(listViolatingClasses(clause, facts.under(restrictedTo(faults, model)))));
  return share ? { violation, faults, share } : { violation, faults: null, share: exposed };
}

/** "an expected 50% of the 12 partitions", or for an assignment "6 of the 12 partitions (50%)". */
function shareText(share: number, { count, assignment, unit = 'partition' }: Sharding): string {
  const partitions = count === null ? `${unit}s` : `${formatCount(count)} ${unit}s`;
  const ratio = formatRatio(rounded(share));
  if (rounded(share) === 1) return count === 1 ? `the only ${unit}, whichever nodes hold it` : `all ${partitions}`;
  if (assignment !== null) return `${formatCount(Math.round(share * assignment.length))} of the ${partitions} (${ratio})`;
  return count === 1 ? `${ratio} of the possible placements of the ${unit}` : `an expected ${ratio} of the ${partitions}`;
}
