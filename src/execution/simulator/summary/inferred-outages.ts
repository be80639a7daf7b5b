// The outages that follow from which nodes were up and connected during a run, whether or not a client noticed them.

import { callingNodes } from '../../../analysis/needs/needed-nodes.ts';
import { componentOf, serviceGraphOf } from '../../../analysis/needs/service-graph.ts';
import { explainChain } from '../../../analysis/services/chain-facts.ts';
import { componentAt, componentsIn, neededBy, type ServiceGraph } from '../../../analysis/services/graph.ts';
import { type Link, Outage } from '../../../analysis/services/what-if.ts';
import { nodesText } from '../../../analysis/wording/service-words.ts';
import type { Fact } from '../../../base/explanation/explanation.ts';
import { getOrInsert } from '../../../base/get-or-insert.ts';
import { formatDuration } from '../../../base/units.ts';
import { ifDecided } from '../../../base/work.ts';
import type { Deployment } from '../../../language/model/system.ts';
import type { Kernel } from '../kernel.ts';
import { type NodeStates, nodeStatesOf } from '../services/node-states.ts';
import { faultsBehind } from './bystanders.ts';
import type { InjectedFault } from './fault-periods.ts';
import type { Period } from './summary.ts';

export interface InferredOutage extends Period {
  readonly name: string;
  readonly isService: boolean;
  /** Whether no other service or deployment needs or prefers it. */
  readonly isTop: boolean;
  readonly isUnfinished: boolean;
  /** The faults of the run that can have affected it. */
  readonly faults: readonly InjectedFault[];
  /** The deployments on the way to the cause, including its own. */
  readonly deployments: readonly number[];
  /** The deployment in which the outage starts, if it starts in one, and what it lacked: `had no quorum`. */
  readonly origin: { readonly name: string; readonly lack: string } | null;
  readonly facts: readonly Fact[];
}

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
    this.graph = ifDecided(() => serviceGraphOf(kernel.system));
  }

  faultsChanged(): void {
    const { kernel, graph, states } = this;
    if (graph === null || this.knownUntil < Infinity) return;
    if (states.at(-1)?.time === kernel.now) states.pop();
    const { length } = graph.nodes;
    this.work += 100 * (length + graph.components.length) + (kernel.links.complete && !kernel.cut.active ? 0 : 4 * length ** 2);
    if (this.work > maxWork) this.knownUntil = kernel.now;
    else states.push(nodeStatesOf(kernel, callingNodes(graph)));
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
        if (earlier?.to === from) found[index] = { ...earlier, to, isUnfinished };
        else {
          const labels = { name, isService: kind === 'service', isTop: !below.has(component) };
          const own = getOrInsert(behind, component, () => faultsBehind(kernel.system, graph, component, faults));
          latest.set(component, found.length);
          found.push({ ...labels, from, to, isUnfinished, faults: own, ...causeOf(graph, views[0]?.chainOf(component) ?? []) });
        }
      }
    }
    return found.sort((a, b) => b.to - b.from - (a.to - a.from));
  }
}

/** What is up on each side, the largest first. */
function viewsOf(graph: ServiceGraph, sides: NonNullable<NodeStates['sides']>): Outage[] {
  const largestFirst = sides.length === 0 ? [[]] : sides.toSorted((a, b) => b.length - a.length);
  return largestFirst.map((side) => {
    const inside = new Set(side);
    return new Outage(graph, { nodes: [...graph.nodes.keys()].filter((node) => !inside.has(node)) });
  });
}

function causeOf(graph: ServiceGraph, chain: readonly Link[]): Pick<InferredOutage, 'deployments' | 'origin' | 'facts'> {
  const components = chain.map(({ component }) => componentAt(graph, component));
  const [root, reason] = [components.at(-1), chain.at(-1)?.reason];
  const lack = reason?.kind === 'nodes' && reason.needed > 1 && reason.needed < reason.total ? 'had no quorum' : 'had too few members';
  // A deployment with several roles lacks the members of only one.
  const nodes = reason?.kind === 'nodes' && reason.nodes.length < (root?.members.length ?? 0) ? reason.nodes : [];
  const among = nodes.length === 0 ? '' : ` among ${nodesText(graph, nodes).replaceAll('`', '')}`;
  return {
    deployments: components.flatMap(({ kind, index }) => (kind === 'deployment' ? [index] : [])),
    origin: root?.kind === 'deployment' ? { name: root.name, lack: lack + among } : null,
    facts: explainChain(graph, chain),
  };
}

/** `from 5s to the end of the run` */
export function periodOfOutage({ from, to, isUnfinished }: InferredOutage): string {
  const moment = (time: number): string => formatDuration(Number(time.toPrecision(3)));
  if (!isUnfinished && moment(from) === moment(to)) return `for ${moment(to - from)} at ${moment(from)}`;
  return `from ${moment(from)} to ${isUnfinished ? 'the end of the run' : moment(to)}`;
}
