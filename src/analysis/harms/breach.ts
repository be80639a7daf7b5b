import { ifDecided } from '../../base/work.ts';
import type { Explanation, Fact, Subject } from '../../findings/explanation/explanation.ts';
import { findFact } from '../../findings/explanation/explanation.ts';
import { noTrigger } from '../../findings/explanation/trigger.ts';
import type { FaultModel } from '../../language/model/system.ts';
import type { Breach, Engine, Violation } from '../engine/index.ts';
import { deploymentAt, hasOtherPartitions } from '../needs/service-graph.ts';
import { failuresIn } from '../needs/what-if.ts';
import { explainChain, explainNeeds } from '../services/chain-facts.ts';
import { componentAt, neededBy } from '../services/graph.ts';
import type { Link } from '../services/what-if.ts';
import { explainLostRelay } from './lost-relay.ts';
import { explainSplit } from './network.ts';
import { explainPlacement, stateAfter } from './quorums.ts';
import { explainStranded } from './stranded.ts';
import { explainTrigger } from './trigger.ts';
import { listViolationFacts, nameDeployment } from './violation.ts';

/** Why faults leave a component too few nodes, or separate them. */
export function explainBreach(engine: Engine, component: number, model: FaultModel | null, breach: Breach): Explanation {
  const { system } = engine;
  const { faults } = breach;
  const chain = traceBreach(engine, component, breach);
  const root = chain.at(-1)?.reason;
  const trigger = explainTrigger(system, model, breach);
  const facts = listBreachFacts(engine, component, model, breach, chain);
  const isCertain = faults.omitting.length + faults.byzantine.length === 0;
  return {
    subject: nameComponent(engine, component),
    outcome: isCertain && findFact(facts, 'overload') ? { kind: 'overloaded' } : { kind: 'harmed', outcomes: ['stops'], isCertain },
    trigger: trigger.faults.length > 0 ? trigger : noTrigger,
    facts,
    asides: root?.kind === 'nodes' ? explainPlacement(system, root.nodes, faults) : [],
  };
}

export function nameComponent({ system, graph }: Engine, component: number): Subject {
  const deployment = deploymentAt(system, component);
  return deployment ? nameDeployment(system, deployment) : { kind: 'service', name: componentAt(graph, component).name };
}

/** Empty if the component has all of its needs, but on different sides. */
export function traceBreach({ system, outageOf }: Engine, component: number, { faults }: Breach): Link[] {
  const outage = outageOf(failuresIn(system, faults));
  return outage.isUp(component) ? [] : outage.chainOf(component);
}

function listBreachFacts(engine: Engine, component: number, model: FaultModel | null, breach: Breach, chain: readonly Link[]): Fact[] {
  const { system, graph } = engine;
  const rule = findBrokenRule(engine, chain, model);
  if (rule !== null) return [...explainNeeds(graph, chain), ...listViolationFacts(rule.requirement, rule.failure, rule.facts)];
  if (chain.length > 0) return explainChain(graph, chain, stateAfter(breach.faults));
  const stranded = explainStranded(engine, component, breach);
  if (stranded) return stranded;
  const split = explainLostRelay(system, breach) ?? explainSplit(system, breach.sides, breach.how === 'apart');
  const [needs, lack] = findSplitNeed(engine, component, breach.sides) ?? [[], explainSides(engine, component, breach.sides)];
  return [...needs, ...split, ...lack];
}

/** How a component depends on a deployment that has too few members on every side, and that count. */
function findSplitNeed(engine: Engine, component: number, sides: Breach['sides']): [Fact[], Fact[]] | undefined {
  const { graph, outageOf } = engine;
  const placed = new Set(sides.flat());
  for (const need of neededBy(graph, component)) {
    const { kind, members } = componentAt(graph, need);
    if (kind !== 'deployment' || !members.every((node) => placed.has(node))) continue;
    const lack = explainSides(engine, need, sides);
    const without = outageOf({ components: [need] });
    if (lack[0]?.kind === 'too-few' && !without.isUp(component)) return [explainNeeds(graph, without.chainOf(component)), lack];
  }
  return undefined;
}

/** The numbers of the largest side, if no side has enough of the same nodes. */
function explainSides({ graph, outageOf }: Engine, component: number, sides: Breach['sides']): Fact[] {
  const [largest = [], ...others] = sides.toSorted((a, b) => b.length - a.length);
  const inside = new Set(largest);
  const outage = outageOf({ nodes: [...graph.nodes.keys()].filter((node) => !inside.has(node)) });
  const { name, kind } = componentAt(graph, component);
  const chain = kind === 'deployment' && !outage.isUp(component) ? outage.chainOf(component) : [];
  const facts = chain.length === 1 ? explainChain(graph, chain) : [];
  const lack = facts.at(-1);
  const counted = chain[0]?.reason.kind === 'nodes' ? chain[0].reason.nodes : [];
  const isMost = (left: number): boolean => others.every((side) => side.filter((node) => counted.includes(node)).length <= left);
  if (lack?.kind !== 'too-few' || lack.unit !== 'nodes' || !isMost(lack.left)) return [{ kind: 'no-side', name }];
  return facts.with(-1, { ...lack, part: 'largest' });
}

/**
 * If a deployment can't spare a single one of some nodes, or its conditions cover all placements of its partitions, a count doesn't
 * explain why it stops. The sentence of its requirement does.
 */
export function findBrokenRule(engine: Engine, chain: readonly Link[], model: FaultModel | null): Violation | null {
  const last = chain.at(-1);
  if (chain.length < 2 || last?.reason.kind !== 'nodes') return null;
  const isSharded = hasOtherPartitions(engine.system, last.component);
  if (!isSharded && last.reason.needed !== last.reason.total) return null;
  const { kind, members } = componentAt(engine.graph, last.component);
  const isOwn = members.length > 1 && last.reason.nodes.every((node) => members.includes(node));
  if (kind !== 'deployment' || !isOwn) return null;
  const [only, ...others] = ifDecided(() => engine.violationsOf(last.component, model)) ?? [];
  if (isSharded) return only ?? null;
  return only !== undefined && others.length === 0 && only.requirement.sentences.length > 0 ? only : null;
}
