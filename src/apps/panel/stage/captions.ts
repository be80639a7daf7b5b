// Places texts beside things, so that none overlaps another or a node, or leaves the picture.

import { type Box, distance, distanceToBox, overlap, type Point, type Size } from './geometry.ts';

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
/** In pixels. */
const detour = 260;
/** The directions to try, in twelfths of a turn from the preferred one. */
const deviations: readonly number[] = [0, 1, -1, 2, -2, 3, -3, 4, -4, 5, -5, 6];

/** The room of a picture. What is placed first has the first choice, and what doesn't fit is null. */
export class CaptionRoom {
  private readonly taken: Box[] = [];

  constructor(
    private readonly discs: readonly Disc[],
    private readonly room: Size,
  ) {}

  /** Clear of the `shunned` discs if its fullest version can be. */
  place(request: CaptionRequest, shunned: readonly Disc[] = []): Caption | null {
    const candidates = listCandidates(request);
    const clear = candidates.find((box) => box.version === 0 && this.isFree(box) && this.isFree(box, shunned));
    return this.take(clear ?? candidates.find((box) => this.isFree(box)));
  }

  /** As near to a point as it can, and clear of the `shunned` discs unless that takes it far away. */
  placeNear(point: Point, size: Size, shunned: readonly Disc[] = []): Caption | null {
    const step = Math.max(10, this.room.width / 64);
    let best: { readonly box: Box; readonly cost: number } | undefined;
    for (let x = 2; x < this.room.width - size.width; x += step) {
      for (let y = 2; y < this.room.height - size.height; y += step) {
        const box = { x, y, ...size };
        const away = distance(point, { x: x + size.width / 2, y: y + size.height / 2 });
        if (away >= (best?.cost ?? Infinity) || !this.isFree(box)) continue;
        const cost = away + (shunned.some((disc) => distanceToBox(disc, box) <= disc.radius) ? detour : 0);
        if (cost < (best?.cost ?? Infinity)) best = { box, cost };
      }
    }
    return this.take(best && { ...best.box, version: 0, anchor: 'start' });
  }

  /** Covers discs if it must. */
  insist(request: CaptionRequest): Caption | null {
    return this.place(request) ?? this.take(listCandidates(request).find((box) => this.isFree(box, [])));
  }

  private take(caption: Caption | undefined): Caption | null {
    if (!caption) return null;
    this.taken.push({ x: caption.x - 4, y: caption.y - 1, width: caption.width + 8, height: caption.height + 2 });
    return caption;
  }

  private isFree(box: Box, discs: readonly Disc[] = this.discs): boolean {
    return (
      box.x >= 2 &&
      box.y >= 2 &&
      box.x + box.width <= this.room.width - 2 &&
      box.y + box.height <= this.room.height - 2 &&
      !this.taken.some((other) => overlap(box, other)) &&
      discs.every((disc) => distanceToBox(disc, box) > disc.radius + 1)
    );
  }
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
