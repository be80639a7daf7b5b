import { chmodSync, lstatSync, readdirSync, readFileSync, rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { folderWith, Package } from '../../apps/cli/dsys.ts';

const broken = `// Café
system Shop {
  node api (cost: 70) // stateless
  faults Crash { crash 1 of api }
  service Web { needs atleast(1, api) }
}
`;
const fixed = broken.replace('api (', 'api[2] (');

let dsys: Package;
let folder: string;
beforeAll(() => {
  dsys = new Package();
  folder = folderWith({});
});
afterAll(() => {
  dsys.remove();
  rmSync(folder, { recursive: true });
});

async function fix(content: string | Buffer, ...options: string[]) {
  const path = join(folder, 'shop.dsys');
  writeFileSync(path, content);
  const result = await dsys.runNext(['check', '--fix', ...options, 'shop.dsys'], folder);
  return { ...result, bytes: readFileSync(path) };
}

test('--fix writes the repair, says why, and checks the result', async () => {
  const { code, stdout, bytes } = await fix(broken);
  expect(stdout).toMatch(
    /^Repaired `Shop` with 1 change and 1 more node, at a cost of 70:\n {2}1\. Raise `api` from 1 to 2 nodes, for `Web` under `Crash`\.\n/,
  );
  expect(stdout).toContain('no problems');
  expect([code, `${bytes}`]).toEqual([0, fixed]);
});

test('--dry-run prints a diff, and fails while a repair is needed', async () => {
  const { code, stdout, bytes } = await fix(broken, '--dry-run');
  expect(stdout).toContain(
    '@@ -1,6 +1,6 @@\n // Café\n system Shop {\n-  node api (cost: 70) // stateless\n+  node api[2] (cost: 70) // stateless\n',
  );
  expect([code, `${bytes}`]).toEqual([1, broken]);
  expect(await fix(fixed, '--dry-run')).toMatchObject({ code: 0, stdout: 'Nothing needs a repair.\n' });
});

test.each([
  ['UTF-16 with CRLF', (text: string) => Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`, 'utf16le')],
  ['UTF-8 with a byte order mark and CR', (text: string) => Buffer.from(`\ufeff${text.replaceAll('\n', '\r')}`)],
])('%s stays as it is', async (_, encode) => {
  expect((await fix(encode(broken))).bytes).toEqual(encode(fixed));
});

test('a damaged file is never rewritten', async () => {
  const [head = '', tail = ''] = `// 北京, 上海, 华南\n${broken}`.split('stateless');
  const damaged = Buffer.concat([Buffer.from(head), Buffer.of(0xe9), Buffer.from(tail)]);
  expect(await fix(damaged)).toMatchObject({ bytes: damaged, stderr: expect.stringContaining('save it as UTF-8') });
});

test('links and modes survive, and no other file is left', async () => {
  writeFileSync(join(folder, 'shop.dsys'), broken);
  chmodSync(join(folder, 'shop.dsys'), 0o640);
  symlinkSync('shop.dsys', join(folder, 'link.dsys'));
  await dsys.runNext(['check', '--fix', 'link.dsys'], folder);
  expect(readFileSync(join(folder, 'shop.dsys'), 'utf8')).toBe(fixed);
  expect([lstatSync(join(folder, 'link.dsys')).isSymbolicLink(), statSync(join(folder, 'shop.dsys')).mode & 0o777]).toEqual([true, 0o640]);
  expect(readdirSync(folder).sort()).toEqual(['link.dsys', 'shop.dsys']);
});

test('a file with a syntax error is left alone', async () => {
  const { code, stdout, bytes } = await fix(`${broken}system {`);
  expect([code, `${bytes}`]).toEqual([1, `${broken}system {`]);
  expect(stdout).toContain('is left alone');
});

test('--dry-run fails on an error that no system causes', async () => {
  const { code, stdout } = await fix(`${fixed}// expect finding DS3901\nconst unused = 1\n`, '--dry-run');
  expect([code, stdout]).toEqual([1, expect.stringMatching(/^error\[DS2090\].*No change to a system removes these errors/s)]);
});

test('another format keeps standard output to itself', async () => {
  const { stdout, stderr } = await fix(broken, '--format', 'json');
  expect(JSON.parse(stdout).findings).toEqual([]);
  expect(stderr).toContain('Repaired');
});

test('--set is refused, because the written values are not the checked ones', async () => {
  expect((await fix(broken, '--set', 'n=1')).code).toBe(2);
});

describe('a size that is a constant', () => {
  const shop = 'system Shop { node api[size]  faults F { crash 1 of api }  service Web { needs atleast(4, api) } }\n';
  const jobs = (capacity: number) => `import size from "./shop"
    system Jobs { node worker[size]  node store (capacity: ${capacity}/s)
      workload batch on worker { call Job with (rate: 100/s) }  service Job { needs serving(store) } }`;

  test.each([
    [900, 'const size = 5', '(the constant `size`)'],
    [450, 'const size = 4\nsystem Shop { node api[5]', '`size` stays'],
  ])('changes only if its importer, which can serve %i/s, still passes', async (capacity, written, said) => {
    writeFileSync(join(folder, 'jobs.dsys'), jobs(capacity));
    const { bytes, stdout } = await fix(`const size = 4\n${shop}`);
    expect([`${bytes}`, stdout]).toEqual([expect.stringContaining(written), expect.stringContaining(said)]);
  });

  test('is named with its file if it is imported', async () => {
    writeFileSync(join(folder, 'sizes.dsys'), 'const size = 4');
    const { code, stdout } = await fix(`import size from "./sizes"\n${shop}`);
    expect([code, stdout]).toEqual([1, expect.stringContaining('Raise `api` from 4 to 5 nodes (`size` in `sizes.dsys`)')]);
    expect(stdout).not.toContain('No single change');
  });
});
