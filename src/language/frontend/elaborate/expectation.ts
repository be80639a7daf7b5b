import type { Span } from '../../../base/source.ts';
import { listed } from '../../../base/units.ts';
import { isCriterion } from '../../model/builtins/criteria.ts';
import { metricTable } from '../../model/builtins/metrics.ts';
import type { Expression } from '../../model/code.ts';
import { listSides } from '../../model/figure.ts';
import type { ExpectationCode } from '../../model/system-code.ts';
import { walkExpression } from '../../model/walk.ts';
import type { Expect, Expression as ExpressionNode, NameUse } from '../generated/ast.ts';
import { adviseName } from '../imports.ts';
import { didYouMean } from '../suggestions.ts';
import { nameSpanOf, spanOf, textOf } from '../syntax.ts';
import { BOOL, typeToString } from '../types/type.ts';
import { elaborateExpression } from './expressions.ts';
import { elaborateCondition, namesIn } from './fault-states.ts';
import { expectationScope, expectationWord, isOfNodes, type MetricDefaults } from './metrics.ts';
import type { NamedSymbol } from './scope.ts';
import { runMember, type SystemContext } from './system-context.ts';
import { reportAmbiguous } from './workload.ts';

/** An `expect` line, or a `requires` line that is left to runs. */
export interface ExpectedLine extends MetricDefaults {
  readonly condition: ExpressionNode;
  readonly span: Span;
}

/** Elaborates an `expect` line, whose `reachable` may also use `extra`. Returns null after reporting an error. */
export function elaborateExpectation(node: Expect, system: SystemContext, extra?: NamedSymbol): ExpectationCode | null {
  return elaborateExpected({ condition: node.condition, nodes: node.nodes, service: null, span: spanOf(node) }, system, extra);
}

export function elaborateExpected(line: ExpectedLine, system: SystemContext, extra?: NamedSymbol): ExpectationCode | null {
  const { condition, nodes, span } = line;
  if (nodes && !canCountOnly(nodes, condition, system)) return null;
  const expect = elaborateNonMetric(condition, system, extra);
  if (expect === null) return null;
  const more = { text: nodes ? `${textOf(condition)} on ${textOf(nodes)}` : textOf(condition), span };
  if (expect) return { ...more, expect };
  const value = elaborateExpression(condition, BOOL, expectationScope(system, line), system.context);
  if (value.type.kind === 'Error' || callsNodes(value, system)) return null;
  const sides = listSides(value);
  const on = nodes ? ` on ${textOf(nodes)}` : '';
  const sideTexts = sides.map((side) => `${system.context.textOf(side.span)}${on}`.replace(/\s+/g, ' '));
  return { ...more, ...(sides.some(({ kind }) => kind !== 'metric') && { sideTexts }), expect: { kind: 'metric', condition: value } };
}

/** Reports an `on` that some metric of the condition would ignore. */
export function canCountOnly(nodes: ExpressionNode, condition: ExpressionNode, { context }: SystemContext): boolean {
  const named = namesIn(condition).filter((name) => metricTable.has(name));
  const takesNodes = (name: string): boolean => isOfNodes(name) || metricTable.get(name)?.on !== undefined;
  const other = named.find((name) => !takesNodes(name));
  if (named.length > 0 && other === undefined) return true;
  context.error('DS1260', spanOf(nodes), `${other ? `\`${other}\`` : 'this condition'} can't be limited to some nodes`, {
    help: `Remove \`on ${textOf(nodes)}\`. It works with ${listed([...metricTable.keys()].filter(takesNodes), 15)}.`,
  });
  return false;
}

/** Reports calls of `hash` and `text`, which only node code can evaluate. Returns whether there were any. */
export function callsNodes(condition: Expression, system: SystemContext): boolean {
  let found = false;
  walkExpression(condition, (expression) => {
    if (expression.kind !== 'intrinsic' || (expression.name !== 'hash' && expression.name !== 'text')) return;
    found = true;
    system.context.error('DS1014', expression.span, `\`${expression.name}\` can't be used in an \`expect\``, {
      why: 'An expectation compares numbers that were measured over whole runs.',
    });
  });
  return found;
}

