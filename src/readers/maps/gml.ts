import type { NetworkMap } from '../../language/model/network/map.ts';
import { MapBuilder, type MapOptions } from './builder.ts';
import { type Fields, isKnown, nested } from './fields.ts';
import { limitMatches, lineAt } from './map-error.ts';
import { Scanner } from './scanner.ts';

/** GML is a list of keys and values. A value is a number, a string, or another list in brackets. */
export function readGml(text: string, options: MapOptions): NetworkMap {
  limitMatches('node', text, /\bnode\s*\[/g);
  limitMatches('link', text, /\bedge\s*\[/g);
  const map = new MapBuilder(options, (at) => lineAt(text, at));
  const scanner = new Scanner(text, { gap: /\s+|#.*/y, word: /[^\s[\]"]+/y, closingQuote: /"/g });
  map.linkLog.markRead('source', 'target');
  // In Shadow's `network_graph_spec.md`, every node has these fields, times are in seconds, and `jitter` has no effect.
  if (/\bhost_bandwidth_(up|down)\b/.test(text)) {
    map.countsSeconds = true;
    map.linkLog.markRead('jitter');
  }
  let graphs = 0;

  /** NetworkX writes a list by repeating its key. */
  function addValue(into: Map<string, string>, key: string, value: string): void {
    into.set(key, key === map.links.ductKey && into.has(key) ? `${into.get(key)};${value}` : value);
  }

  function readPair(into: Map<string, string>, parent: string, depth: number): void {
    const { start } = scanner;
    if (!/^[a-z_]/i.test(scanner.token)) scanner.fail('has a value or a bracket where GML needs a key');
    const key = (parent === 'edge' ? map.linkLog : map.nodeLog).keyOf(scanner.next());
    if (scanner.token === '' || scanner.token === ']') scanner.fail('has a key without a value', start);
    if (scanner.token !== '[') {
      addValue(into, key, unquoted(scanner.next()));
      return;
    }
    if (depth === 0 && key === 'graph' && ++graphs > 1) scanner.fail('begins a second graph, but a map has one', start);
    if ((key === 'node' || key === 'edge') && parent !== 'graph')
      scanner.fail(`has a \`${key}\` that isn't directly in the \`graph\``, start);
    const fields = new Map<string, string>();
    scanner.list(']', depth, () => readPair(fields, key, depth + 1));
    if (!isKnown(key) && key !== map.links.ductKey) into.set(key, nested);
    addList(key, fields, depth, start);
  }

  function addList(key: string, fields: Fields, depth: number, start: number): void {
    if (depth === 0 && key === 'graph') map.links.isDirected = fields.get('directed') === '1';
    if (key === 'node') map.declare(fields.get('id'), fields, start);
    if (key === 'edge') map.link(fields.get('source'), fields.get('target'), fields, start);
  }

  while (scanner.token !== '') readPair(new Map(), '', 0);
  return map.finish();
}

const entities: Readonly<Record<string, string>> = { amp: '&', quot: '"', lt: '<', gt: '>', apos: "'" };

function unquoted(token: string): string {
  if (token[0] !== '"') return token;
  return token
    .slice(1, -1)
    .replace(
      /&(amp|quot|lt|gt|apos|#\d{1,6}|#x[\da-fA-F]{1,5});/g,
      (_, name: string) => entities[name] ?? String.fromCodePoint(Number(`0${name.slice(1)}`)),
    );
}
