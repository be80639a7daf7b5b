// Fetches a real VS Code for a browser from the npm registry into a cache folder outside the repository. The folder is
// built under a temporary name and renamed when complete, so an interrupted install leaves nothing that a later run
// would take for whole. The browser itself is the system's.

import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { chmod, copyFile, mkdir, readdir, rename, rm, stat, writeFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';

const run = promisify(execFile);

/** Exact versions: code-server 4.134.0 carries VS Code 1.134, the oldest version the extension supports. */
const packages = {
  'code-server': '4.134.0',
  'playwright-core': '1.66.1',
  'axe-core': '4.14.2',
  '@vscode/ripgrep-linux-x64': '1.18.0',
};

/** Part of the cache's name; raise it when the steps below change, so that old folders are not reused. */
const recipe = 2;

const installTimeoutMs = 10 * 60_000;

/** Whether there is a headless VS Code for this system. */
export const isPackaged = process.platform === 'linux' && process.arch === 'x64';

/**
 * Makes sure the cache folder is complete and tells where its parts are.
 * @returns {Promise<{ folder: string, codeServer: string, playwright: string, axe: string }>}
 */
export async function ensureInstalled() {
  const hash = createHash('sha256')
    .update(JSON.stringify([packages, recipe]))
    .digest('hex')
    .slice(0, 12);
  const base = process.env.XDG_CACHE_HOME || path.join(homedir(), '.cache');
  const folder = path.join(base, `dsys-vscode-${hash}`);
  const stamp = path.join(folder, 'complete');
  await removeAbandoned(base, path.basename(folder));
  if (!(await exists(stamp))) {
    const partial = `${folder}.partial-${process.pid}`;
    process.stderr.write(`installing a VS Code for tests into ${folder} (once)\n`);
    try {
      await install(partial);
      await writeFile(path.join(partial, 'complete'), new Date().toISOString());
      await rm(folder, { recursive: true, force: true });
      await rename(partial, folder).catch(async (error) => {
        // Another run may have finished the same install between the two calls above; its folder is as good as ours.
        if (!(await exists(stamp))) throw error;
      });
    } finally {
      await rm(partial, { recursive: true, force: true });
    }
  }
  return {
    folder,
    codeServer: process.env.DSYS_CODE_SERVER ?? path.join(folder, 'node_modules/code-server/lib/vscode'),
    playwright: path.join(folder, 'node_modules/playwright-core/index.mjs'),
    axe: path.join(folder, 'node_modules/axe-core/axe.min.js'),
  };
}

/** Removes what an install left behind that was killed: its process is no more. */
async function removeAbandoned(base, name) {
  for (const entry of await readdir(base).catch(() => [])) {
    const pid = Number(entry.startsWith(`${name}.partial-`) ? entry.split('-').at(-1) : Number.NaN);
    if (!Number.isInteger(pid) || isAlive(pid)) continue;
    await rm(path.join(base, entry), { recursive: true, force: true });
  }
}

function isAlive(pid) {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return error.code === 'EPERM';
  }
}

async function install(folder) {
  await mkdir(folder, { recursive: true });
  await writeFile(path.join(folder, 'package.json'), JSON.stringify({ name: 'dsys-vscode-test', private: true, dependencies: packages }));
  const npmFlags = ['--ignore-scripts', '--no-audit', '--no-fund'];
  await npm(folder, ['install', ...npmFlags]);

  const modules = path.join(folder, 'node_modules');
  const vscode = path.join(modules, 'code-server/lib/vscode');
  // --legacy-peer-deps: the shrinkwrap of VS Code's server names peers that plain `npm ci` refuses.
  await npm(vscode, ['ci', '--legacy-peer-deps', '--omit=dev', ...npmFlags]);
  // Install scripts are off, so the search program comes from its makers' package. The terminal's module is left out.
  await copyInto(path.join(modules, '@vscode/ripgrep-linux-x64/bin/rg'), path.join(vscode, 'node_modules/@vscode/ripgrep/bin/rg'));
  await chmod(path.join(vscode, 'node_modules/@vscode/ripgrep/bin/rg'), 0o755);
}

async function npm(cwd, args) {
  // An outer `npm run` exports its configuration (npm_config_*, also the workspace's prefix): the install must not see it.
  const env = Object.fromEntries(
    Object.entries(process.env).filter(([key]) => !/^npm_(package|lifecycle|config_(prefix|local_prefix))/i.test(key)),
  );
  await run('npm', args, { cwd, env, timeout: installTimeoutMs, maxBuffer: 64 << 20 });
}

async function copyInto(from, to) {
  await mkdir(path.dirname(to), { recursive: true });
  await copyFile(from, to);
}

async function exists(file) {
  return stat(file).then(
    () => true,
    () => false,
  );
}