/** Elaborates `violated`, `reachable` and consistency criteria. Returns undefined for metric conditions, and null after an error. */
function elaborateNonMetric(
  node: ExpressionNode,
  system: SystemContext,
  extra?: NamedSymbol,
): ExpectationCode['expect'] | null | undefined {
  if (node.$type === 'Parenthesized') return elaborateNonMetric(node.value, system, extra);
  if (node.$type === 'Unary' && node.operator === 'not') {
    const inner = node.operand.$type === 'Parenthesized' ? node.operand.value : node.operand;
    if (isOwnName(inner, system)) return undefined;
    if (inner.$type === 'NameUse' && inner.name === 'reachable') {
      const help = 'Write the opposite as an `invariant` of the protocol: it must hold in every state.';
      system.context.error('DS1260', spanOf(node), "`reachable` only needs one run to succeed, so it can't be negated with `not`", {
        help,
      });
      return null;
    }
    if (inner.$type !== 'NameUse' || !isCriterion(inner.name)) return undefined;
    system.context.use(nameSpanOf(inner), expectationWord(inner.name).declaration);
    const found = consistency(inner, system);
    return found && { ...found, negated: true };
  }
  if (node.$type !== 'NameUse' || isOwnName(node, system)) return undefined;
  if (node.name === 'violated' || node.name === 'reachable' || isCriterion(node.name)) {
    system.context.use(nameSpanOf(node), expectationWord(node.name).declaration);
  }
  if (node.name === 'violated') return violated(node, system);
  if (node.name === 'reachable') return reachable(node, system, extra);
  return isCriterion(node.name) ? consistency(node, system) : undefined;
}

function isOwnName(node: ExpressionNode, { scope }: SystemContext): boolean {
  return node.$type === 'NameUse' && !node.arguments && scope.find(node.name)?.declaration.kind === 'constant';
}

/** Elaborates `reachable(…)`, whose argument is a condition over node states or the name of a property. */
function reachable(node: NameUse, system: SystemContext, extra?: NamedSymbol): ExpectationCode['expect'] | null {
  const items = node.arguments?.items ?? [];
  const value = items[0]?.value;
  if (items.length !== 1 || !value) {
    system.context.error('DS1260', spanOf(node), '`reachable` needs a condition over the states of nodes', {
      help: 'For example: `expect reachable(exists m in members: m.leads)`.',
    });
    return null;
  }
  const named = runMember(value);
  for (const { run, protocol } of named ? (named.of ? system.runsCalled(named.of) : system.deployments) : []) {
    const { invariants, eventualities, persistences } = protocol.code;
    const property = [...invariants, ...eventualities, ...persistences].find(({ name }) => name === named?.name);
    const declaration = property && protocol.environment.properties.get(property.name);
    if (!named || !declaration) continue;
    system.context.use(named.span, declaration);
    return { kind: 'reachable', run, condition: property.condition, text: textOf(value) };
  }
  const condition = elaborateCondition(value, system, extra);
  return condition && { kind: 'reachable', ...condition };
}

function violated(node: NameUse, system: SystemContext): ExpectationCode['expect'] | null {
  const { context } = system;
  const items = node.arguments?.items ?? [];
  const found = runMember(items[0]?.value);
  if (items.length !== 1 || !found) {
    context.error('DS1260', spanOf(node), '`violated` needs the name of a property, such as an `invariant`', {
      help: 'For example: `expect violated(Agreement)`.',
    });
    return null;
  }
  const { name, span, of } = found;
  const runs = of ? system.runsCalled(of) : system.deployments;
  if (of && runs.length === 0) return null;
  const deployed = runs.filter(
    ({ protocol }) => protocol.environment.properties.has(name) || protocol.code.functions.some((each) => each.name === name),
  );
  const [first, second] = deployed;
  if (!first) {
    if (system.incomplete) return null;
    const near = system.nearestOffered('properties', name, runs);
    const all = runs.flatMap(({ protocol }) => [...protocol.environment.properties.keys()]);
    const whose = of ? `\`${of.name}\`` : 'the protocols in this system';
    const known = all.length > 0 ? `The properties of ${whose} are ${listed(all)}.` : 'Declare one, such as an `invariant`.';
    context.error(
      'DS1263',
      span,
      `${of ? `\`${of.name}\` has no property` : 'no protocol in this system has a property'} \`${name}\``,
      didYouMean(near, span, known),
    );
    return null;
  }
  const declaration = first.protocol.environment.properties.get(name);
  if (declaration) context.use(span, declaration);
  if (second) {
    reportAmbiguous(found, deployed, `${deployed.length} runs have a property of this name`, system);
    return null;
  }
  return { kind: 'violated', property: name, run: first.run };
}

