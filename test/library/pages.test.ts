/** The index of the library, which UPDATE=1 writes, and the pages that are built for the site and the npm package. */
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { linkToLibraryPages } from '../../scripts/library-links.ts';
import { libraryFile } from '../support/library.ts';
import { documentedFiles, libraryIndex, libraryPage, products } from '../support/library-page.ts';
import { headingsOf } from '../support/links.ts';

test('the index lists the library', () => {
  const index = new URL('../../docs/library/README.md', import.meta.url);
  if (process.env.UPDATE) writeFileSync(index, libraryIndex());
  expect(readFileSync(index, 'utf8')).toBe(libraryIndex());
});

test('the products lead to protocols that have a page', () => {
  const lost = products.filter(
    ({ path, protocol }) => !(documentedFiles.includes(path) && libraryFile(path).protocols.some((each) => each.name === protocol)),
  );
  expect(products.length).toBeGreaterThan(60);
  expect(lost).toEqual([]);
});

test('a page has the sections of its protocol, and a run that breaks a requirement', () => {
  const page = libraryPage('consensus/paxos');
  expect(headingsOf(page)).toEqual(expect.arrayContaining(['paxos', 'parameters', 'properties', 'proved', 'requirements', 'import']));
  expect(page).toMatch(/Run: \[\w+\.\w+\]\(\S+\/library-tests\/consensus\/paxos\.dsys\)/);
});

test('only the name of a protocol is linked to its page', () => {
  const page = 'docs/library/consensus/raft.md';
  const link = (text: string) => linkToLibraryPages('docs/guides/a.md', text, (each) => (each === page ? page : undefined));
  expect(link('[`Raft`](../../library/consensus/raft.dsys)')).toBe('[`Raft`](../library/consensus/raft.md#raft)');
  const others = "[Raft's source](../../library/consensus/raft.dsys) [Etcd](../../library/products/etcd.dsys)";
  expect(link(others)).toBe(others);
});
