import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const root = fileURLToPath(new URL('../../..', import.meta.url));

export const shipped = ['library', 'examples', 'templates', 'walkthrough', 'docs', 'test/library-tests'].flatMap((folder) =>
  readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.dsys'))
    .map((name) => join(folder, name))
    .sort(),
);
