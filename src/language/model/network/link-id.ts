import type { Network } from './network.ts';

/** Both directions of a link: its ends, the smaller one first, and its number among their parallel links unless that is 0. */
export type LinkId = readonly [a: number, b: number, copy?: number];

export function identifyLink(a: number, b: number, copy: number = 0): LinkId {
  const ends: readonly [number, number] = a < b ? [a, b] : [b, a];
  return copy === 0 ? ends : [...ends, copy];
}

/** @param row an index into the columns of the network. A link has two rows if its directions differ. */
export function linkAt({ from, to, copy }: Network, row: number): LinkId {
  return identifyLink(from[row]!, to[row]!, copy?.[row]);
}

export const endsOf = ([a, b]: LinkId): readonly [number, number] => [a, b];

export function distinctLinks(links: readonly LinkId[]): LinkId[] {
  return [...new Map(links.map((link) => [`${link}`, link])).values()];
}

export function filterLinks(network: Network, isWanted: (row: number) => boolean): LinkId[] {
  return distinctLinks([...network.from.keys()].filter(isWanted).map((row) => linkAt(network, row)));
}

/** A listed network with only some of its rows. */
export function keepRows(network: Network, isKept: (row: number) => boolean): Network {
  const kept = new Int32Array(network.from.length);
  let count = 0;
  for (let row = 0; row < kept.length; row++) if (isKept(row)) kept[count++] = row;
  const select = <Column extends Int32Array | Uint8Array>(column: Column): Column => {
    const selected = column.slice(0, count) as Column;
    for (let at = 0; at < count; at++) selected[at] = column[kept[at]!]!;
    return selected;
  };
  const { from, to, directed, linkClass, copy, line } = network;
  return {
    ...network,
    from: select(from),
    to: select(to),
    directed: select(directed),
    linkClass: select(linkClass),
    ...(copy && { copy: select(copy) }),
    ...(line && { line: select(line) }),
  };
}

/** A listed network among only these nodes, which are numbered again. */
export function keepNodes(network: Network, nodes: readonly number[]): Network {
  const positions = new Map(nodes.map((node, position) => [node, position]));
  const kept = keepRows(network, (row) => positions.has(network.from[row]!) && positions.has(network.to[row]!));
  const { from, to, kind, hosts } = kept;
  return {
    ...kept,
    from: from.map((node) => positions.get(node)!),
    to: to.map((node) => positions.get(node)!),
    kind: Int32Array.from(nodes, (node) => kind[node]!),
    ...(hosts && { hosts: Uint8Array.from(nodes, (node) => hosts[node]!) }),
  };
}

export function withoutLinks(network: Network, cut: readonly LinkId[]): Network {
  if (cut.length === 0) return network;
  const keys = new Set(cut.map(String));
  const ends = new Set(cut.flatMap(endsOf));
  return keepRows(network, (row) => !ends.has(network.from[row]!) || !keys.has(`${linkAt(network, row)}`));
}

/** The links between the same two nodes, including this one. */
export function listParallel(network: Network, [a, b]: LinkId): LinkId[] {
  const { from, to, copy } = network;
  return copy ? filterLinks(network, (row) => Math.min(from[row]!, to[row]!) === a && Math.max(from[row]!, to[row]!) === b) : [[a, b]];
}

/** The `link` line that declares a link. */
export function findLinkLine(network: Network, [a, b, number = 0]: LinkId): NonNullable<Network['lines']>[number] | undefined {
  const { from, to, copy, line, lines } = network;
  const row = from.findIndex((end, at) => Math.min(end, to[at]!) === a && Math.max(end, to[at]!) === b && (copy?.[at] ?? 0) === number);
  return lines?.[line?.[row] ?? -1];
}
