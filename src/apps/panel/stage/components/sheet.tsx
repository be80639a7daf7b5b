// A drawing that keeps the size of its texts, and scrolls if the panel is too small for it.

import type { ComponentChildren, VNode } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Box, Size } from '../geometry.ts';
import type { PictureProps } from '../picture.ts';

interface SheetProps extends Pick<PictureProps, 'view'> {
  readonly label: string;
  readonly content: Size;
  /** What must be in view whenever it has moved. */
  readonly focus: Box | undefined;
  readonly children: ComponentChildren;
}

const margin = 4;

export function Sheet({ label, content: { width, height }, focus, view, children }: SheetProps): VNode {
  const self = useRef<HTMLDivElement>(null);
  const before = useRef(view);
  useLayoutEffect(() => {
    if (view !== before.current && view.k === before.current.k)
      self.current?.scrollBy(before.current.x - view.x, before.current.y - view.y);
    before.current = view;
  }, [view]);
  useLayoutEffect(() => {
    const sheet = self.current as HTMLDivElement;
    if (!focus) return;
    sheet.scrollLeft = reveal(sheet.scrollLeft, sheet.clientWidth, focus.x * view.k, focus.width * view.k);
    sheet.scrollTop = reveal(sheet.scrollTop, sheet.clientHeight, focus.y * view.k, focus.height * view.k);
  }, [focus?.x, focus?.y, view.k]);
  return (
    <div class="sheet" ref={self}>
      <div>
        <svg width={width * view.k} height={height * view.k} viewBox={`0 0 ${width} ${height}`} role="group" aria-label={label}>
          {children}
        </svg>
      </div>
    </div>
  );
}

/** The nearest scroll position at which a stretch is in view. */
function reveal(scrolled: number, room: number, start: number, length: number): number {
  return Math.min(start - margin, Math.max(scrolled, start + length + margin - room));
}
