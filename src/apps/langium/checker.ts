/*
 * dsys's checker as the Langium services need it. This file is part of the shared bundle and imports nothing of Langium; the
 * rest of this folder is bundled apart, and reaches it through `dist/langium/checker.cjs`.
 */

import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Diagnostic } from 'vscode-languageserver';
import { toDiagnostic, toRange } from '../../../language-server/host/convert.ts';
import type { Decoded } from '../../base/decode-text.ts';
import type { Span } from '../../base/source.ts';
import { failsStrict } from '../../findings/statement.ts';
import { isLibraryUri, libraryPath, libraryUri, PRODUCTS_PATH, resolveImport } from '../../language/frontend/library.ts';
import { nodeLibrary, packageFolder } from '../../language/frontend/node-library.ts';
import { nodePages } from '../../language/frontend/node-pages.ts';
import { Workspace } from '../../language/frontend/workspace.ts';
import { thorough } from '../../pipeline/api.ts';
import { checkFile } from '../../pipeline/check.ts';
import { showFindings } from '../../pipeline/copies/shown-findings.ts';
import { summaryOf } from '../../pipeline/summary.ts';
import { withoutByteOrderMark } from './byte-order-mark.ts';

export interface DocumentHost {
  /** The current text of a document, or undefined if there is none. */
  textOf(uri: string): Decoded | undefined;
  /** Langium's spelling of a URI. */
  canonicalUri(uri: string): string;
}

/** A range of text that refers to a declaration. */
export interface NameLink {
  readonly start: number;
  readonly end: number;
  readonly targetUri: string;
  /** The offset of the declared name; null for the path of an import, which refers to the whole file. */
  readonly targetOffset: number | null;
}

/** All URIs are those of Langium documents. There, the library consists of the package's files, so that editors can open them. */
export class DocumentChecker {
  private readonly library = nodeLibrary(import.meta.url);
  private readonly pages = nodePages(import.meta.url);
  private readonly libraryFolder: string;
  private readonly workspace: Workspace;
  /** The texts that the workspace has read, to notice when one changes. */
  private readonly read = new Map<string, Decoded | undefined>();

  constructor(private readonly host: DocumentHost) {
    this.libraryFolder = `${host.canonicalUri(pathToFileURL(join(packageFolder(import.meta.url) ?? '', 'library')).href)}/`;
    this.workspace = new Workspace({
      library: this.library,
      canonicalUri: (uri) => (isLibraryUri(uri) ? uri : host.canonicalUri(uri)),
      readText: (uri) => {
        this.read.set(uri, host.textOf(uri));
        const text = this.read.get(uri);
        return typeof text === 'string' ? withoutByteOrderMark(text) : text;
      },
    });
  }

  /** The tables that a document names. */
  tablesOf(uri: string): readonly string[] {
    return this.workspace.tablesIn(this.refreshed(uri));
  }

  /** The text of a file of the library, or undefined for any other URI. */
  libraryText(uri: string): string | undefined {
    return uri.startsWith(this.libraryFolder) ? this.library.read(libraryPath(this.toOwn(uri))) : undefined;
  }

  /** The files that a document imports directly, whether they exist or not. */
  importsOf(uri: string): string[] {
    const own = this.refreshed(uri);
    return this.workspace.parse(own).ast.imports.flatMap((node) => {
      const imported = node.path === PRODUCTS_PATH ? this.workspace.productsIn(node) : [resolveImport(own, node.path) ?? []].flat();
      return imported.map((each) => this.host.canonicalUri(this.toDocument(each)));
    });
  }

  /** The references of a document, and the offsets of the names that it declares. */
  namesOf(uri: string): { readonly links: NameLink[]; readonly declared: number[] } {
    const { uses, imports, declarations } = this.workspace.check(this.refreshed(uri));
    const link = ({ start, end }: Span, target: string, targetOffset: number | null): NameLink => ({
      start,
      end,
      targetUri: this.toDocument(target),
      targetOffset,
    });
    const links = [
      // Built-in names have no file.
      ...uses.flatMap(({ span, declaration }) => (declaration.uri ? link(span, declaration.uri, declaration.nameSpan.start) : [])),
      ...imports.flatMap((each) => (each.uri ? link(each.pathSpan, each.uri, null) : [])),
    ];
    return { links, declared: declarations.map(({ nameSpan }) => nameSpan.start) };
  }

  /** The findings of `dsys check`, then its risks, its assumptions and the parts that it did not check. */
  diagnosticsOf(uri: string): Diagnostic[] {
    const own = this.refreshed(uri);
    const report = checkFile(this.workspace, own, { effort: thorough });
    const { lines } = this.workspace.parse(own);
    // A diagnostic has no file of its own, so a finding in an imported file goes to the start of this one.
    const here = (span: Span): Span => (span.uri === own ? span : { uri: own, start: 0, end: 0 });
    const findings = showFindings(report).flatMap((finding) => {
      const labels = [...(finding.span.uri === own ? [] : [{ span: finding.span, message: 'found here' }]), ...(finding.labels ?? [])];
      return (
        toDiagnostic({ ...finding, span: here(finding.span), labels }, (each) => this.workspace.parse(each).lines, this.pages, 'none') ?? []
      );
    });
    for (const { location } of findings.flatMap((each) => each.relatedInformation ?? [])) location.uri = this.toDocument(location.uri);
    const isImported = (): boolean => isLibraryUri(own) || this.workspace.dependants(own).length > 0;
    const caveats = summaryOf(report, { scenarios: 'skipped', isImported })
      .filter(({ kind }) => failsStrict({ kind }) || kind === 'assumed')
      .map(({ kind, text, span }): Diagnostic => {
        return { range: toRange(here(span), lines), severity: 3, code: kind, message: `${kind.replace('-', ' ')}: ${text}` };
      });
    return [...findings, ...caveats];
  }

  /** Tells the workspace which documents have changed, and returns its own URI for this one. */
  private refreshed(uri: string): string {
    for (const [each, text] of this.read) {
      if (this.host.textOf(each) === text) continue;
      this.read.delete(each);
      this.workspace.changed(each);
    }
    // A file of the library that was edited is checked as the user's own.
    const text = this.host.textOf(uri);
    return text !== undefined && text === this.libraryText(uri) ? this.toOwn(uri) : uri;
  }

  private toOwn(fileOfLibrary: string): string {
    return libraryUri(fileOfLibrary.slice(this.libraryFolder.length).replace(/\.dsys$/, ''));
  }

  private toDocument(uri: string): string {
    return isLibraryUri(uri) ? `${this.libraryFolder}${libraryPath(uri)}.dsys` : uri;
  }
}
