// `npm run package:npm`: builds the package that is published. Arguments go to `npm pack`.
// It has the files of a plain `npm pack`, with the links already redirected, so it needs no install script.
// It also has the library's pages, which take too long to build during an install from git.
import { execFileSync } from 'node:child_process';
import { cpSync, globSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, posix, resolve } from 'node:path';
import { linkToLibraryPages } from './library-links.ts';
import { buildLibraryPages } from './library-pages.mjs';
import { npm } from './npm.mjs';

const folder = '.cache/package';
const libraryFile = 'dist/library.md';
const manifest = JSON.parse(readFileSync('package.json', 'utf8'));

rmSync(folder, { recursive: true, force: true });
for (const path of ['README.md', 'LICENSE', ...manifest.files]) {
  if (path.startsWith('!')) rmSync(join(folder, path.slice(1)));
  else cpSync(path, join(folder, path), { recursive: true });
}
// The scripts need the sources.
rmSync(join(folder, 'scripts'), { recursive: true });
writeFileSync(
  join(folder, 'package.json'),
  JSON.stringify({ ...manifest, files: [...manifest.files, libraryFile], scripts: undefined }, null, 2),
);

addLibraryPages(await buildLibraryPages());
execFileSync(process.execPath, [resolve('scripts/redirect-links.mjs')], { cwd: folder, stdio: 'inherit' });

const { status } = npm(['pack', resolve(folder), ...process.argv.slice(2)]);
process.exitCode = status ?? 1;

/** They go into one file, because many small ones take long to install. */
function addLibraryPages(pages) {
  const moveLinks = ([page, text]) =>
    text.replace(/(?<=\]\()\.\.\/[^)]+/g, (link) => posix.relative(posix.dirname(libraryFile), posix.join(posix.dirname(page), link)));
  writeFileSync(join(folder, libraryFile), [...pages].map(moveLinks).join('\n'));
  const locate = (page) => (pages.has(page) ? libraryFile : undefined);
  for (const name of globSync('docs/**/*.md', { cwd: folder })) {
    const path = join(folder, name);
    writeFileSync(path, linkToLibraryPages(name.replaceAll('\\', '/'), readFileSync(path, 'utf8'), locate));
  }
}
