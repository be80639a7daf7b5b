/* The hooks under the real pre-commit. `language: system` spares it the install, which test/package.test.ts covers. */
import { spawnSync } from 'node:child_process';
import { chmodSync, cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { compilePythonPattern } from '../src/apps/cli/python-pattern.ts';
import { Package } from './apps/cli/dsys.ts';

const hasPreCommit = spawnSync('pre-commit', ['--version']).status === 0;
const good = 'system S {\n  node a[2]\n  scenario Quiet (duration: 1s) { expect messages == 0 }\n}\n';
const broken = 'system S { node }\n';

it('documents every hook', () => {
  const guide = readFileSync('docs/guides/review.md', 'utf8');
  for (const { id } of parse(readFileSync('.pre-commit-hooks.yaml', 'utf8'))) expect(guide).toContain(`\`${id}\``);
});

it('runs no hook for a commit message, or after a commit or checkout', () => {
  for (const { stages } of parse(readFileSync('.pre-commit-hooks.yaml', 'utf8')))
    expect(stages).toEqual(['pre-commit', 'pre-merge-commit', 'pre-push', 'manual']);
});

describe.skipIf(!hasPreCommit)('under pre-commit', () => {
  let dsys: Package;
  let root: string;
  let source: { repo: string; rev: string };

  function shell(cwd: string, script: string) {
    const env = { PATH: `${join(root, 'bin')}${delimiter}${process.env.PATH}`, HOME: root };
    const { status, stdout, stderr } = spawnSync('sh', ['-ec', script], { cwd, env, encoding: 'utf8' });
    return { code: status, output: stdout + stderr };
  }

  beforeAll(() => {
    dsys = new Package();
    root = mkdtempSync(join(tmpdir(), 'dsys-hooks-'));
    const repo = join(root, 'hooks');
    mkdirSync(join(root, 'bin'));
    chmodSync(dsys.bundle, 0o755);
    symlinkSync(dsys.bundle, join(root, 'bin/dsys'));
    writeFileSync(join(root, '.gitconfig'), '[user]\nname = a\nemail = a@example.com\n');
    cpSync('.pre-commit-hooks.yaml', join(repo, '.pre-commit-hooks.yaml'));
    source = { repo, rev: shell(repo, 'git init -q -b main; git add .; git commit -qm hooks; git rev-parse HEAD').output.trim() };
  });
  afterAll(() => {
    dsys.remove();
    rmSync(root, { recursive: true, force: true });
  });

  /** A repository whose files are committed, and whose further commits run the hooks. */
  function project(hooks: object[], files: Record<string, string>, topLevel = {}) {
    const folder = mkdtempSync(join(root, 'project-'));
    const write = (texts: Record<string, string>) => {
      for (const [path, text] of Object.entries(texts)) {
        mkdirSync(dirname(join(folder, path)), { recursive: true });
        writeFileSync(join(folder, path), text);
      }
    };
    const repos = [{ ...source, hooks: hooks.map((hook) => ({ ...hook, language: 'system', verbose: true })) }];
    write({ ...files, '.pre-commit-config.yaml': stringify({ ...topLevel, repos }) });
    shell(folder, 'git init -q -b main; git add .; git commit -qm base; pre-commit install');
    const commit = (texts: Record<string, string>) => {
      write(texts);
      return shell(folder, `git add ${Object.keys(texts).join(' ')}; git commit -qm change`);
    };
    return { write, commit, run: (script: string) => shell(folder, script) };
  }
  const passes = (text: string) => ({ code: 0, output: expect.stringContaining(text) });
  const fails = (text: string) => ({ code: 1, output: expect.stringContaining(text) });

  it('leaves out excluded and untracked drafts, whatever `paths` says', () => {
    const files = { 'dsys.json': '{ "paths": ["systems"] }', 'systems/a.dsys': good, 'two words/b.dsys': good, 'drafts/idea.dsys': broken };
    const { write, commit, run } = project([{ id: 'dsys-check', exclude: '^drafts/' }], files);
    expect(run('pre-commit run --all-files')).toEqual(passes('2 files checked'));
    write({ 'systems/untracked.dsys': broken });
    expect(commit({ 'README.md': 'text' })).toEqual(passes('2 files checked'));
    expect(run('git add systems; git commit -qm draft')).toEqual(fails('systems/untracked.dsys'));
  });

  it.each(['dsys-check', 'dsys-test'])('%s fails if an import or a map breaks a file that the commit does not touch', (id) => {
    const main = 'import Size from "../sizes"\nsystem S { node a[Size]  node pop from "links.csv"  requires stays_connected on pop }\n';
    const files = { 'systems/main.dsys': main, 'sizes.dsys': 'const Size = 2\n', 'systems/links.csv': 'source,target\na,b\nb,c\n' };
    const { commit, run } = project([{ id, files: '^systems/' }], files);
    expect(commit({ 'sizes.dsys': 'const Size = 3\n' })).toEqual(passes('1 file checked'));
    expect(commit({ 'systems/links.csv': 'source,target\na,b\nc,d\n' })).toEqual(fails('systems/main.dsys'));
    expect(run('git reset -q --hard; git rm -q sizes.dsys; git commit -qm remove')).toEqual(fails('systems/main.dsys'));
  });

  it('checks once for a commit, whichever stages are installed', () => {
    const { commit, run } = project([{ id: 'dsys-check' }], { 'a.dsys': good });
    run('pre-commit install -t commit-msg -t post-commit -t post-checkout');
    expect(commit({ 'README.md': 'text' }).output.match(/file checked/g)).toHaveLength(1);
    expect(run('git checkout -qb other').output).not.toContain('file checked');
  });

  it('tells hooks with one id apart, and applies the top-level `exclude`', () => {
    const hooks = [
      { id: 'dsys-test', files: '^tested/' },
      { id: 'dsys-test', exclude: '^tested/', args: ['--runs', '2'] },
    ];
    const files = { 'tested/a.dsys': good, 'b.dsys': good, 'c.dsys': good, 'old/d.dsys': broken };
    const { code, output } = project(hooks, files, { exclude: '(?x)^(\n  old/.*|  # retired\n  vendor/.*\n)$\n' }).commit({ a: '' });
    expect([code, output.match(/\d+ files? checked/g)]).toEqual([0, ['1 file checked', '2 files checked']]);
  });

  it.each([
    ['dsys check systems', {}],
    ['dsys check', { 'dsys.json': '{ "paths": ["systems"] }' }],
  ])('keeps `entry: %s` to its folder', (entry, settings) => {
    const { commit } = project([{ id: 'dsys-check', entry }], { ...settings, 'systems/a.dsys': good });
    expect(commit({ 'drafts/idea.dsys': broken })).toEqual(passes('1 file checked'));
    expect(commit({ 'systems/b.dsys': broken })).toEqual(fails('systems/b.dsys'));
  });

  it('passes if nothing is selected', () => {
    const hooks = [{ id: 'dsys-check' }, { id: 'dsys-test' }, { id: 'dsys-fmt' }];
    expect(project(hooks, {}).commit({ 'README.md': 'text' }).code).toBe(0);
  });

  it('stops a commit that dsys-fmt changes', () => {
    expect(project([{ id: 'dsys-fmt' }], {}).commit({ 'a.dsys': good.replace('node', 'node  ') })).toEqual(fails('files were modified'));
  });

  it("selects the same paths as Python's `re`", () => {
    const patterns = [
      ...String.raw`\.dsys$ ^(a|b)/ (?i)\.DSYS$ ^\w+/ ^[\w\-]+/ \Aa/.*\Z ^(?P<top>a)/ a\-b two\ words ^a{,1}/ {x} []x] [^]/]+\_ a(?#b)/ ^(?!a/)`.split(
        /(?<!\\) /,
      ),
      '(?x) ^( a/ .* # [ a comment\n | two[ ]words/.* | \\#.* )$\n',
      '',
    ];
    const paths = ['a/x.dsys', 'a-b/x_y.DSYS', 'two words/x.dsys', 'zürich/{x}.dsys', '#].md', 'b/😀.dsys'];
    const program = 'import json,re,sys; p,s=json.load(sys.stdin); print(json.dumps([[x for x in s if re.search(r,x)] for r in p]))';
    const { stdout } = spawnSync('python3', ['-c', program], { input: JSON.stringify([patterns, paths]), encoding: 'utf8' });
    expect(patterns.map((pattern) => paths.filter((path) => compilePythonPattern(pattern).test(path)))).toEqual(JSON.parse(stdout));
  });
});
