import { getOrInsert } from '../../../base/get-or-insert.ts';
import type { NodeBudget } from '../../../language/model/budget.ts';
import { linksAmong, listLinksIn } from '../../../language/model/cut-links.ts';
import type { LinkId } from '../../../language/model/network/link-id.ts';
import { isStakeBudget } from '../../../language/model/stake.ts';
import type { FaultModel, System } from '../../../language/model/system.ts';
import { type Arcs, arcsOf } from '../../../theory/paths/arcs.ts';
import type { Paths } from '../../../theory/paths/paths.ts';
import { withDomains } from '../../../theory/quorums/domain-faults.ts';
import { noFaults } from '../../../theory/quorums/fault-sets.ts';
import type { FaultWitness } from '../assessment.ts';

export interface Failure {
  readonly id: number;
  /** Equal for the failures that hit the same, in any fault model. */
  readonly key: string;
  /** The failures of one budget share this. `id` is its place among the budgets, which the cuts follow. */
  readonly allowance: Pick<NodeBudget, 'count' | 'stake'> & { readonly id: number };
  /** A partition can put any relay on the other side. */
  readonly kind: 'crash' | 'outage' | 'cut' | 'omission' | 'byzantine' | 'timing' | 'partition';
  readonly nodes: readonly number[];
  readonly links: readonly LinkId[];
  /** -1 unless a whole zone or domain fails. */
  readonly zone: number;
}

/** What some failures do. Routes notice the `broken` arcs in time, but never the `silent` nodes. */
export interface Damage {
  readonly failed: ReadonlySet<number>;
  readonly silent: ReadonlySet<number>;
  readonly broken: readonly number[];
}

/** The single failures that a fault model allows, by the nodes and arcs that they hit. */
export class FailureIndex {
  private readonly ofNode = new Map<number, Failure[]>();
  private readonly ofArc = new Map<number, Failure[]>();
  private readonly arcs: Arcs;
  readonly all: readonly Failure[];
  readonly isEmpty: boolean;
  private readonly mostAtOnce: number;

  constructor(system: System, model: FaultModel) {
    this.arcs = arcsOf(system.network, system.nodes.length);
    this.all = listFailures(system, model);
    this.isEmpty = this.all.length === 0;
    this.mostAtOnce = [...new Set(this.all.map(({ allowance }) => allowance))].reduce((sum, { count }) => sum + count, 0);
    for (const failure of this.all) {
      for (const node of failure.nodes) getOrInsert(this.ofNode, node, () => []).push(failure);
      for (const arc of this.listArcs(failure.links)) getOrInsert(this.ofArc, arc, () => []).push(failure);
    }
  }

  isSpent(chosen: readonly Failure[]): boolean {
    return chosen.length >= this.mostAtOnce;
  }

  /** Those of the arcs and of some nodes, by default their far ends. */
  listHitting(arcs: readonly number[], nodes: readonly number[] = arcs.map((arc) => this.arcs.to[arc]!)): Failure[] {
    const hitting = [...nodes.flatMap((node) => this.ofNode.get(node) ?? []), ...arcs.flatMap((arc) => this.ofArc.get(arc) ?? [])];
    return [...new Set(hitting)].sort((a, b) => a.id - b.id);
  }

  /** Those that can change the route of one of the pairs, although both of its ends work. */
  listMoving(paths: Paths, pairs: Iterable<readonly [number, number]>): Failure[] {
    const arcs = new Set<number>();
    const relays = new Set<number>();
    for (const [from, to] of pairs) {
      for (const arc of paths.listDecidingArcs(from, to)) {
        arcs.add(arc);
        if (this.arcs.to[arc] !== to) relays.add(this.arcs.to[arc]!);
      }
    }
    return this.listHitting([...arcs], [...relays]);
  }

  toDamage(chosen: readonly Failure[]): Damage {
    const stopping = chosen.filter((failure) => !isSilent(failure));
    const broken = stopping.flatMap(({ nodes, links }) => [
      ...nodes.flatMap((node) => listEntering(this.arcs, node)),
      ...this.listArcs(links),
    ]);
    return {
      failed: new Set(chosen.flatMap(({ nodes }) => nodes)),
      silent: new Set(chosen.filter(isSilent).flatMap(({ nodes }) => nodes)),
      broken,
    };
  }

