import { parse as parseToml, TomlError } from 'smol-toml';
import { parse as parseYaml, YAMLParseError } from 'yaml';
import { jsonMistake, unquotedJsonMistake } from '../../base/json-mistake.ts';
import { ImportError } from './network.ts';

/** A value in a JSON, TOML or YAML document, with its path for error messages, such as `nodes[3].quorumSet.threshold`. */
export class Json {
  private constructor(
    readonly value: unknown,
    private readonly path: string,
    /** Whether errors must not quote the document. */
    private readonly isDiscreet: boolean,
  ) {}

  /** Parses a text, or throws ImportError with the position of the error. `path` locates a text that is embedded in another document. */
  static parse(text: string, path = '', { isDiscreet = false } = {}): Json {
    const json = text.replace(/^\uFEFF/, '');
    try {
      return new Json(JSON.parse(json), path, isDiscreet);
    } catch {
      const { reason, at } = isDiscreet ? unquotedJsonMistake(json) : jsonMistake(json);
      const before = json.slice(0, at).split('\n');
      const place = `line ${before.length}, column ${(before.at(-1) as string).length + 1}`;
      throw new ImportError(`${path === '' ? '' : `\`${path}\`, `}${place}: invalid JSON (${reason})`);
    }
  }

  /** Like `parse` with `isDiscreet`, since the messages of these parsers quote the text. */
  static parseToml(text: string): Json {
    try {
      return new Json(parseToml(text), '', true);
    } catch (error) {
      throw error instanceof TomlError ? new ImportError(`line ${error.line}, column ${error.column}: invalid TOML`) : error;
    }
  }

  static parseYaml(text: string): Json {
    try {
      return new Json(parseYaml(text, { merge: true, logLevel: 'error' }), '', true);
    } catch (error) {
      const [place] = (error instanceof YAMLParseError && error.linePos) || [];
      throw new ImportError(`${place ? `line ${place.line}, column ${place.col}: ` : ''}invalid YAML`);
    }
  }

  /** Throws an ImportError that names this value's path. */
  fail(problem: string): never {
    throw new ImportError(`${this.path === '' ? 'the document' : `\`${this.path}\``} ${problem}`);
  }

  get isMissing(): boolean {
    return this.value === undefined || this.value === null;
  }

  get isList(): boolean {
    return Array.isArray(this.value);
  }

  get isObject(): boolean {
    return typeof this.value === 'object' && this.value !== null && !this.isList;
  }

  list(): Json[] {
    if (!Array.isArray(this.value)) this.mustBe('a list');
    return (this.value as unknown[]).map((item, i) => new Json(item, `${this.path}[${i}]`, this.isDiscreet));
  }

  entries(): [name: string, value: Json][] {
    if (!this.isObject) this.mustBe('an object');
    const at = (name: string): string =>
      /^\w+$/.test(name) ? (this.path === '' ? name : `${this.path}.${name}`) : `${this.path}[${JSON.stringify(name.slice(0, 40))}]`;
    return Object.entries(this.value as object).map(([name, value]) => [name, new Json(value, at(name), this.isDiscreet)]);
  }

  /** The first of these fields that is present, or a missing value if none is. */
  field(...names: readonly string[]): Json {
    const entries = new Map(this.entries());
    for (const name of names) {
      const found = entries.get(name);
      if (found !== undefined && !found.isMissing) return found;
    }
    return new Json(undefined, this.path === '' ? (names[0] as string) : `${this.path}.${names[0]}`, this.isDiscreet);
  }

  /** A nested field, which is missing if any on the way to it is. */
  at(...names: readonly string[]): Json {
    return names.reduce<Json>((json, name) => (json.isMissing ? json : json.field(name)), this);
  }

  /** A number that may be written as a text, as large ones usually are. */
  wholeNumber(): number {
    if (typeof this.value !== 'object' && /^\d{1,40}$/.test(String(this.value))) return Number(this.value);
    return this.fail(this.isMissing ? 'is missing' : 'must be a whole number');
  }

  string(): string {
    if (typeof this.value !== 'string') this.mustBe('a text');
    return this.value as string;
  }

  number(): number {
    if (typeof this.value !== 'number') this.mustBe('a number');
    return this.value as number;
  }

  private mustBe(kind: string): never {
    if (this.isMissing) return this.fail('is missing');
    return this.fail(this.isDiscreet ? `must be ${kind}` : `must be ${kind}, not ${said(this.value)}`);
  }
}

function said(value: unknown): string {
  if (Array.isArray(value)) return 'a list';
  if (typeof value === 'object') return 'an object';
  return typeof value === 'string' ? `the text ${JSON.stringify(value.slice(0, 40))}` : String(value);
}
