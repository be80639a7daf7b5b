/* A full disk or a signal leaves the old file or the new one, and nothing else. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import {
  chmodSync,
  linkSync,
  lstatSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { folderWith, Package } from './dsys.ts';

const untidy = `system  S {\n${Array.from({ length: 90 }, (_, at) => `node n${at}`).join('\n')}\nscenario Quiet (duration: 1s, seeds: 1) { expect messages == 0 }\n}\n`;

let dsys: Package;
let cwd = '';
beforeAll(() => {
  dsys = new Package();
});
afterAll(() => dsys.remove());
beforeEach(() => {
  cwd = folderWith({ 'a.dsys': untidy, 'out.txt': 'old' });
  return () => rmSync(cwd, { recursive: true });
});

const read = (name: string): string => readFileSync(join(cwd, name), 'utf8');
const listFiles = (): string[] => readdirSync(cwd).sort();

function shell(script: string): { status: number | null; stdout: string } {
  return spawnSync('bash', ['-c', script.replaceAll('DSYS', '"$0" "$1"'), process.execPath, dsys.bundle], { cwd, encoding: 'utf8' });
}

describe.skipIf(process.platform === 'win32')('files', () => {
  // Like a full disk, a limit on the size of files lets the first write succeed in part.
  it.each(['check a.dsys --report sarif=out.txt', 'export dot a.dsys --out out.txt', 'run a.dsys --export perfetto=out.txt', 'fmt a.dsys'])(
    'stay as they were if `dsys %s` runs out of space',
    (command) => {
      expect(shell(`ulimit -f 1; DSYS ${command}`).status).toBe(2);
      expect([read('a.dsys'), read('out.txt'), listFiles()]).toEqual([untidy, 'old', ['a.dsys', 'out.txt']]);
    },
  );

  it('with hard links keep them, and their text if the new one does not fit', () => {
    linkSync(join(cwd, 'a.dsys'), join(cwd, 'twin'));
    expect(shell('ulimit -f 1; DSYS fmt a.dsys').status).toBe(2);
    expect(read('twin')).toBe(untidy);
    expect(shell('DSYS fmt a.dsys').status).toBe(0);
    expect(read('twin')).toMatch(/^system S/);
  });

  it('keep their mode and symbolic links', () => {
    chmodSync(join(cwd, 'out.txt'), 0o640);
    symlinkSync('out.txt', join(cwd, 'link'));
    symlinkSync('new.txt', join(cwd, 'dangling'));
    expect(shell('DSYS check a.dsys --report json=link --report sarif=dangling').status).toBe(0);
    expect([JSON.parse(read('out.txt')).command, JSON.parse(read('new.txt')).version]).toEqual(['check', '2.1.0']);
    expect(['link', 'dangling'].map((name) => lstatSync(join(cwd, name)).isSymbolicLink())).toEqual([true, true]);
    expect(statSync(join(cwd, 'out.txt')).mode & 0o777).toBe(0o640);
  });

  it('that are pipes, devices or open descriptors are written to', () => {
    const reports = '--report json=pipe --report junit=/dev/null --report sarif=/dev/fd/3';
    const { ino } = statSync(join(cwd, 'out.txt'));
    const { stdout } = shell(`mkfifo pipe; cat pipe & DSYS check a.dsys ${reports} 3> out.txt > /dev/null; wait`);
    expect([JSON.parse(stdout).command, JSON.parse(read('out.txt')).version]).toEqual(['check', '2.1.0']);
    expect(statSync(join(cwd, 'out.txt')).ino).toBe(ino);
  });

  it('stay as they were if a command is killed before it reports', async () => {
    writeFileSync(join(cwd, 'b.dsys'), 'system Broken {');
    const args = ['test', 'b.dsys', 'a.dsys', '--runs', '10000000', '--report', 'json=out.txt'];
    const child = spawn(process.execPath, [dsys.bundle, ...args], { cwd });
    await once(child.stdout, 'data');
    child.kill('SIGKILL');
    await once(child, 'close');
    expect(read('out.txt')).toBe('old');
  });

  it('have no temporary one beside them after SIGTERM has stopped `fmt`', async () => {
    const names = Array.from({ length: 300 }, (_, at) => `f${at}.dsys`);
    for (const name of names) writeFileSync(join(cwd, name), untidy);
    const before = listFiles();
    const child = spawn(process.execPath, [dsys.bundle, 'fmt', ...names], { cwd });
    await once(child.stdout, 'data');
    child.kill('SIGTERM');
    const [code, signal] = await once(child, 'close');
    expect(code === 3 || signal === 'SIGTERM').toBe(true);
    expect(listFiles()).toEqual(before);
    expect(new Set(names.map(read))).toEqual(new Set([read('f0.dsys'), untidy]));
  });
});

describe.skipIf(process.platform === 'win32')('an empty lock', () => {
  it('is not left on a full disk', () => {
    expect(shell('ulimit -f 0; DSYS run a.dsys Quiet --campaign q.campaign').status).toBe(2);
    expect(listFiles()).toEqual(['a.dsys', 'out.txt']);
  });

  it('is free after seconds', () => {
    const before = new Date(Date.now() - 3_000);
    writeFileSync(join(cwd, 'q.campaign.lock'), '');
    utimesSync(join(cwd, 'q.campaign.lock'), before, before);
    expect(shell('DSYS run a.dsys Quiet --campaign q.campaign').status).toBe(0);
  });
});
