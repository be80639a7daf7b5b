import { getOrInsert } from '../../base/get-or-insert.ts';
import { uniqueBy } from '../../base/unique-by.ts';
import { ifDecided } from '../../base/work.ts';
import { type OutcomeName, outcomesOf } from '../../findings/outcomes.ts';
import { isQuestion } from '../../language/model/builtins/questions.ts';
import type { GivenName, ProtocolCode, Requirement } from '../../language/model/code.ts';
import { conjuncts } from '../../language/model/conjuncts.ts';
import type { Budget, Deployment, FaultModel, System } from '../../language/model/system.ts';
import { Facts } from '../facts/facts.ts';
import { mentioned, withDependencies } from '../facts/mentions.ts';
import { isShaped, nodesOf } from '../needs/needed-nodes.ts';
import { componentOf, formulaCondition, serviceGraphOf } from '../needs/service-graph.ts';
import { type Clause, readClauses } from '../rules/clauses.ts';
import { evaluateRequirement } from '../rules/evaluate.ts';
import { memberBudget } from '../rules/fault-models.ts';
import { hasUnknownByzantine, hasUnknownLostDisks } from '../rules/gaps/unknown-safety.ts';
import { faultless } from '../rules/questions/index.ts';
import { type Condition, componentAt, isMet } from '../services/graph.ts';
import { sampledRule } from '../services/sampled-rule.ts';
import { always, type Rule, uncheckedRule } from '../services/what-if-map.ts';
import type { Engine } from './engine.ts';
import { takenRisks } from './risks.ts';

/*
 * The service graph says which members a deployment needs. This file adds every other requirement that a click in the what-if map
 * can violate. A page can't evaluate requirements, so each one is evaluated here, and handed over as conditions on nodes.
 */

export type ClickedFault = 'crash' | 'byzantine';

/** The built-in quantities that count the faulty members, and those that don't change when members fail. */
const predictable: readonly GivenName[] = [
  'crashed',
  'byzantine',
  'faulty',
  'crashed_weight',
  'byzantine_weight',
  'omitting',
  'message_duplication',
  'timing',
  'delay',
  'gst',
  'drift',
  'longest_partition',
  'message_loss',
];
const aboutDisks: readonly GivenName[] = ['wiped', 'wiped_weight', 'lost'];

/** The `requires` and `risks` lines of a deployment, for one kind of fault. */
export function requirementRules({ system }: Engine, deployment: Deployment, fault: ClickedFault): Rule[] {
  const protocol = system.protocols[deployment.protocol];
  if (protocol === undefined) return [];
  const component = componentAt(serviceGraphOf(system), componentOf(system, deployment));
  const scope = isShaped(system) ? [...system.nodes.keys()] : nodesOf(deployment, component.needs);
  const unfailed = new Facts(system, deployment, null);
  const budgets = budgetsLike(system, deployment, fault);
  const known = new Map<string, readonly Facts[]>();
  const factsUnder = (count: number, nodes: readonly number[]): readonly Facts[] =>
    getOrInsert(known, `${count} ${nodes}`, () =>
      count === 0 ? [unfailed] : budgets.map((budget) => unfailed.under(modelOf(system, budget, count, nodes))),
    );
  const domains = system.zones.map(({ nodes }) => nodes);
  // Stopping doesn't hide that Byzantine members make a deployment unsafe.
  const matters = (failed: readonly number[]): boolean =>
    fault === 'byzantine' ||
    component.needs.every((need) =>
      isMet(
        need,
        (node) => !failed.includes(node),
        () => true,
      ),
    );
  const rules = (['liveness', 'safety'] as const).flatMap((kind) => {
    const parts = protocol.requirements
      .filter((requirement) => requirement.kind === kind)
      .flatMap((requirement) => conjuncts(requirement.condition).map((condition): Requirement => ({ ...requirement, condition })));
    const thresholds = deployment.sharding ? null : ifDecided(() => thresholdsOf(unfailed, kind, fault));
    return parts.flatMap((part, at): Rule[] => {
      const { outcomes } = part;
      const { isCounting, asksForQuorum } = formOf(protocol, part, unfailed, fault);
      if (isCounting && kind === 'liveness' && fault === 'crash' && component.unmodelled === null && `${outcomes}` === 'stops') return [];
      const exact = isCounting && !asksForQuorum ? thresholds?.[at] : undefined;
      if (exact?.kind === 'condition') return [{ outcomes, holdsIf: exact.condition, failsUnless: exact.condition }];
      if (exact?.kind === 'constant' && exact.holds) return [];
      // A Byzantine member can stay silent, and the graph already counts it as down.
      if (isCounting && kind === 'liveness' && component.unmodelled === null && isAvailable(part) && `${outcomes}` === 'stops') return [];
      const holds = (count: number, among: readonly number[]): boolean | null => {
        const found = factsUnder(count, among).map((facts) => evaluateRequirement(part, facts).holds);
        return found.includes(false) ? false : found.every((each) => each === true) || null;
      };
      const rule = sampledRule({ scope, domains, holds, matters });
      return rule === null ? [] : [{ outcomes, ...rule }];
    });
  });
  const risksIn = (count: number, among: readonly number[]): OutcomeName[] => outcomesOf(factsUnder(count, among).flatMap(takenRisks));
  const possible = new Set<OutcomeName>([...protocol.risks.flatMap(({ outcomes }) => outcomes), ...risksIn(scope.length, scope)]);
  const risks = [...possible].flatMap((outcome): Rule[] => {
    const rule = sampledRule({ scope, domains, matters, holds: (count, among) => !risksIn(count, among).includes(outcome) });
    return rule === null ? [] : [{ outcomes: [outcome], isRisk: true, ...rule }];
  });
  const saysWhatItNeeds = component.unmodelled?.kind !== 'silent';
  return [
    ...rules,
    ...risks,
    ...(saysWhatItNeeds ? [] : [uncheckedRule('stops', deployment.members)]),
    ...(factsUnder(1, scope).some((facts) => hasUnknownByzantine(facts) || hasUnknownLostDisks(facts))
      ? [uncheckedRule('unsafe', deployment.members)]
      : []),
  ];
}

