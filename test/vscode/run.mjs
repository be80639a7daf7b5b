// Runs the tests in a real VS Code: `node test/vscode/run.mjs [--only <text>] [--pictures] [--desktop]`.
// In the sessions (`session/`) Playwright clicks and types as a user would. One of them runs the suite (`suite/`) in the
// extension host, through the VS Code API. Ends with the line `N passed, N failed`.
// --pictures leaves pictures of the sessions in `artifacts`. --desktop downloads VS Code, or takes the one that DSYS_VSCODE names,
// and runs the suite in it, without the sessions; so does any system but Linux on x64.
// To test a newer VS Code, set DSYS_CODE_SERVER to the folder `lib/vscode` of its code-server, and DSYS_VSCODE_NODE to its Node.

import { cp, mkdir, mkdtemp, readdir, readFile, rm, stat, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { runTests } from '@vscode/test-electron';
import { npm } from '../../scripts/npm.mjs';
import { findChromium, howToGetChromium, launchBrowser, openPage, staysHere } from './browser.mjs';
import { bundleSuite } from './bundle.mjs';
import { ensureInstalled, isPackaged } from './install.mjs';
import { install, startServer } from './server.mjs';
import { startWebServer } from './web-server.mjs';
import { Workbench } from './workbench.mjs';

const here = path.dirname(fileURLToPath(import.meta.url));
const root = path.resolve(here, '../..');
const artifacts = path.join(here, 'artifacts');
const vsixMaxBytes = 10_000_000;
const maxTidyMs = 15_000;
const only = option('--only');
/** Those that CI runs without `--all`. */
const sampledSessions = ['installed', 'suite', 'debug', 'playback', 'quiet', 'readme', 'test-view', 'web'].map((name) => `${name}.mjs`);
const hasPictures = process.argv.includes('--pictures');
/** For what hangs: a busy machine takes its time. */
const overallTimeoutMs = Number(process.env.DSYS_VSCODE_TIMEOUT_MS ?? 30 * 60_000);

/** What to undo at the end, newest first; run once, whether the tests end, fail, time out or are interrupted. */
const cleanups = [];
let ending;
const results = [];

for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => finish(`stopped by ${signal}`));
const overall = setTimeout(() => finish(`not done within ${overallTimeoutMs / 1000} s`), overallTimeoutMs);

main().then(
  () => finish(),
  (error) => finish(error?.stack ?? String(error)),
);

async function main() {
  const folder = await mkdtemp(path.join(tmpdir(), 'dsys-vscode-'));
  cleanups.push(() => rm(folder, { recursive: true, force: true, maxRetries: 5, retryDelay: 200 }));
  // For the suite, which runs in VS Code.
  process.env.DSYS_VSCODE_REPORT = path.join(folder, 'report.jsonl');
  await rm(artifacts, { recursive: true, force: true });
  await mkdir(artifacts, { recursive: true });
  if (process.argv.includes('--desktop') || !isPackaged) {
    await runOnDesktop(folder);
    return;
  }
  const sessions = await readSessions();
  if (!(await findChromium())) throw new Error(`There is no Chromium. ${howToGetChromium}`);
  const installed = await ensureInstalled();
  const extensions = await installExtensions(installed, folder);
  const browser = await launchBrowser({ ...installed, folder });
  cleanups.push(() => browser.close());
  await runSessions(sessions, { ...installed, extensions, browser }, folder);
}

/** The suite alone: VS Code loads it into its extension host, calls `run()` there, and ends with an exit code. */
async function runOnDesktop(folder) {
  const { status } = npm(['run', '--silent', 'build'], { cwd: root });
  if (status !== 0) throw new Error('the build failed');
  const folders = ['user-data', 'extensions'].map((name) => `--${name}-dir=${path.join(folder, name)}`);
  const problem = await runTests({
    version: '1.134.0',
    vscodeExecutablePath: process.env.DSYS_VSCODE,
    cachePath: path.join(root, '.cache/vscode'),
    extensionDevelopmentPath: root,
    extensionTestsPath: path.join(await bundleSuite(path.join(folder, 'bundle')), 'index.cjs'),
    launchArgs: [await copyWorkspace(folder), '--disable-extensions', ...folders],
  }).then(
    () => undefined,
    (error) => String(error),
  );
  if (problem) results.push({ name: 'suite', passed: false, error: problem });
}

