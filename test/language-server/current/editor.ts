import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import picomatch from 'picomatch';
import {
  type CodeLens,
  type Diagnostic,
  type DidChangeWatchedFilesRegistrationOptions,
  FileChangeType,
  type PublishDiagnosticsParams,
} from 'vscode-languageserver-protocol';
import { type FilesChangedParams, filesChangedNotification, type PendingDiagnostics } from '../../../src/output/editor-api/messages.ts';
import { codeAction, LspClient } from '../../support/lsp-client.ts';

const capabilities = { textDocument: { codeAction }, workspace: { didChangeWatchedFiles: { dynamicRegistration: true } } };
const watchKinds = { [FileChangeType.Created]: 1, [FileChangeType.Changed]: 2, [FileChangeType.Deleted]: 4 } as const;

/** A folder and an editor on it. As VS Code does, it reports only what the server watches, and a folder without its files. */
export class Editor {
  /** The texts of the open files, by their paths in the folder. */
  readonly buffers: Map<string, string> = new Map();
  /** Without those that the server has marked as updating. */
  readonly diagnostics: Map<string, readonly Diagnostic[]> = new Map();
  readonly notices: FilesChangedParams[] = [];
  /** They are fetched again only after an edit of their file, or when the server asks. */
  private readonly lenses = new Map<string, Promise<CodeLens[]>>();
  private version = 0;

  private constructor(
    private readonly root: string,
    readonly client: LspClient,
  ) {
    client.connection.onNotification('textDocument/publishDiagnostics', (params: PublishDiagnosticsParams & PendingDiagnostics) => {
      if (!params.pending) this.diagnostics.set(this.pathOf(params.uri), params.diagnostics);
    });
    client.connection.onNotification(filesChangedNotification, (params: FilesChangedParams) => void this.notices.push(params));
    client.connection.onRequest('workspace/codeLens/refresh', () => this.lenses.clear());
  }

  static async start(files: Readonly<Record<string, string>>): Promise<Editor> {
    const root = mkdtempSync(join(tmpdir(), 'dsys-current-'));
    for (const [path, text] of Object.entries(files)) put(join(root, 'ws (1)', path), text);
    const editor = new Editor(root, await LspClient.start(join(root, 'ws (1)'), capabilities, true));
    // The server has registered its watchers once it lists the files.
    await editor.client.request('dsys/tests', {});
    return editor;
  }

  get folder(): string {
    return join(this.root, 'ws (1)');
  }

  /** VS Code escapes more characters than the server does. */
  uriOf(path: string): string {
    return pathToFileURL(join(this.folder, path)).href.replaceAll('(', '%28').replaceAll(')', '%29');
  }

  pathOf(uri: string): string {
    return decodeURIComponent(uri).slice(decodeURIComponent(this.uriOf('')).length + 1);
  }

  has(path: string): boolean {
    return existsSync(join(this.folder, path));
  }

  listSaved(): string[] {
    return readdirSync(this.folder, { recursive: true, encoding: 'utf8' }).filter((path) => /\.\w+$/.test(path));
  }

  edit(path: string, text: string): void {
    const textDocument = { uri: this.uriOf(path), version: ++this.version };
    if (this.buffers.has(path)) this.notify('textDocument/didChange', { textDocument, contentChanges: [{ text }] });
    else this.notify('textDocument/didOpen', { textDocument: { ...textDocument, languageId: 'dsys', text } });
    this.buffers.set(path, text);
    this.lenses.delete(path);
  }

  open(path: string): void {
    if (!this.buffers.has(path)) this.edit(path, readFileSync(join(this.folder, path), 'utf8'));
  }

  close(path: string): void {
    if (this.buffers.delete(path)) this.notify('textDocument/didClose', { textDocument: { uri: this.uriOf(path) } });
  }

  write(path: string, text: string): void {
    const folder = dirname(path);
    const created = this.has(folder) ? path : folder;
    const event = this.has(path) ? ([path, FileChangeType.Changed] as const) : ([created, FileChangeType.Created] as const);
    put(join(this.folder, path), text);
    this.report(event);
  }

  delete(path: string): void {
    rmSync(join(this.folder, path), { recursive: true });
    this.report([path, FileChangeType.Deleted]);
  }

  /** @param movesBuffers whether the editor renames it, and not another program. */
  rename(from: string, to: string, movesBuffers: boolean): void {
    renameSync(join(this.folder, from), join(this.folder, to));
    for (const [path, text] of movesBuffers ? [...this.buffers] : []) {
      if (path !== from && !path.startsWith(`${from}/`)) continue;
      this.close(path);
      this.edit(to + path.slice(from.length), text);
    }
    this.report([from, FileChangeType.Deleted], [to, FileChangeType.Created]);
  }

  async shownLenses(path: string): Promise<CodeLens[]> {
    const shown = this.lenses.get(path) ?? this.fetchLenses(path);
    this.lenses.set(path, shown);
    return shown;
  }

  fetchLenses(path: string): Promise<CodeLens[]> {
    return this.client.request('textDocument/codeLens', { textDocument: { uri: this.uriOf(path) } });
  }

  /** A new folder with the files as they would be after Save All. */
  saveCopy(): string {
    const copy = mkdtempSync(join(this.root, 'copy-'));
    cpSync(this.folder, copy, { recursive: true });
    for (const [path, text] of this.buffers) put(join(copy, path), text);
    return copy;
  }

  async stop(): Promise<void> {
    await this.client.stop();
    rmSync(this.root, { recursive: true });
  }

  private report(...events: readonly (readonly [path: string, type: FileChangeType])[]): void {
    const { watchers } = this.client.registered.find(({ method }) => method === 'workspace/didChangeWatchedFiles')!
      .registerOptions as DidChangeWatchedFilesRegistrationOptions;
    const watched = events.filter(([path, type]) =>
      watchers.some(({ globPattern, kind = 7 }) => kind & watchKinds[type] && picomatch.isMatch(path, globPattern as string)),
    );
    this.notify('workspace/didChangeWatchedFiles', { changes: watched.map(([path, type]) => ({ uri: this.uriOf(path), type })) });
  }

  private notify(method: string, params: object): void {
    void this.client.connection.sendNotification(method, params);
  }
}

function put(file: string, text: string): void {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
}
