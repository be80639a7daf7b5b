import { countShare, selectHubs } from '../amounts.ts';
import type { Fail } from '../arithmetic.ts';
import {
  type DistributionFunction,
  type FunctionName,
  isNumberFunction,
  isRunFunction,
  type NumberFunction,
  type RunFunction,
} from '../builtins/functions.ts';
import { isQuestion, type QuestionName } from '../builtins/questions.ts';
import type { Expression } from '../code.ts';
import { groupByZone, placementSteps, spreadNodes, type ZonesAround } from '../placement.ts';
import { atLeast, atLeastShare, gridQuorum, majority, partsOf, weighted, weightedShare } from '../quorum-values.ts';
import { compareValues, nodesOf } from '../value-operations.ts';
import type { Value } from '../values.ts';
import { type Evaluation, EvaluationError, present, runTime, type Scope, withErrorSpan } from './evaluate.ts';
import { computeNumber, makeDistribution, makeEmpirical, makeScheme } from './numbers.ts';
import { textOf } from './text.ts';

type Intrinsic = Expression & { readonly kind: 'intrinsic' };

/** Evaluates a call of a built-in function. Functions that need a run, such as `random` and `sign`, throw. */
export function evaluateIntrinsic(evaluation: Evaluation, expression: Intrinsic, scope: Scope | null): Value {
  const { name, span } = expression;
  if (isQuestion(name)) return ask(evaluation, name, expression, scope);
  if (isRunFunction(name)) throw runTime(`\`${name}(…)\``, span);
  const call = new Call(evaluation, expression, scope);
  return isNumberFunction(name) ? computeNumber[name](failAt, expression, ...call.numbers()) : evaluators[name](call);
}

const failAt: Fail<Intrinsic> = (message, { arguments: given, span }, argument) => {
  throw new EvaluationError(message, (argument === undefined ? undefined : given[argument])?.span ?? span);
};

/** Gives access to the arguments of a call, and evaluates them on demand. */
class Call {
  constructor(
    readonly evaluation: Evaluation,
    readonly expression: Intrinsic,
    private readonly scope: Scope | null,
  ) {}

  value(index: number): Value {
    return this.evaluation.value(this.expression.arguments[index] as Expression, this.scope);
  }
  number(index: number): number {
    return this.evaluation.number(this.expression.arguments[index] as Expression, this.scope);
  }
  numbers(): number[] {
    return this.expression.arguments.map((_, index) => this.number(index));
  }
  /** The nodes in the first argument. */
  nodes(): readonly number[] {
    return present(nodesOf(this.value(0)), this.expression);
  }
  get zonesAround(): ZonesAround {
    return this.evaluation.environment.zonesAround ?? (() => []);
  }
  /** Runs `build`, and reports a QuorumError at the span of the call. */
  withErrorSpan<T>(build: () => T): T {
    return withErrorSpan(build, this.expression.span);
  }
}

const distribution =
  (name: Exclude<DistributionFunction, 'empirical'>) =>
  (call: Call): Value =>
    makeDistribution[name](failAt, call.expression, ...call.numbers());

const evaluators: Readonly<Record<Exclude<FunctionName, RunFunction | NumberFunction>, (call: Call) => Value>> = {
  scheme: (call) =>
    makeScheme(failAt, call.expression, call.number(0), call.number(1), call.number(2), call.number(3), call.value(4) === true),
  min: (call) => extreme(call, -1),
  max: (call) => extreme(call, 1),
  text: (call) => {
    const { type } = call.expression.arguments[0] as Expression;
    return textOf(call.evaluation, call.value(0), type, call.expression.span);
  },
  weight: (call) => {
    const { evaluation, expression } = call;
    const nodes = call.nodes();
    evaluation.spend(nodes.length, expression.span);
    return nodes.reduce((sum, node) => sum + (evaluation.environment.weight?.(node) ?? 1), 0);
  },
  spread: (call) => {
    const { evaluation, expression } = call;
    const nodes = (call.value(0) as { readonly items: readonly number[] }).items;
    const count = call.number(1);
    const from = expression.arguments.length > 2 ? call.number(2) : 0;
    evaluation.spend(placementSteps(nodes.length, count), expression.span);
    return { kind: 'list', items: spreadNodes(nodes, count, from, call.zonesAround) };
  },
  dialable: (call) => {
    const { evaluation, expression } = call;
    const nodes = call.nodes();
    evaluation.spend(nodes.length, expression.span);
    return { kind: 'set', items: nodes.filter((node) => !evaluation.environment.isBehindNat?.(node)) };
  },
  by_zone: (call) => {
    const nodes = call.nodes();
    call.evaluation.spend(nodes.length, call.expression.span);
    return { kind: 'list', items: groupByZone(nodes, call.zonesAround).map((items) => ({ kind: 'set', items })) };
  },
  hubs: (call) => {
    const { evaluation, expression } = call;
    const degrees = evaluation.environment.degrees?.();
    if (!degrees) throw new EvaluationError("`hubs` depends on the links, so it can't define links, domains or quorums", expression.span);
    const nodes = call.nodes();
    evaluation.spend(nodes.length, expression.span);
    const count = expression.arguments[1]?.type.kind === 'Real' ? countShare(call.number(1), nodes.length) : call.number(1);
    return { kind: 'set', items: selectHubs(nodes, count, degrees) };
  },
  majority: (call) => call.withErrorSpan(() => majority(partsOf(call.value(0)))),
  atleast: (call) => {
    const build = call.expression.arguments[0]?.type.kind === 'Real' ? atLeastShare : atLeast;
    return call.withErrorSpan(() => build(call.number(0), partsOf(call.value(1))));
  },
  weighted: (call) => {
    const build = call.expression.isShare ? weightedShare : weighted;
    return call.withErrorSpan(() => build(call.nodes(), call.number(1), call.evaluation.environment.weight ?? (() => 1)));
  },
  grid: (call) => call.withErrorSpan(() => gridQuorum(call.nodes(), call.number(1), call.number(2))),
  uniform: distribution('uniform'),
  normal: distribution('normal'),
  lognormal: distribution('lognormal'),
  exponential: distribution('exponential'),
  pareto: distribution('pareto'),
  empirical: (call) => {
    const { evaluation, expression } = call;
    return makeEmpirical(failAt, expression, [...evaluation.elements(call.value(0), expression.span)] as number[]);
  },
};

/** Evaluates the arguments of a question and passes it to the static analysis. */
function ask(evaluation: Evaluation, name: QuestionName, expression: Intrinsic, scope: Scope | null): Value {
  const values = expression.arguments.map((item) => evaluation.value(item, scope));
  const answer = evaluation.environment.ask?.({ name, arguments: values, expression });
  if (answer === undefined) throw new EvaluationError(`\`${name}\` has no value here`, expression.span, 'missing');
  return answer;
}

/** The first smallest argument if `sign` is -1, or the first largest if it is 1. */
function extreme(call: Call, sign: number): Value {
  const { evaluation, expression } = call;
  return expression.arguments
    .map((_, index) => call.value(index))
    .reduce((best, item) => (compareValues(item, best, evaluation.enumOrder) * sign > 0 ? item : best));
}
