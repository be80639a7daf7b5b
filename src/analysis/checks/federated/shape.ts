import type { Span } from '../../../base/source.ts';
import { counted, listed } from '../../../base/units.ts';
import type { Finding, Label } from '../../../findings/finding.ts';
import type { Expression } from '../../../language/model/code.ts';
import { deploymentEnvironment, systemEnvironment } from '../../../language/model/environment.ts';
import type { Environment } from '../../../language/model/evaluate/evaluate.ts';
import { nodesOfQuorum } from '../../../language/model/quorum-values.ts';
import type { System } from '../../../language/model/system.ts';
import type { SystemCode } from '../../../language/model/system-code.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import { isQuorum, nodesOf } from '../../../language/model/value-operations.ts';
import type { QuorumSystem } from '../../../language/model/values.ts';
import { tryEvaluate } from '../../facts/expressions.ts';
import { deploymentName } from '../../wording/words.ts';
import type { SystemUnderCheck } from '../system-check.ts';

/** A `slices` expression as it is written, with each entry evaluated. */
interface WrittenSlices {
  /** The name of the quorum system, quoted for messages. */
  readonly name: string;
  readonly nameSpan: Span;
  readonly entries: readonly Entry[];
}

interface Entry {
  readonly nodes: readonly number[];
  readonly needs: QuorumSystem;
  readonly span: Span;
  readonly nodesSpan: Span;
}

/** The deepest nesting that stellar-core accepts in a quorum set. */
const maxDepth = 4;

/** DS32xx: mistakes in federated quorum slices that don't depend on any requirement. */
export function federatedShapeFindings({ code, system }: SystemUnderCheck): Finding[] {
  const written = [...ofSystem(code, system), ...ofProtocols(system)];
  const findings = written.flatMap((slices) => [
    ...repeatedEntries(slices, system),
    ...trustedWithoutSlices(slices, system),
    ...slices.entries.flatMap((entry) => oddNeeds(entry, slices, system)),
  ]);
  return [...findings, ...(written.length === 0 ? [] : notTakingPart(system))];
}

function ofSystem(code: SystemCode, system: System): WrittenSlices[] {
  if (code.quorums.every(({ value }) => value.kind !== 'slices')) return [];
  const known = new Map<string, QuorumSystem>();
  const environment: Environment = { ...systemEnvironment(system), quorum: (name) => known.get(name) };
  return code.quorums.flatMap(({ name, value, nameSpan }) => {
    const evaluated = tryEvaluate(value, environment);
    if (evaluated !== undefined && isQuorum(evaluated)) known.set(name, evaluated);
    const entries = entriesOf(value, environment);
    return entries === null ? [] : { name: `\`${name}\``, nameSpan, entries };
  });
}

/** The slices declared in protocols, once per deployment. Slices from another file are reported at the `run`. */
function ofProtocols(system: System): WrittenSlices[] {
  return system.deployments.flatMap((deployment) => {
    const quorums = system.protocols[deployment.protocol]?.quorums ?? [];
    if (quorums.every(({ value }) => value?.kind !== 'slices')) return [];
    const environment = deploymentEnvironment(system, deployment);
    return quorums.flatMap(({ name, value, nameSpan }) => {
      const entries = value === null ? null : entriesOf(value, environment);
      if (entries === null) return [];
      const at = (span: Span): Span => (span.uri === system.uri ? span : deployment.nameSpan);
      const placed = entries.map((entry) => ({ ...entry, span: at(entry.span), nodesSpan: at(entry.nodesSpan) }));
      return { name: `\`${name}\``, nameSpan: at(nameSpan), entries: placed };
    });
  });
}

function entriesOf(value: Expression, environment: Environment): Entry[] | null {
  if (value.kind !== 'slices') return null;
  return value.entries.flatMap(({ nodes, needs, span }) => {
    const of = nodesOf(tryEvaluate(nodes, environment) ?? null);
    const quorum = tryEvaluate(needs, environment);
    if (!of || quorum === undefined || !isQuorum(quorum)) return [];
    return { nodes: of, needs: quorum, span, nodesSpan: nodes.span };
  });
}

function repeatedEntries({ name, entries }: WrittenSlices, system: System): Finding[] {
  const first = new Map<number, Entry>();
  return entries.flatMap((entry) => {
    const twice = entry.nodes.filter((node) => first.has(node));
    for (const node of entry.nodes) if (!first.has(node)) first.set(node, entry);
    const earlier = first.get(twice[0] ?? -1);
    if (earlier === undefined) return [];
    return {
      code: 'DS3208',
      severity: 'error' as const,
      span: entry.nodesSpan,
      message: `${listed(nodeNames(system, twice))} already ${twice.length === 1 ? 'has' : 'have'} slices in ${name}.`,
      why: 'A node has only one quorum set, so only its first entry counts.',
      help: 'Remove one entry, or combine them: `atleast(1, [first, second])`.',
      labels: [{ span: earlier.nodesSpan, message: 'first entry' }],
    };
  });
}

