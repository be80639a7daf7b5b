import { explainChain, explainNeeds, foldNodeNames, listNodeNames } from '../../../analysis/services/chain-facts.ts';
import {
  activeParts,
  type Condition,
  componentAt,
  hasWorkingSite,
  rewritten,
  type ServiceGraph,
  switchesOf,
} from '../../../analysis/services/graph.ts';
import { needOn } from '../../../analysis/services/stores.ts';
import { type Congested, type State, View } from '../../../analysis/services/timeline/state.ts';
import { Outage } from '../../../analysis/services/what-if.ts';
import { always } from '../../../analysis/services/what-if-map.ts';
import { uniqueBy } from '../../../base/unique-by.ts';
import type { Fact } from '../../../findings/explanation/explanation.ts';
import type { MeasuredOutage } from '../../../findings/explanation/measured-outage.ts';
import type { DownState } from '../../../findings/explanation/service-facts.ts';
import type { ProbeAnswers } from './probe-answers.ts';
import { placeOnSide } from './side-facts.ts';
import type { Situation } from './situations.ts';

interface Side {
  readonly side: readonly number[];
  readonly state: State;
}

/** A time during which nothing changes. */
export interface DownPhase {
  readonly from: number;
  readonly until: number;
  readonly situation: Situation;
  /** Empty if no measured service is down. */
  readonly sides: readonly Side[];
  /** The nodes that have failed since the last time that nothing was stopped. */
  readonly hit: readonly number[];
}

/** Why a service is down during a phase. */
interface Cause {
  readonly facts: readonly Fact[];
  /** The components from the service to the root cause. */
  readonly chain: readonly number[];
  isUp(component: number): boolean;
}

export function lengthOf(phases: readonly DownPhase[]): number {
  return phases.reduce((sum, { from, until }) => sum + until - from, 0);
}

/** Explains why the stepper had a service down. It decides nothing. */
export class OutageCauses {
  constructor(
    private readonly graph: ServiceGraph,
    private readonly probes: ProbeAnswers,
    private readonly phases: readonly DownPhase[],
  ) {}

  /** @param outage consecutive phases, at least one. */
  of(service: number, outage: readonly DownPhase[], end: number): Pick<MeasuredOutage, 'facts' | 'extent' | 'later'> {
    const explained = outage.map((phase) => {
      const cause = this.causeIn(phase, service);
      return { ...phase, ...cause, key: JSON.stringify(cause.facts) };
    });
    // A phase names only the first need that is down, so a cause also counts while another need hides it.
    const causes = uniqueBy(explained, ({ key }) => key).map(({ key, facts, chain }) => {
      const root = chain.at(-1) ?? service;
      const isHidden = (phase: Cause): boolean => !phase.chain.includes(root) && !phase.isUp(root);
      return { key, facts, length: lengthOf(explained.filter((phase) => phase.key === key || isHidden(phase))) };
    });
    const { key, facts } = causes.reduce((worst, each) => (each.length > worst.length ? each : worst));
    if (causes.length === 1) return { facts };
    // A failover can hide another need that is down for even longer.
    const last = explained[explained.findLastIndex((phase) => phase.key !== explained.at(-1)?.key) + 1];
    if (!last || last.key === key || outage.at(-1)?.until !== end) return { facts, extent: 'mostly' };
    return { facts, extent: 'mostly', later: { from: last.from, facts: last.facts } };
  }

