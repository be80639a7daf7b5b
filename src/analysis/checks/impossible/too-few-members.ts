import { counted } from '../../../base/units.ts';
import { ifDecided } from '../../../base/work.ts';
import type { Finding } from '../../../findings/finding.ts';
import type { ProtocolCode } from '../../../language/model/code.ts';
import { type ProblemName, problems } from '../../../language/model/problems.ts';
import type { Deployment, FaultModel, System } from '../../../language/model/system.ts';
import type { FaultSet } from '../../../theory/quorums/fault-sets.ts';
import { originalOf } from '../../facts/alike.ts';
import type { Facts } from '../../facts/facts.ts';
import { sizeFixes } from '../../fixes/candidates.ts';
import type { FixSearch } from '../../scorecard/check-findings.ts';
import { coverWitness } from '../../wording/witnesses.ts';
import { deploymentName, faultPhrase, nodesOfGroup } from '../../wording/words.ts';
import { usesSignatures } from '../signatures.ts';
import type { SystemUnderCheck } from '../system-check.ts';
import { coverOf, type FaultSetCounts } from './covers.ts';
import { type CheckLimits, lastingFacts } from './lasting-faults.ts';

/** A lower bound on the number of members, expressed as fault sets that must not cover all members together. */
export interface MemberBound extends FaultSetCounts {
  /** The bound for the case that any member can fail, such as "n ≥ 2f + 1". */
  readonly formula: string;
  /** Why no protocol can do with fewer members. */
  readonly why: string;
  readonly source: string;
}

/**
 * DS3703: a deployment has fewer members than any protocol for its problem needs, given the faults, the timing and the
 * use of signatures. This is reported only if all requirements hold, which means that they are too weak. Otherwise the
 * violated requirement already reports the problem.
 */
export function tooFewMembers(checked: SystemUnderCheck): Finding[] {
  const { system } = checked;
  const findings: Finding[] = [];
  const largeEnough = new Set<Deployment | undefined>();
  for (const deployment of system.deployments) {
    if (largeEnough.has(originalOf(system, deployment)?.deployment)) continue;
    largeEnough.add(deployment);
    for (const model of system.faultModels) {
      const broken = brokenBound(checked, system, deployment, model);
      if (broken !== null) largeEnough.delete(deployment);
      if (broken !== null && checked.engine.rulesOf(deployment, model).isSound) findings.push(finding(checked, deployment, model, broken));
    }
  }
  return findings;
}

interface Broken {
  readonly bound: MemberBound;
  readonly problem: ProblemName;
  readonly sets: readonly FaultSet[];
}

function finding(checked: SystemUnderCheck, deployment: Deployment, model: FaultModel, { bound, problem, sets }: Broken): Finding {
  const { system, withFixes } = checked;
  const { members } = deployment;
  const inside = new Set(members);
  const groups = system.groups.filter((group) => nodesOfGroup(group).some((node) => inside.has(node)));
  const search: FixSearch = (trials) =>
    trials.find(
      groups.map((group) => ({ candidates: sizeFixes(group), monotone: true })),
      (tried) => {
        const same = tried.deployments[deployment.index];
        const under = tried.faultModels.find(({ name }) => name === model.name);
        return (
          same !== undefined &&
          under !== undefined &&
          brokenBound(checked, tried, same, under) === null &&
          trials.harm.engineOf(tried).rulesOf(same, under).isSound
        );
      },
    );
  return withFixes(search, (fixes) => ({
    code: 'DS3703',
    severity: 'error',
    span: deployment.nameSpan,
    message:
      `${deploymentName(system, deployment)} has too few members for ${problems[problem].title} under \`${model.name}\`, whatever the protocol: ` +
      `${counted(sets.length, 'allowed fault set')} ${sets.length === 1 ? 'takes' : 'take'} out all ${members.length} of them.`,
    why: bound.why,
    help: "Add members that fail independently. Other thresholds or quorums don't help. The protocol should also require more, because all its requirements hold here.",
    source: bound.source,
    notes: [
      ...sets.map((set, i) => `Set ${i + 1}: ${faultPhrase(system, set)}.`),
      `If the faults can hit any members, the bound is ${bound.formula}.`,
    ],
    labels: (system.protocols[deployment.protocol]?.solves ?? [])
      .filter((solves) => solves.problem === problem)
      .map(({ span }) => ({ span, message: 'the problem to solve' })),
    witness: coverWitness(system, members, sets),
    fixes,
    numbers: { members: members.length, sets: sets.length },
  }));
}

function brokenBound(checked: CheckLimits, system: System, deployment: Deployment, model: FaultModel): Broken | null {
  const protocol = system.protocols[deployment.protocol];
  const { members } = deployment;
  if (protocol === undefined || protocol.solves.length === 0) return null;
  const facts = lastingFacts(checked, system, deployment, model);
  for (const { problem } of protocol.solves) {
    for (const bound of boundsOf(problem, deployment, protocol, facts)) {
      // The argument needs at least two members for crash faults, and three for Byzantine faults.
      if (members.length < (bound.lying === 0 ? 2 : 3)) continue;
      const sets = ifDecided(() => coverOf(facts, members, bound));
      if (sets !== null) return { bound, problem, sets };
    }
  }
  return null;
}

const agreementSource = 'Dwork, Lynch & Stockmeyer 1988, Table I; for asynchronous systems Bracha & Toueg 1985';
const storageSource = 'Attiya, Bar-Noy & Dolev 1995; Martin, Alvisi & Dahlin 2002';

/** The known lower bounds that certainly apply to the deployment. */
export function boundsOf(problem: ProblemName, deployment: Deployment, protocol: ProtocolCode, facts: Facts): MemberBound[] {
  const { needsMajority, needsTwoThirds } = problems[problem];
  const lies = facts.family.budgetsThatReach(['byzantine'], deployment.members).length > 0;
  const stops = facts.family.budgetsThatReach(['crash', 'omission'], deployment.members).length > 0;
  const source = problem === 'atomic_storage' ? storageSource : agreementSource;
  if (facts.system.timing.model === 'synchronous') {
    if (!needsTwoThirds || !lies || problem === 'atomic_storage' || usesSignatures(protocol)) return [];
    return [
      {
        gone: 0,
        lying: 3,
        formula: 'n ≥ 3f + 1 without signatures',
        why:
          'Without signatures, a member that hears conflicting messages cannot tell whether the sender or the relay is Byzantine, however many ' +
          'rounds there are. With signatures (`Signed<T>`) and synchronous timing, fewer members are enough.',
        source: 'Pease, Shostak & Lamport 1980; for failure domains Hirt & Maurer 1997',
      },
    ];
  }
  if (needsTwoThirds && lies) {
    return [
      {
        gone: 2,
        lying: 1,
        formula: stops ? 'n ≥ 3b + 2c + 1 for b Byzantine members and c more that can stop' : 'n ≥ 3f + 1',
        why:
          "Two groups that can't reach each other must each be able to continue with a third group. If that group is Byzantine, it tells each of them " +
          'something different. Signatures do not help, because it signs both. Only trusted hardware that prevents conflicting messages would.',
        source: stops ? `${source}; with both kinds of faults Clement et al. 2009` : source,
      },
    ];
  }
  if (!needsMajority) return [];
  return [
    {
      gone: 2,
      lying: 0,
      formula: 'n ≥ 2f + 1',
      why:
        'Either of two groups may be the only survivor, so each must continue without the other. If the messages between them are only slow, both ' +
        'continue and decide differently (split brain). Waiting longer does not help, because message delay has no known limit yet.',
      source,
    },
  ];
}
