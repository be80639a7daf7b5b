// Runs the commands of one build in a process that stays, and keeps their output for the next comparison.
import { fork } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gunzipSync, gzipSync } from 'node:zlib';

const hostScript = fileURLToPath(new URL('../../test/apps/cli/host.mjs', import.meta.url));

/** A command that takes longer hangs. */
const maxMinutes = 10;
/** Each command leaves a module behind, so the process is replaced now and then. */
const commandsPerHost = 1000;
/** Besides the two that are compared. */
const keptBuilds = 3;

export class Runner {
  #host = null;
  #commands = 0;

  /** `folder` has the input files. */
  constructor(build, folder, cache) {
    this.bundle = build.bundle;
    this.folder = folder;
    this.outputs = join(cache, 'outputs', build.id);
    mkdirSync(this.outputs, { recursive: true });
  }

  /** Returns all output as `text`, or a `failure` if the command gave no answer. Failures aren't kept. */
  async run({ args, files, report }) {
    const key = createHash('sha256').update(JSON.stringify({ args, files })).digest('hex');
    const stored = join(this.outputs, `${key}.gz`);
    if (existsSync(stored)) return { text: gunzipSync(readFileSync(stored)).toString() };

    const outcome = await this.#send(args);
    const written = report ? this.#takeFile(report) : '';
    const failure = outcome.failure ?? findFailure(args, outcome, written);
    if (failure) return { failure };
    const parts = [`exit code ${outcome.code}`, '-- stdout', outcome.stdout, '-- stderr', outcome.stderr, '-- report', written];
    const text = parts.join('\n').replaceAll(this.folder, '/inputs');
    writeFileSync(`${stored}.${process.pid}`, gzipSync(text));
    renameSync(`${stored}.${process.pid}`, stored);
    return { text };
  }

  stop() {
    this.#host?.kill('SIGKILL');
    this.#host = null;
    this.#commands = 0;
  }

  #send(args) {
    if (this.#commands === commandsPerHost) this.stop();
    this.#commands += 1;
    this.#host ??= fork(hostScript, [this.bundle], { env: { ...process.env, FORCE_COLOR: undefined, NO_COLOR: '1' } });
    const host = this.#host;
    return new Promise((resolve) => {
      const finish = (outcome) => {
        clearTimeout(timer);
        for (const event of ['message', 'exit']) host.removeAllListeners(event);
        if (outcome.failure) this.stop();
        resolve(outcome);
      };
      const timer = setTimeout(() => finish({ failure: `no answer in ${maxMinutes} minutes` }), maxMinutes * 60_000);
      host.once('exit', (code, signal) => finish({ failure: `its process ended with ${signal ?? code}` }));
      host.once('message', finish);
      host.send({ args, cwd: this.folder }, (error) => error && finish({ failure: error.message }));
    });
  }

  /** Removes the file, so that the other build can't pass with it. Returns null if there is none. */
  #takeFile(name) {
    const path = join(this.folder, name);
    if (!existsSync(path)) return null;
    const text = readFileSync(path, 'utf8');
    rmSync(path);
    return text;
  }
}

/** The exit code 3 is an answer too: `dsys plan` gives it if a step is undecided. */
function findFailure([command], { code, stdout, stderr }, report) {
  if (![0, 1, 3].includes(code)) return `exit code ${code}\n${stderr}`;
  if (stdout === '' && (stderr === '' || code === 3)) return `it printed nothing\n${stderr}`;
  if (report === null) return `it wrote no report\n${stderr}`;
  if (command === 'run' && !stdout.includes('"digest"')) return `no run has a digest\n${stderr}`;
  return null;
}

/** Removes the output of all but the latest builds. */
export function pruneOutputs(cache, builds) {
  const folder = join(cache, 'outputs');
  const others = readdirSync(folder).filter((name) => !builds.some(({ id }) => id === name));
  const changedAt = (name) => statSync(join(folder, name)).mtimeMs;
  const latestFirst = others.sort((a, b) => changedAt(b) - changedAt(a));
  for (const name of latestFirst.slice(keptBuilds)) rmSync(join(folder, name), { recursive: true });
}
