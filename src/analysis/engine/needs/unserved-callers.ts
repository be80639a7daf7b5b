import { getOrInsert } from '../../../base/get-or-insert.ts';
import { once } from '../../../base/once.ts';
import { endsOf } from '../../../language/model/network/link-id.ts';
import type { FaultModel, System } from '../../../language/model/system.ts';
import { graphOf } from '../../../theory/graphs/graph.ts';
import { hasFaults } from '../../../theory/quorums/fault-sets.ts';
import { type Caller, type CallingNode, reachesAllMembers } from '../../needs/callers.ts';
import { addCallers, callingNodes, mayLoseRelays } from '../../needs/needed-nodes.ts';
import { componentAt, leavesOf } from '../../services/graph.ts';
import type { CallerOutage } from '../caller-outages.ts';
import type { Engine } from '../engine.ts';
import type { Breach } from './gate-faults.ts';
import type { Enough, Support } from './support.ts';
import { findLostSupport } from './support-search.ts';

/** Searches for allowed faults that leave a calling node no target at which its callee serves. Every method can throw OutOfWork. */
export class UnservedCallers {
  /** Clients that are alike share one search. */
  private readonly served = new Set<string>();
  private readonly whole = new Map<number, boolean>();
  private readonly places = once((): readonly string[] => describePlaces(this.engine.system));

  constructor(
    private readonly engine: Engine,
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

  private search(callee: number, { from, targets }: CallingNode, mustServe: boolean): Breach | null {
    const { engine, model } = this;
    const { system, graph } = engine;
    const { kind, members } = componentAt(graph, callee);
    const { out, in: into } = graphOf(system.network, system.nodes.length);
    const key = `${callee} ${targets} ${callingNodes(graph).has(from) || members.includes(from) ? from : this.places()[from]} ${out[from]} ${into[from]}`;
    if (this.served.has(key)) return null;
    const serve = (support: Support, target: number): Enough => {
      if (!mustServe) return [];
      return support.serves(callee, target, addCallers(system, graph).network.hosts, [target]);
    };
    const breach = findLostSupport({
      system,
      graph,
      model,
      spared: from,
      isHopeful: true,
      work: engine.survivals.work(),
      isWhole: (component) => (component === callee && kind === 'deployment' && this.isWhole(callee)) || !this.isModelled(component),
      ask(support, { hosts }) {
        for (const target of targets) {
          const route = support.reaches(from, target, hosts);
          const needs = route && serve(support, target);
          if (needs) return [...route, ...needs];
        }
        return null;
      },
    });
    if (breach === null) this.served.add(key);
    return breach;
  }

  /** Whether no faults can cut a working member off from the other members, or from what it needs. */
  private isWhole(deployment: number): boolean {
    const { engine, model } = this;
    return getOrInsert(this.whole, deployment, () => {
      const { members, needs } = componentAt(engine.graph, deployment);
      const { nodes, components } = leavesOf(needs);
      const needsOthers = components.length > 0 || new Set([...members, ...nodes]).size > members.length;
      if (model?.cuts || (needsOthers && !engine.system.network.complete)) return false;
      return !mayLoseRelays(engine.system, members, model);
    });
  }

  /** Without requirements, nothing says which members a member has to reach. */
  private isModelled(component: number): boolean {
    return componentAt(this.engine.graph, component).unmodelled === null;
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
