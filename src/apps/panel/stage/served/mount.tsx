// The Served picture on a page without a stage: a run that goes on, a comparison, or a report.

import { render, type VNode } from 'preact';
import { useRef } from 'preact/hooks';
import { useSize } from '../viewport.ts';
import { ServedChart, type ServedScene } from './chart.tsx';

/** Printing doesn't wait for the element's size. */
const usualWidth = 630;

/**
 * Call it again with the same element to draw newer data.
 * @param height the most that it takes. Without one, it fills the element, which must be a flex container.
 */
export function mountServed(element: HTMLElement, scene: ServedScene, height?: number): void {
  render(<Holder scene={scene} height={height} />, element);
}

function Holder({ scene, height }: { readonly scene: ServedScene; readonly height: number | undefined }): VNode {
  const holder = useRef<HTMLDivElement>(null);
  const size = useSize(holder) ?? { width: usualWidth, height: 400 };
  return (
    <div class={`stage served-holder${height === undefined ? ' fills' : ''}`} ref={holder}>
      <ServedChart scene={scene} size={{ width: size.width, height: height ?? size.height }} />
    </div>
  );
}
