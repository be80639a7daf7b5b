import type { ErrorCode } from 'yaml';
import { isAlias, isMap, isNode, isScalar, type Node, parseAllDocuments, type Range, visit, type YAMLMap } from 'yaml';
import { unquotedJsonMistake } from '../../../base/json-mistake.ts';
import { JsonError, jsonObjects, type ObjectLocation } from '../../../base/json-objects.ts';
import { once } from '../../../base/once.ts';
import type { Span } from '../../../base/source.ts';
import { jsonRange } from './json-path.ts';
import { invalidField } from './schema.ts';
import { dig, entriesOf, itemsOf, textOf } from './values.ts';
import { yamlMistake } from './yaml-mistakes.ts';

/** A file that can't be read as manifests. `line` starts at 1. */
export class ManifestError extends Error {
  constructor(
    message: string,
    readonly line: number,
  ) {
    super(message);
  }
}

/** A value of a manifest, with the source locations of its parts. */
export interface Field {
  /** The value at a path, or undefined if there is none. */
  get(...path: Path): unknown;
  /** The location of the value at a path, or of its nearest existing ancestor. */
  at(...path: Path): Span;
  /** The location of `part` at the end of `passage`, within the text at a path. Undefined if escapes hide the passage. */
  find(path: Path, passage: string, part: string): Span | undefined;
  /** The insertion point for new entries of a mapping, or null if the mapping isn't in block style. */
  inside(...path: Path): { readonly span: Span; readonly indent: string } | null;
}

/** A Kubernetes object. */
export interface Resource extends Field {
  readonly uri: string;
  readonly kind: string;
  readonly name: string;
  /** Null if the object can be applied to any namespace. */
  readonly namespace: string | null;
  readonly labels: Labels;
  readonly annotations: Labels;
}

export function below(field: Field, ...prefix: Path): Field {
  const value = field.get(...prefix);
  return {
    get: (...path) => dig(value, ...path),
    at: (...path) => field.at(...prefix, ...path),
    find: (path, passage, part) => field.find([...prefix, ...path], passage, part),
    inside: (...path) => field.inside(...prefix, ...path),
  };
}

export function listAt(field: Field, ...path: Path): readonly Field[] {
  return itemsOf(field.get(...path)).map((_, index) => below(field, ...path, index));
}

export function labelsOf(value: unknown): Labels {
  return Object.fromEntries(entriesOf(value).map(([key, item]) => [key, item === null ? 'null' : textOf(item)]));
}

/** Whether two objects can be in the same namespace. */
export function canMeet(a: string | null, b: string | null): boolean {
  return a === null || b === null || a === b;
}

export type Labels = Readonly<Record<string, string>>;

export type Path = readonly (string | number)[];
type Plain = Readonly<Record<string, unknown>>;

/** The syntax tree that contains an object, the tree's offset in the file, and the object's path in the tree. */
interface SyntaxLocation {
  /** Null in JSON, which is scanned instead. */
  readonly node: YAMLMap | null;
  readonly offset: number;
  readonly path: Path;
}

/** An object before validation. Locating it in JSON takes a second pass, so that is done only on demand. */
interface Located {
  readonly value: Plain;
  readonly isYaml: boolean;
  place(): SyntaxLocation;
  /** A faster way to locate one of the object's `items`. */
  placeOfItem?(index: number): SyntaxLocation | undefined;
}

/** The size limit for YAML in MiB. YAML takes fifty times as long to parse as JSON. */
const maxYamlMiB = 8;

/** Deeper trees would overflow the stack. A mapping counts twice, with its entry. */
const maxYamlDepth = 500;
const tooDeep = 'this value is nested too deeply';

