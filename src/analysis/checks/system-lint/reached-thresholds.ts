import { counted, listed } from '../../../base/units.ts';
import type { Finding } from '../../../findings/finding.ts';
import type { Expression, ProtocolCode, Statement } from '../../../language/model/code.ts';
import { deploymentEnvironment } from '../../../language/model/environment.ts';
import type { Deployment } from '../../../language/model/system.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import type { QuorumSystem } from '../../../language/model/values.ts';
import { someExpression } from '../../../language/model/walk.ts';
import { Facts } from '../../facts/facts.ts';
import { mentioned } from '../../facts/mentions.ts';
import type { Intersection } from '../../facts/quorum-facts.ts';
import { modelsOf } from '../../rules/fault-models.ts';
import { asWritten } from '../../wording/expression-text.ts';
import { quorumsWitness } from '../../wording/witnesses.ts';
import { deploymentName, faultPhrase } from '../../wording/words.ts';
import { certainty, growthOf } from '../lint/hard-coded.ts';
import { expressionsReached, statementsReached } from '../lint/reached.ts';
import { sizeReached, type Threshold, thresholdsOf } from '../lint/thresholds.ts';
import type { SystemUnderCheck } from '../system-check.ts';

/**
 * DS3803: two groups of members can reach a deciding threshold while all their common members are Byzantine.
 * DS3804: the members that are left after some faults can't reach a threshold.
 *
 * Cases that may be intended are skipped: thresholds that only ensure one correct node (f + 1), waits that can end in
 * another way (a lower threshold on the same set, or a timeout that reads it), and thresholds that equal a quorum
 * system with a requirement.
 */
export function reachedThresholds({ system, effort, shouldStop }: SystemUnderCheck): Finding[] {
  return system.deployments.flatMap((deployment) => {
    const protocol = system.protocols[deployment.protocol];
    if (protocol === undefined) return [];
    const facts = modelsOf(system).map((model) => new Facts(system, deployment, model, { effort, shouldStop }));
    return thresholdsOf(protocol).flatMap((threshold) => check(threshold, protocol, deployment, facts));
  });
}

function check(threshold: Threshold, protocol: ProtocolCode, deployment: Deployment, all: readonly Facts[]): Finding[] {
  // The roles of senders aren't tracked, so the comparison itself must show which group they come from.
  if (threshold.decides === null || threshold.among === undefined) return [];
  const growth = growthOf(threshold, protocol);
  if (growth === null || growth === 'weak') return [];
  const severity = certainty(threshold, growth, protocol);
  const [first] = all;
  if (first === undefined) return [];
  const rolesNodes = (name: string | null): readonly number[] => deployment.roles.find((role) => role.name === name)?.nodes ?? [];
  const members = threshold.among === null ? deployment.members : rolesNodes(threshold.among);
  if (members.length === 0) return [];
  const counted = sizeReached(threshold, members.length, deploymentEnvironment(first.system, deployment));
  if (counted === null || counted <= 0) return [];
  // A node that has both roles counts implicitly, in addition to the senders that it collects.
  const playsBoth = threshold.role !== threshold.among && rolesNodes(threshold.role).some((node) => members.includes(node));
  const size = playsBoth && !threshold.countsItself ? counted + 1 : counted;
  const groups: QuorumSystem = { kind: 'atleast', count: size, of: members.map((node) => ({ kind: 'node', node })) };
  if (isAskedAbout(groups, protocol, deployment)) return [];
  const found: Finding[] = [];
  for (const facts of all) {
    const answer = facts.intersect(groups, groups);
    if (answer.verdict !== 'fails' || severity === null) continue;
    found.push(apart(threshold, size, members.length, answer, facts, severity));
    break;
  }
  if (hasFallback(threshold, protocol)) return found;
  const isBeside = !threshold.countsItself && (playsBoth || threshold.role === threshold.among);
  const least = isBeside && threshold.mayHearItself ? size - 1 : size;
  for (const facts of all) {
    const answer = facts.available({ ...groups, count: least });
    if (answer.verdict === 'holds' || (answer.verdict === 'fails' && answer.how !== 'too-few')) continue;
    const left = answer.verdict === 'fails' ? answer.left.length : members.length;
    const when = answer.verdict === 'fails' ? ` if ${faultPhrase(facts.system, answer.faults)}` : '';
    found.push(unreached(threshold, least, left, when, facts, least === members.length));
    break;
  }
  return found;
}

