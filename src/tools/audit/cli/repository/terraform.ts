import { dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { uniqueBy } from '../../../../base/unique-by.ts';
import { repositoryOf } from '../../../../language/project/find-files.ts';
import type { InputFile } from '../../input.ts';
import { Modules } from '../../terraform/source/modules.ts';
import { rootsOf } from '../../terraform/source/roots.ts';
import type { AuditEnvironment } from './audit-environment.ts';
import { isWithin } from './delivered-folders.ts';

/** What a file in this folder may refer to: its git repository, or else the current folder, or else the folder itself. */
export function boundaryOf(folder: string): string {
  const here = process.cwd();
  return repositoryOf(folder) ?? (isWithin(folder, here) ? here : folder);
}

/** One environment for each root module, with the given files that it uses. A single one goes with all other files, so it has no name. */
export function terraformEnvironments(files: readonly InputFile[], nameOf: (folder: string) => string): readonly AuditEnvironment[] {
  const folders = files[0]?.folders;
  if (!folders) return [];
  const roots = rootsOf(files, new Modules(folders));
  if (roots.length < 2) return [{ name: null, files }];
  const byUri = new Map(files.map((file) => [file.uri, file]));
  return roots.map(({ module, reached, variableFiles }) => {
    const own = [...reached].flatMap((each) => each.files.flatMap(({ uri }) => (/\.tf$/i.test(uri) ? (byUri.get(uri) ?? []) : [])));
    return { name: nameOf(dirname(fileURLToPath(`${module.folder}_`))), files: uniqueBy([...own, ...variableFiles], ({ uri }) => uri) };
  });
}
