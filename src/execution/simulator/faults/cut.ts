import type { LinkId } from '../../../language/model/network/link-id.ts';
import { listEnds, numberLine } from '../network/links.ts';

/** A cut between two sets of nodes. All other nodes still reach both sets. */
interface Disconnection {
  readonly from: Uint8Array;
  readonly to: Uint8Array;
  /** Only what goes from `from` to `to` is cut. */
  readonly oneWay: boolean;
  readonly copy: number;
}

/** Stands for all parallel links between two nodes. */
const everyCopy = -1;

/**
 * Decides which nodes can't reach each other. The active partitions are combined into one number per node, and two
 * nodes can communicate only if their numbers are equal. Disconnections affect only two sets of nodes, so reachability
 * is not transitive under them, and they are tested pair by pair.
 */
export class Cut {
  /** Whether anything is cut. While it is false, callers can skip `separates`. */
  active = false;
  private readonly side: Int32Array;
  private readonly partitions = new Map<number, Int32Array>();
  private readonly disconnections = new Map<number, Disconnection>();
  /** The number of active cuts of each single link, keyed by `numberLine`. Churn creates many of these. */
  private readonly lines = new Map<number, number>();
  private readonly linesOf = new Map<number, readonly number[]>();
  /** The same for the links in failed domains, which `heal` doesn't repair. */
  private readonly ducted = new Map<number, number>();
  private pairwise = false;
  /** Whether any fault has named a copy, which most runs then needn't look up. */
  private hasSingleLinks = false;
  /** By id, what to call when a cut first separates a pair of nodes that is asked about. */
  private readonly unmet = new Map<number, () => void>();

  constructor(
    private readonly nodes: number,
    /** Whether partitions hold messages back. Disconnections always lose them. */
    readonly delays: boolean = false,
  ) {
    this.side = new Int32Array(nodes);
  }

  /** Nodes in none of the sides form one more. `id` names the partition for `remove`. */
  add(id: number, sides: readonly (readonly number[])[]): void {
    const sideOf = new Int32Array(this.nodes);
    sides.forEach((nodes, index) => {
      for (const node of nodes) sideOf[node] = index + 1;
    });
    this.partitions.set(id, sideOf);
    this.refine();
  }

  /** Cuts every pair of a node in `from` and one in `to`, in one direction or both. */
  disconnect(id: number, from: readonly number[], to: readonly number[], oneWay: boolean, copy: number = everyCopy): void {
    this.hasSingleLinks ||= copy !== everyCopy;
    const [a, b] = [from[0], to[0]];
    if (from.length === 1 && to.length === 1 && a !== undefined && b !== undefined) {
      const lines = this.listLines([a, b, copy]).slice(0, oneWay ? 1 : 2);
      this.linesOf.set(id, lines);
      countLines(this.lines, lines, 1);
    } else this.disconnections.set(id, { from: this.mask(from), to: this.mask(to), oneWay, copy });
    this.update();
  }

  /** Begins (1) or ends (-1) an outage of a domain with these links. */
  countOutage(links: readonly LinkId[], change: 1 | -1): void {
    this.hasSingleLinks = true;
    for (const link of links) countLines(this.ducted, this.listLines(link), change);
    this.update();
  }

  /** Ends a partition or disconnection, and returns whether it was active. */
  remove(id: number): boolean {
    this.unmet.delete(id);
    if (this.disconnections.delete(id) || this.reconnectLines(id)) {
      this.update();
      return true;
    }
    const removed = this.partitions.delete(id);
    if (removed) this.refine();
    return removed;
  }

  /** Ends all partitions and disconnections. */
  clear(): void {
    this.unmet.clear();
    this.partitions.clear();
    this.disconnections.clear();
    this.lines.clear();
    this.linesOf.clear();
    this.refine();
  }

  /** Whether `from` can't reach `to` over the link between them. Without `copy`, faults of one copy don't count. */
  separates(from: number, to: number, copy: number = everyCopy): boolean {
    const isCut = this.active && (this.side[from] !== this.side[to] || (this.pairwise && this.isDisconnected(from, to, copy)));
    if (isCut && this.unmet.size > 0) this.meet(from, to, copy);
    return isCut;
  }

