import { chownSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { folderWith, Package } from './dsys.ts';

const dsys = new Package();
const explored = `import Paxos from "dsys/consensus/paxos"
system Small {
  node replica[3]
  node client
  timing partially_synchronous(delay: 10ms, gst: 0s)
  run Paxos on replica
  explore EveryRun { call Propose(value: "a") from client to replica[0] }
}`;
const cwd = folderWith({ 'main.dsys': 'system S { node a }', 'explored.dsys': explored });
afterAll(() => {
  dsys.remove();
  rmSync(cwd, { recursive: true });
});
const env = { HOME: cwd, XDG_CACHE_HOME: join(cwd, 'Library/Caches') };
// With these variables, Linux and macOS use the same folder.
const folder = join(env.XDG_CACHE_HOME, 'dsys/v8');

const check = () => dsys.run(['check', 'main.dsys'], { cwd, env });

it('the first process leaves what it has compiled to the next ones', async () => {
  rmSync(folder, { recursive: true, force: true });
  const first = await check();
  const [name = ''] = readdirSync(folder);
  const kept = readFileSync(join(folder, name));
  expect(kept.length).toBeGreaterThan(500_000);

  expect(await check()).toEqual(first);
  expect(readFileSync(join(folder, name)).equals(kept)).toBe(true);

  // Damaged, it isn't used but written again.
  const damaged = Buffer.from(kept);
  damaged.fill(0x55, 400_000, 400_100);
  writeFileSync(join(folder, name), damaged);
  expect(await check()).toEqual(first);
  expect(readFileSync(join(folder, name)).equals(damaged)).toBe(false);
  expect(readdirSync(folder)).toEqual([name]);
});

it('a command that compiles much more than the last one leaves that too', async () => {
  rmSync(folder, { recursive: true, force: true });
  const size = (): number => statSync(join(folder, readdirSync(folder).find((name) => name.includes('-cli-')) ?? '')).size;
  await dsys.run(['--version'], { cwd, env });
  const small = size();
  // A short one doesn't always look.
  for (let tries = 0; tries < 200 && size() === small; tries++) await dsys.run(['analyze', 'main.dsys'], { cwd, env });
  const large = size();
  expect(large).toBeGreaterThan(small * 1.1);
  await dsys.run(['--version'], { cwd, env });
  expect(size()).toBe(large);
});

it("`check` doesn't load what other commands have compiled", async () => {
  rmSync(folder, { recursive: true, force: true });
  await check();
  const [name = ''] = readdirSync(folder);
  const kept = readFileSync(join(folder, name));
  await dsys.run(['analyze', 'explored.dsys'], { cwd, env });
  await check();
  expect(readFileSync(join(folder, name)).equals(kept)).toBe(true);
});

it('commands work where nothing can be written', async () => {
  rmSync(folder, { recursive: true, force: true });
  const usual = await check();
  rmSync(folder, { recursive: true, force: true });
  // A file of that name: not even an administrator can write below it.
  writeFileSync(folder, '');
  expect(await check()).toEqual(usual);
  rmSync(folder);
  mkdirSync(folder);
});

it('removes the oldest files of other versions', async () => {
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  for (let time = 0; time < 24; time++) {
    writeFileSync(join(folder, `old-${time}`), '');
    utimesSync(join(folder, `old-${time}`), time, time);
  }
  await check();
  expect(readdirSync(folder)).toHaveLength(24);
  expect(readdirSync(folder)).not.toContain('old-0');
});

it.runIf(process.geteuid?.() === 0)("replaces another user's file instead of running it", async () => {
  rmSync(folder, { recursive: true, force: true });
  await check();
  const [name = ''] = readdirSync(folder);
  chownSync(join(folder, name), 1, 1);
  await check();
  expect(statSync(join(folder, name)).uid).toBe(0);
});

it('the report of a bug names functions and source lines', async () => {
  writeFileSync(join(cwd, 'bug.cjs'), "process.stdout.write = () => { throw new Error('planted'); };");
  const { code, stderr } = await dsys.run(['check', 'main.dsys', '--verbose'], { cwd, env: { ...env, NODE_OPTIONS: '-r ./bug.cjs' } });
  expect(code).toBe(70);
  expect(stderr).toMatch(/at ProcessTerminal\.print .*src\/apps\/cli\/terminal\.ts:\d+/);
});

it('a worker leaves what it has compiled, however short its task is', async () => {
  rmSync(folder, { recursive: true, force: true });
  // With more jobs, V8's figure for the compiled code varies by a sixth between runs, which causes one more rewrite.
  const explore = () => dsys.run(['explore', 'explored.dsys', '--jobs', '1'], { cwd, env });
  expect((await explore()).code).toBe(0);
  const [name = '', ...more] = readdirSync(folder).filter((each) => each.includes('-worker-'));
  expect(more).toEqual([]);
  const kept = readFileSync(join(folder, name));
  expect((await explore()).code).toBe(0);
  expect(readFileSync(join(folder, name)).equals(kept)).toBe(true);
});

it('a command that simulates ends at once if its file is missing', async () => {
  expect(await dsys.run(['explore', 'missing.dsys'], { cwd, env })).toEqual({
    code: 2,
    stdout: '',
    stderr: "dsys: can't read `missing.dsys`: no such file\n",
  });
});

// esbuild leaves other characters in regular expressions, so the source must escape them there.
it('the bundle is ASCII, which is faster to decode and takes half the memory', () => {
  const shared = join(process.env.DSYS_TEST_BUNDLES ?? 'dist', 'shared');
  const name = readdirSync(shared).find((each) => /^dsys-\w+\.js$/.test(each)) ?? '';
  expect(readFileSync(join(shared, name), 'utf8').match(/\P{ASCII}.{0,40}/gu)).toBeNull();
});
