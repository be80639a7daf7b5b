// `npm run package:npm`: builds the package that is published. Arguments go to `npm pack`.
// It has the files of a plain `npm pack`, with the links already redirected, so it needs no install script.
import { execFileSync } from 'node:child_process';
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { npm } from './npm.mjs';

const folder = '.cache/package';
const manifest = JSON.parse(readFileSync('package.json', 'utf8'));

rmSync(folder, { recursive: true, force: true });
for (const path of ['README.md', 'LICENSE', ...manifest.files]) {
  if (path.startsWith('!')) rmSync(join(folder, path.slice(1)));
  else cpSync(path, join(folder, path), { recursive: true });
}
// The scripts need the sources.
rmSync(join(folder, 'scripts'), { recursive: true });
writeFileSync(join(folder, 'package.json'), JSON.stringify({ ...manifest, scripts: undefined }, null, 2));

execFileSync(process.execPath, [resolve('scripts/redirect-links.mjs')], { cwd: folder, stdio: 'inherit' });

const { status } = npm(['pack', resolve(folder), ...process.argv.slice(2)]);
process.exitCode = status ?? 1;
