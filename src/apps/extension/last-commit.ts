import type * as vscode from 'vscode';
import { decodeText } from '../../base/decode-text.ts';
import { type ChangesParams, type ChangesResult, requests } from '../../output/editor-api/messages.ts';
import type { SystemsView } from '../../output/editor-api/system-view.ts';
import type { Server } from './server.ts';

type Editor = Pick<typeof vscode, 'workspace' | 'extensions' | 'Uri'>;

/** The part of the API of VS Code's git extension that is used here. */
interface GitExtension {
  getAPI(version: 1): { getRepository(uri: vscode.Uri): Repository | null };
}

interface Repository {
  readonly state: { readonly HEAD?: { readonly commit?: string }; readonly onDidChange: vscode.Event<void> };
  buffer(ref: string, path: string): Promise<Uint8Array>;
}

/** Adds the changes since the last commit to the system view. */
export class LastCommit {
  /** The files that the server has asked for, as of `commit`. */
  private known: { readonly uri: string; readonly commit: string; readonly files: ChangesParams['earlier'][number][] } | undefined;
  private listener: vscode.Disposable | undefined;

  /** @param onCommit is called when another commit becomes the last one. */
  constructor(
    private readonly editor: Editor,
    private readonly server: Pick<Server, 'request'>,
    private readonly onCommit: () => void,
  ) {}

  /** The view stays as it is for a manifest, for a file that git doesn't know, and if nothing has changed. */
  async withChanges(uri: string, view: SystemsView): Promise<SystemsView> {
    const changes = await this.changesOf(uri).catch((): ChangesResult['changes'] => [
      { system: null, tone: 'unknown', text: 'The comparison failed; run `dsys diff HEAD`' },
    ]);
    const systems = view.systems.map((each) => {
      const items = changes.filter(({ system }) => system === null || system === each.overview.system);
      return items.length === 0 ? each : { ...each, changes: { title: 'Since the last commit', items } };
    });
    return { ...view, systems };
  }

  dispose(): void {
    this.listener?.dispose();
  }

  private async changesOf(uri: string): Promise<ChangesResult['changes']> {
    const repository = /\.dsys$/i.test(uri) ? await repositoryOf(this.editor, uri) : null;
    const commit = repository?.state.HEAD?.commit;
    if (!repository || commit === undefined) return [];
    const committed = async (file: string): Promise<ChangesParams['earlier'][number]> => ({
      uri: file,
      text: await repository
        .buffer(commit, this.editor.Uri.parse(file).fsPath)
        .then(decodeText)
        .catch(() => null),
    });
    if (this.known?.uri !== uri || this.known.commit !== commit) {
      this.known = { uri, commit, files: [await committed(uri)] };
      this.dispose();
      this.listener = repository.state.onDidChange(() => repository.state.HEAD?.commit !== commit && this.onCommit());
    }
    const { files } = this.known;
    if (files[0]?.text === null) return [];
    for (;;) {
      const { missing, changes } = await this.server.request<ChangesResult>(requests.changes, { uri, earlier: files });
      if (missing.length === 0) return changes;
      const further = missing.filter((file) => !files.some((known) => known.uri === file));
      if (further.length === 0) throw new Error('the server asks for the same files again');
      files.push(...(await Promise.all(further.map(committed))));
    }
  }
}

/** The settings of a repository can make git run programs, so it is only asked in a trusted workspace. */
async function repositoryOf({ workspace, extensions, Uri }: Editor, uri: string): Promise<Repository | null> {
  if (!workspace.isTrusted) return null;
  try {
    const git = await extensions.getExtension<GitExtension>('vscode.git')?.activate();
    return git?.getAPI(1).getRepository(Uri.parse(uri)) ?? null;
  } catch {
    // Git is switched off, or isn't installed.
    return null;
  }
}
