import { unquotedJsonMistake } from '../../base/json-mistake.ts';
import type { NetworkMap } from '../../language/model/network/map.ts';
import { maxNesting } from '../limits.ts';
import { MapBuilder, type MapOptions, readLabels } from './builder.ts';
import { fieldKey, fieldNames, fieldOf, isKnown, nested } from './fields.ts';
import { failAtLine, limitCount, limitMatches, lineAt } from './map-error.ts';
import { Scanner } from './scanner.ts';

interface List {
  readonly key: string;
  readonly items: readonly unknown[];
}

/** Reads node-link data, as NetworkX, D3, Gephi and `lncli describegraph` write it. */
export function readJsonMap(text: string, options: MapOptions): NetworkMap {
  limitMatches('link', text, new RegExp(`"(${fieldNames.ends.map(([, to]) => to).join('|')})"\\s*:`, 'g'));
  const root = parse(text);
  const nodes = listIn(root, fieldNames.nodes) ?? { key: '', items: [] };
  const links = listIn(root, fieldNames.links) ?? failAtLine(1, "doesn't begin an object with a list of `links` or `edges`");
  const count = nodes.items.length;
  limitCount('node', count);
  // The places of the links follow those of the nodes.
  const map = new MapBuilder(options, (at) => lineAt(text, at < count ? offsetOf(text, nodes, at) : offsetOf(text, links, at - count)));
  const sample = fieldsOf(links.items[0]);
  const [from = '', to = ''] = fieldNames.ends.find((keys) => keys.every((key) => sample.has(key))) ?? [];
  map.linkLog.markRead(from, to);
  map.links.isDirected = memberOf(root, 'directed') === true || memberOf(memberOf(root, 'options'), 'type') === 'directed';
  // If nodes have no ids, D3 links them by their position.
  const isByPosition = entriesOf(links.items[0]).some(([key, value]) => key === from && typeof value === 'number');
  const positions = nodes.items.map((node) => listIn(node, fieldNames.position)?.items);
  const isOnEarth = positions.every((pair) => !pair || (isWithin(pair[0], 180) && isWithin(pair[1], 90)));
  const first = fieldsOf(nodes.items[0]);
  const isKeyed = first.has('key') && !isByPosition && (fieldOf(first, 'id') ?? fieldOf(first, 'label')) === undefined;
  const read = isKeyed ? readKeyed : fieldsOf;
  nodes.items.forEach((node, at) => {
    const fields = read(typeof node === 'object' ? node : { id: node }, map.nodeLog.keyOf);
    const pair = isOnEarth && fieldOf(fields, 'latitude') === undefined && positions[at];
    if (pair) fields.set('longitude', String(pair[0])).set('latitude', String(pair[1]));
    map.declare(fieldOf(fields, 'id') ?? (isByPosition ? String(at) : fieldOf(fields, 'label')), fields, at);
  });
  links.items.forEach((link, at) => {
    const fields = read(link, map.linkLog.keyOf, map.links.ductKey);
    map.link(fields.get(from), fields.get(to), fields, count + at);
  });
  const demands = memberOf(memberOf(root, 'graph'), 'demands');
  return map.finish(entriesOf(demands).length > 0 ? [{ kind: 'demands' }] : []);
}

/** The names that a map gives the ids of its nodes. */
export function readNodeNames(text: string): ReadonlyMap<string | undefined, string | undefined> {
  const nodes = listIn(parse(text), fieldNames.nodes)?.items.map((node) => fieldsOf(node)) ?? [];
  const names = readLabels(nodes.map((fields) => fieldOf(fields, 'label')?.trim() ?? ''));
  return new Map(nodes.map((fields, at) => [fieldOf(fields, 'id'), names?.[at]]));
}

function parse(text: string): unknown {
  limitMatches('element', text, /[[{]/g);
  try {
    // As numbers, long ids would lose their last digits.
    return JSON.parse(text.replace(/\b\d{16,40}(?<=[{,]\s*"\w+"\s*:\s*\d{16,40})(?=\s*[,}])/g, '"$&"'));
  } catch {
    const { reason, at } = unquotedJsonMistake(text);
    return failAtLine(lineAt(text, at), `isn't valid JSON: ${reason}`);
  }
}

const isWithin = (value: unknown, most: number): boolean => typeof value === 'number' && Math.abs(value) <= most;

const entriesOf = (value: unknown): [string, unknown][] => (typeof value === 'object' && value !== null ? Object.entries(value) : []);

const memberOf = (value: unknown, name: string): unknown => entriesOf(value).find(([key]) => key === name)?.[1];

function listIn(value: unknown, keys: readonly string[]): List | undefined {
  for (const [key, items] of entriesOf(value)) if (Array.isArray(items) && keys.includes(fieldKey(key))) return { key, items };
  return undefined;
}

/** Gephi calls the id `key`, and keeps everything else in `attributes`. */
function readKeyed(item: unknown, keyOf: typeof fieldKey, listKey?: string): Map<string, string> {
  const own = fieldsOf(item, keyOf, listKey);
  own.delete('attributes');
  return new Map([...fieldsOf(memberOf(item, 'attributes'), keyOf, listKey), ...own, ['id', own.get('key') ?? '']]);
}

const idKeys: readonly string[] = ['id', 'source', 'target'];

/**
 * The contents of lists and objects, such as the addresses of a node, are left out. But NetworkX writes the id `(0, 1)` as a list.
 * @param listKey a field whose items are joined.
 */
function fieldsOf(item: unknown, keyOf: typeof fieldKey = fieldKey, listKey?: string): Map<string, string> {
  const fields = new Map<string, string>();
  for (const [name, value] of entriesOf(item)) {
    const key = keyOf(name);
    if (typeof value !== 'object') fields.set(key, String(value));
    else if (Array.isArray(value) && idKeys.includes(name)) fields.set(key, writeTuple(value, 0));
    else if (key === listKey) fields.set(key, (Array.isArray(value) ? value : []).filter((part) => typeof part !== 'object').join(';'));
    else if (!isKnown(key) && entriesOf(value).length > 0) fields.set(key, nested);
  }
  return fields;
}

function writeTuple(value: unknown, depth: number): string {
  if (typeof value !== 'object') return String(value);
  return Array.isArray(value) && depth < maxNesting ? `(${value.map((part) => writeTuple(part, depth + 1)).join(', ')})` : '';
}

/** For valid JSON. It skips colons. */
export const scanJson = (text: string): Scanner =>
  new Scanner(text, { gap: /[\s:]+/y, word: /[\w.+-]+/y, closingQuote: /"(?<=[^\\](?:\\\\)*")/g });

/** Where an item of one of the root's lists begins, which `JSON.parse` doesn't tell. */
function offsetOf(text: string, { key }: List, index: number): number {
  const scanner = scanJson(text);
  for (let depth = 0, member = '', items = 0; scanner.token !== '';) {
    const token = scanner.next();
    if (token === '[' || token === '{') depth++;
    if (token === ']' || token === '}') depth--;
    if (depth === 1) member = token;
    if (depth === 2 && member === `"${key}"` && (token === '[' || token === ',') && items++ === index) return scanner.start;
  }
  return 0;
}
