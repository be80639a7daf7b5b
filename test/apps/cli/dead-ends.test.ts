/* No command's only output is advice to run another one. */
import { rmSync } from 'node:fs';
import * as fc from 'fast-check';
import { afterAll, expect, test } from 'vitest';
import { seedFrom } from '../../support/tries.ts';
import { textOf } from '../../systems/print.ts';
import { systems } from '../../systems/systems.ts';
import { folderWith, Package } from './dsys.ts';

const shop = (size: number, more = '') => `system S { node n[${size}]  faults F { crash 1 of n }  service Shop { needs n }  ${more} }`;

const generated = Object.fromEntries(
  (await fc.sample(systems, { seed: seedFrom(1), numRuns: 3 })).map((design, at) => [`generated${at}.dsys`, textOf(design)]),
);

const dsys = new Package();
const cwd = folderWith({
  'syntax.dsys': 'system S { nodes n[3] }',
  'expansion.dsys': 'system S { node n[3]  link n[0] -- n[7] }',
  'harm.dsys': shop(1),
  'scenario.dsys': shop(1, 'scenario Calm (duration: 5s) { expect downtime(Shop) <= 1s }'),
  'fine.dsys': shop(2),
  'bare.dsys': 'system S { node n[3] }',
  'busy.dsys': `protocol Busy {
      quorum All = atleast(n, members)
      requires liveness available(All) because "all are needed"
      timer tick every 1us
      on timeout tick { }
    }
    system S { node n[2]  faults F { crash 1 of n }  run Busy on n  service Shop { needs Busy or atleast(1, n) } accept stops of Busy because "Optional." }`,
  ...generated,
  'empty.jsonl': '',
});
afterAll(() => {
  dsys.remove();
  rmSync(cwd, { recursive: true });
});

async function run(command: string, file: string): Promise<string> {
  const { stdout, stderr } = await dsys.runNext(command.replace('FILE', file).split(' '), cwd);
  return stdout + stderr;
}

const judging = ['run FILE', 'run --findings FILE', 'test FILE', 'analyze FILE', 'analyze FILE --format svg', 'check --fix --dry-run FILE'];
const reading = [...judging, 'run --worst-cases FILE', 'explore FILE', 'design FILE', 'export dot FILE', 'trace FILE empty.jsonl'];

test.each(reading)('`%s` shows the error that keeps it from working', async (command) => {
  for (const file of ['syntax.dsys', 'expansion.dsys']) {
    const [{ message }] = JSON.parse(await run('check --format json FILE', file)).findings;
    expect((await run(command, file)).replace(/\s+/g, ' ').toLowerCase()).toContain(message.replace(/\.$/, '').toLowerCase());
  }
});

test.each(judging)('`%s` names the harmed service', async (command) => {
  for (const file of ['harm.dsys', 'scenario.dsys']) expect(await run(command, file)).toMatch(/Shop`? stops|DS3901|for `Shop`/);
});

test.each(reading)('`%s` says more than which command to run', async (command) => {
  const isLongSearch = /--fix|design/.test(command);
  for (const file of ['harm.dsys', 'fine.dsys', 'bare.dsys', ...(isLongSearch ? [] : Object.keys(generated))]) {
    const lines = (await run(command, file)).trim().split('\n');
    expect(
      lines.filter((line) => line !== '' && !/`dsys \w+|: dsys \w+|use --/.test(line)),
      file,
    ).not.toEqual([]);
  }
});

test('a replay says that its limit has stopped it', { timeout: 120_000 }, async () => {
  const { code, stdout } = await dsys.runNext(['run', 'busy.dsys', '--worst-cases', '--runs', '1'], cwd);
  expect(stdout).toContain('a replay stops after 5,000,000 events');
  expect(code).toBe(3);
});

test('a replay says that it was interrupted', { timeout: 120_000 }, async () => {
  const { code, stdout } = await dsys.run(['run', 'busy.dsys'], { cwd, stopBehind: 'has no scenarios' });
  expect(stdout).toContain('1 without a result, because dsys was interrupted');
  expect(code).toBe(3);
});
