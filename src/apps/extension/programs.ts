import * as vscode from 'vscode';
import { requests, type ScenariosParams, type ScenariosResult } from '../../output/editor-api/messages.ts';
import type { Server } from './server.ts';

/*
 * The programs of external protocols. JavaScript runs with the user's rights, so a program can only come from a dialog in a trusted
 * workspace: never from a setting, a file or the arguments of a command. The choice lasts until the window closes.
 */
const picked = new Map<string, vscode.Uri>();

/** `ask`: offer the last choice and others. `reuse`: ask only if there is no last choice. */
export type Asking = 'ask' | 'reuse';

/** The paths of the programs that a system needs, by deployment. Undefined if one is missing. */
export async function programsOf(
  server: Server,
  uri: vscode.Uri,
  system: string | undefined,
  asking: Asking,
): Promise<Record<string, string> | undefined> {
  const params: ScenariosParams = { uri: uri.toString() };
  const all = await server.request<ScenariosResult>(requests.scenarios, params);
  const names = all.find((each) => system === undefined || each.system === system)?.programs ?? [];
  if (names.length > 0 && !vscode.workspace.isTrusted) {
    void vscode.window.showWarningMessage('This system runs a program of your own, so you have to trust the workspace first.');
    return undefined;
  }
  const programs: Record<string, string> = {};
  for (const name of names) {
    const key = `${uri} ${name}`;
    const last = picked.get(key);
    const file = asking === 'reuse' && last ? last : await pick(name, uri, last);
    if (!file) return undefined;
    picked.set(key, file);
    programs[name] = file.fsPath;
  }
  return programs;
}

async function pick(name: string, specification: vscode.Uri, last: vscode.Uri | undefined): Promise<vscode.Uri | undefined> {
  const title = `Program for ${name} (JavaScript runs with your rights)`;
  if (last) {
    const items = [{ label: vscode.workspace.asRelativePath(last), file: last }, { label: 'Choose another file…' }];
    const item = await vscode.window.showQuickPick(items, { title });
    if (!item || item.file) return item?.file;
  }
  const files = await vscode.window.showOpenDialog({
    title,
    openLabel: 'Run',
    defaultUri: last ?? vscode.Uri.joinPath(specification, '..'),
    filters: { 'JavaScript or WASI module': ['js', 'cjs', 'wasm'] },
  });
  return files?.[0];
}
