// Real programs through the command line. Needs Go, which `.ci/run --tool programs` installs.

import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, resolve } from 'node:path';
import { buildSync } from 'esbuild';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { folderWith, Package } from '../../apps/cli/dsys.ts';
import { generatorSeed, isSample, tries } from '../../support/tries.ts';
import { nodeWith, simulate, systemWith } from './support.ts';

const folder = folderWith({ 'mine.dsys': systemWith(), 'echo.js': nodeWith('const handle = (body, m) => reply(m, { echo: body.echo });') });
let dsys: Package;
beforeAll(() => {
  dsys = new Package();
});
afterAll(() => {
  dsys.remove();
  rmSync(folder, { recursive: true });
});

const command = (line: string) => dsys.run(line.split(' '), { cwd: folder });

async function run(line: string) {
  const { code, stdout, stderr } = await command(`run ${line} --format json`);
  if (stdout === '') throw new Error(stderr);
  const { scenarios, findings } = JSON.parse(stdout);
  return { code, findings, ...scenarios[0] };
}

/** The source of an example, with one piece replaced. */
function edited(example: string, from = '', to = '') {
  const source = readFileSync(`examples/programs/${example}`, 'utf8');
  expect(source).toContain(from);
  return source.replace(from, to);
}

const digestsOf = ({ runs }: { runs: { digest: string }[] }) => runs.map(({ digest }) => digest);

/** A failure must be shrunk to a scenario that fits on a screen. */
function expectShrunk({ code, shrunk }: { code: number; shrunk: { text: string }[] }) {
  expect(code).toBe(1);
  expect(shrunk[0]?.text.split('\n').length).toBeLessThanOrEqual(15);
}

describe('Raft in TypeScript', () => {
  const raft = (name: string, from?: string, to?: string) => {
    const stdin = { contents: edited('raft.ts', from, to), loader: 'ts' as const };
    buildSync({ stdin, bundle: true, platform: 'node', outfile: join(folder, `${name}.cjs`) });
    return `--program ${name}.cjs`;
  };

  test('passes, with the same digests for any number of workers', async () => {
    const options = `dsys/maelstrom/lin-kv-durable Crashes ${raft('raft')} --seed ${generatorSeed} --runs ${tries(200)}`;
    const [alone, shared] = [await run(`${options} --jobs 1`), await run(`${options} --jobs 3`)];
    expect([alone.code, shared.code]).toEqual([0, 0]);
    expect(digestsOf(shared)).toEqual(digestsOf(alone));
    expect((await run('dsys/maelstrom/lin-kv-durable Election --program raft.cjs --runs 10')).code).toBe(0);
  });

  const localRead = "  if (leader === self && request.type === 'read') send(client, { ...execute(request), in_reply_to: request.msg_id });";
  test.each([
    ['unsynced', 'lin-kv-durable Crashes', '  fsyncSync(file);', ''],
    ['stale', 'lin-kv Partitions', '  if (leader === self) append(', `${localRead} else if (leader === self) append(`],
    ['forgetful', 'lin-kv-durable Election', '    votedFor = saved.votedFor;', ''],
  ])('fails if it is %s', async (name, system, from, to) => {
    expectShrunk(await run(`dsys/maelstrom/${system} ${raft(name, from, to)} --runs 10`));
  });
});

test('Yjs converges behind an adapter', async () => {
  expect((await run(`dsys/maelstrom/broadcast Partition --program ${resolve('examples/programs/yjs.cjs')} --runs 3`)).code).toBe(0);
});

describe.skipIf(spawnSync('go', ['version']).status !== 0)('Go', () => {
  const built = (name: string, source: string, system = 'wasip1') => {
    writeFileSync(join(folder, `${name}.go`), source);
    const env = { ...process.env, GOOS: system, GOARCH: 'wasm', GOTOOLCHAIN: 'local', GOPROXY: 'off' };
    execFileSync('go', ['build', '-o', `${name}.wasm`, `${name}.go`], { cwd: folder, env });
    return `--program ${name}.wasm`;
  };
  const mainOf = (imports: string[], body: string) =>
    `package main\n${imports.map((name) => `import "${name}"\n`).join('')}func main() {\n${body}\n}`;

  test('a broadcast node passes, with the same digests for any number of workers', async () => {
    const options = `dsys/maelstrom/broadcast Partition ${built('broadcast', edited('broadcast.go'))} --runs 6`;
    const [alone, shared] = [await run(`${options} --jobs 1`), await run(`${options} --jobs 2`)];
    expect([alone.code, shared.code]).toEqual([0, 0]);
    expect(digestsOf(shared)).toEqual(digestsOf(alone));
  });

  test.skipIf(isSample)("it fails if it doesn't repeat its messages", async () => {
    const program = built('once', edited('broadcast.go', '\t\t\tn.repeat()\n', ''));
    expectShrunk(await run(`dsys/maelstrom/broadcast Partition ${program} --runs 2 --shrink-runs 60`));
  });

  test('files survive a power cut if they are synced', async () => {
    const body = `
      old, _ := os.ReadFile("data/state")
      entries, _ := os.ReadDir("data")
      if len(old) > 0 { log.SetFlags(0); log.Fatal(string(old), " ", len(entries), " ", time.Now().UTC().Format(time.RFC3339)) }
      os.MkdirAll("data/more", 0o700)
      file, _ := os.Create("data/new")
      file.WriteString("synced")
      file.WriteAt([]byte("S"), 0)
      os.Rename("data/new", "data/state")
      file.Sync()
      time.Sleep(time.Hour)`;
    writeFileSync(join(folder, 'cut.dsys'), systemWith({ scenario: 'at 1s crash(server[0], loses: unsynced, for: 500ms)' }));
    const { findings } = await run(`cut.dsys ${built('files', mainOf(['log', 'os', 'time'], body))} --no-shrink`);
    expect(findings[0].message).toContain('exited with code 1: Synced 2 2024-01-01T00:00:01Z');
  });

  test.each([
    ['panics', [], 'var m map[int]int; m[1] = 1', /code 2: panic: assignment to entry in nil map/],
    ['hoards', [], 'var all [][]byte; for { all = append(all, make([]byte, 1<<27)) }', /more than 1024 MiB/],
    ['loops', [], 'for {}', /without waiting/],
    ['signals', ['os', 'os/signal'], 'c := make(chan os.Signal, 1); signal.Notify(c, os.Interrupt); <-c', /signal.Notify/],
  ])('a program that %s gets a finding', async (name, imports, body, message) => {
    const { code, findings } = await run(`mine.dsys ${built(name, mainOf(imports, body))} --no-shrink`);
    expect([1, 3]).toContain(code);
    expect(findings).toMatchObject([{ code: 'DS5010', message: expect.stringMatching(message) }]);
  });

  test('a module for browsers is refused', async () => {
    const { code, stderr } = await command(`run mine.dsys ${built('browser', mainOf([], ''), 'js')}`);
    expect({ code, stderr }).toEqual({ code: 2, stderr: expect.stringContaining('GOOS=wasip1') });
  });
});

