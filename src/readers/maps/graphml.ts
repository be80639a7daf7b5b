import type { XmlElement } from '@rgrove/parse-xml';
import { asClause } from '../../base/json-mistake.ts';
import type { NetworkMap } from '../../language/model/network/map.ts';
import { maxNesting } from '../limits.ts';
import { MapBuilder, type MapOptions } from './builder.ts';
import type { FieldLog } from './field-log.ts';
import type { Fields } from './fields.ts';
import { failAtLine, limitMatches, lineAt, MapError } from './map-error.ts';
import { xmlParser } from './parsers.cjs';

export function readGraphml(text: string, options: MapOptions): NetworkMap {
  limitMatches('node', text, /<(\w+:)?node\s/g);
  limitMatches('link', text, /<(\w+:)?edge\s/g);
  limitMatches('element', text, /<[^/]/g);
  const map: MapBuilder = new MapBuilder(options, (at) => lineAt(text, at));
  const root = parse(text);
  const [graph, second] = childrenOf(root, 'graph');
  if (nameOf(root) !== 'graphml' || !graph) map.fail(root.start, "isn't a `<graphml>` with a `<graph>`");
  if (second) map.fail(second.start, 'begins a second graph, but a map has one');
  const [ofNode, ofEdge] = [fieldReader(root, 'node', map.nodeLog), fieldReader(root, 'edge', map.linkLog)];
  // A node can hold a graph of its own.
  const graphs = [graph];
  for (const each of graphs) for (const node of childrenOf(each, 'node')) for (const inner of childrenOf(node, 'graph')) graphs.push(inner);
  const all = (name: string): XmlElement[] => graphs.flatMap((each) => childrenOf(each, name));
  for (const { start } of all('hyperedge')) map.fail(start, 'has a hyperedge, but a link has two ends');
  const edges = all('edge');
  const linked = new Set(graphs.length > 1 ? edges.flatMap(({ attributes }) => [attributes.source, attributes.target]) : []);
  for (const node of all('node')) {
    const isFrame = childrenOf(node, 'graph').length > 0 && !linked.has(node.attributes.id);
    if (!isFrame) map.declare(node.attributes.id, ofNode(node), node.start);
  }
  for (const edge of edges) {
    const { source, target, id = '', sourceport = '', targetport = '' } = edge.attributes;
    map.link(source, target, ofEdge(edge), edge.start, `${id} ${sourceport} ${targetport}`, isDirected(edge) ? 'forward' : 'both');
  }
  return map.finish();
}

function isDirected({ attributes: { directed }, parent }: XmlElement): boolean {
  if (directed !== undefined) return directed === 'true' || directed === '1';
  return (parent as XmlElement).attributes.edgedefault === 'directed';
}

/** The parser ignores a DTD and knows only the five entities of XML, so it fetches and expands nothing. */
function parse(text: string): XmlElement {
  const { parseXml, XmlError } = xmlParser();
  limitNesting(text);
  try {
    return parseXml(text, { includeOffsets: true }).root as XmlElement;
  } catch (error) {
    if (error instanceof RangeError) throw new MapError('it is nested too deeply');
    if (!(error instanceof XmlError)) throw error;
    const [reason = ''] = error.message.split(/: | \(line /, 1);
    return failAtLine(error.line, `isn't valid XML: ${asClause(reason.slice(0, 100))}`);
  }
}

/** The parser recurses, and the depth at which it would fail depends on the machine. */
function limitNesting(text: string): void {
  const mark = /<[^!?]|\/>/g;
  for (let depth = 0; mark.test(text);) {
    const last = text[mark.lastIndex - 1];
    depth += last === '/' || last === '>' ? -1 : 1;
    if (depth > 5 * maxNesting) failAtLine(lineAt(text, mark.lastIndex), 'is nested too deeply');
  }
}

const nameOf = ({ name }: XmlElement): string => name.slice(name.indexOf(':') + 1);

function childrenOf({ children }: XmlElement, name?: string): XmlElement[] {
  return (children as XmlElement[]).filter((child) => child.type === 'element' && (name === undefined || nameOf(child) === name));
}

/** Reads the `data` of nodes or of edges, under the names that their keys declare. */
function fieldReader(root: XmlElement, kind: 'node' | 'edge', { keyOf }: FieldLog): (element: XmlElement) => Fields {
  const names = new Map<string | undefined, string>();
  const defaults = new Map<string, string>();
  const drawings = new Set<string>();
  for (const key of childrenOf(root, 'key')) {
    const { id = '', for: owner = 'all', 'attr.name': name = id } = key.attributes;
    if (owner !== kind && owner !== 'all') continue;
    names.set(id, keyOf(name));
    if (key.attributes['yfiles.type']) drawings.add(id);
    for (const { text } of childrenOf(key, 'default')) defaults.set(keyOf(name), text);
  }
  return (element) => {
    if (element.children.length === 0) return defaults;
    const fields = new Map(defaults);
    for (const data of childrenOf(element, 'data')) {
      const { key = '' } = data.attributes;
      // yEd keeps the label in the node's shape.
      const [label] = childrenOf(data).flatMap((shape) => childrenOf(shape, 'NodeLabel'));
      if (label) fields.set('label', label.text);
      else if (!drawings.has(key)) fields.set(names.get(key) ?? keyOf(key), data.text);
    }
    return fields;
  };
}
