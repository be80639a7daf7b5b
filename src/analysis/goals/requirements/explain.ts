import { getOrInsert } from '../../../base/get-or-insert.ts';
import type { Fact } from '../../../findings/explanation/explanation.ts';
import type { Finding } from '../../../findings/finding.ts';
import { withAsides } from '../../../findings/finding.ts';
import type { Deployment } from '../../../language/model/system.ts';
import { declaredChance } from '../../../theory/probability/uptimes.ts';
import type { Facts } from '../../facts/facts.ts';
import { mentioned } from '../../facts/mentions.ts';
import type { BrokenRequirement } from '../../fixes/directions.ts';
import type { FixDirection, FixTrials } from '../../fixes/fixes.ts';
import { ruledOut } from '../../harms/clauses.ts';
import { type RequirementFailure, spentBudgets } from '../../rules/breaking-faults.ts';
import { sidesApart } from '../../rules/network-notes.ts';
import { quorumsThatCannotForm } from '../../rules/unformable-quorums.ts';
import type { Sheet } from '../../scorecard/sheet.ts';
import type { NetworkViolation } from '../network/added-links.ts';
import { settingsBehind, trustHelp, unfixedAdvice, zonesHelp } from './advice.ts';
import { findingWithShare } from './affected-share.ts';
import { noQuorumFinding, notEvaluatedFinding, undecidedFinding } from './findings.ts';
import { type Failed, Violations, violationKey } from './remedies.ts';
import type { RequirementScore } from './scores.ts';

/** What differs between the requirements of a protocol and those of a network. */
export interface RequirementAdvice {
  listDirections(trials: FixTrials, broken: BrokenRequirement, violation?: NetworkViolation): FixDirection[];
  readonly notes: readonly string[];
  readonly asides?: readonly Fact[];
}

/** Reports each violation with the faults that cause it. What happens even without faults is reported once. */
export function explainRequirements(
  { card, report, remarks }: Sheet,
  deployment: Deployment,
  scores: readonly RequirementScore[],
  advice: RequirementAdvice,
): void {
  const { engine, system } = card;
  const failures = new Map<string, Failed>();
  const addNoQuorum = (name: string, facts: Facts): Failed => getOrInsert(failures, name, () => describeNoQuorum(name, facts, advice));
  const { facts: first } = engine.rulesOf(deployment, system.faultModels[0] ?? null);
  for (const name of quorumsThatCannotForm(first)) addNoQuorum(name, first);

  const addFailure = (score: RequirementScore, failure: RequirementFailure, key: string): Failed => {
    const { requirement, facts, index } = score;
    if (failure.cause.kind === 'no-quorum') return addNoQuorum(failure.cause.quorum, facts);
    const calm = engine.rulesOf(deployment, null);
    const without = facts.model === null ? failure : calm.evaluate(requirement);
    const isAlways = without.holds === false && without.cause.kind !== 'no-quorum';
    return getOrInsert(failures, isAlways ? `always ${index}` : key, () => {
      const finding = isAlways ? findingWithShare(requirement, without, calm.facts) : findingWithShare(requirement, failure, facts);
      return describeViolation(score, failure, finding, advice);
    });
  };
  for (const score of scores) {
    if (score.outcome.holds !== false) continue;
    const key = violationKey(deployment.index, score.faults, score.index);
    addFailure(score, score.outcome, key).keys.push(key);
  }

  const trusting = [...failures.values()].filter(({ trustsAll }) => trustsAll);
  for (const failure of failures.values()) {
    // If members trust each other, larger quorums don't protect against a Byzantine member.
    const isMoot =
      failure.finding.code === 'DS3003' && trusting.some((other) => other !== failure && other.broken.model === failure.broken.model);
    remarks.findings.push(isMoot ? { ...failure.finding, help: trustHelp, acceptedHelp: trustHelp } : failure.finding);
    report.use(Violations).add(failure, !isMoot);
  }
  remarks.findings.push(...describeOpen(scores));
}

function describeOpen(scores: readonly RequirementScore[]): Finding[] {
  const valueless = new Set<number>();
  return scores.flatMap(({ requirement, outcome, facts, index }) => {
    if (outcome.holds === 'undecided') return undecidedFinding(requirement, outcome, facts);
    if (outcome.holds !== 'unknown' || outcome.error === null || valueless.has(index)) return [];
    valueless.add(index);
    return notEvaluatedFinding(requirement, outcome.error, facts);
  });
}

function describeNoQuorum(name: string, facts: Facts, { listDirections }: RequirementAdvice): Failed {
  const { deployment } = facts;
  const broken = { deployment, model: null, requirement: null, byOutage: false, byZones: false, sides: [], needsDelay: false };
  return {
    keys: [],
    finding: noQuorumFinding(name, facts),
    broken,
    formless: name,
    listDirections: (trials) => listDirections(trials, broken),
  };
}

function describeViolation(
  { requirement, facts, index }: RequirementScore,
  failure: RequirementFailure,
  finding: Finding,
  advice: RequirementAdvice,
): Failed {
  const broken = brokenOf(facts, failure, index);
  return {
    keys: [],
    finding: { ...withAsides(finding, advice.asides ?? []), notes: [...(finding.notes ?? []), ...advice.notes] },
    broken,
    listDirections: (trials) => advice.listDirections(trials, broken, { requirement, failure, facts }),
    formless: null,
    isOfSize: failure.transfer !== undefined,
    trustsAll: ruledOut(failure.part) === 'byzantine',
    adviseUnfixed: () => unfixedAdvice(requirement, failure, facts),
    listSettings: () => (zonesHelp(requirement, failure, facts) === null ? settingsBehind(failure, facts) : []),
  };
}

function brokenOf(facts: Facts, outcome: RequirementFailure, requirement: number): BrokenRequirement {
  const { model } = facts;
  const spent = model === null ? [] : spentBudgets(outcome, facts, model);
  return {
    deployment: facts.deployment,
    model,
    requirement,
    byOutage: spent.some((index) => model?.budgets[index]?.kind === 'outage'),
    byZones: dependsOnZones(facts, requirement),
    needsDelay: outcome.cause.kind === 'no-delay',
    sides: sidesApart(outcome, facts),
  };
}

/** Whether the requirement is about availability and some zone declares its own availability. */
function dependsOnZones({ system, deployment }: Facts, requirement: number): boolean {
  const condition = system.protocols[deployment.protocol]?.requirements[requirement]?.condition;
  return mentioned(condition, 'intrinsic').has('availability') && system.zones.some((zone) => declaredChance(zone) !== null);
}
