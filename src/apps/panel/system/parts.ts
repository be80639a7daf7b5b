// The small parts that all sections of the system view share.

import type { Tone } from '../../../analysis/services/what-if-answers.ts';
import { toneSigns } from '../../../analysis/views/overview/signs.ts';
import type { Headline } from '../../../analysis/views/overview/system-overview.ts';
import type { SourceRange } from '../../../output/editor-api/system-view.ts';
import { button, h, rich } from '../shared/dom.ts';
import type { SystemChoices, SystemHost } from './host.ts';

export const toneOfVerdict: Readonly<Record<Headline['verdict'], Tone>> = {
  breaks: 'stops',
  'at-risk': 'risk',
  accepted: 'risk',
  'not-checked': 'unknown',
  holds: 'ok',
};

export function mark(tone: Tone): HTMLElement {
  const [sign, word] = toneSigns[tone];
  return h('span', { class: `sign tone-${tone}`, role: 'img', 'aria-label': `${word}:` }, sign);
}

export { rich };

/** @param keepsCase whether it can start with the name of a service. */
export function sentence(text: string, keepsCase = false): (Node | string)[] {
  return rich(`${keepsCase ? text : text.charAt(0).toUpperCase() + text.slice(1)}${/[.!?…]["”]?$/.test(text) ? '' : '.'}`);
}

/** "line 21" as a link in an editor, and "shop.dsys:21" elsewhere. */
export function placeLink(place: SourceRange, { reveal }: SystemHost): HTMLElement {
  if (reveal) return button({ class: 'link place', onclick: () => reveal(place) }, `line ${place.line + 1}`);
  return h('span', { class: 'note place' }, `${place.uri}:${place.line + 1}`);
}

export function heading(title: string, note = ''): HTMLElement {
  return h('h2', {}, title, ...(note === '' ? [] : [' ', h('span', { class: 'note hint' }, note)]));
}

/** The first cell of a row: its name, indented below what needs it. */
export function rowHead(name: string, depth: number, note: string): HTMLElement {
  const head = h(
    'th',
    { scope: 'row', class: depth === 0 ? 'top' : '' },
    name,
    ...(note === '' ? [] : [' ', h('span', { class: 'note' }, note)]),
  );
  head.style.setProperty('--depth', `${Math.min(depth, 6)}`);
  return head;
}

/** A fold whose content is built when it is first opened. */
export function fold(
  choices: SystemChoices,
  key: string,
  summary: readonly (Node | string)[],
  content: () => readonly Node[],
  isOpen = false,
): HTMLDetailsElement {
  const body = h('div');
  const fill = (): void => {
    if (element.open && !body.hasChildNodes()) body.append(...content());
  };
  const ontoggle = (): void => {
    choices.open[key] = element.open;
    fill();
  };
  const element = h('details', { class: 'more', open: choices.open[key] ?? isOpen, ontoggle }, h('summary', {}, ...summary), body);
  fill();
  return element;
}

/** A list of which only the first items are shown at first. */
export function shortList(
  choices: SystemChoices,
  key: string,
  items: readonly HTMLElement[],
  most: number,
  isComplete: boolean,
): HTMLElement[] {
  if (items.length === 0) return [];
  if (isComplete || items.length <= most + 1) return [h('ul', {}, ...items)];
  const rest = fold(choices, key, [`${items.length - most} ${most === 0 ? 'items' : 'more'}`], () => [h('ul', {}, ...items.slice(most))]);
  return [...(most > 0 ? [h('ul', {}, ...items.slice(0, most))] : []), rest];
}

