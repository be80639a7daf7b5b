// `npm run bench [NAME…]`: bundles the benchmarks and runs them one after the other, each in a process of its own.
//   --write   writes what they measured to bench/README.md
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { cpus, tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';

const root = fileURLToPath(new URL('..', import.meta.url));
const helpers = new Set([
  'cluster.ts',
  'edits.ts',
  'generated.ts',
  'paxos.ts',
  'process.ts',
  'report.ts',
  'dsys.ts',
  'heaps.ts',
  'pbft-by-hand.ts',
  'traced.ts',
  'voting-by-hand.ts',
  'voting-system.ts',
  'wing-gong-lowe.ts',
]);
const writes = process.argv.includes('--write');
const wanted = process.argv.slice(2).filter((argument) => argument !== '--write');
const names = readdirSync(join(root, 'bench'))
  .filter((name) => name.endsWith('.ts') && !helpers.has(name))
  .map((name) => name.slice(0, -3))
  .filter((name) => wanted.length === 0 || wanted.includes(name));

await build({
  absWorkingDir: root,
  entryPoints: names.map((name) => `bench/${name}.ts`),
  outdir: 'dist/bench',
  outExtension: { '.js': '.mjs' },
  bundle: true,
  platform: 'node',
  format: 'esm',
  // As in the product: constants stand where they are used.
  minifySyntax: true,
  target: 'node20',
  external: ['bullmq', 'ioredis'],
  logLevel: 'warning',
  banner: {
    js: "import { createRequire as createRequireOfBundle } from 'node:module'; const require = createRequireOfBundle(import.meta.url);",
  },
});
const scratch = mkdtempSync(join(tmpdir(), 'dsys-bench-'));
const table = join(scratch, 'table.md');
let failed = false;
const rows = [];
for (const name of names) {
  process.stdout.write(`\n── ${name}\n`);
  writeFileSync(table, '');
  const env = { ...process.env, DSYS_BENCH_TABLE: table };
  failed = spawnSync(process.execPath, [join(root, `dist/bench/${name}.mjs`)], { stdio: 'inherit', env }).status !== 0 || failed;
  for (const row of readFileSync(table, 'utf8').split('\n').filter(Boolean)) rows.push(`| \`${name}\` ${row}`);
}
rmSync(scratch, { recursive: true });
if (writes) {
  const page = join(root, 'bench/README.md');
  const [processor] = cpus();
  const measured = `Measured on ${new Date().toISOString().slice(0, 10)} with Node ${process.versions.node} on ${cpus().length} cores (${processor?.model.trim()}):`;
  const heads = '| benchmark | what | measured | reference | ratio | must |\n|---|---|---|---|---|---|';
  const [before, old = ''] = readFileSync(page, 'utf8').split(/^Measured on /m);
  const nameOf = (row) => row.split('`')[1];
  const kept = old.split('\n').filter((row) => wanted.length > 0 && row.startsWith('| `') && !names.includes(nameOf(row)));
  const all = [...kept, ...rows].sort((a, b) => nameOf(a).localeCompare(nameOf(b), 'en'));
  writeFileSync(page, `${before}${measured}\n\n${heads}\n${all.join('\n')}\n`);
}
process.exitCode = failed ? 1 : 0;
