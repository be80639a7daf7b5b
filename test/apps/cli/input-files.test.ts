import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { rmSync, symlinkSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { host } from '../../../language-server/host/host-node.ts';
import { importPath } from '../../../src/language/frontend/library.ts';
import { Workspace } from '../../../src/language/frontend/workspace.ts';
import { folderWith, Package } from './dsys.ts';

let dsys: Package;
const folders: string[] = [];
beforeAll(() => {
  dsys = new Package();
});
afterAll(() => {
  dsys.remove();
  for (const each of folders) rmSync(each, { recursive: true });
});

function folder(files: Readonly<Record<string, string>>): string {
  folders.push(folderWith(files));
  return folders.at(-1)!;
}

async function run(cwd: string, ...args: string[]) {
  const { code, stdout, stderr } = await dsys.runNext(args, cwd);
  return { code, output: stdout + stderr };
}

const importing = (path: string) => `import size from "${path}"\nsystem S { node a[size] }\n`;
const register = 'dsys/replication/register';
const isWindows = process.platform === 'win32';

describe('limits apply before a file is read', () => {
  /** A sparse file that is larger than Node can read at once, so a command that tried would fail in another way. */
  function withHuge(name: string, files = {}): string {
    const cwd = folder({ ...files, [name]: '' });
    truncateSync(join(cwd, name), 3 * 2 ** 30);
    return cwd;
  }

  it.skipIf(isWindows).each([
    ['check big.dsys', 'big.dsys', 1, 'larger than 512 KiB'],
    ['fmt big.dsys', 'big.dsys', 1, 'larger than 512 KiB'],
    ['check main.dsys', 'big.dsys', 1, 'DS1206'],
    ['check main.dsys', 'dsys.json', 2, 'dsys.json:1:1: is larger than the limit of 512 KiB'],
    ['audit big.json', 'big.json', 2, 'is 3072 MiB; the limit is 64 MiB'],
  ])('dsys %s with a huge %s', async (command, name, code, message) => {
    const cwd = withHuge(name, { 'main.dsys': importing('./big') });
    expect(await run(cwd, ...command.split(' '))).toEqual({ code, output: expect.stringContaining(message) });
  });

  it.each([
    [['check', '-'], 1, 'larger than 512 KiB'],
    [['judge', register, '-'], 2, 'standard input is larger than the limit of 64 MiB'],
  ])('dsys %j stops reading an endless standard input', async (args, code, message) => {
    const child = spawn(process.execPath, [dsys.bundle, ...args], { cwd: folder({}) });
    const lines = Buffer.alloc(2 ** 20, '// more\n');
    const write = () => child.stdin.write(lines, (error) => error || write());
    child.stdin.on('error', () => undefined);
    write();
    let output = '';
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (output += text));
    expect((await once(child, 'close'))[0]).toBe(code);
    expect(output).toContain(message);
  });
});

describe.skipIf(isWindows)('an import is a path to a .dsys file', () => {
  /** The findings of `main.dsys` as the language server reads files. */
  function inEditor(cwd: string, open: Readonly<Record<string, string>> = {}) {
    const workspace = new Workspace({ readText: host.readText, canonicalUri: host.fileUri, library: host.library });
    for (const [name, text] of Object.entries(open)) workspace.setText(pathToFileURL(join(cwd, name)).href, text);
    return workspace.check(pathToFileURL(join(cwd, 'main.dsys')).href).findings.map(({ code }) => code);
  }

  it.each(['c#', '100%', 'a%20b', 'why?', '[1] ~^|'])('a folder can be called %s', async (name) => {
    const cwd = folder({ 'main.dsys': importing(`./${name}/size`), [`${name}/size.dsys`]: 'const size = 3' });
    expect((await run(cwd, 'check', 'main.dsys')).code).toBe(0);
    expect(inEditor(cwd)).toEqual([]);
    expect(inEditor(cwd, { [`${name}/size.dsys`]: 'const other = 3' })).toEqual(['DS1202']);
    const [from, to] = ['main.dsys', `${name}/size.dsys`].map((path) => pathToFileURL(join(cwd, path)).href);
    expect(importPath(from!, to!)).toBe(`./${name}/size`);
  });

  it.each(['./notes.txt#', './notes.txt?', './notes.txt#.dsys', './s%69ze', 'file:///size.dsys'])('%s is not read as a URL', (path) => {
    expect(inEditor(folder({ 'main.dsys': importing(path), 'notes.txt': 'const size = 3', 'size.dsys': 'const size = 3' }))).toEqual([
      'DS1201',
    ]);
  });

  it('a named pipe or a device is not opened', async () => {
    const cwd = folder({ 'main.dsys': `${importing('./pipe')}`.replace('\n', '\nimport other from "./device"\n') });
    execFileSync('mkfifo', ['pipe.dsys', '.gitignore'], { cwd });
    symlinkSync('/dev/null', join(cwd, 'device.dsys'));
    expect(inEditor(cwd)).toEqual(['DS1203', 'DS1203']);
    expect(await run(cwd, 'check', '.')).toEqual({ code: 1, output: expect.stringContaining('not a regular file') });
    execFileSync('mkfifo', ['dsys.json'], { cwd });
    expect(await dsys.run(['check', 'main.dsys'], { cwd })).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('not a regular file'),
    });
  });
});

it('an empty manifest, as a failed export leaves it, is not a clean audit', async () => {
  const cwd = folder({ 'empty.yaml': '\n', 'node.yaml': 'kind: Node' });
  expect(await run(cwd, 'audit', 'empty.yaml')).toEqual({ code: 2, output: 'dsys: no manifests found: `empty.yaml` is empty\n' });
  expect((await run(cwd, 'audit', '.')).code).toBe(0);
});

it.each(['utf16le', 'utf8'] as const)('dsys.json can be %s with a byte order mark', async (encoding) => {
  const cwd = folder({ 'main.dsys': '' });
  writeFileSync(join(cwd, 'dsys.json'), '\ufeff{\r\n"format": "json"\r\n}', encoding);
  expect(JSON.parse((await run(cwd, 'check', 'main.dsys')).output)).toMatchObject({ format: 'dsys-report' });
});

describe.skipIf(isWindows)('control characters in file names are shown as text', () => {
  const name = 'a\x1b[2J';
  const files = {
    [`${name}/p.dsys`]: 'protocol P { var x=0 }\nsystem S { node a  run P on a }',
    [`${name}/log`]: '{"node": "a", "event": "start"}',
    [`${name}/calls`]: '{"client": 1, "op": "Write", "args": 1, "start": 1, "end": 2}',
  };

  it.each([[['fmt', '--check', name]], [['init', 'etcd', '--out', `${name}/new.dsys`]]])('%j', async (args) => {
    const { output } = await run(folder(files), ...args);
    expect(output).toContain('a␛[2J/');
    expect(output).not.toContain('\x1b');
  });

  it.each([
    [['judge', register, `${name}/calls`], 'a␛[2J/calls: \x1b[32mlinearizable'],
    [['trace', `${name}/p.dsys`, `${name}/log`], 'a␛[2J/log: \x1b[32mmatches P'],
  ])('%j still prints colors', async (args, start) => {
    expect((await run(folder(files), ...args, '--color', 'always')).output).toContain(start);
  });
});
