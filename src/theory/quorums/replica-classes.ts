import { getOrInsert } from '../../base/get-or-insert.ts';
import { numbered } from '../../base/numbered.ts';
import { OutOfWork, type Work } from '../../base/work.ts';
import type { ZonesAround } from '../../language/model/placement.ts';
import type { PlacementRule } from '../../language/model/shards/placement-rule.ts';

/** Replica sets that a symmetry of the system maps to each other, so that a requirement holds for all of them or for none. */
export interface ReplicaClass {
  /** One of the sets, ascending. */
  readonly replicas: readonly number[];
  /** The share of the partitions that are on these sets. */
  readonly share: number;
}

/** The labels that a symmetry must preserve. */
export interface Labels {
  /** The nodes that matter, ascending. */
  readonly nodes: readonly number[];
  readonly around: ZonesAround;
  readonly ofNode: (node: number) => string;
  readonly ofZone: (zone: number) => string;
}

/** The automorphisms of the labeled tree of zones: they permute equal nodes of one zone, and equal zones of one parent. */
export class Symmetry {
  private readonly names = new Map<string, number>();
  private readonly nodeKinds: number[] = [];
  private readonly zoneKinds: number[] = [];
  /** For each node, a number that it shares with the equal nodes of its own zone. */
  readonly cells: number[] = [];
  /** Equal texts mean equal symmetries. */
  readonly content: string;
  private readonly around: ZonesAround;

  constructor({ nodes, around, ofNode, ofZone }: Labels) {
    this.around = around;
    const cells = new Map<string, number>();
    for (const node of nodes) {
      this.nodeKinds[node] = numbered(this.names, `node ${ofNode(node)}`);
      this.cells[node] = numbered(cells, `${around(node).at(-1)} ${this.nodeKinds[node]}`);
    }
    this.fold(nodes, 0, (zone, inside) => {
      this.zoneKinds[zone] = numbered(this.names, `zone ${ofZone(zone)} ${inside}`);
      return `z${this.zoneKinds[zone]}`;
    });
    this.content = `${this.nodeKinds}|${this.zoneKinds}|${this.cells}`;
  }

  /** A text that two sets of nodes share exactly if a symmetry maps one to the other (Aho, Hopcroft & Ullman 1974, §3.2). */
  canonical(nodes: readonly number[]): string {
    return this.fold(nodes, 0, (zone, inside) => `${this.zoneKinds[zone]}(${inside})`);
  }

  private fold(nodes: readonly number[], depth: number, ofZone: (zone: number, inside: string) => string): string {
    const parts: string[] = [];
    for (const [zone, inside] of Map.groupBy(nodes, (node) => this.around(node)[depth] ?? -1)) {
      if (zone >= 0) parts.push(ofZone(zone, this.fold(inside, depth + 1, ofZone)));
      else for (const node of inside) parts.push(`${this.nodeKinds[node]}`);
    }
    return parts.sort().join();
  }
}

/** The steps that are charged for each class, since every requirement is then evaluated for it. */
const classSteps = 4_000;

/** The classes of the replica sets that a policy allows, with their expected shares, largest first. Throws OutOfWork. */
export function allowedClasses(rule: PlacementRule, symmetry: Symmetry, work: Work): ReplicaClass[] {
  const { nodes } = rule.root;
  if (rule.size === nodes.length) return [{ replicas: nodes, share: 1 }];
  return charged(work, () => {
    let classes: readonly ReplicaClass[] = [{ replicas: [], share: 1 }];
    for (let placed = 1; placed <= rule.size; placed++) {
      const larger = new Map<string, { readonly replicas: number[]; share: number }>();
      for (const { replicas, share } of classes) {
        const cells = Map.groupBy(rule.candidates(replicas), ({ node }) => symmetry.cells[node]);
        work.spend(4 * nodes.length + 20 * placed * cells.size);
        for (const candidates of cells.values()) {
          const next = [...replicas, candidates[0]?.node as number].sort((a, b) => a - b);
          const found = getOrInsert(larger, symmetry.canonical(next), () => ({ replicas: next, share: 0 }));
          found.share += share * candidates.reduce((sum, { chance }) => sum + chance, 0);
        }
      }
      classes = [...larger.values()];
    }
    return classes;
  });
}

/** The classes of the listed replica sets, with their exact shares, largest first. Throws OutOfWork. */
export function assignedClasses(assignment: readonly (readonly number[])[], symmetry: Symmetry, work: Work): ReplicaClass[] {
  // Most sets have the same sequence of cells as many others, and a trie finds those faster than their canonical texts would.
  const root: Pattern = { next: [], replicas: [], count: 0 };
  const patterns: Pattern[] = [];
  for (const replicas of assignment) {
    let pattern = root;
    for (const node of replicas) {
      const cell = symmetry.cells[node] as number;
      pattern.next[cell] ??= { next: [], replicas, count: 0 };
      pattern = pattern.next[cell];
    }
    if (pattern.count++ > 0) continue;
    pattern.replicas = replicas;
    patterns.push(pattern);
  }
  const commonestFirst = patterns.sort((a, b) => b.count - a.count);
  return charged(work, () =>
    [...Map.groupBy(commonestFirst, ({ replicas }) => symmetry.canonical(replicas)).values()].map((same) => ({
      replicas: (same[0] as Pattern).replicas,
      share: same.reduce((sum, { count }) => sum + count, 0) / assignment.length,
    })),
  );
}

interface Pattern {
  readonly next: Pattern[];
  replicas: readonly number[];
  count: number;
}

function charged(work: Work, find: () => readonly ReplicaClass[]): ReplicaClass[] {
  try {
    const classes = find();
    work.spend(classSteps * classes.length);
    return classes.toSorted((a, b) => b.share - a.share);
  } catch (error) {
    throw error instanceof OutOfWork ? new OutOfWork('its partitions can be placed in too many different ways') : error;
  }
}
