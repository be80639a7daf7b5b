// Boxes in boxes, each as small as its contents allow. Places are relative to the box around them.

import type { VNode } from 'preact';
import type { Point, Size } from '../geometry.ts';

export interface Block extends Size {
  readonly draw: () => VNode;
}

export interface Shelves extends Size {
  readonly placed: readonly (Point & { readonly block: Block })[];
}

/** Puts blocks side by side, and begins a new row when the next one would exceed the width. */
export function shelve(blocks: readonly Block[], most: number, gap: number): Shelves {
  const placed: (Point & { readonly block: Block })[] = [];
  let [x, y, width, height] = [0, 0, 0, 0];
  for (const block of blocks) {
    if (x > 0 && x + block.width > most) [x, y] = [0, height + gap];
    placed.push({ x, y, block });
    width = Math.max(width, x + block.width);
    height = Math.max(height, y + block.height);
    x += block.width + gap;
  }
  return { placed, width, height };
}
