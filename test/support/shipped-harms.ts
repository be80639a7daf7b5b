import { readdirSync, readFileSync } from 'node:fs';

const root = new URL('../../', import.meta.url);

export function listFiles(folder: string, ending: string): string[] {
  return readdirSync(new URL(folder, root), { recursive: true }).flatMap((name) => (`${name}`.endsWith(ending) ? `${folder}/${name}` : []));
}

export const shippedFiles = ['examples', 'test/library-tests'].flatMap((folder) => listFiles(folder, '.dsys'));

/** The text of a file, in which the harms that it expects are errors. */
export function readWithErrors(path: string): string {
  return readFileSync(new URL(path, root), 'utf8').replace(/^ *expect finding DS3\d+(\s+because\s+"[^\n]*")?/gm, '');
}
