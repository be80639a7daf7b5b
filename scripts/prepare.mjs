import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { brotliCompressSync } from 'node:zlib';

/*
 * npm runs this before it packs dsys, also to install it from git. With `--global`, as pre-commit does it, npm puts what the build needs
 * elsewhere, so it is installed here first.
 */
const run = (...args) => execFileSync('npm', args, { stdio: 'inherit', shell: process.platform === 'win32' });
if (!existsSync('node_modules/esbuild'))
  run('ci', '--global=false', '--include=dev', '--ignore-scripts', '--no-audit', '--no-fund', '--silent');
run('run', '--silent', 'build');

// The package has only compressed copies of its largest files, which `src/language/node-packed.ts` unpacks.
const bundle = `dist/shared/${readdirSync('dist/shared').find((name) => /^dsys-\w+\.js$/.test(name))}`;
// The bundle takes seconds, and its name changes with its content.
const { library } = JSON.parse(readFileSync('dist/web/texts.json', 'utf8'));
const ignored = readFileSync('.npmignore', 'utf8').match(/^\/library\/\S+/gm);
const packed = Object.entries(library).filter(([path]) => ignored.some((prefix) => `/library/${path}.dsys`.startsWith(prefix)));
writeFileSync('dist/library.json', JSON.stringify(Object.fromEntries(packed)));
const others = ['dist/report/report.js', 'dist/report/report.css', 'dist/checks.md', 'dist/langium/grammar.json', 'dist/library.json'];
const files = [...(existsSync(`${bundle}.br`) ? [] : [bundle]), ...others];
for (const file of files) writeFileSync(`${file}.br`, brotliCompressSync(readFileSync(file)));