/** The sessions. They share a window, which is tidied between them, except those that want another kind. */
async function runSessions(sessions, editor, base) {
  let shared;
  for (const { file, default: session, name, trust = true, isWeb = false } of sessions) {
    const open = (attempt) => openWindow({ ...editor, trust, isWeb }, path.join(base, `${path.basename(file, '.mjs')}-${attempt}`));
    let window = (!isWeb && shared) || (await open(1));
    if (!isWeb) shared = undefined;
    // The editor draws when it has time to, and on a busy machine a click may find its target gone: a session that fails is
    // tried once more from the start, in a new window, and the result says so. What fails twice fails.
    let result = await runSession(window, session, { file, name });
    if (!result.passed) {
      process.stdout.write(`again ${name}\n${indent(result.error)}\n`);
      await window.close(name);
      window = await open(2);
      result = await runSession(window, session, { file, name });
      if (result.passed) result.name = `${name} (second try)`;
    }
    results.push(result);
    if (!isWeb && result.passed && (await window.tidy())) shared = window;
    else await window.close(name);
  }
  await shared?.close('sessions');
}

/** In the order in which they can share a window: trust is given once, and the suite finds the extension not yet at work. */
async function readSessions() {
  const folder = path.join(here, 'session');
  const files = (await readdir(folder)).filter((name) => name.endsWith('.mjs')).sort();
  const sessions = await Promise.all(files.map(async (file) => ({ file, ...(await import(pathToFileURL(path.join(folder, file)).href)) })));
  const place = ({ order = 1 }) => order;
  sessions.sort((a, b) => place(a) - place(b));
  if (!only) return process.env.SAMPLE ? sessions.filter(({ file }) => sampledSessions.includes(file)) : sessions;
  const wanted = sessions.filter(({ name }) => name.includes(only));
  if (wanted.length > 0) return wanted;
  // What no session is called is a test of the suite.
  process.env.DSYS_VSCODE_ONLY = only;
  return sessions.filter(({ isSuite }) => isSuite);
}

/** A window of the editor, on a server and a copy of the workspace of its own. */
async function openWindow({ codeServer, extensions, browser, trust, isWeb }, folder) {
  await mkdir(folder, { recursive: true });
  const workspace = await copyWorkspace(folder);
  const server = await (isWeb ? startWebServer : startServer)({ codeServer, extensions, folder, workspace, trust });
  cleanups.push(server.stop);
  const { context, page, violations } = await openPage(browser);
  const workbench = new Workbench(page, { server, workspace, extensions, artifacts, hasPictures });
  let isOpen = false;
  return {
    workbench,
    async open() {
      if (!isOpen) await workbench.open();
      isOpen = true;
    },
    /** Whether it is as good as new. */
    async tidy() {
      // Opening a new window is quicker than waiting for one that is stuck behind a dialog.
      const isClosed = await Promise.race([
        workbench.closeAll().then(
          () => true,
          () => false,
        ),
        delay(maxTidyMs, false, { ref: false }),
      ]);
      if (!isClosed) {
        await workbench.picture(`untidy-${path.basename(folder)}`);
        return false;
      }
      // Not the folder itself: the editor watches it.
      await rm(path.join(workspace, '.vscode'), { recursive: true, force: true });
      await copyWorkspace(folder);
      return true;
    },
    async close(name) {
      await context.close();
      await server.stop();
      results.push(staysHere(name, [...violations, ...(await server.refused())]));
    },
  };
}

async function runSession(window, session, { file, name }) {
  const { workbench } = window;
  const started = Date.now();
  try {
    await window.open();
    await session(workbench);
    return { name, passed: true, ms: Date.now() - started };
  } catch (error) {
    const stem = `failed-${path.basename(file, '.mjs')}`;
    await workbench.screenshot(stem);
    await writeFile(path.join(artifacts, `${stem}.log`), workbench.server.log());
    return { name, passed: false, ms: Date.now() - started, error: error?.stack ?? String(error) };
  }
}

