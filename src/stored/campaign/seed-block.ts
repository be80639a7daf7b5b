import { NumberList } from '../../base/number-list.ts';
import { type SeedKind, seedKind } from '../../execution/simulator/verdicts/judged-seed.ts';
import type { EncodedOutcome } from './outcome-text.ts';
import { filledForm, formOf } from './text-templates.ts';

/**
 * The outcomes of up to a few thousand seeds in a columnar format, which is used both between workers and in campaign
 * files. Texts are dictionary-encoded, so each additional seed takes about fifty bytes.
 *
 * A block begins with a 4-byte length and a JSON header: the number of `seeds`, `width`, the distinct `kinds` of outcome, and the `forms`
 * of their texts without digits. These columns follow from the next multiple of 8 bytes on, 1 and 2 as doubles, and 3 to 6 in words:
 * 1. each seed, as the difference from the previous one
 * 2. `width` numeric columns: end, events, deliveries, and then the measurements
 * 3. digests, two words each
 * 4. each seed's kind
 * 5. each seed's form
 * 6. the number of bytes that the digits of each seed's text take
 * 7. those digits, with each group as a number in base 128, least significant part first
 */
export class SeedBlock {
  /** The seeds in ascending order. */
  readonly seeds: Float64Array;
  readonly kinds: readonly SeedKind[];
  private readonly forms: readonly string[];
  /** The number of numeric columns. */
  readonly width: number;
  private readonly numbers: Float64Array;
  private readonly digests: Uint32Array;
  private readonly kindOf: Uint32Array;
  private readonly formOf: Uint32Array;
  /** For each seed, the offset in `digits` at which its data ends. */
  private readonly digitsTo: Uint32Array;
  private readonly digits: Uint8Array;

  /** Throws BlockError. */
  constructor(given: Uint8Array) {
    const bytes = given.byteOffset % 8 === 0 ? given : given.slice();
    const head = headOf(bytes);
    const { seeds: count, width, kinds, forms } = head;
    const columns = new Columns(bytes, head.end);
    this.seeds = columns.doubles(count).slice();
    for (let at = 1; at < count; at += 1) (this.seeds[at] as number) += this.seeds[at - 1] as number;
    this.width = width;
    this.numbers = columns.doubles(count * width);
    this.digests = columns.words(2 * count);
    this.kindOf = columns.words(count);
    this.formOf = columns.words(count);
    this.digitsTo = columns.words(count).slice();
    for (let at = 1; at < count; at += 1) (this.digitsTo[at] as number) += this.digitsTo[at - 1] as number;
    this.digits = bytes.subarray(columns.at);
    const isWhole =
      this.kindOf.every((kind) => kind < kinds.length) &&
      this.formOf.every((form) => form < forms.length) &&
      (this.digitsTo.at(-1) ?? 0) === this.digits.length;
    if (!isWhole) throw new BlockError();
    this.kinds = kinds.map(seedKind);
    this.forms = forms;
  }

  get length(): number {
    return this.seeds.length;
  }

  kindAt(at: number): SeedKind {
    return this.kinds[this.kindOf[at] as number] as SeedKind;
  }

  digestAt(at: number): string {
    return [2 * at, 2 * at + 1].map((word) => (this.digests[word] as number).toString(16).padStart(8, '0')).join('');
  }

  numbersAt(at: number): number[] {
    const numbers = new Array<number>(this.width);
    for (let column = 0; column < this.width; column += 1) numbers[column] = this.numbers[column * this.length + at] as number;
    return numbers;
  }

  outcomeAt(at: number): EncodedOutcome {
    let from = this.digitsFrom(at);
    const next = (): number => {
      let value = 0;
      for (let scale = 1; ; scale *= 128) {
        const byte = this.digits[from] ?? 0;
        from += 1;
        value += (byte & 127) * scale;
        if (byte < 128) return value;
      }
    };
    const rest = filledForm(this.forms[this.formOf[at] as number] as string, next);
    const seed = this.seeds[at] as number;
    return { seed, digest: this.digestAt(at), kind: this.kindAt(at).text, numbers: this.numbersAt(at), rest };
  }

  /** Copies one seed's outcome to a builder without decoding it. */
  copyTo(into: SeedBlockBuilder, at: number): void {
    const digits = this.digits.subarray(this.digitsFrom(at), this.digitsTo[at]);
    const digest: [number, number] = [this.digests[2 * at] as number, this.digests[2 * at + 1] as number];
    const form = this.forms[this.formOf[at] as number] as string;
    into.put(this.seeds[at] as number, digest, this.kindAt(at).text, this.numbersAt(at), form, digits);
  }

  private digitsFrom(at: number): number {
    return at === 0 ? 0 : (this.digitsTo[at - 1] as number);
  }
}

/** Thrown if the bytes are not a valid block. */
export class BlockError extends Error {}

interface Head {
  readonly seeds: number;
  readonly width: number;
  readonly kinds: readonly string[];
  readonly forms: readonly string[];
}

/** Builds a `SeedBlock` from outcomes that may arrive in any order. */
export class SeedBlockBuilder {
  private readonly kinds = new Map<string, number>();
  private readonly forms = new Map<string, number>();
  private readonly seeds = new NumberList();
  private readonly numbers = new NumberList();
  /** Six words per seed: two for the digest, the kind, the form, and the start and end of its digits. */
  private readonly words = new NumberList();
  private digits = new Uint8Array(1024);
  private digitsCount = 0;
  private isAscending = true;
  /** The lowest and the highest seed. */
  first = Number.POSITIVE_INFINITY;
  last = Number.NEGATIVE_INFINITY;

