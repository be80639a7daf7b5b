import { isSpan, type Span } from '../base/source.ts';
import type { ProtocolCode } from './code.ts';
import { Fingerprint } from './fingerprint.ts';
import { movedSpan, originOf } from './moved.ts';

/** Checked code as what it says and where it says it: an edit elsewhere in the file moves the places and leaves the rest. */
export interface Anchored {
  /** A fingerprint of everything but the places: 64 bits, and how much there is. */
  readonly content: string;
  /** The places, in the order in which they stand in the code. */
  readonly spans: readonly Span[];
}

const known = new WeakMap<object, Anchored>();

/**
 * Takes plain data apart. Remembered by object: code of files that were not edited is the same object again.
 *
 * @param parts objects inside that are taken apart on their own, so that they are remembered too.
 */
export function anchored(code: object, parts: readonly object[] = []): Anchored {
  const before = known.get(code);
  if (before !== undefined) return before;
  const result = takenApart(code, parts);
  known.set(code, result);
  return result;
}

function takenApart(code: object, parts: readonly object[]): Anchored {
  const origin = originOf(code);
  if (origin !== undefined) {
    const { content, spans } = anchored(origin.original);
    return { content, spans: spans.map((span) => movedSpan(span, origin.by)) };
  }
  // Reference runs ask for each handler and function, to find those that an edit has changed.
  const { handlers = [], functions = [] } = code as Partial<ProtocolCode>;
  const all = parts.concat(handlers, functions);
  const walk = new Walk(all.length > 0 ? new Set(all) : null);
  walk.fields(code);
  return { content: walk.fingerprint.text, spans: walk.spans };
}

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

/** Goes over code once. */
class Walk {
  readonly spans: Span[] = [];
  readonly fingerprint = new Fingerprint();

  constructor(private readonly parts: ReadonlySet<object> | null) {}

  fields(object: object): void {
    const { fingerprint } = this;
    fingerprint.word(Mark.open);
    for (const key in object) {
      const value = (object as Record<string, unknown>)[key];
      fingerprint.word(numberOf(key));
      if (typeof value === 'string') this.text(value);
      else this.value(value);
    }
    fingerprint.word(Mark.close);
  }

  private value(value: unknown): void {
    const { fingerprint } = this;
    if (typeof value === 'object' && value !== null) this.object(value);
    else if (typeof value === 'string') this.text(value);
    else if (typeof value === 'number') {
      fingerprint.word(Mark.number);
      fingerprint.number(value);
    } else if (typeof value === 'boolean') fingerprint.word(value ? Mark.yes : Mark.no);
    else fingerprint.word(value === null ? Mark.none : Mark.absent);
  }

  private object(object: object): void {
    const { fingerprint } = this;
    if (Array.isArray(object)) {
      fingerprint.word(Mark.list);
      for (let at = 0; at < object.length; at++) this.value(object[at]);
      fingerprint.word(Mark.end);
    } else if (isSpan(object)) {
      fingerprint.word(Mark.span);
      this.spans.push(object);
    } else if (this.parts?.has(object)) {
      const { content, spans } = anchored(object);
      fingerprint.word(Mark.part);
      this.text(content);
      for (let at = 0; at < spans.length; at++) this.spans.push(spans[at] as Span);
    } else this.fields(object);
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
