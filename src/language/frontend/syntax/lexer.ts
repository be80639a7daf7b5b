import { sameEnds } from '../../../base/same-ends.ts';
import type { Span } from '../../../base/source.ts';
import { DsysTerminals } from '../generated/ast.ts';
import { foreignOperators } from './foreign-syntax.ts';
import { END, ID, keywords, kindOf, NUMBER, punctuation, QUANTITY, STRING } from './tokens.ts';

/*
 * An incremental lexer. Tokens are stored in parallel typed arrays rather than as objects. After an edit, only the text
 * around the change is scanned again, and the other tokens are copied from the previous version.
 */

/** The tokens of a text, as parallel arrays. Index `count` holds the end-of-file token, located at the end of the last token. */
export interface Tokens {
  readonly text: string;
  readonly count: number;
  readonly kind: Uint8Array;
  readonly start: Int32Array;
  readonly end: Int32Array;
  /** 1 if the token is the first on its line. */
  readonly firstOfLine: Uint8Array;
  readonly errors: readonly LexicalError[];
  /** Documentation comments, by the offset of the token that follows them. */
  readonly documentation: ReadonlyMap<number, Span>;
}

export type LexicalError =
  | { readonly kind: 'character' | 'operator' | 'unit'; readonly start: number; readonly end: number }
  | { readonly kind: 'unterminated-string' | 'other-quotes' | 'unclosed-comment'; readonly start: number; readonly end: number };

const quantity = new RegExp(DsysTerminals.QUANTITY, 'y');
const number = new RegExp(DsysTerminals.NUMBER, 'y');
const string = new RegExp(DsysTerminals.STRING, 'y');
const identifier = new RegExp(DsysTerminals.ID, 'y');
/** Single quotes and backticks aren't valid in dsys, but they are recognized in order to suggest double quotes. */
const otherQuotes = /'[^'\r\n]*'|`[^`\r\n]*`/y;
/** Our punctuation and the operators of other languages, longest first. */
const mark = new RegExp(
  [...punctuation.keys(), ...foreignOperators.keys()]
    .sort((a, b) => b.length - a.length)
    .map((each) => each.replace(/./g, '\\$&'))
    .join('|'),
  'y',
);

const NEWLINE = 10;
const SPACE = 32;
const QUOTE = 34;
const HASH = 35;
const APOSTROPHE = 39;
const STAR = 42;
const SLASH = 47;
const BACKTICK = 96;

const isDigit = (code: number): boolean => code >= 48 && code <= 57;
const isLetter = (code: number): boolean => (code >= 97 && code <= 122) || (code >= 65 && code <= 90) || code === 95 || code > 160;
const isSpace = (code: number): boolean =>
  (code >= 9 && code <= 13) || code === 32 || code === 160 || code === 0xfeff || code === 0x2028 || code === 0x2029;

/** Returns a copy of the tokens with one of them removed. */
export function withoutToken(tokens: Tokens, at: number): Tokens {
  const without = <T extends Uint8Array | Int32Array>(column: T): T => {
    const copy = column.slice() as T;
    copy.copyWithin(at, at + 1);
    return copy;
  };
  const { kind, start, end, firstOfLine } = tokens;
  return {
    ...tokens,
    count: tokens.count - 1,
    kind: without(kind),
    start: without(start),
    end: without(end),
    firstOfLine: without(firstOfLine),
  };
}

/** Returns a copy of the tokens with an empty one before `at`, at the end of the previous token. */
export function withToken(tokens: Tokens, at: number, added: number): Tokens {
  const offset = tokens.end[at - 1] ?? 0;
  const insert = <T extends Uint8Array | Int32Array>(copy: T, column: T, value: number): T => {
    copy.set(column);
    copy.copyWithin(at + 1, at);
    copy[at] = value;
    return copy;
  };
  const { kind, start, end, firstOfLine } = tokens;
  return {
    ...tokens,
    count: tokens.count + 1,
    kind: insert<Uint8Array>(new Uint8Array(kind.length + 1), kind, added),
    start: insert<Int32Array>(new Int32Array(start.length + 1), start, offset),
    end: insert<Int32Array>(new Int32Array(end.length + 1), end, offset),
    firstOfLine: insert<Uint8Array>(new Uint8Array(firstOfLine.length + 1), firstOfLine, 0),
  };
}

