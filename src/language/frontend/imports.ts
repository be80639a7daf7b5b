import { type Span, spanAfter, spanNear } from '../../base/source.ts';
import { stringLiteral } from '../../base/source-text.ts';
import { listed } from '../../base/units.ts';
import type { Finding, Fix } from '../../findings/finding.ts';
import type { CheckedFile, CheckedImport, Exported } from './check-file.ts';
import type { File, Import } from './generated/ast.ts';
import { importPath } from './library.ts';
import type { LibraryName } from './library-names.ts';
import type { ParsedFile } from './parser.ts';
import { didYouMean, nearest, type Suggestions } from './suggestions.ts';
import { nameSpanOf, placeOf, spanOf, spanOfProperty } from './syntax.ts';

/** The result of resolving an import in the workspace. */
export type ImportTarget = { readonly path: string; readonly uri: string | undefined; readonly state: unknown } & (
  | { readonly outcome: 'file'; readonly file: CheckedFile }
  /** "dsys/products": the files that declare the imported products, and the names of all products. */
  | { readonly outcome: 'products'; readonly files: readonly CheckedFile[]; readonly names: readonly string[] }
  | { readonly outcome: 'unresolved' | 'missing' }
  | { readonly outcome: 'unreadable'; readonly error: string }
  /** `cycle` lists the URIs along the import cycle, starting and ending with the importing file. */
  | { readonly outcome: 'cycle'; readonly cycle: readonly string[] }
);

/** The imports of a file, resolved. */
export interface ResolvedImports {
  readonly imports: readonly CheckedImport[];
  /** By local name. */
  readonly names: ReadonlyMap<string, Exported>;
  /** Local names whose import failed. The failure is already reported, so their uses aren't reported as unknown. */
  readonly failed: ReadonlySet<string>;
  readonly findings: readonly Finding[];
}

export function readImports(parsed: ParsedFile, targets: readonly ImportTarget[], suggestions: Suggestions): ResolvedImports {
  const findings: Finding[] = [];
  const names = new Map<string, Exported>();
  const failed = new Set<string>();
  const first = new Map<string, Span>();
  const imports = parsed.ast.imports.map((node, index) => {
    const target = targets[index] as ImportTarget;
    const pathSpan = spanOfProperty(node, 'path');
    const problem = targetProblem(node, pathSpan, target, suggestions);
    if (problem) findings.push(problem);
    const files = filesOf(target);
    const importedNames: CheckedImport['names'][number][] = [];
    for (const name of node.names) {
      const local = name.alias ?? name.name;
      const span = nameSpanOf(name);
      const localSpan = name.alias ? spanOfProperty(name, 'alias') : span;
      const exported = files.find(({ exports }) => exports.has(name.name))?.exports.get(name.name);
      importedNames.push({ name: name.name, local, span, declaration: exported?.declaration ?? null });
      const earlier = first.get(local);
      if (earlier) {
        findings.push(twice(local, localSpan, earlier));
        continue;
      }
      first.set(local, localSpan);
      if (exported && (exported.kind !== 'system' || isBase(local, parsed.ast))) names.set(local, exported);
      else {
        failed.add(local);
        const reported = findings.length;
        if (target.outcome === 'file') findings.push(nameProblem(name.name, span, target, exported, suggestions));
        if (target.outcome === 'products') findings.push(unknownProduct(name.name, span, target.names, suggestions));
        // The rest of the file probably spells it correctly.
        const meant = findings[reported]?.fixes?.[0]?.edits[0]?.text;
        if (meant !== undefined && !name.alias) failed.add(meant);
      }
    }
    return {
      path: node.path,
      pathSpan,
      span: spanOf(node),
      uri: files.length > 0 ? (target.uri ?? null) : null,
      names: importedNames,
    };
  });
  return { imports, names, failed, findings };
}

function isBase(name: string, { declarations }: File): boolean {
  return declarations.some((node) => node.$type === 'System' && node.base === name);
}

function filesOf(target: ImportTarget): readonly CheckedFile[] {
  if (target.outcome === 'products') return target.files;
  return target.outcome === 'file' ? [target.file] : [];
}

function unknownProduct(name: string, span: Span, products: readonly string[], suggestions: Suggestions): Finding {
  const finding = { code: 'DS1202', severity: 'error', span, message: `the library has no product \`${name}\`` } as const;
  const path = products.includes(name) ? undefined : suggestions.exporting(name);
  if (path) return { ...finding, help: `It isn't a product. Import it from "${path}".` };
  const near = nearest(name, products) ?? products.find((product) => name.toLowerCase().includes(product.toLowerCase()));
  return { ...finding, ...didYouMean(near, span, `Its products are ${listed(products, products.length)}.`) };
}

