import * as vscode from 'vscode';
import {
  type BaseLanguageClient,
  type CancellationToken,
  ErrorCodes,
  type LanguageClientOptions,
  ResponseError,
  State,
} from 'vscode-languageclient';
import { createClient } from '#client';
import type { Basis } from '../../output/editor-api/basis.ts';
import {
  type FilesChangedParams,
  filesChangedNotification,
  type InitializationOptions,
  lensCommands,
  libraryScheme,
  type RunProgressParams,
  requests,
  runProgressNotification,
  showDetailsCommand,
} from '../../output/editor-api/messages.ts';
import { CurrentResults } from './current-results.ts';
import { MenuCommands } from './menu-commands.ts';

/** The server was stopped before it had answered. */
export class ServerStopped extends Error {
  constructor() {
    super('the language server has stopped');
  }
}

/** The language server and the connection to it. */
export class Server implements vscode.Disposable {
  private readonly client: BaseLanguageClient;
  private readonly stateChanged = new vscode.EventEmitter<State>();
  private readonly progressed = new vscode.EventEmitter<RunProgressParams>();
  private readonly menuCommands = new MenuCommands();
  private readonly filesChanged = new vscode.EventEmitter<FilesChangedParams>();
  private started: Promise<void> | undefined;
  /** The latest restart that the user has asked for. */
  private restarted: Promise<void> | undefined;

  /** Fires with the new state when the server starts, runs or stops. */
  readonly onStateChange = this.stateChanged.event;

  readonly onRunProgress: vscode.Event<RunProgressParams> = this.progressed.event;

  readonly onFilesChanged: vscode.Event<FilesChangedParams> = this.filesChanged.event;

  /** Fires for each new server, which knows nothing of the last one's runs. */
  readonly onStarted = (listener: () => void): vscode.Disposable => this.onStateChange((state) => state === State.Running && listener());

  readonly results: CurrentResults = new CurrentResults(this);

  constructor(context: vscode.ExtensionContext) {
    const clientOptions: LanguageClientOptions = {
      documentSelector: [
        { scheme: 'file', language: 'dsys' },
        { scheme: 'untitled', language: 'dsys' },
        { scheme: 'vscode-remote', language: 'dsys' },
        { scheme: 'vscode-vfs', language: 'dsys' },
        { scheme: libraryScheme, language: 'dsys' },
      ],
      outputChannelName: 'dsys',
      // Hovers also show the user's comments, so their links can run no other command.
      markdown: { isTrusted: { enabledCommands: [showDetailsCommand, lensCommands.showTopology] } },
      initializationOptions: { isExtension: true } satisfies InitializationOptions,
      middleware: this.menuCommands.middleware,
    };
    this.client = createClient(context, clientOptions);
    this.client.onNotification(runProgressNotification, (params: RunProgressParams) => this.progressed.fire(params));
    this.client.onNotification(filesChangedNotification, (params: FilesChangedParams) => this.filesChanged.fire(params));
    this.client.onDidChangeState(({ newState }) => this.stateChanged.fire(newState));
  }

  get isStarted(): boolean {
    return this.started !== undefined;
  }

  /** Starts the server once; later calls give the same promise. */
  start(): Promise<void> {
    if (!this.started) {
      this.started = this.client.start();
      this.started.catch((error: unknown) => {
        this.client.error("The dsys language server didn't start.", error, 'force');
      });
    }
    return this.started;
  }

  async stop(): Promise<void> {
    // A client that is still starting cannot be stopped.
    await this.started?.catch(() => undefined);
    try {
      if (this.client.needsStop()) await this.client.stop();
    } finally {
      this.started = undefined;
    }
  }

  restart(): Promise<void> {
    this.restarted = this.stop()
      .catch(() => this.log("The language server didn't stop in time."))
      .then(() => this.start());
    return this.restarted;
  }

  /** Sends a request when the server is up, and again after a restart. Canceling `token` cancels it there. */
  async request<Result>(method: string, params: unknown, token?: CancellationToken): Promise<Result> {
    const { client, restarted } = this;
    await restarted?.catch(() => undefined);
    await this.start();
    try {
      // An undefined token would be sent as a second parameter.
      return await (token ? client.sendRequest<Result>(method, params, token) : client.sendRequest<Result>(method, params));
    } catch (error) {
      if (restarted !== this.restarted && !token?.isCancellationRequested) return this.request(method, params, token);
      // After a crash, the same request could crash the next server too.
      throw error instanceof ResponseError && error.code === ErrorCodes.PendingResponseRejected ? new ServerStopped() : error;
    }
  }

  basisOf(uri: string): Promise<Basis> {
    return this.request(requests.basis, { uri });
  }

  /** Listens for `$/progress` reports on the caller's token. */
  onProgress(token: string, listener: (report: ProgressReport) => void): vscode.Disposable {
    return this.client.onNotification('$/progress', (message: { token: string | number; value: ProgressReport }) => {
      if (message.token === token) listener(message.value);
    });
  }

  /** Writes a line to the extension's output channel. */
  log(line: string): void {
    this.client.info(line);
  }

  dispose(): void {
    this.stateChanged.dispose();
    this.progressed.dispose();
    this.filesChanged.dispose();
    this.results.dispose();
    this.menuCommands.dispose();
  }
}

/** The value of a work-done progress notification, as far as it is used here. */
export interface ProgressReport {
  readonly kind: 'begin' | 'report' | 'end';
  /** Only present in the `begin` report. */
  readonly title?: string;
  readonly message?: string;
  /** 0 to 100. */
  readonly percentage?: number;
}