/** A table that scrolls sideways if it must. Its buttons are one stop for the Tab key, and the arrow keys move between them. */
export function navigable(table: HTMLTableElement): { readonly element: HTMLElement; readonly refresh: () => void } {
  const buttonsIn = (part: Element): HTMLButtonElement[] => [...part.querySelectorAll('button')];
  const choose = (chosen: Element | undefined): void => {
    for (const each of buttonsIn(table)) each.tabIndex = each === chosen ? 0 : -1;
  };
  table.addEventListener('focusin', ({ target }) => choose(target as Element));
  table.addEventListener('keydown', (event) => {
    const rows = [...table.rows].map(buttonsIn).filter(({ length }) => length > 0);
    const from = event.target as HTMLButtonElement;
    const at = rows.findIndex((row) => row.includes(from));
    const own = rows[at] ?? [];
    const distance = (other: Element): number => Math.abs(other.getBoundingClientRect().left - from.getBoundingClientRect().left);
    const nearest = (row: readonly HTMLButtonElement[] = []): HTMLButtonElement | undefined =>
      row.toSorted((a, b) => distance(a) - distance(b))[0];
    const moves: Readonly<Record<string, () => HTMLButtonElement | undefined>> = {
      ArrowLeft: () => own[own.indexOf(from) - 1],
      ArrowRight: () => own[own.indexOf(from) + 1],
      ArrowUp: () => nearest(rows[at - 1]),
      ArrowDown: () => nearest(rows[at + 1]),
      Home: () => own[0],
      End: () => own.at(-1),
    };
    const move = moves[event.key];
    if (move === undefined) return;
    event.preventDefault();
    move()?.focus();
  });
  const refresh = (): void => {
    const all = buttonsIn(table);
    choose(all.find((each) => each === document.activeElement) ?? all[0]);
  };
  return { element: h('div', { class: 'sideways' }, table), refresh };
}

/** With more rows than this, a table starts with only the most important ones. */
const maxRows = 24;

/** Chooses the rows of a long table, and has the controls to find a row or to show all. */
export class RowChooser {
  readonly element = h('p', { class: 'row-chooser' });
  private readonly toggle = button({ class: 'link', onclick: () => this.flip() });
  private readonly count = h('span', { class: 'note' });
  private filter = '';
  private first: readonly number[] | undefined;

  constructor(
    private readonly names: readonly string[],
    private readonly choices: SystemChoices,
    private readonly key: string,
    private readonly isComplete: boolean,
    private readonly changed: () => void,
  ) {
    const oninput = ({ target }: Event): void => {
      this.filter = (target as HTMLInputElement).value.trim().toLowerCase();
      changed();
    };
    const search = h('input', { type: 'search', placeholder: 'Find by name', 'aria-label': `Find a row of the ${key}`, oninput });
    if (this.isLong) this.element.append(search, this.count, this.toggle);
  }

  private get isLong(): boolean {
    return !this.isComplete && this.names.length > maxRows;
  }

  private flip(): void {
    this.choices.open[this.key] = !this.choices.open[this.key];
    this.changed();
  }

  /**
   * The indices of the rows to show. If that isn't all of them, they are no longer a tree, and the table doesn't indent them.
   * @param rankOf orders the rows when the table is first drawn, the lowest first. Later calls don't move them.
   * @param isUrgent picks further rows to add at the end.
   */
  shown(table: HTMLElement, rankOf: (row: number) => number, isUrgent: (row: number) => boolean = () => false): number[] {
    const all = [...this.names.keys()];
    const isAll = !this.isLong || this.choices.open[this.key] === true;
    this.first ??= all.toSorted((a, b) => rankOf(a) - rankOf(b)).slice(0, maxRows / 2);
    const chosen = [...new Set([...this.first, ...all.filter(isUrgent)])].slice(0, maxRows);
    const shown = this.filter !== '' ? all.filter((row) => this.names[row]?.toLowerCase().includes(this.filter)) : isAll ? all : chosen;
    table.classList.toggle('flat', shown !== all);
    this.count.textContent = `${shown.length} of ${all.length} rows`;
    this.toggle.textContent = isAll ? 'Show fewer' : 'Show all';
    this.toggle.hidden = this.filter !== '';
    return shown;
  }
}
