import { type ChildProcess, execFileSync, fork, spawn } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import manifest from '../../../package.json' with { type: 'json' };

const root = fileURLToPath(new URL('../../..', import.meta.url));

export interface Outcome {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

export interface RunSettings {
  readonly cwd?: string;
  readonly env?: Readonly<Record<string, string>>;
  /** Called once the process runs. */
  readonly started?: (kill: (signal: NodeJS.Signals) => void) => void;
  /** Ctrl-C once this is printed, after as long again: whatever the machine's speed, the process has gone on by then. */
  readonly stopBehind?: string;
  /** What `stopBehind` sends instead of Ctrl-C. */
  readonly signal?: NodeJS.Signals;
}

/**
 * The command line as it is shipped: bundles of their own beside the package's library and documents, so that neither a
 * build by somebody else nor the sources are in play. `npm test` has them built already.
 */
export class Package {
  readonly folder = mkdtempSync(join(tmpdir(), 'dsys-package-'));
  readonly bundle = join(this.folder, 'dist/cli/dsys.cjs');
  private host: ChildProcess | null = null;

  constructor() {
    for (const name of ['docs', 'library', 'package.json']) symlinkSync(join(root, name), join(this.folder, name));
    const built = process.env.DSYS_TEST_BUNDLES;
    const own = join(this.folder, 'dist');
    if (built) cpSync(built, own, { recursive: true });
    else execFileSync(process.execPath, ['scripts/build.mjs', '--into', own], { cwd: root });
    // Z3 and the peer dependencies are left out, so that tests can see what happens without them.
    for (const name of Object.keys(manifest.dependencies)) {
      const link = join(own, 'node_modules', name);
      mkdirSync(dirname(link), { recursive: true });
      symlinkSync(join(root, 'node_modules', name), link);
    }
  }

  run(args: readonly string[], settings: RunSettings = {}): Promise<Outcome> {
    const child = spawn(process.execPath, [this.bundle, ...args], { cwd: settings.cwd, env: { ...plainEnvironment(), ...settings.env } });
    settings.started?.((signal) => child.kill(signal));
    return new Promise((resolve, reject) => {
      let stdout = '';
      let stderr = '';
      const begun = Date.now();
      let isStopping = false;
      const heard = (): void => {
        if (isStopping || settings.stopBehind === undefined || !(stdout + stderr).includes(settings.stopBehind)) return;
        isStopping = true;
        setTimeout(() => child.kill(settings.signal ?? 'SIGINT'), Date.now() - begun);
      };
      child.stdout.setEncoding('utf8').on('data', (text: string) => {
        stdout += text;
        heard();
      });
      child.stderr.setEncoding('utf8').on('data', (text: string) => {
        stderr += text;
        heard();
      });
      child.on('error', reject);
      child.on('close', (code) => resolve({ code, stdout, stderr }));
    });
  }

  /** As `run`, one command after the other in a process that stays: a fraction of the work where the process isn't what is tested. */
  runNext(args: readonly string[], cwd: string): Promise<Outcome> {
    this.host ??= fork(join(root, 'test/apps/cli/host.mjs'), [join(this.folder, 'dist/cli/dsys.mjs')], { env: plainEnvironment() });
    const { host } = this;
    return new Promise((resolve, reject) => {
      const onExit = (code: number | null): void => reject(new Error(`dsys ${args.join(' ')} ended its process, code ${code}`));
      host.once('exit', onExit);
      host.once('message', (outcome) => {
        host.off('exit', onExit);
        resolve(outcome as Outcome);
      });
      host.send({ args, cwd });
    });
  }

  /** A session with the output that its commands have now: stdout before stderr, then `exit N` unless it is 0. */
  async replay(session: string, folder: string): Promise<string> {
    let output = '';
    for (const [, command = ''] of session.matchAll(/^\$ dsys(.*)$/gm)) {
      const { code, stdout, stderr } = await this.runNext(words(command), folder);
      output += `$ dsys${command}\n${clean(stdout + stderr, folder)}${code === 0 ? '' : `exit ${code}\n`}`;
    }
    return output;
  }

  remove(): void {
    this.host?.kill();
    rmSync(this.folder, { recursive: true, force: true });
  }
}

/** Without what others want of colours. */
function plainEnvironment(): NodeJS.ProcessEnv {
  const { NO_COLOR: _1, FORCE_COLOR: _2, CI: _3, ...inherited } = process.env;
  return inherited;
}

function words(command: string): string[] {
  return [...command.matchAll(/'([^']*)'|(\S+)/g)].map(([, quoted, bare]) => quoted ?? bare ?? '');
}

/** Digests and counts of events change with every change of the simulator, and say nothing here. */
function clean(text: string, folder: string): string {
  return text
    .replaceAll(folder, '/work')
    .replace(/digest [0-9a-f]{16}, [\d,]+ events?, [\d,]+ messages?/g, 'digest …, … events, … messages')
    .replace(/ states, [\d.]+ seconds/g, ' states, … seconds')
    .replace(/has digest [0-9a-f]{16}/g, 'has digest …')
    .replace(/ time="[\d.]+"/g, ' time="…"')
    .replace(/[ \t]+$/gm, '');
}

/** A folder with files, removed by the caller. */
export function folderWith(files: Readonly<Record<string, string>>): string {
  const folder = mkdtempSync(join(tmpdir(), 'dsys-files-'));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
}
