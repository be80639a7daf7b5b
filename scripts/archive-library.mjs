// Keeps the library of a release for test/upgrade/campaigns.test.ts, because clones in CI may have no history.
// Usage: node scripts/archive-library.mjs COMMIT
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { brotliCompressSync } from 'node:zlib';

const [commit] = process.argv.slice(2);
if (!commit) {
  console.error('usage: node scripts/archive-library.mjs COMMIT');
  process.exit(2);
}

const git = (...args) => execFileSync('git', args, { cwd: new URL('..', import.meta.url), encoding: 'utf8' });
const paths = git('ls-tree', '-r', '--name-only', `${commit}:library`).match(/^.*(?=\.dsys$)/gm);
const texts = Object.fromEntries(paths.map((path) => [path, git('show', `${commit}:library/${path}.dsys`)]));
writeFileSync(new URL(`../test/released/${commit}-library.json.br`, import.meta.url), brotliCompressSync(JSON.stringify(texts)));
