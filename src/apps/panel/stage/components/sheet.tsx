// A drawing that shrinks a little or scrolls if the panel is too small for it.

import type { ComponentChildren, VNode } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Box, Size } from '../geometry.ts';
import { findScale } from '../page.ts';
import type { PictureProps } from '../picture.ts';

interface SheetProps extends Pick<PictureProps, 'view'> {
  readonly label: string;
  readonly content: Size;
  readonly room: Size;
  /** What must be in view whenever it has moved. */
  readonly focus: Box | undefined;
  readonly children: ComponentChildren;
}

const margin = 4;

export function Sheet({ label, content: { width, height }, room, focus, view, children }: SheetProps): VNode {
  const scale = view.k * findScale({ width, height }, room);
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
    sheet.scrollLeft = reveal(sheet.scrollLeft, sheet.clientWidth, focus.x * scale, focus.width * scale);
    sheet.scrollTop = reveal(sheet.scrollTop, sheet.clientHeight, focus.y * scale, focus.height * scale);
  }, [focus?.x, focus?.y, scale]);
  return (
    <div class="sheet" ref={self}>
      <div>
        <svg width={width * scale} height={height * scale} viewBox={`0 0 ${width} ${height}`} role="group" aria-label={label}>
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
