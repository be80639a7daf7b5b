import type { CancellationToken, CodeLens } from 'vscode-languageserver';
import type { CheckedSystem } from '../src/pipeline/api.ts';
import type { Session } from './runs/session.ts';
import type { SharedServices } from './services/server-services.ts';
import type { Manifests } from './state/manifests.ts';

/** The result gets the basis of the file that the request names. */
export type OnRequest = <Params extends { readonly uri: string }>(
  method: string,
  handler: (params: Params, token: CancellationToken) => unknown,
) => void;

/** What a tool adds to the language server. A browser loads it too. */
export interface EditorTool {
  /** Only our own extension gets these, because it has their commands. */
  listLenses?(session: Session, uri: string): CodeLens[];
  /** Paragraphs of Markdown for the details of a `run` line. */
  describeDeployment?(session: Session, checked: CheckedSystem, deployment: number): string[];
  handleRequests?(session: Session, on: OnRequest): void;
  createManifests?(shared: SharedServices): Manifests;
}
