import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { basename, dirname, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { watch as watchFolders } from 'chokidar';
import { isLibraryUri, isSpecification } from '../../language/frontend/library.ts';
import { configName } from '../../language/project/config.ts';
import { searchedFolder } from '../../language/project/find-files.ts';
import { isDataFile } from '../../readers/maps/formats.ts';
import { Checker } from '../api/checker.ts';
import { UsageError } from '../api/exit-code.ts';
import { collectFiles } from '../api/files.ts';
import type { Terminal } from './terminal.ts';

/** The debounce delay. An editor that replaces a file, or a tool that changes many files, causes a burst of events. */
const settleMs = 100;

/**
 * Implements `--watch`: runs the command in a child process, and kills and restarts it after each change. It watches
 * folders rather than files, because many editors save by replacing the file.
 */
export async function watch(terminal: Terminal, paths: readonly string[]): Promise<void> {
  if (paths.includes('-')) throw new UsageError("--watch can't watch standard input; name a file or a folder");
  const searched = paths.flatMap((path) => searchedFolder(path) ?? []);
  const holding = new Set(foldersOfFiles(paths));
  const isWatched = (folder: string): boolean =>
    holding.has(folder) || searched.some((each) => `${folder}${sep}`.startsWith(`${each}${sep}`));
  const watcher = watchFolders([...searched, ...holding], {
    ignoreInitial: true,
    ignored: (path, stats) =>
      /[\\/](node_modules|\.git)$/.test(path) ||
      (stats?.isDirectory()
        ? !isWatched(resolve(path))
        : stats !== undefined && !isSpecification(path) && !isDataFile(path) && basename(path) !== configName),
  });
  let running: ChildProcess | null = null;
  const run = (): void => {
    running?.kill('SIGKILL');
    // Does nothing unless stdout is a terminal.
    console.clear();
    const begun = spawn(process.execPath, process.argv.slice(1).filter(isOther), { stdio: 'inherit' });
    begun.on('exit', () => {
      if (begun === running && !terminal.signal.aborted) terminal.complain('dsys: waiting for changes; press Ctrl-C to stop\n');
    });
    running = begun;
    for (const folder of foldersOfFiles(paths)) {
      if (isWatched(folder)) continue;
      holding.add(folder);
      watcher.add(folder);
    }
  };
  let settled: NodeJS.Timeout | undefined;
  watcher.on('all', (_, path) => {
    // The command's own output may be a table too, so only those that a specification names start it again.
    if (isDataFile(path) && !namedTables(paths).includes(resolve(path))) return;
    clearTimeout(settled);
    settled = setTimeout(run, settleMs);
  });
  await once(watcher, 'ready');
  run();
  await once(terminal.signal, 'abort');
  clearTimeout(settled);
  (running as ChildProcess | null)?.kill('SIGKILL');
  await watcher.close();
}

const isOther = (argument: string): boolean => argument !== '--watch' && argument !== '-w';

/** The folders of all files that the command reads, including imports. Unreadable files are included, because they may reappear. */
function foldersOfFiles(paths: readonly string[]): string[] {
  const files = paths.flatMap((path) => {
    try {
      const checker = new Checker(collectFiles([path]));
      return checker.uris.flatMap((uri) => checker.filesOf(uri)).flatMap(({ uri }) => (isLibraryUri(uri) ? [] : fileURLToPath(uri)));
    } catch {
      return searchedFolder(path) === null ? [resolve(path)] : [];
    }
  });
  return [...new Set(files.map(dirname))];
}

/** The paths of the tables and maps that the files name, whether or not they exist. */
function namedTables(paths: readonly string[]): string[] {
  try {
    const checker = new Checker(collectFiles(paths));
    return checker.uris.flatMap((uri) => checker.tablesOf(uri)).map((uri) => fileURLToPath(uri));
  } catch {
    // A specification that can't be read starts the command again when it changes.
    return [];
  }
}
