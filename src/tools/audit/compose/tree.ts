import { isAlias, isMap, isNode, isScalar, isSeq, parseDocument } from 'yaml';
import { getOrInsert } from '../../../base/get-or-insert.ts';
import type { Span } from '../../../base/source.ts';
import type { InputFile } from '../input.ts';
import { InputError } from '../input.ts';
import { yamlMistake } from '../kubernetes/yaml-mistakes.ts';
import type { Variables } from './variables.ts';

/** A value of a Compose file. It keeps its place when files are merged. */
export interface Tree {
  readonly at: Span;
  /** At most one of these three is set. */
  readonly text?: string | undefined;
  readonly items?: readonly Tree[];
  readonly fields?: ReadonlyMap<string, Tree>;
  readonly tag?: string | undefined;
}

/** Aliases can unfold without end. */
const limits = { values: 500_000, depth: 100 };

/** Parses a file, and replaces its variables. Throws InputError. */
export function treeOf({ uri, text }: InputFile, variables: Variables): Tree {
  const fail = (message: string, offset: number): never => {
    throw new InputError(message, uri, text.slice(0, offset).split('\n').length);
  };
  const document = parseDocument(text, { logLevel: 'error', uniqueKeys: false });
  const [error] = document.errors;
  if (error) fail(`this isn't one valid YAML document: ${yamlMistake(error.code)}`, error.pos[0]);
  const spanOf = (node: unknown): Span => {
    const [start = 0, end = 0] = (isNode(node) && node.range) || [];
    return { uri, start, end: isScalar(node) ? end : start + 1 };
  };
  const anchors = new Map<string, unknown>();
  const targets = new Map<unknown, unknown>();
  let count = 0;
  const convert = (node: unknown, depth: number, path: readonly string[], at: Span = spanOf(node)): Tree => {
    if (++count > limits.values || depth > limits.depth) fail('this value is too large, or nested too deeply', at.start);
    if (isAlias(node))
      return convert(
        getOrInsert(targets, node, () => anchors.get(node.source) ?? fail('this alias has no anchor', at.start)),
        depth + 1,
        path,
        at,
      );
    if (!isScalar(node) && !isSeq(node) && !isMap(node)) return { at };
    const { tag, anchor } = node;
    if (anchor) anchors.set(anchor, node);
    if (isScalar(node)) return { at, tag, text: node.value === null ? undefined : variables.interpolated(String(node.value), path) };
    if (isSeq(node)) return { at, tag, items: node.items.map((item) => convert(item, depth + 1, path)) };
    const pathTo = (key: unknown): readonly string[] => (String(key) === '<<' ? path : [...path, String(key)]);
    const pairs = node.items.map(({ key, value }) => [String(key), convert(value, depth + 1, pathTo(key), spanOf(key))] as const);
    const inherited = pairs.flatMap(([key, value]) => (key === '<<' ? listOf(value).toReversed().flatMap(fieldsOf) : []));
    return { at, tag, fields: new Map([...inherited, ...pairs.filter(([key]) => key !== '<<')]) };
  };
  return convert(document.contents, 0, []);
}

export function child(tree: Tree | undefined, ...path: readonly string[]): Tree | undefined {
  return path.reduce((inner, key) => inner?.fields?.get(key), tree);
}

/** The items of a list. A single value stands for a list of one. */
export function listOf(tree: Tree | undefined): readonly Tree[] {
  return tree?.items ?? (tree?.text || tree?.fields ? [tree] : []);
}

export function wordsOf(tree: Tree | undefined): readonly string[] {
  return listOf(tree).flatMap(({ text }) => text ?? []);
}

/** The entries of a mapping, which can also be written as a list of `KEY` or `KEY=VALUE`. */
export function fieldsOf(tree: Tree | undefined): readonly (readonly [string, Tree])[] {
  if (!tree?.items) return [...(tree?.fields ?? [])];
  return tree.items.map(({ text = '', at }) => {
    const [key = '', ...value] = text.split('=');
    return [key, { at, text: value.length > 0 ? value.join('=') : undefined }];
  });
}

const mappings = /^(environment|labels|annotations|depends_on|networks)$/;

/** Applies an override, as the chapter "Merge and override" of the Compose specification says. */
export function merged(base: Tree | undefined, override: Tree, key: string = ''): Tree {
  if (override.tag === '!override') return override;
  if (override.fields || mappings.test(key)) {
    const fields = new Map(fieldsOf(base));
    for (const [name, value] of fieldsOf(override)) {
      if (value.tag === '!reset') fields.delete(name);
      else if (key === 'depends_on') fields.set(name, merged(withoutField(fields.get(name), 'required'), value, name));
      else fields.set(name, /^(environment|labels)$/.test(key) ? value : merged(fields.get(name), value, name));
    }
    return { at: (base ?? override).at, fields };
  }
  if (/^(command|entrypoint|test)$/.test(key)) return override;
  if (!override.items && key !== 'env_file') return override.text === undefined ? (base ?? override) : override;
  const items = [...listOf(base), ...listOf(override)];
  return { at: override.at, items: key === 'volumes' ? [...new Map(items.map((item) => [mountOf(item).target, item])).values()] : items };
}

/** Compose fills in `required: true` before it merges, so an override that doesn't mention the field resets it. */
function withoutField(tree: Tree | undefined, key: string): Tree | undefined {
  return tree?.fields ? { ...tree, fields: new Map([...tree.fields].filter(([name]) => name !== key)) } : tree;
}

export function mountOf(volume: Tree): { readonly source: string; readonly target: string } {
  const [first = '', second] = volume.text?.split(':') ?? [child(volume, 'source')?.text, child(volume, 'target')?.text];
  return second === undefined ? { source: '', target: first } : { source: first, target: second };
}

/** The mounts of a service that outlast its containers, and that they can write to. Sockets and single files hold no data. */
export function dataMountsOf(service: Tree): readonly Tree[] {
  return listOf(child(service, 'volumes')).filter((volume) => {
    const isReadOnly = /:(\w+,)*ro(,\w+)*$/.test(volume.text ?? '') || child(volume, 'read_only')?.text === 'true';
    const { source, target } = mountOf(volume);
    return source !== '' && !isReadOnly && (isVolumeName(source) || !/^\/(etc|dev|proc|sys)\/|\w\.(?!db|sqlite)\w+\/?$/.test(target));
  });
}

export function isVolumeName(source: string): boolean {
  return /^\w[\w.-]+$/.test(source);
}
