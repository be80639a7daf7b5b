import { spanNear } from '../../../base/source.ts';
import { counted } from '../../../base/units.ts';
import type { Finding, Fix } from '../../../findings/finding.ts';
import { joined } from '../../../findings/words/grammar.ts';
import type { Expression, ProtocolCode } from '../../../language/model/code.ts';
import { mentioned } from '../../facts/mentions.ts';
import { asWritten } from '../../wording/expression-text.ts';
import { contentsOf } from './contents.ts';
import { environmentOf, parametersIn, type SmallDeployment, smallDeployments } from './small-deployments.ts';
import { sizeReached, type Threshold, thresholdsOf } from './thresholds.ts';

/**
 * How a threshold grows, which reveals its purpose:
 * - `share`: as half of the members or more, so only one group at a time should reach it.
 * - `multiple`: as at least twice a parameter, like 2f + 1.
 * - `weak`: like f + 1 or n / 3, just enough to include one correct node.
 * - `fixed`: not at all. It is a number, or a parameter that is the threshold itself.
 */
export type ThresholdGrowth = 'share' | 'multiple' | 'weak' | 'fixed';

/** Classifies a threshold by evaluating it for several sizes and parameters. Null if it can't be evaluated before a run. */
export function growthOf(threshold: Threshold, protocol: ProtocolCode): ThresholdGrowth | null {
  const { comparison } = threshold;
  const names = parametersIn(comparison, protocol);
  const defaults = new Map(
    protocol.parameters.filter(({ type, value }) => type.kind === 'Int' && value === null).map(({ name }) => [name, 2]),
  );
  const at = (n: number, replaced: ReadonlyMap<string, number> = defaults): number | null =>
    sizeReached(threshold, n, environmentOf(protocol, n, replaced));
  const small = at(60);
  const large = at(120);
  if (small === null || large === null) return null;
  // Look for a parameter that enters with a factor of at least two (2f + 1), or with an offset (f + 1).
  for (const name of names) {
    const low = at(120, new Map([...defaults, [name, 10]]));
    const high = at(120, new Map([...defaults, [name, 20]]));
    const zero = at(120, new Map([...defaults, [name, 0]]));
    if (low === null || high === null || zero === null) continue;
    if (namesMembers(comparison)) continue;
    if (high - low >= 20) return 'multiple';
    if (high - low === 10 && zero - threshold.beside > 0) return 'weak';
    // The threshold is less than half of the parameter, such as a third of a committee of that size.
    if (high > low && high - low < 5) return 'weak';
  }
  // The threshold is at least half of the members. A threshold that grows more slowly may be reached by several groups.
  if (large - small >= 30) return 'share';
  // A threshold of one only asks whether anybody has answered, and isn't meant as a quorum.
  return large > small || small - threshold.beside <= 1 ? 'weak' : 'fixed';
}

/**
 * The severity to report if two disjoint groups can reach the threshold, or null if that is harmless. For 2f + 1, it
 * depends on the messages that are counted. Votes that can differ need a quorum. Repetitions of a value that an earlier
 * quorum has fixed (the READY messages of Bracha 1987, amplified by f + 1 of them) only need f + 1 correct senders, for
 * any n > 3f.
 */
export function certainty(threshold: Threshold, growth: ThresholdGrowth, protocol: ProtocolCode): 'warning' | 'information' | null {
  if (growth === 'weak') return null;
  if (growth === 'fixed') return 'information';
  if (growth === 'share') return 'warning';
  const { state } = threshold;
  const amplified = thresholdsOf(protocol).some(
    (other) => other !== threshold && other.state === state && growthOf(other, protocol) === 'weak',
  );
  const asked = quorumsAsked(protocol);
  if (amplified || asked.some((states) => states.has(state))) return null;
  return asked.length > 0 ? 'information' : 'warning';
}

/** For each `Q.met(…)` in the protocol's code, the state variables that it reads. */
function quorumsAsked(protocol: ProtocolCode): ReadonlySet<string>[] {
  const parts = [...protocol.handlers, ...protocol.functions].flatMap(({ body }) => contentsOf(body).expressions);
  return parts.filter((part) => part.kind === 'method' && part.method === 'met').map((part) => mentioned(part, 'state'));
}

function namesMembers(comparison: Expression): boolean {
  const given = mentioned(comparison, 'given');
  return given.has('n') || given.has('members') || given.has('peers') || mentioned(comparison, 'role').size > 0;
}

/**
 * DS4017: a threshold that is meant as a quorum (half of the members or more, or 2f + 1) can be reached by two disjoint
 * groups, in a deployment that the requirements allow.
 * DS4018: a threshold is written by hand although the protocol declares a quorum system for it.
 */
export function hardCodedThresholds(protocol: ProtocolCode): Finding[] {
  return thresholdsOf(protocol).flatMap((threshold) => {
    // The roles of senders aren't tracked, so the comparison itself must show which group they come from.
    if (threshold.decides === null || threshold.among === undefined) return [];
    const growth = growthOf(threshold, protocol);
    if (growth === null || growth === 'weak') return [];
    return disjoint(threshold, growth, protocol) ?? byHand(threshold, growth, protocol) ?? [];
  });
}