  /** In a partition, it is explained for a side that has enough nodes, or else for the largest. */
  private causeIn(phase: DownPhase, service: number): Cause {
    const { situation, from } = phase;
    const down = phase.sides.filter(({ state }) => !new View(state, 'serving').isUp(service));
    const sides = down.toSorted((a, b) => b.side.length - a.side.length);
    const chosen = sides.find((each) => this.byNodes(each, situation, listFenced(each, situation)).isUp(service)) ?? (sides[0] as Side);
    const { side, state } = chosen;
    const graph = this.inUse(state, false);
    const unhindered = this.byNodes(chosen, situation, [...situation.destroyed, ...listFenced(chosen, situation)]);
    const waiting = [...state.stopped].filter(unhindered.isUp);
    const nameOf = (component: number): string => componentAt(graph, component).name;
    const alone = (fact: Fact): Cause => ({ facts: [fact], chain: [service], isUp: () => true });
    if (new View(state, 'flowing').isUp(service)) return alone(explainCongested(graph, state.congested));
    if (waiting.includes(service)) {
      const cycle = new Outage(graph, { nodes: phase.hit }).cycleOf(service);
      return alone(cycle.length > 0 ? { kind: 'cycle', names: cycle.map(nameOf) } : { kind: 'awaits-start', name: nameOf(service) });
    }
    // The election of a deployment that has stopped is still to come.
    const pausing = [...state.pauses.keys()].filter((component) => !state.stopped.has(component));
    const outage = new Outage(this.inUse(state, true), {
      domains: situation.domains,
      nodes: [...this.outside(side), ...state.stoppedNodes],
      components: [...pausing, ...(state.observed?.silent ?? []), ...waiting, ...state.incident.components.keys(), ...situation.destroyed],
    });
    if (outage.isUp(service)) return alone({ kind: 'weak-takeover', name: nameOf(service) });
    const measured = outage.chainOf(service);
    const root = measured.at(-1)?.component ?? service;
    if (situation.misled.includes(root)) {
      const facts: Fact[] = [...explainNeeds(graph, measured), { kind: 'deceived', names: [nameOf(root)] }];
      return { facts, chain: measured.map(({ component }) => component), isUp: outage.isUp };
    }
    const lacking = this.byNodes(chosen, situation);
    const reason = measured.at(-1)?.reason;
    // Its nodes would be enough, if it didn't still count on those that have failed.
    if (reason?.kind === 'nodes' && lacking.isUp(root) && switchesOf(this.graph).length > 0) {
      const lost = reason.nodes.filter((node) => !outage.isNodeUp(node));
      const wait: Fact = {
        kind: 'awaits-switch',
        name: nameOf(root),
        names: foldNodeNames(graph, lost),
        nodes: listNodeNames(graph, lost),
      };
      if (lost.every((node) => !lacking.isNodeUp(node)) && lost.length > 0)
        return { facts: [...explainNeeds(graph, measured), wait], chain: measured.map(({ component }) => component), isUp: outage.isUp };
    }
    // If the deployment that is silent also lacks nodes, that is the deeper cause.
    // But if it answers again with the same nodes missing, as after a change of its members, they aren't the cause.
    const chain = lacking.isUp(root) || this.servesLater(root, situation) ? measured : [...measured.slice(0, -1), ...lacking.chainOf(root)];
    const operation = (this.probes.silentKey(root, new Set(side), from) ?? this.probes.answers.get(root)?.[0])?.operation;
    const isStarting = state.pauses.get(root)?.kind === 'restart' && !state.stopped.has(root);
    const ending = waiting.includes(root) ? 'blocked' : this.stateOf(root, situation, isStarting);
    const hasFailed = chain.at(-1)?.reason.kind !== 'nodes';
    const { kind, name } = componentAt(graph, root);
    const facts: Fact[] =
      hasFailed && ending === null && operation !== undefined
        ? [...explainNeeds(graph, chain), { kind: 'unanswered', name, operation }]
        : explainChain(graph, chain, (hasFailed && ending) || 'down');
    const isWorking = kind === 'deployment' && lacking.isUp(root);
    return {
      facts: isWorking ? facts : this.place(facts, chosen, phase),
      chain: chain.map(({ component }) => component),
      isUp: outage.isUp,
    };
  }

