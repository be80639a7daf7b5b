import {
  BrowserMessageReader,
  BrowserMessageWriter,
  type CancellationToken,
  createMessageConnection,
  type InitializeParams,
  type MessageConnection,
  type PublishDiagnosticsParams,
} from 'vscode-languageserver-protocol/browser';
import { h } from '../../src/apps/panel/shared/dom.ts';
import type { BundledTexts } from '../../src/base/bundled-texts.ts';
import { type RunProgressParams, runProgressNotification } from '../../src/output/editor-api/messages.ts';

export interface ServerEvents {
  readonly onDiagnostics: (params: PublishDiagnosticsParams) => void;
  readonly onProgress: (message: string) => void;
  readonly onFailure: (reason: string) => void;
}

export const progressToken = 'run';

const initialization: InitializeParams = {
  processId: null,
  rootUri: null,
  capabilities: {
    textDocument: {
      completion: { completionItem: { snippetSupport: true } },
      codeAction: { codeActionLiteralSupport: { codeActionKind: { valueSet: ['quickfix'] } } },
    },
  },
};

/** The language server, which runs in the workers of a sandboxed frame (see frames/engine.ts). */
export class Server {
  private readonly frame = h('iframe', { src: 'engine.html', sandbox: 'allow-scripts', hidden: true, title: 'dsys' });
  private readonly stopped = new AbortController();
  private readonly connection: MessageConnection;
  private readonly ready: Promise<void>;

  onRunProgress: (params: RunProgressParams) => void = () => undefined;

  constructor(texts: BundledTexts, events: ServerEvents) {
    const { port1, port2 } = new MessageChannel();
    const { frame } = this;
    // A sandboxed frame has no origin that could be named.
    frame.addEventListener('load', () => frame.contentWindow?.postMessage({ texts }, '*', [port2]), { once: true });
    const onMessage = ({ source, data }: MessageEvent<{ readonly failure: unknown }>): void => {
      if (source === frame.contentWindow) events.onFailure(String(data.failure));
    };
    window.addEventListener('message', onMessage, { signal: this.stopped.signal });
    document.body.append(frame);

    const connection = createMessageConnection(new BrowserMessageReader(port1), new BrowserMessageWriter(port1));
    connection.onNotification('textDocument/publishDiagnostics', events.onDiagnostics);
    connection.onNotification(runProgressNotification, (params: RunProgressParams) => this.onRunProgress(params));
    connection.onUnhandledProgress(({ value }: { readonly value: { readonly message?: string } }) => {
      if (value.message) events.onProgress(value.message);
    });
    connection.listen();
    this.connection = connection;
    this.ready = connection.sendRequest('initialize', initialization).then(() => connection.sendNotification('initialized', {}));
  }

  async request<Result>(method: string, params: object, token?: CancellationToken): Promise<Result> {
    await this.ready;
    // An undefined token would be sent as a second parameter.
    return token ? this.connection.sendRequest<Result>(method, params, token) : this.connection.sendRequest<Result>(method, params);
  }

  notify(method: string, params: object): void {
    // This only fails after `stop`, when nobody is waiting for the effect.
    this.ready.then(() => this.connection.sendNotification(method, params)).catch(() => undefined);
  }

  /** Ends all workers, whatever they are doing, and rejects the pending requests. */
  stop(): void {
    this.stopped.abort();
    this.connection.dispose();
    this.frame.remove();
  }
}
