import * as vscode from 'vscode';
import {
  BrowserMessageReader,
  BrowserMessageWriter,
  DidChangeWatchedFilesNotification,
  FileChangeType,
  LanguageClient,
  type LanguageClientOptions,
  State,
} from 'vscode-languageclient/browser';
import { decodeOrExplain } from '../../base/decode-text.ts';
import { hasWorkload, isYamlFile, manifestFiles, manifestLanguage, manifestLimits } from '../../output/editor-api/manifests.ts';
import { type FileText, type FileTexts, fileNotifications, type WantedFile, type WebStart } from '../../output/editor-api/web-start.ts';
import { bundledTexts } from './bundled-texts.ts';

/** The part of the browser's Worker API that is used here. */
type ServerWorker = ConstructorParameters<typeof BrowserMessageReader>[0] & { postMessage(message: unknown): void; terminate(): void };
declare const Worker: new (address: string, options: { readonly name: string }) => ServerWorker;
/** The path of the script that has the language server. The build defines it. */
declare const sharedBundle: string;

/** The limit on workspace files that are read up front. Other files are still checked when they are opened. */
const maxFiles = 2_000;
const pattern = '**/{*.dsys,dsys.json}';

/** Creates a client that runs the server as a web worker. The worker can't read files, so the extension sends them. */
export function createClient(context: vscode.ExtensionContext, options: LanguageClientOptions): LanguageClient {
  const script = vscode.Uri.joinPath(context.extensionUri, sharedBundle).toString(true);
  let worker: ServerWorker | undefined;
  /** The server asks for the tables and maps that it needs. */
  const wanted = new Set<string>();
  const connect = async () => {
    const start: WebStart = { script, texts: await bundledTexts(context) };
    worker?.terminate();
    worker = new Worker(script, { name: 'dsys' });
    worker.postMessage(start);
    return { reader: new BrowserMessageReader(worker), writer: new BrowserMessageWriter(worker) };
  };
  const tell = (files: readonly FileText[]): Promise<void> =>
    client.sendNotification(fileNotifications.texts, { files } satisfies FileTexts);
  /** Sends files to the server and reports them as newly created. */
  const tellNew = async (uris: readonly vscode.Uri[]): Promise<void> => {
    const files = (await Promise.all(uris.map(fileText))).filter(([, text]) => text !== null);
    if (files.length === 0) return;
    await tell(files);
    await client.sendNotification(DidChangeWatchedFilesNotification.method, {
      changes: files.map(([uri]) => ({ uri, type: FileChangeType.Created })),
    });
  };
  const client = new LanguageClient('dsys', 'dsys', connect, {
    ...options,
    documentSelector: [...(options.documentSelector ?? []), ...folderSchemes().map((scheme) => ({ scheme, language: 'dsys' }))],
    middleware: {
      ...options.middleware,
      didOpen: async (document, next) => {
        await next(document);
        if (document.languageId !== manifestLanguage || document.isUntitled || !hasWorkload(document.getText())) return;
        const neighbors = new vscode.RelativePattern(vscode.Uri.joinPath(document.uri, '..'), manifestFiles);
        await tellNew(await vscode.workspace.findFiles(neighbors, null, manifestLimits.files + 1));
      },
      workspace: {
        didChangeWatchedFile: async (event, next) => {
          const uri = vscode.Uri.parse(event.uri);
          const isRead = /\.dsys$|\/dsys\.json$/i.test(uri.path) || isYamlFile(uri.path) || wanted.has(uri.toString());
          if (isRead || event.type === FileChangeType.Deleted) await tell([await fileText(uri)]);
          else if (event.type === FileChangeType.Created && (await isFolder(uri)))
            await tellNew(await filesIn(new vscode.RelativePattern(uri, pattern)));
          await next(event);
        },
        didChangeWorkspaceFolders: async (event, next) => {
          await next(event);
          for (const folder of event.added) await tellNew(await filesIn(new vscode.RelativePattern(folder, pattern)));
        },
      },
    },
  });
  client.onNotification(fileNotifications.wanted, ({ uri }: WantedFile) => {
    const file = vscode.Uri.parse(uri);
    wanted.add(file.toString());
    return tellNew([file]);
  });
  client.onDidChangeState(async ({ newState }) => {
    if (newState === State.Running) await tellNew(await filesIn(pattern));
  });
  context.subscriptions.push({ dispose: () => worker?.terminate() });
  return client;
}

/** In a browser, workspace folders can have any URI scheme. */
function folderSchemes(): string[] {
  return [...new Set(vscode.workspace.workspaceFolders?.map(({ uri }) => uri.scheme))];
}

function filesIn(files: vscode.GlobPattern): Thenable<vscode.Uri[]> {
  return vscode.workspace.findFiles(files, '**/{node_modules,dist,out}/**', maxFiles);
}

function isFolder(uri: vscode.Uri): Thenable<boolean> {
  return vscode.workspace.fs.stat(uri).then(
    ({ type }) => type === vscode.FileType.Directory,
    () => false,
  );
}

async function fileText(uri: vscode.Uri): Promise<FileText> {
  try {
    return [uri.toString(), decodeOrExplain(await vscode.workspace.fs.readFile(uri))];
  } catch {
    return [uri.toString(), null];
  }
}
