import * as vscode from 'vscode';
import { type PreviewParams, previewCommand, type RepairResult, repairCommand, requests } from '../../output/editor-api/messages.ts';
import { fileOf } from './active-file.ts';
import type { Server } from './server.ts';

/** `dsys.repair`: searches for a repair, and shows it in the system view. An edit ends the search. */
export function registerRepair(server: Server): vscode.Disposable {
  return vscode.commands.registerCommand(repairCommand, async (file?: unknown) => {
    const uri = fileOf(file)?.toString();
    const repair = uri === undefined ? null : await search(server, uri);
    if (uri === undefined || repair === null) return;
    const { preview, systems } = repair;
    const system = systems.find(({ outcome }) => outcome !== 'sound')?.system;
    if (preview) await vscode.commands.executeCommand(previewCommand, { uri, system, preview } satisfies PreviewParams);
    else void vscode.window.showInformationMessage(systems.length > 0 ? 'No system needs a repair.' : 'Fix the language errors first.');
  });
}

/** Null if the user has canceled it. */
async function search(server: Server, uri: string): Promise<RepairResult | null> {
  const workDoneToken = `repair ${uri}`;
  const options = { location: vscode.ProgressLocation.Notification, title: 'Searching for a repair', cancellable: true };
  return vscode.window.withProgress(options, async (progress, cancel) => {
    const listening = server.onProgress(workDoneToken, ({ message = '' }) => progress.report({ message }));
    try {
      return await server.request<RepairResult | null>(requests.repair, { uri, workDoneToken }, cancel);
    } catch (error) {
      if (cancel.isCancellationRequested) return null;
      throw error;
    } finally {
      listening.dispose();
    }
  });
}
