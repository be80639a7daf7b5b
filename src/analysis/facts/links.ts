import { WeakMemo } from '../../base/memo.ts';
import { listLinksIn } from '../../language/model/cut-links.ts';
import { routingCost } from '../../language/model/distributions.ts';
import { Fingerprint } from '../../language/model/fingerprint.ts';
import { withoutLinks } from '../../language/model/network/link-id.ts';
import type { Network, System } from '../../language/model/system.ts';
import type { NodeSubset } from './node-subset.ts';

const contents = new WeakMemo<Network, string>();

/** A cache key for the network's topology. */
export function networkContent(system: System): string {
  const { network } = system;
  if (network.complete && !network.hosts) return 'complete';
  return contents.get(network, () => {
    const links = new Fingerprint();
    for (let i = 0; i < network.from.length; i++) {
      links.word(network.from[i] as number);
      links.word(2 * (network.to[i] as number) + (network.directed[i] as number));
    }
    addColumns(links, [network.copy, network.hosts]);
    return `${system.nodes.length}|${network.complete}|${links.text}`;
  });
}

/** A fingerprint of the links and their classes. As text, half a million links would take megabytes. */
export function classesFingerprint(network: Network): Fingerprint {
  const content = new Fingerprint();
  content.word(network.complete ? network.kinds : -1);
  content.word(Number(network.isMultipath ?? false));
  for (const { metric = 0 } of network.classes) content.number(metric);
  const { from, to, directed, linkClass, kind, pairClass, copy, hosts } = network;
  addColumns(content, [from, to, directed, linkClass, kind, pairClass, copy, hosts]);
  return content;
}

function addColumns(content: Fingerprint, columns: readonly (ArrayLike<number> | undefined)[]): void {
  for (const column of columns) {
    content.word(column?.length ?? -1);
    for (let i = 0; column && i < column.length; i++) content.word(column[i] as number);
  }
}

const linked = new WeakMemo<NodeSubset, { readonly network: Network; readonly answer: boolean }>();

/** Whether the nodes form a clique, with a direct link from each to every other that is in no domain. */
export function areLinked({ network, zones }: Pick<System, 'network' | 'zones'>, among: NodeSubset): boolean {
  if (network.complete) return true;
  const pairs = among.nodes.length * (among.nodes.length - 1);
  return linked.get(
    among,
    () => ({ network, answer: linkedPairs(withoutLinks(network, listLinksIn({ zones }, [...zones.keys()])), among) === pairs }),
    (known) => known.network === network,
  ).answer;
}

/** Counts the ordered pairs of these nodes that have a link. Returns 0 early if there are too few links for a clique. */
function linkedPairs({ from, to, directed }: Network, among: NodeSubset): number {
  const count = among.nodes.length;
  if (2 * from.length < count * (count - 1)) return 0;
  const seen = new Uint8Array(count * count);
  let pairs = 0;
  const add = (pair: number): void => {
    pairs += 1 - (seen[pair] as number);
    seen[pair] = 1;
  };
  for (let link = 0; link < from.length; link++) {
    const a = among.localIndex(from[link] as number);
    const b = a === undefined ? undefined : among.localIndex(to[link] as number);
    if (a === undefined || b === undefined || a === b) continue;
    add(a * count + b);
    if (directed[link] === 0) add(b * count + a);
  }
  return pairs;
}

/** A fingerprint of all that routes depend on, for each of some sets of hosts. */
export function routesFingerprint(network: Network, carried: readonly { readonly hosts?: Uint8Array | undefined }[]): Fingerprint {
  const content = classesFingerprint(network);
  if (network.complete) return content;
  content.data([network.isMultipath, network.classes.map(({ metric, latency }) => metric ?? routingCost(latency))]);
  for (const column of [network.copy, ...carried.map(({ hosts }) => hosts)]) content.numbers(column ?? []);
  return content;
}

/** The longest `reroute` of any link, in ns. */
export function boundReroute({ network }: System): number {
  return network.classes.reduce((most, { reroute = 0 }) => Math.max(most, reroute), 0);
}