function consistency(node: NameUse, system: SystemContext): Extract<ExpectationCode['expect'], { kind: 'history' }> | null {
  const { context } = system;
  const criterion = node.name;
  if (!isCriterion(criterion)) return null;
  const items = node.arguments?.items ?? [];
  const name = items[0]?.value;
  const { specifications, failed, suggestions } = system.file;
  if (items.length !== 1 || name?.$type !== 'NameUse' || name.arguments) {
    context.error('DS1260', spanOf(node), `\`${criterion}\` needs the name of a specification`, {
      help:
        specifications.size > 0
          ? `The specifications are ${listed([...specifications.keys()])}.`
          : 'Declare a `specification`, or import one.',
    });
    return null;
  }
  const span = nameSpanOf(name);
  const specification = specifications.get(name.name);
  if (!specification) {
    if (failed.has(name.name)) return null;
    const otherwise =
      specifications.size > 0
        ? `The specifications are ${listed([...specifications.keys()])}.`
        : `Declare it: \`specification ${name.name} { … }\`.`;
    context.error(
      'DS1264',
      span,
      `specification \`${name.name}\` isn't declared here`,
      adviseName(system.file.ast, name.name, span, { kinds: ['specification'], known: [...specifications.keys()], otherwise }, suggestions),
    );
    return null;
  }
  context.use(span, specification.declaration);
  return fits(node, name.name, system) ? { kind: 'history', criterion, specification: specification.code.name, negated: false } : null;
}

/**
 * Whether the workloads' calls can be checked against a specification. If a deployment offers any of its operations,
 * the specification must define every operation that is called on that deployment, with the same parameters and result.
 * As an exception, the protocol's result may be optional, so that it can refuse a call.
 */
function fits(node: NameUse, name: string, system: SystemContext): boolean {
  const specification = system.file.specifications.get(name)!;
  const wanted = specification.environment.operations;
  const concerned = system.deployments.filter(({ protocol }) =>
    [...protocol.environment.operations.keys()].some((each) => wanted.has(each)),
  );
  const calls = system.calls.filter(({ run }) => concerned.some((deployed) => deployed.run === run));
  if (calls.length === 0) {
    if (system.incomplete) return true;
    const called = [...new Set(system.calls.map(({ operation }) => operation))];
    system.context.error('DS1265', spanOf(node), `no workload calls an operation of \`${name}\``, {
      why: 'Without calls, there is nothing to compare with the specification.',
      help: `\`${name}\` has ${listed([...wanted.keys()])}. The workloads call ${called.length > 0 ? listed(called) : 'nothing'}.`,
    });
    return false;
  }
  for (const { operation, run, span } of calls) {
    const offered = concerned.find((deployed) => deployed.run === run)!.protocol.environment.operations.get(operation)!;
    const specified = wanted.get(operation);
    const labels = [{ span, message: 'called here' }];
    if (!specified) {
      system.context.error('DS1265', spanOf(node), `\`${name}\` has no \`${operation}\`, which a workload calls`, {
        why: 'The specification must say what every call does.',
        help: `Add \`operation ${operation}(…)\` to \`${name}\`, or don't call it.`,
        labels,
      });
      return false;
    }
    const show = (signature: typeof offered): string =>
      `(${signature.fields.map((field) => `${field.name}: ${typeToString(field.type)}`).join(', ')})${signature.result.kind === 'Unit' ? '' : `: ${typeToString(signature.result)}`}`;
    const refusable = offered.result.kind === 'Optional' && show({ ...offered, result: offered.result.of }) === show(specified);
    if (show(offered) !== show(specified) && !refusable) {
      system.context.error('DS1265', spanOf(node), `\`${operation}\` has a different signature in \`${name}\` than in the protocol`, {
        help: `The protocol has \`${operation}${show(offered)}\`, the specification has \`${operation}${show(specified)}\`.`,
        labels: [...labels, { span: specified.declaration.nameSpan, message: 'specified here' }],
      });
      return false;
    }
  }
  return true;
}