test.each([
  ['loops', 'const handle = async () => { for (;;) await null; };', /without waiting/],
  ['hoards', 'const all = []; const handle = () => {}; setInterval(() => all.push(Array(2e6).fill(0.5)), 1);', /memory/],
])('JavaScript that %s gets a finding', async (name, source, message) => {
  writeFileSync(join(folder, `${name}.js`), nodeWith(source));
  const { code, findings } = await run(`mine.dsys --program ${name}.js`);
  expect([1, 3]).toContain(code);
  expect(findings).toMatchObject([{ code: 'DS5010', message: expect.stringMatching(message) }]);
});

test('a run during which dsys was suspended starts again', () => {
  const source = nodeWith(`function handle(_, m) {
    if (!URL.slept) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, (URL.slept = 11_000));
    reply(m, { value: 1 });
  }`);
  expect(simulate(source)).toMatchObject({ error: null, answers: ['1'] });
  delete (URL as { slept?: number }).slept;
});

test("Node's deprecation warnings don't reach a run", async () => {
  const env = { NODE_OPTIONS: '--pending-deprecation --throw-deprecation' };
  expect((await dsys.run('run dsys/maelstrom/echo --program echo.js --runs 1'.split(' '), { cwd: folder, env })).code).toBe(0);
});

describe('naming a program', () => {
  test.each([
    ['run mine.dsys', /name its program with --program FILE/],
    ['run mine.dsys --program none.js', /can't read `none.js`/],
    ['run mine.dsys --program Mien=echo.js', /did you mean `Mine`/],
    ['run mine.dsys --program echo.js --program echo.js', /two programs/],
    ['run mine.dsys --program echo.js --coverage', /can't measure a program/],
    ['run dsys/maelstrom/kafak --program echo.js', /choose from `broadcast`/],
  ])('%s is a usage error', async (line, message) => {
    expect(await command(line)).toMatchObject({ code: 2, stderr: expect.stringMatching(message) });
  });

  test("without one, `test` says that the scenarios aren't checked", async () => {
    const reportOf = async (flags: string) => JSON.parse((await command(`test dsys/maelstrom/echo --format json${flags}`)).stdout);
    const [without, named] = [await reportOf(''), await reportOf(' --program Echo=echo.js')];
    expect([without.scenarios.length, named.scenarios.length]).toEqual([0, 1]);
    expect([without, named].map((report) => JSON.stringify(report).includes('until `--program`'))).toEqual([true, false]);
  });

  test("dsys.json can't name one", async () => {
    const project = folderWith({ 'dsys.json': JSON.stringify({ program: [join(folder, 'echo.js')] }) });
    const { code, stdout } = await dsys.run(['run', 'dsys/maelstrom/echo'], { cwd: project });
    rmSync(project, { recursive: true });
    expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
  });

  test('the API takes a path', async () => {
    const api = createRequire(import.meta.url)(join(dsys.folder, 'dist/api/index.cjs'));
    const report = await api.simulate('dsys/maelstrom/echo', { program: { Echo: join(folder, 'echo.js') }, runs: 1, search: 0 });
    expect(report.scenarios).toMatchObject([{ passed: true }]);
  });

  test('the campaign of a ready-made system can be moved', async () => {
    expect((await command('run dsys/maelstrom/echo --program echo.js --campaign moved.campaign')).code).toBe(0);
    mkdirSync(join(folder, 'a/b'), { recursive: true });
    renameSync(join(folder, 'moved.campaign'), join(folder, 'a/b/moved.campaign'));
    expect(await command('merge a/b/moved.campaign')).toMatchObject({ code: 0, stderr: '' });
  });

  test("a campaign opens without its program, and doesn't resume with another", async () => {
    expect((await command('init maelstrom/echo')).code).toBe(0);
    const resume = (program: string) => command(`run echo.dsys --campaign echo.campaign --program ${program}`);
    expect((await resume('echo.js')).code).toBe(0);
    expect((await resume('echo.js')).code).toBe(0);
    expect(await command('merge echo.campaign')).toMatchObject({ code: 0, stdout: expect.stringContaining('5 seeds') });
    writeFileSync(join(folder, 'other.js'), nodeWith('const handle = () => {};'));
    expect(await resume('other.js')).toMatchObject({ code: 2, stderr: expect.stringContaining('different programs') });
  });
});
