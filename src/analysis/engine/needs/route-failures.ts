import { getOrInsert } from '../../../base/get-or-insert.ts';
import { linksAmong, listLinksIn } from '../../../language/model/cut-links.ts';
import type { LinkId } from '../../../language/model/network/link-id.ts';
import type { FaultModel, System } from '../../../language/model/system.ts';
import { type Arcs, arcsOf } from '../../../theory/paths/arcs.ts';

export interface Failure {
  readonly id: number;
  /** The failures of one budget share this. */
  readonly allowance: { readonly count: number; readonly id: number };
  readonly kind: 'crash' | 'outage' | 'cut' | 'omission' | 'byzantine';
  readonly nodes: readonly number[];
  readonly links: readonly LinkId[];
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

  constructor(system: System, model: FaultModel) {
    this.arcs = arcsOf(system.network, system.nodes.length);
    for (const failure of listFailures(system, model)) {
      for (const node of failure.nodes) getOrInsert(this.ofNode, node, () => []).push(failure);
      for (const arc of this.listArcs(failure.links)) getOrInsert(this.ofArc, arc, () => []).push(failure);
    }
  }

  /** Those of the arcs and of their far ends. */
  listHitting(arcs: readonly number[]): Set<Failure> {
    return new Set(arcs.flatMap((arc) => [...(this.ofNode.get(this.arcs.to[arc]!) ?? []), ...(this.ofArc.get(arc) ?? [])]));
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
  type Hit = Omit<Failure, 'id' | 'allowance'>;
  const plain = { nodes: [], links: [], zone: -1 };
  const ofBudgets = budgets.flatMap((budget): { count: number; hits: Hit[] } | [] => {
    if (budget.kind === 'outage') {
      const toHit = (zone: number): Hit => ({ kind: 'outage', nodes: system.zones[zone]!.nodes, links: listLinksIn(system, [zone]), zone });
      return { count: budget.count, hits: budget.zones.map(toHit) };
    }
    const { kind } = budget;
    if (kind !== 'crash' && kind !== 'omission' && kind !== 'byzantine') return [];
    const { count, nodes, whole } = budget;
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
    const allowance = { count, id };
    return hits.map((hit) => ({ ...hit, allowance }));
  });
  return failures.map((failure, id) => ({ ...failure, id }));
}

export function isSilent({ kind }: { readonly kind: string }): boolean {
  return kind === 'omission' || kind === 'byzantine';
}

export function listEntering({ entering, enteringStarts }: Arcs, node: number): number[] {
  return [...entering.subarray(enteringStarts[node], enteringStarts[node + 1])];
}
