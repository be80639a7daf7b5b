import { fileURLToPath, pathToFileURL } from 'node:url';
import { host } from '#host';
import { repositoryOf } from '../../../language/project/find-files.ts';
import type { TerraformFolders } from '../terraform/source/folders.ts';

/** Reads Terraform's source within the repository of a folder. */
export async function readTerraformFolders(folder: string): Promise<TerraformFolders | undefined> {
  const { bundledHclParser, diskAccess, foldersWithin } = await import('../terraform/source/node-folders.ts');
  const read = (path: string): string | undefined => {
    const text = host.readText(pathToFileURL(path).href);
    return typeof text === 'string' ? text.replace(/\r\n?/g, '\n') : undefined;
  };
  const path = fileURLToPath(folder);
  return foldersWithin([repositoryOf(path) ?? path], diskAccess(read), await bundledHclParser());
}
