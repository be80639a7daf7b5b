import type { NetworkMap } from '../../language/model/network/map.ts';
import { MapBuilder, type MapOptions } from './builder.ts';
import type { FieldLog } from './field-log.ts';
import { type Fields, fieldKey } from './fields.ts';
import type { Direction } from './link-list.ts';
import { limitCount, limitMatches, lineAt } from './map-error.ts';
import { Scanner } from './scanner.ts';

/** A graph or subgraph, with the defaults of its `node […]` and `edge […]` statements. */
interface Scope {
  node: Fields;
  edge: Fields;
  readonly depth: number;
}

/** By the attribute `dir`. A line without arrowheads works both ways. */
const arrows: ReadonlyMap<string | undefined, Direction> = new Map([
  ['back', 'back'],
  ['both', 'both'],
  ['none', 'both'],
]);

/** Follows the grammar at graphviz.org/doc/info/lang.html. */
export function readDot(text: string, options: MapOptions): NetworkMap {
  limitMatches('link', text, /[^-]-[->](?!-)/g);
  return new DotReader(text, options).graph();
}

class DotReader {
  private readonly scanner: Scanner;
  private readonly map: MapBuilder;
  /** The nodes that the current outermost statement has named. Those of a subgraph are a slice of it. */
  private mentions: string[] = [];
  /** The ports that the current statement has named. */
  private ports = '';

  constructor(text: string, options: MapOptions) {
    this.map = new MapBuilder(options, (at) => lineAt(text, at));
    this.scanner = new Scanner(text, {
      gap: /\s+|\/\/.*|#.*|\/\*[\s\S]*?\*\//y,
      word: /-[->]|-[\d.]+|[\w.\u00a1-\uffff]+/y,
      closingQuote: /"(?<=[^\\](?:\\\\)*")/g,
    });
  }

  graph(): NetworkMap {
    const { scanner } = this;
    this.map.links.isStrict = /^strict$/i.test(scanner.token);
    if (this.map.links.isStrict) scanner.next();
    if (!/^(di)?graph$/i.test(scanner.token)) scanner.fail("doesn't begin with `graph` or `digraph`");
    this.map.links.isDirected = /^di/i.test(scanner.token);
    if (this.map.links.isDirected) this.map.linkLog.markRead('dir');
    this.body({ node: new Map(), edge: new Map(), depth: 0 });
    scanner.skip(';');
    if (scanner.token !== '') scanner.fail('comes after the end of the graph');
    return this.map.finish();
  }

  /** Braces, which may follow a keyword and a name. */
  private body(scope: Scope): void {
    const { scanner } = this;
    if (scanner.token !== '{') scanner.next();
    if (scanner.token !== '{') this.id();
    if (scanner.token !== '{') scanner.fail('lacks a `{`');
    scanner.list('}', scope.depth, () => scanner.skip(';') || this.statement(scope));
  }

  private statement(scope: Scope): void {
    const { scanner, map } = this;
    const { start } = scanner;
    if (/^(graph|node|edge)$/i.test(scanner.token)) {
      const kind = scanner.next().toLowerCase();
      if (scanner.token !== '[') scanner.fail(`lacks a \`[\` after \`${kind}\``, start);
      if (kind === 'node' || kind === 'edge') scope[kind] = this.attributes(scope[kind], kind === 'node' ? map.nodeLog : map.linkLog);
      else this.attributes(new Map());
      return;
    }
    if (scope.depth === 0) this.mentions = [];
    this.ports = '';
    const ends = [this.end(scope)];
    while (scanner.skip('--') || scanner.skip('->')) ends.push(this.end(scope));
    const fields = ends.length > 1 ? this.attributes(scope.edge, map.linkLog) : this.attributes(new Map(), map.nodeLog);
    if (ends.length === 1 && fields.size > 0) for (const id of ends.flat()) map.describe(id, fields, start);
    // Drawings use invisible edges to arrange their nodes.
    if (fields.get('style')?.includes('invis')) return;
    for (let at = 1; at < ends.length; at++) this.link(ends[at - 1] as string[], ends[at] as string[], fields, start);
  }

  private link(sources: readonly string[], targets: readonly string[], fields: Fields, at: number): void {
    limitCount('link', sources.length * targets.length);
    const direction = this.map.links.isDirected ? arrows.get(fields.get('dir')) : undefined;
    for (const from of sources) for (const to of targets) this.map.link(from, to, fields, at, this.ports, direction);
  }

  /** The nodes of a subgraph or of `a:port, b`. It also skips `name = value`, which begins like a node. */
  private end(scope: Scope): string[] {
    const { scanner, map, mentions } = this;
    const first = mentions.length;
    if (/^(\{|subgraph)$/i.test(scanner.token)) {
      this.body({ ...scope, depth: scope.depth + 1 });
      return [...new Set(mentions.slice(first))];
    }
    do {
      const { start } = scanner;
      const id = this.id();
      if (scanner.skip('=')) {
        this.id();
        return [];
      }
      while (scanner.skip(':')) this.ports += `:${this.id()}`;
      if (!map.has(id)) map.describe(id, scope.node, start);
      mentions.push(id);
    } while (scanner.skip(','));
    return mentions.slice(first);
  }

  private attributes(defaults: Fields, log?: FieldLog): Fields {
    const { scanner } = this;
    if (scanner.token !== '[') return defaults;
    const fields = new Map(defaults);
    while (scanner.token === '[') {
      scanner.list(']', 0, () => {
        if (scanner.skip(',') || scanner.skip(';')) return;
        const key = (log?.keyOf ?? fieldKey)(this.id());
        if (!scanner.skip('=')) scanner.fail('has an attribute without `=`');
        // A label with HTML, the fields of a record, or escapes such as `\N` is a drawing rather than a name.
        const isDrawing = key === 'label' && /^<|\||\\[NGnlr]/.test(scanner.token);
        const value = this.id();
        fields.set(key, isDrawing ? '' : value);
        if (fields.size > maxAttributes) scanner.fail(`has more than ${maxAttributes} attributes`);
      });
    }
    return fields;
  }

  private id(): string {
    const { scanner } = this;
    if (scanner.token[0] === '<') return scanner.next().slice(1, -1);
    if (/^[\w.\u00a1-\uffff]|^-[\d.]/.test(scanner.token)) return this.word();
    let text = '';
    do {
      if (scanner.token[0] !== '"') scanner.fail('lacks a name, or has one that needs quotes');
      text += scanner.next().slice(1, -1);
    } while (scanner.skip('+'));
    return text.includes('\\') ? text.replace(/\\(?:(["\\])|\r?\n)/g, '$1') : text;
  }

  /** The grammar would make two nodes of `leaf-1`, which nobody means. */
  private word(): string {
    const { scanner } = this;
    const end = scanner.start + scanner.token.length;
    const word = scanner.next();
    return scanner.start === end && /^-[\d.]/.test(scanner.token) ? scanner.fail('has a name with `-`, which needs quotes') : word;
  }
}

/** Each statement copies the defaults. */
const maxAttributes = 200;
