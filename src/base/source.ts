/*
 * Positions in source text.
 *
 * An edit shifts all the text below it. If code stored absolute offsets, every keystroke would invalidate everything that was
 * computed from that code. So a span in checked code is stored relative to an anchor, the declaration that contains it, as in
 * rust-analyzer. The parser moves the anchors of unchanged declarations, and their code and cached findings stay the same objects.
 *
 * `start` and `end` always read as absolute offsets in the latest parsed text. Any copy (JSON, a message to another thread,
 * `structuredClone`, `fixedSpan`) has the offsets of that moment. Take one to keep using code with its text after an edit.
 */

/**
 * A range of a source text in UTF-16 offsets, `end` excluded. Lines and columns are computed where they are shown.
 *
 * It is declared with accessors so that the compiler rejects `{ ...span, end }`, which would lose the anchor. Use `spanNear`.
 */
export declare abstract class Span {
  get uri(): string;
  get start(): number;
  get end(): number;
  /** The copies of a part share its text, so this tells their lines apart: `site[0]`. */
  readonly copy?: string;
}

/** A declaration, handler or function, which an edit elsewhere moves as a whole. */
export interface Anchor {
  readonly uri: string;
  /** How many characters it has moved since it was parsed. */
  readonly movedBy: number;
  readonly copy?: string;
}

/** A span that moves with its anchor. Its offsets are enumerable getters, so that it is copied and compared like plain data. */
export class AnchoredSpan implements Span {
  readonly uri: string;
  declare readonly start: number;
  declare readonly end: number;
  declare readonly copy?: string;
  readonly #anchor: Anchor;
  readonly #from: number;
  readonly #to: number;

  /** @param start like `end`, an offset in the current text. */
  constructor(anchor: Anchor, start: number, end: number) {
    this.#anchor = anchor;
    this.#from = start - anchor.movedBy;
    this.#to = end - anchor.movedBy;
    this.uri = anchor.uri;
    Object.defineProperty(this, 'start', AnchoredSpan.#start);
    Object.defineProperty(this, 'end', AnchoredSpan.#end);
    if (anchor.copy !== undefined) this.copy = anchor.copy;
  }

  near(start: number, end: number): Span {
    return new AnchoredSpan(this.#anchor, start, end);
  }

  // All spans share these two getters. V8 would give each span with getters of its own a slow dictionary layout.
  static readonly #start: PropertyDescriptor = {
    enumerable: true,
    get(this: AnchoredSpan): number {
      return this.#from + this.#anchor.movedBy;
    },
  };
  static readonly #end: PropertyDescriptor = {
    enumerable: true,
    get(this: AnchoredSpan): number {
      return this.#to + this.#anchor.movedBy;
    },
  };
}

/** A span with other bounds in the same declaration, which moves with the given one. */
export function spanNear(span: Span, { start = span.start, end = span.end }: Partial<Pick<Span, 'start' | 'end'>>): Span {
  return span instanceof AnchoredSpan ? span.near(start, end) : { ...fixedSpan(span), start, end };
}

/** The empty span at the start of another, where a fix inserts text. */
export function spanBefore(span: Span): Span {
  return spanNear(span, { end: span.start });
}

/** The empty span at the end of another. */
export function spanAfter(span: Span): Span {
  return spanNear(span, { start: span.end });
}

/** A copy that keeps its offsets when the text is edited. */
export function fixedSpan({ uri, start, end, copy }: Span): Pick<Span, keyof Span> {
  return copy === undefined ? { uri, start, end } : { uri, start, end, copy };
}

/** The text that a span covers, whichever copy it belongs to. */
export function writtenSpan(span: Span): Span {
  return span.copy === undefined ? span : { uri: span.uri, start: span.start, end: span.end };
}

/** Recognizes the spans in plain data. */
export function isSpan(value: unknown): value is Span {
  return typeof value === 'object' && value !== null && 'uri' in value && 'start' in value && 'end' in value;
}

export function sameSpan(a: Span, b: Span): boolean {
  return a.start === b.start && a.end === b.end && a.uri === b.uri && a.copy === b.copy;
}

/** Whether two spans begin at the same place of the same copy, whatever their length. */
export function sameStart(a: Span, b: Span): boolean {
  return a.start === b.start && a.uri === b.uri && a.copy === b.copy;
}

/** A zero-based position in a text. `column` is in UTF-16 code units, as LSP and SARIF require. */
export interface Position {
  readonly line: number;
  readonly column: number;
}

/** Replaces each lone carriage return with a line feed, so that other code need only look for line feeds. Offsets don't change. */
export function withLineFeeds(text: string): string {
  return text.includes('\r') ? text.replace(/\r(?!\n)/g, '\n') : text;
}

/** Finds line and column of offsets in one text in O(log lines). */
export class LineIndex {
  private readonly starts: number[] = [0];

  constructor(readonly text: string) {
    for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) this.starts.push(at + 1);
  }

  /** The position of an offset; offsets beyond the text count as its end. */
  position(offset: number): Position {
    const clamped = Math.max(0, Math.min(offset, this.text.length));
    let low = 0;
    let high = this.starts.length - 1;
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if ((this.starts[middle] as number) <= clamped) low = middle;
      else high = middle - 1;
    }
    return { line: low, column: clamped - (this.starts[low] as number) };
  }

  /** The offset of a position; columns beyond the line count as its end. */
  offset(position: Position): number {
    const start = this.starts[Math.max(0, Math.min(position.line, this.starts.length - 1))] as number;
    const end = this.starts[position.line + 1] ?? this.text.length + 1;
    return Math.min(start + position.column, Math.max(start, end - 1));
  }

  /** The text of a line, without its line break. */
  line(number: number): string {
    const start = this.starts[number];
    if (start === undefined) return '';
    return this.text.slice(start, (this.starts[number + 1] ?? this.text.length + 1) - 1).replace(/\r$/, '');
  }
}

/** A span without a copy contains the lines of all copies. */
export function contains(outer: Span, inner: Span): boolean {
  const isSameCopy = outer.copy === undefined || outer.copy === inner.copy;
  return outer.uri === inner.uri && outer.start <= inner.start && inner.end <= outer.end && isSameCopy;
}

/** The URI scheme of the files of the standard library. */
export const LIBRARY_SCHEME = 'dsys-library:';

export const isLibraryUri = (uri: string): boolean => uri.startsWith(LIBRARY_SCHEME);
