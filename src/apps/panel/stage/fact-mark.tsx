// The number of a fact, where the picture shows that fact.

import type { VNode } from 'preact';
import { type Point, translate } from './geometry.ts';

/** The width and height that a number needs. */
export const markSize = 20;

/** The attributes of a group that stays bright while the user points at one of these facts. */
export function ofFacts(numbers: readonly number[]): Record<string, string | undefined> {
  return { 'data-facts': numbers.length > 0 ? numbers.join(' ') : undefined };
}

/** The point is the center of the first number, and the others follow to the right. */
export function FactMarks({ numbers, x, y }: { readonly numbers: readonly number[] } & Point): VNode {
  return (
    <>
      {numbers.map((number, at) => (
        <g key={number} class="fact-mark" transform={translate({ x: x + at * markSize, y })} {...ofFacts([number])}>
          <circle r="9" />
          <text>{number}</text>
        </g>
      ))}
    </>
  );
}