function finish(problem) {
  // Set before anything is done: what is done here may call it again.
  ending ??= Promise.resolve().then(() => end(problem));
  return ending;
}

async function end(problem) {
  clearTimeout(overall);
  if (problem) results.push({ name: 'run', passed: false, error: problem });
  // What the suite has told, also if it was cut short.
  results.push(...(await readReport()));
  for (const undo of cleanups.reverse()) await within(10_000, undo());
  for (const { name, passed, ms, error } of results) {
    const time = ms === undefined ? '' : ` (${ms} ms)`;
    console.log(`${passed ? 'ok  ' : 'FAIL'} ${name}${time}`);
    if (error) console.log(indent(error));
  }
  const failed = results.filter((result) => !result.passed).length;
  console.log(`${results.length - failed} passed, ${failed} failed`);
  process.exit(failed === 0 && results.length > 0 ? 0 : 1);
}

/** Waits for the promise at most so long; a clean-up that hangs or fails must not hide the results. */
async function within(limitMs, promise) {
  let timer;
  await Promise.race([
    Promise.resolve(promise).catch((error) => console.error(`clean-up: ${error}`)),
    new Promise((resolve) => {
      timer = setTimeout(resolve, limitMs);
    }),
  ]);
  clearTimeout(timer);
}

async function readReport() {
  return (await readFile(process.env.DSYS_VSCODE_REPORT, 'utf8').catch(() => ''))
    .split('\n')
    .filter(Boolean)
    .map((line) => JSON.parse(line));
}

/**
 * A copy of the test workspace and of its own examples, so that a test may edit them. Each server checks all that it finds there, and
 * again what is written: what is there already stays.
 */
async function copyWorkspace(folder) {
  const workspace = path.join(folder, 'workspace');
  const filter = async (from, to) => (await stat(from)).isDirectory() || !(await isSame(from, to));
  await cp(path.join(here, 'workspace'), workspace, { recursive: true, filter });
  for (const name of ['etcd-three-zones.dsys', 'etcd-two-zones.dsys']) {
    await cp(path.join(here, 'examples', name), path.join(workspace, 'examples', name), { filter });
  }
  return workspace;
}

async function isSame(file, other) {
  return (await readFile(file)).equals(await readFile(other).catch(() => Buffer.of()));
}

/** Installs what users install, and beside it the suite as an extension of its own. Returns the folder of both. */
async function installExtensions({ codeServer }, base) {
  const folder = path.join(base, 'extensions');
  await bundleSuite(path.join(folder, 'dsys.suite-0.0.0'));
  await cp(path.join(here, 'suite/package.json'), path.join(folder, 'dsys.suite-0.0.0/package.json'));
  await install({ codeServer, extensions: folder, folder: base, vsix: await packageExtension(base) });
  return folder;
}

/** Makes the file that users install, by the documented command, in a copy of the sources: others may build here meanwhile. */
async function packageExtension(base) {
  const source = path.join(base, 'source');
  const vsix = path.join(base, 'dsys.vsix');
  const left = new Set(['node_modules', '.git', '.cache', 'dist', 'test', 'bench'].map((name) => path.join(root, name)));
  await cp(root, source, { recursive: true, filter: (file) => !left.has(file) });
  const built = process.env.DSYS_TEST_BUNDLES;
  if (built) await cp(built, path.join(source, 'dist'), { recursive: true });
  await symlink(path.join(root, 'node_modules'), path.join(source, 'node_modules'));
  const { status, stdout, stderr } = npm(['run', 'package', '--', '--out', vsix], { cwd: source, stdio: 'pipe', encoding: 'utf8' });
  const output = `${stdout}${stderr}`;
  const size = status === 0 ? (await stat(vsix)).size : 0;
  const isGood = status === 0 && size <= vsixMaxBytes && !/warn/i.test(output);
  results.push({
    name: 'npm run package: a small file, and no warning',
    passed: isGood,
    error: isGood ? undefined : `${size} bytes\n${output}`,
  });
  return vsix;
}

function option(name) {
  const index = process.argv.indexOf(name);
  return index < 0 ? undefined : process.argv[index + 1];
}

function indent(text) {
  return text.replace(/^/gm, '     ');
}
