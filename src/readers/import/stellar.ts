import { Json } from './json.ts';
import { type ImportedNetwork, type ImportedNode, type ImportedQuorumSet, maxNodes, withListed } from './network.ts';
import { NamedQuorumSets } from './python-fbas.ts';
import { quorumSet } from './quorum-sets.ts';

/**
 * Reads the nodes of a Stellar network, or throws ImportError. The accepted formats are:
 *
 * - a list of nodes from stellarbeat, radar or fbas_analyzer (`publicKey`, `name`, `quorumSet`, optionally
 *   `organizationId`),
 * - an object with such `nodes` and optionally `organizations` (`id`, `name`, `validators`),
 * - the output of stellar-core's `quorum` command (`nodes` with `node` and `qset`),
 * - a python-fbas file (`validators` with `id`, `qset` and `attrs`, and the `qsets` that they name).
 */
export function readStellar(text: string): ImportedNetwork {
  const document = Json.parse(text);
  if (!document.isList && !document.isObject) document.fail("isn't a network: expected a list of nodes, or an object with `nodes`");
  const named = document.isObject && !document.field('qsets').isMissing ? new NamedQuorumSets(document.field('qsets')) : null;
  const nodes = document.isList ? document : document.field(named ? 'validators' : 'nodes');
  const list = nodes.list();
  if (list.length === 0) nodes.fail('is empty: there are no nodes to import');
  if (list.length > maxNodes) nodes.fail(`has ${list.length} nodes; the limit is ${maxNodes}`);
  const organisations = document.isObject ? organisationsOf(document) : { names: new Map(), of: new Map() };
  const places = new Map<string, number>();
  const read = list.map((node, i): ImportedNode => {
    const key = node.field('publicKey', 'public_key', 'id', 'node').string();
    const earlier = places.get(key);
    if (earlier !== undefined) node.fail(`has the same public key as node ${earlier} of the list`);
    places.set(key, i);
    const attributes = node.field('attrs').isMissing ? node : node.field('attrs');
    const name = attributes.field('name', 'alias', 'homeDomain');
    const id = attributes.field('organizationId', 'organization', 'homeDomain');
    const organisation = organisations.of.get(key) ?? (id.isMissing ? null : (organisations.names.get(id.string()) ?? id.string()));
    return { key, name: name.isMissing || name.string() === '' ? key : name.string(), organisation, needs: needsOf(node, named) };
  });
  if (read.every(({ needs }) => needs === null)) nodes.fail('say nothing about quorums: no node has a `quorumSet` with validators');
  return withListed(read);
}

function needsOf(node: Json, named: NamedQuorumSets | null): ImportedQuorumSet | null {
  const needs = node.field('quorumSet', 'quorum_set', 'quorumset', 'qset');
  if (needs.isMissing) return null;
  return named ? named.needsOf(needs.string()) : quorumSet(needs);
}

function organisationsOf(document: Json): { readonly names: ReadonlyMap<string, string>; readonly of: ReadonlyMap<string, string> } {
  const names = new Map<string, string>();
  const of = new Map<string, string>();
  const list = document.field('organizations', 'organisations');
  for (const organisation of list.isMissing ? [] : list.list()) {
    const id = organisation.field('id', 'name').string();
    const name = organisation.field('name', 'id').string();
    names.set(id, name);
    const validators = organisation.field('validators');
    for (const validator of validators.isMissing ? [] : validators.list()) of.set(validator.string(), name);
  }
  return { names, of };
}
