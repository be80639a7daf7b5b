// Bundles dsys with esbuild, unless nothing has changed since the last build.
//   --into FOLDER   builds into another folder than dist
//   --standalone    bundles every dependency, for the extension and the site, which have no node_modules
//   --no-minify     keeps the layout of the code, for debugging
import { createHash } from 'node:crypto';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { build } from 'esbuild';
import { anchorOf } from './anchor.mjs';
import { writeDeclarations } from './declarations.mjs';
import { buildInputs, digestOf } from './digest.mjs';
import { bundledPackages, noticesFile, noticesOf } from './notices.mjs';

const { values: options } = parseArgs({
  options: { into: { type: 'string', default: 'dist' }, standalone: { type: 'boolean' }, 'no-minify': { type: 'boolean' } },
});
const root = fileURLToPath(new URL('..', import.meta.url));
const into = resolve(root, options.into);
const isMinified = !options['no-minify'];
const isStandalone = options.standalone === true;

// The stamp is written last, so an interrupted build is repeated.
const stamp = join(into, 'made-of.txt');
const madeOf = JSON.stringify({ digest: digestOf(...buildInputs), isMinified, isStandalone });
if (existsSync(stamp) && readFileSync(stamp, 'utf8') === madeOf) process.exit();
rmSync(stamp, { force: true });

const manifest = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
const peers = Object.keys(manifest.peerDependencies);

/** These load from node_modules. The other dependencies are bundled, because `dsys check` needs them or they are only ES modules. */
const unbundled = ['@modelcontextprotocol/server', 'chokidar', 'yaml', 'zod'];

const common = {
  absWorkingDir: root,
  bundle: true,
  metafile: true,
  logLevel: 'warning',
  minifySyntax: isMinified,
  minifyWhitespace: isMinified,
  // The npm package keeps the source's names for its stack traces. Browsers download the standalone build, so it must be small.
  minifyIdentifiers: isMinified && isStandalone,
};
// The standalone build runs in VS Code's own Node, and in browsers.
const target = isStandalone ? ['node24', 'es2025'] : 'node26';
// The script that `start.ts` compiles can't use `import()`.
const forNode = { ...common, platform: 'node', target, format: 'cjs', supported: { 'dynamic-import': false } };
const forBrowser = { ...common, platform: 'browser', target: 'es2025' };

/** The folders of all packages that are bundled in what this build ships. */
const packages = [];
const isShipped = (output) => isStandalone || manifest.files.includes(`dist/${dirname(output)}`);

async function bundle(entry, output, how) {
  const result = await build({ ...how, entryPoints: [entry], outfile: join(into, output) });
  if (isShipped(output)) packages.push(...bundledPackages(result));
  return result;
}

const isInBrowser = "typeof importScripts === 'function'";

/** Bundles both implementations of each entry in `imports` of package.json, and evaluates the one for the platform at hand. */
const bothPlatforms = {
  name: 'both-platforms',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^#/ }, ({ path }) => (path in manifest.imports ? { path, namespace: 'platform' } : undefined));
    onLoad({ filter: /./, namespace: 'platform' }, ({ path }) => {
      const { browser, default: node } = manifest.imports[path];
      return { resolveDir: root, contents: `module.exports = ${isInBrowser} ? require('${browser}') : require('${node}');` };
    });
    // These packages export their browser code only to a bundle that is made for browsers alone.
    onResolve({ filter: /^vscode-(jsonrpc|languageserver(-protocol)?)\/browser$/ }, ({ path }) => ({
      path: join(root, 'node_modules', dirname(path), 'lib/browser/main.js'),
    }));
  },
};

/**
 * Builds the one file that has the command line, the language server and the workers, and returns its name. A browser runs
 * the same standalone file, because a second copy of the core would nearly double the extension.
 */