  loses(from: number, to: number, copy: number): boolean {
    return this.separates(from, to, copy) && (!this.delays || this.isDisconnected(from, to, copy));
  }

  /** Whether a message has to wait for the end of a partition. `to` is null if no route is left. */
  holds(from: number, to: number | null): boolean {
    if (!this.delays || this.partitions.size === 0) return false;
    return to === null || (this.separates(from, to) && this.side[from] !== this.side[to]);
  }

  /** A key for each node. Nodes with the same key reach each other, and the same other nodes. */
  listReachKeys(): string[] {
    const ends = new Set([...this.lines.keys(), ...this.ducted.keys()].flatMap((line) => listEnds(this.nodes, line)));
    const cuts = [...this.disconnections.values()];
    return Array.from(this.side, (side, node) => {
      const isSingle = ends.has(node) || cuts.some(({ from, to }) => from[node] === 1 && to[node] === 1);
      return isSingle ? `node ${node}` : `${side} ${cuts.map(({ from, to }) => `${from[node]}${to[node]}`)}`;
    });
  }

  /** Calls `met` when the cut with this id first makes a difference. */
  watch(id: number, met: () => void): void {
    this.unmet.set(id, met);
  }

  private meet(from: number, to: number, copy: number): void {
    for (const [id, met] of this.unmet) {
      if (!this.isCutBy(id, from, to, copy)) continue;
      this.unmet.delete(id);
      met();
    }
  }

  private isCutBy(id: number, from: number, to: number, copy: number): boolean {
    const sideOf = this.partitions.get(id);
    if (sideOf) return sideOf[from] !== sideOf[to];
    const disconnection = this.disconnections.get(id);
    if (disconnection) return disconnects(disconnection, from, to, copy);
    return [everyCopy, copy].some((each) => this.linesOf.get(id)?.includes(numberLine(this.nodes, from, to, each)));
  }

  private isDisconnected(from: number, to: number, copy: number): boolean {
    if (from === to) return false;
    if (this.lines.has(numberLine(this.nodes, from, to, everyCopy))) return true;
    if (this.hasSingleLinks) {
      const line = numberLine(this.nodes, from, to, copy);
      if (this.lines.has(line) || this.ducted.has(line)) return true;
    }
    for (const cut of this.disconnections.values()) if (disconnects(cut, from, to, copy)) return true;
    return false;
  }

  private reconnectLines(id: number): boolean {
    const lines = this.linesOf.get(id);
    if (!lines) return false;
    this.linesOf.delete(id);
    countLines(this.lines, lines, -1);
    return true;
  }

  private listLines([a, b, copy = 0]: LinkId): number[] {
    return [numberLine(this.nodes, a, b, copy), numberLine(this.nodes, b, a, copy)];
  }

  private mask(nodes: readonly number[]): Uint8Array {
    const mask = new Uint8Array(this.nodes);
    for (const node of nodes) mask[node] = 1;
    return mask;
  }

  private update(): void {
    this.pairwise = this.disconnections.size > 0 || this.lines.size > 0 || this.ducted.size > 0;
    this.active = this.pairwise || this.partitions.size > 0;
  }

  private refine(): void {
    this.update();
    const classes = new Map<string, number>();
    const all = [...this.partitions.values()];
    for (let node = 0; node < this.nodes; node += 1) {
      const key = all.map((sideOf) => sideOf[node]).join(' ');
      let number = classes.get(key);
      if (number === undefined) {
        number = classes.size;
        classes.set(key, number);
      }
      this.side[node] = number;
    }
  }
}

function disconnects(cut: Disconnection, from: number, to: number, copy: number): boolean {
  if (cut.copy !== everyCopy && cut.copy !== copy) return false;
  return (cut.from[from] === 1 && cut.to[to] === 1) || (!cut.oneWay && cut.from[to] === 1 && cut.to[from] === 1);
}

function countLines(counts: Map<number, number>, lines: readonly number[], change: number): void {
  for (const line of lines) {
    const count = (counts.get(line) ?? 0) + change;
    if (count > 0) counts.set(line, count);
    else counts.delete(line);
  }
}