  /** `width` is the number of numeric columns. */
  constructor(readonly width: number) {}

  get length(): number {
    return this.seeds.values.length;
  }

  add({ seed, digest, kind, numbers, rest }: EncodedOutcome): void {
    const from = this.digitsCount;
    const form = formOf(rest, (value) => this.write(value));
    this.end(seed, [Number.parseInt(digest.slice(0, 8), 16), Number.parseInt(digest.slice(8), 16)], kind, numbers, form, from);
  }

  put(seed: number, digest: readonly [number, number], kind: string, numbers: ArrayLike<number>, form: string, digits: Uint8Array): void {
    const from = this.digitsCount;
    this.reserve(digits.length);
    this.digits.set(digits, from);
    this.digitsCount += digits.length;
    this.end(seed, digest, kind, numbers, form, from);
  }

  build(): Uint8Array {
    const count = this.length;
    const seeds = this.seeds.values;
    const order = Array.from(seeds.keys());
    if (!this.isAscending) order.sort((a, b) => (seeds[a] as number) - (seeds[b] as number));
    const head: Head = { seeds: count, width: this.width, kinds: [...this.kinds.keys()], forms: [...this.forms.keys()] };
    const headBytes = new TextEncoder().encode(JSON.stringify(head));
    const start = 8 * Math.ceil((4 + headBytes.length) / 8);
    const bytes = new Uint8Array(start + 8 * count * (1 + this.width) + 4 * 5 * count + this.digitsCount);
    new DataView(bytes.buffer).setUint32(0, headBytes.length, true);
    bytes.set(headBytes, 4);
    const columns = new Columns(bytes, start);
    const deltas = columns.doubles(count);
    const numbers = columns.doubles(count * this.width);
    const digests = columns.words(2 * count);
    const [kindOf, formOf, lengths] = [columns.words(count), columns.words(count), columns.words(count)];
    const words = this.words.values;
    const rows = this.numbers.values;
    let digitsAt = columns.at;
    let before = 0;
    for (let to = 0; to < count; to += 1) {
      const at = order[to] as number;
      deltas[to] = (seeds[at] as number) - before;
      before = seeds[at] as number;
      for (let column = 0; column < this.width; column += 1) {
        numbers[column * count + to] = rows[at * this.width + column] as number;
      }
      digests[2 * to] = words[wordsEach * at] as number;
      digests[2 * to + 1] = words[wordsEach * at + 1] as number;
      kindOf[to] = words[wordsEach * at + 2] as number;
      formOf[to] = words[wordsEach * at + 3] as number;
      const digits = this.digits.subarray(words[wordsEach * at + 4], words[wordsEach * at + 5]);
      lengths[to] = digits.length;
      bytes.set(digits, digitsAt);
      digitsAt += digits.length;
    }
    return bytes;
  }

  private end(
    seed: number,
    [high, low]: readonly [number, number],
    kind: string,
    numbers: ArrayLike<number>,
    form: string,
    digitsFrom: number,
  ): void {
    if (seed < this.last) this.isAscending = false;
    this.first = Math.min(this.first, seed);
    this.last = Math.max(this.last, seed);
    this.seeds.add(seed);
    for (let at = 0; at < this.width; at += 1) this.numbers.add(numbers[at] as number);
    for (const word of [high, low, numberOf(this.kinds, kind), numberOf(this.forms, form), digitsFrom, this.digitsCount])
      this.words.add(word);
  }

  private write(value: number): void {
    this.reserve(8);
    let left = value;
    while (left >= 128) {
      this.digits[this.digitsCount++] = (left % 128) + 128;
      left = Math.floor(left / 128);
    }
    this.digits[this.digitsCount++] = left;
  }

  private reserve(more: number): void {
    if (this.digitsCount + more <= this.digits.length) return;
    const larger = new Uint8Array(2 * this.digits.length + more);
    larger.set(this.digits);
    this.digits = larger;
  }
}

const wordsEach = 6;

function numberOf(known: Map<string, number>, text: string): number {
  let number = known.get(text);
  if (number === undefined) {
    number = known.size;
    known.set(text, number);
  }
  return number;
}

function headOf(bytes: Uint8Array): Head & { readonly end: number } {
  const length = bytes.length < 4 ? Number.POSITIVE_INFINITY : new DataView(bytes.buffer, bytes.byteOffset).getUint32(0, true);
  if (4 + length > bytes.length) throw new BlockError();
  const head = JSON.parse(new TextDecoder().decode(bytes.subarray(4, 4 + length))) as Head;
  return { ...head, end: 8 * Math.ceil((4 + length) / 8) };
}

/** A cursor over consecutive columns of numbers. It uses the platform's byte order, which is assumed to be little-endian. */
class Columns {
  constructor(
    private readonly bytes: Uint8Array,
    public at: number,
  ) {}

  doubles(count: number): Float64Array {
    return new Float64Array(this.bytes.buffer, this.next(8 * count), count);
  }

  words(count: number): Uint32Array {
    return new Uint32Array(this.bytes.buffer, this.next(4 * count), count);
  }

  private next(length: number): number {
    const from = this.at;
    this.at += length;
    if (!(this.at <= this.bytes.length)) throw new BlockError();
    return this.bytes.byteOffset + from;
  }
}
