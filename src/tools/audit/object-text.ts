import { LineIndex, type Span } from '../../base/source.ts';
import { InputError, type InputFile } from './input.ts';

/*
 * Parses JSON, and objects as MongoDB's shells print them: with bare keys, single quotes and calls such as `Long('1')`. It stops at the
 * end of the object, so that other output may follow, and it can locate each key.
 */

export type Fields = Readonly<Record<string, unknown>>;

/** Deeper values would overflow the stack. */
const maxDepth = 500;
const space = /\s*/y;
const word = /[\w$.+-]+/y;
const constants: ReadonlyMap<string, unknown> = new Map([
  ['true', true],
  ['false', false],
  ['null', null],
]);

/** The prototype of parsed objects. It has no key that input could name, but `String(…)` of a misplaced object doesn't throw. */
const printable: object = Object.create(null, { [Symbol.toPrimitive]: { value: (): string => '{…}' } });

export function isFields(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** The objects in a list. Anything but a list has none. */
export function objectsIn(value: unknown): readonly Fields[] {
  return Array.isArray(value) ? value.filter(isFields) : [];
}

export class ObjectText {
  private readonly starts = new WeakMap<Fields, number>();
  private readonly text: string;
  /** The offset after the text that was parsed last. */
  offset = 0;

  constructor(private readonly file: InputFile) {
    this.text = file.text;
  }

  /** Parses the object whose opening brace is at an offset. */
  objectAt(start: number): Fields {
    this.offset = start;
    return this.object(0);
  }

  /** The location of a key with its value if that is short, or of the object's opening brace if it lacks the key. */
  at(object: Fields, key?: string): Span {
    const { uri } = this.file;
    const start = this.starts.get(object) ?? 0;
    let span: Span = { uri, start, end: start + 1 };
    this.offset = start;
    if (key === undefined || !Object.hasOwn(object, key)) return span;
    this.object(0, (name, from, keyEnd) => {
      if (name === key) span = { uri, start: from, end: typeof object[key] === 'object' && object[key] !== null ? keyEnd : this.offset };
    });
    return span;
  }

  errorAt(offset: number, message: string): InputError {
    return new InputError(message, this.file.uri, new LineIndex(this.text).position(offset).line + 1);
  }

  private object(depth: number, onEntry?: (key: string, start: number, keyEnd: number) => void): Fields {
    const fields: Record<string, unknown> = Object.create(printable);
    this.starts.set(fields, this.offset);
    this.items('}', () => {
      const start = this.offset;
      const key = /["']/.test(this.next()) ? this.string() : this.word();
      const keyEnd = this.offset;
      if (this.next() !== ':') throw this.unexpected('`:`');
      this.offset += 1;
      fields[key] = this.value(depth + 1);
      onEntry?.(key, start, keyEnd);
    });
    return fields;
  }

  private value(depth: number): unknown {
    if (depth > maxDepth) throw this.errorAt(this.offset, `this value is nested too deeply: the limit is ${maxDepth} levels`);
    const first = this.next();
    if (first === '{') return this.object(depth);
    if (first === '[') return this.list(']', depth);
    if (first === '"' || first === "'") return this.string();
    const name = this.word();
    if (name === 'new') return this.value(depth + 1);
    if (this.text[this.offset] === '(') return this.list(')', depth)[0];
    if (constants.has(name)) return constants.get(name);
    return Number.isNaN(Number(name)) ? name : Number(name);
  }

  private list(closing: string, depth: number): readonly unknown[] {
    const values: unknown[] = [];
    this.items(closing, () => values.push(this.value(depth + 1)));
    return values;
  }

  private items(closing: string, read: () => void): void {
    this.offset += 1;
    while (this.next() !== closing) {
      read();
      const end = this.offset;
      if (this.next() === ',') this.offset += 1;
      else if (this.next() !== closing) throw this.unexpected(`\`,\` or \`${closing}\``, end);
    }
    this.offset += 1;
  }

  private string(): string {
    const { text, offset: start } = this;
    let end = start + 1;
    while (text[end] !== text[start]) {
      if (end >= text.length || text[end] === '\n') throw this.errorAt(start, 'a string is not closed; is the output cut off?');
      end += text[end] === '\\' ? 2 : 1;
    }
    this.offset = end + 1;
    const content = text.slice(start + 1, end);
    if (!content.includes('\\')) return content;
    try {
      return JSON.parse(`"${content}"`) as string;
    } catch {
      return content.replace(/\\(.)/g, '$1');
    }
  }

  private word(): string {
    word.lastIndex = this.offset;
    const [found] = word.exec(this.text) ?? [];
    if (found === undefined) throw this.unexpected('a value');
    this.offset += found.length;
    return found;
  }

  /** Skips white space, and returns the character after it. */
  private next(): string {
    space.lastIndex = this.offset;
    space.test(this.text);
    this.offset = space.lastIndex;
    return this.text[this.offset] ?? '';
  }

  private unexpected(wanted: string, offset = this.offset): InputError {
    return this.next() === ''
      ? this.errorAt(this.text.trimEnd().length, 'the file ends inside an object; is the output cut off?')
      : this.errorAt(offset, `expected ${wanted}; is the output cut off?`);
  }
}
