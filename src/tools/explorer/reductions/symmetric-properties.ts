/*
 * Recognizes properties that can't tell interchangeable nodes apart, by the rules for scalarsets: nodes are compared only for equality, and
 * are never named or ordered. Such a property has the same value on all states of an orbit, so the representative is enough. Whatever is
 * not listed here counts as asymmetric.
 */
import type { Expression, ProtocolCode } from '../../../language/model/code.ts';
import type { System } from '../../../language/model/system.ts';
import type { Type } from '../../../language/model/types.ts';
import { childrenOf } from '../../../language/model/walk.ts';
import type { Property } from '../properties/properties.ts';

const scalars: readonly Type['kind'][] = ['Bool', 'Int', 'Real', 'String', 'Duration', 'Enum'];
const isScalar = ({ kind }: Type): boolean => scalars.includes(kind);

export function arePropertiesSymmetric(system: System, properties: readonly Property[]): boolean {
  return properties.every(({ kind, text, deployment, span, isExploredOnly }) => {
    if (kind === 'history' || kind === 'assert') return true;
    const code = system.protocols[system.deployments[deployment]?.protocol ?? -1];
    if (!code || isExploredOnly) return false;
    if (kind === 'reachable') {
      const expect = system.explorations.flatMap(({ expectations }) => expectations).find((each) => each.span === span)?.expect;
      return expect?.kind === 'reachable' && isSymmetric(expect.condition, code, false, []);
    }
    let condition = [...code.invariants, ...code.persistences].find(({ name }) => name === text)?.condition;
    // In the leading `forall`s, an error counts as a violation, just as `false` does. So the order of their bindings doesn't matter.
    for (; condition?.kind === 'quantifier' && condition.quantifier === 'forall'; condition = condition.body) {
      if (!isSymmetric(condition.domain, code, true, [])) return false;
    }
    return condition !== undefined && isSymmetric(condition, code, true, []);
  });
}

/**
 * `mayFail` is false inside a search such as `exists`, which stops at its first hit. There, the order of the nodes would decide whether an
 * error is reached. `calls` are the functions that are being examined.
 */
function isSymmetric(expression: Expression, code: ProtocolCode, mayFail: boolean, calls: readonly string[]): boolean {
  if (expression.kind === 'call') {
    const [only, ...rest] = code.functions.find(({ name }) => name === expression.function)?.body ?? [];
    if (only?.kind !== 'return' || !only.value || rest.length > 0 || calls.includes(expression.function)) return false;
    if (!isSymmetric(only.value, code, mayFail, [...calls, expression.function])) return false;
  } else if (!isSymmetricOperator(expression, mayFail)) return false;
  const isSearch = expression.kind === 'quantifier' || (expression.kind === 'method' && ['any', 'all'].includes(expression.method));
  return childrenOf(expression).every((child) => isSymmetric(child, code, mayFail && !isSearch, calls));
}

/** Whether an expression is symmetric if its operands are. */
function isSymmetricOperator(expression: Expression, mayFail: boolean): boolean {
  switch (expression.kind) {
    case 'local':
    case 'role':
    case 'enum':
    case 'unary':
    case 'conditional':
    case 'quantifier':
    case 'lambda':
    case 'record':
    case 'list':
    case 'set':
      return true;
    case 'literal':
      return expression.value === null || isScalar(expression.type);
    case 'parameter':
    case 'constant':
      return isScalar(expression.type);
    case 'given':
      return ['n', 'members', 'correct'].includes(expression.name);
    case 'remote-state':
      return mayFail || expression.node.kind === 'local';
    case 'field':
      return expression.object.type.kind === 'Record';
    case 'index':
      return mayFail && ['List', 'Map'].includes(expression.object.type.kind);
    case 'convert':
      return ['to-optional', 'int-to-real'].includes(expression.conversion);
    case 'intrinsic':
      return ['min', 'max', 'abs'].includes(expression.name) && isScalar(expression.type);
    case 'binary':
      if (['==', '!=', 'in', '|', '&', '\\'].includes(expression.operator)) return true;
      return isScalar(expression.left.type) && (mayFail || !['/', 'mod', '^'].includes(expression.operator));
    case 'method': {
      const { method, receiver, type } = expression;
      if (method === 'sum') return type.kind === 'Int';
      if (method === 'min' || method === 'max') return mayFail && isScalar(type);
      if (['first', 'last', 'take', 'fill', 'drop'].includes(method)) return mayFail && receiver.type.kind === 'List';
      if (method === 'map') return receiver.type.kind === 'List';
      return ['size', 'is_empty', 'contains', 'count', 'any', 'all', 'filter', 'get', 'or', 'is_none', 'to_set'].includes(method);
    }
    default:
      return false;
  }
}
