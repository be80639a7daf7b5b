// The manual links to hundreds of files that no package has. This redirects those links in the package in the current folder.
// It is also the `postinstall` script, because npm packs the pages unchanged when it installs from a clone or a git URL.
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { posix } from 'node:path';
import { anchorOf } from './anchor.mjs';

const findings = 'dist/checks.md';
const isCheckout = existsSync('src');
if (!isCheckout) listPages('.').forEach(redirectLinks);

function listPages(folder) {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = posix.join(folder, entry.name);
    if (entry.isDirectory() && entry.name !== 'node_modules') return listPages(path);
    return path.endsWith('.md') ? [path] : [];
  });
}

function redirectLinks(page) {
  const base = posix.dirname(page);
  const text = readFileSync(page, 'utf8').replace(/\[([^\]]*)\]\((?!\w+:)([^)#\s]+)[^)\s]*\)/g, (link, label, target) => {
    const path = posix.join(base, target);
    if (existsSync(path)) return link;
    const substitute = findSubstitute(path);
    if (substitute === undefined) return `${label} (\`${path}\` in the repository)`;
    return `[${label}](${posix.relative(base, substitute)})`;
  });
  writeFileSync(page, text);
}

/** The place in the package that has the content of a page, if any. The extension has none. */
function findSubstitute(path) {
  if (!existsSync('docs/README.md')) return undefined;
  if (path === 'docs/reference/findings.md') return findings;
  if (path.startsWith('docs/checks/')) return `${findings}#${anchorOf(readFinding(posix.basename(path, '.md')))}`;
  return undefined;
}

function readFinding(code) {
  const pages = readFileSync(findings, 'utf8').split(/^(?=# DS)/m);
  return pages.find((page) => page.startsWith(`# ${code}:`));
}
