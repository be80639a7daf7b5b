// The outages that follow from which nodes were up and connected during a run, whether or not a client noticed them.

import { componentOf, dropMargins, serviceGraphOf } from '../../../analysis/needs/service-graph.ts';
import { explainParts } from '../../../analysis/rules/split-fact.ts';
import { explainChain, listNodeNames } from '../../../analysis/services/chain-facts.ts';
import { componentAt, componentsIn, neededBy, type ServiceGraph } from '../../../analysis/services/graph.ts';
import { reliedOnBy } from '../../../analysis/services/stores.ts';
import { type Link, Outage } from '../../../analysis/services/what-if.ts';
import { getOrInsert } from '../../../base/get-or-insert.ts';
import { ifDecided } from '../../../base/work.ts';
import type { Fact } from '../../../findings/explanation/explanation.ts';
import type { Deployment } from '../../../language/model/system.ts';
import { separateSides } from '../../../theory/paths/sides.ts';
import type { Kernel } from '../kernel.ts';
import { type NodeStates, nodeStatesOf } from '../services/node-states.ts';
import { placeOnSide } from '../services/side-facts.ts';
import { faultsBehind } from './bystanders.ts';
import type { InjectedFault } from './fault-periods.ts';
import type { ExplainedPeriod } from './summary.ts';

export interface InferredOutage extends ExplainedPeriod {
  readonly name: string;
  readonly isService: boolean;
  /** Whether no other service or deployment needs or prefers it. */
  readonly isTop: boolean;
  readonly isUnfinished: boolean;
  /** The faults of the run that can have affected it. */
  readonly faults: readonly InjectedFault[];
  /** The deployments on the way to the cause, including its own. */
  readonly deployments: readonly number[];
  /** Whether it would at some time have been down even with all nodes of those deployments. */
  readonly hasOtherCause: boolean;
}

type Sides = NonNullable<NodeStates['sides']>;

/** A state costs up to the square of the number of nodes. Beyond this total, the later faults of a run aren't followed. */
const maxWork = 20e6;

/** Follows the state of the nodes through the faults of a run. */
export class OutageLog {
  readonly graph: ServiceGraph | null;
  private readonly states: NodeStates[] = [];
  private work = 0;
  /** The time up to which the states are known. */
  private knownUntil = Infinity;

  constructor(private readonly kernel: Kernel) {
    this.graph = ifDecided(() => dropMargins(serviceGraphOf(kernel.system)));
  }

  faultsChanged(): void {
    const { kernel, graph, states } = this;
    if (graph === null || this.knownUntil < Infinity) return;
    if (states.at(-1)?.time === kernel.now) states.pop();
    const { length } = graph.nodes;
    this.work += 100 * (length + graph.components.length) + (kernel.links.complete && !kernel.cut.active ? 0 : 4 * length ** 2);
    if (this.work > maxWork) this.knownUntil = kernel.now;
    else states.push(nodeStatesOf(kernel, graph));
  }

  /** Whether the faults that are active now leave a deployment without the nodes that it needs. */
  static isHalted(kernel: Kernel, deployment: Deployment): boolean {
    const log = new OutageLog(kernel);
    log.faultsChanged();
    const { graph, states } = log;
    const sides = states[0]?.sides;
    if (graph === null || !sides) return false;
    const component = componentOf(kernel.system, deployment);
    return viewsOf(graph, sides).every((view) => !view.isUp(component)) && new Outage(graph, {}).isUp(component);
  }

  /** The time around a call during which a split kept its client from a deployment that worked elsewhere. */
  findStranding(deployment: Deployment, client: number, time: number): ExplainedPeriod | null {
    const { graph, states, kernel } = this;
    const at = states.findLastIndex((state) => state.time <= time);
    const sides = states[at]?.sides ?? [];
    const own = sides.filter((side) => side.includes(client));
    if (graph === null || own.length === 0 || own.length === sides.length || time >= this.knownUntil) return null;
    const component = componentOf(kernel.system, deployment);
    const isUp = (view: Outage): boolean => view.isUp(component);
    const views = viewsOf(graph, own);
    if (views.some(isUp) || !viewsOf(graph, sides).some(isUp)) return null;
    const nodes = listNodeNames(graph, [client]);
    const facts = placeOnSide(explainChain(graph, views[0]?.chainOf(component) ?? []), 'own', listBeyond(graph, sides, own));
    return {
      from: states[at]?.time ?? 0,
      to: states[at + 1]?.time ?? kernel.now,
      facts: [{ kind: 'wrong-side', client: nodes[0] ?? '', name: deployment.called, nodes }, ...facts],
    };
  }