async function buildShared() {
  const { outputFiles } = await bundle('src/apps/start/parts.ts', 'shared/dsys.js', {
    ...forNode,
    write: false,
    sourcemap: isStandalone ? false : 'linked',
    sourcesContent: false,
    // `start.ts` compiles the bundle as a script and calls this function. In a browser's worker, the script calls it itself.
    banner: {
      js: `((run, bundle = {}) => (${isInBrowser} ? (run(bundle), bundle.exports.parts.web()) : run))((function (module, require, moduleUrl) {`,
    },
    footer: { js: '}))' },
    // write-file-atomic derives the names of temporary files from `__filename`, which a script lacks.
    define: { 'import.meta.url': 'moduleUrl', __filename: 'moduleUrl' },
    external: isStandalone ? peers : [...peers, ...unbundled],
    plugins: isStandalone ? [bothPlatforms] : [],
  });
  const script = outputFiles.find(({ path }) => path.endsWith('.js'));
  const map = outputFiles.find(({ path }) => path.endsWith('.map'));
  // Browsers only run it if it is served as JavaScript, which some web servers don't do for `.cjs`.
  const name = `dsys-${createHash('sha256').update(script.contents).digest('hex').slice(0, 10)}.js`;
  write(`shared/${name}`, script.contents);
  if (map) write('shared/dsys.js.map', map.contents);
  return name;
}

function writeEntryPoints(shared) {
  const starting = (part) => `require('../shared/start.cjs').start('${part}', '${shared}');`;
  const entries = {
    'cli/dsys.cjs': starting('cli'),
    // For scripts that name this file.
    'cli/dsys.mjs': `import { createRequire } from 'node:module';\nconst require = createRequire(import.meta.url);\nawait ${starting('cli')}`,
    'api/worker.cjs': starting('api'),
    'server/server.cjs': starting('server'),
    'worker/worker.cjs': starting('worker'),
    'worker/prover.cjs': starting('prover'),
    'worker/analysis.cjs': starting('analysis'),
  };
  for (const [file, text] of Object.entries(entries)) write(file, `#!/usr/bin/env node\n${text}\n`, 0o755);
}

/** `dsys/langium`: an ES module like Langium itself, and the grammar. It takes the checker and the server from the shared bundle. */
function buildForLangium(shared) {
  cpSync(join(root, 'src/language/frontend/grammar'), join(into, 'langium'), { recursive: true });
  const loaded = `require('../shared/start.cjs').load('${shared}')`;
  write('langium/checker.cjs', `exports.DocumentChecker = ${loaded}.langiumChecker().DocumentChecker;\n`);
  write('langium/server.cjs', `exports.createServer = (modules) => ${loaded}.langiumServer().createServer(modules);\n`);
  const fromShared = {
    name: 'from-shared',
    setup: ({ onResolve }) =>
      onResolve({ filter: /^\.\/(checker|server)\.ts$/ }, ({ path }) => ({ path: path.replace(/ts$/, 'cjs'), external: true })),
  };
  return bundle('src/apps/langium/index.ts', 'langium/index.js', {
    ...forNode,
    format: 'esm',
    external: ['langium'],
    plugins: [fromShared],
  });
}

/** Builds the extension for a browser, which starts the shared bundle as its language server. */
function buildWebExtension(shared) {
  return bundle('src/apps/extension/main.ts', 'web/extension.js', {
    ...forBrowser,
    format: 'cjs',
    external: ['vscode'],
    define: { setImmediate: 'setTimeout', sharedBundle: JSON.stringify(`dist/shared/${shared}`) },
  });
}

/** Builds the part of the panel that each HTML report contains, and the notices for that part. */
async function buildReport() {
  const result = await bundle('src/apps/panel/report-main.ts', 'report/report.js', { ...forBrowser, minifyIdentifiers: isMinified });
  write(`report/${noticesFile}`, noticesOf(bundledPackages(result)));
}

/** ELK is copied unchanged. The panel loads it on first use, and a report contains it only if it draws many services. */
function copyElk() {
  const folder = 'node_modules/elkjs';
  writeOptionalScript('elk.js', readFileSync(join(root, folder, 'lib/elk.bundled.js'), 'utf8'), [folder]);
  packages.push(folder);
}

async function buildLand() {
  const result = await bundle('src/apps/panel/land-main.ts', 'report/land.js', { ...forBrowser, write: false });
  writeOptionalScript('land.js', result.outputFiles[0].text, bundledPackages(result));
}