function trustedWithoutSlices({ name, nameSpan, entries }: WrittenSlices, system: System): Finding[] {
  const has = new Set(entries.flatMap(({ nodes }) => nodes));
  const missing = new Map<number, Entry>();
  for (const entry of entries)
    for (const node of nodesOfQuorum(entry.needs)) if (!has.has(node) && !missing.has(node)) missing.set(node, entry);
  if (missing.size === 0) return [];
  const nodes = [...missing.keys()].sort((a, b) => a - b);
  const labels: Label[] = [...new Set(missing.values())].slice(0, 3).map((entry) => ({ span: entry.nodesSpan, message: 'trusted here' }));
  return [
    {
      code: 'DS3202',
      severity: 'warning',
      span: nameSpan,
      message: `Other nodes trust ${listed(nodeNames(system, nodes))} in ${name}, but ${nodes.length === 1 ? 'it has' : 'they have'} no slices.`,
      why: 'A node without slices is in no quorum, so it counts as crashed.',
      help: `Give ${nodes.length === 1 ? 'it' : 'each of them'} slices, or remove ${nodes.length === 1 ? 'it' : 'them'} from the slices of other nodes.`,
      labels,
    },
  ];
}

function oddNeeds({ nodes, needs, span }: Entry, { name }: WrittenSlices, system: System): Finding[] {
  const who = listed(nodeNames(system, nodes));
  const findings: Finding[] = [];
  const report = (finding: Omit<Finding, 'span'>): void => {
    if (findings.every(({ code }) => code !== finding.code)) findings.push({ span, ...finding });
  };
  const visit = (part: QuorumSystem, depth: number): void => {
    if (part.kind === 'slices' || part.kind === 'node') return;
    const size = part.kind === 'atleast' ? part.of.length : part.weights.reduce((sum, weight) => sum + weight, 0);
    const threshold = part.kind === 'atleast' ? part.count : part.threshold;
    if (threshold <= 0) {
      report({
        code: 'DS3203',
        severity: 'warning',
        message: `The slices of ${who} in ${name} have a threshold of 0, which is always met.`,
        why: 'A node that needs no others is a quorum by itself. Other quorums can decide differently.',
        help: 'Use a threshold of at least 1.',
      });
      return;
    }
    if (threshold > size) {
      report({
        code: 'DS3204',
        severity: 'warning',
        message: `The slices of ${who} in ${name} can never be met: they need ${threshold} of ${size}.`,
        why: 'This set adds nothing. At the outermost level, it keeps the node out of every quorum.',
        help: `Use a threshold of at most ${size}.`,
      });
    }
    if (part.kind === 'weighted') return;
    const twice = listRepeated(part);
    if (twice.length > 0) {
      report({
        code: 'DS3205',
        severity: 'warning',
        message: `The slices of ${who} in ${name} list ${listed(nodeNames(system, twice))} more than once.`,
        why: 'Each mention counts as a vote, so fewer nodes than the threshold are enough. stellar-core rejects such a quorum set.',
        help: 'List each validator once.',
      });
    }
    if (depth > maxDepth) {
      report({
        code: 'DS3206',
        severity: 'hint',
        message: `The slices of ${who} in ${name} are nested more than ${maxDepth} levels deep.`,
        why: 'stellar-core rejects quorum sets with more than four levels. dsys itself has no such limit.',
        help: 'Merge levels that have only one part.',
      });
    }
    const least = depth === 1 ? size - Math.floor((size - 1) / 3) : size - Math.floor((size - 1) / 2);
    if (threshold < least) {
      report({
        code: 'DS3207',
        severity: 'hint',
        message: `The slices of ${who} in ${name} need only ${threshold} of ${counted(size, part.of.every(({ kind }) => kind === 'node') ? 'node' : 'part')}; Stellar recommends ${least} (${depth === 1 ? '67%' : '51%'}).`,
        headline: `These slices have a threshold of ${threshold}, and Stellar recommends ${least}`,
        why: 'Stellar recommends 67% at the outermost level (a third can be Byzantine) and 51% within an organization (any two majorities overlap). What is safe depends on the whole network: check it with `requires safety intersect(…)`.',
        help: `Use ${least}, or keep the lower threshold if the quorums of the network still overlap.`,
      });
    }
    for (const inner of part.of) visit(inner, depth + 1);
  };
  visit(needs, 1);
  return findings;
}

/** DS3209: nodes that have slices in a deployment's quorum system but don't run the protocol. */
function notTakingPart(system: System): Finding[] {
  return system.deployments.flatMap((deployment) => {
    const inside = new Set(deployment.members);
    const all = [
      ...deployment.arguments.flatMap(({ name, value }) => (isQuorum(value) ? [{ name, quorum: value }] : [])),
      ...deployment.quorums.flatMap(({ name, system: quorum }) => (quorum === null ? [] : [{ name, quorum }])),
    ];
    return all.flatMap(({ name, quorum }) => {
      if (quorum.kind !== 'slices') return [];
      const outside = [...new Set(quorum.slices.map(({ node }) => node))].filter((node) => !inside.has(node)).sort((a, b) => a - b);
      if (outside.length === 0) return [];
      return {
        code: 'DS3209',
        severity: 'warning' as const,
        span: deployment.nameSpan,
        message: `${listed(nodeNames(system, outside))} ${outside.length === 1 ? 'has' : 'have'} slices in \`${name}\`, but ${outside.length === 1 ? "isn't a member" : "aren't members"} of ${deploymentName(system, deployment)}.`,
        why: "Only nodes that run the protocol answer, so the other nodes can't count towards a quorum.",
        help: 'Run the protocol on them too, or remove them from the slices.',
      };
    });
  });
}

/** The nodes that are listed more than once directly under one threshold. */
export function listRepeated(part: QuorumSystem & { readonly kind: 'atleast' }): number[] {
  const seen = new Set<number>();
  const twice = new Set<number>();
  for (const inner of part.of) {
    if (inner.kind !== 'node') continue;
    if (seen.has(inner.node)) twice.add(inner.node);
    seen.add(inner.node);
  }
  return [...twice].sort((a, b) => a - b);
}
