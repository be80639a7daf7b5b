import { WeakMemo } from '../../base/memo.ts';
import { NoValue, OutOfWork } from '../../base/work.ts';
import type { QuestionName } from '../../language/model/builtins/questions.ts';
import type { Expression, GivenName, Requirement } from '../../language/model/code.ts';
import { conjuncts, disjuncts } from '../../language/model/conjuncts.ts';
import { deploymentEnvironment } from '../../language/model/environment.ts';
import { type Environment, EvaluationError, evaluate } from '../../language/model/evaluate/evaluate.ts';
import { isExempt, isLoadClause, isNetworkFigure } from '../../language/model/network-goal.ts';
import { isMet } from '../../language/model/quorum-values.ts';
import type { Deployment, System } from '../../language/model/system.ts';
import type { QuorumSystem, Value } from '../../language/model/values.ts';
import { walkExpression } from '../../language/model/walk.ts';
import { type FaultSet, goneNodes, tooManyStakeSets } from '../../theory/quorums/fault-sets.ts';
import { Facts } from '../facts/facts.ts';
import { mentions } from '../facts/mentions.ts';
import { findRouteDelays } from '../facts/route-delays.ts';
import { dependsOnPlacement, partitionOn, shardingOf } from '../facts/shards/partitions.ts';
import { boundSlowDelay } from '../facts/slow-members.ts';
import { boundTransfer, endsInTime, mostRivalShare, type Transfer } from '../facts/transfers.ts';
import { asWritten } from '../wording/expression-text.ts';
import type { JudgedHarm } from '../wording/network-words.ts';
import { refuteConnection } from './cut-off.ts';
import { forEveryPartition } from './every-partition.ts';
import type { LoadVerdict } from './load-clause.ts';
import { judgeLoad } from './load-clause.ts';
import { judgeNetworkClause, listFigures } from './network-clause.ts';
import { type Answer, type AskedQuestion, BadArgument, NoAnswer, NoDelayBound, type QuestionCause } from './questions/answer.ts';
import { answerQuestion, faultless } from './questions/index.ts';
import { isUnhealed, throwWhereUnhealed } from './unhealed.ts';

/*
 * Evaluates one requirement for one deployment under one fault model. The ordinary constant evaluator does the work, in
 * an environment that records which quantities and questions a clause uses. That record explains a violation
 * afterwards.
 */

/** Why a requirement is violated. The message, the witness and the fixes are derived from it. */
export type FailureCause =
  | QuestionCause
  /** The clause uses `delay`, but the timing model has no delay bound. */
  | { readonly kind: 'no-delay' }
  /** The clause uses `diameter`, but some members can't reach each other. */
  | { readonly kind: 'cut-off' }
  /** An arithmetic condition is false. */
  | { readonly kind: 'numbers' };

export type RequirementOutcome =
  | {
      readonly holds: true;
      readonly used: readonly GivenName[];
      readonly figures?: readonly JudgedHarm[];
      readonly load?: LoadVerdict;
      /** Set if it reads a `transfer_time` that isn't 0. Unless both bounds prove it, the summary lists the size as not checked. */
      readonly sized?: { readonly bytes: number; readonly isProved: boolean };
      /** Set if this upper bound has spared the exact `slow_delay`. */
      readonly delayBound?: number;
    }
  | {
      readonly holds: false;
      readonly cause: FailureCause;
      /** The first conjunct that is false. */
      readonly part: Expression;
      /** Whether the part was evaluated to false. Otherwise it fails because one of its values doesn't exist. */
      readonly isFalse: boolean;
      readonly used: ReadonlySet<GivenName>;
      /** Explanations of the numeric answers that the clause used. */
      readonly remarks: readonly string[];
      /** The faults behind the first count among some nodes, such as `byzantine_in`, that the clause used. */
      readonly counted?: FaultSet;
      /** The partition that violates the requirement, if that depends on where a partition is. */
      readonly partition?: Facts;
      /** Set if the part is about what faults leave of the network. */
      readonly network?: JudgedHarm;
      /** Set if the part is a system's limit on `link_utilization`. */
      readonly load?: LoadVerdict;
      /** Set if the requirement would hold if this took no time. */
      readonly transfer?: Transfer | undefined;
    }
  /** `unrouted` is set if it would hold, but for this fault that routes avoid late or never. */
  | { readonly holds: 'undecided'; readonly reason: string; readonly unrouted?: 'reroute' | 'omission' }
  /** The clause has no value. `error` is null if the problem is reported elsewhere. */
  | { readonly holds: 'unknown'; readonly error: EvaluationError | null };

/** Thrown through the evaluator if a name has no value for a reason that has its own message. */
class MissingValue extends NoValue {
  constructor(readonly why: FailureCause) {
    super(why.kind);
    this.name = 'Without';
  }
}

