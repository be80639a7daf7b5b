import {
  CancellationToken,
  CodeActionTriggerKind,
  DidChangeWatchedFilesNotification,
  type ExecuteCommandParams,
  ExecuteCommandRequest,
  LSPErrorCodes,
  type Position,
  ResponseError,
  TextDocuments,
} from 'vscode-languageserver';
import { TextDocument } from 'vscode-languageserver-textdocument';
import { host } from '#host';
import { tableExtensions } from '../src/language/frontend/library.ts';
import { Workspace } from '../src/language/frontend/workspace.ts';
import { configName } from '../src/language/project/config.ts';
import type { Evaluated, EvaluateParams } from '../src/output/editor-api/messages.ts';
import {
  type ChangesParams,
  type CheckWorkspaceResult,
  type DetailsParams,
  type ExportFormatInfo,
  type ExportParams,
  type ExportResult,
  type FailureScenarioParams,
  type LibraryTextParams,
  type LibraryTextResult,
  type RunParams,
  type RunResult,
  requests,
  type ScenariosParams,
  type ScenariosResult,
  type StepsParams,
  type StepsResult,
  type SystemViewParams,
  type TopologyParams,
  type TopologyResult,
} from '../src/output/editor-api/messages.ts';
import type { ProveParams } from '../src/output/editor-api/proof-view.ts';
import { completion } from './completion/completion.ts';
import { incomingCalls, outgoingCalls, prepareCallHierarchy } from './features/call-hierarchy.ts';
import { checkWorkspace } from './features/check-workspace.ts';
import {
  codeActions,
  findFixesAt,
  fixesPatienceMs,
  lacksFix,
  repairActions,
  riskActions,
  simulationActions,
} from './features/code-actions.ts';
import { codeLenses, withoutIcons } from './features/code-lenses.ts';
import { definition } from './features/definition.ts';
import { foldingRanges } from './features/folding.ts';
import { formatting } from './features/formatting.ts';
import { details, hover } from './features/hover.ts';
import { inlayHints } from './features/inlay-hints.ts';
import { proofLenses, prove } from './features/proofs.ts';
import { QuorumFixes } from './features/quorum-fixes.ts';
import { references } from './features/references.ts';
import { prepareRename, rename } from './features/rename.ts';
import { Repairs } from './features/repair.ts';
import { selectionRange } from './features/selection-ranges.ts';
import { legend, semanticTokens } from './features/semantic-tokens.ts';
import { signatureHelp } from './features/signature-help.ts';
import { documentSymbols, workspaceSymbols } from './features/symbols.ts';
import { SystemViews, topologyWithCard } from './features/topology.ts';
import { clientOf, itemsFor } from './host/client.ts';
import { UriMapper } from './host/uris.ts';
import { Commands } from './runs/commands.ts';
import { DebuggedRuns } from './runs/debugged-runs.ts';
import { RunExporter } from './runs/exports.ts';
import { FailureScenarios } from './runs/failure-scenarios.ts';
import { withProgress } from './runs/progress.ts';
import { run, scenarios } from './runs/run.ts';
import { Session } from './runs/session.ts';
import { StepThroughService } from './runs/steps.ts';
import { BackgroundAnalysis } from './state/background-analysis.ts';
import { Configuration } from './state/configuration.ts';
import { Documents, syncKind } from './state/documents.ts';
import { Manifests } from './state/manifests.ts';
import { ModelAudits } from './state/model-audits.ts';
import { Settings } from './state/settings.ts';

/*
 * The entry point of the language server. Each editor feature has its own file, and this file connects them to LSP
 * requests. All features read from the `Session`, whose texts `Documents` keeps in sync with the editor. Slow analyses
 * run in workers.
 */
