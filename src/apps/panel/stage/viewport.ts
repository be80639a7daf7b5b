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
    return () => observer.disconnect();
  }, []);
  return size;
}

/** The wheel zooms only with Ctrl or Cmd, because the page scrolls. A factor of 0 fits the whole picture. */
export function useZoom(element: RefObject<HTMLElement | null>, size: Size | null): [PictureProps['view'], (factor: number) => void] {
  const [view, setView] = useState<PictureProps['view']>(zoomIdentity);
  const behavior = useMemo(
    () =>
      zoom<HTMLElement, unknown>()
        .scaleExtent([1, 12])
        .clickDistance(4)
        .filter((event: MouseEvent) =>
          event.type === 'wheel' ? event.ctrlKey || event.metaKey : event.type !== 'dblclick' && !event.button,
        )
        .wheelDelta((event: WheelEvent) => -event.deltaY / 300)
        .on('zoom', ({ transform }: D3ZoomEvent<HTMLElement, unknown>) => setView(transform)),
    [],
  );
  const selection = (): ReturnType<typeof select<HTMLElement, unknown>> => select(element.current as HTMLElement);
  useLayoutEffect(() => {
    if (!size) return;
    behavior.translateExtent([
      [0, 0],
      [size.width, size.height],
    ]);
    selection().call(behavior);
  }, [size]);
  return [view, (factor) => (factor === 0 ? behavior.transform(selection(), zoomIdentity) : behavior.scaleBy(selection(), factor))];
}