/** A requirement's verdict for one deployment under one fault model. */
export function evaluateRequirement(requirement: Requirement, facts: Facts): RequirementOutcome {
  if (isExempt(facts.deployment, facts.model)) return { holds: true, used: none };
  if (dependsOnPlacement(facts, requirement.condition)) {
    return forEveryPartition(facts, requirement.condition, (partition) => evaluateRequirement(requirement, partition));
  }
  const outcome = evaluateSlowDelays(requirement, facts);
  if (differsAtMostWeight(requirement, facts, outcome)) return { holds: 'undecided', reason: tooManyStakeSets };
  const readsDelay = outcome.holds === true && outcome.used.some((name) => name === 'delay' || name === 'slow_delay');
  if (!readsDelay || holdsOnSlowestRoute(requirement, facts)) return outcome;
  return { holds: 'undecided', reason: 'the search for the slowest route hit its work limit' };
}

/** Under a stake budget, a faulty weight is that of the heaviest set that was found. Among many nodes, another may be heavier. */
function differsAtMostWeight(requirement: Requirement, facts: Facts, outcome: RequirementOutcome): boolean {
  if (!('used' in outcome) || !facts.hasBoundedWeight) return false;
  const bounded = new Facts(facts.system, facts.deployment, facts.model, { ...facts.options, boundsWeights: true });
  return evaluateSlowDelays(requirement, bounded).holds !== outcome.holds;
}

/** A derived `delay` is that of the slowest route that was found. In a large network, another may be slower. */
function holdsOnSlowestRoute(requirement: Requirement, facts: Facts): boolean {
  const first = findRouteDelays(facts);
  if (first === null || first.low === first.high) return true;
  const holdsAt = (delay: number): boolean => evaluateSlowDelays(requirement, facts.withDelay(delay)).holds === true;
  return holdsAt(first.high) || holdsAt(Math.min(first.high, findRouteDelays(facts, facts.work(0.2))!.high));
}

function evaluateSlowDelays(requirement: Requirement, facts: Facts): RequirementOutcome {
  const delays = mentions(requirement.condition, 'given', 'slow_delay') ? boundSlowDelay(facts) : null;
  if (delays && evaluateTransfers(requirement, facts, delays.low).holds === true) {
    const slowest = evaluateTransfers(requirement, facts, delays.high);
    if (slowest.holds === true) return { ...slowest, delayBound: delays.high };
  }
  return evaluateTransfers(requirement, facts);
}

/** Only bounds on `transfer_time` are known, so a violation needs both of them, and so does a proof. */
function evaluateTransfers(requirement: Requirement, facts: Facts, slowDelay?: number): RequirementOutcome {
  const observed = observe(facts);
  const evaluateWith = (transferTime?: Substitutes['transferTime']): RequirementOutcome => {
    observed.substitutes = { slowDelay, transferTime };
    try {
      return evaluateParts(requirement, facts, observed);
    } finally {
      observed.substitutes = {};
    }
  };
  let bytes = 0;
  const high = evaluateWith((size) => {
    const time = boundTransfer(facts, size);
    if (time > 0) bytes = Math.max(bytes, size);
    return time;
  });
  if (bytes === 0) return high;
  const low = evaluateWith();
  if (low.holds === true) return { ...low, sized: { bytes, isProved: high.holds === true && endsInTime(facts, bytes) } };
  if (high.holds === true) return { ...high, sized: { bytes, isProved: false } };
  const transfer = observed.answers.find((answer) => answer.transfer)?.transfer;
  return low.holds === false && evaluateWith(() => 0).holds === true ? { ...low, transfer } : low;
}

