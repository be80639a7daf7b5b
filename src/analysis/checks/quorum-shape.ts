import type { Span } from '../../base/source.ts';
import { counted, formatNumber, listed } from '../../base/units.ts';
import { ifDecided } from '../../base/work.ts';
import type { Finding, FindingCode, Label } from '../../findings/finding.ts';
import type { Deployment, System } from '../../language/model/system.ts';
import { nodeNames } from '../../language/model/text/node-names.ts';
import { isQuorum } from '../../language/model/value-operations.ts';
import type { QuorumSystem } from '../../language/model/values.ts';
import { compile, holds } from '../../theory/quorums/formula.ts';
import { noQuorumHelp } from '../goals/requirements/advice.ts';
import { noQuorumWhy } from '../goals/requirements/findings.ts';
import { deploymentName } from '../wording/words.ts';
import { listRepeated } from './federated/shape.ts';
import type { SystemUnderCheck } from './system-check.ts';

/** A quorum system, with the place in the source at which its findings are reported. */
interface Placed {
  /** The name, quoted for messages. */
  readonly name: string;
  readonly system: QuorumSystem;
  readonly span: Span;
  readonly labels: readonly Label[];
  /** A suffix for messages, such as " in `P` on `replica`". */
  readonly where: string;
  readonly ofSystem: boolean;
}

/**
 * Mistakes in quorum systems that don't depend on any requirement: the empty set is a quorum, a node counts twice under
 * one threshold, or a part needs more nodes than it has. Each distinct quorum system is reported once.
 */
export function quorumShapeFindings({ system }: SystemUnderCheck): Finding[] {
  const findings: Finding[] = [];
  const seen = new Set<string>();
  const passed = new Set(system.deployments.flatMap((deployment) => deployment.arguments.map(({ value }) => JSON.stringify(value))));
  for (const placed of [...ofSystem(system), ...system.deployments.flatMap((deployment) => ofDeployment(system, deployment))]) {
    for (const { key, finding } of shapeOf(placed, system)) {
      // If a quorum that can't form is passed to a `run` or declared by a protocol, the requirements check reports it.
      if (finding.code === 'DS3007' && (!placed.ofSystem || passed.has(JSON.stringify(placed.system)))) continue;
      if (!seen.has(key)) findings.push(finding);
      seen.add(key);
    }
  }
  return findings;
}

function ofSystem({ quorums }: System): Placed[] {
  return quorums.map(({ name, system, nameSpan }) => ({
    name: `\`${name}\``,
    system,
    span: nameSpan,
    labels: [],
    where: '',
    ofSystem: true,
  }));
}

function ofDeployment(system: System, deployment: Deployment): Placed[] {
  const where = ` in ${deploymentName(system, deployment)}`;
  const place = (name: string, of: QuorumSystem, span: Span, labels: readonly Label[]): Placed => ({
    name: `\`${name}\``,
    system: of,
    span,
    labels,
    where,
    ofSystem: false,
  });
  return [
    ...deployment.arguments.flatMap(({ name, value, span }) =>
      isQuorum(value) ? place(name, value, span ?? deployment.nameSpan, []) : [],
    ),
    ...deployment.quorums.flatMap(({ name, system: of, span }) =>
      of === null ? [] : place(name, of, deployment.nameSpan, [{ span, message: `the quorums of \`${name}\`` }]),
    ),
  ];
}

function shapeOf(
  { name, system: quorum, span, labels, where }: Placed,
  system: System,
): { readonly key: string; readonly finding: Finding }[] {
  if (quorum.kind === 'slices') return [];
  const found: { key: string; finding: Finding }[] = [];
  const report = (code: FindingCode, part: QuorumSystem, finding: Omit<Finding, 'code' | 'span' | 'labels'>): void => {
    found.push({ key: `${code} ${JSON.stringify(part)}`, finding: { code, span, labels, ...finding } });
  };
  const nobody = new Uint8Array(system.nodes.length);
  const everybody = new Uint8Array(system.nodes.length).fill(1);
  const forms = meets(quorum, everybody);
  if (forms === false) {
    report('DS3007', quorum, {
      severity: 'error',
      message: `${name} can never form a quorum${where}, even with every node up.`,
      why: noQuorumWhy,
      help: noQuorumHelp,
    });
    return found;
  }
  if (meets(quorum, nobody) === true) {
    report('DS3104', quorum, {
      severity: 'warning',
      message: `An empty set counts as a quorum of ${name}${where}.`,
      why: 'A threshold of zero is met before any member has answered, so an operation that needs this quorum waits for no one.',
      help: 'Use a threshold of at least 1.',
    });
    return found;
  }
  const visit = (part: QuorumSystem): void => {
    if (part !== quorum && meets(part, everybody) === false) {
      report('DS3106', part, {
        severity: 'warning',
        message: `One part of ${name}${where} can never be met: ${deadWords(part)}.`,
        why: 'No quorum can include this part, so quorums have to form from the other parts alone.',
        help: 'Lower its threshold, or add nodes to it.',
      });
      return;
    }
    if (part.kind !== 'atleast') return;
    const twice = repeated(part, system);
    if (twice.length > 0) {
      report('DS3105', part, {
        severity: 'hint',
        message: `${listed(twice)} ${twice.length === 1 ? 'has' : 'have'} more than one vote in ${name}${where}: one threshold lists ${twice.length === 1 ? 'it' : 'them'} more than once.`,
        why: `Each mention counts towards the ${part.count} of ${part.of.length}, so fewer nodes are enough.`,
        help: "List each node once. To give a node more votes, use `weighted` and the node's `weight`.",
      });
    }
    for (const inner of part.of) visit(inner);
  };
  visit(quorum);
  return found;
}

/** Whether the present nodes contain a quorum, or null if the weights are too large to add up. */
function meets(system: QuorumSystem, present: Uint8Array): boolean | null {
  return ifDecided(() => holds(compile(system), present));
}

function deadWords(part: QuorumSystem): string {
  if (part.kind === 'atleast' && part.of.length < part.count) return `it needs ${part.count} of ${part.of.length}`;
  if (part.kind === 'weighted') {
    const total = part.weights.reduce((sum, weight) => sum + weight, 0);
    return `it needs a weight of ${formatNumber(part.threshold)}, and its ${counted(part.nodes.length, 'node')} have ${formatNumber(total)}`;
  }
  return 'even all nodes together are not enough';
}

/** The nodes that a threshold counts more than once. Duplicates make no difference if it needs one part or all of them. */
function repeated(part: QuorumSystem & { readonly kind: 'atleast' }, system: System): string[] {
  if (part.count <= 1 || part.count >= part.of.length) return [];
  return nodeNames(system, listRepeated(part));
}
