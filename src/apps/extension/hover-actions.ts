import * as vscode from 'vscode';
import type { ActionParams } from '../../output/editor-api/messages.ts';
import { runActionCommand } from '../../output/editor-api/messages.ts';

export function registerHoverActions(): vscode.Disposable {
  return vscode.commands.registerCommand(runActionCommand, async ({ uri, line, character, title }: ActionParams) => {
    const document = vscode.workspace.textDocuments.find(
      (each) => each.languageId === 'dsys' && each.uri.toString() === vscode.Uri.parse(uri).toString(),
    );
    if (document === undefined) return;
    const range = new vscode.Range(line, character, line, character);
    const actions = await vscode.commands.executeCommand<vscode.CodeAction[]>('vscode.executeCodeActionProvider', document.uri, range);
    const { edit, command } = actions.find((action) => action.title === title) ?? {};
    if (edit) await vscode.workspace.applyEdit(edit);
    else if (command) await vscode.commands.executeCommand(command.command, ...(command.arguments ?? []));
    else void vscode.window.showInformationMessage('The file has changed, so this action is no longer available.');
  });
}
