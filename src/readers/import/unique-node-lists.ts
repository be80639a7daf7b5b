import { Json } from './json.ts';
import { type ImportedNetwork, type ImportedNode, maxNodes, withListed } from './network.ts';
import { publishedList } from './published-list.ts';

/** The XRP Ledger's default quorum. */
const usualShare = '0.8';

/**
 * Reads unique node lists as used by the XRP Ledger, or throws ImportError. The accepted formats are:
 *
 * - a list per node, with an optional `organization`: `{"nodes": {"a": {"unl": ["a", "b"], "quorum": 0.8}, …}}`,
 * - one list that all of its validators use: `["a", "b", …]` or `{"unl": ["a", "b"], "quorum": 0.8}`,
 * - a publisher's signed list, with a `blob`.
 *
 * `quorum` is a fraction of the list (at most 1, rounded up) or a number of validators (at least 2). It defaults to
 * 0.8.
 */
export function readUniqueNodeLists(text: string): ImportedNetwork {
  const document = Json.parse(text);
  if (document.isList) return oneList(document, null);
  if (!document.isObject) document.fail("isn't a unique node list: expected a list of names, or an object with `nodes` or `unl`");
  const published = publishedList(document);
  if (published) {
    const names = new Map(published.map(({ key, domain }) => [key, domain ?? key]));
    const { nodes } = listOf(
      published.map(({ key }) => key),
      document,
      document,
    );
    return { nodes: nodes.map((node) => ({ ...node, name: names.get(node.key) ?? node.key })) };
  }
  const nodes = document.field('nodes');
  if (nodes.isMissing) return oneList(document.field('unl', 'validators'), document);
  const read = nodes.entries().map(([name, node]): ImportedNode => {
    const organisation = node.field('organization', 'organisation');
    const list = namesOf(node.field('unl', 'validators'));
    return {
      key: name,
      name,
      organisation: organisation.isMissing ? null : organisation.string(),
      needs: { threshold: quorumOf(node, list.length), validators: list, inner: [] },
    };
  });
  if (read.length === 0) nodes.fail('is empty: there are no nodes to import');
  if (read.length > maxNodes) nodes.fail(`has ${read.length} nodes; the limit is ${maxNodes}`);
  return withListed(read);
}

function oneList(list: Json, document: Json | null): ImportedNetwork {
  return listOf(
    list.list().map((name) => name.string()),
    list,
    document,
  );
}

/** Validators that all use the same list. */
function listOf(given: readonly string[], list: Json, document: Json | null): ImportedNetwork {
  const names = checked(given, list);
  const threshold = document === null ? shareOf(usualShare, names.length) : quorumOf(document, names.length);
  const needs = { threshold, validators: names, inner: [] };
  return { nodes: names.map((name) => ({ key: name, name, organisation: null, needs })) };
}

function namesOf(list: Json): readonly string[] {
  return checked(
    list.list().map((name) => name.string()),
    list,
  );
}

function checked(names: readonly string[], list: Json): readonly string[] {
  if (names.length === 0) list.fail('is empty: it needs at least one validator');
  if (names.length > maxNodes) list.fail(`has ${names.length} validators; the limit is ${maxNodes}`);
  const seen = new Set<string>();
  for (const name of names) {
    if (seen.has(name)) list.fail(`lists ${JSON.stringify(name.slice(0, 40))} twice`);
    seen.add(name);
  }
  return names;
}

function quorumOf(node: Json, size: number): number {
  const quorum = node.field('quorum');
  if (quorum.isMissing) return shareOf(usualShare, size);
  const value = quorum.number();
  if (value > 1 && Number.isInteger(value)) return value;
  if (value > 0 && value <= 1) return shareOf(String(value), size);
  return quorum.fail(`must be a share (above 0, at most 1) or a number of validators (2 or more), not ${value}`);
}

/** A fraction of a size, rounded up. It is computed exactly from the decimal digits. */
function shareOf(share: string, size: number): number {
  const decimals = /^(\d+)(?:\.(\d+))?$/.exec(share);
  // Only tiny fractions are written with an exponent, and they round up to one validator.
  if (decimals === null) return 1;
  const fraction = decimals[2] ?? '';
  const scale = 10n ** BigInt(fraction.length);
  const scaled = BigInt(`${decimals[1]}${fraction}`) * BigInt(size);
  return Number((scaled + scale - 1n) / scale);
}
