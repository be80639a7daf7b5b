import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { once } from '../base/once.ts';
import { nodePages } from '../language/node-pages.ts';

/** Files of the package; the bundle stands in dist/cli, the source in src/cli, both two folders below its root. */
export function installed(path: string): string {
  return fileURLToPath(new URL(`../../${path}`, import.meta.url));
}

export const toolVersion = once((): string => (JSON.parse(readFileSync(installed('package.json'), 'utf8')) as { version: string }).version);

/** What explains the findings. */
export const pages = nodePages(import.meta.url);
