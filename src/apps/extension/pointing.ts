// The editor's half of pointing: it tells the panel where the cursor is, and marks what the user points at there.

import * as vscode from 'vscode';
import { type FromPanel, isMessage, protocolVersion, type ToPanel } from '../../output/editor-api/panel-messages.ts';
import type { SourceRange } from '../../output/editor-api/view-model.ts';

/** @param isCurrent whether the panel's places are those of the text. A keystroke moves the cursor before the panel hears of the edit. */
export function connectPointing(panel: vscode.WebviewPanel, isCurrent: () => Promise<boolean>): void {
  const decoration = vscode.window.createTextEditorDecorationType({
    backgroundColor: new vscode.ThemeColor('editor.wordHighlightStrongBackground'),
    outline: '1px solid',
    outlineColor: new vscode.ThemeColor('focusBorder'),
  });
  let isClosed = false;
  const cursor = vscode.window.onDidChangeTextEditorSelection(async ({ textEditor: { document, selection } }) => {
    if (document.languageId !== 'dsys' || !panel.visible) return;
    const { line, character } = selection.active;
    const message: ToPanel = { version: protocolVersion, type: 'point', place: { uri: document.uri.toString(), line, character } };
    if ((await isCurrent()) && !isClosed) void panel.webview.postMessage(message);
  });
  panel.webview.onDidReceiveMessage((message: FromPanel) => {
    if (isMessage(message) && message.type === 'mark') mark(decoration, message.range);
  });
  panel.onDidChangeViewState(() => panel.visible || mark(decoration, null));
  panel.onDidDispose(() => {
    isClosed = true;
    vscode.Disposable.from(decoration, cursor).dispose();
  });
}

function mark(decoration: vscode.TextEditorDecorationType, range: SourceRange | null): void {
  for (const editor of vscode.window.visibleTextEditors) {
    const isOwn = range?.uri === editor.document.uri.toString();
    editor.setDecorations(decoration, isOwn ? [new vscode.Range(range.line, range.character, range.endLine, range.endCharacter)] : []);
  }
}
