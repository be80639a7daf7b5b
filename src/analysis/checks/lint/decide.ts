import type { BinaryOperator, Expression, ProtocolCode } from '../../../language/model/code.ts';
import { fingerprintOf } from '../../../language/model/fingerprint.ts';
import type { Value } from '../../../language/model/values.ts';
import { draws } from '../../../language/model/walk.ts';
import { subexpressions } from '../../facts/expressions.ts';
import { type StateValues, valuesOf } from './possible-values.ts';

/*
 * Three-valued evaluation of conditions without running the protocol. A condition is true, false or unknown, judging by
 * the values that each state variable can hold. If the same unknown atom occurs more than once, a small truth table
 * finds tautologies and contradictions.
 */

/** The truth value that a condition has in every state, or null if it depends on the state, and the parts that determine it. */
export interface Decision {
  readonly answer: boolean | null;
  /** The subexpressions that determine the result, in source order. */
  readonly decidedBy: readonly DecidedPart[];
}

export interface DecidedPart {
  readonly part: Expression;
  /** The reason: the possible values of its state, two identical sides, an empty domain, or propositional logic alone. */
  readonly how: 'values' | 'same' | 'empty' | 'connectives';
  /** Whether this part is the antecedent of an implication and is never true, which makes the implication vacuous. */
  readonly isAntecedent?: boolean;
}

/** The most unknown atoms for which a truth table is enumerated. */
const maxAtoms = 8;

/** Decides a condition by the values that state may hold, and by the laws of `and`, `or`, `not`, `implies` and comparisons. */
export function decide(condition: Expression, protocol: ProtocolCode, state: StateValues): Decision {
  return new Decider(protocol, state).decide(condition);
}

class Decider {
  private readonly decisions = new Map<Expression, Decision>();

  constructor(
    private readonly protocol: ProtocolCode,
    private readonly state: StateValues,
  ) {}

  decide(expression: Expression): Decision {
    const known = this.decisions.get(expression);
    if (known) return known;
    const decision = this.decided(expression);
    this.decisions.set(expression, decision);
    return decision;
  }

  private decided(expression: Expression): Decision {
    switch (expression.kind) {
      case 'convert':
        return this.decide(expression.value);
      case 'unary':
        return expression.operator === 'not' ? negated(this.decide(expression.operand)) : undecided;
      case 'quantifier':
        return this.quantified(expression);
      case 'binary':
        if (connectives.has(expression.operator)) return this.connected(expression);
        return this.compared(expression);
      default:
        return this.byValues(expression);
    }
  }

  private quantified(expression: Expression & { readonly kind: 'quantifier' }): Decision {
    const forall = expression.quantifier === 'forall';
    const domains = valuesOf(expression.domain, this.protocol, this.state);
    if (domains?.every(isEmpty)) return { answer: forall, decidedBy: [{ part: expression.domain, how: 'empty' }] };
    const { answer, decidedBy } = this.decide(expression.body);
    // A deployment always has members, but any other domain may be empty.
    const inhabited = expression.domain.kind === 'given' && expression.domain.name === 'members';
    // Over an empty domain, `forall` is true and `exists` is false, whatever the body says.
    return answer === null || (answer !== forall && !inhabited) ? undecided : { answer, decidedBy };
  }

  private connected(expression: Expression & { readonly kind: 'binary' }): Decision {
    const left = this.decide(expression.left);
    const right = this.decide(expression.right);
    const { operator } = expression;
    const one = operator === 'implies' ? negated(left) : left;
    if (operator === 'and') {
      if (one.answer === false) return one;
      if (right.answer === false) return right;
      if (one.answer && right.answer) return both(one, right);
    } else {
      if (one.answer === true) return operator === 'implies' ? antecedent(one) : one;
      if (right.answer === true) return right;
      if (one.answer === false && right.answer === false) return both(one, right);
    }
    return this.byConnectives(expression);
  }

  /** Detects tautologies and contradictions such as `a implies a` and `a or not a`, with a truth table over the unknown atoms. */
  private byConnectives(expression: Expression): Decision {
    const atoms = new Map<string, number>();
    const unknown = atomsOf(expression).filter((part) => this.decide(part).answer === null);
    for (const { key } of unknown.map(atomOf)) if (!atoms.has(key)) atoms.set(key, atoms.size);
    // If no atom occurs twice, a truth table adds nothing to the evaluation of the operands.
    if (atoms.size === unknown.length || atoms.size > maxAtoms) return undecided;
    const evaluated = (bits: number): boolean =>
      truthOf(expression, (part) => {
        const { answer } = this.decide(part);
        if (answer !== null) return answer;
        const { key, opposite } = atomOf(part);
        return ((bits >> (atoms.get(key) as number)) & 1) === (opposite ? 0 : 1);
      });
    const first = evaluated(0);
    for (let bits = 1; bits < 1 << atoms.size; bits++) if (evaluated(bits) !== first) return undecided;
    return { answer: first, decidedBy: [{ part: expression, how: 'connectives' }] };
  }

