import type { FaultAction } from '../../../language/model/scenario.ts';

export interface Slowdown {
  /** Nodes, or the name of an external service. */
  readonly nodes: readonly (number | string)[];
  readonly from: number;
  readonly to: number;
  readonly factor: number;
}

/** The `slow` faults of nodes and external services in a run. Times are in ns. */
export class Slowdowns {
  private readonly all: readonly Slowdown[];

  constructor(applied: readonly FaultAction[]) {
    this.all = applied.flatMap(({ at, action }) =>
      action.kind === 'slow' && !action.to
        ? { nodes: action.external ? [action.external] : action.nodes, from: at, to: at + (action.for ?? Infinity), factor: action.factor }
        : [],
    );
  }

  /** Those of external services, which have no events in a trace. */
  listExternal(end: number): Slowdown[] {
    return this.all.flatMap((each) => (typeof each.nodes[0] === 'string' ? { ...each, to: Math.min(each.to, end + 1) } : []));
  }

  factorAt(node: number | string, time: number): number {
    return this.all.reduce(
      (product, { nodes, from, to, factor }) => (from <= time && time < to && nodes.includes(node) ? product * factor : product),
      1,
    );
  }

  /** When a node finishes work that would take this long at full speed. */
  endOf(node: number | string, start: number, work: number): number {
    if (this.all.length === 0) return start + work;
    const factor = this.factorAt(node, start);
    const change = this.all.reduce((first, { from, to }) => (to > start ? Math.min(first, from > start ? from : to) : first), Infinity);
    return start + work * factor <= change ? start + work * factor : this.endOf(node, change, work - (change - start) / factor);
  }
}
