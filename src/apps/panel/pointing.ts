// Text and picture point at each other: the cursor makes things glow, and the pointer marks their declarations.

import type { Declaration, SourcePlace, SourceRange, TopologyView } from '../../output/editor-api/view-model.ts';
import { identify } from './stage/picture.ts';

export interface Declared {
  readonly topology: TopologyView;
  readonly declarations: readonly Declaration[];
}

export interface Text {
  readonly mark: (range: SourceRange | null) => void;
  readonly reveal: (place: SourcePlace) => void;
}

/** No picture has more buttons. */
const maxGlowing = 1_000;

export class Pointing {
  private declared: Declared | undefined;
  private marked: SourceRange | null = null;
  /** A style sheet outlasts the elements, which each frame may replace. */
  private readonly glow: CSSStyleSheet = new CSSStyleSheet();

  constructor(
    root: HTMLElement,
    private readonly text: Text,
  ) {
    document.adoptedStyleSheets = [...document.adoptedStyleSheets, this.glow];
    for (const type of ['pointerover', 'focusin']) root.addEventListener(type, ({ target }) => this.mark(this.findRange(target)));
    for (const type of ['pointerleave', 'focusout']) root.addEventListener(type, () => this.mark(null));
    root.addEventListener('click', (event) => this.goTo(event), true);
    root.addEventListener('keydown', (event) => event.key === 'Enter' && this.goTo(event), true);
  }

  /** @param declared undefined if the page has no picture of the current text. */
  show(declared: Declared | undefined): void {
    this.declared = declared;
    this.glow.replaceSync('');
    this.mark(null);
  }

  /** Returns the innermost declaration at the cursor. */
  follow(cursor: SourcePlace): Declaration | undefined {
    if (!this.declared) return undefined;
    const { declarations, topology } = this.declared;
    const [innermost] = declarations.filter(({ span }) => contains(span, cursor)).sort((a, b) => compare(b.span, a.span));
    const keys = innermost ? [...listCreated(innermost, topology), ...(innermost.nodes ?? []).map(identifyNode)] : [];
    const selectors = keys.slice(0, maxGlowing).map((key) => `[data-target="${CSS.escape(key)}"]`);
    this.glow.replaceSync(
      `:is(${selectors}) { --glow: var(--stage-glow); &:not(:has(.halo, .grip)) { filter: var(--stage-glow-filter) } }`,
    );
    return innermost;
  }

  private mark(range: SourceRange | null): void {
    if (JSON.stringify(range) !== JSON.stringify(this.marked)) this.text.mark(range);
    this.marked = range;
  }

  private goTo(event: MouseEvent | KeyboardEvent): void {
    const range = (event.ctrlKey || event.metaKey) && this.findRange(event.target);
    if (!range) return;
    event.stopPropagation();
    this.text.reveal(range);
  }

  private findRange(element: EventTarget | null): SourceRange | null {
    const { target, range } = (element as Element).closest<HTMLElement>('[data-target], [data-range]')?.dataset ?? {};
    if (!this.declared) return null;
    if (range) return JSON.parse(range);
    const { declarations, topology } = this.declared;
    return (target && declarations.findLast((each) => listCreated(each, topology).includes(target))?.span) || null;
  }
}

function listCreated({ kind, name, links = [] }: Declaration, topology: TopologyView): string[] {
  if (kind === 'link') return links.flatMap((link) => topology.links[link] ?? []).map(({ from, to }) => identify({ kind, from, to }));
  if (kind === 'group') return [`box ${name}`, ...topology.nodes.flatMap(({ group }, node) => (group === name ? identifyNode(node) : []))];
  if (kind === 'component') return [`box ${name}`];
  const zone = topology.zones.findIndex((each) => each.name === name);
  return kind === 'faults' ? [] : [identify({ kind: 'zone', zone }), identify({ kind: 'domain', name })];
}

function identifyNode(node: number): string {
  return identify({ kind: 'node', node });
}

function contains(range: SourceRange, place: SourcePlace): boolean {
  const end: SourcePlace = { uri: range.uri, line: range.endLine, character: range.endCharacter };
  return range.uri === place.uri && compare(range, place) <= 0 && compare(place, end) <= 0;
}

function compare(a: SourcePlace, b: SourcePlace): number {
  return a.line - b.line || a.character - b.character;
}
