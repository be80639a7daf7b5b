import type { FileEvent } from 'vscode-languageserver';
import { configName } from '../../src/language/project/config.ts';
import type { Move } from '../../src/output/editor-api/basis.ts';
import { type FilesChangedParams, filesChangedNotification, programEndings } from '../../src/output/editor-api/messages.ts';
import { type DiskChange, isAmong } from '../state/disk.ts';
import { type FileChanges, isKnown, knownFiles, type SharedServices } from './server-services.ts';

export class DefaultFileChanges implements FileChanges {
  constructor(private readonly services: SharedServices) {}

  edited(uri: string, text: string): void {
    const { Workspace: workspace } = this.services.dsys;
    workspace.setText(uri, text);
    const dependants = workspace.dependants(uri);
    this.checkAgain([uri, ...dependants]);
    this.refreshOpen(dependants);
  }

  closed(uri: string): void {
    const { Workspace: workspace, Publisher: publisher } = this.services.dsys;
    const dependants = workspace.dependants(uri);
    workspace.delete(uri);
    publisher.closed(uri);
    this.checkAgain([uri, ...dependants]);
    this.refreshOpen(dependants);
  }

  reported(events: readonly FileEvent[]): void {
    const { Disk: disk, Configuration: configuration, Session: session } = this.services.dsys;
    const uris = events.map(({ uri }) => uri);
    const named = new Set(uris);
    const isConfigured = uris.some((uri) => uri.endsWith(`/${configName}`)) || configuration.hasChanged((uri) => isAmong(uri, named));
    const { affected, moves } = disk.apply(events);
    const hasProgram = uris.some((uri) => programEndings.some((ending) => uri.endsWith(`.${ending}`)));
    this.apply({ affected: [...affected, ...(hasProgram ? session.listFilesWithPrograms() : [])], moves }, isConfigured);
  }

  reread(uri: string): void {
    const { Disk: disk, Workspace: workspace, Configuration: configuration } = this.services.dsys;
    this.apply(disk.compare(workspace.sourcesOf(uri)), configuration.hasChanged());
  }

  rereadAll(): void {
    const { Disk: disk, Configuration: configuration } = this.services.dsys;
    this.apply(disk.compareAll(), configuration.hasChanged());
  }

  announce(files: readonly string[], moves: readonly Move[] = []): void {
    const { Connection: connection, Editor: editor, Uris: uris } = this.services.dsys;
    const params: FilesChangedParams = { files, moves };
    if (editor.client.isExtension) void connection.sendNotification(filesChangedNotification, uris.write(params));
  }

  refresh(): void {
    const { Connection: connection } = this.services.dsys;
    for (const what of ['inlayHint', 'codeLens']) void connection.sendRequest(`workspace/${what}/refresh`).catch(() => undefined);
  }

  private apply({ affected, moves }: DiskChange, isConfigured: boolean): void {
    const { Configuration: configuration, Session: session, Manifests: manifests } = this.services.dsys;
    if (isConfigured) {
      configuration.changed();
      session.forgetReports();
      manifests.changed();
    }
    const files = [...affected, ...(isConfigured ? knownFiles(this.services) : [])];
    this.checkAgain(files, moves);
    this.refreshOpen(files);
  }

  /** Files that are neither open nor in a folder lose their documents and diagnostics. */
  private checkAgain(given: readonly string[], moves: readonly Move[] = []): void {
    const { services } = this;
    const { WorkspaceManager: manager, WorkspaceLock: lock, DocumentBuilder: builder } = services.workspace;
    const files = [...new Set(given)];
    if (files.length === 0) return;
    const [kept = [], gone = []] = [true, false].map((isWanted) =>
      files.filter((uri) => isKnown(services, uri) === isWanted).map((uri) => services.dsys.Uris.toDocument(uri)),
    );
    void manager.ready.then(() => lock.write((token) => builder.update(kept, gone, token))).catch(this.logError);
    this.announce(files, moves);
  }

  private readonly logError = (error: unknown): void => this.services.dsys.Connection.console.error(`The check failed: ${error}`);

  /** By themselves, editors ask again only after an edit of that very file. */
  private refreshOpen(files: readonly string[]): void {
    if (files.some((uri) => this.services.workspace.TextDocuments.get(uri))) this.refresh();
  }
}
