import schema from '../../../library/dsys.schema.json' with { type: 'json' };
import { duplicateKey, jsonMistake } from '../../base/json-mistake.ts';
import type { Severities } from '../../findings/finding.ts';
import { maxFileLength } from '../../readers/limits.ts';
import { firstViolation, type Schema, type SchemaViolation } from './validate.ts';

export const configName = 'dsys.json';

/** The contents of a `dsys.json`, as described by `library/dsys.schema.json`. */
export interface Config {
  /** The folder that contains the file. */
  readonly folder: string;
  readonly paths?: readonly string[];
  readonly environments?: Readonly<Record<string, readonly string[]>>;
  readonly severity?: Severities;
  readonly format?: string;
  readonly strict?: boolean;
  readonly acceptInListings?: Readonly<Record<string, string>>;
  readonly acceptUnread?: Readonly<Record<string, string>>;
  readonly limits?: Readonly<Record<string, number>>;
}

/** An error in a `dsys.json`, with its position in the text. */
export class ConfigError extends Error {
  constructor(
    readonly path: string,
    readonly text: string,
    message: string,
    readonly start: number,
    readonly end: number,
  ) {
    super(message);
  }
}

/** Access to folders, which the command line identifies by path and the language server by URI. */
export interface ConfigFolders {
  /** The parent of a folder, or undefined for the root. */
  parent(folder: string): string | undefined;
  /** The `dsys.json` in a folder. */
  file(folder: string): string;
  /** Returns undefined if the file doesn't exist, and throws if it can't be read. */
  read(file: string): string | undefined;
}

/** Finds the nearest `dsys.json` above files, and reads each once. */
export class Configs {
  private readonly known = new Map<string, Config | null>();

  /** @param codes returns all finding codes. It is only called if there is a `dsys.json`. */
  constructor(
    private readonly codes: () => readonly string[],
    private readonly folders: ConfigFolders,
  ) {}

  /** The configuration that applies in a folder, or null if there is none. Throws a ConfigError. */
  of(folder: string): Config | null {
    let config = this.known.get(folder);
    if (config === undefined) {
      const parent = this.folders.parent(folder);
      config = this.read(folder) ?? (parent === undefined ? null : this.of(parent));
      this.known.set(folder, config);
    }
    return config;
  }

  /** Clears the cache after files have changed. */
  forget(): void {
    this.known.clear();
  }

  private read(folder: string): Config | null {
    const path = this.folders.file(folder);
    let text: string | undefined;
    try {
      text = this.folders.read(path);
    } catch (error) {
      throw new ConfigError(path, '', `can't be read: ${(error as Error).message}`, 0, 0);
    }
    return text === undefined ? null : { ...parseConfig(path, text, this.codes()), folder };
  }
}

/** Reads a text as `dsys.json`. Throws a ConfigError at the first mistake. */
export function parseConfig(path: string, text: string, codes: readonly string[]): Omit<Config, 'folder'> {
  if (text.length > maxFileLength) throw new ConfigError(path, '', `is larger than the limit of ${maxFileLength / 1024} KiB`, 0, 0);
  let value: unknown;
  try {
    value = JSON.parse(text.replace(/^\ufeff/, ''));
  } catch {
    const { reason, at } = jsonMistake(text.replace(/^\ufeff/, ' '));
    throw new ConfigError(path, text, `isn't valid JSON: ${reason}`, at, at + 1);
  }
  const mistake = fixedCode(value, codes) ?? firstViolation(value, withCodes(codes));
  if (mistake === null) {
    const twice = duplicateKey(text.replace(/^\ufeff/, ' '));
    if (twice) throw new ConfigError(path, text, `has the key "${twice.key}" twice; keep only one`, twice.at, twice.at + twice.key.length);
    return value as Omit<Config, 'folder'>;
  }
  // The keys are nested, so search for each one after its parent.
  let start = 0;
  for (const key of mistake.keys) start = Math.max(start, text.indexOf(JSON.stringify(key), start));
  throw new ConfigError(path, text, mistake.message, start, start + JSON.stringify(mistake.keys.at(-1) ?? '').length);
}

const { severity } = schema.properties;
const [[pattern, level] = ['', {}]] = Object.entries<Schema>(severity.patternProperties);
const isFree = (code: string): boolean => new RegExp(pattern).test(code);

/** Reports an attempt to change the severity of a finding whose severity is fixed. */
function fixedCode(value: unknown, codes: readonly string[]): SchemaViolation | null {
  const code = Object.keys((value as Config | null)?.severity ?? {}).find((each) => codes.includes(each) && !isFree(each));
  if (code === undefined) return null;
  const why = code.startsWith('DS5') ? 'it is the result of a run' : "dsys can't check the file until the line is fixed";
  return { keys: ['severity', code], message: `the severity of ${code} can't be changed: ${why}` };
}

/** The schema with the actual finding codes in place of the pattern that matches them. */
function withCodes(codes: readonly string[]): Schema {
  const whole: Schema = schema;
  const properties = Object.fromEntries(codes.filter(isFree).map((code) => [code, level]));
  return { ...whole, properties: { ...whole.properties, severity: { type: 'object', properties } } };
}