/** Reads the objects of a file: YAML documents, JSON, or lists from `kubectl get`. Throws ManifestError at the first invalid object. */
export function resourcesOf(uri: string, text: string): readonly Resource[] {
  // The YAML parser accepts zeros inside a comment or a value, so the objects that they have replaced would go unnoticed.
  const zero = text.indexOf('\0');
  if (zero >= 0)
    throw new ManifestError('the file contains zero bytes, so it is damaged or is not text', text.slice(0, zero).split('\n').length);
  // JSON objects with `---` or comments between them are YAML.
  const documents = /^\s*\{\s*"/.test(text) && !/\n(---|#)/.test(text) ? jsonDocuments(text) : yamlDocuments(text);
  return documents.flatMap((document) => validated(uri, text, document));
}

/** An object, or the items of a list of objects. Mappings without a `kind`, such as a chart's values, are skipped. */
function validated(uri: string, text: string, located: Located): readonly Resource[] {
  const { value } = located;
  if (typeof value.kind !== 'string' || value.kind === '') return [];
  const object = resource(uri, text, value, once(located.place));
  if (!isList(value)) {
    const invalid = invalidField(object.kind, value);
    if (invalid) throw fieldError(text, object, invalid.path, invalid.expected);
    return [object];
  }
  if (!Array.isArray(value.items)) throw fieldError(text, object, ['items'], 'a list');
  return value.items.flatMap((item: unknown, at) => {
    // A template that renders nothing leaves a bare dash.
    if (item === null && located.isYaml) return [];
    if (!isMapping(item)) throw fieldError(text, object, ['items', at], 'a Kubernetes object');
    const place = (): SyntaxLocation => located.placeOfItem?.(at) ?? within(located.place(), 'items', at);
    // The API's own lists name the kind only at the top.
    const typed = item.kind === undefined ? { ...item, kind: object.kind.slice(0, -'List'.length), apiVersion: value.apiVersion } : item;
    return validated(uri, text, { value: typed, isYaml: located.isYaml, place });
  });
}

/** Custom resources can have kinds such as `AllowList` too. */
function isList({ kind, items }: Plain): boolean {
  return kind === 'List'
    ? items !== undefined && items !== null
    : textOf(kind).endsWith('List') && Array.isArray(items) && items.some(isMapping);
}

function isMapping(value: unknown): value is Plain {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function within(place: SyntaxLocation, ...path: Path): SyntaxLocation {
  return { ...place, path: [...place.path, ...path] };
}

function fieldError(text: string, { kind, name, get, at }: Resource, path: Path, expected: string): ManifestError {
  const field = path.map((key, index) => (typeof key === 'number' ? `[${key}]` : index === 0 ? key : `.${key}`)).join('');
  const subject = `\`${field}\` of ${kind}${name === '' ? '' : ` \`${name}\``}`;
  const value = get(...path);
  const hint = expected === 'a list' ? '; in YAML, each item begins with a dash' : '';
  const problem = value === undefined ? `is missing; it must be ${expected}` : `must be ${expected}, not ${described(value)}${hint}`;
  return new ManifestError(`${subject} ${problem}`, lineAt(text, at(...path).start));
}

/** Never the value itself, which may be a credential in the wrong place. */
function described(value: unknown): string {
  if (value === null || value === '') return 'empty';
  if (typeof value === 'object') return Array.isArray(value) ? 'a list' : 'a mapping';
  return typeof value === 'string' ? 'this text' : `this ${typeof value}`;
}

function lineAt(text: string, offset: number): number {
  return text.slice(0, offset).split('\n').length;
}

/** Kubernetes' parser lets a quoted value continue at any indentation, which YAML forbids. The offsets stay the same. */
function withQuotesOnOneLine(text: string): string {
  return text.replace(/(?<=: )(?:'[^']*'|"[^"\\]*(?:\\.[^"\\]*)*")(?= *$)/gm, (quoted) =>
    quoted.includes('\n---') ? quoted : quoted.replaceAll('\n', ' '),
  );
}

function yamlDocuments(text: string, source: string = text): readonly Located[] {
  if (text.length > maxYamlMiB * 2 ** 20) {
    throw new ManifestError(`the limit for YAML is ${maxYamlMiB} MiB; \`kubectl get -o json\` gives JSON, which may be larger`, 1);
  }

  const lineOf = (node: { readonly range?: Range | null }): number => lineAt(text, node.range?.[0] ?? 0);
  const found: Located[] = [];
  for (const document of parseAllDocuments(source, { uniqueKeys: false, merge: true, logLevel: 'silent' })) {
    const [error] = document.errors;
    const repaired = error?.code === 'MISSING_CHAR' ? withQuotesOnOneLine(source) : source;
    if (repaired !== source && source === text) return yamlDocuments(text, repaired);
    if (error)
      throw new ManifestError(error.code === 'RESOURCE_EXHAUSTION' ? tooDeep : reasonOf(error.code, text), lineAt(text, error.pos[0]));
    const { contents } = document;
    if (contents === null || (isScalar(contents) && contents.value === null)) continue;
    if (!isMap(contents)) throw new ManifestError('expected a Kubernetes object', lineOf(contents));
    // Other duplicate keys are common in Helm output, and the last one counts. A second `kind` would hide a whole object.
    const [, secondKind] = contents.items.flatMap(({ key }) => (isScalar(key) && key.value === 'kind' ? [key] : []));
    if (secondKind) throw new ManifestError('this object has a second `kind`; separate objects with a line `---`', lineOf(secondKind));
    const anchors = new Set<string | undefined>();
    visit(document, {
      Scalar: (_, { anchor }) => void anchors.add(anchor),
      // `{{ .Values.name }}` is a mapping whose key is a mapping.
      Pair: (_, { key }) => {
        if (isMap(key)) throw new ManifestError(template, lineOf(key));
      },
      Collection: (_, node, around) => {
        anchors.add(node.anchor);
        if (around.length > maxYamlDepth) throw new ManifestError(tooDeep, lineOf(node));
      },
      Alias: (_, alias, around) => {
        if (!anchors.has(alias.source))
          throw new ManifestError('this alias has no anchor; a value that starts with `*` needs quotes', lineOf(alias));
        const isInsideAnchor = around.some((node) => isNode(node) && node.anchor === alias.source && node === alias.resolve(document));
        if (isInsideAnchor) throw new ManifestError('this alias refers to a value that contains it', lineOf(alias));
      },
    });
    let value: Plain;
    try {
      // Refuses aliases that would unfold to more than a hundred times the text.
      value = document.toJS({ maxAliasCount: 100 });
    } catch (failure) {
      throw new ManifestError((failure as Error).message.toLowerCase(), lineOf(contents));
    }
    found.push({ value, isYaml: true, place: () => ({ node: contents, offset: 0, path: [] }) });
  }
  return found;
}

