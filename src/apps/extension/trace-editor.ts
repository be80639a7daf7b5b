// Opens a trace file in the panel's page. It runs no code, so it needs neither the language server nor a trusted workspace.

import * as vscode from 'vscode';
import { toStoredView } from '../../output/editor-api/stored-run.ts';
import type { FromTracePage, ToTracePage } from '../../output/editor-api/trace-editor-messages.ts';
import { listParts, type TracePart } from '../../stored/trace/read-in-parts.ts';
import type { TraceHeader } from '../../stored/trace/trace-file.ts';
import { TraceFileError } from '../../stored/trace/trace-reader.ts';
import { exists } from './exists.ts';
import { savePicture } from './panel-actions.ts';
import { panelHtml } from './panel-html.ts';
import type { RunChoice } from './run.ts';

/** As in package.json. */
const viewType = 'dsys.trace';

export function registerTraceEditor(context: vscode.ExtensionContext, log: (problem: string) => void): vscode.Disposable {
  const provider: vscode.CustomReadonlyEditorProvider = {
    openCustomDocument: (uri) => ({ uri, dispose: () => undefined }),
    resolveCustomEditor: ({ uri }, panel) => new TraceEditor(context, uri, panel, log).open(),
  };
  return vscode.window.registerCustomEditorProvider(viewType, provider, { supportsMultipleEditorsPerDocument: true });
}

class TraceEditor {
  private readonly name: string;
  /** VS Code discards a hidden page, so this is sent again whenever the page loads. */
  private shown: ToTracePage | undefined;
  private part: TracePart | undefined;
  private source: vscode.Uri | undefined;
  private isListening = false;
  /** Set once the page has failed on the pictures of the file, which a build with the same version but other code may have written. */
  private isPlain = false;
  private loading = new AbortController();

  constructor(
    private readonly context: vscode.ExtensionContext,
    private readonly uri: vscode.Uri,
    private readonly panel: vscode.WebviewPanel,
    private readonly log: (problem: string) => void,
  ) {
    this.name = uri.path.split('/').at(-1) ?? '';
  }

  open(): void {
    const { panel, uri } = this;
    const assets = vscode.Uri.joinPath(this.context.extensionUri, 'dist/panel');
    panel.webview.options = { enableScripts: true, localResourceRoots: [assets] };
    panel.webview.onDidReceiveMessage((message: FromTracePage) => this.receive(message));
    panel.webview.html = panelHtml(panel.webview, assets, 'trace');
    const watcher = vscode.workspace.createFileSystemWatcher(new vscode.RelativePattern(vscode.Uri.joinPath(uri, '..'), '*'));
    const follow = (changed: vscode.Uri): void => void (changed.path === uri.path && this.load());
    watcher.onDidChange(follow);
    watcher.onDidCreate(follow);
    panel.onDidDispose(() => {
      watcher.dispose();
      this.loading.abort();
    });
    void this.load();
  }

  private async load(): Promise<void> {
    this.loading.abort();
    this.loading = new AbortController();
    const { signal } = this.loading;
    try {
      for await (const part of listParts(await vscode.workspace.fs.readFile(this.uri), signal)) {
        const source = await findSource(this.uri, part.file.header);
        if (signal.aborted) return;
        this.part = part;
        this.source = source;
        this.draw();
      }
    } catch (error) {
      if (signal.aborted) return;
      const reason = error instanceof TraceFileError ? error.message : `can't be read: ${error instanceof Error ? error.message : error}`;
      this.send({ type: 'unreadable', reason: `\`${this.name}\` ${reason}. To see its text, use Reopen Editor With….` });
    }
  }

  private draw(): void {
    const release = this.isPlain ? '' : this.context.extension.packageJSON.version;
    if (this.part) this.send({ type: 'run', run: toStoredView(this.part, release), hasSource: this.source !== undefined });
  }

  private send(message: ToTracePage | undefined): void {
    this.shown = message;
    if (message && this.isListening) void this.panel.webview.postMessage(message);
  }

  private receive(message: FromTracePage): void {
    switch (message.type) {
      case 'ready':
        this.isListening = true;
        this.send(this.shown);
        break;
      case 'runSource':
        void this.runSource();
        break;
      case 'picture':
        void savePicture(message.svg, this.name.replace(/\.trace$/, ''), this.uri.toString());
        break;
      case 'problem':
        this.log(`${this.name}: ${message.message}`);
        if (this.isPlain) break;
        this.isPlain = true;
        this.draw();
        break;
    }
  }

  private async runSource(): Promise<void> {
    if (!this.part || !this.source) return;
    const { system, scenario, seed, variant } = this.part.file.header;
    const choice: RunChoice = { system, scenario, seed, ...(variant !== null && { variant }) };
    await vscode.window.showTextDocument(this.source, { preview: false });
    await vscode.commands.executeCommand('dsys.run', this.source, choice);
  }
}

/** Looks beside the trace and in the workspace. The editor can't repeat a run with other constants or another schedule. */
async function findSource(trace: vscode.Uri, { file, constants, schedule }: TraceHeader): Promise<vscode.Uri | undefined> {
  if (constants.length > 0 || schedule !== undefined || !file.endsWith('.dsys')) return undefined;
  const folders = [vscode.Uri.joinPath(trace, '..'), ...(vscode.workspace.workspaceFolders ?? []).map(({ uri }) => uri)];
  const paths = [file, file.split('/').at(-1) ?? ''].filter((path) => !path.split(/[/\\]/).includes('..'));
  for (const uri of paths.flatMap((path) => folders.map((folder) => vscode.Uri.joinPath(folder, path)))) if (await exists(uri)) return uri;
  return undefined;
}
