// Starts VS Code's server on a free local port with folders of its own, and stops it with everything it started.

import { execFile, spawn } from 'node:child_process';
import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';

const run = promisify(execFile);

/** VS Code carries an older Node than the command line needs. `.ci/run` installs that one. */
const node = process.env.DSYS_VSCODE_NODE ?? process.execPath;
const readyTimeoutMs = 180_000;
/** Loaded into each Node process of the server: refuses connections to other machines and notes them. */
const guard = fileURLToPath(new URL('guard.cjs', import.meta.url));

/** Installs an extension by VS Code's own command, in `extensions`. */
export async function install({ codeServer, extensions, folder, vsix }) {
  const folders = [`--server-data-dir=${path.join(folder, 'srv')}`, `--extensions-dir=${extensions}`];
  const args = [path.join(codeServer, 'out/server-main.js'), '--accept-server-license-terms', ...folders, '--install-extension', vsix];
  await run(node, args, { env: { ...process.env, EXTENSIONS_GALLERY: '{}' } });
}

/** Where the extension itself is among those that are installed. */
export async function extensionIn(extensions) {
  const name = (await readdir(extensions)).find((entry) => entry.startsWith('dsys.dsys-'));
  return path.join(extensions, name);
}

/**
 * @param {{ codeServer: string, extensions?: string, folder: string, trust: boolean }} options
 *   `extensions`: where they are installed; `folder`: temporary folder for all of the server's state; `trust`: whether every
 *   workspace is trusted (false: Restricted Mode until the user decides).
 * @returns {Promise<{ port: number, npmrc: string, log: () => string, refused: () => Promise<string[]>, stop: () => Promise<void> }>}
 *   `npmrc`: the settings of the npm that the extension starts; `refused`: the connections to other machines that something has tried.
 */
export async function startServer({ codeServer, folder, extensions = path.join(folder, 'ext'), trust }) {
  const guardLog = path.join(folder, 'connections.log');
  const userFolder = path.join(folder, 'data/User');
  await mkdir(userFolder, { recursive: true });
  await writeFile(path.join(userFolder, 'settings.json'), JSON.stringify(quietSettings, undefined, 2));

  const port = await freePort();
  const main = path.join(codeServer, 'out/server-main.js');
  const folders = [
    `--server-data-dir=${path.join(folder, 'srv')}`,
    `--user-data-dir=${path.join(folder, 'data')}`,
    `--extensions-dir=${extensions}`,
  ];
  const npmrc = path.join(folder, 'npmrc');
  const env = {
    ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^npm_/i.test(name))),
    npm_config_userconfig: npmrc,
    npm_config_cache: path.join(folder, 'npm'),
    EXTENSIONS_GALLERY: '{}',
    DSYS_VSCODE_GUARD_LOG: guardLog,
    NODE_OPTIONS: `--require=${guard}`,
  };
  const args = [
    main,
    '--accept-server-license-terms',
    '--without-connection-token',
    '--host=127.0.0.1',
    `--port=${port}`,
    ...folders,
    '--log=warn',
    '--disable-telemetry',
    '--disable-update-check',
    '--disable-getting-started-override',
    ...(trust ? ['--disable-workspace-trust'] : []),
  ];
  const child = spawn(node, args, {
    // A process group of its own: the extension host and the language server are stopped with it.
    detached: true,
    stdio: ['ignore', 'pipe', 'pipe'],
    env,
  });
  let output = '';
  const collect = (chunk) => {
    output = (output + chunk).slice(-100_000);
  };
  child.stdout.on('data', collect);
  child.stderr.on('data', collect);
  const exited = new Promise((resolve) => child.once('exit', resolve));

  const stop = async () => {
    kill(child.pid, 'SIGTERM');
    const timer = setTimeout(() => kill(child.pid, 'SIGKILL'), 3_000);
    await exited;
    clearTimeout(timer);
    // The group's other members (extension host, language server) may outlive the leader.
    kill(child.pid, 'SIGKILL');
  };

  try {
    await Promise.race([
      answers(`http://127.0.0.1:${port}/version`),
      exited.then((code) => {
        throw new Error(`VS Code's server ended with code ${code}:\n${output}`);
      }),
    ]);
  } catch (error) {
    await stop();
    throw error;
  }
  const refused = async () => (await readFile(guardLog, 'utf8').catch(() => '')).split('\n').filter(Boolean);
  return { port, npmrc, log: () => output, refused, stop };
}

/** Settings that keep the editor from asking, animating, updating or reaching out. */
export const quietSettings = {
  'telemetry.telemetryLevel': 'off',
  'workbench.startupEditor': 'none',
  'workbench.tips.enabled': false,
  'workbench.enableExperiments': false,
  'extensions.autoCheckUpdates': false,
  'extensions.ignoreRecommendations': true,
  'git.enabled': false,
  'editor.cursorBlinking': 'solid',
  'debug.openDebug': 'openOnSessionStart',
  'remote.autoForwardPorts': false,
  'chat.commandCenter.enabled': false,
  'chat.disableAIFeatures': true,
  'workbench.secondarySideBar.defaultVisibility': 'hidden',
  'editor.fontFamily': 'DejaVu Sans Mono',
};

function kill(pid, signal) {
  try {
    process.kill(-pid, signal);
  } catch (error) {
    if (error.code !== 'ESRCH') throw error;
  }
}

async function freePort() {
  const probe = createServer();
  await new Promise((resolve, reject) => probe.once('error', reject).listen(0, '127.0.0.1', resolve));
  const { port } = probe.address();
  await new Promise((resolve) => probe.close(resolve));
  return port;
}

/** Resolves when the address answers a GET; there is no event for it, so it is asked again until the deadline. */
async function answers(url) {
  const deadline = Date.now() + readyTimeoutMs;
  for (;;) {
    try {
      if ((await fetch(url)).ok) return;
    } catch {
      // Not listening yet.
    }
    if (Date.now() > deadline) throw new Error(`no answer from ${url} within ${readyTimeoutMs / 1000} s`);
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
}