function evaluateParts(requirement: Requirement, facts: Facts, observed: Observed): RequirementOutcome {
  let used: readonly GivenName[] = none;
  let figures: readonly JudgedHarm[] = none;
  let load: LoadVerdict | undefined;
  for (const part of conjuncts(requirement.condition)) {
    observed.used = none;
    observed.cause = null;
    observed.answers = none;
    observed.lost = none;
    try {
      if (facts.deployment.goal && isLoadClause(part)) {
        load = judgeLoad(facts, { limit: Number(evaluate(part.right, observed.environment)), isStrict: part.operator === '<' });
        observed.used = ['link_utilization'];
        if (load.isOver || load.lost) return { ...failed({ kind: 'numbers' }, part, observed, true), load };
        used = withItem(used, 'link_utilization');
        continue;
      }
      const verdict = listFigures(part).length > 0 ? judgeNetworkClause(part, facts, observed.environment) : null;
      const value = verdict ? verdict.holds : evaluate(part, observed.environment);
      for (const harm of verdict?.harms ?? none) {
        observed.used = withItem(observed.used, harm.figure);
        figures = [...figures, harm];
      }
      used = observed.used.reduce(withItem, used);
      if (value === true) continue;
      if (verdict?.harms[0]) return failedOnNetwork(verdict.harms[0], part, observed, facts);
      const rules = disjuncts(part).filter((each) => conjuncts(each).length === 1);
      // In `a or (b and c)`, the conjunction is usually an exception to the rule `a`, so take the cause from `a`.
      if (rules.length > 0 && rules.length < disjuncts(part).length) {
        observed.cause = null;
        observed.lost = none;
        for (const rule of rules) evaluate(rule, observed.environment);
      }
      return failed(commonLoss(facts.system, observed) ?? observed.cause ?? { kind: 'numbers' }, part, observed, true);
    } catch (error) {
      if (error instanceof OutOfWork) return { holds: 'undecided', reason: error.reason };
      if (error instanceof MissingValue) return failed(error.why, part, observed);
      if (isUnhealed(error) && holdsInAnyPartition(part, observed)) {
        used = observed.used.reduce(withItem, used);
        continue;
      }
      if (error instanceof NoAnswer) return failed({ kind: 'explained', refutation: error.refutation }, part, observed);
      if (error instanceof NoDelayBound) return failed({ kind: 'no-delay' }, part, observed);
      if (error instanceof EvaluationError) return { holds: 'unknown', error: error.kind === 'missing' ? null : error };
      throw error;
    }
  }
  return { holds: true, used, ...(figures.length > 0 && { figures }), ...(load && { load }) };
}

/** The author of a protocol explains its numbers, whereas a split and the goal of a system have built-in words. */
function failedOnNetwork(network: JudgedHarm, part: Expression, observed: Observed, facts: Facts): RequirementOutcome {
  const isGoal = facts.deployment.goal !== undefined;
  const isApart = network.value === Infinity;
  const hasValue = !isApart || network.figure === 'stays_connected';
  const isExplained = isApart || (isGoal && network.figure !== 'stays_connected');
  const own: FailureCause = isExplained ? { kind: 'explained', refutation: refuteConnection(network, facts) } : { kind: 'numbers' };
  return { ...failed((hasValue && observed.cause) || own, part, observed, hasValue || isGoal), network };
}

/** In `available(A) or available(B)`, the faults that take `A` may leave `B`. This finds a cause whose faults take every quorum. */
function commonLoss(system: System, { cause, lost }: Observed): FailureCause | undefined {
  if (lost.length < 2 || cause?.kind !== 'available' || cause.loss.how !== 'too-few') return undefined;
  const takesAll = ({ cause: { loss } }: LostQuorum): boolean => {
    const gone = new Set(goneNodes(system, loss.faults));
    return lost.every(({ quorum }) => !isMet(quorum, (node) => !gone.has(node)));
  };
  return lost.find(takesAll)?.cause;
}

interface LostQuorum {
  readonly quorum: QuorumSystem;
  readonly cause: FailureCause & { readonly kind: 'available' };
}

/** A clause that only asks whether there are partitions, with `longest_partition == 0s`, doesn't depend on their length. */
function holdsInAnyPartition(part: Expression, observed: Observed): boolean {
  if (!onlyAsksForPartitions(part)) return false;
  observed.isEndless = true;
  try {
    return evaluate(part, observed.environment) === true;
  } catch {
    // The caller reports the endless partition instead.
    return false;
  } finally {
    observed.isEndless = false;
  }
}

function onlyAsksForPartitions(part: Expression): boolean {
  const isLength = (each: Expression): boolean => each.kind === 'given' && each.name === 'longest_partition';
  const isZero = (each: Expression): boolean => each.kind === 'literal' && each.value === 0;
  let [uses, tests] = [0, 0];
  walkExpression(part, (each) => {
    if (isLength(each)) uses++;
    if (each.kind !== 'binary' || each.operator !== '==') return;
    const sides = [each.left, each.right];
    if (sides.some(isLength) && sides.some(isZero)) tests++;
  });
  return uses > 0 && uses === tests;
}

function failed(
  cause: FailureCause,
  part: Expression,
  { used, answers }: Observed,
  isFalse = false,
): RequirementOutcome & { readonly holds: false } {
  const remarks = [...new Set(answers.flatMap((answer) => answer.remarks ?? []))];
  const counted = answers.find((answer) => answer.counted)?.counted;
  return { holds: false, cause, part, isFalse, used: new Set(used), remarks, ...(counted && { counted }) };
}

const none: readonly never[] = [];

/** Most clauses use only one or two names, so lists are cheaper than sets. */
function withItem<T>(items: readonly T[], item: T): readonly T[] {
  return items.includes(item) ? items : [...items, item];
}