const uris = new UriMapper();
const cancelled = new ResponseError(LSPErrorCodes.RequestCancelled, 'the request was canceled');
const connection = host.connect({
  messageStrategy: { handleMessage: (message, next) => next(uris.read(message)) },
  // Skip requests that were canceled while they were still queued.
  connectionStrategy: { cancelUndispatched: () => ({ jsonrpc: '2.0', id: null, error: cancelled.toJson() }) },
});
const open = new TextDocuments(TextDocument);
const workspace = new Workspace({
  readText: host.readText,
  canonicalUri: host.fileUri,
  listFiles: () => [...documents.files()],
  library: host.library,
});
const configuration = new Configuration(connection);
const session = new Session(workspace, () => documents.files(), host.pages, configuration.severitiesOf);
const documents: Documents = new Documents(connection, open, workspace, () => session, uris);
const exports = new RunExporter(host.version);
const debugged = new DebuggedRuns();
const steps = new StepThroughService(session);
let client = clientOf({ capabilities: {} });
const analysis = new BackgroundAnalysis(session, {
  publish: (uri) => documents.publish(uri),
  refresh: () => {
    for (const what of ['inlayHint', 'codeLens']) void connection.sendRequest(`workspace/${what}/refresh`).catch(() => undefined);
  },
  progress: (title, work) => withProgress(connection, client.showsProgress, title, work),
  log: (message) => connection.console.error(message),
});
documents.onPublished((uri, isOpen) => {
  analysis.published(uri, isOpen);
  manifests.modelChanged(uri);
});
documents.onCleared((uri) => analysis.forget(uri));
documents.onConfigured(() => {
  configuration.changed();
  session.forgetReports();
  manifests.changed();
});
const quorumFixes = new QuorumFixes(session, (message) => connection.console.error(message));
const settings = new Settings(connection, () => client);
const manifests = new Manifests(connection, uris, () => settings.auditsManifests(), new ModelAudits(workspace, configuration, uris));
documents.onYamlChanged((uri) => manifests.changed(uri));
const systemViews = new SystemViews(session, manifests);
const failureScenarios = new FailureScenarios(session);
const repairs = new Repairs(session);

/** Wraps a request handler so that it honors cancellation and returns URIs in the client's spelling. */
function answer<Params, Result>(
  handler: (params: Params, token: CancellationToken) => Result | Promise<Result>,
): (params: Params, token: CancellationToken) => Promise<Result> {
  return async (params, ...rest) => {
    // The token follows the last parameter, and a client may send any number of parameters.
    const token = [params, ...rest].find(CancellationToken.is) ?? CancellationToken.None;
    if (token.isCancellationRequested) throw cancelled;
    const result = await handler(params, token);
    if (token.isCancellationRequested) throw cancelled;
    return uris.write(result);
  };
}

/** Runs a scenario, then updates the diagnostics and code lenses with its result. */
async function simulate(params: RunParams, token: CancellationToken): Promise<RunResult> {
  const result = await failureScenarios.run(params, (given) => run(session, connection, exports, debugged, given, token));
  documents.publish(params.uri);
  void connection.sendRequest('workspace/codeLens/refresh').catch(() => undefined);
  return result;
}
const commands = new Commands(connection, session, simulate, () => client.showsProgress);

/** The offset of a position in a file's current text. */
const offsetAt = (uri: string, { line, character }: Position) => session.linesOf(uri)?.offset({ line, column: character }) ?? 0;

