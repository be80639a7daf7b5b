import { OutOfWork, orOutOfWork } from '../../base/work.ts';
import { type Budget, isOnlySkew } from '../../language/model/budget.ts';
import { listDuctedLinks } from '../../language/model/cut-links.ts';
import type { System } from '../../language/model/system.ts';
import { mayLoseRelays, needsRelays, nodesBehind } from '../needs/needed-nodes.ts';
import { failuresIn } from '../needs/what-if.ts';
import type { CutOffFaults } from '../rules/fault-models.ts';
import { unplacedNodes } from '../rules/gaps/unplaced-nodes.ts';
import { componentAt, componentsIn, leavesOf, withLeaderNeeds } from '../services/graph.ts';
import type { Gap, Verdicts } from './assessment.ts';
import type { Survivals } from './needs/survival.ts';

/**
 * Whether a deployment can have a leader that lacks its `leader needs`. Such a leader still answers its peers, so nobody replaces it.
 * A member that fails together with its needs does no harm, which is why no condition of the monotone graph can express this.
 */
export function unreadyLeaders(survivals: Survivals, origin: number, model: CutOffFaults | null): Verdicts {
  const { system, graph } = survivals;
  let isOpen = false;
  let isRelayed = false;
  for (const { candidates, needs } of componentAt(graph, origin).leaders ?? []) {
    const { nodes } = leavesOf(needs);
    for (const leader of candidates.filter((node) => !model?.unreachable?.includes(node))) {
      const spared = model && { ...model, budgets: model.budgets.flatMap((budget) => sparing(system, budget, leader)) };
      const breach = orOutOfWork(() => survivals.breachOfNeeds(needs, spared));
      if (breach !== null && !(breach instanceof OutOfWork) && survivals.outageOf(failuresIn(system, breach.faults)).isNodeUp(leader)) {
        const beyond = breach.sides.filter((side) => !side.includes(leader)).flat();
        const cause = { kind: 'leader', leader, needs, faults: breach.faults, beyond } as const;
        return { harms: [{ outcomes: ['stops'], origin, cause }], gaps: [] };
      }
      isOpen ||= breach !== null || componentsIn(graph, needs).some((need) => survivals.of(need, spared).kind !== 'holds');
    }
    const involved = new Set([...candidates, ...nodes, ...componentsIn(graph, needs).flatMap((need) => [...nodesBehind(graph, need)])]);
    const canCutOff = (budget: Budget): boolean =>
      budget.kind === 'partition' || (budget.kind === 'timing' && !isOnlySkew(budget) && budget.nodes.some((node) => involved.has(node)));
    const hasOtherFaults = model?.cuts !== undefined || model?.budgets.some(canCutOff);
    const isUnplaced = model !== null && nodes.some((node) => unplacedNodes(system, model).has(node));
    const hasOtherLeaders = componentsIn(graph, needs).some((need) => withLeaderNeeds(graph, need).length > 0);
    isOpen ||= hasOtherFaults || hasOtherLeaders || isUnplaced;
    if (componentsIn(graph, needs).length === 0 && callsDirectly(system, candidates, nodes, model)) continue;
    isOpen ||= needsRelays(system, [...new Set([...candidates, ...nodes])]);
    isRelayed ||= mayLoseRelays(system, [...involved], model);
  }
  if (isRelayed) return { harms: [], gaps: [{ kind: 'leader', origin, isRelayed }] };
  return { harms: [], gaps: isOpen ? [{ kind: 'leader', origin }] : [] };
}

/** The needed nodes needn't reach each other. */
function callsDirectly(system: System, candidates: readonly number[], nodes: readonly number[], model: CutOffFaults | null): boolean {
  if (system.network.complete) return true;
  const isDirect = (node: number): boolean => !needsRelays(system, [...new Set([...candidates, node])]);
  return nodes.every(isDirect) && (model === null || listDuctedLinks(system, model).length === 0);
}

/** Whether a gap only stands for `leader needs`, which timelines follow unless they are behind relays. */
export function isAboutLeaders(gap: Gap): boolean {
  return (gap.kind === 'leader' && !gap.isRelayed) || (gap.kind === 'stopped-alternative' && gap.isLeader === true);
}

/** The part of a budget that takes down other nodes than this one. */
function sparing({ zones }: System, budget: Budget, spared: number): Budget[] {
  if (!('count' in budget)) return [];
  if (budget.kind === 'outage') {
    const others = budget.zones.filter((zone) => !zones[zone]?.nodes.includes(spared));
    return others.length === 0 ? [] : [{ ...budget, zones: others, count: Math.min(budget.count, others.length) }];
  }
  const nodes = budget.nodes.filter((node) => node !== spared);
  return nodes.length === 0 ? [] : [{ ...budget, nodes, count: Math.min(budget.count, nodes.length) }];
}
