import { ifDecided } from '../../../base/work.ts';
import type { NetworkMeasure, Replay } from '../../../findings/replay.ts';
import type { Expression } from '../../../language/model/code.ts';
import { conjuncts } from '../../../language/model/conjuncts.ts';
import { isExempt, measuredNames } from '../../../language/model/network-goal.ts';
import type { Deployment, FaultModel, System } from '../../../language/model/system.ts';
import { hasFaults } from '../../../theory/quorums/fault-sets.ts';
import type { Engine, FaultWitness } from '../../engine/index.ts';
import type { Facts } from '../../facts/facts.ts';
import { mentioned } from '../../facts/mentions.ts';
import { isSplit } from '../../facts/network-figures.ts';
import { WitnessFaults } from '../../replay/witness-faults.ts';
import { factsOfNetwork } from '../../rules/whole-network.ts';
import { asWritten } from '../../wording/expression-text.ts';

/* A run shows the goal of a network by injecting its witness, and expecting the goal itself. */

const figureWords = new RegExp(`\\b(${measuredNames.join('|')})\\b`, 'g');

/** The parts of a goal that a run can measure, as the conditions of `expect` lines. Without a goal, all nodes must stay connected. */
export function listExpectations({ protocols }: System, deployment: Deployment | undefined): string[] {
  const requirement = protocols[deployment?.protocol ?? -1]?.requirements[0];
  if (!requirement) return ['stays_connected'];
  const { condition, text } = requirement;
  const parts = isMeasurable(condition) ? [text] : conjuncts(condition).filter(isMeasurable).map(asWritten);
  const nodes = deployment?.goal?.nodesText;
  return nodes ? parts.map((part) => part.replace(figureWords, (figure) => `${figure}(${nodes})`)) : parts;
}

function isMeasurable(part: Expression): boolean {
  const names = [...mentioned(part, 'given')];
  return names.length > 0 && names.every((name) => measuredNames.some((each) => each === name));
}

export function networkReplay({ system, deployment, model }: Facts, witness: FaultWitness, isHarm: boolean): Replay {
  const subject = { kind: 'deployment', name: deployment.called } as const;
  const measure: NetworkMeasure = { kind: 'network', subject, expectations: listExpectations(system, deployment), isHarm };
  return { faults: new WitnessFaults(system, model).of(witness, 'late', 'silence'), measure, faultModel: model?.name ?? null };
}

/**
 * The worst case of each goal of a system, or of its bare topology.
 * @param findTypical the faults to inject if none are worse than others.
 */
export function listWorstNetworks(engine: Engine, model: FaultModel, findTypical: () => FaultWitness): Replay[] {
  const { system } = engine;
  const replay = (facts: Facts, found: FaultWitness | undefined, holds: boolean | string): Replay => {
    const isFound = found && (hasFaults(found.faults) || found.cut?.length || found.sides);
    const made = networkReplay(facts, isFound || (found && !holds) ? found : findTypical(), holds === false);
    return typeof holds === 'boolean' ? made : { ...made, isOpen: true };
  };
  if (isBareTopology(system)) {
    const facts = factsOfNetwork(system, model);
    const harm = ifDecided(() => facts.figures.get('stays_connected'));
    if (harm === null) return [replay(facts, undefined, 'undecided')];
    return [replay(facts, harm, harm.value === harm.bound ? !isSplit(harm) : 'undecided')];
  }
  const goals = system.deployments.filter((each) => each.goal && !isExempt(each, model) && listExpectations(system, each).length > 0);
  return goals.map((deployment) => {
    const { facts, requirements } = engine.rulesOf(deployment, model);
    const { outcome } = requirements[0]!;
    if (outcome.holds === false) return replay(facts, outcome.network ?? outcome.load, false);
    return replay(facts, outcome.holds === true ? (outcome.load ?? outcome.figures?.[0]) : undefined, outcome.holds);
  });
}

export function isBareTopology({ network, deployments, services }: System): boolean {
  return network.from.length > 0 && deployments.length + services.length === 0;
}