function disjoint(threshold: Threshold, growth: ThresholdGrowth, protocol: ProtocolCode): Finding | null {
  const severity = certainty(threshold, growth, protocol);
  if (growth === 'fixed' || severity === null) return null;
  const { comparison, collected, decides } = threshold;
  // Two groups of n - f can be disjoint if f is large enough, but bounding f is the job of the requirements.
  const free = [...parametersIn(comparison, protocol)].filter((name) => {
    const value = protocol.parameters.find((each) => each.name === name)?.value;
    return value === null || value === undefined || !namesMembers(value);
  });
  if (growth === 'share' && free.length > 0) return null;
  // Two disjoint groups reach n - 2 only in very small deployments, which the author may not have had in mind.
  if (growth === 'share' && !splitsLarge(threshold, protocol)) return null;
  const found = twoGroups(threshold, protocol);
  if (found === null) return null;
  const { at, size } = found;
  const given = [
    threshold.among === null ? `n = ${at.n}` : `${counted(at.n, 'node')} in role \`${threshold.among}\``,
    ...[...at.parameters].map(([name, value]) => `${name} = ${value}`),
  ];
  const text = asWritten(comparison);
  return {
    code: 'DS4017',
    severity,
    span: comparison.span,
    message: `Two groups can make conflicting decisions: with ${joined(given)}, any ${counted(size, 'node')} pass \`${text}\`, and so do ${size} others.`,
    why:
      growth === 'multiple'
        ? '2f + 1 votes are a quorum only if n = 3f + 1. Two groups of k among n nodes share at least 2k − n of them. They always share a correct node if k is at least ⌈(n + f + 1) / 2⌉.'
        : 'Two groups with no member in common can make conflicting decisions (split brain). A majority is ⌊n / 2⌋ + 1; if n is even, ⌈n / 2⌉ is only half.',
    help: 'Use a declared quorum system, or raise the threshold until any two groups share a node.',
    source: growth === 'multiple' ? 'Malkhi & Reiter 1998, §3; Castro & Liskov 1999' : 'Thomas 1979; Gifford 1979',
    labels: decides ? [{ span: decides, message: 'this is decided' }] : [],
    numbers: { n: at.n, size },
    fixes: fixesOf(threshold, protocol, collected),
  };
}

/** The smallest allowed deployment in which two disjoint groups reach the threshold, preferring one with at least four nodes. */
function twoGroups(threshold: Threshold, protocol: ProtocolCode): { readonly at: SmallDeployment; readonly size: number } | null {
  let tiny: { readonly at: SmallDeployment; readonly size: number } | null = null;
  for (const at of smallDeployments(protocol, parametersIn(threshold.comparison, protocol))) {
    const size = sizeReached(threshold, at.n, at.environment);
    if (size === null || size <= 0 || 2 * size > at.n) continue;
    if (at.n >= 4) return { at, size };
    tiny ??= { at, size };
  }
  return tiny;
}

/** Whether two disjoint groups reach the threshold in large deployments too. Six consecutive sizes cover rounding effects. */
function splitsLarge(threshold: Threshold, protocol: ProtocolCode): boolean {
  return [96, 97, 98, 99, 100, 101].some((n) => {
    const size = sizeReached(threshold, n, environmentOf(protocol, n, new Map()));
    return size !== null && 2 * size <= n;
  });
}

function byHand(threshold: Threshold, growth: ThresholdGrowth, protocol: ProtocolCode): Finding | null {
  const { comparison, collected, decides } = threshold;
  const asked = quorumQuestion(threshold, collected);
  if (asked === null) return null;
  const same = protocol.quorums.filter(({ name }) => isThatQuorum(threshold, name, protocol));
  const quorum = same[0] ?? (growth === 'fixed' && parametersIn(comparison, protocol).size === 0 ? onlyQuorum(protocol) : undefined);
  if (quorum === undefined) return null;
  const { name } = quorum;
  const text = asWritten(comparison);
  return {
    code: 'DS4018',
    severity: 'hint',
    span: comparison.span,
    message:
      same.length > 0
        ? `\`${text}\` repeats the quorum size of \`${name}\`.`
        : `\`${text}\` is right for one number of members only; \`${name}\` is right for any.`,
    why: "Only the declared quorum system is checked. This number isn't, and it is easy to forget when the declaration changes.",
    help: `Write \`${asked(name)}\`.`,
    labels: decides ? [{ span: decides, message: 'this is decided' }] : [],
    fixes: [{ title: `Use \`${asked(name)}\``, edits: [{ span: comparison.span, text: asked(name) }] }],
  };
}