/** The index of the first token that starts at or after an offset, or of the end-of-file token if there is none. */
export function firstTokenFrom({ start, count }: Tokens, offset: number): number {
  let low = 0;
  let high = count;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((start[middle] as number) < offset) low = middle + 1;
    else high = middle;
  }
  return low;
}

/**
 * Splits a text into tokens in one pass. Gives up after `maxErrors` errors, because such a text is unlikely to be dsys.
 * @param before the tokens of an earlier version, so that only the text around the change is scanned again.
 */
export function tokenize(uri: string, text: string, maxErrors: number, before?: Tokens): Tokens {
  if (!before || before.errors.length > 0) {
    const lexer = new Lexer(uri, text, maxErrors, text.length >> 2);
    lexer.readPast(text.length);
    return lexer.finish();
  }
  const { head, tail } = sameEnds(before.text, text);
  const lexer = new Lexer(uri, text, maxErrors, before.count + 16);
  // A token never depends on later lines, so the lines before the change can be copied.
  lexer.copy(before, 0, firstTokenFrom(before, text.slice(0, head).lastIndexOf('\n') + 1), 0);
  const grown = text.length - before.text.length;
  // Once a token after the change starts where an old token started, all remaining tokens are unchanged too.
  for (let start = lexer.readPast(text.length - tail); start >= 0; start = lexer.readPast(start + 1)) {
    const same = firstTokenFrom(before, start - grown);
    if (same === before.count || before.start[same] !== start - grown) continue;
    lexer.copy(before, same + 1, before.count, grown);
    lexer.readPast(text.length);
    break;
  }
  return lexer.finish();
}

class Lexer {
  private kind: Uint8Array;
  private start: Int32Array;
  private end: Int32Array;
  private firstOfLine: Uint8Array;
  private readonly errors: LexicalError[] = [];
  private readonly documentation = new Map<number, Span>();
  private count = 0;
  private at = 0;
  /** Whether a line break, and which documentation comment, has been seen since the last token. */
  private newline = true;
  private comment: Span | undefined = undefined;

  constructor(
    private readonly uri: string,
    private readonly text: string,
    private readonly maxErrors: number,
    capacity: number,
  ) {
    this.kind = new Uint8Array(capacity);
    this.start = new Int32Array(capacity);
    this.end = new Int32Array(capacity);
    this.firstOfLine = new Uint8Array(capacity);
  }

  /** Scans through the first token that starts at or after an offset, and returns its start. Returns -1 when scanning has ended. */
  readPast(offset: number): number {
    const { text, errors, maxErrors } = this;
    while (this.at < text.length && errors.length < maxErrors) {
      const { at, count } = this;
      const code = text.charCodeAt(at);
      if (code === SPACE) this.at++;
      else this.read(code);
      if (at >= offset && this.count > count && errors.length < maxErrors) return at;
    }
    return -1;
  }

  /** Appends tokens of an earlier version, shifted by `by` characters. */
  copy(before: Tokens, from: number, to: number, by: number): void {
    if (from >= to) return;
    const { count } = this;
    this.count += to - from;
    this.makeRoom();
    const { start, end } = this;
    this.kind.set(before.kind.subarray(from, to), count);
    this.firstOfLine.set(before.firstOfLine.subarray(from, to), count);
    start.set(before.start.subarray(from, to), count);
    end.set(before.end.subarray(from, to), count);
    if (by !== 0) {
      shift(start.subarray(count, this.count), by);
      shift(end.subarray(count, this.count), by);
    }
    before.documentation.forEach((comment, token) => {
      if (token < (before.start[from] as number) || token > (before.start[to - 1] as number)) return;
      this.documentation.set(token + by, by === 0 ? comment : { uri: this.uri, start: comment.start + by, end: comment.end + by });
    });
    this.at = end[this.count - 1] as number;
    this.newline = false;
  }

  finish(): Tokens {
    this.at = this.count > 0 ? (this.end[this.count - 1] as number) : 0;
    this.push(END, this.at);
    const { text, count, kind, start, end, firstOfLine, errors, documentation } = this;
    return { text, count: count - 1, kind, start, end, firstOfLine, errors, documentation };
  }

