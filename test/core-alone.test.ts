/* Builds a copy of dsys that has no `src/tools`, and whose lists of tools are empty. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { toolLists } from './support/tool-lists.ts';

const root = fileURLToPath(new URL('..', import.meta.url));
const copy = mkdtempSync(join(tmpdir(), 'dsys-core-'));
const folders = [
  'src',
  'language-server',
  'scripts',
  'library',
  'proofs',
  'docs/checks',
  'docs/studies',
  'examples',
  'templates',
  'walkthrough',
];
const files = ['package.json', 'package-lock.json', 'tsconfig.json', 'tsconfig.source.json', 'LICENSE'];

const system = (replicas: number) => `import Paxos from "dsys/consensus/paxos"
system Small {
  node replica[${replicas}]
  node client
  timing partially_synchronous(delay: 10ms, gst: 0s)
  faults Usual { crash 1 of replica }
  run Paxos on replica
  scenario Quiet(duration: 1s, seeds: 2) {
    at 10ms call Propose(value: "a") from client to replica[0]
  }
}
`;

function node(...args: string[]) {
  const env = { ...process.env, XDG_CACHE_HOME: join(copy, 'cache') };
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: copy, encoding: 'utf8', env });
  return { status, output: stdout + stderr };
}

const dsysIn = (folder: string, args: string) => node(join(folder, 'dist/cli/dsys.cjs'), ...args.split(' '));

beforeAll(() => {
  for (const path of [...folders, ...files]) cpSync(join(root, path), join(copy, path), { recursive: true });
  symlinkSync(join(root, 'node_modules'), join(copy, 'node_modules'), 'junction');
  rmSync(join(copy, 'src/tools'), { recursive: true });
  for (const list of [...toolLists, 'scripts/build.mjs']) {
    const text = readFileSync(join(copy, list), 'utf8');
    writeFileSync(join(copy, list), text.replace(/^import .*\/tools\/.*\n/gm, '').replace(/(const tools\b.*= )\[[^\]]*\]/, '$1[]'));
  }
  writeFileSync(join(copy, 'three.dsys'), system(3));
  writeFileSync(join(copy, 'two.dsys'), system(2));
  expect(node('scripts/build.mjs')).toEqual({ status: 0, output: '' });
});
afterAll(() => rmSync(copy, { recursive: true }));

test.each(['tsconfig.source.json', 'src/apps/panel/tsconfig.json'])('%s compiles', (project) => {
  expect(node('node_modules/typescript/bin/tsc', '-p', project)).toEqual({ status: 0, output: '' });
});

test.each([
  ['check three.dsys', 0],
  ['check two.dsys', 1],
  ['run three.dsys', 0],
  ['analyze three.dsys', 0],
  ['diff three.dsys two.dsys --fail-if-worse', 1],
])('`dsys %s` answers as it does with the tools', (args, status) => {
  const withoutTimes = ({ status, output }: ReturnType<typeof node>) => ({ status, output: output.replace(/[\d.]+ ?m?s\)?$/gm, '') });
  const alone = dsysIn(copy, args);
  expect(alone.status, alone.output).toBe(status);
  expect(withoutTimes(alone)).toEqual(withoutTimes(dsysIn(root, args)));
});

test('the help lists no command of a tool', () => {
  const ofTools = /^ +(audit|explore|prove|judge|trace) /gm;
  expect(dsysIn(root, '--help').output.match(ofTools)).toHaveLength(5);
  expect(dsysIn(copy, '--help').output).not.toMatch(ofTools);
});
