import type { NetworkMap } from '../../language/model/network/map.ts';
import { MapBuilder, type MapOptions } from './builder.ts';
import { noDuct } from './duct-names.ts';
import { type Fields, fieldKey } from './fields.ts';
import { lineAt } from './map-error.ts';
import { readYamlTree, type Tree } from './yaml-tree.ts';

/* Follows `schemas/clab.schema.json` and `docs/manual/topo-def-file.md` of srl-labs/containerlab, at 39ff2b7cc. */

/** The types of link with one end in the lab. The brief format writes the first three in place of a node. */
const outerEnds: readonly string[] = ['host', 'mgmt-net', 'macvlan'];
const outerTypes: readonly string[] = [...outerEnds, 'vxlan', 'vxlan-stitch', 'dummy'];

/** The settings that `zones` can name. */
const inheritedKeys: readonly string[] = ['group', 'kind', 'type'];

type Sidecar = readonly [name: string, parent: string, at: number];

const child = (tree: Tree | undefined, key: string): Tree | undefined => tree?.members.get(key);
const inherit = (layers: readonly (Tree | undefined)[], key: string): string =>
  layers.map((layer) => child(layer, key)?.text).find(Boolean) ?? '';

export function readContainerlab(text: string, options: MapOptions): NetworkMap {
  const map: MapBuilder = new MapBuilder(options, (at) => lineAt(text, at));
  const action = text.search(/\{\{-?\s*(range|if|with|template|block)\b/);
  if (action >= 0) map.fail(action, 'is part of a template', 'Name the topology that is rendered from it.');
  const topology = child(readYamlTree(text), 'topology');
  const nodes = child(topology, 'nodes')?.members;
  if (!topology || !nodes?.size) map.fail(topology?.at ?? 0, "doesn't begin a `topology` with `nodes`");
  if (options.isOneWay) map.fail(topology.at, 'begins a lab, whose links are all two-way', 'Remove `one_way`.');
  map.nodeLog.markRead(...inheritedKeys);
  const parents: Sidecar[] = [];
  for (const [name, node] of nodes) {
    const layers = listLayers(node, topology);
    map.declare(checkName(name, node.at, map), readZones(layers, options), node.at);
    const [mode, parent = ''] = inherit(layers, 'network-mode').split(':');
    if (mode === 'container' && nodes.has(parent)) parents.push([name, parent, node.at]);
  }
  const links = child(topology, 'links');
  if (links?.text || links?.members.size) map.fail(links.at, "has `links` that aren't a list");
  const items = links?.items ?? [];
  const inner = items.filter((link) => !isOuter(link, nodes));
  const outer = items.find((link) => isOuter(link, nodes));
  for (const link of inner) readLink(link, map);
  const { ductKey } = map.links;
  const ofSidecars = new Map(ductKey === undefined ? [] : [[ductKey, noDuct]]);
  for (const [name, parent, at] of parents) map.link(name, parent, ofSidecars, at, 'namespace');
  const reading = map.finish(outer ? [{ kind: 'outer-links', line: lineAt(text, outer.at) }] : []);
  const unlinked = listUnlinked([...nodes.keys()], inner, parents);
  return unlinked.length === 0 ? reading : { ...reading, unlinked };
}

/** The positions of the nodes without a link to another node. Those that share a network namespace also share their links. */
function listUnlinked(names: readonly string[], links: readonly Tree[], parents: readonly Sidecar[]): number[] {
  const linked = new Set(links.flatMap(listEnds));
  for (const [name, parent] of parents) if (linked.has(name)) linked.add(parent);
  for (const [name, parent] of parents) if (linked.has(parent)) linked.add(name);
  return names.flatMap((name, position) => (linked.has(name) ? [] : position));
}

/** Where a node's settings come from, the most specific first. */
function listLayers(node: Tree, topology: Tree): (Tree | undefined)[] {
  const [groups, kinds, defaults] = ['groups', 'kinds', 'defaults'].map((key) => child(topology, key));
  const group = child(groups, inherit([node, child(kinds, inherit([node, defaults], 'kind')), defaults], 'group'));
  return [node, group, child(kinds, inherit([node, group, defaults], 'kind')), defaults];
}

/** Settings and labels can hold secrets, so only the label that `zones` asks for is read. */
function readZones(layers: readonly (Tree | undefined)[], { zones }: MapOptions): Fields {
  if (zones === undefined) return new Map();
  const label = inherit(
    layers.map((layer) => child(layer, 'labels')),
    zones,
  );
  const fields = inheritedKeys.map((key): [string, string] => [key, inherit(layers, key)]);
  return new Map([[fieldKey(zones), label] as const, ...fields].filter(([, value]) => value !== ''));
}

function listEnds(link: Tree): string[] {
  return child(link, 'endpoints')?.items.map((end) => child(end, 'node')?.text ?? /^([^:]*):/.exec(end.text)?.[1] ?? '') ?? [];
}

function isOuter(link: Tree, nodes: Tree['members']): boolean {
  return outerTypes.includes(inherit([link], 'type')) || listEnds(link).some((end) => outerEnds.includes(end) && !nodes.has(end));
}

function readLink(link: Tree, map: MapBuilder): void {
  const ends = listEnds(link);
  if (ends.length !== 2 || ends.includes('')) map.fail(link.at, 'has a link without two `endpoints` such as `leaf1:eth1`');
  // Each item is a cable of its own. In opposite directions, two of them would merge.
  const [from, to] = ends.map((end) => checkName(end, link.at, map)).sort();
  const figures = ['vars', 'labels'].flatMap((key) => [...(child(link, key)?.members ?? [])]);
  map.link(from, to, new Map(figures.map(([key, { text }]) => [map.linkLog.keyOf(key), text])), link.at, `${link.at}`);
}

function checkName(name: string, at: number, map: MapBuilder): string {
  if (/[${]/.test(name)) map.fail(at, "has a variable in a node's name", 'Write the name out.');
  if (/[\s:=]/.test(name)) map.fail(at, "has a node whose name containerlab doesn't allow");
  return name;
}
