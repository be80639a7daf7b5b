import { isLibraryUri } from '../../base/source.ts';
import type { Explanation, Fact, Outcome, Subject } from '../../findings/explanation/explanation.ts';
import { findFact } from '../../findings/explanation/explanation.ts';
import { noTrigger } from '../../findings/explanation/trigger.ts';
import type { Budget } from '../../language/model/budget.ts';
import type { Expression, Requirement } from '../../language/model/code.ts';
import { conjuncts } from '../../language/model/conjuncts.ts';
import { isDomainBudget } from '../../language/model/domains.ts';
import { displayName } from '../../language/model/product.ts';
import type { Deployment, FaultModel, System } from '../../language/model/system.ts';
import { nodeNames } from '../../language/model/text/node-names.ts';
import type { FaultSet } from '../../theory/quorums/fault-sets.ts';
import { noFaults } from '../../theory/quorums/fault-sets.ts';
import type { Facts } from '../facts/facts.ts';
import { mentioned, withDependencies } from '../facts/mentions.ts';
import { isSplit } from '../facts/network-figures.ts';
import type { RequirementFailure } from '../rules/breaking-faults.ts';
import { breakingFaults, fewestBreakingFaults, isCertainStop, listBreakingFaults, spentBudgets } from '../rules/breaking-faults.ts';
import { requirementEnvironment } from '../rules/evaluate.ts';
import { explainOverlap } from '../rules/questions/intersect.ts';
import { formatValue } from '../wording/expression-text.ts';
import { groupAndNodeNames } from '../wording/names.ts';
import { explainCarriers } from './carriers.ts';
import { explainBound, explainValues, findLimit, interpolated } from './clauses.ts';
import { explainLinkLoad } from './link-load.ts';
import { explainDamage, listOtherCuts } from './network.ts';
import { explainPlacement, explainQuorumLoss } from './quorums.ts';
import { triggerWithin } from './trigger.ts';

/**
 * Why a requirement isn't met.
 * @param faults the fault set to name, if not the one that the search has found.
 */
export function explainViolation(
  requirement: Requirement,
  failure: RequirementFailure,
  whole: Facts,
  faults?: FaultSet | null,
): Explanation {
  if (failure.load) return { subject: nameDeployment(whole.system, whole.deployment), ...explainLinkLoad(whole, failure.load) };
  const facts = failure.partition ?? whole;
  const { system, deployment, model } = facts;
  const causes = listViolationFacts(requirement, failure, facts);
  const named = listBreakingFaults(failure, facts, faults === undefined ? chooseFaults(requirement, failure, facts) : faults);
  return {
    subject: nameDeployment(system, deployment),
    outcome: findOutcome(requirement, failure, deployment, causes),
    trigger: model ? triggerWithin(model, listSpentBudgets(failure, facts, model), named) : noTrigger,
    facts: causes,
    asides: listAsides(failure, facts).filter(({ kind }) => kind !== 'placement' || !isBesideThePoint(requirement, failure, facts)),
  };
}

export function nameDeployment(system: System, deployment: Deployment): Subject {
  const { called: name, goal, members } = deployment;
  if (goal) return { kind: 'network', name, ...(goal.nodesText && { on: [goal.nodesText] }) };
  const isShared = system.deployments.some((other) => other.index !== deployment.index && other.called === name && !other.goal);
  return { kind: 'deployment', name, ...(isShared && { on: groupAndNodeNames(system, members) }) };
}

function findOutcome(requirement: Requirement, failure: RequirementFailure, { goal }: Deployment, causes: readonly Fact[]): Outcome {
  const { network, cause } = failure;
  const { outcomes } = requirement;
  if (goal)
    return (network ? isSplit(network) : cause.kind === 'cut-off') ? { kind: 'split' } : { kind: 'missed-goal', goals: ['network'] };
  if (findFact(causes, 'availability') && outcomes.join() === 'stops') return { kind: 'missed-goal', goals: ['availability'] };
  if (`${outcomes}` === 'stops' && mentioned(requirement.condition, 'intrinsic').has('gossip_reach')) return { kind: 'misses-members' };
  return { kind: 'harmed', outcomes, isCertain: isCertainStop(requirement, failure) };
}

/** A count of faulty members doesn't say which domain is to blame, so a model with domains takes another search. */
function chooseFaults(requirement: Requirement, failure: RequirementFailure, facts: Facts): FaultSet | null {
  const hasDomains = facts.model?.budgets.some((budget) => isDomainBudget(budget) || (budget.kind === 'outage' && budget.coversCrashes));
  if (hasDomains) return fewestBreakingFaults(requirement, failure, facts);
  return failure.cause.kind === 'intersect' ? { ...noFaults, byzantine: failure.cause.split.faulty } : breakingFaults(failure, facts);
}

