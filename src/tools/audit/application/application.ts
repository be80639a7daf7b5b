import type { Edge, Part, Topology } from './topology.ts';
import { isAuxiliary } from './topology.ts';

/** Some entry points, with everything behind them. */
export interface Application {
  readonly name: string;
  readonly unit: Topology['unit'];
  readonly entries: readonly [Part, ...Part[]];
  /** Whether nothing is exposed, so that the workloads without callers stand in for the entry points. */
  readonly areEntriesGuessed: boolean;
  /** The parts that it can't do without, the nearest first, each with the edge that leads to it. */
  readonly needed: ReadonlyMap<Part, Edge | null>;
  /** All edges from these parts. */
  readonly edges: readonly Edge[];
  /** All parts that are deployed with it, needed or not. */
  readonly environment: readonly Part[];
}

export function applicationsOf({ parts, unit }: Topology, edges: readonly Edge[]): readonly Application[] {
  const outgoing = Map.groupBy(edges, ({ from }) => from);
  const said = (part: Part): string | undefined => part.annotation('dsys-entry')?.value;
  const possible = parts.filter((part) => said(part) === 'true' || (said(part) !== 'false' && !isAuxiliary(part)));
  const called = new Set(edges.filter(({ from }) => !isAuxiliary(from)).map(({ to }) => to));
  // The port of a database is often published only for debugging.
  const published = possible.filter((part) => said(part) === 'true' || (part.exposure && !(part.isStore && called.has(part))));
  // Nobody calls a validator, but its duties are what the others are there for.
  const signers = possible.filter((part) => outgoing.has(part) && !called.has(part) && part.clusters.some((each) => each.signers));
  // Its clients publish ports for their peers, which makes them no entry points.
  const behind = new Set(signers);
  for (const part of behind) for (const edge of outgoing.get(part) ?? []) if (!edge.isOptional) behind.add(edge.to);
  const exposed = [...signers, ...published.filter((part) => !behind.has(part))];
  const areEntriesGuessed = exposed.length === 0;
  const callers = possible.filter((part) => unit === 'container' || (outgoing.has(part) && !part.isStore));
  const roots = callers.filter((part) => !called.has(part));
  const all = [exposed, roots, callers].find(({ length }) => length > 0) ?? [];
  return [...Map.groupBy(all, (part) => part.application ?? part.name)].flatMap(([name, entries]) => {
    const needed = new Map<Part, Edge | null>(entries.map((entry) => [entry, null]));
    for (const part of needed.keys()) {
      for (const edge of outgoing.get(part) ?? []) if (!edge.isOptional && !needed.has(edge.to)) needed.set(edge.to, edge);
    }
    const own = [...needed.keys()].flatMap((part) => outgoing.get(part) ?? []);
    // A workload without calls has checks of its own, unless it is one pod of an unknown product.
    const isLonePod = entries[0]?.clusters.every(({ product, members }) => product === null && members.length === 1);
    if (unit === 'pod' && own.length === 0 && entries.length === 1 && !isLonePod) return [];
    return [{ name, unit, entries: entries as [Part], areEntriesGuessed, needed, edges: own, environment: parts }];
  });
}
