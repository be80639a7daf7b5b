import { emptyLibrary } from '../../../../src/language/frontend/library.ts';
import { Workspace } from '../../../../src/language/frontend/workspace.ts';
import { expand } from '../../../../src/language/model/expand/expand.ts';
import type { NetworkMap } from '../../../../src/language/model/network/map.ts';
import type { System } from '../../../../src/language/model/system.ts';
import type { MapFormat } from '../../../../src/readers/maps/formats.ts';

/** The line a – b – c in each format, with one reversed link and one self-loop. */
export const samples: Readonly<Record<Exclude<MapFormat, 'containerlab'>, string>> = {
  edges: "# links\n% more\na b {'weight': 2, 'x': 1}\nb\tc\nb a # again\nc c\n",
  csv: 'source,target,weight\na,b,2\n"b",c,"1,5"\nb,a,\nc,c,1\n',
  graphml: `<?xml version="1.0"?><graphml><key id="d0" for="node" attr.name="label"><default>c</default></key>
    <graph><edge source="0" target="1"/><node id="0"><data key="d0">a</data></node>
    <node id="frame"><graph><node id="1"><data key="d1"><y:ShapeNode><y:NodeLabel>b</y:NodeLabel></y:ShapeNode></data></node><node id="2"/></graph></node>
    <edge source="1" target="2"/><edge source="1" target="0"/><edge source="2" target="2"/></graph></graphml>`,
  gml: `Creator "x" graph [ # links
    node [ id 0 label "&#97;" graphics [ x 1.5 ] Latitude 5 Longitude -7.5 ] node [ id 1 label "b" ] node [ id 2 label "c" ]
    edge [ source 0 target 1 ] edge [ source 1 target 2 ] edge [ source 1 target 0 ] edge [ source 2 target 2 ] ]`,
  dot: `strict DiGraph "x" { rankdir = LR; node [label="\\N"] // links
    "a":"p":c /* one */ -> "" + "b" -> {c; a} [weight=2][label=<<b>x</b>>]
    subgraph s { c -> c  edge [style=invis] a -> c } }`,
  json: `{"nodes": [{"name": "a", "pos": [6, 50]}, {"name": "b"}, {"name": "c"}],
    "links": [{"source": 0, "target": 1}, {"source": 1, "target": 2}, {"source": 1, "target": 0}, {"source": 2, "target": 2}]}`,
};

export const lab = `name: lab
topology:
  defaults: {kind: linux, env: {PASSWORD: hunter2}}
  kinds: {linux: {labels: {site: west, token: hunter2}}}
  groups: {spines: {labels: {site: east}}}
  nodes:
    a: &spine {group: spines}
    b: {<<: *spine}
    01:
    side: {network-mode: "container:a"}
  links:
    - endpoints: ["a:e1", "b:e1"]
      labels: {bandwidth: 100Gbps}
    - endpoints: [b:e2, a:e2]
    - {type: veth, endpoints: [{node: b, interface: e3}, {node: 01, interface: e1}]}
    - endpoints: ["a:e4", "host:a-e4"]
    - {type: dummy, endpoint: {node: a, interface: e5}}
`;

export const linksOf = ({ names, from, to, latencies }: NetworkMap): string[] =>
  latencies.map((latency, at) => `${names[from[at]!]}-${names[to[at]!]}${Number.isNaN(latency) ? '' : ` ${latency / 1e6}`}`);

export const uri = 'file:///project/system.dsys';

/** A system in which every map has this text. */
export function load(lines: string, map?: string) {
  const workspace = new Workspace({ readText: () => map, library: emptyLibrary });
  workspace.setText(uri, `system S {\n${lines}\n}`);
  const { findings, systems } = workspace.check(uri);
  return { workspace, findings, code: systems[0]!, system: (): System => expand(systems[0]!).system! };
}