function listSpentBudgets(failure: RequirementFailure, facts: Facts, model: FaultModel): Budget[] {
  const spent = new Set(spentBudgets(failure, facts, model));
  const { used } = failure;
  return model.budgets.filter(
    ({ kind }, at) =>
      spent.has(at) || (kind === 'loss' && used.has('message_loss')) || (kind === 'duplicate' && used.has('message_duplication')),
  );
}

/** The author's sentence supplies the rule, and the engine the numbers. */
export function listViolationFacts(requirement: Requirement, failure: RequirementFailure, whole: Facts): Fact[] {
  const facts = failure.partition ?? whole;
  const found = [...explainTransfer(failure, facts), ...listEngineFacts(failure, facts)];
  const isArithmetic = failure.cause.kind === 'numbers';
  const sentence = findSentence(requirement, failure, facts, !isArithmetic);
  if (sentence !== null && isArithmetic) return [...found, ...quoteAuthor(sentence)];
  if (sentence !== null)
    return [...quoteAuthor(sentence), ...(isBesideThePoint(requirement, failure, facts) ? [] : found.filter(addsToAuthor))];
  if (found.length > 0 && (!isArithmetic || facts.deployment.goal)) return found;
  const because = requirement.because?.trim().replace(/\.$/, '');
  const reason: Fact[] = because ? [{ kind: 'authored', sentence: because }] : [];
  const bound = explainBound(failure.part, facts);
  const all = [...found, ...reason, ...(bound ? [bound] : explainValues(failure.part, facts))];
  return all.length > 0 ? all : [{ kind: 'unmet', requirement: requirement.kind }];
}

/** The author's sentence says which copies are lost, and they needn't be a quorum in the user's sense. */
function addsToAuthor(fact: Fact): boolean {
  return fact.kind !== 'forgotten' || (fact.isUnsynced && fact.isAlone);
}

/** Each sentence is one fact. */
function quoteAuthor(written: string): Fact[] {
  return written.split(/(?<=[^.]{3})\. (?=[A-Z])/).map((sentence) => ({ kind: 'authored', sentence }));
}

/** A single sentence for a condition of several parts is only used for the parts that the engine can't explain. */
function findSentence(
  { condition, sentences }: Requirement,
  { part, isFalse }: RequirementFailure,
  facts: Facts,
  isExplained: boolean,
): string | null {
  const parts = conjuncts(condition);
  const hasOwn = sentences.length === parts.length;
  if (!isFalse || (isExplained && !hasOwn)) return null;
  const sentence = sentences[hasOwn ? parts.indexOf(part) : 0];
  return sentence === undefined ? null : interpolated(sentence, facts);
}

function explainTransfer({ transfer }: RequirementFailure, { system }: Facts): Fact[] {
  if (!transfer) return [];
  const { name, uplink = Infinity } = system.nodes[transfer.sender]!;
  return [{ kind: 'slow-transfer', ...transfer, sender: name, uplink, nodes: [name] }];
}

function listEngineFacts({ cause, network, part }: RequirementFailure, facts: Facts): Fact[] {
  const { system, deployment } = facts;
  const damage = (): Fact[] =>
    network ? explainDamage(facts, network, deployment.goal ? findLimit(part, network.figure, facts) : null) : [];
  switch (cause.kind) {
    case 'intersect':
      return [{ ...explainOverlap(system, cause.split), stake: findStake(cause.split.shared, facts) }];
    case 'available':
      return [
        ...listSilent(cause.silent, facts),
        ...explainQuorumLoss(system, cause.part, nameQuorum(cause.quorum, facts), cause.loss),
        ...explainCarriers(
          facts.carried,
          { ...cause.loss, cut: [] },
          cause.loss.how === 'apart' ? cause.loss.sides : [],
          deployment.carriers,
        ),
      ];
    case 'no-quorum':
      return [{ kind: 'no-quorum', quorum: nameQuorum(cause.quorum, facts) }];
    case 'explained':
      return cause.refutation.fact ? [cause.refutation.fact] : damage();
    case 'no-delay':
      return [{ kind: 'no-delay', hasTiming: system.timing.span !== null }];
    case 'cut-off':
      return [{ kind: 'disconnected' }];
    case 'numbers':
      return network?.figure === 'stays_connected' ? [] : damage();
  }
}

