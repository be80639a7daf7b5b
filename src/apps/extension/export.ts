import * as vscode from 'vscode';
import { type ExportFormatInfo, type ExportParams, type ExportResult, requests } from '../../output/editor-api/messages.ts';
import type { RunPanel, ShownRun } from './run-panel.ts';
import type { Server } from './server.ts';

/** Choices that a caller can pass instead of prompting the user. */
export interface ExportChoice {
  readonly format?: string;
  readonly target?: vscode.Uri;
}

/**
 * `dsys.exportRun`: writes the run that the panel shows as a trace, or in another tool's format. At most it repeats a run that was allowed, so it needs no trust.
 * Resolves with the file, with nothing when the user canceled or there is no run.
 */
export function registerExport(server: Server, panel: RunPanel): vscode.Disposable {
  const exportRun = async (choice?: ExportChoice): Promise<vscode.Uri | undefined> => {
    const { shownRun: run, run: view } = panel;
    if (!run || !view) {
      void vscode.window.showInformationMessage('Run a simulation first. Then you can export the run in the panel.');
      return undefined;
    }
    try {
      const format = await chooseFormat(server, choice?.format);
      const target = format && (choice?.target ?? (await chooseTarget(run, format)));
      if (!format || !target) return undefined;
      const { bytes, truncated, cancelled } = await rendered(server, run, format, () => panel.complete(view, 'everything'));
      if (cancelled) return undefined;
      await vscode.workspace.fs.writeFile(target, bytes);
      void told(target, format, truncated);
      return target;
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error);
      void vscode.window.showErrorMessage(`Couldn't export the run: ${reason}`);
      return undefined;
    }
  };
  panel.onExport = () => void exportRun();
  return vscode.commands.registerCommand('dsys.exportRun', (choice?: unknown) =>
    // When invoked from an editor's title bar, the command receives that editor as its argument.
    exportRun(typeof choice === 'object' && choice !== null && 'format' in choice ? (choice as ExportChoice) : undefined),
  );
}

async function chooseFormat(server: Server, wanted: string | undefined): Promise<ExportFormatInfo | undefined> {
  const formats = await server.request<readonly ExportFormatInfo[]>(requests.exportFormats, {});
  if (wanted !== undefined) {
    const format = formats.find(({ format: name }) => name === wanted);
    if (!format) throw new Error(`unknown format ${wanted}`);
    return format;
  }
  const items = formats.map((info) => ({ label: info.title, description: info.opensIn, info }));
  const item = await vscode.window.showQuickPick(items, { title: 'Export Run', placeHolder: 'Format', matchOnDescription: true });
  return item?.info;
}

/** Asks for the target file, suggesting the specification's folder if it has one. */
function chooseTarget({ uri, scenario, seed }: ShownRun, { title, ending }: ExportFormatInfo): Thenable<vscode.Uri | undefined> {
  const source = vscode.Uri.parse(uri);
  const name = `${scenario}-seed${seed}.${ending}`;
  const besides = source.scheme === 'untitled' ? {} : { defaultUri: vscode.Uri.joinPath(source, '..', name) };
  return vscode.window.showSaveDialog({ ...besides, title: 'Export Run', saveLabel: 'Export', filters: { [title]: [ending] } });
}

interface Rendered {
  readonly bytes: Uint8Array;
  readonly truncated: boolean;
  readonly cancelled: boolean;
}

/** Fetches the export in chunks while showing a cancellable progress notification. */
function rendered(
  server: Server,
  { digest }: ShownRun,
  { format, title }: ExportFormatInfo,
  record: () => Promise<unknown>,
): Thenable<Rendered> {
  const options = { location: vscode.ProgressLocation.Notification, title: `Exporting: ${title}`, cancellable: true };
  return vscode.window.withProgress(options, async (progress, cancel) => {
    await record();
    const chunks: string[] = [];
    for (let begin = true, size = 0; ; begin = false) {
      const params: ExportParams = { digest, format, begin };
      const piece = await server.request<ExportResult | null>(requests.exportRun, params);
      if (!piece) throw new Error('its events are gone; run it again');
      chunks.push(piece.text);
      size += piece.text.length;
      if (cancel.isCancellationRequested || !piece.more) {
        return {
          bytes: new Uint8Array(await new Blob(chunks).arrayBuffer()),
          truncated: piece.truncated,
          cancelled: cancel.isCancellationRequested,
        };
      }
      progress.report({ message: `${Math.round(size / 1e6)} MB` });
    }
  });
}

async function told(target: vscode.Uri, { title }: ExportFormatInfo, truncated: boolean): Promise<void> {
  const name = target.path.split('/').at(-1);
  const rest = truncated ? ' The file holds only the first events: the run had more than the editor keeps.' : '';
  const open = 'Open';
  const answer = await vscode.window.showInformationMessage(`Saved ${name} (${title}).${rest}`, open);
  if (answer === open) await vscode.commands.executeCommand('vscode.open', target);
}
