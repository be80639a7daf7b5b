// What the panel has the editor do.

import * as vscode from 'vscode';
import type { SourcePlace } from '../../output/editor-api/view-model.ts';

export function editorsOf(uri: string | undefined): readonly vscode.TextEditor[] {
  return vscode.window.visibleTextEditors.filter((editor) => editor.document.uri.toString() === uri);
}

/** Reveals a location in the editor that already shows the file, or else beside the panel. */
export async function reveal(place: SourcePlace, keepsFocus: boolean, panel: vscode.ViewColumn | undefined): Promise<void> {
  const position = new vscode.Position(place.line, place.character);
  const uri = vscode.Uri.parse(place.uri);
  await vscode.window.showTextDocument(uri, {
    viewColumn:
      editorsOf(uri.toString())[0]?.viewColumn ?? (panel === vscode.ViewColumn.One ? vscode.ViewColumn.Two : vscode.ViewColumn.One),
    selection: new vscode.Range(position, position),
    preserveFocus: keepsFocus,
  });
}

/** Asks where to save a picture, suggesting the source's folder, and writes it. */
export async function savePicture(svg: string, title: string, source: string | undefined): Promise<void> {
  const name = `${title.replace(/^\w+: /, '').replace(/[^\p{L}\p{N}._-]+/gu, '-')}.svg`;
  const folder = source?.startsWith('file:')
    ? vscode.Uri.joinPath(vscode.Uri.parse(source), '..')
    : vscode.workspace.workspaceFolders?.[0]?.uri;
  const target = await vscode.window.showSaveDialog({
    title: 'Save picture',
    filters: { SVG: ['svg'] },
    ...(folder ? { defaultUri: vscode.Uri.joinPath(folder, name) } : {}),
  });
  if (target) await vscode.workspace.fs.writeFile(target, new TextEncoder().encode(svg));
}
