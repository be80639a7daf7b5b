// Finds the state variables that a violated property reads, and the nodes that its counterexample names.

import { LIBRARY_SCHEME, type Span } from '../../../base/source.ts';
import type { Explanation } from '../../../findings/explanation/explanation.ts';
import type { Expression, Property, ProtocolCode } from '../../../language/model/code.ts';
import type { System } from '../../../language/model/system.ts';
import { walkExpression, walkStatements } from '../../../language/model/walk.ts';
import type { Violation } from '../result.ts';

export interface BrokenProperty {
  readonly span: Span;
  readonly documentation: string;
  /** Whether it has a `within`. */
  readonly hasDeadline: boolean;
  /** Names of state variables, in the order in which it reads them. */
  readonly variables: readonly string[];
  /** The nodes that its counterexample names and whose state it reads, ascending, each with these variables. */
  readonly witnesses: readonly Witness[];
}

export interface Witness {
  readonly node: number;
  readonly variables: readonly string[];
}

export function brokenProperty(system: System, nodeNames: readonly string[], violation: Violation): BrokenProperty {
  const protocol = system.protocols[system.deployments[violation.deployment]?.protocol ?? -1];
  const written = protocol && declarationOf(protocol, violation);
  if (!written) return brokenAssert(protocol, nodeNames, violation);
  const { condition, nameSpan: span, documentation } = written;
  const read = stateRead(condition, protocol);
  const witnesses = namedNodes(nodeNames, violation.detail).flatMap(({ name, node }): Witness[] => {
    const variables = read.get(name);
    return variables ? [{ node, variables: [...variables] }] : [];
  });
  const distinct = witnesses.filter(({ node }, at) => witnesses.findIndex((other) => other.node === node) === at);
  const variables = [...new Set([...read.values()].flatMap((names) => [...names]))];
  const hasDeadline = 'within' in written && written.within !== null;
  return { span, documentation, hasDeadline, variables, witnesses: distinct.sort((a, b) => a.node - b.node) };
}

function declarationOf(protocol: ProtocolCode, violation: Violation): Property | undefined {
  return propertiesOf(protocol).find(({ name, span }) => name === violation.property && span.start === violation.span.start);
}

export type Guarantee = Pick<Explanation, 'subject' | 'outcome'>;

/** From the first sentence of the property's doc comment. Null unless it is a liveness property of the library. */
export function missedGuarantee(system: System, violation: Violation): Guarantee | null {
  const deployment = system.deployments[violation.deployment];
  const protocol = system.protocols[deployment?.protocol ?? -1];
  if (!protocol || violation.kind === 'invariant' || !violation.span.uri.startsWith(LIBRARY_SCHEME)) return null;
  const [text] =
    declarationOf(protocol, violation)
      ?.documentation.replace(/\s+/g, ' ')
      .split(/[.:](?: |$)| \(/) ?? [];
  if (!text || !deployment) return null;
  const guarantee = `${text.charAt(0).toLowerCase()}${text.slice(1)}`;
  return { subject: { kind: 'deployment', name: deployment.called }, outcome: { kind: 'missed-guarantee', guarantee } };
}

/** For an assert, only the text of the violation is available: `granted.size <= 1 at replica[0]`. */
function brokenAssert(protocol: ProtocolCode | undefined, nodeNames: readonly string[], { detail, span }: Violation): BrokenProperty {
  const words = new Set(detail.match(/\w+/g));
  const variables = protocol?.state.map(({ name }) => name).filter((name) => words.has(name)) ?? [];
  const node = nodeNames.indexOf(/ at (\S+)$/.exec(detail)?.[1] ?? '');
  return { span, documentation: '', hasDeadline: false, variables, witnesses: node < 0 ? [] : [{ node, variables }] };
}

export function propertiesOf({ invariants, eventualities, responses, persistences }: ProtocolCode): ProtocolCode['invariants'] {
  return [...invariants, ...eventualities, ...responses, ...persistences];
}

/** The state variables that a condition reads, grouped by the local name of the node. The name is '' if the node is an expression. */
function stateRead(condition: Expression, protocol: ProtocolCode): ReadonlyMap<string, ReadonlySet<string>> {
  const read = new Map<string, Set<string>>();
  const add = (node: Expression | undefined, variable: string): void => {
    const name = node?.kind === 'local' ? node.name : '';
    // Traces name the state of a used protocol (`log.term`) without the prefix.
    read.set(name, (read.get(name) ?? new Set()).add(variable.slice(variable.indexOf('.') + 1)));
  };
  walkExpression(condition, (e) => {
    if (e.kind === 'state') add(undefined, e.name);
    if (e.kind === 'remote-state') add(e.node, e.name);
    if (e.kind !== 'call') return;
    // A function may read its variables on any node that it gets as an argument.
    const nodes = e.arguments.filter(({ type }) => type.kind === 'Node');
    for (const variable of readByFunction(e.function, protocol))
      for (const node of nodes.length > 0 ? nodes : [undefined]) add(node, variable);
  });
  return read;
}

function readByFunction(name: string, protocol: ProtocolCode, called = new Set<string>()): ReadonlySet<string> {
  const variables = new Set<string>();
  if (called.has(name)) return variables;
  called.add(name);
  const code = protocol.functions.find((candidate) => candidate.name === name);
  walkStatements(
    code?.body ?? [],
    () => undefined,
    (e) => {
      if (e.kind === 'state' || e.kind === 'remote-state') variables.add(e.name);
      if (e.kind === 'call') for (const variable of readByFunction(e.function, protocol, called)) variables.add(variable);
    },
  );
  return variables;
}

/** The bindings of a counterexample that refer to nodes: `a = replica[0], b = cell[1].replica[2]`. */
function namedNodes(nodeNames: readonly string[], detail: string): readonly { readonly name: string; readonly node: number }[] {
  const named = [...detail.matchAll(/(?:^|, )(\w+) = ((?:[\w.]|\[(?:\d+|"(?:[^"\\]|\\.)*")\])+)(?=, \w+ = |$)/g)];
  return named.map(([, name = '', value = '']) => ({ name, node: nodeNames.indexOf(value) })).filter(({ node }) => node >= 0);
}
