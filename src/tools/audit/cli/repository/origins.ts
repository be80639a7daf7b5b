import { isMap, isNode, isScalar, isSeq, parseAllDocuments } from 'yaml';
import { getOrInsert } from '../../../../base/get-or-insert.ts';
import type { Span } from '../../../../base/source.ts';
import type { Finding } from '../../../../findings/finding.ts';
import type { InputFile } from '../../input.ts';

/** A scalar in a YAML file. */
interface Leaf {
  /** Those of its object. */
  readonly kind: string;
  readonly name: string;
  /** With dots, and without the indices of lists. */
  readonly path: string;
  readonly value: string;
  /** The text of the mapping that it is in. */
  readonly context: string;
  readonly at: Span;
}

/** Finds the line that the user wrote for a place in rendered output. Helm and Kustomize keep no record, so names and values must tell. */
export class Origins {
  private readonly rendered: ReadonlyMap<string, InputFile>;
  private readonly leaves = new Map<string, readonly Leaf[]>();

  constructor(
    files: readonly InputFile[],
    private readonly textOf: (uri: string) => string | undefined,
  ) {
    this.rendered = new Map(files.filter(({ origins }) => origins).map((file) => [file.uri, file]));
  }

  locateFinding(finding: Finding): Finding {
    const { span, labels } = finding;
    return {
      ...finding,
      span: this.locate(span),
      ...(labels && { labels: labels.map((each) => ({ ...each, span: this.locate(each.span) })) }),
    };
  }

  locate(span: Span): Span {
    const file = this.rendered.get(span.uri);
    if (!file?.origins) return span;
    const origins = file.origins.filter((uri) => /(\.ya?ml|\.json|Kustomization)$/.test(uri) && this.textOf(uri) !== undefined);
    const start = { uri: origins[0] ?? span.uri, start: 0, end: 0 };
    const leaf = span.end > 0 && this.leavesOf(file.uri).find(({ at }) => at.end > span.start);
    if (!leaf) return start;
    const source = [...file.text.slice(0, leaf.at.start).matchAll(/^# Source: [^/]*(.*)/gm)].at(-1)?.[1];
    const written = origins.filter((uri) => !source || !uri.includes('/templates/')).flatMap((uri) => this.leavesOf(uri));
    const [template] = origins.filter((uri) => source && uri.endsWith(source)).sort((a, b) => a.length - b.length);
    if (template) return inTemplate(leaf, { uri: template, text: this.textOf(template) ?? '' }, written);
    return inManifests(leaf, written)?.at ?? start;
  }

  private leavesOf(uri: string): readonly Leaf[] {
    return getOrInsert(this.leaves, uri, () => leavesIn(uri, this.textOf(uri) ?? ''));
  }
}

const keyOf = ({ path }: Leaf): string => path.replace(/.*\./, '');

/** The same field of the same object, or else what overrides it, or else the object. */
function inManifests(leaf: Leaf, written: readonly Leaf[]): Leaf | undefined {
  // An overlay can add to a name.
  const alike = written.filter(({ kind, name }) => kind === leaf.kind && name !== '' && leaf.name.includes(name));
  const name = alike.reduce((longest, each) => (each.name.length > longest.length ? each.name : longest), '');
  const own = alike.filter((each) => each.name === name);
  const declaration = own.findLast(({ path }) => path === 'metadata.name');
  if (leaf.path === 'metadata.name') return declaration;
  const fields = own.filter(({ path }) => path === leaf.path);
  const overrides = written.filter(
    ({ kind, path, value, context }) =>
      kind !== leaf.kind &&
      value.split(/[\s,"'{}]+/).includes(leaf.value) &&
      `${path} ${context}`.toLowerCase().includes(keyOf(leaf).toLowerCase()),
  );
  return (
    fields.find(({ value }) => value === leaf.value) ??
    overrides.find(({ context }) => context.includes(name)) ??
    overrides[0] ??
    fields[0] ??
    declaration
  );
}

/** The value that the template's line takes, or else that line. */
function inTemplate(leaf: Leaf, { uri, text }: InputFile, values: readonly Leaf[]): Span {
  const from = Math.max(0, text.indexOf(`kind: ${leaf.kind}\n`));
  const all = [...text.matchAll(/([\w.-]+):(?=(.*))/g)].filter(({ index, 1: key }) => index >= from && key === keyOf(leaf));
  const used = all.flatMap(([, , rest = '']) => [...rest.matchAll(/\.Values(\.[\w.]+)/g)].map(([, path = '']) => path));
  const value = values.find(
    (each) =>
      each.value === leaf.value &&
      used.some((path) => `.${each.path}`.endsWith(path) || (keyOf(each) === 'value' && each.context.includes(path.slice(1)))),
  );
  // The lines of a list's items have the same key, but follow different names.
  const item = text.indexOf(leaf.context.split('\n')[0] ?? '', from);
  const { index: start = from } = all.find(({ index }) => index >= item) ?? all[0] ?? {};
  return value?.at ?? { uri, start, end: start };
}

function leavesIn(uri: string, text: string): readonly Leaf[] {
  return parseAllDocuments(text, { uniqueKeys: false, logLevel: 'silent' }).flatMap((document) => {
    const [kind = '', name = ''] = [['kind'], ['metadata', 'name']].map((keys) => `${document.getIn(keys) ?? ''}`);
    const walk = (node: unknown, keys: readonly unknown[], context: string): readonly Leaf[] => {
      const [start = 0, end = 0] = (isNode(node) && node.range) || [];
      if (isSeq(node)) return node.items.flatMap((item) => walk(item, keys, context));
      if (isMap(node)) return node.items.flatMap(({ key, value }) => walk(value, [...keys, key], text.slice(start, end)));
      return isScalar(node) ? [{ kind, name, path: keys.join('.'), value: `${node.value}`, context, at: { uri, start, end } }] : [];
    };
    return document.errors.length > 0 ? [] : walk(document.contents, [], '');
  });
}
