import * as vscode from 'vscode';
import type { BaseLanguageClient, CancellationToken, LanguageClientOptions, State } from 'vscode-languageclient';
import { createClient } from '#client';
import {
  type InitializationOptions,
  lensCommands,
  libraryScheme,
  type RunProgressParams,
  runProgressNotification,
  showDetailsCommand,
} from '../../output/editor-api/messages.ts';
import { MenuCommands } from './menu-commands.ts';

/** The language server and the connection to it. */
export class Server implements vscode.Disposable {
  private readonly client: BaseLanguageClient;
  private readonly stateChanged = new vscode.EventEmitter<State>();
  private readonly progressed = new vscode.EventEmitter<RunProgressParams>();
  private readonly menuCommands = new MenuCommands();
  private started: Promise<void> | undefined;

  /** Fires with the new state when the server starts, runs or stops. */
  readonly onStateChange = this.stateChanged.event;

  readonly onRunProgress: vscode.Event<RunProgressParams> = this.progressed.event;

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
    if (this.client.needsStop()) await this.client.stop();
    this.started = undefined;
  }

  async restart(): Promise<void> {
    await this.stop();
    await this.start();
  }

  /** Sends a request when the server is up; canceling `token` cancels it there. */
  async request<Result>(method: string, params: unknown, token?: CancellationToken): Promise<Result> {
    await this.start();
    // An undefined token would be sent as a second parameter.
    return token ? this.client.sendRequest<Result>(method, params, token) : this.client.sendRequest<Result>(method, params);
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