/** The share that these nodes have of the weight, if unequal weights decide the quorums. */
function findStake(nodes: readonly number[], { deployment }: Facts): number | undefined {
  const quorum = deployment.quorums[0]?.system;
  if (quorum?.kind !== 'weighted' || new Set(quorum.weights).size === 1) return undefined;
  const sum = (weights: readonly number[]): number => weights.reduce((total, weight) => total + weight, 0);
  const chosen = new Set(nodes);
  return sum(quorum.weights.filter((_, at) => chosen.has(quorum.nodes[at] as number))) / sum(quorum.weights) || undefined;
}

export function listSilent(nodes: readonly number[], { system, deployment }: Facts): Fact[] {
  const protocol = displayName(system.protocols[deployment.protocol]);
  return nodes.length === 0 ? [] : [{ kind: 'not-running', names: nodeNames(system, nodes), protocol }];
}

/** Null for a formula, and for a name that is private to the library. */
export function nameQuorum(quorum: string, { deployment }: Pick<Facts, 'deployment'>): string | null {
  const declared = deployment.quorums.find(({ name }) => name === quorum);
  return /[\s(]/.test(quorum) || (declared && isLibraryUri(declared.span.uri)) ? null : quorum;
}

/** The numbers of a quorum decide nothing if another quorum would do, or if it only stands for "nothing fails". */
function isBesideThePoint({ kind }: Requirement, { cause, part }: RequirementFailure, facts: Facts): boolean {
  if (cause.kind !== 'available') return false;
  const asksForQuorum = (side: Expression): boolean => mentioned(side, 'intrinsic').has('available');
  const isChoice = part.kind === 'binary' && part.operator === 'or' && asksForQuorum(part.left) && asksForQuorum(part.right);
  return isChoice || (kind === 'safety' && needsAll(cause.quorum, facts));
}

/** Whether a quorum is defined to need all its nodes. A majority of two doesn't count, since adding a third node helps. */
export function needsAll(name: string, { system, deployment }: Pick<Facts, 'system' | 'deployment'>): boolean {
  const quorum = deployment.quorums.find((each) => each.name === name)?.system;
  if (quorum?.kind !== 'atleast' || quorum.count < 2 || quorum.count !== quorum.of.length) return false;
  const written = system.protocols[deployment.protocol]?.quorums.find((each) => each.name === name)?.value;
  const [count] = written?.kind === 'intrinsic' && written.name === 'atleast' ? written.arguments : [];
  const countsNodes = (count?.kind === 'given' && count.name === 'n') || (count?.kind === 'method' && count.method === 'size');
  return countsNodes && quorum.of.every(({ kind }) => kind === 'node');
}

function listAsides(failure: RequirementFailure, facts: Facts): Fact[] {
  const { cause, network } = failure;
  if (network && facts.deployment.goal) return listOtherCuts(facts, network);
  if (cause.kind === 'available')
    return [...explainPlacement(facts.system, cause.nodes, cause.loss.faults), ...listImpliedRoles(cause.quorum, failure.part, facts)];
  return cause.kind === 'numbers' ? listInputs(failure, facts) : [];
}

/** A lost quorum is a riddle if it consists of a role that the user's file never mentions. */
function listImpliedRoles(quorum: string, clause: Expression, { system, deployment }: Facts): Fact[] {
  const protocol = system.protocols[deployment.protocol]!;
  const counted = mentioned(protocol.quorums.find(({ name }) => name === quorum) ?? withDependencies(protocol, clause), 'role');
  return deployment.roles.flatMap(({ name, nodes, implied }): Fact[] => {
    if (implied === undefined || nodes.length === 0 || !counted.has(name)) return [];
    return [{ kind: 'implied-role', role: implied, names: groupAndNodeNames(system, nodes) }];
  });
}

/** The values of the user's file that an arithmetic clause reads. */
function listInputs({ used, part }: RequirementFailure, facts: Facts): Fact[] {
  const { system, deployment } = facts;
  const protocol = system.protocols[deployment.protocol];
  const read = mentioned(protocol ? withDependencies(protocol, part) : part, 'parameter');
  const settings = deployment.arguments.flatMap(({ name, span, value }): Fact[] => {
    const type = protocol?.parameters.find((each) => each.name === name)?.type;
    if (!span || !type || !read.has(name) || isLibraryUri(span.uri)) return [];
    return [{ kind: 'setting', name, value: formatValue(value, type, requirementEnvironment(facts)), span }];
  });
  const { delay, delaySpan } = system.timing;
  const readsDelay = delay !== null && delaySpan && (used.has('delay') || used.has('slow_delay'));
  return readsDelay ? [{ kind: 'delay', delay, span: delaySpan }, ...settings] : settings;
}
