/* Connects each editor feature to its Langium provider. All features read from the `Session`. */
import type { LangiumDocument, Module } from 'langium';
import type { CodeActionProvider, LangiumLSPServices, WorkspaceSymbolProvider } from 'langium/lsp';
import {
  type CancellationToken,
  type CodeAction,
  type CodeActionParams,
  CodeActionTriggerKind,
  type CompletionList,
  type LocationLink,
  type Position,
  type Range,
} from 'vscode-languageserver';
import { completion } from '../completion/completion.ts';
import { incomingCalls, outgoingCalls, prepareCallHierarchy } from '../features/call-hierarchy.ts';
import { codeActions, findFixesAt, fixesPatienceMs, lacksFix, mergeEqual, riskActions } from '../features/code-actions.ts';
import { codeLenses, withoutIcons } from '../features/code-lenses.ts';
import { definition } from '../features/definition.ts';
import { foldingRanges } from '../features/folding.ts';
import { formatting } from '../features/formatting.ts';
import { hover } from '../features/hover.ts';
import { inlayHints } from '../features/inlay-hints.ts';
import { QuorumFixes } from '../features/quorum-fixes.ts';
import { references } from '../features/references.ts';
import { prepareRename, rename } from '../features/rename.ts';
import { legend, semanticTokens } from '../features/semantic-tokens.ts';
import { signatureHelp } from '../features/signature-help.ts';
import { documentSymbols, workspaceSymbols } from '../features/symbols.ts';
import { actionsFor, itemsFor } from '../host/client.ts';
import type { Session } from '../runs/session.ts';
import { tools } from '../tools.ts';
import { answer, offsetAt } from './answer.ts';
import type { LanguageServices, SharedServices } from './server-services.ts';
import { isOn } from './settings.ts';

interface InFile {
  readonly textDocument: { readonly uri: string };
}

type Method<Params, Result> = (document: LangiumDocument, params: Params, token?: CancellationToken) => Promise<Result>;

function ofFile<Params extends InFile, Result>(
  shared: SharedServices,
  feature: (session: Session, uri: string, params: Params) => Result | Promise<Result>,
): Method<Params, Result> {
  return (_, params, token) => answer(shared, token, () => feature(shared.dsys.Session, params.textDocument.uri, params));
}

/** For what editors ask after every edit. It waits for the check instead of finishing it at once, which would block all input. */
function afterCheck<Params extends InFile, Result>(
  shared: SharedServices,
  feature: (session: Session, uri: string, params: Params) => Result | Promise<Result>,
): Method<Params, Result> {
  return async (document, params, token) => {
    const { Session: session, Manifests: manifests } = shared.dsys;
    const { uri } = params.textDocument;
    if (!manifests.has(uri)) await session.stepwise.complete(uri, token);
    return ofFile(shared, feature)(document, params, token);
  };
}

function atCursor<Params extends InFile & { readonly position: Position }, Result>(
  shared: SharedServices,
  feature: (session: Session, uri: string, offset: number, params: Params) => Result | Promise<Result>,
): Method<Params, Result> {
  return ofFile(shared, (session, uri, params: Params) => feature(session, uri, offsetAt(shared, uri, params.position), params));
}

/** Langium's types allow fewer forms of an answer than the protocol does, but it passes on whatever it gets. */
function asItIs<Expected>(result: unknown): Expected {
  return result as Expected;
}

