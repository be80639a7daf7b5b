/* The faults that can take connections away. The engine knows no connections, so it would never choose them. */

import { setText } from '../../base/set-text.ts';
import { uniqueBy } from '../../base/unique-by.ts';
import type { ReplayFault } from '../../findings/replay.ts';
import type { CutBudget } from '../../language/model/budget.ts';
import { isOnlyBelow, listLayersBelow } from '../../language/model/layers.ts';
import { nodesOfQuorum } from '../../language/model/quorum-values.ts';
import { countAlwaysFitting } from '../../language/model/stake.ts';
import type { Deployment, FaultModel, System } from '../../language/model/system.ts';
import { nodeNames } from '../../language/model/text/node-names.ts';
import { FaultChoices, type NodeBudget } from './fault-choices.ts';
import { describeParts, listClasses } from './node-classes.ts';

/** A member, and the layer whose connections it uses. */
interface Victim {
  readonly node: number;
  readonly layer: Deployment;
}

/** Each budget from the start of a run, when members know only their boot nodes. Those are hit first. */
export function listBootFaults(system: System, model: FaultModel): ReplayFault[][] {
  const layers = system.deployments.flatMap((each) => listLayersBelow(system, each));
  const boot = layers.flatMap(({ quorums }) => quorums.flatMap(({ system: quorum }) => (quorum ? nodesOfQuorum(quorum) : [])));
  return new FaultChoices(system, [], { first: [...new Set(boot)] }).under(model);
}

/**
 * Each budget on the connections that one member has at that moment.
 * @param watched sets of nodes that goals tell apart from the others.
 */
export function listEclipses(system: System, model: FaultModel, watched: readonly (readonly number[])[]): ReplayFault[][] {
  const hasChoice = model.budgets.some((budget) => 'side' in budget && !budget.whole) || model.cuts?.some((cut) => isFree(system, cut));
  if (!hasChoice) return [];
  return listVictims(system, describeParts(system, watched)).flatMap((victim) => {
    const draw = ({ nodes, count, stake }: Pick<NodeBudget, 'nodes' | 'count' | 'stake'>): string => {
      const own = `connections(${victim.layer.called}, ${system.nodes[victim.node]!.name})`;
      const allowed = new Set(nodes).isSupersetOf(new Set(victim.layer.members)) ? '' : ` & (${setText(nodeNames(system, nodes))})`;
      return `any(${own}${allowed}, ${stake ? Math.min(count, countAlwaysFitting(stake)) : count})`;
    };
    const cutOff = (budget: CutBudget): ReplayFault | null =>
      isFree(system, budget) && budget.nodes.includes(victim.node)
        ? { kind: 'cut', nodes: [system.nodes[victim.node]!.name, draw(budget)], at: 0, lasts: null }
        : null;
    return new FaultChoices(system, [], { first: [victim.node], draw, cutOff }).under(model);
  });
}

/** Over listed links, the engine and the other runs already cut those of one node. */
function isFree({ network }: System, { links, count }: CutBudget): boolean {
  return network.complete && !links && count > 0;
}

/** One member of each class, of each layer that has work of its own. */
function listVictims(system: System, parts: readonly string[]): Victim[] {
  const victims = system.deployments.flatMap((upper): Victim[] => {
    const [layer] = listLayersBelow(system, upper);
    if (!layer || isOnlyBelow(system, upper)) return [];
    // The first members are often the boot nodes, which have many more connections than the others.
    return listClasses(system, parts, upper.members).map((own) => ({ node: own.at(-1)!, layer }));
  });
  return uniqueBy(victims, ({ node, layer }) => `${node} ${layer.index}`);
}
