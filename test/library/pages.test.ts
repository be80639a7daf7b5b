/** The pages in docs/library: which there are. Each is compared with its protocol in the tests of its folder; UPDATE=1 writes them here. */
import { existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { checkedFile, library, libraryFile } from '../support/library.ts';
import { expectedPage, libraryIndex, pagesFolder, products, writtenPage } from '../support/library-page.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));
const tested = library.list().filter((path) => existsSync(join(root, `test/library-tests/${path}.dsys`)));
const expectedPages = tested.map((path) => `${path}.md`).sort();

/** The pages of protocols that there are. */
function pages(): readonly string[] {
  const names = readdirSync(pagesFolder, { recursive: true, encoding: 'utf8' });
  return names.filter((name) => name.endsWith('.md') && name !== 'README.md').sort();
}

function write(file: string, text: string): void {
  const path = join(pagesFolder, file);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
}

if (process.env.UPDATE) {
  for (const page of pages()) if (!expectedPages.includes(page)) rmSync(join(pagesFolder, page));
  for (const path of tested) write(`${path}.md`, expectedPage(path, checkedFile(`test/library-tests/${path}.dsys`)));
  write('README.md', libraryIndex(tested));
}

describe('the pages of the library', () => {
  it('are listed', () => {
    expect(writtenPage('README.md')).toBe(libraryIndex(tested));
  });

  it('are where the products lead', () => {
    const lost = products.filter(
      ({ path, protocol }) => !(tested.includes(path) && libraryFile(path).protocols.some((each) => each.name === protocol)),
    );
    expect(products.length).toBeGreaterThan(60);
    expect(lost).toEqual([]);
  });

  it('are those of its files, and no others', () => {
    expect(pages()).toEqual(expectedPages);
  });
});