export const providers: Module<LanguageServices, LangiumLSPServices['lsp']> = {
  CompletionProvider: ({ shared }) => ({
    completionOptions: { triggerCharacters: ['.', '"', '/'] },
    getCompletion: atCursor(shared, (session, uri, offset) =>
      asItIs<CompletionList>(itemsFor(shared.dsys.Editor.client, completion(session, uri, offset))),
    ),
  }),
  SignatureHelp: ({ shared }) => ({
    signatureHelpOptions: { triggerCharacters: ['(', ','] },
    provideSignatureHelp: atCursor(shared, (session, uri, offset) => signatureHelp(session, uri, offset) ?? undefined),
  }),
  HoverProvider: ({ shared }) => ({
    getHoverContent: atCursor(shared, (session, uri, offset) => hover(session, shared.dsys.Analysis, uri, offset) ?? undefined),
  }),
  DefinitionProvider: ({ shared }) => ({
    getDefinition: atCursor(shared, (session, uri, offset) => asItIs<LocationLink[]>(definition(session, uri, offset))),
  }),
  ReferencesProvider: ({ shared }) => ({
    findReferences: atCursor(shared, (session, uri, offset, { context }) => references(session, uri, offset, context.includeDeclaration)),
  }),
  RenameProvider: ({ shared }) => ({
    prepareRename: atCursor(shared, (session, uri, offset) => asItIs<Range>(prepareRename(session, uri, offset))),
    rename: atCursor(shared, (session, uri, offset, { newName }) => rename(session, uri, offset, newName)),
  }),
  DocumentSymbolProvider: ({ shared }) => ({ getSymbols: ofFile(shared, documentSymbols) }),
  FoldingRangeProvider: ({ shared }) => ({
    getFoldingRanges: ofFile(shared, (session, uri) => {
      const lines = session.linesOf(uri);
      return lines ? foldingRanges(lines) : [];
    }),
  }),
  CallHierarchyProvider: ({ shared }) => ({
    prepareCallHierarchy: atCursor(shared, (session, uri, offset) => prepareCallHierarchy(session, uri, offset) ?? undefined),
    incomingCalls: ({ item }, token) => answer(shared, token, () => incomingCalls(shared.dsys.Session, item)),
    outgoingCalls: ({ item }, token) => answer(shared, token, () => outgoingCalls(shared.dsys.Session, item)),
  }),
  Formatter: ({ shared }) => ({
    formatOnTypeOptions: undefined,
    formatDocument: ofFile(shared, (session, uri) => formatting(session, uri)),
    formatDocumentRange: ofFile(shared, (session, uri, { range }) => formatting(session, uri, range)),
    formatDocumentOnType: () => [],
  }),
  SemanticTokenProvider: ({ shared }) => {
    const all = ofFile(shared, semanticTokens);
    return {
      tokenTypes: Object.fromEntries(legend.tokenTypes.map((name, at) => [name, at])),
      tokenModifiers: Object.fromEntries(legend.tokenModifiers.map((name, at) => [name, 1 << at])),
      semanticTokensOptions: { legend, full: { delta: false } },
      semanticHighlight: all,
      semanticHighlightRange: all,
      semanticHighlightDelta: all,
    };
  },
  CodeActionProvider: ({ shared }) => codeActionProvider(shared),
  InlayHintProvider: ({ shared }) => ({
    getInlayHints: afterCheck(shared, async (session, uri, { range }) =>
      (await isOn(shared, 'inlayHints', 'resilience')) ? inlayHints(session, shared.dsys.Analysis, uri, range) : [],
    ),
  }),
  CodeLensProvider: ({ shared }) => ({
    provideCodeLens: afterCheck(shared, (session, uri) => {
      const lenses = codeLenses(session, shared.dsys.Analysis, uri);
      if (!shared.dsys.Editor.client.isExtension) return withoutIcons(lenses);
      return [...lenses, ...tools.flatMap((tool) => tool.listLenses?.(session, uri) ?? [])];
    }),
  }),
};

export function workspaceSymbolProvider(shared: SharedServices): WorkspaceSymbolProvider {
  return { getSymbols: ({ query }, token) => answer(shared, token, () => workspaceSymbols(shared.dsys.Session, query)) };
}

function codeActionProvider(shared: SharedServices): CodeActionProvider {
  const { Manifests: manifests, Analysis: analysis, Connection: connection } = shared.dsys;
  const quorumFixes = new QuorumFixes(shared.dsys.Session, (message) => connection.console.error(message));
  const actionsAt = async (session: Session, uri: string, { range, context }: CodeActionParams): Promise<CodeAction[]> => {
    // Editors also request code actions automatically on every keystroke, and those requests must not wait.
    const isAsked = context?.triggerKind !== CodeActionTriggerKind.Automatic;
    if (manifests.has(uri)) return manifests.codeActions(uri, range, isAsked);
    if (isAsked) findFixesAt(session, uri, range);
    if (isAsked && lacksFix(session, uri, range)) await analysis.waitForFixes(uri, fixesPatienceMs);
    const fixes = codeActions(session, uri, range);
    const acceptances = riskActions(session, uri, range);
    // Fixes for findings take priority and are returned without waiting for a quorum search.
    const changes = fixes.length > 0 ? fixes : await quorumFixes.at(uri, range, isAsked ? fixesPatienceMs : undefined);
    return mergeEqual([...changes, ...acceptances]);
  };
  return {
    getCodeActions: afterCheck(shared, async (session, uri, params) =>
      actionsFor(shared.dsys.Editor.client, await actionsAt(session, uri, params)),
    ),
  };
}
