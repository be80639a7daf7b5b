import { getOrInsert } from '../../base/get-or-insert.ts';
import { ifDecided } from '../../base/work.ts';
import type { FaultModel } from '../../language/model/system.ts';
import { withDomains } from '../../theory/quorums/domain-faults.ts';
import { type FaultSet, noFaults } from '../../theory/quorums/fault-sets.ts';
import { callingNodes } from '../needs/needed-nodes.ts';
import { componentAt, neededBy } from '../services/graph.ts';
import { listAskedNodes, spreadLies } from '../services/lies.ts';
import { nodesOfGroup, reliedOnBy, standbysOf } from '../services/stores.ts';
import type { Harm, Verdicts } from './assessment.ts';
import { type Attack, type Deceptions, harmless } from './deceptions.ts';
import type { Survivals } from './needs/survival.ts';
import { listNodesUnder } from './promotions.ts';

/**
 * What lies do to services, and to the nodes that `needs` lines name. A service that believes them is unsafe. It then counts as down, as
 * does a deceived node, so whatever verifies their answers can still stop.
 */
export class LiedTo {
  private readonly known = new Map<FaultModel, Map<number, Verdicts>>();

  constructor(
    private readonly survivals: Survivals,
    private readonly deceptions: Deceptions,
  ) {}

  of(component: number, model: FaultModel | null): Verdicts {
    if (!model?.budgets.some(({ kind }) => kind === 'byzantine')) return harmless;
    const known = getOrInsert(this.known, model, () => new Map<number, Verdicts>());
    return getOrInsert(known, component, () => this.search(component, model));
  }

  /** The nodes whose lies can reach a component, ascending. */
  listSources(component: number): number[] {
    const { graph } = this.survivals;
    const believers = this.listBelievers(component);
    const standbys = graph.copies ? [...reliedOnBy(graph, believers)].flatMap((each) => standbysOf(graph, each)) : [];
    const asked = listAskedNodes(believers.flatMap((each) => componentAt(graph, each).believes ?? []));
    return [...new Set([...asked, ...listNodesUnder(graph, standbys)])].sort((a, b) => a - b);
  }

  private search(origin: number, model: FaultModel): Verdicts {
    const { graph } = this.survivals;
    const believers = this.listBelievers(origin);
    const suspects = new Set(model.budgets.flatMap((budget) => (budget.kind === 'byzantine' ? budget.nodes : [])));
    const sources = this.listSources(origin).filter((node) => suspects.has(node));
    if (sources.length === 0) return harmless;
    let stop: Harm | undefined;
    let isOpen = false;
    const work = this.survivals.work();
    const unsafe = ifDecided((): Harm | undefined => {
      for (const attack of this.deceptions.listAttacks(origin, model, sources, [], work)) {
        const { byzantine, rest, moved } = attack;
        const { misled, isWrongNode } = spreadLies(graph, byzantine, moved);
        const victims = believers.filter((each) => misled.has(each));
        if (victims.length === 0) continue;
        if (victims.includes(origin)) return this.describe('unsafe', origin, model, attack, victims, noFaults);
        if (stop || moved.size > 0) continue;
        const wrong = [...graph.nodes.keys()].filter(isWrongNode);
        const services = victims.filter((each) => componentAt(graph, each).kind === 'service');
        const wider = { ...model, budgets: [this.deceptions.allOf(wrong), ...rest] };
        const isUp = this.survivals.outageOf({ nodes: wrong, components: services }).isUp(origin);
        const others = isUp ? this.deceptions.findStoppingFaults(origin, wider, work) : noFaults;
        if (others)
          stop = this.describe('stops', origin, model, attack, victims, {
            ...others,
            byzantine: others.byzantine.filter((node) => !isWrongNode(node)),
          });
        // The search over the other faults can't take a service away.
        isOpen ||= services.length > 0 && (model.cuts !== undefined || rest.length > 0);
      }
      return undefined;
    });
    if (unsafe) return { harms: [unsafe, { ...unsafe, outcomes: ['stops'] }], gaps: [] };
    const isTooLarge = unsafe === null;
    return { harms: stop ? [stop] : [], gaps: isTooLarge || (isOpen && !stop) ? [{ kind: 'lies', isTooLarge }] : [] };
  }

  /** The services and node groups behind a component. The requirements of deployments say what becomes of their members. */
  private listBelievers(component: number): number[] {
    const { graph } = this.survivals;
    const named = callingNodes(graph);
    return neededBy(graph, component).filter((each) => {
      const { kind, believes = [] } = componentAt(graph, each);
      return kind === 'service' || (kind === 'group' && believes.length > 0 && nodesOfGroup(graph, each).some((node) => named.has(node)));
    });
  }

  /** @param victims the nearest first. */
  private describe(
    outcome: 'unsafe' | 'stops',
    origin: number,
    model: FaultModel,
    attack: Attack,
    victims: readonly number[],
    others: FaultSet,
  ): Harm {
    const { byzantine, moved, failures } = attack;
    const besides = moved.size > 0 ? failures : others;
    const attackers = [...new Set([...byzantine, ...besides.byzantine])].sort((a, b) => a - b);
    const faults = withDomains(this.survivals.system, model, { ...besides, byzantine: attackers });
    const after = [...moved.values()].reduce((sum, { time }) => sum + time, 0);
    return { outcomes: [outcome], origin, cause: { kind: 'lies', faults, misled: victims, after } };
  }
}
