/** The files for CI services, run the way that a shell there would run them. */
import { spawnSync } from 'node:child_process';
import { chmodSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { Package } from './apps/cli/dsys.ts';

const read = (path: string): string => readFileSync(fileURLToPath(new URL(`../${path}`, import.meta.url)), 'utf8');
const good = 'system S {\n  node a[2]\n  scenario Quiet (duration: 1s) { expect messages == 0 }\n}\n';
const bad = good.replace('== 0', '== 1');

let dsys: Package;
let root: string;
/** Where the commands run, with `dsys` on the path. */
let repository: string;
let bin: string;
beforeAll(() => {
  dsys = new Package();
  root = mkdtempSync(join(tmpdir(), 'dsys-ci-'));
  repository = join(root, 'repository');
  bin = join(root, 'bin');
  mkdirSync(join(repository, '.git'), { recursive: true });
  mkdirSync(join(repository, 'two words'));
  mkdirSync(bin);
  writeFileSync(join(repository, 'good.dsys'), good);
  writeFileSync(join(repository, 'two words/bad.dsys'), bad);
  const command = join(dsys.folder, 'dist/cli/dsys.cjs');
  chmodSync(command, 0o755);
  symlinkSync(command, join(bin, 'dsys'));
});
afterAll(() => {
  dsys.remove();
  rmSync(root, { recursive: true, force: true });
});

/** A shallow clone of a merge commit that deletes a scenario, as CI services make it. `PWD` says where `shell` runs. */
function pullRequest(name: string) {
  const [origin, clone] = [join(root, `${name}-origin`), join(root, name)];
  mkdirSync(origin);
  writeFileSync(join(origin, 'a.dsys'), good);
  const script = `git init -q -b main; git config user.name a; git config user.email a@example.com; git add .; git commit -qm base
    git config uploadpack.allowAnySHA1InWant true; git rev-parse HEAD; git switch -qc topic; sed -i.old /scenario/d a.dsys
    git commit -qam change; git switch -q main; git merge -q --no-ff -m merge topic; git rev-parse HEAD
    git clone -q --depth=1 "file://${origin}" "${clone}"`;
  const [base = '', head = ''] = shell('sh', ['-ec', script], { PWD: origin }).stdout.split('\n');
  return { base, head, PWD: clone };
}

function shell(command: string, args: readonly string[], env: Readonly<Record<string, string>>) {
  const PATH = `${bin}${delimiter}${process.env.PATH}`;
  const { status, stdout, stderr } = spawnSync(command, args, {
    cwd: env.PWD ?? repository,
    env: { PATH, HOME: root, ...env },
    encoding: 'utf8',
  });
  return { code: status, stdout, stderr };
}

it('a launch configuration activates the extension, although no specification is open', () => {
  const { activationEvents, contributes } = JSON.parse(read('package.json'));
  expect(activationEvents).toContain(`onDebugResolve:${contributes.debuggers[0].type}`);
});

describe('the GitHub action', () => {
  interface Step {
    readonly id?: string;
    readonly uses?: string;
    readonly if?: string;
    readonly run?: string;
    readonly shell?: string;
    readonly env?: Readonly<Record<string, string>>;
    readonly with?: Readonly<Record<string, string>>;
  }
  interface Action {
    readonly inputs: Readonly<Record<string, { readonly default: string }>>;
    readonly runs: { readonly steps: readonly Step[] };
  }
  const action = parse(read('action.yml')) as Action;

  /** Runs the steps that are scripts, as a runner does: expressions of `env` are filled in, the script is a file. */
  function runAction(given: Readonly<Record<string, string>>, context: Readonly<Record<string, string>> = {}) {
    const files = { GITHUB_OUTPUT: join(root, 'output'), GITHUB_STEP_SUMMARY: join(root, 'summary') };
    for (const file of Object.values(files)) writeFileSync(file, '');
    const input = (name: string): string => given[name] ?? action.inputs[name]?.default ?? '';
    let done = { code: 0 as number | null, stdout: '', stderr: '' };
    for (const step of action.runs.steps) {
      if (step.run === undefined || done.code !== 0 || step.if?.includes('steps.upload.outcome')) continue;
      const [, operator, command] = /^inputs\.command (==|!=) '(\w+)'$/.exec(step.if ?? '') ?? [];
      if (operator && (input('command') === command) !== (operator === '==')) continue;
      expect(step.shell).toBe('bash');
      const script = join(root, 'step.sh');
      writeFileSync(script, step.run);
      const env = Object.entries(step.env ?? {}).map(([name, text]) => [
        name,
        text.replace(/\$\{\{ inputs\.([\w-]+) \}\}/g, (_, wanted: string) => input(wanted)),
      ]);
      const runner = { ...files, GITHUB_ACTION_PATH: dsys.folder, GITHUB_ACTIONS: 'true', RUNNER_TEMP: root };
      const variables = { ...runner, ...context, ...Object.fromEntries(env) };
      const { code, stdout, stderr } = shell('bash', ['--noprofile', '--norc', '-eo', 'pipefail', script], variables);
      done = { code, stdout: done.stdout + stdout, stderr: done.stderr + stderr };
    }
    return { ...done, summary: readFileSync(files.GITHUB_STEP_SUMMARY, 'utf8'), output: readFileSync(files.GITHUB_OUTPUT, 'utf8') };
  }

  it('caches its build under a key that changes with the sources', () => {
    const PWD = join(root, 'action');
    for (const folder of ['src', 'proofs', 'language-server', 'library', 'docs/checks', 'examples', 'templates', 'walkthrough', 'scripts'])
      mkdirSync(join(PWD, folder), { recursive: true });
    for (const file of ['package.json', 'package-lock.json', 'tsconfig.json', 'scripts/action-cache.mjs', 'scripts/digest.mjs'])
      writeFileSync(join(PWD, file), read(file));
    const identify = (source: string): string => {
      writeFileSync(join(PWD, 'src/a.ts'), source);
      return shell('node', ['scripts/action-cache.mjs'], { PWD }).stdout;
    };
    const first = identify('a');
    expect(first).toMatch(/^key=dsys-\d+\.\d+\.\d+-\S+\nfolder=.*action\n$/);
    expect(identify('b')).not.toBe(first);
    expect(identify('a')).toBe(first);
  });

  it('installs Node only if the job has none that is new enough', () => {
    const given = { command: 'check', paths: 'good.dsys' };
    const script = join(root, 'old-node.cjs');
    writeFileSync(script, "Object.defineProperty(process.versions, 'node', { value: '24.0.0' });");
    expect(runAction(given, { NODE_OPTIONS: `--require ${JSON.stringify(script)}` }).output).toContain('missing=true');
    expect(runAction(given).output).not.toContain('missing=');
  });

  it('passes where everything holds', () => {
    const { code, stdout, summary } = runAction({ paths: 'good.dsys' });
    expect(code).toBe(0);
    expect(stdout).toContain('1 scenario passed, 0 failed');
    expect(summary).toContain('## dsys: no problems, 1 scenario passed');
  });

  it('uploads each check of a job in a category of its own', () => {
    const RUNNER_TEMP = mkdtempSync(join(root, 'job-'));
    const categories = ['', '', 'edge'].map(
      (category) => /^name=(.*)$/m.exec(runAction({ command: 'check', paths: 'good.dsys', category }, { RUNNER_TEMP }).output)?.[1],
    );
    expect(categories).toEqual(['dsys', 'dsys-2', 'edge']);
    expect(action.runs.steps.find(({ id }) => id === 'upload')?.with?.category).toContain('steps.category.outputs.name');
  });

  it('fails with annotations, a summary and SARIF', () => {
    const { code, stdout, summary, output } = runAction({ paths: 'good.dsys\ntwo words\n', options: '--runs=2\n--no-shrink' });
    expect(code).toBe(1);
    // Commands are off while the specification has its say.
    const [, text = '', annotations = ''] = /^::stop-commands::(\S+)\n.*\n::\1::\n(.*)$/s.exec(stdout) ?? [];
    expect(text).not.toBe('');
    expect(annotations).toMatch(/^::error file=two words\/bad\.dsys,line=3,/);
    expect(summary).toContain('1 of 2 scenarios failed');
    const sarif = JSON.parse(readFileSync(/^sarif=(.*)$/m.exec(output)?.[1] ?? '', 'utf8'));
    expect(sarif.runs[0].results[0].locations[0].physicalLocation.artifactLocation.uri).toBe('two%20words/bad.dsys');
  });

  it('uses the paths of dsys.json, and the whole repository if it has none', () => {
    const config = join(repository, 'dsys.json');
    const checked = (given = {}): string | undefined => /(\d+) files? checked/.exec(runAction({ command: 'check', ...given }).summary)?.[1];
    try {
      expect(checked()).toBe('2');
      writeFileSync(config, '{ "severity": {} }');
      expect(checked()).toBe('2');
      writeFileSync(config, '{ "paths": ["good.dsys"] }');
      expect(checked()).toBe('1');
      expect(checked({ paths: '.' })).toBe('2');
    } finally {
      rmSync(config, { force: true });
    }
  });

  it('only checks if it is told to', () => {
    expect(runAction({ command: 'check' })).toMatchObject({ code: 0, summary: expect.stringContaining('## dsys: no problems\n') });
  });

  it('fails on what was not checked if it is strict', () => {
    const { code, stdout } = runAction({ command: 'check', strict: 'true' });
    expect(code).toBe(1);
    expect(stdout).toMatch(/^::error file=good\.dsys,.*title=Not checked::/m);
  });

  it('says what is wrong with an input, and uploads nothing', () => {
    const { code, stderr, output } = runAction({ paths: 'missing' });
    expect({ code, output }).toEqual({ code: 2, output: '' });
    expect(stderr).toContain("can't read `missing`");
  });

  it('compares a pull request with its base, which a shallow clone lacks', () => {
    const { head, PWD } = pullRequest('github');
    const GITHUB_EVENT_PATH = join(root, 'event.json');
    writeFileSync(GITHUB_EVENT_PATH, '{ "pull_request": { "number": 7 } }');
    const context = { PWD, GITHUB_EVENT_PATH, GITHUB_EVENT_NAME: 'pull_request', GITHUB_SHA: head, GITHUB_REPOSITORY: 'o/r' };
    const { code, summary, stderr } = runAction({ command: 'diff' }, context);
    expect(code).toBe(1);
    expect(summary).toContain('The scenario `Quiet` was deleted');
    expect(stderr).toBe("dsys: the comment wasn't posted or updated: GITHUB_API_URL isn't set\n");
    expect(runAction({ command: 'diff', 'fail-if-worse': 'false', comment: 'false' }, context)).toMatchObject({ code: 0, stderr: '' });
    expect(runAction({ command: 'diff', 'fail-if-worse': 'yes' }, context).code).toBe(2);
  });

  it('takes no input for a command', () => {
    const evil = '$(touch evil)`touch evil`; touch evil\n"; touch evil; "';
    for (const name of ['paths', 'options', 'command', 'strict']) expect(runAction({ [name]: evil }).code).toBe(2);
    expect(() => readFileSync(join(repository, 'evil'))).toThrow();
    for (const { run = '' } of action.runs.steps) expect(run).not.toContain('${{');
  });
});

describe('the GitLab job', () => {
  interface Job {
    readonly script: readonly string[];
    readonly artifacts: { readonly reports: { readonly junit: string } };
  }
  const { dsys: job } = parse(read('templates/dsys.gitlab-ci.yml')) as { readonly dsys: Job };

  /** All lines in one shell, which stops at the first that fails. `npm` is a stand-in: test/package.test.ts installs for real. */
  function runJob(env: Readonly<Record<string, string>>, { script } = job) {
    writeFileSync(join(bin, 'npm'), '#!/bin/sh\necho "npm: $*"\n', { mode: 0o755 });
    try {
      return shell('sh', ['-e', '-c', script.join('\n')], env);
    } finally {
      rmSync(join(bin, 'npm'));
    }
  }

  it('installs dsys, runs it and writes the report that GitLab reads', () => {
    const { code, stdout } = runJob({ DSYS_PACKAGE: 'git+https://example.com/dsys.git', DSYS_PATHS: 'good.dsys\ntwo words' });
    expect(code).toBe(1);
    expect(stdout).toContain('npm: install --global --install-links --no-audit --no-fund git+https://example.com/dsys.git\n');
    const report = readFileSync(join(repository, job.artifacts.reports.junit), 'utf8');
    expect(report).toContain('two words/bad.dsys');
  });

  it('uses the paths of dsys.json, and the whole repository without one', () => {
    const config = join(repository, 'dsys.json');
    const report = (): string => {
      expect(runJob({ DSYS_PACKAGE: 'dsys.tgz', DSYS_COMMAND: 'check' }).code).toBe(0);
      return readFileSync(join(repository, job.artifacts.reports.junit), 'utf8');
    };
    expect(report()).toContain('bad.dsys');
    writeFileSync(config, '{ "paths": ["good.dsys"] }');
    try {
      expect(report()).not.toContain('bad.dsys');
    } finally {
      rmSync(config);
    }
  });

  it('has a companion that compares a merge request with its base', () => {
    const { base, PWD } = pullRequest('gitlab');
    const variables = {
      PWD,
      DSYS_PACKAGE: 'dsys.tgz',
      CI_MERGE_REQUEST_DIFF_BASE_SHA: base,
      CI_MERGE_REQUEST_IID: '7',
      DSYS_GITLAB_TOKEN: 't',
    };
    const { code, stdout, stderr } = runJob(
      { ...variables, CI_MERGE_REQUEST_PROJECT_ID: '3' },
      parse(read('templates/dsys-diff.gitlab-ci.yml'))['dsys-diff'],
    );
    expect(code).toBe(1);
    expect(stdout).toContain('The scenario `Quiet` was deleted');
    expect(stderr).toContain("CI_API_V4_URL isn't set");
  });

  it('says what is missing', () => {
    expect(runJob({})).toMatchObject({ stderr: expect.stringContaining('DSYS_PACKAGE: Set it to') });
  });
});

describe('the release script', () => {
  const { version } = JSON.parse(read('package.json'));

  /** `gh` is a stand-in, whose `release view` exits with the given code. */
  function attach(tag: string, viewed: number) {
    writeFileSync(join(bin, 'gh'), `#!/bin/sh\n[ "$2" != view ] || exit ${viewed}\necho "$*"\n`, { mode: 0o755 });
    return shell('node', ['scripts/release.mjs', 'attach', tag], { PWD: fileURLToPath(new URL('..', import.meta.url)) });
  }

  it.each([
    ['create', 1],
    ['upload', 0],
  ])('attaches both files with `gh release %s`', (command, viewed) => {
    const expected = new RegExp(`^release ${command} v${version} .* dsys-${version}.tgz dsys-${version}.vsix\n$`);
    expect(attach(`v${version}`, viewed).stdout).toMatch(expected);
  });

  it('refuses the tag of another version', () => {
    expect(attach('v0.0.1', 0)).toMatchObject({ code: 2, stdout: '' });
  });
});