function targetProblem(node: Import, span: Span, target: ImportTarget, suggestions: Suggestions): Finding | undefined {
  switch (target.outcome) {
    case 'file':
    case 'products': {
      const errors = filesOf(target)
        .flatMap(({ proposed }) => proposed)
        .filter((finding) => finding.severity === 'error').length;
      if (errors === 0) return undefined;
      const count = errors === 1 ? 'an error' : `${errors} errors`;
      const message = `the imported file has ${count}, so parts of it may be missing here`;
      return { code: 'DS1206', severity: 'error', span, message, help: `Fix \`${target.path}\` first.` };
    }
    case 'unreadable':
      return { code: 'DS1203', severity: 'error', span, message: `\`${target.path}\` can't be read: ${target.error}` };
    case 'cycle': {
      const ways = target.cycle.map(fileName).join(' → ');
      return {
        code: 'DS1204',
        severity: 'error',
        span,
        message: `this import leads back to this file: ${ways}`,
        why: 'A file is checked after the files it imports, so imports must not form a cycle.',
        help: 'Move what both files need into a third file.',
      };
    }
    default: {
      const wanted = fileName(target.path);
      const files = suggestions.files();
      const byName = files.filter((path) => fileName(path) === wanted);
      const inLibrary = target.path.startsWith('dsys/');
      const home = inLibrary ? suggestions.libraryNames().find(({ name }) => name === node.names[0]?.name)?.path : undefined;
      const near = byName[0] ?? home ?? nearest(target.path, files) ?? nearestByName(wanted, files);
      const edit = { uri: span.uri, start: span.start, end: span.end };
      const fixes: Fix[] = near
        ? [
            {
              title: `Change the path to "${near}"`,
              edits: [{ span: edit, text: stringLiteral(near) }],
              preferred: true,
              isGuess: true as const,
            },
          ]
        : [];
      const otherwise = inLibrary
        ? 'Import a product such as `Etcd` from "dsys/products". The other files are named after protocols, as in "dsys/consensus/raft".'
        : 'Start the path of a file with `./` or `../`, and one from the library with `dsys/`, as in "dsys/consensus/raft".';
      const help = near ? `Did you mean "${near}"?` : otherwise;
      const message = inLibrary ? `the library has no \`${target.path}\`` : `file \`${target.path}\` doesn't exist`;
      return { code: 'DS1201', severity: 'error', span, message, help, fixes };
    }
  }
}

function nearestByName(wanted: string, files: readonly string[]): string | undefined {
  const name = nearest(wanted, files.map(fileName));
  return name ? files.find((path) => fileName(path) === name) : undefined;
}

const fileName = (path: string): string => path.slice(path.lastIndexOf('/') + 1).replace(/\.dsys$/, '');

function nameProblem(
  name: string,
  span: Span,
  { path, file }: Extract<ImportTarget, { outcome: 'file' }>,
  exported: Exported | undefined,
  suggestions: Suggestions,
): Finding {
  if (exported) {
    const help = `Add \`system Staging = ${name} with (…)\`, or import the parts, protocols and constants that it uses.`;
    return {
      code: 'DS1208',
      severity: 'error',
      span,
      message: `\`${name}\` is a system, which can only be imported as the base of a variant`,
      help,
    };
  }
  const source = file.imports.find((each) => each.names.some((imported) => imported.local === name && imported.declaration));
  if (source?.uri) {
    const direct = importPath(span.uri, source.uri);
    const help = `\`${path}\` only imports it. Import it from "${direct}".`;
    return { code: 'DS1202', severity: 'error', span, message: `\`${path}\` doesn't declare \`${name}\``, help };
  }
  const home = path.startsWith('dsys/') ? suggestions.exporting(name) : undefined;
  if (home)
    return {
      code: 'DS1202',
      severity: 'error',
      span,
      message: `\`${path}\` doesn't declare \`${name}\``,
      help: `Import it from "${home}".`,
    };
  const candidates = [...file.exports].filter(([, value]) => value.kind !== 'system').map(([candidate]) => candidate);
  const near = nearest(name, candidates);
  const declares = candidates.length > 0 ? `It declares ${listed(candidates, 6)}.` : 'It declares nothing that you can import.';
  return {
    code: 'DS1202',
    severity: 'error',
    span,
    message: `\`${path}\` doesn't declare \`${name}\``,
    ...didYouMean(near, span, declares),
  };
}

function twice(local: string, span: Span, earlier: Span): Finding {
  return {
    code: 'DS1207',
    severity: 'error',
    span,
    message: `\`${local}\` is imported twice`,
    help: `Remove one, or rename one: \`${local} as Other\`.`,
    labels: [{ span: earlier, message: 'first imported here' }],
  };
}

