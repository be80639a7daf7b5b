import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, readdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('../..', import.meta.url));

export function npm(args: readonly string[], cwd: string): string {
  return execFileSync('npm', [...args, '--no-audit', '--no-fund', '--prefer-offline'], {
    cwd,
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'pipe'],
  });
}

/** The package of the files as they are now, where nothing was built. `npm run test:slow` begins with it, for all tests. */
export function packed(folder: string): string {
  const into = process.env.DSYS_TEST_PACKED ?? folder;
  if (into === folder) npm(['run', 'package:npm', '--', '--pack-destination', folder], unbuilt(folder));
  return join(into, readdirSync(into).find((name) => name.endsWith('.tgz')) ?? '');
}

/** In a folder of their own; the dependencies are those of this one. */
function unbuilt(folder: string): string {
  const checkout = join(folder, 'checkout');
  const list = ['ls-files', '--cached', '--others', '--exclude-standard', '-z'];
  for (const name of execFileSync('git', list, { cwd: root, encoding: 'utf8' }).split('\0')) {
    if (name !== '' && existsSync(join(root, name))) cpSync(join(root, name), join(checkout, name));
  }
  symlinkSync(join(root, 'node_modules'), join(checkout, 'node_modules'));
  return checkout;
}
