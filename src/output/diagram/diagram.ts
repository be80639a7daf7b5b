/* What the diagram of a system shows, as data that survives JSON. Nodes, domains and components have the indices of the service graph. */

export interface Diagram {
  readonly boxes: readonly Box[];
  readonly arrows: readonly Arrow[];
  readonly nodeNames: readonly string[];
  readonly domainNames: readonly string[];
  /** How many boxes of the system it leaves out. */
  readonly omitted: number;
}

export interface Box {
  readonly id: string;
  readonly name: string;
  readonly note: string;
  readonly isService: boolean;
  /** -1 for plain nodes and for a backup. */
  readonly component: number;
  readonly nodes: readonly number[];
  /** How many of them must be up, if a plain count decides that. */
  readonly needed?: number | undefined;
  /** The same nodes by zone. */
  readonly zones: readonly NodeGroup[];
  /** The outermost zone that holds all of it, or -1. */
  readonly place: number;
  /** The box that it stands in for: the original of a standby or backup, or the first part of a `failover(…)`. */
  readonly replaces?: string | undefined;
  /** A remark such as how often a backup is taken: "every 24 h". */
  readonly detail?: string | undefined;
  readonly stake?: Stake | undefined;
  readonly votes?: Votes | undefined;
  /** It has a line for each of these. */
  readonly readings: readonly ReadingKind[];
}

/** What a deployment needs to make progress. Without `weights`, each voter counts once. */
export interface Votes {
  readonly voters: readonly number[];
  readonly weights?: readonly number[];
  readonly needed: number;
}

/** The two values on which members disagree, as in a fork. */
export const sideKinds = ['first side', 'second side'] as const;

export type ReadingKind = 'lag' | 'load' | 'backlog' | 'leader' | (typeof sideKinds)[number];

export interface NodeGroup {
  readonly label: string;
  readonly nodes: readonly number[];
}

/** Who holds the votes of a deployment. */
export interface Stake {
  /** In the order of the box's nodes. */
  readonly weights: readonly number[];
  readonly quorum: number;
  /** The heaviest first. `domain` is -1 for a single node. */
  readonly parties: readonly (NodeGroup & { readonly domain: number })[];
}

export interface Arrow {
  readonly from: string;
  readonly to: string;
  readonly kind: 'needs' | 'prefers' | 'starts after' | 'copy';
  /** Set if its target is one of these boxes, of which only some must be up. */
  readonly among?: { readonly boxes: readonly string[]; readonly needed: number } | undefined;
}

export const boxIdOf = (component: number): string => `component ${component}`;

/** With more boxes than this, a diagram opens on one service. */
const maxWhole = 10;
/** More boxes than this can't be read beside an editor. */
const maxFocused = 22;

/** The box that the diagram is about at first, or null for the whole system. */
export function openingFocus({ boxes }: Diagram, component: number): string | null {
  return boxes.length > maxWhole && boxes.some((box) => box.isService && box.component === component) ? boxIdOf(component) : null;
}

/**
 * One box and what it relies on. If that is too much, it keeps the path and the nearest needs.
 * @param path the components from the root to the cause of its stop.
 */
export function focusedOn(diagram: Diagram, root: string | null, path: readonly number[] = []): Diagram {
  if (root === null) return diagram;
  const outgoing = Map.groupBy(diagram.arrows, ({ from }) => from);
  const reached = (first: readonly string[], most: number): Set<string> => {
    const kept = new Set(first);
    for (const id of kept) for (const { to } of outgoing.get(id) ?? []) if (kept.size < most) kept.add(to);
    return kept;
  };
  const all = reached([root], Infinity);
  if (all.size <= maxFocused) return among(diagram, all);
  const first = [...new Set([root, ...path.map(boxIdOf)])].slice(0, maxFocused);
  return among(diagram, reached(first, Math.min(maxFocused, maxFocused / 2 + first.length)));
}

export function among(diagram: Diagram, kept: ReadonlySet<string>): Diagram {
  const boxes = diagram.boxes.filter(({ id }) => kept.has(id));
  const arrows = diagram.arrows.filter(({ from, to }) => kept.has(from) && kept.has(to));
  return { ...diagram, boxes, arrows, omitted: diagram.boxes.length - boxes.length };
}
