import type { CodeAction, Command, CompletionItem, InitializeParams } from 'vscode-languageserver';
import type { InitializationOptions } from '../../src/output/editor-api/messages.ts';
import { beforeFirstStop } from '../completion/snippets.ts';

/** The capabilities of the LSP client. */
export interface Client {
  /** Whether the client is our extension, which draws VS Code's icons, implements the lens commands, and opens library URIs. */
  readonly isExtension: boolean;
  readonly hasSnippets: boolean;
  /** Whether a code action may be more than a command, such as an edit. */
  readonly hasActionLiterals: boolean;
  readonly showsProgress: boolean;
  readonly hasSettings: boolean;
  /** Whether the server must register dynamically to be notified of configuration changes. */
  readonly registersSettings: boolean;
  /** Whether the server can ask for the documents of another language. */
  readonly registersDocuments: boolean;
  readonly hasFolders: boolean;
}

export function clientOf({
  capabilities,
  initializationOptions,
}: Pick<InitializeParams, 'capabilities' | 'initializationOptions'>): Client {
  const { window, workspace, textDocument } = capabilities;
  const options = initializationOptions as Partial<InitializationOptions> | null | undefined;
  return {
    isExtension: options?.isExtension === true,
    hasSnippets: textDocument?.completion?.completionItem?.snippetSupport === true,
    hasActionLiterals: textDocument?.codeAction?.codeActionLiteralSupport !== undefined,
    showsProgress: window?.workDoneProgress === true,
    hasSettings: workspace?.configuration === true,
    registersSettings: workspace?.didChangeConfiguration?.dynamicRegistration === true,
    registersDocuments: textDocument?.synchronization?.dynamicRegistration === true,
    hasFolders: workspace?.workspaceFolders === true,
  };
}

/** A client without literals may only get commands, so it gets no edits. */
export function actionsFor({ hasActionLiterals }: Client, actions: readonly CodeAction[]): (CodeAction | Command)[] {
  if (hasActionLiterals) return [...actions];
  return actions.flatMap(({ edit, command }) => (command && !edit ? command : []));
}

/** Adapts completion items to the client: plain text if it has no snippets, and no VS Code commands unless it is our extension. */
export function itemsFor({ hasSnippets, isExtension }: Client, items: readonly CompletionItem[]): CompletionItem[] {
  return items.map(({ command, ...item }) => {
    if (isExtension && command) return { ...item, command };
    if (hasSnippets || item.insertTextFormat === undefined) return item;
    const { insertTextFormat: _, insertText = item.label, ...plain } = item;
    return { ...plain, insertText: beforeFirstStop(insertText) || item.label };
  });
}
