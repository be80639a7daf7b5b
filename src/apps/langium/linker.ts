import {
  type AstNode,
  Cancellation,
  CstUtils,
  DefaultLinker,
  type FileSystemProvider,
  interruptAndCheck,
  isOperationCancelled,
  type LangiumCoreServices,
  type LangiumDocument,
  URI,
} from 'langium';
import { type Decoded, decodeOrExplain } from '../../base/decode-text.ts';
import { DocumentChecker } from './checker.ts';

/** A range of text with the node that it refers to. */
export interface ResolvedName {
  readonly start: number;
  readonly end: number;
  readonly target: AstNode;
}

export interface LinkedDocument {
  readonly names: readonly ResolvedName[];
  /** The offsets of the names that it declares. */
  readonly declared: ReadonlySet<number>;
  /** The URIs that it imports, directly or not. Missing files are among them, because creating one changes the result. */
  readonly imported: ReadonlySet<string>;
}

/** Loads the files that a document imports, and resolves its names with the checker. */
export class DsysLinker extends DefaultLinker {
  readonly checker: DocumentChecker;
  private readonly linked = new WeakMap<LangiumDocument, LinkedDocument>();

  /** The texts of the tables that `latencies` lines name. They aren't documents. */
  private readonly tables = new Map<string, Decoded | undefined>();
  private readonly files: FileSystemProvider;

  constructor(services: LangiumCoreServices) {
    super(services);
    this.files = services.shared.workspace.FileSystemProvider;
    this.checker = new DocumentChecker({
      textOf: (uri) => this.documentAt(uri)?.textDocument.getText() ?? this.tables.get(uri),
      canonicalUri: (uri) => URI.parse(uri).toString(),
    });
  }

  /** Undefined until the document is linked. */
  resultOf(document: LangiumDocument): LinkedDocument | undefined {
    return this.linked.get(document);
  }

  override async link(document: LangiumDocument, cancelToken = Cancellation.CancellationToken.None): Promise<void> {
    const uri = document.uri.toString();
    // The checker finds texts by their URIs, and would take a document that it can't find for an empty one.
    if (!this.documentAt(uri)) this.langiumDocuments().addDocument(document);
    if (this.documentAt(uri) !== document) throw new Error(`LangiumDocuments has another document with the URI ${uri}`);
    const imported = new Set(this.checker.importsOf(uri));
    for (const each of imported) {
      await interruptAndCheck(cancelToken);
      await this.load(each, cancelToken);
      for (const next of this.checker.importsOf(each)) imported.add(next);
    }
    for (const table of [uri, ...imported].flatMap((each) => this.checker.tablesOf(each)))
      this.tables.set(table, await this.readTable(table));
    const { links, declared } = this.checker.namesOf(uri);
    const names = links.flatMap(({ start, end, targetUri, targetOffset }) => {
      const root = this.documentAt(targetUri)?.parseResult.value;
      const target = targetOffset === null ? root : root && nodeAt(root, targetOffset);
      return target ? { start, end, target } : [];
    });
    this.linked.set(document, { names, declared: new Set(declared), imported });
  }

  override unlink(document: LangiumDocument): void {
    super.unlink(document);
    this.linked.delete(document);
  }

  private async load(uri: string, cancelToken: Cancellation.CancellationToken): Promise<void> {
    if (this.documentAt(uri)) return;
    const text = this.checker.libraryText(uri);
    try {
      if (text === undefined) await this.langiumDocuments().getOrCreateDocument(URI.parse(uri), cancelToken);
      else this.langiumDocuments().createDocument(URI.parse(uri), text);
    } catch (error) {
      // The checker reports the import of a file that has no document.
      if (isOperationCancelled(error)) throw error;
    }
  }

  private async readTable(uri: string): Promise<Decoded | undefined> {
    try {
      return decodeOrExplain(await this.files.readBinary(URI.parse(uri)));
    } catch {
      // The checker reports a table that has no text.
      return undefined;
    }
  }

  private documentAt(uri: string): LangiumDocument | undefined {
    return this.langiumDocuments().getDocument(URI.parse(uri));
  }
}

/** The innermost node at an offset. */
export function nodeAt(root: AstNode, offset: number): AstNode | undefined {
  return root.$cstNode && CstUtils.findLeafNodeAtOffset(root.$cstNode, offset)?.astNode;
}
