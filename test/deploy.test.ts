import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync, utimesSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { parse, parseAllDocuments } from 'yaml';
import { installCommand } from '../src/apps/cli/queue/server.ts';
import { folderWith, Package } from './apps/cli/dsys.ts';
import { freePort } from './support/redis.ts';

/* What `deploy` has for others' machines: its commands do what they say, here with a few seeds. */

const deploy = fileURLToPath(new URL('../deploy', import.meta.url));
const read = (name: string): string => readFileSync(join(deploy, name), 'utf8');
let dsys: Package;
let folder: string;
beforeAll(() => {
  dsys = new Package();
  folder = folderWith({
    'systems/bank.dsys': `protocol Coins {
  var heads = false
  event Landed
  on start { heads = random(0..9) == 0  emit Landed }
  invariant Tails { forall m in members: not m.heads }
}
system Bank { node coin  run Coins on coin  scenario Outage (duration: 1s) { expect count(Landed) >= 1 } }
`,
  });
  mkdirSync(join(folder, 'bin'));
  writeFileSync(join(folder, 'bin/dsys'), `#!/bin/sh\nexec "${process.execPath}" "${dsys.bundle}" "$@"\n`);
  chmodSync(join(folder, 'bin/dsys'), 0o755);
});
afterAll(() => {
  dsys.remove();
  rmSync(folder, { recursive: true, force: true });
});

/** Runs a script as CI does, with fewer seeds. Returns its exit code. */
function script(text: string, variables: Readonly<Record<string, string>>): number {
  const env = { ...process.env, PATH: `${join(folder, 'bin')}${delimiter}${process.env.PATH}`, ...variables };
  try {
    execFileSync('bash', ['-e', '-o', 'pipefail', '-c', text.replace(/--runs \d+/, '--runs 40')], { cwd: folder, env, stdio: 'pipe' });
    return 0;
  } catch (error) {
    return (error as { status: number }).status;
  }
}

describe('shards', () => {
  it('in GitLab are merged into one report that fails if a seed does', () => {
    const jobs = parse(read('gitlab-ci.yml'));
    for (const index of ['1', '2']) {
      expect(script(jobs.shard.script.join('\n'), { CI_NODE_INDEX: index, CI_NODE_TOTAL: '2' })).toBe(0);
    }
    expect(script(jobs.merge.script.join('\n'), {})).toBe(1);
    expect(readFileSync(join(folder, 'junit.xml'), 'utf8')).toContain('seeds: 40');
  });

  it('in GitHub are merged in the same way', () => {
    const { jobs } = parse(read('github.yml'));
    const command = (job: { steps: { run?: string }[] }): string =>
      job.steps.flatMap(({ run }) => (run?.startsWith('dsys') ? [run] : []))[0] ?? '';
    mkdirSync(join(folder, 'shards'));
    for (const shard of jobs.shard.strategy.matrix.shard) {
      expect(script(`cd shards; ln -sfn ../systems systems; ${command(jobs.shard).replaceAll('${{ matrix.shard }}', shard)}`, {})).toBe(0);
    }
    expect(script(command(jobs.merge), {})).toBe(1);
  });

  it('in Kubernetes succeed even if a seed fails', () => {
    const [job] = parseAllDocuments(read('kubernetes-shards.yaml')).map((document) => document.toJS());
    const [text] = job.spec.template.spec.containers[0].args;
    mkdirSync(join(folder, 'results'));
    const here = text.replace('/systems/', 'systems/').replace('/results/', 'results/');
    expect(script(`set +e; ${here}`, { JOB_COMPLETION_INDEX: '0' })).toBe(0);
    expect(readdirSync(join(folder, 'results'))).toEqual(['0.campaign']);
  });
});

it('no file has a password in a command', () => {
  for (const name of readdirSync(deploy)) expect(read(name), name).not.toMatch(/--requirepass|redis:\/\/[^"\s]*:[^"\s]*@/);
});

it('the Kubernetes job waits for a lock and for the queue, because it gives up at exit code 2', async () => {
  const job = parseAllDocuments(read('kubernetes-queue.yaml'))
    .map((document) => document.toJS())
    .find(({ kind }) => kind === 'Job');
  symlinkSync(join(deploy, '../node_modules'), join(dsys.folder, 'node_modules'));
  const queue = `redis://127.0.0.1:${await freePort()}`;
  const args = job.spec.template.spec.containers[0].args.map((word: string) =>
    word.replace('/systems/', 'systems/').replace('/results/', '').replace('redis://dsys-queue', queue),
  );
  const lock = join(folder, 'bank.campaign.lock');
  writeFileSync(lock, JSON.stringify({ process: 1, host: 'killed-pod' }));
  const child = spawn(process.execPath, [dsys.bundle, ...args], { cwd: folder });
  const closed = once(child, 'close');
  const lines: string[] = [];
  for await (const line of createInterface({ input: child.stderr })) {
    lines.push(line);
    // The lock expires.
    if (line.includes('is in use')) utimesSync(lock, 0, 0);
    if (line.includes('nothing answers')) child.kill('SIGTERM');
  }
  expect(lines).toEqual([
    'dsys: `bank.campaign` is in use by another dsys (process 1 on killed-pod); trying again',
    expect.stringMatching(/nothing answers there; trying again$/),
    'dsys: stopped',
  ]);
  expect(await closed).toEqual([3, null]);
});

it('a server that keeps all keys has a memory limit', () => {
  for (const name of ['compose.yaml', 'kubernetes-queue.yaml']) expect(read(name)).toMatch(/maxmemory \d+mb\s+maxmemory-policy noeviction/);
});

it('the packages for a queue have the same major versions everywhere', () => {
  const { peerDependencies, devDependencies } = JSON.parse(read('../package.json'));
  const majors = (versions: Record<string, string>) =>
    ['bullmq', 'ioredis'].map((name) => `${name}@${/\d+/.exec(versions[name] ?? '')}`).join(' ');
  expect(majors(devDependencies)).toBe(majors(peerDependencies));
  for (const text of [installCommand, read('Dockerfile'), read('../docs/guides/simulation.md')])
    expect(text).toContain(majors(peerDependencies));
});
