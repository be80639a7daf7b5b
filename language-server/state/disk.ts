import { FileChangeType, type FileEvent } from 'vscode-languageserver';
import { host } from '#host';
import { withLineFeeds } from '../../src/base/source.ts';
import { isSpecification } from '../../src/language/frontend/library.ts';
import type { Workspace } from '../../src/language/frontend/workspace.ts';
import type { Move } from '../../src/output/editor-api/basis.ts';
import type { UriMapper } from '../host/uris.ts';

/** The maximum number of workspace files to discover and check. Files that the user opens are always checked. */
const maxFiles = 2_000;

/** Folders that no search enters. Installing packages creates thousands of files there. */
const unsearched = /\/(node_modules|\.git)(\/|$)/;

export interface DiskChange {
  /** The files that have come, gone or changed, and those that depend on them. */
  readonly affected: readonly string[];
  readonly moves: readonly Move[];
}

/** What the editor has open. */
export interface Opened {
  listFolders(): readonly string[];
  listFiles(): readonly string[];
  has(uri: string): boolean;
}

/** Keeps the list of the folders' specifications, and the workspace's texts, equal to what the disk has. */
export class Disk {
  readonly files: Set<string> = new Set();

  constructor(
    private readonly workspace: Workspace,
    private readonly uris: UriMapper,
    private readonly opened: Opened,
  ) {}

  /** Adds the specifications of a folder, and returns them. */
  add(folder: string): string[] {
    const files = this.search(folder, maxFiles - this.files.size) ?? [];
    for (const file of files) this.files.add(file);
    return files;
  }

  /** An event may be about a folder, and its files then get none of their own. */
  apply(events: readonly FileEvent[]): DiskChange {
    const { workspace } = this;
    const named = new Set(events.map(({ uri }) => uri));
    const before = new Set(this.files);
    const deleted = new Set(events.flatMap(({ uri, type }) => (type === FileChangeType.Deleted ? uri : [])));
    for (const file of before) if (isAmong(file, deleted)) this.files.delete(file);
    const latest = new Map(events.map((event) => [event.uri, event]));
    const found = [...latest.values()].filter((event) => this.mayAddFiles(event));
    const searched = found.length > 0 ? this.searchAgain() : new Set<string>();
    for (const { uri } of found) if (isSpecification(uri) && !isAmong(uri, searched)) this.files.add(uri);
    const changed = workspace.readFiles.filter((file) => isAmong(file, named));
    return this.forget(changed, before);
  }

  /** For changes that nobody has reported: those outside of the folders, and those whose event is still on its way. */
  compare(files: readonly string[]): DiskChange {
    return this.forget(this.listChanged(files), this.files);
  }

  compareAll(): DiskChange {
    const before = new Set(this.files);
    this.searchAgain();
    return this.forget(this.listChanged(this.workspace.readFiles), before);
  }

  private mayAddFiles({ uri, type }: FileEvent): boolean {
    if (type === FileChangeType.Deleted || this.files.has(uri)) return false;
    if (isSpecification(uri)) return true;
    return type === FileChangeType.Created && !unsearched.test(uri) && Boolean(this.search(uri, 1)?.length);
  }

  /** Only a search from the top knows what `.gitignore` leaves out. Returns the folders that the host could search. */
  private searchAgain(): Set<string> {
    const searched = new Set<string>();
    for (const uri of this.opened.listFolders()) {
      const folder = new Set([uri.replace(/\/$/, '')]);
      const others = [...this.files].filter((file) => !isAmong(file, folder));
      const found = this.search(uri, maxFiles - others.length);
      if (!found) continue;
      this.files.clear();
      for (const file of [...others, ...found]) this.files.add(file);
      for (const each of folder) searched.add(each);
    }
    return searched;
  }

  private search(folder: string, atMost: number): string[] | undefined {
    return host.specificationsBelow(folder, atMost)?.map((file) => this.uris.own(file));
  }

  private listChanged(files: readonly string[]): string[] {
    const { workspace } = this;
    return files.filter((file) => !this.opened.has(file) && file.startsWith('file:') && readText(file) !== workspace.text(file));
  }

  /** Drops the texts of these files. An open one keeps the editor's. */
  private forget(files: readonly string[], listedBefore: ReadonlySet<string>): DiskChange {
    const { workspace } = this;
    const gone = [...listedBefore.difference(this.files)];
    const come = [...this.files.difference(listedBefore)];
    const changed = new Set([...files, ...come].filter((file) => !this.opened.has(file)));
    const goneTexts = gone.filter((file) => changed.has(file)).map((file) => [file, workspace.text(file)] as const);
    for (const file of changed) workspace.changed(file);
    const isAffected = (file: string): boolean => workspace.sourcesOf(file).some((source) => changed.has(source));
    const dependants = changed.size > 0 ? [...this.files, ...this.opened.listFiles()].filter(isAffected) : [];
    const moves = goneTexts.flatMap(([from, text]) => {
      const [to, other] = come.filter((file) => text !== undefined && workspace.text(file) === text);
      return to !== undefined && other === undefined ? { from, to } : [];
    });
    return { affected: [...gone, ...come, ...dependants], moves };
  }
}

function readText(uri: string): string | undefined {
  const read = host.readText(uri);
  return typeof read === 'string' ? withLineFeeds(read) : undefined;
}

/** Whether a file, or one of its folders, is in the set. */
export function isAmong(uri: string, places: ReadonlySet<string>): boolean {
  for (let end = uri.length; end > 0; end = uri.lastIndexOf('/', end - 1)) if (places.has(uri.slice(0, end))) return true;
  return false;
}
