// Which pictures suit a system.

import type { Diagram } from './diagram.ts';

export type PictureName =
  | 'Places'
  | 'Services'
  | 'Network'
  | 'Swarm'
  | 'Sides'
  | 'Workers'
  | 'Decisions'
  | 'Roles'
  | 'Load'
  | 'Robustness'
  | 'Spread'
  | 'Served';

/** More rows don't fit the panel. */
const maxRowsAtOnce = 6;
const maxRows = 40;

/** The pictures of its components, the best first. Only `Services` needs ELK. */
export function listComponentPictures({ boxes, arrows }: Diagram): PictureName[] {
  const hasZones = boxes.some(({ zones, place }) => place >= 0 || zones.some(({ label }) => label !== ''));
  if (arrows.length === 0 || (hasZones && boxes.length <= maxRowsAtOnce)) return ['Places'];
  return boxes.length <= maxRows ? ['Services', 'Places'] : ['Services'];
}