  private compared(expression: Expression & { readonly kind: 'binary' }): Decision {
    const known = this.byValues(expression);
    if (known.answer !== null) return known;
    const { operator, left, right } = expression;
    const same = left.kind === right.kind && keyOf(left) === keyOf(right) && !subexpressions(left).some(draws);
    if (same && reflexive.has(operator)) return { answer: true, decidedBy: [{ part: expression, how: 'same' }] };
    if (same && irreflexive.has(operator)) return { answer: false, decidedBy: [{ part: expression, how: 'same' }] };
    // A size or count is never negative.
    if ((operator === '>=' && isCount(left) && isZero(right)) || (operator === '<=' && isZero(left) && isCount(right))) {
      return { answer: true, decidedBy: [{ part: expression, how: 'values' }] };
    }
    if ((operator === '<' && isCount(left) && isZero(right)) || (operator === '>' && isZero(left) && isCount(right))) {
      return { answer: false, decidedBy: [{ part: expression, how: 'values' }] };
    }
    return undecided;
  }

  private byValues(expression: Expression): Decision {
    const values = valuesOf(expression, this.protocol, this.state);
    if (values?.length !== 1 || typeof values[0] !== 'boolean') return undecided;
    return { answer: values[0], decidedBy: [{ part: expression, how: 'values' }] };
  }
}

const undecided: Decision = { answer: null, decidedBy: [] };
const connectives: ReadonlySet<BinaryOperator> = new Set(['and', 'or', 'implies']);
const reflexive: ReadonlySet<BinaryOperator> = new Set(['==', '<=', '>=']);
const irreflexive: ReadonlySet<BinaryOperator> = new Set(['!=', '<', '>']);

function negated({ answer, decidedBy }: Decision): Decision {
  return { answer: answer === null ? null : !answer, decidedBy };
}

function antecedent({ answer, decidedBy }: Decision): Decision {
  return { answer, decidedBy: decidedBy.map((part) => ({ ...part, isAntecedent: true })) };
}

function both(left: Decision, right: Decision): Decision {
  return { answer: right.answer, decidedBy: [...left.decidedBy, ...right.decidedBy] };
}

/** Normalizes an atom, so that a comparison and its negation (`a < b` and `a >= b`) get the same key. */
function atomOf(part: Expression): { readonly key: string; readonly opposite: boolean } {
  if (part.kind !== 'binary') return { key: keyOf(part), opposite: false };
  const left = keyOf(part.left);
  const right = keyOf(part.right);
  switch (part.operator) {
    case '==':
    case '!=':
      return { key: `== ${[left, right].sort().join(' ')}`, opposite: part.operator === '!=' };
    case '<':
    case '>=':
      return { key: `< ${left} ${right}`, opposite: part.operator === '>=' };
    case '>':
    case '<=':
      return { key: `< ${right} ${left}`, opposite: part.operator === '<=' };
    default:
      return { key: keyOf(part), opposite: false };
  }
}

/** A key that ignores source positions, so that expressions that read the same are equal. */
const keyOf = (expression: Expression): string => fingerprintOf(expression);

function isCount(expression: Expression): boolean {
  return expression.kind === 'method' && (expression.method === 'size' || expression.method === 'count');
}

function isZero(expression: Expression): boolean {
  return expression.kind === 'literal' && expression.value === 0;
}

function isEmpty(value: Value): boolean {
  if (typeof value !== 'object' || value === null) return false;
  if (value.kind === 'list' || value.kind === 'set') return value.items.length === 0;
  if (value.kind === 'map') return value.entries.length === 0;
  return value.kind === 'range' && value.max < value.min;
}

/** The parts of a condition that `and`, `or`, `not` and `implies` connect, in source order. */
export function atomsOf(part: Expression): Expression[] {
  if (part.kind === 'convert') return atomsOf(part.value);
  if (part.kind === 'unary' && part.operator === 'not') return atomsOf(part.operand);
  return part.kind === 'binary' && connectives.has(part.operator) ? [...atomsOf(part.left), ...atomsOf(part.right)] : [part];
}

/** The value of a condition, given those of its atoms. */
export function truthOf(part: Expression, ofAtom: (atom: Expression) => boolean): boolean {
  if (part.kind === 'convert') return truthOf(part.value, ofAtom);
  if (part.kind === 'unary' && part.operator === 'not') return !truthOf(part.operand, ofAtom);
  if (part.kind !== 'binary' || !connectives.has(part.operator)) return ofAtom(part);
  const left = truthOf(part.left, ofAtom);
  if (part.operator === 'and') return left && truthOf(part.right, ofAtom);
  return (part.operator === 'or' ? left : !left) || truthOf(part.right, ofAtom);
}
