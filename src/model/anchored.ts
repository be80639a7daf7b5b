import { isSpan, type Span } from '../base/source.ts';
import { Fingerprint } from './fingerprint.ts';
import { movedSpan, originOf } from './moved.ts';

/** Checked code as what it says and where it says it: an edit elsewhere in the file moves the places and leaves the rest. */
export interface Anchored {
  /** A fingerprint of everything but the places: 64 bits, and how much there is. */
  readonly content: string;
  /** How many places it has. */
  readonly count: number;
  /** The same content has its places in the same order. */
  spanAt(index: number): Span;
}

const known = new WeakMap<object, Anchored>();

/** Takes plain data apart. Remembered by object: code that was not edited is the same object again. */
export function anchored(code: object): Anchored {
  const before = known.get(code);
  if (before !== undefined) return before;
  const result = takenApart(code);
  known.set(code, result);
  return result;
}

function takenApart(code: object): Anchored {
  const origin = originOf(code);
  if (origin !== undefined) {
    const original = anchored(origin.original);
    return { content: original.content, count: original.count, spanAt: (index) => movedSpan(original.spanAt(index), origin.by) };
  }
  const walk = new Walk();
  if ('handlers' in code || 'protocols' in code) walk.declaration(code);
  else walk.value(code);
  const { fingerprint, spans, parts } = walk;
  const spanAt = (index: number): Span => {
    let rest = index;
    for (const part of parts) {
      if (rest < part.count) return part.spanAt(rest);
      rest -= part.count;
    }
    return spans[rest] as Span;
  };
  return { content: fingerprint.text, count: parts.reduce((sum, { count }) => sum + count, spans.length), spanAt };
}

/** Lists whose items are in other lists too, or are asked for one by one. */
const sharing: ReadonlySet<string> = new Set(['protocols', 'adversaries', 'specifications', 'handlers', 'functions']);

/** What may follow in the code, told apart before its own content is mixed in. */
enum Mark {
  open = 1,
  close,
  list,
  end,
  text,
  number,
  span,
  part,
  type,
  yes,
  no,
  none,
  absent,
}

/** Longer texts hardly ever come again. */
const longestWord = 40;
const mostWords = 20_000;
const numbers = new Map<string, number>();
/** They begin behind the marks. */
let lastNumber: number = Mark.absent;

/** Names and keys come again and again: a number stands for each, and never for another. */
function numberOf(word: string): number {
  const known = numbers.get(word);
  if (known !== undefined) return known;
  if (numbers.size >= mostWords) numbers.clear();
  numbers.set(word, ++lastNumber);
  return lastNumber;
}

/** Most expressions have one of a few types, each of which is one object. */
const typeNumbers = new WeakMap<object, number>();

function numberOfType(type: object): number {
  const number = typeNumbers.get(type) ?? numberOf(JSON.stringify(type));
  typeNumbers.set(type, number);
  return number;
}

/** Goes over code once. */
class Walk {
  readonly spans: Span[] = [];
  readonly parts: Anchored[] = [];
  readonly fingerprint = new Fingerprint();

  /** A system or a protocol. Its lists are taken apart on their own: copies that leave something out have the others. */
  declaration(code: object): void {
    const { fingerprint } = this;
    for (const [key, value] of Object.entries(code)) {
      fingerprint.word(numberOf(key));
      if (!Array.isArray(value) || value.length === 0) this.value(value);
      else for (const part of sharing.has(key) ? value : [value]) this.part(anchored(part));
    }
  }

  value(value: unknown): void {
    const { fingerprint } = this;
    if (typeof value === 'object' && value !== null) this.object(value);
    else if (typeof value === 'string') this.text(value);
    else if (typeof value === 'number') {
      fingerprint.word(Mark.number);
      fingerprint.number(value);
    } else if (typeof value === 'boolean') fingerprint.word(value ? Mark.yes : Mark.no);
    else fingerprint.word(value === null ? Mark.none : Mark.absent);
  }

  private part(part: Anchored): void {
    this.fingerprint.word(Mark.part);
    this.text(part.content);
    this.parts.push(part);
  }

  private object(object: object): void {
    const { fingerprint } = this;
    if (Array.isArray(object)) {
      fingerprint.word(Mark.list);
      for (let at = 0; at < object.length; at++) this.value(object[at]);
      fingerprint.word(Mark.end);
    } else if (isSpan(object)) this.span(object);
    else this.fields(object);
  }

  private span(span: Span): void {
    this.fingerprint.word(Mark.span);
    this.spans.push(span);
  }

  private fields(object: object): void {
    const { fingerprint } = this;
    fingerprint.word(Mark.open);
    for (const key in object) {
      const value = (object as Record<string, unknown>)[key];
      // Nearly every object has these two.
      if (key === 'span' && value) this.span(value as Span);
      else if (key === 'type' && typeof value === 'object' && value !== null) {
        fingerprint.word(Mark.type);
        fingerprint.word(numberOfType(value));
      } else {
        fingerprint.word(numberOf(key));
        if (typeof value === 'string') this.text(value);
        else this.value(value);
      }
    }
    fingerprint.word(Mark.close);
  }

  private text(text: string): void {
    const { fingerprint } = this;
    if (text.length <= longestWord) {
      fingerprint.word(numberOf(text));
      return;
    }
    fingerprint.word(Mark.text);
    fingerprint.word(text.length);
    for (let i = 0; i < text.length; i++) fingerprint.word(text.charCodeAt(i));
  }
}
