// Everything about a spread that stays in its place while it plays.

import type { Size } from '../geometry.ts';
import { type Lettering, placeLabels, wrapKey } from './labels.ts';
import { type Layout, layOutSpread, minWidth, placeAxis, type Ruler, rowHeight } from './layout.ts';
import type { Plot } from './plot.ts';
import { type Label, Sheet } from './sheet.ts';

/** A fault, or the moment at which a property breaks. */
export interface Incident {
  readonly text: string;
  readonly fromMs: number;
  readonly toMs: number;
}

export interface Arrangement extends Lettering {
  readonly plot: Plot;
  readonly layout: Layout;
  /** What is outside of the axis stands at its nearer end. */
  readonly incidents: readonly (Incident & { readonly from: number; readonly to: number; readonly label: Label | undefined })[];
}

export function arrangeSpread(plot: Plot, incidents: readonly Incident[], room: Size, ruler: Ruler): Arrangement {
  const width = Math.max(minWidth, room.width);
  const key = 1 + (wrapKey(plot, placeAxis(plot, width, ruler).left, width, ruler).at(-1)?.row ?? 0);
  const rows = Math.min(2, incidents.length);
  const layout = layOutSpread(plot, room, ruler, { faults: rows, key });
  const { left, right, xOf, faultsY } = layout;
  const clamp = (timeMs: number): number => Math.max(left, Math.min(right, xOf(timeMs)));
  const sheet = new Sheet(layout, ruler);
  const placed = incidents.map((incident) => {
    const from = clamp(incident.fromMs);
    const spots = Array.from({ length: rows }, (_, row) => ({ x: from, y: faultsY + (row + 0.5) * rowHeight }));
    const label = sheet.place({ text: incident.text, look: 'bad', room: width - left }, spots);
    return { ...incident, from, to: clamp(incident.toMs), label };
  });
  return { plot, layout, incidents: placed, ...placeLabels(plot, layout, ruler) };
}
