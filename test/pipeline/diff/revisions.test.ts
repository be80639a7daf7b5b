import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { Package } from '../../apps/cli/dsys.ts';

const root = mkdtempSync(join(tmpdir(), 'dsys-diff-'));
let dsys: Package;
const git = (...args: string[]): string =>
  execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.com', ...args], { cwd: root, encoding: 'utf8' });
const diff = (...args: string[]) => dsys.runNext(['diff', '--fail-if-worse', ...args], root);

function write(path: string, text: string | Buffer): void {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), text);
}

const web = `import size from "../shared/size"
system Web {
  zone a, b
  latencies "delays.csv"
  node web[size] in [a, b]
  faults Crash { crash 1 of web }
  service Front { needs atleast(2, web) }
}
`;

beforeAll(() => {
  dsys = new Package();
  git('init', '-q', '-b', 'main');
  write('systems/web ü.dsys', Buffer.from(`\ufeff${web.replaceAll('\n', '\r\n')}`, 'utf16le'));
  write('systems/delays.csv', 'from,to,rtt\na,b,2ms\n');
  write('lib/size.dsys', 'const size = 4\n');
  symlinkSync('lib', join(root, 'shared'));
  write('dsys.json', '{ "paths": ["systems"], "strict": true }');
  git('add', '.');
  git('commit', '-qm', 'start');
});
beforeEach(() => {
  git('reset', '-q', '--hard');
  git('clean', '-qfd');
});
afterAll(() => {
  dsys.remove();
  rmSync(root, { recursive: true, force: true });
});

it('reads imports from the revision, and changes neither the working tree nor the index', async () => {
  expect(await diff('main')).toMatchObject({ code: 0, stdout: expect.stringContaining('no change') });
  write('lib/size.dsys', 'const size = 3\n');
  const index = readFileSync(join(root, '.git/index'));
  const { code, stdout } = await diff('main', '--format', 'json');
  expect(code).toBe(1);
  expect(JSON.parse(stdout)).toMatchObject({
    isWorse: true,
    changes: [
      { text: 'Front no longer survives the loss of zone `a`' },
      { text: 'Front survives only 1 failed node instead of 2', system: 'Web', path: 'systems/web ü.dsys', line: 7 },
    ],
  });
  expect(readFileSync(join(root, '.git/index'))).toEqual(index);
  expect(git('status', '--short')).toBe(' M lib/size.dsys\n');
  expect((await dsys.runNext(['diff', 'main'], root)).code).toBe(0);
  expect((await dsys.runNext(['diff', 'main...', '--fail-if-worse'], join(root, 'systems'))).code).toBe(1);
  expect((await diff('main..HEAD')).code).toBe(0);
});

it('reads tables and dsys.json from the revision', async () => {
  rmSync(join(root, 'systems/delays.csv'));
  expect((await diff('main')).stdout).toMatch(/^Worse in `Web`:\n.*delays\.csv/s);
  git('checkout', '-q', '.');
  write('dsys.json', '{ "paths": ["systems"] }');
  expect((await diff('main')).stdout).toContain('dsys.json is no longer `strict`');
  write('dsys.json', '{ "paths": ["lib"], "strict": true }');
  expect(await diff('main')).toMatchObject({ code: 1, stdout: expect.stringContaining('The system `Web`') });
});

it('a deleted folder is worse, even if the command line names it', async () => {
  rmSync(join(root, 'systems'), { recursive: true });
  expect(await diff('main', 'systems')).toMatchObject({
    code: 1,
    stdout: expect.stringContaining('was deleted with `systems/web ü.dsys`'),
  });
});

it.each([
  [['mian'], 'neither a file, a folder nor a git revision'],
  [['main', 'sytsems'], 'has nothing to compare in either version'],
  [['systems'], 'name exactly two'],
  [['systems', 'lib/size.dsys'], 'not one of each'],
  [['systems/delays.csv', 'dsys.json'], 'nor in a format that dsys can audit'],
  [['--', '--output=x'], 'git revision'],
])('refuses %j', async (args, message) => {
  expect(await diff(...args)).toMatchObject({ code: 2, stderr: expect.stringContaining(message) });
});