  /** The links of a node, what can cut them, and the zones that fail with it. */
  describeAround(node: number): string {
    const { from, to, linkClass, starts } = this.arcs;
    const describe = (failures: readonly Failure[] = []): string => `${failures.map(({ allowance, zone }) => `${allowance.id}.${zone}`)}`;
    const leaving = Array.from({ length: starts[node + 1]! - starts[node]! }, (_, at) => starts[node]! + at);
    const links = [
      ...leaving.map((arc) => `>${to[arc]}:${linkClass[arc]}:${describe(this.ofArc.get(arc))}`),
      ...listEntering(this.arcs, node).map((arc) => `<${from[arc]}:${linkClass[arc]}:${describe(this.ofArc.get(arc))}`),
    ];
    return `${links.join(' ')} ${describe(this.ofNode.get(node))}`;
  }

  private listArcs(links: readonly LinkId[]): number[] {
    return links.flatMap((link) => this.arcs.listDirections(link));
  }
}

function listFailures(system: System, { budgets, cuts = [] }: FaultModel): Failure[] {
  type Hit = Omit<Failure, 'id' | 'key' | 'allowance'>;
  const plain = { nodes: [], links: [], zone: -1 };
  const ofBudgets = budgets.map((budget): { count: number; hits: Hit[] } => {
    if (budget.kind === 'partition')
      return { count: Infinity, hits: system.nodes.map(({ index }) => ({ ...plain, kind: budget.kind, nodes: [index] })) };
    if (budget.kind === 'outage') {
      const toHit = (zone: number): Hit => ({ kind: 'outage', nodes: system.zones[zone]!.nodes, links: listLinksIn(system, [zone]), zone });
      return { count: budget.count, hits: budget.zones.map(toHit) };
    }
    if (!('count' in budget) || (budget.kind === 'timing' && !budget.pause)) return { count: 0, hits: [] };
    const { kind, count, nodes, whole } = budget;
    if (!whole) return { count, hits: nodes.map((node) => ({ ...plain, kind, nodes: [node] })) };
    const allowed = new Set(nodes);
    const toHit = (zone: number): Hit => ({ ...plain, kind, zone, nodes: system.zones[zone]!.nodes.filter((node) => allowed.has(node)) });
    return { count: whole.count, hits: whole.zones.map(toHit) };
  });
  const ofCuts = cuts.map(({ count, links, nodes }) => ({
    count,
    hits: (links ?? linksAmong(system, nodes)).map((link): Hit => ({ ...plain, kind: 'cut', links: [link] })),
  }));
  const failures = [...ofBudgets, ...ofCuts].flatMap(({ count, hits }, id) => {
    const budget = budgets[id];
    const allowance = { count, id, ...(budget && isStakeBudget(budget) && { stake: budget.stake }) };
    return hits.map((hit) => ({ ...hit, allowance, key: hit.zone < 0 ? `${hit.nodes}-${hit.links}` : `${hit.zone}:${hit.nodes}` }));
  });
  return failures.map((failure, id) => ({ ...failure, id }));
}

/** Whether a run can inject a failure so that routes avoid it. The others only bound what happens. */
export function isAvoided({ kind }: Failure): boolean {
  return kind === 'crash' || kind === 'outage' || kind === 'cut';
}

export function toWitness(system: System, model: FaultModel, failures: readonly Failure[]): FaultWitness {
  const listNodes = (kind: Failure['kind']): number[] =>
    failures.flatMap((each) => (each.kind === kind ? each.nodes : [])).sort((a, b) => a - b);
  const outages = failures.flatMap(({ kind, zone }) => (kind === 'outage' ? zone : []));
  const faults = { ...noFaults, crashed: listNodes('crash'), omitting: listNodes('omission'), byzantine: listNodes('byzantine'), outages };
  const cut = failures.flatMap(({ kind, links }) => (kind === 'cut' ? links : []));
  return { faults: withDomains(system, model, faults), ...(cut.length > 0 && { cut }) };
}

export function isSilent({ kind }: { readonly kind: string }): boolean {
  return kind === 'omission' || kind === 'byzantine';
}

export function listEntering({ entering, enteringStarts }: Arcs, node: number): number[] {
  return [...entering.subarray(enteringStarts[node], enteringStarts[node + 1])];
}
