// `npm run site`: installs the site's own dependencies and builds it into site/dist.
//   --scripts   only bundles the scripts and styles again, after a full build
//   --test      also checks the types, and tests the site in Chromium
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { build } from 'esbuild';
import { buildLibraryPages } from '../scripts/library-pages.mjs';
import { bundledPackages, noticesFile, noticesOf } from '../scripts/notices.mjs';
import { npm } from '../scripts/npm.mjs';

process.chdir(fileURLToPath(new URL('..', import.meta.url)));
const { scripts, test } = parseArgs({ options: { scripts: { type: 'boolean' }, test: { type: 'boolean' } } }).values;
const output = 'site/dist';
const bundles = 'site/.cache/bundles';

function run(command, ...args) {
  const { status } = command === 'npm' ? npm(args) : spawnSync(command, args, { stdio: 'inherit' });
  if (status !== 0) process.exit(status ?? 1);
}

function install() {
  const lock = readFileSync('site/package-lock.json', 'utf8');
  const stamp = 'site/node_modules/.installed-lock';
  if (existsSync(stamp) && readFileSync(stamp, 'utf8') === lock) return;
  run('npm', 'ci', '--prefix', 'site', '--include=dev', '--ignore-scripts', '--no-audit', '--no-fund');
  writeFileSync(stamp, lock);
}

async function writeScripts(texts) {
  mkdirSync(`${output}/playground`, { recursive: true });
  const result = await build({
    entryPoints: {
      'playground/playground': 'site/playground/main.ts',
      'playground/engine': 'site/frames/engine.ts',
      'playground/panel-host': 'site/frames/panel.ts',
      search: 'site/search.ts',
      site: 'site/styles/site.css',
    },
    outdir: output,
    bundle: true,
    minify: true,
    metafile: true,
    target: 'es2025',
    logLevel: 'warning',
  });
  // Pagefind copies its own scripts into the site.
  const notices = noticesOf([...bundledPackages(result), 'site/node_modules/pagefind']);
  writeFileSync(`${output}/${noticesFile}`, notices + readFileSync(`${bundles}/${noticesFile}`, 'utf8'));
  const server = readdirSync(`${bundles}/shared`).find((name) => /^dsys-\w+\.js$/.test(name));
  cpSync(`${bundles}/shared/${server}`, `${output}/playground/dsys.js`);
  cpSync(`${bundles}/panel`, `${output}/playground`, { recursive: true });
  cpSync('icons/dsys.png', `${output}/icon.png`);
  // Examples come with their links, so the playground needn't download them all.
  writeFileSync(`${output}/playground/texts.json`, JSON.stringify({ ...texts, examples: {} }));
}

async function writePages(texts) {
  const outfile = 'site/.cache/build.mjs';
  await build({ entryPoints: ['site/generator/build.ts'], outfile, bundle: true, platform: 'node', format: 'esm', packages: 'external' });
  const { buildPages } = await import('./.cache/build.mjs');
  const broken = await buildPages(output, texts, await buildLibraryPages());
  if (broken.length === 0) return;
  process.stderr.write(`${broken.join('\n')}\n\nThe site has broken links. Correct them in the Markdown files of these pages.\n`);
  process.exit(1);
}

install();
if (!process.env.DSYS_TEST_BUNDLES) run('npm', 'run', '--silent', 'generate');
run('node', 'scripts/build.mjs', '--standalone', '--into', bundles);
const texts = JSON.parse(readFileSync(`${bundles}/web/texts.json`, 'utf8'));
if (!scripts) rmSync(output, { recursive: true, force: true });
await writeScripts(texts);
if (!scripts) await writePages(texts);
process.stdout.write(`The site is in ${output}. Any static web server can serve it, under any path.\n`);
if (test) {
  run('npm', 'exec', '--no', '--', 'tsc', '-p', 'site/tsconfig.json');
  run('node', '--test', '--test-reporter=spec', 'site/test/site.test.mjs');
}
