import { lastWhere } from '../../base/bisect.ts';
import { scaleWeights } from '../../base/exact-weights.ts';
import { NoValue, OutOfWork } from '../../base/work.ts';
import { timeQuestions } from '../../language/model/builtins/questions.ts';
import type { Expression, GivenName, IntrinsicName } from '../../language/model/code.ts';
import { conjuncts } from '../../language/model/conjuncts.ts';
import { deploymentEnvironment } from '../../language/model/environment.ts';
import { type Environment, EvaluationError, evaluate } from '../../language/model/evaluate/evaluate.ts';
import { nodesOfQuorum, toQuorum } from '../../language/model/quorum-values.ts';
import type { QuorumSystem, Value } from '../../language/model/values.ts';
import type { Formula } from '../../theory/quorums/formula.ts';
import type { Facts } from '../facts/facts.ts';
import { mentioned, mentions } from '../facts/mentions.ts';
import { asWritten } from '../wording/expression-text.ts';
import { requirementEnvironment } from './evaluate.ts';

/*
 * Translates requirements into conditions on the set of faulty members, so that their probability under random,
 * independent failures can be computed. Quorum predicates translate directly. An arithmetic clause becomes a threshold,
 * found by evaluating it with more and more faulty members. Clauses that aren't monotone in the faults are reported as
 * unknown.
 */

/** One conjunct of a requirement, as a condition on which members are correct. */
export type Clause<C> =
  /** The clause holds exactly when the condition does. `isMargin`: it limits the faulty members so that something is quick enough. */
  | { readonly kind: 'condition'; readonly text: string; readonly condition: C; readonly isMargin?: true }
  /** The clause has the same value whichever members fail. */
  | { readonly kind: 'constant'; readonly text: string; readonly holds: boolean }
  | { readonly kind: 'unknown'; readonly text: string; readonly reason: string };

/** How to translate clauses into conditions on random faults of one kind. */
export interface ClauseTranslation<C> {
  readonly requirements: 'safety' | 'liveness';
  /** The quorum predicate that depends on these faults. */
  readonly predicate: IntrinsicName;
  /** Predicates on the whole family of allowed fault sets, which say nothing about the members that actually fail. */
  readonly opaque: readonly IntrinsicName[];
  /** The function that returns the probability itself. Clauses that use it are skipped. */
  readonly claim: IntrinsicName;
  /** The built-in names for the number of members that fail in this way. `weights` lists the names for their total weight. */
  readonly counts: readonly GivenName[];
  readonly weights: readonly GivenName[];
  /** Overrides other quantities of the fault model. Undefined keeps the fault model's value. */
  readonly others: (name: GivenName) => Value | undefined;
  readonly quorums: (quorums: readonly QuorumSystem[]) => C;
  /** Makes a condition from a threshold on correct members. */
  readonly members: (formula: Formula) => C;
  readonly joined: (operator: 'and' | 'or', left: C, right: C) => C;
}

/** Thrown with the reason why a clause can't be translated into a condition. */
class Undecidable extends Error {}

/** Translates the deployment's safety or liveness clauses into conditions on which members fail. */
export function readClauses<C extends object>(facts: Facts, reading: ClauseTranslation<C>): Clause<C>[] {
  const requirements = (facts.system.protocols[facts.deployment.protocol]?.requirements ?? [])
    .filter(({ kind }) => kind === reading.requirements)
    .map(({ condition, text }) => ({ text, parts: conjuncts(condition) }));
  const reader = new ClauseReader(facts, reading, new Set(requirements.flatMap(({ parts }) => parts.map(asWritten))));
  return requirements.flatMap(({ text, parts }) => parts.map((part) => reader.read(part, parts.length === 1 ? text : asWritten(part))));
}

class ClauseReader<C extends object> {
  private readonly environment: Environment;
  /** The number and the weight of faulty members in the current evaluation. */
  private faulty = 0;
  private weight = 0;
  private asked = new Set<'count' | 'weight'>();
  private isMargin = false;

  constructor(
    private readonly facts: Facts,
    private readonly reading: ClauseTranslation<C>,
    /** The source text of all clauses. */
    private readonly required: ReadonlySet<string>,
  ) {
    const base = requirementEnvironment(facts);
    this.environment = deploymentEnvironment(facts.system, facts.deployment, {
      ask: (question) => {
        if (question.name === 'fail_only_with') throw new Undecidable('losing a part of a site can be worse than losing all of it');
        return base.ask?.(question);
      },
      given: (name) => {
        if (reading.counts.includes(name)) {
          this.asked.add('count');
          return this.faulty;
        }
        if (reading.weights.includes(name)) {
          this.asked.add('weight');
          return this.weight;
        }
        return reading.others(name) ?? base.given?.(name);
      },
    });
  }

  read(expression: Expression, text: string): Clause<C> {
    if (mentions(expression, 'intrinsic', this.reading.claim)) return { kind: 'constant', text, holds: true };
    this.isMargin = false;
    try {
      const condition = this.condition(expression);
      if (typeof condition === 'boolean') return { kind: 'constant', text, holds: condition };
      return { kind: 'condition', text, condition, ...(this.isMargin ? { isMargin: true } : {}) };
    } catch (error) {
      if (error instanceof Undecidable || error instanceof EvaluationError) return { kind: 'unknown', text, reason: error.message };
      if (error instanceof OutOfWork) return { kind: 'unknown', text, reason: error.reason };
      // The clause needs a bound that the system doesn't state, so it is false whichever nodes fail.
      if (error instanceof NoValue) return { kind: 'constant', text, holds: false };
      throw error;
    }
  }