/** A function that writes the equivalent `Q.met(…)`, or null if the comparison isn't simply about the size of a set. */
function quorumQuestion({ comparison, count, needed, beside }: Threshold, collected: Expression): ((quorum: string) => string) | null {
  if (needed === null || beside !== 0 || collected === count || comparison.operator === '==' || comparison.operator === '!=') return null;
  const nodes = collected.type.kind === 'Map' ? `${asWritten(collected)}.keys` : asWritten(collected);
  if (nodes.includes('…')) return null;
  const more = comparison.operator === '>' || comparison.operator === '>=';
  const reached = (comparison.left === count) === more;
  return (quorum) => `${reached ? '' : 'not '}${quorum}.met(${nodes})`;
}

/** Whether the threshold equals the size of the named quorum system in every small deployment. */
function isThatQuorum(threshold: Threshold, name: string, protocol: ProtocolCode): boolean {
  const free = parametersIn(threshold.comparison, protocol);
  const quorum = protocol.quorums.find((candidate) => candidate.name === name);
  if (quorum?.value) for (const parameter of parametersIn(quorum.value, protocol)) free.add(parameter);
  let compared = 0;
  for (const { n, environment } of smallDeployments(protocol, free)) {
    if (sizeReached(threshold, n, environment) !== symmetricCount(name, n, environment)) return false;
    compared++;
  }
  return compared > 1;
}

/** The k of a quorum system of the form "any k of all members". */
function symmetricCount(name: string, n: number, environment: SmallDeployment['environment']): number | undefined {
  const system = environment.quorum?.(name);
  if (system?.kind !== 'atleast' || system.of.length !== n || !system.of.every(({ kind }) => kind === 'node')) return undefined;
  return system.count;
}

function onlyQuorum(protocol: ProtocolCode): ProtocolCode['quorums'][number] | undefined {
  return protocol.quorums.length === 1 ? protocol.quorums[0] : undefined;
}

/** Fixes that are verified to make any two groups that reach the threshold intersect. */
function fixesOf(threshold: Threshold, protocol: ProtocolCode, collected: Expression): Fix[] {
  const { comparison, count, needed } = threshold;
  const fixes: Fix[] = [];
  const asked = quorumQuestion(threshold, collected);
  if (asked !== null) {
    const strong = protocol.quorums.filter(({ name }) => isStrong(name, protocol));
    for (const { name } of strong.slice(0, 1)) {
      fixes.push({ title: `Use \`${asked(name)}\``, edits: [{ span: comparison.span, text: asked(name) }], preferred: true });
    }
  }
  if (needed === null) return fixes;
  const stricter = { '>=': '>', '<': '<=', '>': null, '<=': null }[comparison.operator as string] ?? null;
  const onLeft = comparison.left === count;
  const operator = onLeft ? stricter : ({ '<=': '<', '>': '>=' }[comparison.operator as string] ?? null);
  if (operator !== null) {
    const tried = { ...comparison, operator } as Threshold['comparison'];
    if (twoGroups({ ...threshold, comparison: tried }, protocol) === null) {
      const between = spanNear(comparison.span, { start: comparison.left.span.end, end: comparison.right.span.start });
      fixes.push({ title: `Write \`${asWritten(tried)}\``, edits: [{ span: between, text: ` ${operator} ` }] });
    }
  }
  const intersecting = byzantineQuorumSize(needed, protocol);
  if (intersecting !== null && onLeft && (comparison.operator === '>=' || comparison.operator === '<')) {
    const tried = { ...comparison, right: intersecting };
    if (twoGroups({ ...threshold, comparison: tried }, protocol) === null) {
      const text = asWritten(intersecting);
      fixes.push({ title: `Write \`${text}\``, edits: [{ span: needed.span, text }] });
    }
  }
  return fixes;
}

/** ⌊(n + f) / 2⌋ + 1 for the one parameter f that a threshold names. */
function byzantineQuorumSize(needed: Expression, protocol: ProtocolCode): Expression | null {
  const [name, ...others] = parametersIn(needed, protocol);
  if (name === undefined || others.length > 0) return null;
  const { type, span } = needed;
  const combined = (left: Expression, operator: '+' | '/', right: Expression): Expression => ({
    kind: 'binary',
    left,
    operator,
    right,
    type,
    span,
  });
  const number = (value: number): Expression => ({ kind: 'literal', value, type, span });
  const both = combined({ kind: 'given', name: 'n', type, span }, '+', { kind: 'parameter', name, type, span });
  return combined(combined(both, '/', number(2)), '+', number(1));
}

/** Whether any two quorums of the named system intersect in every small deployment. */
function isStrong(name: string, protocol: ProtocolCode): boolean {
  const quorum = protocol.quorums.find((candidate) => candidate.name === name);
  const free = quorum?.value ? parametersIn(quorum.value, protocol) : new Set<string>();
  let compared = 0;
  for (const { n, environment } of smallDeployments(protocol, free)) {
    const size = symmetricCount(name, n, environment);
    if (size === undefined || 2 * size <= n) return false;
    compared++;
  }
  return compared > 1;
}
