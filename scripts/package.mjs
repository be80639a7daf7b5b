// `npm run package`: builds the .vsix file. Arguments go to vsce.
// The Marketplace shows only pictures that are hosted on HTTPS. If DSYS_FILES_URL gives the address at which the repository's files
// are published, the page gets its pictures from there. Otherwise they are left out, because vsce refuses relative addresses.
import { execFileSync } from 'node:child_process';
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { noticesFile } from './notices.mjs';
import { npm } from './npm.mjs';

// The extension has other files than the npm package, and no dependencies, so it gets its own folder and manifest.
const folder = '.cache/extension';
const copied = ['CHANGELOG.md', 'LICENSE', 'icons', 'library/dsys.schema.json', 'package.nls.json', 'syntaxes', 'walkthrough'];
const built = [noticesFile, 'cli', 'extension', 'panel', 'report', 'server', 'shared', 'web', 'worker'];
// With `type`, VS Code for the Web takes the bundle for an ES module, and refuses it.
const onlyForNpm = /^(bin|exports|imports|scripts|types?)$|dependencies/i;

rmSync(folder, { recursive: true, force: true });
execFileSync(process.execPath, ['scripts/build.mjs', '--standalone', '--into', join(folder, 'dist')], { stdio: 'inherit' });
for (const path of copied) cpSync(path, join(folder, path), { recursive: true });

const fields = Object.entries(JSON.parse(readFileSync('package.json', 'utf8')));
const manifest = Object.fromEntries(fields.filter(([key]) => !onlyForNpm.test(key)));
manifest.files = [...copied, ...built.map((name) => `dist/${name}`)];
writeFileSync(join(folder, 'package.json'), JSON.stringify(manifest, null, 2));

const base = process.env.DSYS_FILES_URL;
const splitPage = (path) => readFileSync(path, 'utf8').split(/^(?=## )/m);
const [opening] = splitPage('README.md');
const [, ...sections] = splitPage('docs/background/marketplace.md');
const [, label, path] = /^(!\[.*\])\((.*)\)$/m.exec(readFileSync('README.md', 'utf8'));
const picture = base ? `${label}(${new URL(path, base.replace(/\/*$/, '/'))})\n\n` : '';
const page = opening + picture + sections.join('');
writeFileSync(join(folder, 'README.md'), page);
execFileSync(process.execPath, [resolve('scripts/redirect-links.mjs')], { cwd: folder, stdio: 'inherit' });

// vsce runs in that folder, so it needs an absolute path. The last `--out` wins.
const { out = '.' } = parseArgs({ strict: false, options: { out: { type: 'string', short: 'o' } } }).values;
const vsce = ['exec', '--yes', '--ignore-scripts', '--package=@vscode/vsce@4.1.1', '--', 'vsce', 'package'];
const options = ['--allow-missing-repository', '--no-rewrite-relative-links', '--no-dependencies'];
const { status } = npm([...vsce, ...options, ...process.argv.slice(2), '--out', resolve(out)], { cwd: folder });
process.exitCode = status ?? 1;