type NodeBudget = Budget & { readonly kind: ClickedFault };

/** If all of the nodes fail, each node group gets its own budget, or else the checks would spend the whole count on each group. */
function modelOf(system: System, budget: NodeBudget, count: number, among: readonly number[]): FaultModel {
  const parts = count < among.length ? [among] : [...Map.groupBy(among, (node) => system.nodes[node]?.group).values()];
  const budgets = parts.map((nodes) => ({ ...budget, count: Math.min(count, nodes.length), nodes }));
  return { name: '', span: budget.span, nameSpan: budget.span, budgets };
}

/** A click stands for each kind of crash that the fault models allow among the members: for good, with a restart, or losing data. */
function budgetsLike(system: System, deployment: Deployment, fault: ClickedFault): NodeBudget[] {
  const plain = memberBudget(system, deployment, fault, 0) as NodeBudget;
  if (fault === 'byzantine') return [plain];
  const members = new Set(deployment.members);
  const like = system.faultModels
    .flatMap(({ budgets }) => budgets)
    .flatMap((budget): NodeBudget[] => {
      if (budget.kind !== 'crash' && budget.kind !== 'outage') return [];
      const nodes = budget.kind === 'outage' ? budget.zones.flatMap((zone) => system.zones[zone]?.nodes ?? []) : budget.nodes;
      const { recovers, lasts, loses, isRolling } = budget;
      return nodes.some((node) => members.has(node))
        ? [{ ...plain, recovers, ...(lasts && { lasts }), ...(loses && { loses }), ...(isRolling && { isRolling }) } as NodeBudget]
        : [];
    });
  return like.length === 0 ? [plain] : uniqueBy(like, (budget) => JSON.stringify(budget));
}

/** `isCounting`: it depends on the faults only through `available`, and through the number or the weight of the faulty members. */
function formOf(
  protocol: ProtocolCode,
  { condition }: Requirement,
  facts: Facts,
  fault: ClickedFault,
): { isCounting: boolean; asksForQuorum: boolean } {
  const code = withDependencies(protocol, condition);
  const questionsIn = (part: unknown): string[] =>
    [...mentioned(part, 'intrinsic')].filter((name) => isQuestion(name) && !faultless.has(name));
  const questions = questionsIn(code);
  const isPredictable = (name: GivenName): boolean =>
    predictable.includes(name) || (fault === 'byzantine' && aboutDisks.includes(name)) || !facts.knows(name);
  const names = [...mentioned(code, 'given')] as GivenName[];
  const isDirect = questionsIn(code.filter((part) => part !== condition)).length === 0;
  return {
    isCounting: isDirect && questions.every((name) => name === 'available') && names.every(isPredictable),
    asksForQuorum: questions.length > 0,
  };
}

function isAvailable({ condition }: Requirement): boolean {
  return condition.kind === 'intrinsic' && condition.name === 'available';
}

/** Each conjunct as a limit on the number or the weight of the faulty members. The result means nothing for one that asks a question. */
function thresholdsOf(facts: Facts, requirements: Requirement['kind'], fault: ClickedFault): Clause<Condition>[] {
  return readClauses<Condition>(facts, {
    requirements,
    predicate: 'available',
    opaque: [],
    claim: 'availability',
    counts: [fault === 'crash' ? 'crashed' : 'byzantine', 'faulty'],
    weights: [fault === 'crash' ? 'crashed_weight' : 'byzantine_weight'],
    others: () => undefined,
    quorums: () => always,
    members: formulaCondition,
    joined: () => always,
  });
}
