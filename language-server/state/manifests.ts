import type { CodeAction, Connection, Range } from 'vscode-languageserver';
import type { SystemView } from '../../src/output/editor-api/system-view.ts';

/** The open YAML documents, which a tool takes care of. They never become part of the workspace. */
export interface Manifests {
  /** Takes the notifications about YAML documents. The result passes on those about all others. */
  otherDocuments(): Connection;
  /** Asks the extension for the YAML documents of these folders. */
  register(folders: readonly string[]): void;
  has(uri: string): boolean;
  /** It changes with all that the audit of the manifest reads. Undefined unless that is open. */
  versionOf(uri: string): string | undefined;
  /** A YAML file has changed or, without a URI, the settings. */
  changed(uri?: string): void;
  modelChanged(uri: string): void;
  codeActions(uri: string, range: Range, isAsked: boolean): Promise<CodeAction[]>;
  view(uri: string): Promise<SystemView | null>;
  dispose(): void;
}

/** For a server whose tools read no manifests. */
export function ignoreManifests(connection: Connection): Manifests {
  return {
    otherDocuments: () => connection,
    register: () => {},
    has: () => false,
    versionOf: () => undefined,
    changed: () => {},
    modelChanged: () => {},
    codeActions: async () => [],
    view: async () => null,
    dispose: () => {},
  };
}
