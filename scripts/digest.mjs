import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('..', import.meta.url));

/** A digest of the repository's files that have these paths or are in these folders, to see whether one has changed. */
export function digestOf(...paths) {
  const hash = createHash('sha256');
  const add = (path) => {
    if (statSync(join(root, path)).isDirectory()) for (const name of readdirSync(join(root, path)).sort()) add(`${path}/${name}`);
    else hash.update(`${path}\0`).update(readFileSync(join(root, path)));
  };
  paths.forEach(add);
  return hash.digest('hex');
}

const sources = ['src', 'proofs', 'language-server', 'library', 'docs/checks', 'examples', 'templates', 'walkthrough', 'scripts'];
export const buildInputs = [...sources, 'package.json', 'package-lock.json', 'tsconfig.json'];
