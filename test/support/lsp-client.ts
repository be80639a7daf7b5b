import { type ChildProcess, spawn } from 'node:child_process';
import { fileURLToPath, pathToFileURL } from 'node:url';
import {
  type CancellationToken,
  createMessageConnection,
  type MessageConnection,
  StreamMessageReader,
  StreamMessageWriter,
} from 'vscode-jsonrpc/node';
import type { ClientCapabilities, Diagnostic, Position, PublishDiagnosticsParams, Range } from 'vscode-languageserver-protocol';
import { serverFlags } from '../../src/apps/extension/server-flags.ts';
import type { InitializationOptions, PendingDiagnostics } from '../../src/output/editor-api/messages.ts';

const server = fileURLToPath(new URL('../../dist/server/server.cjs', import.meta.url));

/** The capability that editors have for quick fixes. */
export const codeAction = { codeActionLiteralSupport: { codeActionKind: { valueSet: ['quickfix'] } } };

/** What the VS Code extension says of itself, as far as the server treats it as such. */
const extension = {
  capabilities: { textDocument: { codeAction, completion: { completionItem: { snippetSupport: true } } } } satisfies ClientCapabilities,
  initializationOptions: { isExtension: true } satisfies InitializationOptions,
};

/** A client of the language server as a process, speaking over stdio as editors do. */
export class LspClient {
  private readonly published = new Map<string, { version?: number; diagnostics: Diagnostic[] }>();
  private readonly waiting: {
    uri: string;
    accept: (published: { version?: number; diagnostics: Diagnostic[] }) => boolean;
    resolve: (diagnostics: Diagnostic[]) => void;
  }[] = [];
  private readonly awaitingRefresh: (() => void)[] = [];
  private version = 0;
  /** Told of diagnostics that come while their file is still being checked. All else here waits for those that are complete. */
  onPending: (diagnostics: Diagnostic[]) => void = () => undefined;
  /** How often the server has asked for its inlay hints to be fetched anew. */
  refreshes = 0;
  exited = false;
  /** What the server has had the editor show in a message. */
  readonly messages: { readonly type: number; readonly message: string }[] = [];
  /** What the server has asked to be told of. */
  readonly registered: { readonly method: string; readonly registerOptions?: unknown }[] = [];

  private constructor(
    readonly child: ChildProcess,
    readonly connection: MessageConnection,
  ) {
    connection.onNotification('textDocument/publishDiagnostics', (params: PublishDiagnosticsParams & PendingDiagnostics) => {
      if (params.pending) {
        this.onPending(params.diagnostics);
        return;
      }
      this.published.set(params.uri, params);
      for (const entry of [...this.waiting]) {
        if (entry.uri !== params.uri || !entry.accept(params)) continue;
        this.waiting.splice(this.waiting.indexOf(entry), 1);
        entry.resolve(params.diagnostics);
      }
    });
    connection.onNotification('window/showMessage', (params: { type: number; message: string }) => {
      this.messages.push(params);
    });
    connection.onRequest('workspace/codeLens/refresh', () => null);
    connection.onRequest('workspace/inlayHint/refresh', () => {
      this.refreshes++;
      for (const resolve of this.awaitingRefresh.splice(0)) resolve();
      return null;
    });
    connection.onRequest('client/registerCapability', ({ registrations }: { registrations: readonly { readonly method: string }[] }) => {
      this.registered.push(...registrations);
      return null;
    });
    child.on('exit', () => {
      this.exited = true;
    });
  }

  /** Starts a server for our extension, or for an editor with these capabilities. */
  static async start(folder?: string, capabilities?: ClientCapabilities, isExtension = false, script = server): Promise<LspClient> {
    const child = spawn(process.execPath, [...serverFlags, script, '--stdio'], { stdio: ['pipe', 'pipe', 'inherit'] });
    if (!child.stdout || !child.stdin) throw new Error('the server has no streams');
    const connection = createMessageConnection(new StreamMessageReader(child.stdout), new StreamMessageWriter(child.stdin));
    const client = new LspClient(child, connection);
    connection.listen();
    const workspaceFolders = folder ? [{ uri: pathToFileURL(folder).href, name: 'test' }] : null;
    await connection.sendRequest('initialize', {
      processId: process.pid,
      rootUri: null,
      ...(capabilities ? { capabilities, initializationOptions: { isExtension } } : extension),
      workspaceFolders,
    });
    await connection.sendNotification('initialized', {});
    return client;
  }

  /** Opens a text and resolves with its diagnostics. */
  open(uri: string, text: string, languageId = 'dsys'): Promise<Diagnostic[]> {
    const version = ++this.version;
    const published = this.diagnosticsOf(uri, version);
    void this.connection.sendNotification('textDocument/didOpen', { textDocument: { uri, languageId, version, text } });
    return published;
  }

  /** Replaces a text and resolves with the diagnostics of the new one. */
  change(uri: string, text: string): Promise<Diagnostic[]> {
    const version = ++this.version;
    const published = this.diagnosticsOf(uri, version);
    void this.connection.sendNotification('textDocument/didChange', { textDocument: { uri, version }, contentChanges: [{ text }] });
    return published;
  }

  /** Types text at a position, as an editor sends it. */
  type(uri: string, position: Position, text: string): Promise<Diagnostic[]> {
    return this.replace(uri, { start: position, end: position }, text);
  }

  /** Replaces a part of a text and resolves with the diagnostics of the new one. */
  replace(uri: string, range: Range, text: string): Promise<Diagnostic[]> {
    const version = ++this.version;
    const published = this.diagnosticsOf(uri, version);
    void this.connection.sendNotification('textDocument/didChange', { textDocument: { uri, version }, contentChanges: [{ range, text }] });
    return published;
  }

  /** The diagnostics of any file, as soon as they are published. */
  diagnosticsOf(uri: string, version?: number): Promise<Diagnostic[]> {
    const known = this.published.get(uri);
    if (known && version === undefined) return Promise.resolve(known.diagnostics);
    return new Promise((resolve) =>
      this.waiting.push({ uri, accept: (published) => version === undefined || published.version === version, resolve }),
    );
  }

  /** The next diagnostics of a file that satisfy a condition. */
  next(uri: string, accept: (diagnostics: readonly Diagnostic[]) => boolean): Promise<Diagnostic[]> {
    return new Promise((resolve) => this.waiting.push({ uri, accept: (published) => accept(published.diagnostics), resolve }));
  }

  /** The next time that the server asks for its inlay hints to be fetched anew. */
  nextRefresh(): Promise<void> {
    return new Promise((resolve) => this.awaitingRefresh.push(resolve));
  }

  request<Result>(method: string, params: unknown, token?: CancellationToken): Promise<Result> {
    return token ? this.connection.sendRequest<Result>(method, params, token) : this.connection.sendRequest<Result>(method, params);
  }

  /** Shuts the server down in order and resolves with its exit code. */
  async stop(): Promise<number | null> {
    const ended = new Promise<number | null>((resolve) => this.child.once('exit', resolve));
    await this.connection.sendRequest('shutdown');
    await this.connection.sendNotification('exit');
    const code = await ended;
    this.connection.dispose();
    return code;
  }
}
