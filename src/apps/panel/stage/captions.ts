// Places texts beside things, so that none overlaps another or a node, or leaves the picture.

import { type Box, distanceToBox, overlap, type Point, type Size } from './geometry.ts';

export interface Disc extends Point {
  readonly radius: number;
}

export interface CaptionRequest {
  readonly beside: Disc;
  /** The preferred angle, in radians. */
  readonly direction: number;
  /** Its versions, the fullest first. */
  readonly sizes: readonly Size[];
}

export interface Caption extends Box {
  /** The index of the size that fits. */
  readonly version: number;
  readonly anchor: 'start' | 'middle' | 'end';
}

const gap = 5;
/** The directions to try, in twelfths of a turn from the preferred one. */
const deviations: readonly number[] = [0, 1, -1, 2, -2, 3, -3, 4, -4, 5, -5, 6];

/** Earlier requests come first. A caption for which there is no room is null. */
export function placeCaptions(requests: readonly CaptionRequest[], discs: readonly Disc[], room: Size): (Caption | null)[] {
  const taken: Box[] = [];
  const isFree = (box: Box): boolean =>
    box.x >= 2 &&
    box.y >= 2 &&
    box.x + box.width <= room.width - 2 &&
    box.y + box.height <= room.height - 2 &&
    !taken.some((other) => overlap(box, other)) &&
    discs.every((disc) => distanceToBox(disc, box) > disc.radius + 1);
  return requests.map((request) => {
    const caption = listCandidates(request).find(isFree) ?? null;
    if (caption) taken.push({ x: caption.x - 4, y: caption.y - 1, width: caption.width + 8, height: caption.height + 2 });
    return caption;
  });
}

function listCandidates({ beside, direction, sizes }: CaptionRequest): Caption[] {
  return sizes.flatMap((size, version) =>
    deviations.map((twelfths) => ({ ...placeBeside(beside, direction + (twelfths * Math.PI) / 6, size), version })),
  );
}

/** The box touches the disc's surroundings with the side or corner that faces it. */
function placeBeside({ x, y, radius }: Disc, angle: number, { width, height }: Size): Omit<Caption, 'version'> {
  const across = Math.cos(angle);
  const down = Math.sin(angle);
  const sideways = Math.abs(across) < 0.3 ? 0 : Math.sign(across);
  const upright = Math.abs(down) < 0.3 ? 0 : Math.sign(down);
  return {
    x: x + across * (radius + gap) + ((sideways - 1) * width) / 2,
    y: y + down * (radius + gap) + ((upright - 1) * height) / 2,
    width,
    height,
    anchor: (['end', 'middle', 'start'] as const)[sideways + 1] ?? 'middle',
  };
}

/** Where a line of text begins, for its `text-anchor`. */
export function anchorX({ x, width, anchor }: Caption): number {
  return x + { start: 0, middle: width / 2, end: width }[anchor];
}
