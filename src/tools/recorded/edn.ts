import { RecordingError } from './calls.ts';
import { type Datum, Entries, NumberText, Word } from './datum.ts';

/** The maximum nesting depth, which guards against stack overflow. */
const maxDepth = 200;

const names: ReadonlyMap<string, string> = new Map(
  Object.entries({ newline: '\n', space: ' ', tab: '\t', return: '\r', formfeed: '\f', backspace: '\b' }),
);
const escapes: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', b: '\b', f: '\f', '"': '"', '\\': '\\' };

const blank = /[\s,]/;
const delimiter = /[\s,()[\]{}";]/;
/** For each ASCII character, whether it ends a token. A table is several times faster than the pattern. */
const asciiDelimiters: readonly boolean[] = Array.from({ length: 128 }, (_, code) => delimiter.test(String.fromCharCode(code)));

/** The number of distinct atoms that a reader shares between their occurrences, to save time and memory. */
const maxSharedAtoms = 10_000;

/** Reads EDN, one form after the other (https://github.com/edn-format/edn). A form that isn't closed is an error. */
export class EdnReader {
  private at = 0;
  private line = 1;
  private readonly atoms = new Map<string, Datum>();

  constructor(
    private readonly text: string,
    private readonly firstLine = 1,
  ) {}

  /** The next form and its line; null at the end. */
  next(): { readonly datum: Datum; readonly line: number } | null {
    this.skipDiscarded(0);
    if (this.isAtEnd()) return null;
    const line = this.here();
    return { datum: this.form(0), line };
  }

  /** Whether nothing follows but blanks and comments. */
  isAtEnd(): boolean {
    this.skip();
    return this.at >= this.text.length;
  }

  /** For a file that is one vector or list of forms: enters it. */
  enter(): boolean {
    this.skipDiscarded(0);
    if (!'[('.includes(this.text[this.at] ?? ' ')) return false;
    this.at += 1;
    return true;
  }

  /** Leaves a vector that was entered, if it ends here. */
  leave(): boolean {
    this.skipDiscarded(0);
    if (this.at >= this.text.length) throw this.error('the file ends before its list is closed; is it cut off?');
    if (!'])'.includes(this.text[this.at] as string)) return false;
    this.at += 1;
    return true;
  }

  private here(): number {
    return this.line + this.firstLine - 1;
  }

  private error(message: string, line = this.here()): RecordingError {
    return new RecordingError(message, line);
  }

  /** Blanks, commas and comments. */
  private skip(): void {
    for (; this.at < this.text.length; this.at += 1) {
      const char = this.text[this.at] as string;
      if (char === '\n') this.line += 1;
      else if (char === ';') {
        while (this.at + 1 < this.text.length && this.text[this.at + 1] !== '\n') this.at += 1;
      } else if (char !== ' ' && ((char > ',' && char <= '~') || !blank.test(char))) return;
    }
  }

  private form(depth: number): Datum {
    if (depth > maxDepth) throw this.error(`forms are nested deeper than ${maxDepth} levels`);
    this.skipDiscarded(depth);
    const char = this.text[this.at];
    if (char === undefined) throw this.error('the file ends in the middle of a value; is it cut off?');
    if (char === '{') return this.map(depth);
    if (char === '[') return this.items(']', depth);
    if (char === '(') return this.items(')', depth);
    if (char === '"') return this.string();
    if (char === '\\') return this.character();
    if (char === '#') return this.tagged(depth);
    if (')]}'.includes(char)) throw this.error(`a \`${char}\` closes nothing`);
    return this.atom();
  }

  private items(close: string, depth: number): readonly Datum[] {
    const opened = this.here();
    const items: Datum[] = [];
    this.at += 1;
    for (this.skipDiscarded(depth); this.text[this.at] !== close; this.skipDiscarded(depth)) {
      if (this.at >= this.text.length)
        throw this.error(`the file ends before this value is closed with \`${close}\`; is it cut off?`, opened);
      items.push(this.form(depth + 1));
    }
    this.at += 1;
    return items;
  }

  private map(depth: number): Entries {
    const opened = this.here();
    const items = this.items('}', depth);
    if (items.length % 2 === 1) throw this.error('a map has a key without a value', opened);
    const pairs: (readonly [Datum, Datum])[] = [];
    for (let i = 0; i < items.length; i += 2) pairs.push([items[i] as Datum, items[i + 1] as Datum]);
    return new Entries(pairs);
  }

  /** Blanks and comments, and the forms that `#_` comments out. */
  private skipDiscarded(depth: number): void {
    for (this.skip(); this.text.startsWith('#_', this.at); this.skip()) {
      this.at += 2;
      this.form(depth + 1);
    }
  }

  /** `#{…}` is a set, `#tag …` the value behind its tag. Clojure also writes `##NaN`, `#'a/var` and `#"a \d"`. */
  private tagged(depth: number): Datum {
    if (this.text.startsWith('##', this.at) || this.text.startsWith("#'", this.at)) {
      this.at += 2;
      return new Word(this.token());
    }
    if (this.text[this.at + 1] === '"') {
      this.at += 1;
      return this.string(true);
    }
    if (this.text[this.at + 1] === '{') {
      this.at += 1;
      return this.items('}', depth);
    }
    this.at += 1;
    this.token();
    return this.form(depth + 1);
  }

  /** @param isPattern whether this is a regular expression, in which backslashes are kept. */
  private string(isPattern = false): string {
    const opened = this.here();
    let value = '';
    for (this.at += 1; this.text[this.at] !== '"'; this.at += 1) {
      const char = this.text[this.at];
      if (char === undefined) throw this.error('the file ends inside this string; is it cut off?', opened);
      if (char === '\n') this.line += 1;
      if (char !== '\\') {
        value += char;
        continue;
      }
      this.at += 1;
      const escaped = this.text[this.at] ?? '';
      if (isPattern) {
        value += char + escaped;
        continue;
      }
      const code = escaped === 'u' ? /^[0-9a-fA-F]{4}/.exec(this.text.slice(this.at + 1, this.at + 5))?.[0] : undefined;
      if (code) this.at += 4;
      else if (escapes[escaped] === undefined) throw this.error(`\`\\${escaped}\` isn't a valid escape sequence`);
      value += code ? String.fromCharCode(Number.parseInt(code, 16)) : escapes[escaped];
    }
    this.at += 1;
    return value;
  }

  private character(): string {
    this.at += 1;
    const first = this.text[this.at] ?? '';
    this.at += 1;
    const name = first + this.token();
    if (name.length === 1) return name;
    const code = /^u([0-9a-fA-F]{4})$/.exec(name)?.[1];
    const value = code ? String.fromCharCode(Number.parseInt(code, 16)) : names.get(name);
    if (value === undefined) throw this.error(`\`\\${name}\` isn't a character`);
    return value;
  }

  /** Up to the next blank, bracket or quote. */
  private token(): string {
    const start = this.at;
    for (; this.at < this.text.length; this.at += 1) {
      if (asciiDelimiters[this.text.charCodeAt(this.at)] ?? delimiter.test(this.text[this.at] as string)) break;
    }
    return this.text.slice(start, this.at);
  }

  private atom(): Datum {
    const text = this.token();
    if (text === 'nil') return null;
    const known = this.atoms.get(text);
    if (known !== undefined) return known;
    const atom = atomOf(text);
    if (this.atoms.size < maxSharedAtoms) this.atoms.set(text, atom);
    return atom;
  }
}

function atomOf(text: string): Datum {
  if (text === 'true' || text === 'false') return text === 'true';
  if (/^[+-]?\d+(\.\d*)?([eE][+-]?\d+)?[NM]?$/.test(text)) return new NumberText(text.replace(/^\+|[NM]$/g, ''));
  return new Word(text.replace(/^:/, ''));
}
