import type { TextDocument } from 'langium';
import { DefaultDocumentUpdateHandler } from 'langium/lsp';
import {
  DidChangeWatchedFilesNotification,
  type DidChangeWatchedFilesParams,
  type FileSystemWatcher,
  type TextDocumentChangeEvent,
  WatchKind,
} from 'vscode-languageserver';
import { configName } from '../../src/language/project/config.ts';
import { isYamlFile } from '../../src/output/editor-api/manifests.ts';
import { programEndings } from '../../src/output/editor-api/messages.ts';
import { mapExtensions } from '../../src/readers/maps/formats.ts';
import type { SharedServices } from './server-services.ts';

/** Turns the editor's notifications into changes of the workspace. */
export class UpdateHandler extends DefaultDocumentUpdateHandler {
  constructor(private readonly services: SharedServices) {
    super(services);
  }

  override didChangeContent({ document }: TextDocumentChangeEvent<TextDocument>): void {
    const { Changes: changes, Uris: uris } = this.services.dsys;
    changes.edited(uris.ofDocument(document.uri), document.getText());
  }

  didCloseDocument({ document }: TextDocumentChangeEvent<TextDocument>): void {
    const { Changes: changes, Uris: uris } = this.services.dsys;
    changes.closed(uris.ofDocument(document.uri));
  }

  override didChangeWatchedFiles(params: DidChangeWatchedFilesParams): void {
    const { Changes: changes, Manifests: manifests } = this.services.dsys;
    this.onWatchedFilesChangeEmitter.fire(params);
    for (const { uri } of params.changes) if (isYamlFile(uri)) manifests.changed(uri);
    changes.reported(params.changes);
  }

  /** Langium doesn't expect the client to refuse. */
  protected override registerFileWatcher(): void {
    const { client } = this.services.dsys.Connection;
    void client.register(DidChangeWatchedFilesNotification.type, { watchers: this.getWatchers() }).catch(() => undefined);
  }

  protected override getWatchers(): FileSystemWatcher[] {
    const tables = mapExtensions.flatMap((each) => [each, each.toUpperCase()]);
    return [
      { globPattern: '**/*.{dsys,DSYS}' },
      { globPattern: `**/${configName}` },
      { globPattern: `**/*.{${tables}}` },
      { globPattern: `**/*.{${programEndings}}`, kind: WatchKind.Change },
      // No pattern matches only folders.
      { globPattern: '**/*', kind: WatchKind.Create | WatchKind.Delete },
    ];
  }
}
