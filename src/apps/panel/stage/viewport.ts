// The size of the picture, and its zoom and pan.

import { select } from 'd3-selection';
import { type D3ZoomEvent, zoom, zoomIdentity } from 'd3-zoom';
import type { RefObject } from 'preact';
import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import type { Size } from './geometry.ts';
import type { PictureProps } from './picture.ts';

/** Null while the element is hidden. */
export function useSize(element: RefObject<HTMLElement | null>): Size | null {
  const [size, setSize] = useState<Size | null>(null);
  useLayoutEffect(() => {
    const observed = element.current as HTMLElement;
    const update = (): void => {
      const { clientWidth: width, clientHeight: height } = observed;
      if (width > 0) setSize((old) => (old?.width === width && old.height === height ? old : { width, height }));
    };
    const observer = new ResizeObserver(update);
    observer.observe(observed);
    update();
    // The system view builds its stage before it is in the page.
    queueMicrotask(update);
    return () => observer.disconnect();
  }, []);
  return size;
}

/**
 * The wheel zooms only with Ctrl or Cmd, because the page scrolls. A factor of 0 goes back to the first view.
 * @param isSheet whether the picture may be larger than its frame, and scrolls by itself.
 */
export function useZoom(
  element: RefObject<HTMLElement | null>,
  size: Size | null,
  isSheet: boolean,
): [PictureProps['view'], (factor: number) => void] {
  const [view, setView] = useState<PictureProps['view']>(zoomIdentity);
  const behavior = useMemo(
    () =>
      zoom<HTMLElement, unknown>()
        .clickDistance(4)
        .filter(isGesture)
        .wheelDelta((event: WheelEvent) => -event.deltaY / 300)
        .on('zoom', ({ transform }: D3ZoomEvent<HTMLElement, unknown>) => setView(transform)),
    [],
  );
  const selection = (): ReturnType<typeof select<HTMLElement, unknown>> => select(element.current as HTMLElement);
  useLayoutEffect(() => {
    if (!size) return;
    const beyond = isSheet ? Infinity : 0;
    behavior.scaleExtent(isSheet ? [0.25, 3] : [1, 12]).translateExtent([
      [-beyond, -beyond],
      [size.width + beyond, size.height + beyond],
    ]);
    selection().call(behavior);
  }, [size, isSheet]);
  return [view, (factor) => (factor === 0 ? behavior.transform(selection(), zoomIdentity) : behavior.scaleBy(selection(), factor))];
}

function isGesture(event: MouseEvent): boolean {
  if (event.type === 'wheel') return event.ctrlKey || event.metaKey;
  return event.type !== 'dblclick' && !event.button && (event.target as Element).closest('svg, canvas') !== null;
}