  /** The split of the members at a time, if it has a side on which nobody is reached. */
  explainUnreached(members: readonly number[], isReached: (node: number) => boolean, time: number): Fact[] {
    const own = new Set(members);
    const all = this.states.findLast((state) => state.time <= time)?.sides ?? [];
    const sides = all.map((side) => side.filter((node) => own.has(node))).filter(({ length }) => length > 0);
    if (time >= this.knownUntil || sides.every((side) => side.some(isReached))) return [];
    return explainParts(this.kernel.system, separateSides(sides));
  }

  /** The outages of all services and deployments, the longest first. */
  outages(faults: readonly InjectedFault[]): InferredOutage[] {
    const { graph, states, kernel } = this;
    if (graph === null || states.length === 0) return [];
    const end = Math.min(kernel.now, this.knownUntil);
    const calm = new Outage(graph, {});
    const below = new Set(graph.components.flatMap(({ needs, prefers }) => componentsIn(graph, [...needs, ...prefers])));
    const found: InferredOutage[] = [];
    const behind = new Map<number, readonly InjectedFault[]>();
    const latest = new Map<number, number>();
    for (const [at, { time: from, sides }] of states.entries()) {
      const to = states[at + 1]?.time ?? end;
      if (sides === null || to <= from) continue;
      const views = viewsOf(graph, sides);
      for (const [component, { kind, name }] of graph.components.entries()) {
        // Only a measurement shows when a standby or a backup ends an outage.
        if (kind === 'service' && graph.copies?.some(({ original }) => neededBy(graph, component).includes(original))) continue;
        if (kind === 'group' || !calm.isUp(component) || views.some((view) => view.isUp(component))) continue;
        const isUnfinished = to === kernel.now;
        const index = latest.get(component) ?? -1;
        const earlier = found[index];
        if (earlier?.to === from) {
          const hasOtherCause = earlier.hasOtherCause || isDownDespite(graph, component, sides, earlier.deployments);
          found[index] = { ...earlier, to, isUnfinished, hasOtherCause };
          continue;
        }
        const labels = { name, isService: kind === 'service', isTop: !below.has(component) };
        const own = getOrInsert(behind, component, () => faultsBehind(kernel.system, graph, component, faults));
        const cause = causeOf(graph, views[0]?.chainOf(component) ?? [], sides);
        const hasOtherCause = isDownDespite(graph, component, sides, cause.deployments);
        latest.set(component, found.length);
        found.push({ ...labels, ...cause, from, to, isUnfinished, faults: own, hasOtherCause });
      }
    }
    return found.sort((a, b) => b.to - b.from - (a.to - a.from));
  }
}

/** What is up on each side, the largest first. */
function viewsOf(graph: ServiceGraph, sides: Sides): Outage[] {
  const largestFirst = sides.length === 0 ? [[]] : sides.toSorted((a, b) => b.length - a.length);
  return largestFirst.map((side) => {
    const inside = new Set(side);
    return new Outage(graph, { nodes: [...graph.nodes.keys()].filter((node) => !inside.has(node)) });
  });
}

function isDownDespite(graph: ServiceGraph, component: number, sides: Sides, deployments: readonly number[]): boolean {
  if (componentAt(graph, component).kind !== 'service') return false;
  const parts = graph.components.flatMap(({ kind, index }, at) => (kind === 'deployment' && deployments.includes(index) ? at : []));
  const nodes = new Set([...reliedOnBy(graph, parts)].flatMap((part) => componentAt(graph, part).members));
  if (nodes.size === 0) return true;
  const countOwn = (side: readonly number[]): number => side.filter((node) => nodes.has(node)).length;
  const [home = []] = sides.toSorted((a, b) => countOwn(b) - countOwn(a) || b.length - a.length);
  return !viewsOf(graph, [[...home, ...nodes]])[0]?.isUp(component);
}

function causeOf(graph: ServiceGraph, chain: readonly Link[], sides: Sides): Pick<InferredOutage, 'deployments' | 'facts'> {
  const components = chain.map(({ component }) => componentAt(graph, component));
  return {
    deployments: components.flatMap(({ kind, index }) => (kind === 'deployment' ? [index] : [])),
    facts: placeOnSide(explainChain(graph, chain), 'largest', listBeyond(graph, sides, sides)),
  };
}

/** The working nodes outside the largest of the `chosen` sides. */
function listBeyond(graph: ServiceGraph, sides: Sides, chosen: Sides): string[] {
  const inside = new Set(chosen.toSorted((a, b) => b.length - a.length)[0]);
  return listNodeNames(
    graph,
    sides.flat().filter((node) => !inside.has(node)),
  );
}
