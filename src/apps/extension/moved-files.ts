import * as vscode from 'vscode';
import { followMove, type Move } from '../../output/editor-api/basis.ts';
import type { Server } from './server.ts';

/** Reports the renames in the editor and on disk, and the first save of a new file. */
export function onDidMove(server: Server, listener: (move: Move) => void): vscode.Disposable {
  return vscode.Disposable.from(
    vscode.workspace.onDidRenameFiles(({ files }) => {
      for (const { oldUri, newUri } of files) listener({ from: oldUri.toString(), to: newUri.toString() });
    }),
    server.onFilesChanged(({ moves }) => {
      for (const { from, to } of moves) listener({ from: respell(from), to: respell(to) });
    }),
    vscode.workspace.onDidSaveTextDocument((saved) => {
      const untitled = vscode.workspace.textDocuments.find((other) => other.isUntitled && isSavedAs(other, saved));
      if (untitled) listener({ from: untitled.uri.toString(), to: saved.uri.toString() });
    }),
  );
}

/** VS Code doesn't say which file a new one has become. It saves a copy, perhaps formatted, and only then closes the original. */
function isSavedAs(untitled: vscode.TextDocument, saved: vscode.TextDocument): boolean {
  const wordsOf = (document: vscode.TextDocument): string => document.getText().replace(/\s/g, '');
  return untitled.languageId === saved.languageId && wordsOf(untitled) === wordsOf(saved);
}

/** The server has its own spelling for a file that the editor has never named. */
export function respell(uri: string): string {
  return vscode.Uri.parse(uri).toString();
}

/** Plain data with the new URIs of its files. It is the same object if none has moved. */
export function withMove<Data>(data: Data, move: Move): Data {
  let hasMoved = false;
  const text = JSON.stringify(data, (key, value: unknown) => {
    if (typeof value !== 'string' || (key !== 'uri' && key !== 'file') || !/^[\w-]{2,}:/.test(value)) return value;
    const before = respell(value);
    const after = followMove(before, move);
    hasMoved ||= after !== before;
    return after;
  });
  return hasMoved ? JSON.parse(text) : data;
}
