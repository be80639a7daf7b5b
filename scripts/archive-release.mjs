// Keeps the shipped specifications of a release, with its verdicts on them, for test/upgrade/shipped-files.test.ts.
// Usage: node scripts/archive-release.mjs COMMIT CLI, where CLI is the built command line of that commit.
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { brotliCompressSync } from 'node:zlib';
import { importSource } from './import-source.mjs';

const [commit, cli] = process.argv.slice(2);
if (!commit || !cli) {
  console.error('usage: node scripts/archive-release.mjs COMMIT CLI');
  process.exit(2);
}

const { listVerdicts } = await importSource("export * from './test/upgrade/verdicts.ts';");
const root = fileURLToPath(new URL('..', import.meta.url));
const folders = ['examples', 'templates', 'test/library-tests'];
const output = (command, args, cwd) => execFileSync(command, args, { cwd, encoding: 'utf8', maxBuffer: 2 ** 28 });

const paths = output('git', ['ls-tree', '-r', '--name-only', commit, ...folders], root).split('\n');
const texts = paths.filter((path) => path.endsWith('.dsys')).map((path) => [path, output('git', ['show', `${commit}:${path}`], root)]);

const scratch = mkdtempSync(join(tmpdir(), 'dsys-release-'));
try {
  for (const [path, text] of texts) {
    mkdirSync(dirname(join(scratch, path)), { recursive: true });
    writeFileSync(join(scratch, path), text);
  }
  // This throws if the release reports an error in its own files.
  const report = JSON.parse(output(process.execPath, [resolve(cli), 'check', '.', '--format', 'json'], scratch));
  const files = texts.map(([path, text]) => ({ path, text, verdicts: listVerdicts(report, path) }));
  writeFileSync(join(root, 'test/released/shipped-files.json.br'), brotliCompressSync(JSON.stringify({ commit, files })));
} finally {
  rmSync(scratch, { recursive: true });
}
