// What the pictures need to know about the page that they are in.

import { once } from '../../../base/once.ts';
import type { Size } from './geometry.ts';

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

/** Breaks a text into lines of a width, between words if it can. It drops the backticks around names. */
export function wrap(text: string, width: number, font = '12px'): string[] {
  const plain = text.replaceAll('`', '').replace(/(?<=\d) (?=(?:ms|s|min|h)\b)/g, '\u00a0');
  const fits = (line: string): boolean => measure(line.trimEnd(), font) <= width;
  if (fits(plain)) return [plain];
  const lines = [''];
  const words = plain.split(/(?<= )/).flatMap((word) => (fits(word) ? word : word.split(/(?<=[_./-])|(?<=[a-z])(?=[A-Z])/)));
  for (const piece of words.flatMap((word) => (fits(word) ? word : [...word]))) {
    if (fits(lines.at(-1) + piece)) lines[lines.length - 1] += piece;
    else lines.push(piece);
  }
  return lines.map((line) => line.trim());
}

/** Runs a script that lies beside the panel's own, under the same nonce. */
export function loadScript(name: string): Promise<void> {
  const { src, nonce } = document.querySelector('script[src*="panel.js"]') as HTMLScriptElement;
  return new Promise((resolve, reject) => {
    const onerror = (): void => reject(new Error(`${name} could not be loaded`));
    document.head.append(
      Object.assign(document.createElement('script'), { nonce, src: new URL(name, src).href, onload: () => resolve(), onerror }),
    );
  });
}

export function prefersStillness(): boolean {
  return matchMedia('(prefers-reduced-motion: reduce)').matches || document.body.classList.contains('vscode-reduce-motion');
}

export function classes(...names: readonly (string | false | undefined)[]): string {
  return names.filter(Boolean).join(' ');
}

/** The smallest scale at which texts can still be read. */
const leastScale = 0.7;

/** Whether the panel is as low as in a laptop's window. The style sheets ask the same. */
export function isCompact(): boolean {
  return matches('screen and (height < 760px)');
}

/** Whether, besides, the words are above the picture. */
export function isCramped(): boolean {
  return isCompact() && matches('(width <= 900px)');
}

function matches(query: string): boolean {
  return typeof matchMedia === 'function' && matchMedia(query).matches;
}

/** In a low or narrow panel, a drawing shrinks if it then fits its frame. Otherwise it keeps the size of its texts, and scrolls. */
export function findScale(drawing: Size, frame: Size): number {
  const scale = Math.min(1, frame.width / drawing.width, frame.height / drawing.height);
  return scale >= leastScale && (isCompact() || matches('screen and (width < 600px)')) ? scale : 1;
}
