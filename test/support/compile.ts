import { mkdirSync, readdirSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build, version } from 'esbuild';
import type { TestProject } from 'vitest/node';

const root = fileURLToPath(new URL('../..', import.meta.url));
const outdir = join(root, `.cache/compiled-${version}`);

/** Compiles the product's files for all processes; `native.mjs` loads them. */
export default async function compile(project: TestProject): Promise<void> {
  process.env.DSYS_TEST_COMPILED = outdir;
  project.onTestsRerun(compileChanged);
  await compileChanged();
}

async function compileChanged(): Promise<void> {
  const changedAt = (path: string): number => statSync(path, { throwIfNoEntry: false })?.ctimeMs ?? 0;
  const settingsAt = Math.max(changedAt(join(root, 'tsconfig.json')), changedAt(fileURLToPath(import.meta.url)));
  const entryPoints = ['src', 'language-server']
    .flatMap((folder) => readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map((name) => join(folder, name)))
    .filter((path) => path.endsWith('.ts'))
    .filter((path) => changedAt(join(outdir, path.replace(/ts$/, 'js'))) <= Math.max(settingsAt, changedAt(join(root, path))))
    .map((path) => join(root, path));
  const { outputFiles } = await build({
    // Only the bundle runs the `require` in `src/apps/start/parts.ts`.
    logOverride: { 'unsupported-require-call': 'silent' },
    entryPoints,
    outbase: root,
    outdir,
    format: 'esm',
    target: 'node26',
    sourcemap: 'external',
    logLevel: 'warning',
    write: false,
  });
  // Another run may be reading them.
  for (const { path, contents } of outputFiles) {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(`${path}.${process.pid}`, contents);
    renameSync(`${path}.${process.pid}`, path);
  }
}
