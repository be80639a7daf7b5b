// Bundles the benchmarks and runs them, each in a process of its own. bench/README.md describes the options.
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { cpus, tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import envPaths from 'env-paths';
import { build } from 'esbuild';

/** A measurement without a target of its own may be this many times worse than at the earlier commit. */
const maxSlowdown = 1.2;

const root = fileURLToPath(new URL('..', import.meta.url));
const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: { against: { type: 'string' }, rounds: { type: 'string' }, write: { type: 'boolean' } },
});
const rounds = Number(options.rounds ?? (options.against ? 3 : 1));
if (!Number.isInteger(rounds) || rounds < 1) fail('--rounds needs a whole number of at least 1.');

// A file that another one imports is a helper, not a benchmark.
const files = readdirSync(join(root, 'bench')).filter((file) => file.endsWith('.ts'));
const sources = files.map((file) => readFileSync(join(root, 'bench', file), 'utf8')).join('\n');
const allNames = files.filter((file) => !sources.includes(`'./${file}'`)).map((file) => file.slice(0, -3));
const unknown = positionals.find((name) => !allNames.includes(name));
if (unknown) fail(`There is no benchmark "${unknown}". Choose from: ${allNames.join(', ')}.`);
const names = positionals.length > 0 ? positionals : allNames;

const scratch = mkdtempSync(join(tmpdir(), 'dsys-bench-'));
process.on('exit', () => rmSync(scratch, { recursive: true }));
const earlier = options.against ? checkOut(options.against) : null;
await bundle(root);
if (earlier) await bundle(earlier.folder);

const rows = names.flatMap((name) => {
  const runs = Array.from({ length: rounds }, (_, round) => {
    // The two commits alternate in going first, so that a drift in the machine's speed favors neither.
    const before = earlier && round % 2 === 0 ? run(name, earlier) : null;
    const now = run(name, { folder: root, label: 'working tree' });
    return { now, before: before ?? (earlier ? run(name, earlier) : []) };
  });
  return runs[0].now.map(({ what }) => medianRow(name, what, runs));
});
process.stdout.write('\n── summary\n');
for (const { name, what, measured, change, target } of rows) {
  const verdict = target.replace(/\*\*(.*)\*\*/, 'MISSED $1');
  process.stdout.write(`${name}: ${what}: ${[measured, change, verdict].filter(Boolean).join('; ')}\n`);
}
if (options.write) writeReadme(rows);

function fail(message) {
  process.stderr.write(`${message}\n`);
  process.exit(2);
}

/** Builds a commit in the scratch folder, with today's node_modules. */
function checkOut(commit) {
  const parsed = spawnSync('git', ['rev-parse', '--short=8', '--verify', '--end-of-options', `${commit}^{commit}`], {
    cwd: root,
    encoding: 'utf8',
  });
  if (parsed.status !== 0) fail(`There is no commit "${commit}".`);
  const label = parsed.stdout.trim();
  const [folder, archive] = [join(scratch, label), join(scratch, 'commit.tar')];
  mkdirSync(folder);
  execFileSync('git', ['archive', '--output', archive, label], { cwd: root });
  execFileSync('tar', ['-xf', archive, '-C', folder]);
  symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'));
  execFileSync('npm', ['run', '--silent', 'build'], { cwd: folder, stdio: 'inherit' });
  return { folder, label };
}

/** Each commit runs its own benchmarks, because they import its source files. */
function bundle(folder) {
  return build({
    absWorkingDir: folder,
    entryPoints: names.map((name) => `bench/${name}.ts`).filter((file) => existsSync(join(folder, file))),
    outdir: 'dist/bench',
    outExtension: { '.js': '.mjs' },
    bundle: true,
    platform: 'node',
    format: 'esm',
    // Inlines constants, as in the product.
    minifySyntax: true,
    target: 'node26',
    external: ['bullmq', 'ioredis'],
    logLevel: 'warning',
    banner: {
      js: "import { createRequire as createRequireOfBundle } from 'node:module'; const require = createRequireOfBundle(import.meta.url);",
    },
  });
}

/** Runs one benchmark, and reads the rows that bench/report.ts wrote. */
function run(name, { folder, label }) {
  const [script, table] = [join(folder, `dist/bench/${name}.mjs`), join(scratch, 'table.md')];
  if (!existsSync(script)) return [];
  process.stdout.write(`\n── ${name} (${label})\n`);
  writeFileSync(table, '');
  // V8's code cache holds what the first command needed, so another benchmark's cache would change the result.
  rmSync(join(envPaths('dsys', { suffix: '' }).cache, 'v8'), { recursive: true, force: true });
  // Extra certificates would add the time to read them to every start of Node.
  const env = { ...process.env, DSYS_BENCH_TABLE: table, NODE_EXTRA_CA_CERTS: undefined };
  if (spawnSync(process.execPath, [script], { stdio: 'inherit', env }).status !== 0) process.exitCode = 1;
  const lines = readFileSync(table, 'utf8').split('\n').filter(Boolean);
  return lines.map(cellsOf).map(([what, measured, , ratio, target]) => {
    const [number, ...unit] = measured.split(' ');
    return { what, measured, ratio, target, ownTarget: target, value: Number(number.replaceAll(',', '')), unit: unit.join(' ') };
  });
}

function cellsOf(line) {
  return line
    .split('|')
    .slice(1, -1)
    .map((cell) => cell.trim());
}

/** The median round of one measurement, with the median of its ratios to the earlier commit. */
function medianRow(name, what, runs) {
  const median = (items, key) => items.toSorted((a, b) => key(a) - key(b))[items.length >> 1];
  const pairs = runs.map(({ now, before }) => [now, before].map((all) => all.find((row) => row.what === what))).filter(([now]) => now);
  const [row] = median(pairs, ([now]) => Number(now.ratio) || now.value);
  const changes = pairs.flatMap(([now, before]) => (before?.unit === now.unit && before.value > 0 ? now.value / before.value : []));
  if (changes.length === 0) return { ...row, name, change: '' };
  const change = median(changes, (each) => each);
  const isSpeed = row.unit.includes('/');
  const limit = `${isSpeed ? `≥ ${(1 / maxSlowdown).toFixed(2)}` : `≤ ${maxSlowdown}`} × ${earlier.label}`;
  const isMet = (isSpeed ? 1 / change : change) <= maxSlowdown;
  return { ...row, name, change: `${change.toFixed(2)} × ${earlier.label}`, target: row.target || (isMet ? limit : `**${limit}**`) };
}

/** Fills in the rows that the README lists, and leaves out all other measurements. */
function writeReadme(measuredRows) {
  const page = join(root, 'bench/README.md');
  const machine = `Node ${process.versions.node} on ${cpus().length} cores (${cpus()[0]?.model.trim()})`;
  const text = readFileSync(page, 'utf8')
    .replace(/^(Measured on|Not measured) .*/m, `Measured on ${new Date().toISOString().slice(0, 10)} with ${machine}.`)
    .replace(/^\| `.*/gm, (line) => {
      const [name, what] = cellsOf(line);
      const row = measuredRows.find((each) => `\`${each.name}\`` === name && each.what === what);
      return row ? `| ${[name, what, row.measured, row.ratio, row.ownTarget].join(' | ')} |` : line;
    });
  writeFileSync(page, text);
}
