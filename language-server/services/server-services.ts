import type { LangiumServices, LangiumSharedServices } from 'langium/lsp';
import type { CancellationToken, Connection, Diagnostic, FileEvent, PublishDiagnosticsParams } from 'vscode-languageserver';
import type { Workspace } from '../../src/language/frontend/workspace.ts';
import type { Client } from '../host/client.ts';
import type { UriMapper } from '../host/uris.ts';
import type { Session } from '../runs/session.ts';
import type { BackgroundAnalysis } from '../state/background-analysis.ts';
import type { Configuration } from '../state/configuration.ts';
import type { Disk } from '../state/disk.ts';
import type { Manifests } from '../state/manifests.ts';

/** What dsys adds to Langium's shared services. Its URIs are the server's own, and `Uris` converts those of documents. */
export interface AddedServices {
  readonly dsys: {
    /** Unlike Langium's, it sends diagnostics as they are. */
    readonly Connection: Connection;
    readonly Uris: UriMapper;
    /** It is replaced when the client initializes the server. */
    readonly Editor: { client: Client };
    readonly Disk: Disk;
    readonly Changes: FileChanges;
    readonly Workspace: Workspace;
    readonly Configuration: Configuration;
    readonly Session: Session;
    readonly Analysis: BackgroundAnalysis;
    readonly Manifests: Manifests;
    readonly Publisher: Publisher;
  };
}

/** Every change of a file passes through here, and reaches all that show a result: diagnostics, lenses, hints and the extension. */
export interface FileChanges {
  edited(uri: string, text: string): void;
  /** Unsaved changes are discarded, so the file is what the disk has. */
  closed(uri: string): void;
  /** Takes the events of the editor's file watchers. */
  reported(events: readonly FileEvent[]): void;
  /** Compares a file and its imports with the disk. That is for runs, which take far longer. */
  reread(uri: string): void;
  rereadAll(): void;
  /** Tells the extension that the results of these files may be old. */
  announce(files: readonly string[]): void;
  /** Has the editor ask for its hints and lenses again. */
  refresh(): void;
}

/** Sends diagnostics, with the version of their document and in the client's spelling of its URI. */
export interface Publisher {
  /** Checks a file. */
  diagnosticsOf(uri: string): Diagnostic[];
  /** Publishes syntax and type errors ahead of a slow check. Resolves with whether it has. */
  publishInterim(uri: string): Promise<boolean>;
  /** Completes the report of a file. A slow check shows its progress, and its findings as it makes them. */
  check(uri: string, token: CancellationToken): Promise<void>;
  /** Shows what has changed about a file although its text hasn't, such as the result of a run. */
  publish(uri: string): Promise<void>;
  /** Takes the notifications of Langium, which sends one for each document that it has validated or deleted. */
  fromLangium(params: PublishDiagnosticsParams): Promise<void>;
  closed(uri: string): void;
}

export type SharedServices = LangiumSharedServices & AddedServices;
export type LanguageServices = LangiumServices & { readonly shared: SharedServices };

/** The open files and those of the folders. */
export function knownFiles({ dsys, workspace }: SharedServices): string[] {
  return [...new Set([...dsys.Disk.files, ...workspace.TextDocuments.keys().map((uri) => dsys.Uris.ofDocument(uri))])];
}

export function isKnown({ dsys, workspace }: SharedServices, uri: string): boolean {
  return dsys.Disk.files.has(uri) || workspace.TextDocuments.get(uri) !== undefined;
}
