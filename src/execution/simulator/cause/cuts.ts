// The partitions and disconnections of a trace, and whom they keep apart.

import type { FaultReach } from '../trace/annex.ts';
import { EventKind } from '../trace/trace.ts';
import { nameAt } from '../trace/trace-steps.ts';
import type { CausalHistory } from './past.ts';

export interface Cut {
  readonly reach: FaultReach;
  /** The rows in which it begins and ends. `end` is null while it lasts. */
  readonly start: number;
  end: number | null;
}

export function listCuts({ trace, last }: CausalHistory): Cut[] {
  const reaches = new Map(trace.annex?.faults.map((reach) => [reach.id, reach]));
  const cuts: Cut[] = [];
  for (let row = 0; row <= last; row += 1) {
    const kind = trace.kind[row];
    const id = trace.link[row] as number;
    const begins = kind === EventKind.partition || (kind === EventKind.links && nameAt(trace, row) === 'cut');
    const reach = begins && reaches.get(id);
    if (reach) cuts.push({ reach, start: row, end: null });
    if (kind !== EventKind.heal && kind !== EventKind.linksEnd) continue;
    for (const cut of cuts) if (id < 0 || cut.reach.id === id) cut.end ??= row;
  }
  return cuts;
}

export function separates({ reach }: Cut, one: number, other: number): boolean {
  if (reach.kind === 'nodes' || one === other) return false;
  if (reach.kind === 'sides') return reach.sides.some((side) => side.includes(one) !== side.includes(other));
  const { from, to } = reach;
  return (from.includes(one) && to.includes(other)) || (from.includes(other) && to.includes(one));
}

/** Whether a message across the cut was lost while it lasted. */
export function hasDropped({ trace, last }: CausalHistory, cut: Cut): boolean {
  for (let row = cut.start; row <= (cut.end ?? last); row += 1) {
    if (trace.kind[row] === EventKind.lose && separates(cut, trace.node[row] as number, trace.peer[row] as number)) return true;
  }
  return false;
}
