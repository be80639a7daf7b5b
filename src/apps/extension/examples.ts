import * as vscode from 'vscode';
import { bundledTexts } from './bundled-texts.ts';
import { exists } from './exists.ts';
import { listExamples, listTemplates, type Starter } from './starters.ts';

/** `dsys.openExample` and `dsys.newFile` copy a bundled file into the workspace. Without its name, they ask for one. */
export function registerExamples(context: vscode.ExtensionContext): vscode.Disposable {
  return vscode.Disposable.from(
    vscode.commands.registerCommand('dsys.openExample', (name?: unknown) =>
      openCopy(bundledTexts(context).then(listExamples), name, {
        title: 'Open Example',
        placeHolder: 'Search by product, protocol or topic',
      }),
    ),
    vscode.commands.registerCommand('dsys.newFile', (name?: unknown) =>
      openCopy(bundledTexts(context).then(listTemplates), name, { title: 'New dsys File', placeHolder: 'What do you want to describe?' }),
    ),
  );
}

async function openCopy(starters: Promise<Starter[]>, name: unknown, options: vscode.QuickPickOptions): Promise<vscode.Uri | undefined> {
  const chosen =
    typeof name === 'string'
      ? (await starters).find(({ label }) => label === name)
      : await vscode.window.showQuickPick(starters, { ...options, matchOnDescription: true, matchOnDetail: true });
  if (!chosen) return undefined;
  const folder = chooseFolder();
  const uri = folder && (await createCopy(folder, chosen));
  // An untitled file without a name makes VS Code ask where to save it.
  const document = await (uri
    ? vscode.workspace.openTextDocument(uri)
    : vscode.workspace.openTextDocument({ language: 'dsys', content: chosen.text }));
  await vscode.window.showTextDocument(document, { preview: false, selection: new vscode.Range(0, 0, 0, 0) });
  return document.uri;
}

/** The workspace folder in which the user works, if it can be written. */
function chooseFolder(): vscode.Uri | undefined {
  const active = vscode.window.activeTextEditor?.document.uri;
  const folder = (active && vscode.workspace.getWorkspaceFolder(active)) ?? vscode.workspace.workspaceFolders?.[0];
  return folder && vscode.workspace.fs.isWritableFileSystem(folder.uri.scheme) ? folder.uri : undefined;
}

/** Takes the first free name. Undefined if the folder refuses the file. */
async function createCopy(folder: vscode.Uri, { label, text }: Starter): Promise<vscode.Uri | undefined> {
  const name = label.split('/').at(-1);
  let uri = vscode.Uri.joinPath(folder, `${name}.dsys`);
  for (let number = 2; await isTaken(uri); number++) uri = vscode.Uri.joinPath(folder, `${name}-${number}.dsys`);
  const edit = new vscode.WorkspaceEdit();
  // Unlike `writeFile`, this fails if another program has created the file meanwhile.
  edit.createFile(uri, { overwrite: false, contents: new TextEncoder().encode(text) });
  return (await vscode.workspace.applyEdit(edit)) ? uri : undefined;
}

/** A file that was deleted may still be open with unsaved edits. */
async function isTaken(uri: vscode.Uri): Promise<boolean> {
  return vscode.workspace.textDocuments.some((open) => open.isDirty && open.uri.toString() === uri.toString()) || exists(uri);
}