function apart(
  threshold: Threshold,
  size: number,
  among: number,
  { split }: Intersection & { readonly verdict: 'fails' },
  facts: Facts,
  severity: 'warning' | 'information',
): Finding {
  const { system, deployment } = facts;
  const names = (nodes: readonly number[]): string[] => nodeNames(system, nodes);
  const shared =
    split.shared.length === 0
      ? 'have no member in common'
      : `overlap only in ${listed(names(split.shared))}, which can ${split.shared.length === 1 ? '' : 'all '}be Byzantine`;
  return {
    code: 'DS3803',
    severity,
    span: deployment.nameSpan,
    message: `Two groups can make conflicting decisions: ${size} of ${counted(among, 'node')} pass \`${asWritten(threshold.comparison)}\`, and two such groups can ${shared}.`,
    why: 'Each group can decide without the other. This assumes that the code counts votes, and that each node has only one.',
    help: 'Raise the threshold, or use a quorum system with `requires safety intersect(…)`.',
    source: 'Malkhi & Reiter 1998, Definition 3.1; without Byzantine nodes: Gifford 1979',
    notes: [`Example: ${listed(names(split.first), 12)} form one group, ${listed(names(split.second), 12)} another.`],
    labels: labelsOf(threshold),
    witness: quorumsWitness(system, split),
    numbers: { size, members: among, shared: split.shared.length },
  };
}

function unreached(threshold: Threshold, size: number, left: number, when: string, facts: Facts, isAll: boolean): Finding {
  const { system, deployment } = facts;
  const model = facts.model;
  return {
    code: 'DS3804',
    severity: isAll ? 'information' : 'warning',
    span: deployment.nameSpan,
    message: `${deploymentName(system, deployment)} can wait forever${when}: \`${asWritten(threshold.comparison)}\` needs ${counted(size, 'node')}, and ${left} ${left === 1 ? 'is' : 'are'} left${model === null ? '' : ` (fault model \`${model.name}\`)`}.`,
    why: 'A faulty node may never answer. A wait for all members ends only while none is faulty.',
    help: 'Add members, or give up after a timeout. A lower threshold is only safe if any two groups that reach it still overlap.',
    labels: labelsOf(threshold),
    numbers: { size, left },
  };
}

function labelsOf({ comparison, decides }: Threshold): Finding['labels'] {
  return [{ span: comparison.span, message: 'compared here' }, ...(decides ? [{ span: decides, message: 'this is decided' }] : [])];
}

/** Whether a requirement mentions an identical declared quorum system, and so already reports its problems. */
function isAskedAbout(groups: QuorumSystem, protocol: ProtocolCode, deployment: Deployment): boolean {
  const asked = mentioned(protocol.requirements, 'quorum');
  return deployment.quorums.some(({ name, system }) => asked.has(name) && JSON.stringify(system) === JSON.stringify(groups));
}

/**
 * Whether the wait can end in another way: by another test of the same set, or by a timeout that reads the set or makes
 * the same decision.
 */
function hasFallback(threshold: Threshold, protocol: ProtocolCode): boolean {
  const { state } = threshold;
  if (state === '') return true;
  if (thresholdsOf(protocol).some((other) => other !== threshold && other.state === state)) return true;
  const isState = (part: Expression): boolean => part.kind === 'state' && part.name === state;
  const isTest = (part: Expression): boolean => part.kind === 'method' && part.method === 'met' && someExpression(part, isState);
  const isDecision = ({ span }: Statement): boolean => span.uri === threshold.decides?.uri && span.start === threshold.decides.start;
  return protocol.handlers.some(({ trigger, body }) =>
    trigger.kind === 'timeout'
      ? expressionsReached(protocol, body).some(isState) || statementsReached(protocol, body).some(isDecision)
      : expressionsReached(protocol, body).some(isTest),
  );
}