let folders: readonly string[] = [];
connection.onInitialize((params) => {
  const { workspaceFolders, rootUri } = params;
  client = clientOf(params);
  if (!client.isExtension && host.libraryFolder !== undefined) uris.showLibraryIn(host.libraryFolder);
  if (client.isExtension) documents.publishInSteps();
  folders = workspaceFolders?.map(({ uri }) => uri) ?? (rootUri ? [rootUri] : []);
  return {
    serverInfo: { name: 'dsys' },
    capabilities: {
      textDocumentSync: syncKind,
      completionProvider: { triggerCharacters: ['.', '"', '/'] },
      signatureHelpProvider: { triggerCharacters: ['(', ','] },
      hoverProvider: true,
      definitionProvider: true,
      referencesProvider: true,
      renameProvider: { prepareProvider: true },
      documentSymbolProvider: true,
      workspaceSymbolProvider: true,
      foldingRangeProvider: true,
      selectionRangeProvider: true,
      callHierarchyProvider: true,
      documentFormattingProvider: true,
      documentRangeFormattingProvider: true,
      semanticTokensProvider: { legend, full: true },
      codeActionProvider: { codeActionKinds: ['quickfix'] },
      codeLensProvider: {},
      // VS Code would register these commands, which conflicts with the extension's own registration.
      ...(client.isExtension ? {} : { executeCommandProvider: { commands: commands.names } }),
      inlayHintProvider: true,
      workspace: { workspaceFolders: { supported: true, changeNotifications: true } },
    },
  };
});
connection.onInitialized(() => {
  for (const folder of folders) documents.addFolder(folder);
  if (client.hasFolders) {
    connection.workspace.onDidChangeWorkspaceFolders(({ added, removed }) => {
      for (const { uri } of removed) documents.removeFolder(uri);
      for (const { uri } of added) documents.addFolder(uri);
    });
  }
  if (client.isWatching) {
    const watchers = [
      { globPattern: '**/*.{dsys,DSYS}' },
      { globPattern: `**/${configName}` },
      { globPattern: `**/*.{${tableExtensions.flatMap((each) => [each, each.toUpperCase()])}}` },
    ];
    void connection.client.register(DidChangeWatchedFilesNotification.type, { watchers }).catch(() => undefined);
  }
  // In other editors, the user chooses the languages that a server gets.
  if (client.isExtension && client.registersDocuments) manifests.register(folders);
  settings.listen(() => {
    void connection.sendRequest('workspace/inlayHint/refresh').catch(() => undefined);
    manifests.changed();
  });
});

connection.onCompletion(
  answer(({ textDocument: { uri }, position }) => itemsFor(client, completion(session, uri, offsetAt(uri, position)))),
);
connection.onSignatureHelp(answer(({ textDocument: { uri }, position }) => signatureHelp(session, uri, offsetAt(uri, position))));
connection.onHover(
  answer(({ textDocument: { uri }, position }) => {
    findFixesAt(session, uri, { start: position, end: position });
    return hover(session, analysis, uri, offsetAt(uri, position), client.isExtension);
  }),
);
connection.onDefinition(answer(({ textDocument: { uri }, position }) => definition(session, uri, offsetAt(uri, position))));
connection.onReferences(
  answer(({ textDocument: { uri }, position, context }) => references(session, uri, offsetAt(uri, position), context.includeDeclaration)),
);
connection.onPrepareRename(answer(({ textDocument: { uri }, position }) => prepareRename(session, uri, offsetAt(uri, position))));
connection.onRenameRequest(
  answer(({ textDocument: { uri }, position, newName }) => rename(session, uri, offsetAt(uri, position), newName)),
);
connection.onDocumentSymbol(answer(({ textDocument: { uri } }) => documentSymbols(session, uri)));
connection.onWorkspaceSymbol(answer(({ query }) => workspaceSymbols(session, query)));
connection.onFoldingRanges(
  answer(({ textDocument: { uri } }) => {
    const lines = session.linesOf(uri);
    return lines ? foldingRanges(lines) : [];
  }),
);
connection.onSelectionRanges(
  answer(({ textDocument: { uri }, positions }) => {
    const lines = session.linesOf(uri);
    return lines ? positions.map((position) => selectionRange(session.file(uri), lines, offsetAt(uri, position))) : [];
  }),
);
connection.languages.callHierarchy.onPrepare(
  answer(({ textDocument: { uri }, position }) => prepareCallHierarchy(session, uri, offsetAt(uri, position))),
);
connection.languages.callHierarchy.onIncomingCalls(answer(({ item }) => incomingCalls(session, item)));
connection.languages.callHierarchy.onOutgoingCalls(answer(({ item }) => outgoingCalls(session, item)));
connection.onDocumentFormatting(answer(({ textDocument: { uri } }) => formatting(session, uri)));
connection.onDocumentRangeFormatting(answer(({ textDocument: { uri }, range }) => formatting(session, uri, range)));
connection.languages.semanticTokens.on(answer(({ textDocument: { uri } }) => semanticTokens(session, uri)));
connection.onCodeAction(
  answer(async ({ textDocument: { uri }, range, context }) => {
    // Editors also request code actions automatically on every keystroke, and those requests must not wait.
    const isAsked = context?.triggerKind !== CodeActionTriggerKind.Automatic;
    if (manifests.has(uri)) return manifests.codeActions(uri, range, isAsked);
    if (isAsked) findFixesAt(session, uri, range);
    if (isAsked && lacksFix(session, uri, range)) await analysis.waitForCheck(uri, fixesPatienceMs);
    const fixes = codeActions(session, uri, range);
    const acceptances = riskActions(session, uri, range);
    // Fixes for findings take priority and are returned without waiting for a quorum search.
    const changes = fixes.length > 0 ? fixes : await quorumFixes.at(uri, range, isAsked ? fixesPatienceMs : undefined);
    const ownCommands = client.isExtension ? [...repairActions(session, uri, range), ...simulationActions(session, uri, range)] : [];
    return [...changes, ...acceptances, ...ownCommands];
  }),
);
connection.languages.inlayHint.on(
  answer(async ({ textDocument: { uri }, range }) => ((await settings.resilienceHints()) ? inlayHints(session, analysis, uri, range) : [])),
);
connection.onCodeLens(
  answer(({ textDocument: { uri } }) => {
    const lenses = codeLenses(session, analysis, uri);
    return client.isExtension ? [...lenses, ...proofLenses(session, uri)] : withoutIcons(lenses);
  }),
);
// `onExecuteCommand` would strip the progress token from the parameters.
connection.onRequest(
  ExecuteCommandRequest.method,
  answer((params: ExecuteCommandParams, token) => commands.execute(params, token)),
);