  private condition(expression: Expression): C | boolean {
    const { predicate, quorums } = this.reading;
    if (expression.kind === 'intrinsic' && expression.name === predicate) {
      this.faulty = 0;
      this.weight = 0;
      return quorums(expression.arguments.map((argument) => toQuorum(evaluate(argument, this.environment))));
    }
    const honest = this.reading.counts.includes('byzantine') ? this.listRequiredHonest(expression) : null;
    if (honest) return this.reading.members({ kind: 'atleast', count: honest.length, of: honest.map((node) => ({ kind: 'node', node })) });
    const opaque = this.reading.opaque.find((name) => mentions(expression, 'intrinsic', name));
    if (opaque !== undefined) throw new Undecidable(`\`${opaque}\` depends on all allowed faults, not on those that happen`);
    if (!mentions(expression, 'intrinsic', predicate)) return this.arithmetic(expression);
    if (expression.kind === 'binary' && (expression.operator === 'and' || expression.operator === 'or')) {
      return this.joined(expression.operator, this.condition(expression.left), this.condition(expression.right));
    }
    // Together, `a` and `not a or b` mean `a and b`.
    if (expression.kind === 'unary' && expression.operator === 'not' && this.required.has(asWritten(expression.operand))) return false;
    if (expression.kind === 'binary' && expression.operator === 'implies') {
      const left = this.condition(expression.left);
      if (typeof left === 'boolean') return left ? this.condition(expression.right) : true;
      // Together, `a` and `a implies b` mean `a and b`. If the allowed faults violate `a`, then `b` may be undefined.
      if (this.required.has(asWritten(expression.left))) {
        return evaluate(expression.left, this.environment) === true ? this.condition(expression.right) : true;
      }
    }
    if (expression.kind === 'conditional') {
      const condition = this.condition(expression.condition);
      if (typeof condition === 'boolean') return this.condition(condition ? expression.then : expression.otherwise);
    }
    throw new Undecidable(`it uses \`${predicate}\` in a negation or a comparison, so it might hold again after more nodes fail`);
  }

  /** The nodes in `byzantine_in(NODES) == 0`. Null for any other clause. */
  private listRequiredHonest(expression: Expression): readonly number[] | null {
    if (expression.kind !== 'binary' || expression.operator !== '==') return null;
    const { left, right } = expression;
    if (left.kind !== 'intrinsic' || left.name !== 'byzantine_in' || right.kind !== 'literal' || right.value !== 0) return null;
    return left.arguments.flatMap((argument) => nodesOfQuorum(toQuorum(evaluate(argument, this.environment))));
  }

  private joined(operator: 'and' | 'or', left: C | boolean, right: C | boolean): C | boolean {
    if (typeof left === 'boolean') return left === (operator === 'and') ? right : left;
    if (typeof right === 'boolean') return right === (operator === 'and') ? left : right;
    return this.reading.joined(operator, left, right);
  }

  /** Translates an arithmetic clause into a limit on the number or the weight of faulty members. */
  private arithmetic(expression: Expression): C | boolean {
    const { members } = this.facts.deployment;
    this.asked = new Set();
    const holds = (faulty: number, weight: number): boolean => {
      this.faulty = faulty;
      this.weight = weight;
      return evaluate(expression, this.environment) === true;
    };
    const scaled = scaleWeights(members.map((node) => this.facts.system.nodes[node]?.weight ?? 1));
    if (scaled === null) throw new OutOfWork('the weights are too large to add exactly');
    const unit = 10 ** scaled.places;
    const total = scaled.weights.reduce((sum, weight) => sum + weight, 0);
    const none = holds(0, 0);
    if (this.asked.size === 0) return none;
    const all = holds(members.length, total / unit);
    if (!none) {
      if (all) throw new Undecidable('it is true only if members fail');
      return false;
    }
    if (this.asked.size === 2) throw new Undecidable('it uses both the number and the weight of members');
    this.isMargin ||= comparesTimes(expression);
    if (this.asked.has('count')) {
      const most = limitOf(members.length, (count) => holds(count, 0), 'members');
      if (most === members.length) return true;
      const of = members.map((node) => ({ kind: 'node' as const, node }));
      return this.reading.members({ kind: 'atleast', count: members.length - most, of });
    }
    const most = limitOf(total, (weight) => holds(0, weight / unit), 'weight');
    if (most === total) return true;
    return this.reading.members({ kind: 'weighted', threshold: total - most, nodes: members, weights: scaled.weights });
  }
}

function comparesTimes(expression: Expression): boolean {
  if (expression.kind !== 'binary' || !['<', '<=', '>', '>='].includes(expression.operator)) return false;
  return [...mentioned(expression, 'intrinsic')].some((name) => Object.hasOwn(timeQuestions, name));
}

/** Up to this total, every amount is evaluated. */
const maxEnumerated = 512;
/** Larger totals are bisected, and this many samples check that the clause is monotone. */
const maxSamples = 200;

/** The largest amount in 0..total for which a clause holds, given that it holds for 0. Throws if the clause isn't monotone. */
function limitOf(total: number, holds: (amount: number) => boolean, what: 'members' | 'weight'): number {
  const broken = (): Undecidable => new Undecidable(`it is false with some faulty ${what} and true with more`);
  if (total <= maxEnumerated) {
    let most = 0;
    for (let amount = 1; amount <= total; amount++) {
      if (!holds(amount)) continue;
      if (most < amount - 1) throw broken();
      most = amount;
    }
    return most;
  }
  const low = lastWhere(0, total, holds);
  for (let i = 0; i <= maxSamples; i++) {
    const amount = Math.floor((total * i) / maxSamples);
    if (holds(amount) !== amount <= low) throw broken();
  }
  return low;
}
