// Builds the pages of the library's protocols and parts, for the site and the npm package. That takes half a minute.
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';

/** The text of each page, by its path, such as `docs/library/consensus/raft.md`. */
export async function buildLibraryPages() {
  // The bundle finds the repository two folders up, as its sources do.
  const bundle = new URL('../.cache/library-pages/index.mjs', import.meta.url);
  await build({
    entryPoints: [fileURLToPath(new URL('../test/support/library-page.ts', import.meta.url))],
    outfile: fileURLToPath(bundle),
    bundle: true,
    platform: 'node',
    format: 'esm',
    packages: 'external',
  });
  const { documentedFiles, libraryPage } = await import(bundle);
  return new Map(documentedFiles.map((path) => [`docs/library/${path}.md`, libraryPage(path)]));
}
