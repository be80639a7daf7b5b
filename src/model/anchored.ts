import { isSpan, type Span } from '../base/source.ts';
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
  const walk = new Walk(new Set(parts));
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
  word,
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
let lastNumber = 0;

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

  constructor(private readonly parts: ReadonlySet<object>) {}

  fields(object: object): void {
    this.mix(Mark.open);
    for (const key in object) {
      this.text(key);
      this.value((object as Record<string, unknown>)[key]);
    }
    this.mix(Mark.close);
  }

  private value(value: unknown): void {
    if (typeof value === 'string') this.text(value);
    else if (typeof value === 'number') this.number(value);
    else if (typeof value === 'boolean') this.mix(value ? Mark.yes : Mark.no);
    else if (typeof value !== 'object') this.mix(Mark.absent);
    else if (value === null) this.mix(Mark.none);
    else if (isSpan(value)) {
      this.mix(Mark.span);
      this.spans.push(value);
    } else if (this.parts.has(value)) {
      const { content, spans } = anchored(value);
      this.mix(Mark.part);
      this.text(content);
      for (const span of spans) this.spans.push(span);
    } else if (Array.isArray(value)) {
      this.mix(Mark.list);
      for (const item of value) this.value(item);
      this.mix(Mark.end);
    } else this.fields(value);
  }

  private text(text: string): void {
    if (text.length <= longestWord) {
      this.mix(Mark.word);
      this.mix(numberOf(text));
      return;
    }
    this.mix(Mark.text);
    this.mix(text.length);
    for (let i = 0; i < text.length; i++) this.mix(text.charCodeAt(i));
  }

  private number(value: number): void {
    this.mix(Mark.number);
    this.fingerprint.number(value);
  }

  private mix(word: number): void {
    this.fingerprint.word(word);
  }
}