  private place(facts: readonly Fact[], { side }: Side, { sides }: DownPhase): Fact[] {
    const part = sides.every((other) => other.side.length <= side.length) ? 'largest' : 'own';
    const working = new Set(sides.flatMap((other) => other.side));
    return placeOnSide(
      facts,
      part,
      listNodeNames(
        this.graph,
        this.outside(side).filter((node) => working.has(node)),
      ),
    );
  }

  /** Null if no fault has hit the component itself. */
  private stateOf(root: number, { domains, destroyed }: Situation, isStarting: boolean): DownState | null {
    const { sites } = componentAt(this.graph, root);
    const corrupt = domains.filter((domain) => this.graph.domains[domain]?.fault?.kind === 'corruption');
    if (!hasWorkingSite(sites, corrupt)) return 'corrupted';
    if (!hasWorkingSite(sites, domains)) return 'down';
    if (destroyed.has(root)) return 'destroyed';
    return isStarting ? 'starting' : null;
  }

  private byNodes({ side, state }: Side, { domains }: Situation, components: readonly number[] = []): Outage {
    return new Outage(this.inUse(state, false), { nodes: this.outside(side), domains, components });
  }

  private servesLater(deployment: number, situation: Situation): boolean {
    const { from } = this.phases.findLast((phase) => phase.situation === situation) as DownPhase;
    const serves = (side: readonly number[]): boolean => !this.probes.silentKey(deployment, new Set(side), from, situation.time);
    return Boolean(this.probes.replaced.get(deployment)?.length) && (situation.sides ?? []).some(serves);
  }

  private outside(side: readonly number[]): number[] {
    const isOnSide = new Set(side);
    return [...this.graph.nodes.keys()].filter((node) => !isOnSide.has(node));
  }

  /** The graph with what has taken over. `isExact` adds the switches and the needs of leaders, and leaves out what probes replace. */
  private inUse(state: State, isExact: boolean): ServiceGraph {
    const { graph } = this;
    const all = (parts: readonly Condition[]): Condition => ({ kind: 'atleast', count: parts.length, of: parts });
    const current = (whole: Condition): Condition =>
      rewritten(whole, (condition) => {
        const route = state.moved.get(state.scope.storeOfNeed.get(condition) ?? -1);
        if (route) return route.restore ? all(route.restore.lastingNeeds) : needOn(graph, route.host, condition);
        if (condition.kind !== 'atleast') return undefined;
        if (condition.grace !== undefined && !state.expiredGraces.has(condition)) return always;
        return isExact && condition.failover ? all((state.active.get(condition) ?? activeParts(condition)).map(current)) : undefined;
      });
    const components = graph.components.map((each, at) => {
      const isMeasured = (need: Condition): boolean =>
        Boolean(state.observed?.met.has(need) || (state.observed?.silent.has(at) && this.probes.replaced.get(at)?.includes(need)));
      const needs = isExact ? [...each.needs.filter((need) => !isMeasured(need)), ...(state.leaderNeeds.get(at) ?? [])] : each.needs;
      return { ...each, needs: needs.map(current), startsAfter: each.startsAfter.map(current) };
    });
    return { ...graph, components };
  }
}

/** The stores that a side has lost because operators replace them on another. */
function listFenced({ state }: Side, { stops }: Situation): number[] {
  return [...state.incident.components.keys()].filter((component) => state.scope.stores.has(component) && !stops.has(component));
}

function explainCongested(graph: ServiceGraph, { jammed, timingOut }: Congested): Fact {
  if (jammed.size === 0) return { kind: 'timing-out', names: [...timingOut].map((each) => componentAt(graph, each).name) };
  return explainBacklog(
    graph,
    [...jammed].sort((a, b) => a - b),
  );
}

export function explainBacklog(graph: ServiceGraph, nodes: readonly number[]): Fact {
  return { kind: 'pile-up', names: foldNodeNames(graph, nodes), nodes: listNodeNames(graph, nodes) };
}
