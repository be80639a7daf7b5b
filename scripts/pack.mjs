// `npm run package:npm`: builds the package that is published. Arguments go to `npm pack`.
// It has the files of a plain `npm pack`. The manual also links to hundreds of files that aren't among them, so the pages are copied
// and those links are redirected.
import { cpSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, posix, resolve, sep } from 'node:path';
import { anchorOf } from './anchor.mjs';
import { npm } from './npm.mjs';

const folder = '.cache/package';
const manifest = JSON.parse(readFileSync('package.json', 'utf8'));

rmSync(folder, { recursive: true, force: true });
for (const path of ['README.md', 'LICENSE', ...manifest.files]) {
  if (path.startsWith('!')) rmSync(join(folder, path.slice(1)));
  else cpSync(path, join(folder, path), { recursive: true });
}
// The scripts need the sources.
writeFileSync(join(folder, 'package.json'), JSON.stringify({ ...manifest, scripts: undefined }, null, 2));

const pages = readdirSync(folder, { recursive: true }).filter((name) => name.endsWith('.md'));
for (const page of pages) redirectLinks(page.replaceAll(sep, '/'));

const { status } = npm(['pack', resolve(folder), ...process.argv.slice(2)]);
process.exitCode = status ?? 1;

function redirectLinks(page) {
  const file = join(folder, page);
  const base = posix.dirname(page);
  const text = readFileSync(file, 'utf8').replace(/\[([^\]]*)\]\(([^)#\s]+)[^)\s]*\)/g, (link, label, target) => {
    const path = posix.join(base, target);
    if (!existsSync(path) || existsSync(join(folder, path))) return link;
    const substitute = findSubstitute(path);
    if (substitute === undefined) return `${label} (\`${path}\` in the repository)`;
    return `[${label}](${posix.relative(base, substitute)})`;
  });
  writeFileSync(file, text);
}

/** The place in the package that has the content of a page, if any. */
function findSubstitute(path) {
  if (path === 'docs/reference/findings.md') return 'dist/checks.md';
  if (path.startsWith('docs/checks/')) return `dist/checks.md#${anchorOf(readFileSync(path, 'utf8'))}`;
  if (path === 'docs/library/README.md') return 'library';
  if (path.startsWith('docs/library/')) return path.replace(/^docs\/(.*)\.md$/, '$1.dsys');
  return undefined;
}
