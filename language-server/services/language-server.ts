import { DefaultLanguageServer } from 'langium/lsp';
import type { InitializedParams, InitializeParams, InitializeResult } from 'vscode-languageserver';
import { host } from '#host';
import { clientOf } from '../host/client.ts';
import { handleRequests } from './requests.ts';
import type { SharedServices } from './server-services.ts';
import { WorkspaceManager } from './workspace-manager.ts';

export class LanguageServer extends DefaultLanguageServer {
  declare protected readonly services: SharedServices;

  override async initialize(params: InitializeParams): Promise<InitializeResult> {
    const { Editor: editor, Uris: uris } = this.services.dsys;
    editor.client = clientOf(params);
    const { isExtension, hasActionLiterals } = editor.client;
    if (!isExtension && host.libraryFolder !== undefined) uris.showLibraryIn(host.libraryFolder);
    const commands = handleRequests(this.services);
    const { capabilities } = await super.initialize(params);
    return {
      serverInfo: { name: 'dsys' },
      capabilities: {
        ...capabilities,
        selectionRangeProvider: true,
        codeActionProvider: hasActionLiterals ? { codeActionKinds: ['quickfix'] } : true,
        // VS Code would register these commands, which conflicts with the extension's own registration.
        executeCommandProvider: isExtension ? undefined : { commands },
        workspace: { ...capabilities.workspace, workspaceFolders: { supported: true, changeNotifications: true } },
      },
    };
  }

  override initialized(params: InitializedParams): void {
    const { Connection: connection, Editor: editor, Manifests: manifests } = this.services.dsys;
    const { WorkspaceManager: manager } = this.services.workspace;
    const { hasFolders, isExtension, registersDocuments } = editor.client;
    super.initialized(params);
    if (hasFolders && manager instanceof WorkspaceManager)
      connection.workspace.onDidChangeWorkspaceFolders((event) => manager.changeFolders(event));
    // In other editors, the user chooses the languages that a server gets.
    if (isExtension && registersDocuments) manifests.register((manager.workspaceFolders ?? []).map(({ uri }) => uri));
  }
}
