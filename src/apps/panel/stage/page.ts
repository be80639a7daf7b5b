// What the pictures need to know about the page that they are in.

import { once } from '../../../base/once.ts';

const ruler = once(() => ({
  context: document.createElement('canvas').getContext('2d'),
  family: getComputedStyle(document.body).fontFamily,
}));

/** The width of a text in pixels. Digits count as zeros, because the pictures use tabular figures. */
export function measure(text: string, font = '12px'): number {
  const { context, family } = ruler();
  if (!context) return 7 * text.length;
  context.font = `${font} ${family}`;
  return context.measureText(text.replace(/\d/g, '0')).width;
}

export function prefersStillness(): boolean {
  return matchMedia('(prefers-reduced-motion: reduce)').matches || document.body.classList.contains('vscode-reduce-motion');
}

export function classes(...names: readonly (string | false | undefined)[]): string {
  return names.filter(Boolean).join(' ');
}