/** JSON is parsed with the fast `JSON.parse`. An object is scanned for source locations only if a finding points into it. */
function jsonDocuments(text: string): readonly Located[] {
  // Several commands may have printed their objects one after the other.
  return objectsIn(text).map(({ start, end }) => {
    const value = jsonOf(text, start, end);
    const items = once(() => itemPlaces(text, start, value));
    const placeOfItem = (index: number): SyntaxLocation | undefined => {
      const item = items()[index];
      return item && { node: null, offset: item.start, path: [] };
    };
    return { value, isYaml: false, place: () => ({ node: null, offset: start, path: [] }), placeOfItem };
  });
}

function objectsIn(text: string): readonly ObjectLocation[] {
  const found: ObjectLocation[] = [];
  try {
    for (const place of jsonObjects(text)) found.push(place);
    return found;
  } catch (error) {
    if (!(error instanceof JsonError)) throw error;
    // If the first object is malformed, parsing it gives a more precise error.
    if (found.length === 0) jsonOf(text, 0, text.length);
    throw new ManifestError(error.message, error.line);
  }
}

/** Locates a list's items without parsing the list. Empty if the first `items` in the text isn't that list. */
function itemPlaces(text: string, start: number, { items }: Plain): readonly ObjectLocation[] {
  const key = /"items"\s*:\s*(?=\[)/g;
  key.lastIndex = start;
  try {
    const places = key.test(text) ? [...jsonObjects(text, key.lastIndex)] : [];
    return Array.isArray(items) && places.length === items.length ? places : [];
  } catch (error) {
    if (error instanceof JsonError) return [];
    throw error;
  }
}

function jsonOf(text: string, start: number, end: number): Plain {
  const part = text.slice(start, end);
  try {
    return JSON.parse(part);
  } catch {
    const { reason, at } = unquotedJsonMistake(part);
    const isCut = text.slice(start + at).trim() === '';
    throw new ManifestError(isCut ? 'the file ends in the middle; is it cut off?' : `this isn't JSON: ${reason}`, lineAt(text, start + at));
  }
}

const template = 'this is a Helm template, not YAML yet; pass what `helm template` prints';

function reasonOf(code: ErrorCode, text: string): string {
  if (/\{\{-?\s*(if|else|end|range|with|include|template|define|[.$])/.test(text)) return template;
  return `this isn't YAML: ${yamlMistake(code)}`;
}

function resource(uri: string, text: string, value: Plain, placed: () => SyntaxLocation): Resource {
  const get = (...path: Path): unknown => dig(value, ...path);
  const locate = (inner: Path): Span => {
    const { node, offset, path } = within(placed(), ...inner);
    if (node === null) {
      const [start, end] = jsonRange(text, offset, path);
      return { uri, start, end };
    }
    for (let length = path.length; length >= 0; length -= 1) {
      const part = length === 0 ? node : node.getIn(path.slice(0, length), true);
      const range = (part as Node | undefined)?.range;
      if (range) return { uri, start: range[0], end: isScalar(part) || isAlias(part) ? range[1] : range[0] + 1 };
    }
    return { uri, start: 0, end: 0 };
  };
  // Most locations are never shown, so they are only computed when they are read.
  const at = (...inner: Path): Span => {
    const span = once(() => locate(inner));
    return {
      uri,
      get start() {
        return span().start;
      },
      get end() {
        return span().end;
      },
    };
  };
  const find = (inner: Path, passage: string, part: string): Span | undefined => {
    const { start, end } = locate(inner);
    const index = text.slice(start, end).indexOf(passage);
    const last = start + index + passage.length;
    return index < 0 ? undefined : { uri, start: last - part.length, end: last };
  };
  const inside = (...inner: Path): { readonly span: Span; readonly indent: string } | null => {
    const { node, path } = within(placed(), ...inner);
    const part = path.length === 0 ? node : node?.getIn(path, true);
    if (!isMap(part) || part.flow || !part.range) return null;
    const [start] = part.range;
    const indent = text.slice(text.lastIndexOf('\n', start - 1) + 1, start);
    // A mapping that starts after a dash or a key has no line of its own.
    return /^ *$/.test(indent) ? { span: { uri, start, end: start }, indent } : null;
  };
  return {
    uri,
    kind: textOf(value.kind),
    name: textOf(get('metadata', 'name')),
    namespace: textOf(get('metadata', 'namespace')) || null,
    labels: labelsOf(get('metadata', 'labels')),
    annotations: labelsOf(get('metadata', 'annotations')),
    get,
    at,
    find,
    inside,
  };
}
