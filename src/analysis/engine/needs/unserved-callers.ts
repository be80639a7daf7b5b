import { getOrInsert } from '../../../base/get-or-insert.ts';
import { once } from '../../../base/once.ts';
import type { Work } from '../../../base/work.ts';
import { endsOf } from '../../../language/model/network/link-id.ts';
import type { FaultModel, System } from '../../../language/model/system.ts';
import { type Graph, graphOf } from '../../../theory/graphs/graph.ts';
import { hasFaults } from '../../../theory/quorums/fault-sets.ts';
import { type Caller, type CallerOutage, type CallingNode, reachesAllMembers } from '../../needs/callers.ts';
import { addCallers, callingNodes, mayLoseRelays } from '../../needs/needed-nodes.ts';
import { componentAt, leavesOf } from '../../services/graph.ts';
import type { Enough, Support } from '../../services/support.ts';
import type { Assessment } from '../assessment.ts';
import type { Breach } from './gate-faults.ts';
import { findLostSupport, type SupportQuestion } from './support-search.ts';
import type { Survivals } from './survival.ts';

/** The part of the engine that judges callees. */
export interface Callees extends Pick<Survivals, 'system' | 'graph'> {
  readonly survivals: Survivals;
  assess(component: number, faults: FaultModel | null): Assessment;
}

/** Searches for allowed faults that leave a calling node no target at which its callee serves. Every method can throw OutOfWork. */
export class UnservedCallers {
  /** Clients that are alike share one search. */
  private readonly served = new Set<string>();
  private readonly whole = new Map<number, boolean>();
  private readonly places = once((): readonly string[] => describePlaces(this.engine.system));

  constructor(
    private readonly engine: Callees,
    private readonly model: FaultModel | null,
  ) {}

  /** For a callee that survives the faults. A node that is never served is left out, so that it hides no other. */
  findUnserved(caller: Caller): CallerOutage | null {
    const { callee, calls } = caller;
    if (callee === null || reachesAllMembers(this.engine.system, caller)) return null;
    for (const call of calls) {
      const breach = this.search(callee, call, true);
      if (breach && (hasFaults(breach.faults) || breach.cut))
        return { ...call, faults: breach.faults, ...(breach.cut && { cut: breach.cut }), time: Infinity, route: null };
    }
    return null;
  }

  /** If the callee is down anyway, only the lack of a route counts. */
  isNeverServed(callee: number, call: CallingNode): boolean {
    const { engine } = this;
    return !engine.system.network.complete && this.search(callee, call, engine.assess(callee, null).stop === null) !== null;
  }

  /** The nodes that are enough for the callee to serve at a target, on a network from which faults have taken some links. */
  findNeeds(callee: number, target: number, damaged: () => System, work: Work): Enough {
    if (this.isWhole(callee, callee)) return [];
    const system = damaged();
    let needs: Enough = null;
    const ask = (support: Support): Enough => {
      needs = this.serve(support, system, callee, target);
      return needs;
    };
    findLostSupport({ ...this.settingFor(callee), system, model: null, spared: target, work, ask });
    return needs;
  }

  private search(callee: number, { from, targets }: CallingNode, mustServe: boolean): Breach | null {
    const { engine, model } = this;
    const { system, graph } = engine;
    const links = graphOf(system.network, system.nodes.length);
    const isNeeded = callingNodes(graph).has(from) || componentAt(graph, callee).members.includes(from);
    const key = `${callee} ${targets} ${isNeeded ? from : this.places()[from]} ${links.out[from]} ${links.in[from]}`;
    if (this.served.has(key)) return null;
    const ask = (support: Support, { hosts }: Graph): Enough => {
      for (const target of targets) {
        const route = support.reaches(from, target, hosts);
        const needs = route && (mustServe ? this.serve(support, system, callee, target) : []);
        if (needs) return [...route, ...needs];
      }
      return null;
    };
    const breach = findLostSupport({ ...this.settingFor(callee), system, model, spared: from, work: engine.survivals.work(), ask });
    if (breach === null) this.served.add(key);
    return breach;
  }

  /** A caller has to reach only its target. From there, every node that may pass a call on does, so a failure is certain. */
  private serve(support: Support, system: System, callee: number, target: number): Enough {
    return support.serves(callee, target, addCallers(system, this.engine.graph).network.hosts, [target]);
  }

  private settingFor(callee: number): Pick<SupportQuestion, 'graph' | 'isHopeful' | 'isWhole'> {
    return { graph: this.engine.graph, isHopeful: true, isWhole: (component) => this.isWhole(component, callee) };
  }

  /** Whether a deployment serves at each working member. Without requirements, nothing says which others a member has to reach. */
  private isWhole(component: number, callee: number): boolean {
    const { kind, unmodelled } = componentAt(this.engine.graph, component);
    return kind === 'deployment' && (unmodelled !== null || (component === callee && this.staysConnected(callee)));
  }

  /** Whether no faults can cut a working member off from the other members, or from what it needs. */
  private staysConnected(deployment: number): boolean {
    const { engine, model } = this;
    return getOrInsert(this.whole, deployment, () => {
      const { members, needs } = componentAt(engine.graph, deployment);
      const { nodes, components } = leavesOf(needs);
      const needsOthers = components.length > 0 || new Set([...members, ...nodes]).size > members.length;
      if (model?.cuts || (needsOthers && !engine.system.network.complete)) return false;
      return !mayLoseRelays(engine.system, members, model);
    });
  }
}

/** Equal for the nodes that spare the same zones and ducts. */
function describePlaces({ nodes, zones }: System): string[] {
  const places = nodes.map(({ group }) => `g${group}`);
  for (const { index, nodes: inside, links = [] } of zones) {
    for (const node of inside) places[node] += ` z${index}`;
    for (const node of links.flatMap(endsOf)) places[node] += ` d${index}`;
  }
  return places;
}