  /** Scans the token, comment or white space that starts with this character. */
  private read(code: number): void {
    const { text, at } = this;
    if (isLetter(code)) {
      const to = this.endOf(identifier);
      this.push(keywords.get(text.slice(at, to)) ?? ID, to);
    } else if (isSpace(code)) {
      if (code === NEWLINE) this.newline = true;
      this.at++;
    } else if (isDigit(code)) this.readNumber();
    else if (code === SLASH && text.charCodeAt(at + 1) === SLASH) this.at = this.lineEnd();
    else if (code === SLASH && text.charCodeAt(at + 1) === STAR) this.readComment();
    else if (code === QUOTE) {
      const to = this.endOf(string);
      if (to < 0) this.fail('unterminated-string', this.lineEnd());
      this.push(STRING, to < 0 ? this.lineEnd() : to);
    } else if ((code === APOSTROPHE || code === BACKTICK) && this.endOf(otherQuotes) >= 0) {
      const to = this.endOf(otherQuotes);
      this.fail('other-quotes', to);
      this.push(STRING, to);
    } else this.readMark(code);
  }

  private readNumber(): void {
    const withUnit = this.endOf(quantity);
    let to = withUnit >= 0 ? withUnit : this.endOf(number);
    if (withUnit < 0 && to < this.text.length && isLetter(this.text.charCodeAt(to))) {
      to = this.endOf(identifier, to);
      this.fail('unit', to);
    }
    this.push(withUnit >= 0 ? QUANTITY : NUMBER, to);
  }

  private readComment(): void {
    const { uri, text, at } = this;
    const close = text.indexOf('*/', at + 2);
    if (close < 0) {
      this.fail('unclosed-comment', at + 2);
      this.at = text.length;
      return;
    }
    const isDocumentation = text.charCodeAt(at + 2) === STAR && close > at + 2;
    if (isDocumentation) this.comment = { uri, start: at, end: close + 2 };
    this.newline ||= text.slice(at, close).includes('\n');
    this.at = close + 2;
  }

  private readMark(code: number): void {
    const to = this.endOf(mark);
    if (to < 0) {
      this.fail('character', this.at + 1);
      // `#` starts a comment in other languages, so the rest of the line is skipped to avoid further errors.
      this.at = code === HASH ? this.lineEnd() : this.at + 1;
      return;
    }
    const written = this.text.slice(this.at, to);
    const kind = punctuation.get(written);
    if (kind === undefined) this.fail('operator', to);
    this.push(kind ?? kindOf(foreignOperators.get(written) as string), to);
  }

  /** The end offset of a match, or -1 if the pattern doesn't match. */
  private endOf(pattern: RegExp, from = this.at): number {
    pattern.lastIndex = from;
    return pattern.test(this.text) ? pattern.lastIndex : -1;
  }

  private lineEnd(): number {
    const end = this.text.indexOf('\n', this.at);
    return end < 0 ? this.text.length : end;
  }

  private push(kind: number, to: number): void {
    const token = this.count++;
    if (token >= this.kind.length) this.makeRoom();
    this.kind[token] = kind;
    this.start[token] = this.at;
    this.end[token] = to;
    this.firstOfLine[token] = this.newline ? 1 : 0;
    if (this.comment) this.documentation.set(this.at, this.comment);
    this.comment = undefined;
    this.newline = false;
    this.at = to;
  }

  private makeRoom(): void {
    if (this.count <= this.kind.length) return;
    const size = this.count * 2;
    const widen = <T extends Uint8Array | Int32Array>(wide: T, narrow: T): T => {
      wide.set(narrow);
      return wide;
    };
    this.kind = widen(new Uint8Array(size), this.kind);
    this.start = widen(new Int32Array(size), this.start);
    this.end = widen(new Int32Array(size), this.end);
    this.firstOfLine = widen(new Uint8Array(size), this.firstOfLine);
  }

  private fail(kind: LexicalError['kind'], to: number): void {
    const { errors, at } = this;
    const last = errors[errors.length - 1];
    if (kind === 'character' && last?.kind === 'character' && last.end === at) errors[errors.length - 1] = { ...last, end: to };
    else errors.push({ kind, start: at, end: to });
  }
}

function shift(offsets: Int32Array, by: number): void {
  for (let at = 0; at < offsets.length; at++) offsets[at] = (offsets[at] as number) + by;
}
