// Collects the pages of the site: the README, the manual, and every file or folder of the repository that they link to.

import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { posix } from 'node:path';
import type { MarkdownIt } from 'markdown-it';
import { linkToLibraryPages } from '../../scripts/library-links.ts';
import { indexFile } from './navigation.ts';
import { isExternal, isImage, targetOf } from './paths.ts';

export interface Page {
  /** The path in the repository. A folder counts as its README.md, whether or not that exists. */
  readonly file: string;
  readonly title: string;
  readonly markdown: string;
  /** Whether the page only shows a source file. */
  readonly isSource: boolean;
}

const isFolder = (path: string): boolean => statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;

/** The text of a file of the repository, which is the working directory. */
export function readText(path: string): string | undefined {
  return !path.startsWith('..') && existsSync(path) && !isFolder(path) ? readFileSync(path, 'utf8').replaceAll('\r\n', '\n') : undefined;
}

export function fileFor(path: string): string {
  return isFolder(path) ? posix.join(path, 'README.md') : path;
}

/** Links that lead nowhere are left for the check of the finished site. */
export function collectPages(
  parser: MarkdownIt,
  libraryPages: ReadonlyMap<string, string>,
): { readonly pages: Page[]; readonly images: string[] } {
  const manual = readdirSync('docs', { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.md'));
  const files = new Set(['README.md', indexFile, fileFor('examples'), ...manual.map((name) => `docs/${name.replaceAll('\\', '/')}`)]);
  const pages: Page[] = [];
  const images: string[] = [];
  for (const file of files) {
    if (isImage(file)) {
      if (!file.startsWith('..') && existsSync(file)) images.push(file);
      continue;
    }
    const page = pageOf(file, libraryPages);
    if (!page) continue;
    pages.push(page);
    for (const token of parser.parse(page.markdown, {}).flatMap(({ children }) => children ?? [])) {
      const link = token.attrGet('href') ?? token.attrGet('src');
      if (typeof link === 'string' && !isExternal(link)) files.add(fileFor(targetOf(file, link).path));
    }
  }
  return { pages, images };
}

function pageOf(file: string, libraryPages: ReadonlyMap<string, string>): Page | undefined {
  const folder = posix.dirname(file);
  const isListing = posix.basename(file) === 'README.md' && !file.startsWith('..') && isFolder(folder);
  const text = libraryPages.get(file) ?? readText(file) ?? (isListing ? listingOf(folder) : undefined);
  if (text === undefined) return undefined;
  if (file.endsWith('.md')) {
    const markdown: string = linkToLibraryPages(file, text, (page) => (libraryPages.has(page) ? page : undefined));
    return { file, title: titleOf(text) ?? file, markdown, isSource: false };
  }
  const fence = '~'.repeat(12);
  return { file, title: file, markdown: `# \`${file}\`\n\n${fence}${posix.extname(file).slice(1)}\n${text}\n${fence}\n`, isSource: true };
}

function titleOf(markdown: string): string | undefined {
  return /^# (.*)/m.exec(markdown)?.[1]?.replaceAll('`', '');
}

/** The index of a folder that has no README. */
function listingOf(folder: string): string {
  const items = readdirSync(folder)
    .filter((name) => /\.(md|dsys|ya?ml)$/.test(name))
    .sort()
    .map((name) => `- [${(name.endsWith('.md') && titleOf(readText(`${folder}/${name}`) ?? '')) || name}](${name})`);
  return `# ${folder}\n\n${items.join('\n')}\n`;
}
