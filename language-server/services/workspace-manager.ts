import { DefaultWorkspaceManager, type LangiumDocument, type Stream, type URI, type WorkspaceFolder } from 'langium';
import { FileChangeType, type FileEvent, type InitializeParams, type WorkspaceFoldersChangeEvent } from 'vscode-languageserver';
import type { SharedServices } from './server-services.ts';

/** Finds the specifications of the workspace's folders, which can come and go. */
export class WorkspaceManager extends DefaultWorkspaceManager {
  override initialBuildOptions = { validation: true };

  constructor(private readonly services: SharedServices) {
    super(services);
  }

  override initialize({ workspaceFolders, rootUri }: InitializeParams): void {
    this.folders = workspaceFolders ?? (rootUri ? [{ uri: rootUri, name: '' }] : []);
  }

  changeFolders({ added, removed }: WorkspaceFoldersChangeEvent): void {
    const folders = [...(this.folders ?? []).filter(({ uri }) => !removed.some((each) => each.uri === uri)), ...added];
    this.folders = folders;
    const isKept = (file: string): boolean => folders.some(({ uri }) => file.startsWith(`${uri.replace(/\/$/, '')}/`));
    const gone = removed.length > 0 ? [...this.services.dsys.Disk.files].filter((file) => !isKept(file)) : [];
    const changes = [
      ...gone.map((uri): FileEvent => ({ uri, type: FileChangeType.Deleted })),
      ...added.map(({ uri }): FileEvent => ({ uri, type: FileChangeType.Created })),
    ];
    this.services.lsp.DocumentUpdateHandler.didChangeWatchedFiles?.({ changes });
  }

  protected override getRootFolder({ uri }: WorkspaceFolder): URI {
    return this.services.dsys.Uris.toDocument(uri);
  }

  /** The host follows `.gitignore`. In a browser, it finds nothing, and the extension reports the files as changes. */
  protected override async traverseFolder(folder: URI, found: URI[]): Promise<void> {
    const { Uris: uris, Disk: disk } = this.services.dsys;
    for (const file of disk.add(uris.ofDocument(folder))) found.push(uris.toDocument(file));
  }

  protected override async loadWorkspaceDocuments(uris: Stream<URI>, collect: (document: LangiumDocument) => void): Promise<void> {
    for (const uri of uris) collect(await this.services.workspace.LangiumDocumentFactory.fromUri(uri));
  }
}
