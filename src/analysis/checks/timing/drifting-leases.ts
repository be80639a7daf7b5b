import { WeakMemo } from '../../../base/memo.ts';
import { formatDuration, formatRatio, listed } from '../../../base/units.ts';
import type { Finding } from '../../../findings/finding.ts';
import type { Expression, ProtocolCode } from '../../../language/model/code.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import type { Type } from '../../../language/model/types.ts';
import { largestDrift } from '../../facts/drift.ts';
import { subexpressions } from '../../facts/expressions.ts';
import { mentioned } from '../../facts/mentions.ts';
import { deploymentName } from '../../wording/words.ts';
import { contentsOf } from '../lint/contents.ts';
import type { SystemUnderCheck } from '../system-check.ts';

/**
 * DS3404: a protocol seems to use leases on nodes whose clocks drift, but no requirement mentions `drift`. Leases are
 * recognized by durations in messages and comparisons of `now` with stored state. The protocol may have its own safety
 * margin, so the finding is only informational.
 */
export function driftingLeases({ system }: SystemUnderCheck): Finding[] {
  const findings: Finding[] = [];
  for (const deployment of system.deployments) {
    const protocol = system.protocols[deployment.protocol];
    const drift = largestDrift(system, deployment.members);
    if (protocol === undefined || drift <= 0 || drift >= 1 || deployment.members.length < 2) continue;
    const lease = leaseOf(protocol);
    if (lease === null || mentioned(protocol.requirements, 'given').has('drift')) continue;
    const earlier = (2 * drift) / (1 + drift);
    const drifting = deployment.members.filter((node) => largestDrift(system, [node]) === drift);
    findings.push({
      code: 'DS3404',
      severity: 'information',
      span: deployment.nameSpan,
      message: `Two nodes of ${deploymentName(system, deployment)} can hold a lease at once, unless there is a margin: with clocks that drift by ${formatRatio(drift)}, the holder of a 10s lease must stop ${formatDuration(earlier * 10e9)} early.`,
      why: `It sends durations (${listed(lease.messages)}) and compares \`now\` with stored times, so two clocks measure the same lease. With drift ρ, a duration d lasts between d/(1 + ρ) and d/(1 − ρ). The holder must stop after d(1 − ρ)/(1 + ρ) on its own clock, counted from before it asked.`,
      help: `Let the holder stop ${formatRatio(earlier)} earlier, or let the granter wait longer. Then declare the drift that this allows: \`requires safety drift <= ${formatRatio(drift)}\`.`,
      source: 'Gray & Cheriton 1989',
      labels: [{ span: lease.comparison.span, message: 'compared with the clock here' }],
      witness: { kind: 'nodes', nodes: nodeNames(system, drifting.slice(0, 5)) },
      numbers: { drift, earlier },
    });
  }
  return findings;
}

interface Lease {
  readonly comparison: Expression;
  /** The sent messages that contain a duration. */
  readonly messages: readonly string[];
}

const known = new WeakMemo<ProtocolCode, Lease | null>();

function leaseOf(protocol: ProtocolCode): Lease | null {
  return known.get(protocol, findLease);
}

function findLease(protocol: ProtocolCode): Lease | null {
  const bodies = [...protocol.handlers, ...protocol.functions].map(({ body }) => contentsOf(body));
  const comparison = bodies.flatMap(({ expressions }) => expressions).find(comparesStored);
  const sent = new Set<string>();
  for (const statement of bodies.flatMap(({ statements }) => statements)) {
    if (statement.kind === 'send' || statement.kind === 'broadcast' || statement.kind === 'reply-message') sent.add(statement.message);
  }
  const messages = protocol.messages.filter(
    ({ name, fields }) => sent.has(name) && fields.some(({ type }) => holdsDuration(type, protocol)),
  );
  return comparison === undefined || messages.length === 0 ? null : { comparison, messages: messages.map(({ name }) => name) };
}

/** Whether a comparison involves both the clock and state, as in `now < lease_until` or `now - granted < lease`. */
function comparesStored(comparison: Expression): boolean {
  if (comparison.kind !== 'binary' || !['<', '<=', '>', '>='].includes(comparison.operator)) return false;
  const parts = subexpressions(comparison);
  const readsClock = parts.some((part) => part.kind === 'given' && (part.name === 'now' || part.name === 'monotonic'));
  return readsClock && parts.some(({ kind }) => kind === 'state');
}

function holdsDuration(type: Type, protocol: ProtocolCode, seen: readonly string[] = []): boolean {
  if (type.kind === 'Duration') return true;
  if (type.kind === 'Record') {
    if (seen.includes(type.name)) return false;
    const fields = protocol.records.find(({ name }) => name === type.name)?.fields ?? [];
    return fields.some((field) => holdsDuration(field.type, protocol, [...seen, type.name]));
  }
  if (type.kind === 'Map') return holdsDuration(type.value, protocol, seen);
  return 'of' in type && holdsDuration(type.of, protocol, seen);
}