/** The environment in which requirements are evaluated under a fault model, for a deployment or for one of its partitions. */
export function requirementEnvironment(facts: Facts): Environment {
  const sharding = shardingOf(facts.deployment);
  return observe(sharding ? partitionOn(facts, sharding.replicas) : facts).environment;
}

/** An environment that records which names and questions an evaluation uses. */
interface Observed {
  readonly environment: Environment;
  /** The built-in names that were read. */
  used: readonly GivenName[];
  /** The cause reported by the first predicate that was false. */
  cause: FailureCause | null;
  /** The quorums that weren't available. */
  lost: readonly LostQuorum[];
  /** The answers with remarks, a transfer or faults, which are read only if the clause fails. */
  answers: readonly Answer[];
  /** Whether `longest_partition` is infinite, instead of failing the clause. */
  isEndless?: boolean;
  substitutes: Substitutes;
}

/** Bounds that take the place of a value in one evaluation. */
interface Substitutes {
  readonly slowDelay?: number | undefined;
  readonly transferTime?: ((bytes: number) => number) | undefined;
}

const environments = new WeakMemo<Facts, Observed>();

/** The environment is costly to build, so all requirements of a deployment under a fault model share one. */
function observe(facts: Facts): Observed {
  return environments.get(facts, makeObserved);
}

/** Caches the last answer to each question, which is asked again when a clause is printed with its numbers. */
type Answers = Map<Expression, { readonly values: readonly Value[]; readonly answer: Answer }>;

const faultFreeAnswers = new WeakMemo<Deployment, { readonly system: System; readonly answers: Answers }>();

/** The cache for answers that are the same under all fault models. */
function faultFreeAnswersOf({ system, deployment }: Facts): Answers {
  return faultFreeAnswers.get(
    deployment,
    () => ({ system, answers: new Map() }),
    (known) => known.system === system,
  ).answers;
}

function makeObserved(facts: Facts): Observed {
  const { system, deployment } = facts;
  const own: Answers = new Map();
  const answerTo = (name: QuestionName, values: readonly Value[], expression: Expression & { readonly kind: 'intrinsic' }): Answer => {
    const isFaultFree = faultless.has(name);
    const answers = isFaultFree ? faultFreeAnswersOf(facts) : own;
    const before = answers.get(expression);
    if (before?.values.every((value, i) => value === values[i])) return before.answer;
    const asked = isFaultFree ? new Facts(system, deployment, null, facts.options) : facts;
    const answer = answered(name, { facts: asked, values, texts: expression.arguments.map(asWritten) }, expression);
    answers.set(expression, { values, answer });
    return answer;
  };
  const environment = deploymentEnvironment(system, deployment, {
    given: (name) => {
      observed.used = withItem(observed.used, name);
      if ((name === 'delay' || name === 'gst' || name === 'slow_delay') && system.timing.delay === null)
        throw new MissingValue({ kind: 'no-delay' });
      if (name === 'diameter' && facts.diameter() === null) throw new MissingValue({ kind: 'cut-off' });
      if (isNetworkFigure(name) && facts.given(name) === undefined) throw new MissingValue({ kind: 'cut-off' });
      if (name === 'longest_partition' && observed.isEndless) return Number.POSITIVE_INFINITY;
      if (name === 'longest_partition') throwWhereUnhealed(facts);
      if (name === 'slow_delay') return observed.substitutes.slowDelay ?? facts.given(name);
      return facts.given(name);
    },
    ask: ({ name, arguments: values, expression }) => {
      if (name === 'transfer_time' && observed.substitutes.transferTime) return observed.substitutes.transferTime(Number(values[0]));
      if (name === 'rival_share' && observed.substitutes.transferTime) return mostRivalShare;
      const answer = answerTo(name, values, expression);
      const { value, cause } = answer;
      if (name === 'quorum_delay') observed.used = withItem(observed.used, value === facts.delay ? 'delay' : 'slow_delay');
      observed.cause ??= cause ?? null;
      if (cause?.kind === 'available') observed.lost = [...observed.lost, { quorum: values[0] as QuorumSystem, cause }];
      if ('remarks' in answer || answer.transfer || answer.counted) observed.answers = withItem(observed.answers, answer);
      return value;
    },
  });
  const observed: Observed = { environment, used: none, cause: null, answers: none, lost: none, substitutes: {} };
  return observed;
}

function answered(name: QuestionName, asked: AskedQuestion, expression: Expression & { readonly kind: 'intrinsic' }): Answer {
  try {
    return answerQuestion(name, asked);
  } catch (error) {
    if (error instanceof BadArgument) throw new EvaluationError(error.message, expression.arguments[error.index]?.span ?? expression.span);
    throw error;
  }
}

export interface EvaluatedRequirement {
  readonly requirement: Requirement;
  readonly outcome: RequirementOutcome;
}