/** Observable Plot, for pages and for `--plot`. The standalone command line only serves agents, which draw nothing. */
async function buildPlot() {
  const small = { minifyIdentifiers: isMinified };
  const result = await bundle('src/apps/panel/charts/plot-main.ts', 'report/plot.js', { ...forBrowser, ...small, write: false });
  writeOptionalScript('plot.js', result.outputFiles[0].text, bundledPackages(result));
  if (!isStandalone) await bundle('src/apps/panel/charts/plot-file.ts', 'shared/plot.cjs', { ...forNode, ...small, external: ['canvas'] });
}

/** The copy for reports ends with its notices. */
function writeOptionalScript(name, script, folders) {
  write(`panel/${name}`, script);
  write(`report/${name}`, `${script}\n${noticesOf(folders).replace(/^/gm, '// ')}\n`);
}

/** The HCL parser has files of its own, which only commands that meet Terraform's source load. */
async function buildHclParser() {
  const grammar = 'node_modules/@tree-sitter-grammars/tree-sitter-hcl';
  await bundle('src/tools/audit/terraform/hcl/parser.ts', 'shared/hcl.cjs', {
    ...forNode,
    // tree-sitter declares its own `require`, from a dynamic import.
    supported: {},
    define: { 'import.meta.url': 'moduleUrl' },
    banner: { js: "const moduleUrl = require('node:url').pathToFileURL(__filename).href;" },
  });
  write('shared/web-tree-sitter.wasm', readFileSync(join(root, 'node_modules/web-tree-sitter/web-tree-sitter.wasm')));
  write('shared/tree-sitter-hcl.wasm', readFileSync(join(root, grammar, 'tree-sitter-hcl.wasm')));
  packages.push(grammar);
}

function buildWasiThread() {
  return bundle('src/tools/programs/wasi/thread.ts', 'worker/wasi.cjs', forNode);
}

/** What `src/tools` needs beside the shared bundle. */
const tools = [buildHclParser, buildWasiThread];

function write(file, content, mode) {
  mkdirSync(join(into, dirname(file)), { recursive: true });
  writeFileSync(join(into, file), content, { mode });
}

// npm would pack the files of an older build too.
for (const folder of ['api', 'cli', 'langium', 'report', 'server', 'shared', 'web', 'worker']) {
  rmSync(join(into, folder), { recursive: true, force: true });
}

const shared = await buildShared();
writeEntryPoints(shared);
await Promise.all([
  bundle('src/apps/start/start.ts', 'shared/start.cjs', forNode),
  bundle('src/apps/api/index.ts', 'api/index.cjs', forNode),
  bundle('src/apps/extension/main.ts', 'extension/extension.cjs', { ...forNode, external: ['vscode'] }),
  bundle('src/apps/panel/main.ts', 'panel/panel.js', forBrowser),
  buildReport(),
  buildLand(),
  buildPlot(),
  ...tools.map((buildTool) => buildTool()),
  isStandalone ? buildWebExtension(shared) : buildForLangium(shared),
]);
copyElk();
write(noticesFile, noticesOf(packages));
if (!isStandalone) writeDeclarations(root, join(into, 'types'));

// The npm package has the pages of findings in one file: hundreds of small ones take long to install.
const pages = textsBelow('docs/checks', '.md');
const joined = Object.values(pages).join('').replaceAll('](../', '](../docs/');
write(
  'checks.md',
  joined.replace(/\]\((DS\d{4})\.md[^)]*\)/g, (_, code) => `](#${anchorOf(pages[code])})`),
);

// The extension has its texts in one file: in a browser it can't list its folders.
// The walkthrough has an example with a mistake.
const examples = { ...textsBelow('walkthrough', '.dsys'), ...textsBelow('examples', '.dsys') };
const texts = { version: manifest.version, library: textsBelow('library', '.dsys'), pages, examples };
const starters = { templates: textsBelow('templates/new', '.dsys'), exampleIndex: textsBelow('examples', '.md').README };
write('web/texts.json', JSON.stringify({ ...texts, ...starters }));
writeFileSync(stamp, madeOf);

/** The texts below a folder by their paths without ending, in the order of these. */
function textsBelow(folder, ending) {
  const names = readdirSync(join(root, folder), { recursive: true }).filter((name) => name.endsWith(ending));
  const paths = names.map((name) => name.split(sep).join('/').slice(0, -ending.length)).sort();
  return Object.fromEntries(paths.map((path) => [path, readFileSync(join(root, folder, path + ending), 'utf8')]));
}
