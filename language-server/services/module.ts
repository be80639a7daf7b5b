/* The language server as Langium services. `dsys/langium` exports them too, so that others can replace or add to them. */
import { DefaultAstNodeLocator, DefaultNameProvider, EmptyFileSystem, inject, type Linker, type Module, MultiMap } from 'langium';
import {
  createDefaultSharedModule,
  type LangiumServices,
  type LangiumSharedServices,
  type PartialLangiumServices,
  type PartialLangiumSharedServices,
  startLanguageServer,
} from 'langium/lsp';
import type { Connection } from 'vscode-languageserver';
import { host } from '#host';
import { allowances } from '../../src/language/frontend/try-fixes.ts';
import { Workspace } from '../../src/language/frontend/workspace.ts';
import { clientOf } from '../host/client.ts';
import { UriMapper } from '../host/uris.ts';
import { withProgress } from '../runs/progress.ts';
import { Session } from '../runs/session.ts';
import { BackgroundAnalysis } from '../state/background-analysis.ts';
import { Configuration } from '../state/configuration.ts';
import { Disk } from '../state/disk.ts';
import { ignoreManifests } from '../state/manifests.ts';
import { tools } from '../tools.ts';
import { cancelled } from './answer.ts';
import { DocumentBuilder } from './builder.ts';
import { DefaultFileChanges } from './changes.ts';
import { DocumentFactory, Documents, SingleLanguage } from './documents.ts';
import { languageModule, sharedLanguageModule } from './language.ts';
import { LanguageServer } from './language-server.ts';
import { providers, workspaceSymbolProvider } from './providers.ts';
import { DefaultPublisher } from './publisher.ts';
import { type AddedServices, knownFiles, type LanguageServices, type SharedServices } from './server-services.ts';
import { Settings } from './settings.ts';
import { UpdateHandler } from './update-handler.ts';
import { DocumentValidator, Validations } from './validator.ts';
import { WorkspaceManager } from './workspace-manager.ts';

export interface ServerModules {
  readonly module?: Module<LangiumServices, PartialLangiumServices>;
  readonly sharedModule?: Module<LangiumSharedServices, PartialLangiumSharedServices>;
}

const addedModule: Module<SharedServices, AddedServices['dsys']> = {
  Connection: ({ dsys }) =>
    host.connect({
      messageStrategy: { handleMessage: (message, next) => next(dsys.Uris.read(message)) },
      // Skip requests that were canceled while they were still queued.
      connectionStrategy: { cancelUndispatched: () => ({ jsonrpc: '2.0', id: null, error: cancelled.toJson() }) },
    }),
  Uris: () => new UriMapper(),
  Editor: () => ({ client: clientOf({ capabilities: {} }) }),
  Disk: ({ dsys, workspace }) =>
    new Disk(dsys.Workspace, dsys.Uris, {
      listFolders: () => (workspace.WorkspaceManager.workspaceFolders ?? []).map(({ uri }) => uri),
      listFiles: () => workspace.TextDocuments.keys().map((uri) => dsys.Uris.ofDocument(uri)),
      has: (uri) => workspace.TextDocuments.get(uri) !== undefined,
    }),
  Changes: (shared) => new DefaultFileChanges(shared),
  Workspace: (shared) =>
    new Workspace({
      readText: host.readText,
      canonicalUri: host.fileUri,
      listFiles: () => knownFiles(shared),
      library: host.library,
      fixAllowance: allowances.typing,
    }),
  Configuration: ({ dsys }) => new Configuration(dsys.Connection),
  Session: (shared) =>
    new Session(
      shared.dsys.Workspace,
      () => knownFiles(shared),
      host.pages,
      {
        severitiesOf: shared.dsys.Configuration.severitiesOf,
        versionOfManifest: (uri) => shared.dsys.Manifests.versionOf(uri),
        versionOfProgram: host.versionOfProgram,
      },
      () => shared.dsys.Editor.client.isExtension,
    ),
  Analysis: ({ dsys }) =>
    new BackgroundAnalysis(dsys.Session, {
      publish: (uri) => void dsys.Publisher.publish(uri),
      refresh: () => dsys.Changes.refresh(),
      progress: (title, work) => withProgress(dsys.Connection, dsys.Editor.client.showsProgress, title, work),
      log: (message) => dsys.Connection.console.error(message),
    }),
  Manifests: (shared) => tools.flatMap((tool) => tool.createManifests?.(shared) ?? [])[0] ?? ignoreManifests(shared.dsys.Connection),
  Publisher: (shared) => new DefaultPublisher(shared),
};

const sharedModule: Module<SharedServices, PartialLangiumSharedServices & AddedServices> = {
  ...sharedLanguageModule,
  dsys: addedModule,
  ServiceRegistry: (shared) => new SingleLanguage(shared),
  workspace: {
    LangiumDocumentFactory: (shared) => new DocumentFactory(shared),
    LangiumDocuments: (shared) => new Documents(shared),
    DocumentBuilder: (shared) => new DocumentBuilder(shared),
    WorkspaceManager: (shared) => new WorkspaceManager(shared),
    ConfigurationProvider: (shared) => new Settings(shared),
  },
  lsp: {
    Connection: connectionOf,
    LanguageServer: (shared) => new LanguageServer(shared),
    DocumentUpdateHandler: (shared) => new UpdateHandler(shared),
    WorkspaceSymbolProvider: workspaceSymbolProvider,
  },
};

/** Langium's other defaults need its own parser, which the bundle leaves out. */
const ownModule: Module<LanguageServices, PartialLangiumServices> = {
  ...languageModule,
  // What a name means depends on types, so the `Workspace` resolves names, and the grammar has no cross-references.
  references: {
    Linker: () => ({ link: async () => {}, unlink: () => {} }) as unknown as Linker,
    NameProvider: () => new DefaultNameProvider(),
    ScopeComputation: () => ({ collectExportedSymbols: async () => [], collectLocalSymbols: async () => new MultiMap() }),
  },
  workspace: {
    AstNodeLocator: () => new DefaultAstNodeLocator(),
    ReferenceDescriptionProvider: () => ({ createDescriptions: async () => [] }),
  },
  validation: {
    ValidationRegistry: (services) => new Validations(services),
    DocumentValidator: (services) => new DocumentValidator(services),
  },
  lsp: providers,
};

/** Langium gets no YAML documents, and its diagnostics pass through the `Publisher`. */
function connectionOf({ dsys }: SharedServices): Connection {
  const connection = dsys.Manifests.otherDocuments();
  return {
    ...connection,
    sendDiagnostics: (params) => dsys.Publisher.fromLangium(params),
    onDidOpenTextDocument: (next) =>
      connection.onDidOpenTextDocument((params) => {
        dsys.Uris.toDocument(params.textDocument.uri);
        return next(params);
      }),
  };
}

/** The host reads files, so Langium needs no file system. */
export function createServer(added: ServerModules = {}): { shared: LangiumSharedServices; Dsys: LangiumServices; start(): void } {
  const shared = inject(createDefaultSharedModule(EmptyFileSystem), sharedModule, added.sharedModule ?? {});
  const Dsys = inject({ shared: () => shared } as unknown as Module<LanguageServices>, ownModule, added.module ?? {});
  shared.ServiceRegistry.register(Dsys);
  return { shared, Dsys, start: () => startLanguageServer(shared) };
}
