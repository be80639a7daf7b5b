import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { repositoryOf } from '../../language/project/find-files.ts';
import { UsageError } from '../api/exit-code.ts';

/** The files below a folder that are committed, and so deployed, although `.gitignore` matches them. Empty without git. */
export function trackedButIgnored(folder: string, wanted: (name: string) => boolean): readonly string[] {
  if (repositoryOf(folder) === null) return [];
  const ignored = listIndex(folder, ['--ignored', '--exclude-per-directory=.gitignore']) ?? [];
  const names = ignored.filter((name) => wanted(basename(name)) && !/(^|\/)(\.|node_modules\/)/.test(name));
  return names.map((name) => join(folder, name)).filter((path) => existsSync(path));
}

/** The committed and staged files below the working directory, relative to it and with `/`. */
export function listTracked(): readonly string[] {
  const names = listIndex('.', []);
  if (names === null) throw new UsageError("git can't list the tracked files; name the files or folders to check");
  return names;
}

/** Null if git fails. */
function listIndex(folder: string, options: readonly string[]): readonly string[] | null {
  // A repository's own settings could make git start a monitor.
  const args = ['-c', 'core.fsmonitor=', 'ls-files', '-z', '--cached', ...options];
  const { status, stdout } = spawnSync('git', args, { cwd: folder, encoding: 'utf8', maxBuffer: 2 ** 28 });
  return status === 0 ? stdout.split('\0').slice(0, -1) : null;
}
