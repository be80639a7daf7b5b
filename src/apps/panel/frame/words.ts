// The headline, and the numbered facts that recur in the picture.

import { toneSigns } from '../../../analysis/views/overview/signs.ts';
import { nodeLabel } from '../../../base/node-label.ts';
import type { Fact } from '../../../findings/explanation/explanation.ts';
import type { Tone } from '../../../findings/tone.ts';
import { splitFact } from '../../../findings/words/cause.ts';
import { capitalised } from '../../../findings/words/grammar.ts';
import type { SourceRange } from '../../../output/editor-api/view-model.ts';
import { h, rich } from '../shared/dom.ts';

export interface FactLine {
  readonly content: readonly (Node | string)[];
  /** Its line of the text, for example. */
  readonly aside?: HTMLElement | undefined;
  /** What pointing at it marks in the text. */
  readonly range?: SourceRange | undefined;
}

const victimKinds: readonly Fact['kind'][] = ['affected', 'layers-above', 'callers', 'carried', 'wrong-answer'];

export function splitSentences(text: string): string[] {
  return text.split(/(?<=\.) (?=[A-Z])/);
}

/** Further sentences are in smaller type. */
export function buildHeadline(tone: Tone, text: string, tag: 'h1' | 'h2' = 'h1'): HTMLElement {
  const [first = '', ...rest] = splitSentences(text);
  const more = rest.length > 0 ? [' ', h('small', {}, ...writeNames(rest.join(' ')))] : [];
  const [sign, word] = toneSigns[tone];
  const mark = h('span', { class: `frame-sign is-${tone}`, role: 'img', 'aria-label': `${word}:` }, tone === 'risk' ? '!' : sign);
  return h(tag, { class: 'frame-headline' }, mark, ' ', h('span', {}, ...writeNames(first), ...more));
}

/** The values on which two nodes disagree have the colors of their sides. */
export function writeFact(fact: Fact): (Node | string)[] {
  const parts = splitFact(fact).flatMap(({ text, side }, at) =>
    side === undefined ? writeNames(at === 0 ? capitalised(text) : text) : h('span', { class: `value side-${side}` }, text),
  );
  return [...parts, '.'];
}

export function isAboutVictims({ kind }: Fact): boolean {
  return victimKinds.includes(kind);
}

/** Those of the facts that say who is hurt. */
export function writeVictims(facts: readonly Fact[]): HTMLElement {
  return h('span', { class: 'frame-victims' }, ...facts.filter(isAboutVictims).flatMap((fact) => [...writeFact(fact), ' ']));
}

/** The nodes of a map have the same short names as in the picture. */
function writeNames(text: string): (Node | string)[] {
  return rich(text.replace(/`([^`]*)`/g, (_, name: string) => `\`${shorten(name)}\``));
}

function shorten(name: string): string {
  return name.endsWith('"]') ? name.split(' -- ').map(nodeLabel).join('–') : name;
}

export function listFacts(lines: readonly FactLine[]): HTMLElement[] {
  return lines.length === 0 ? [] : [h('ol', { class: 'frame-facts' }, ...lines.map((line, at) => buildFact(line, at + 1)))];
}

/** Pointing at it fades the rest of the picture, if that shows it. */
function buildFact({ content, aside, range }: FactLine, number: number): HTMLElement {
  const point = (): void => {
    const frame = item.closest('.first-screen');
    if (frame?.querySelector(`[data-facts~="${number}"]`)) frame.setAttribute('data-pointed', `${number}`);
  };
  const leave = (): void => item.closest('.first-screen')?.removeAttribute('data-pointed');
  const item: HTMLElement = h(
    'li',
    { tabindex: 0, 'data-range': JSON.stringify(range), onpointerenter: point, onfocus: point, onpointerleave: leave, onblur: leave },
    h('b', { class: 'frame-number', 'aria-hidden': 'true' }, `${number}`),
    h('span', {}, ...content),
    ...(aside ? [aside] : []),
  );
  return item;
}
