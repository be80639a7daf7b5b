import { type Condition, isMet, leavesOf, type ServiceGraph } from '../../../analysis/services/graph.ts';
import type { Observation } from '../../../analysis/services/timeline/state.ts';
import { nameOf } from '../../../analysis/wording/service-words.ts';
import type { System } from '../../../language/model/system.ts';
import type { Period } from './answer-times.ts';
import type { Evidence } from './evidence.ts';
import { measurableNeeds } from './own-needs.ts';
import type { Situation } from './situations.ts';

/** When each server of a deployment answered the probes for one key. */
export interface KeyAnswers {
  readonly operation: string;
  readonly servers: readonly { readonly node: number; readonly periods: readonly Period[] }[];
}

export type Answers = readonly KeyAnswers[];

/** What the probes of a finished run say about its deployments, by component. */
export class ProbeAnswers implements Evidence {
  readonly answers = new Map<number, Answers>();
  /** Why a deployment couldn't be measured. Its liveness requirements stand in for its answers. */
  readonly doubts = new Map<number, string>();
  readonly neverAnswered = new Set<number>();
  /** The needs that the answers replace. */
  readonly replaced = new Map<number, readonly Condition[]>();
  /** The times at which a server began or ceased to answer, ascending. */
  private readonly changes: readonly number[];

  /** @param probed a string says why a deployment has no probes. */
  constructor(
    system: System,
    graph: ServiceGraph,
    probed: ReadonlyMap<number, Answers | string>,
    private readonly interval: number,
  ) {
    for (const [component, each] of probed) {
      if (typeof each === 'string') this.doubts.set(component, each);
      else if (each.some(({ servers }) => servers.some(({ periods }) => periods.length > 0))) this.answers.set(component, each);
      else {
        this.doubts.set(component, `${nameOf(graph, component)} never answered a probe of \`${each[0]?.operation}\``);
        this.neverAnswered.add(component);
      }
    }
    for (const component of this.answers.keys()) this.replaced.set(component, measurableNeeds(system, graph, component));
    const periods = [...this.answers.values()].flat().flatMap(({ servers }) => servers.flatMap((server) => server.periods));
    this.changes = periods.flatMap(({ from, until }) => [from, until]).sort((a, b) => a - b);
  }

  /** No stated failover counts as measured. A deployment without answers has a doubt instead. */
  shows(): boolean {
    return true;
  }

  findChange(time: number): number {
    const { changes } = this;
    let low = 0;
    for (let high = changes.length; low < high;) {
      const middle = (low + high) >> 1;
      if (changes[middle]! <= time) low = middle + 1;
      else high = middle;
    }
    return changes[low] ?? Infinity;
  }

  /** Answers that were already on their way when the faults changed say nothing about the new ones. */
  observe(side: readonly number[], time: number, { time: since }: Situation): Observation {
    const nodes = new Set(side);
    const silent = [...this.answers.keys()].filter((component) => this.silentKey(component, nodes, time));
    const hasAnswered = (component: number): boolean => !this.silentKey(component, nodes, time, since + this.interval);
    return {
      silent: new Set(silent),
      met: new Set([...this.replaced].flatMap(([component, needs]) => (hasAnswered(component) ? needs : []))),
    };
  }

  /** The deployments that answer on a side although they lack a quorum of nodes that never answer. Their probes may not need that quorum. */
  blindOn(side: readonly number[], { met }: Observation): number[] {
    const isUp = (node: number): boolean => side.includes(node);
    return [...this.replaced].flatMap(([component, needs]) => {
      const servers =
        this.answers.get(component)?.flatMap((key) => key.servers.flatMap(({ node, periods }) => (periods.length > 0 ? node : []))) ?? [];
      const isOfOthers = (need: Condition): boolean => !leavesOf([need]).nodes.some((node) => servers.includes(node));
      const lacksOthers = (need: Condition): boolean =>
        listConjuncts(need).some((part) => isOfOthers(part) && !isMet(part, isUp, () => true));
      return needs.some((need) => met.has(need) && lacksOthers(need)) ? component : [];
    });
  }

  /** The first key for which no server on a side was answering at a time, with answers that went on beyond `beyond`. */
  silentKey(component: number, side: ReadonlySet<number>, time: number, beyond: number = -1): KeyAnswers | undefined {
    const covers = ({ from, until, lastAnswer }: Period): boolean =>
      from <= time && time < until && (lastAnswer > beyond || until === Infinity);
    return this.answers.get(component)?.find(({ servers }) => !servers.some(({ node, periods }) => side.has(node) && periods.some(covers)));
  }
}

function listConjuncts(need: Condition): readonly Condition[] {
  return need.kind === 'atleast' && !need.weights && need.count === need.of.length ? need.of.flatMap(listConjuncts) : [need];
}
