import { maxNesting } from '../limits.ts';
import { failAtLine, lineAt } from './map-error.ts';

/** Splits GML or DOT into tokens, one at a time. */
export class Scanner {
  /** As it is written. Empty at the end of the text. */
  token = '';
  start = 0;

  /** The patterns are sticky. `gap` matches white space or a comment, and `closingQuote` is global instead. */
  constructor(
    private readonly text: string,
    private readonly patterns: Readonly<Record<'gap' | 'word' | 'closingQuote', RegExp>>,
  ) {
    this.next();
  }

  /** Returns the current token, and moves to the next. */
  next(): string {
    const { text, token } = this;
    const { gap } = this.patterns;
    this.start += token.length;
    gap.lastIndex = this.start;
    while (gap.test(text)) this.start = gap.lastIndex;
    this.token = text.slice(this.start, this.end());
    return token;
  }

  skip(token: string): boolean {
    return this.token === token && this.next() === token;
  }

  /** Calls `readItem` up to the closing bracket. The current token is the opening one. */
  list(closing: string, depth: number, readItem: () => void): void {
    const { start } = this;
    if (depth > maxNesting) this.fail(`is nested more than ${maxNesting} levels deep`);
    const opening = this.next();
    while (!this.skip(closing)) {
      if (this.token === '') this.fail(`has a \`${opening}\` that isn't closed`, start);
      readItem();
    }
  }

  fail(problem: string, at: number = this.start): never {
    return failAtLine(lineAt(this.text, Math.min(at, this.text.trimEnd().length)), problem);
  }

  private end(): number {
    const { text, start } = this;
    const { word, closingQuote } = this.patterns;
    if (text[start] === '<') return this.endOfHtml();
    if (text[start] === '"') {
      closingQuote.lastIndex = start + 1;
      return closingQuote.test(text) ? closingQuote.lastIndex : this.fail("has a quote that isn't closed");
    }
    word.lastIndex = start;
    return word.test(text) ? word.lastIndex : start + 1;
  }

  private endOfHtml(): number {
    for (let at = this.start, depth = 0; at < this.text.length; at++) {
      if (this.text[at] === '<') depth++;
      if (this.text[at] === '>' && --depth === 0) return at + 1;
    }
    return this.fail("has a `<` that isn't closed");
  }
}