/** A hint for each imported name that nothing uses. */
export function unusedImports(parsed: ParsedFile, resolved: ResolvedImports, isUsed: (local: string) => boolean): Finding[] {
  const repeated = new Set(
    resolved.findings
      .filter((finding) => finding.code === 'DS1207')
      .map((finding) => parsed.text.slice(finding.span.start, finding.span.end)),
  );
  return parsed.ast.imports.flatMap((node) => {
    const unused = node.names.filter((name) => {
      const local = name.alias ?? name.name;
      return resolved.names.has(local) && !isUsed(local) && !repeated.has(local);
    });
    return unused.map((name) => unusedImport(node, name, unused.length === node.names.length, parsed.text));
  });
}

function unusedImport(node: Import, name: Import['names'][number], whole: boolean, text: string): Finding {
  const span = spanOf(name);
  const removed = whole ? wholeLine(spanOf(node), text) : withComma(node, name);
  return {
    code: 'DS1205',
    severity: 'hint',
    span: whole ? spanOf(node) : span,
    message: `\`${name.alias ?? name.name}\` is imported but never used`,
    fixes: [
      {
        title: whole ? 'Remove the import' : `Remove \`${name.name}\` from the import`,
        edits: [{ span: removed, text: '' }],
        preferred: true,
      },
    ],
    tags: ['unnecessary'],
  };
}

function wholeLine(span: Span, text: string): Span {
  const end = text.slice(span.end).match(/^[ \t]*\r?\n/)?.[0].length ?? 0;
  return spanNear(span, { end: span.end + end });
}

/** The name with the comma that separates it from its neighbor. */
function withComma(node: Import, name: Import['names'][number]): Span {
  const span = spanOf(name);
  const index = node.names.indexOf(name);
  const next = node.names[index + 1];
  if (next) return spanNear(span, { end: spanOf(next).start });
  const before = node.names[index - 1];
  return before ? spanNear(span, { start: spanOf(before).end }) : span;
}

/** What an unknown name may stand for. */
export interface Candidates {
  readonly kinds: readonly LibraryName['kind'][];
  /** The names of these kinds that the file can already use. */
  readonly known: readonly string[];
  /** The help if nothing is similar. */
  readonly otherwise: string;
}

/** Suggests the name that was meant, with one quick fix for its spelling and its import. */
export function adviseName(
  file: File,
  name: string,
  span: Span,
  { kinds, known, otherwise }: Candidates,
  suggestions: Suggestions,
): Pick<Finding, 'help' | 'isHelpInFixes' | 'fixes'> {
  const exact = suggestions.exporting(name);
  if (exact) {
    const title = `Add \`import ${name} from ${stringLiteral(exact)}\``;
    return { help: `${title}.`, isHelpInFixes: true, fixes: [{ title, edits: [addImport(file, name, exact)], preferred: true }] };
  }
  const taken = new Set([
    ...file.declarations.map((each) => each.name),
    ...file.imports.flatMap(({ names }) => names.map((each) => each.alias ?? each.name)),
  ]);
  const library = suggestions.libraryNames().filter((each) => kinds.includes(each.kind) && !taken.has(each.name));
  const near = findMeant(name, [...known, ...library.map((each) => each.name)]) ?? nearest(name, known);
  const path = library.find((each) => each.name === near)?.path;
  if (!near || !path) return didYouMean(near, span, otherwise);
  return {
    help: `Did you mean \`${near}\` from "${path}"?`,
    fixes: [
      {
        title: `Change to \`${near}\` and import it`,
        edits: [addImport(file, near, path), { span, text: near }],
        preferred: true,
        isGuess: true,
      },
    ],
  };
}

/** The nearest name, or else the longest that is part of the written one, since products often have a longer official name. */
function findMeant(name: string, candidates: readonly string[]): string | undefined {
  const parts = candidates.filter((each) => name.includes(each) || name.toLowerCase().startsWith(each.toLowerCase()));
  return nearest(name, candidates) ?? parts.sort((a, b) => b.length - a.length)[0];
}

/** The edit that adds a name to the import of its path, or else a new import. */
export function addImport(file: File, name: string, path: string): { readonly span: Span; readonly text: string } {
  const last = file.imports.find((node) => node.path === path)?.names.at(-1);
  return last ? { span: spanAfter(spanOf(last)), text: `, ${name}` } : importEdit(file, `import ${name} from ${stringLiteral(path)}`);
}

/** The edit that inserts an import after the last one, or at the top of the file. */
export function importEdit(file: File, line: string): { readonly span: Span; readonly text: string } {
  const last = file.imports[file.imports.length - 1];
  const { uri } = placeOf(file).source;
  if (!last) return { span: { uri, start: 0, end: 0 }, text: `${line}\n\n` };
  const end = spanOf(last).end;
  return { span: { uri, start: end, end }, text: `\n${line}` };
}