connection.onRequest(
  requests.scenarios,
  answer(({ uri }: ScenariosParams): ScenariosResult => scenarios(session, uri)),
);
connection.onRequest(requests.run, answer(simulate));
connection.onRequest(
  requests.topology,
  answer((params: TopologyParams): Promise<TopologyResult> => topologyWithCard(session, analysis, params)),
);
connection.onRequest(
  requests.changes,
  answer(async (params: ChangesParams) => (await import('./features/changes-since.ts')).changesSince(session, params)),
);
connection.onRequest(
  requests.systemView,
  answer(({ uri }: SystemViewParams) => systemViews.of(uri)),
);
connection.onRequest(
  requests.failureScenario,
  answer((params: FailureScenarioParams) => failureScenarios.write(params)),
);
connection.onRequest(
  requests.replays,
  answer(({ uri }: ScenariosParams) => failureScenarios.offers(uri)),
);
connection.onRequest(
  requests.steps,
  answer((params: StepsParams): Promise<StepsResult> => steps.after(params)),
);
connection.onRequest(
  requests.prove,
  answer((params: ProveParams, token) => prove(session, params, token)),
);
connection.onRequest(requests.exportFormats, (): ExportFormatInfo[] => exports.formats());
connection.onRequest(requests.exportRun, (params: ExportParams): ExportResult | null => exports.piece(params));
connection.onRequest(requests.evaluate, (params: EvaluateParams): Evaluated[] => debugged.evaluate(params));
connection.onRequest(
  requests.details,
  answer((params: DetailsParams) => details(analysis, params)),
);
connection.onRequest(requests.libraryText, ({ uri }: LibraryTextParams): LibraryTextResult => workspace.text(uri) ?? '');
connection.onRequest(
  requests.repair,
  answer(({ uri }: { readonly uri: string }, token) => repairs.of(uri, token)),
);
connection.onRequest(
  requests.checkWorkspace,
  answer((): CheckWorkspaceResult => checkWorkspace(session)),
);

connection.onShutdown(() => {
  analysis.dispose();
  steps.dispose();
  systemViews.dispose();
  manifests.dispose();
});

open.listen(manifests.otherDocuments());
connection.listen();
