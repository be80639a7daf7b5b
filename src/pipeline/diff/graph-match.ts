import { getOrInsert } from '../../base/get-or-insert.ts';
import type { Versions } from '../../base/versions.ts';

/** A declaration, with its references to others. */
export interface Vertex {
  readonly kind: string;
  /** Null if it has none. */
  readonly name: string | null;
  /** Its content, without any names. */
  readonly label: string;
  readonly edges: (readonly [label: string, target: Vertex])[];
  /** Whether it may be matched by its label alone. Otherwise, the declarations that it refers to must correspond too. */
  readonly isLoose: boolean;
}

const maxDepth = 4;

/** After this many rounds, vertices that look alike are paired in their order, without refining the colors in between. */
const maxCarefulRounds = 60;

/**
 * Finds the new vertex of each old one. Equal names always match. The others match if their neighborhoods are equal, which color
 * refinement decides, and the neighborhood shrinks until something matches.
 */
export function matchGraphs(graphs: Versions<readonly Vertex[]>): Map<Vertex, Vertex> {
  const all = [...graphs.old, ...graphs.now];
  const isOld = new Set(graphs.old);
  const matches = new Map<Vertex, Vertex>();
  const fixed = new Map<Vertex, string>();
  const incoming = new Map<Vertex, [string, Vertex][]>();
  for (const vertex of all) for (const [label, target] of vertex.edges) getOrInsert(incoming, target, () => []).push([label, vertex]);

  /** Matches the classes with one vertex on each side. If there are none, it matches up to `ties` pairs of larger classes. */
  const matchBy = (keyOf: (vertex: Vertex) => string | null, ties: number): boolean => {
    const open = all.filter((vertex) => !fixed.has(vertex));
    const classes = [...Map.groupBy(open, keyOf)].flatMap(([key, same]) => {
      const [old, now] = [same.filter((vertex) => isOld.has(vertex)), same.filter((vertex) => !isOld.has(vertex))];
      return key === null ? [] : [old.slice(0, now.length).map((vertex, at) => [vertex, now[at] as Vertex, same.length] as const)];
    });
    const certain = classes.flat().filter(([, , size]) => size === 2);
    const pairs = certain.length > 0 ? certain : classes.flat().slice(0, ties);
    for (const [old, now] of pairs) fixed.set(old, `=${matches.size}`).set(now, `=${matches.set(old, now).size - 1}`);
    return pairs.length > 0;
  };

  const refined = (colors: ReadonlyMap<Vertex, string>): Map<Vertex, string> => {
    const short = new Map<string, string>();
    const around = (edges: Vertex['edges'] = []): string[] => edges.map(([label, other]) => `${label} ${colors.get(other)}`).sort();
    const colorOf = (vertex: Vertex): string =>
      getOrInsert(short, `${colors.get(vertex)}|${around(vertex.edges)}|${around(incoming.get(vertex))}`, () => `${short.size}`);
    return new Map(all.map((vertex) => [vertex, fixed.get(vertex) ?? colorOf(vertex)]));
  };
  const matchedAround = (edges: Vertex['edges'] = []): string[] => [...new Set(edges.map(([, other]) => fixed.get(other) ?? '?'))].sort();
  const byTargets = ({ kind, edges }: Vertex): string | null => {
    const targets = matchedAround(edges);
    return targets.length === 0 || targets.includes('?') ? null : `${kind} ${targets}`;
  };
  const bySources = (vertex: Vertex): string | null => {
    const sources = matchedAround(incoming.get(vertex)).filter((color) => color !== '?');
    return sources.length === 0 ? null : `${vertex.kind} ${sources}`;
  };
  const byLabel = ({ kind, label, isLoose }: Vertex): string | null => (isLoose ? `${kind} ${label}` : null);
  const byKind = ({ kind, isLoose }: Vertex): string | null => (isLoose ? kind : null);

  matchBy(({ kind, name }) => (name === null ? null : `${kind} ${name}`), 0);
  for (let round = 0; matches.size < Math.min(graphs.old.length, graphs.now.length); round++) {
    const levels = [new Map(all.map((vertex) => [vertex, fixed.get(vertex) ?? `${vertex.kind} ${vertex.label}`]))];
    while (levels.length <= maxDepth) levels.unshift(refined(levels[0] as Map<Vertex, string>));
    const byColors = levels.slice(0, -1).map((colors) => (vertex: Vertex) => colors.get(vertex) ?? null);
    const ties = round < maxCarefulRounds ? 1 : Infinity;
    if (![...byColors, byTargets, bySources, byLabel, byKind].some((keyOf) => matchBy(keyOf, ties))) break;
  }
  return matches;
}
