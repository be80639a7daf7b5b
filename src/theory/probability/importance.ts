import type { Work } from '../../base/work.ts';
import { interchangeable } from '../quorums/formula.ts';
import { reliability, type StructureFunction } from './reliability.ts';
import { type Chance, commonCauses, type Uptimes } from './uptimes.ts';

/** How much one cause of failure contributes to unavailability. */
export interface Importance {
  readonly kind: 'node' | 'zone';
  /** Interchangeable nodes (or a single zone) that have this importance, in ascending order. */
  readonly indices: readonly number[];
  /** Birnbaum importance (1969): P(system up | it is up) − P(system up | it is down). */
  readonly birnbaum: number;
  /** Improvement potential: how much the system's unavailability would drop if this component never failed. */
  readonly potential: number;
}

/** The importance of each zone and node that can fail, by descending improvement potential. Throws OutOfWork. */
export function importances(structure: StructureFunction, nodes: readonly number[], uptimes: Uptimes, work: () => Work): Importance[] {
  const whole = reliability(structure, uptimes, work);
  const found: Importance[] = [];
  const measure = (kind: Importance['kind'], indices: readonly number[], own: Chance): void => {
    if (own.down === 0) return;
    const given = (chance: Chance): Chance => reliability(structure, replaced(uptimes, kind, indices[0] as number, chance), work);
    const perfect = given({ up: 1, down: 0 });
    const gone = given({ up: 0, down: 1 });
    found.push({ kind, indices, birnbaum: gone.down - perfect.down, potential: whole.down - perfect.down });
  };
  const around = new Set(nodes.flatMap((node) => commonCauses(uptimes, node)));
  for (const zone of [...around].sort((a, b) => a - b)) measure('zone', [zone], uptimes.zones[zone] as Chance);
  for (const alike of classesOf(structure, nodes, uptimes)) measure('node', alike, uptimes.nodes[alike[0] as number] as Chance);
  // The sort is stable, so ties stay in declaration order.
  return found.sort((a, b) => b.potential - a.potential);
}

function replaced(uptimes: Uptimes, kind: Importance['kind'], index: number, chance: Chance): Uptimes {
  if (kind === 'node') return { ...uptimes, nodes: uptimes.nodes.map((own, node) => (node === index ? chance : own)) };
  return { ...uptimes, zones: uptimes.zones.map((own, zone) => (zone === index ? { ...own, ...chance } : own)) };
}

/** Groups the nodes that have the same positions in the formula, the same zone and the same availability. */
function classesOf(structure: StructureFunction, nodes: readonly number[], uptimes: Uptimes): number[][] {
  const places = structure.kind === 'formula' ? interchangeable([structure.formula], uptimes.nodes.length) : null;
  const classes = Map.groupBy(
    nodes,
    (node) => `${places === null ? node : places[node]}|${commonCauses(uptimes, node)}|${uptimes.nodes[node]?.up}`,
  );
  return [...classes.values()];
}
