// The pictures of the stage.

import type { Diagram } from './diagram.ts';

export type PictureName =
  'Members' | 'Parts' | 'Spread' | 'Served' | 'Services' | 'Network' | 'Workers' | 'Decisions' | 'Load' | 'Robustness';

/** The card of a single deployment would say less than its members. */
export function hasCards({ boxes }: Diagram): boolean {
  return boxes.length > 1 || boxes.some(({ isService }) => isService);
}
