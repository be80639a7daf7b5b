import type { Node } from 'yaml';
import { failAtLine, lineAt, MapError } from './map-error.ts';
import { yamlParser } from './parsers.cjs';

/** A value of any kind. The parts that it doesn't have are empty. */
export interface Tree {
  readonly at: number;
  readonly text: string;
  readonly items: readonly Tree[];
  readonly members: ReadonlyMap<string, Tree>;
}

/** The parser is much slower than those of the other formats. */
const maxYamlBytes = 2 * 2 ** 20;
const maxMergedKeys = 1_000_000;

/** Aliases share the tree of their anchor, so nothing is expanded. The parser's messages aren't used, because they quote the file. */
export function readYamlTree(text: string): Tree {
  if (text.length > maxYamlBytes) throw new MapError(`it is larger than ${maxYamlBytes / 2 ** 20} MiB, which is the limit for YAML`);
  const { parseDocument, isAlias, isMap, isScalar, isSeq } = yamlParser();
  const fail = (at: number, problem: string): never => failAtLine(lineAt(text, at), problem);
  const anchors = new Map<string, Tree>();
  let merged = 0;

  function convert(node: Node | null, at: number = node?.range?.[0] ?? 0): Tree {
    if (isAlias(node)) return { ...(anchors.get(node.source) ?? fail(at, 'has an alias without an anchor above it')), at };
    const members = new Map<string, Tree>();
    for (const pair of isMap<Node, Node>(node) ? node.items : []) {
      const key = convert(pair.key);
      if (members.has(key.text)) fail(key.at, 'repeats a key');
      members.set(key.text, convert(pair.value, key.at));
    }
    merge(members);
    const items = isSeq<Node>(node) ? node.items.map((item) => convert(item)) : [];
    const tree = { at, text: isScalar(node) && node.value !== null ? (node.source ?? '') : '', items, members };
    if (node?.anchor) anchors.set(node.anchor, tree);
    return tree;
  }

  function merge(members: Map<string, Tree>): void {
    const bases = members.get('<<');
    members.delete('<<');
    for (const base of bases ? [bases, ...bases.items] : []) {
      merged += base.members.size;
      if (merged > maxMergedKeys) fail(base.at, 'merges too many keys');
      for (const [key, value] of base.members) if (!members.has(key)) members.set(key, value);
    }
  }

  try {
    const { contents, errors } = parseDocument(text, { uniqueKeys: false, prettyErrors: false });
    for (const { pos, code } of errors) fail(pos[0], `isn't valid YAML: ${code.toLowerCase().replaceAll('_', ' ')}`);
    return convert(contents);
  } catch (error) {
    throw error instanceof RangeError ? new MapError('it is nested too deeply') : error;
  }
}
