/** A federated network as read from a file, before it is converted to dsys source. Nodes refer to each other by key. */
export interface ImportedNetwork {
  readonly nodes: readonly ImportedNode[];
}

export interface ImportedNode {
  /** The node's unique key. */
  readonly key: string;
  /** The display name, or the key if the node has no name. It may be any text. */
  readonly name: string;
  /** The name of the organization that runs the node, or null if the file doesn't say. It may be any text. */
  readonly organisation: string | null;
  /** The node's quorum set, or null if the file doesn't have one. */
  readonly needs: ImportedQuorumSet | null;
}

/** A quorum set: at least `threshold` of the validators and inner sets together. */
export interface ImportedQuorumSet {
  readonly threshold: number;
  /** The validators' keys. */
  readonly validators: readonly string[];
  readonly inner: readonly ImportedQuorumSet[];
}

/** An invalid input file. The message says what is wrong and where. */
export class ImportError extends Error {}

/** This exceeds the size of any current network, and the language wouldn't accept a larger file. */
export const maxNodes = 5000;

/**
 * Adds a node without a quorum set, which counts as crashed, for every key that is listed but not defined. A key that
 * differs from a node's key only in letter case, surrounding spaces or Unicode normalization is taken to mean that
 * node.
 */
export function withListed(given: readonly ImportedNode[]): ImportedNetwork {
  const known = new Set(given.map(({ key }) => key));
  const alike = new Map<string, string | null>();
  for (const { key } of given) alike.set(plainKey(key), alike.has(plainKey(key)) ? null : key);
  const meant = (key: string): string => (known.has(key) ? key : (alike.get(plainKey(key)) ?? key));
  const nodes = given.map((node) => ({ ...node, needs: node.needs && renamed(node.needs, meant) }));
  const added: ImportedNode[] = [];
  for (const node of nodes) {
    for (const key of node.needs === null ? [] : keysOf(node.needs)) {
      if (known.has(key)) continue;
      known.add(key);
      added.push({ key, name: key, organisation: null, needs: null });
    }
  }
  return { nodes: [...nodes, ...added] };
}

function plainKey(key: string): string {
  return key.normalize('NFKC').trim().toLowerCase();
}

function renamed({ threshold, validators, inner }: ImportedQuorumSet, meant: (key: string) => string): ImportedQuorumSet {
  return { threshold, validators: validators.map(meant), inner: inner.map((set) => renamed(set, meant)) };
}

/** Every key in a quorum set, in order and with repetitions. */
export function keysOf(needs: ImportedQuorumSet): string[] {
  return [...needs.validators, ...needs.inner.flatMap(keysOf)];
}

/** Keeps only the nodes that another node trusts, since the rest can't influence anyone else's decisions. */
export function trustedOnly(network: ImportedNetwork): ImportedNetwork {
  const trusted = new Set(
    network.nodes.flatMap(({ key, needs }) => (needs === null ? [] : keysOf(needs).filter((listed) => listed !== key))),
  );
  return { nodes: network.nodes.filter(({ key }) => trusted.has(key)) };
}
