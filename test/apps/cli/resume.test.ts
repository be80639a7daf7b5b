import { existsSync, mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { removeSaved } from '../../../src/tools/explorer/checkpoint/checkpoint-file.ts';
import { Package } from './dsys.ts';

/* An exploration goes on after a kill, with the result of one that nobody disturbed. */

const folder = mkdtempSync(join(tmpdir(), 'dsys-resume-'));
let dsys: Package;
const dice = (sides: number) => `protocol Dice {
  timer roll
  var seen = 1
  on start { set roll after 1ms }
  on timeout roll { seen = seen * 8 + random(1..${sides})  if seen < 64 { set roll after 1ms } }
  invariant Small { forall m in members: m.seen < 512 }
}
system Table {
  node player[3]
  timing synchronous(delay: 1ms)
  run Dice on player
  explore Rolls (duration: 3ms, step: 3ms) { }
}
`;

beforeAll(() => {
  dsys = new Package();
  writeFileSync(join(folder, 'dice.dsys'), dice(7));
});
afterAll(() => {
  dsys.remove();
  rmSync(folder, { recursive: true, force: true });
});

it('continues where it was killed, with another number of workers, and refuses what is of another text', async () => {
  const explore = (...options: string[]) => ['explore', 'dice.dsys', ...options];
  const whole = await dsys.run(explore('--jobs', '1'), { cwd: folder });
  const saved = join(folder, 'saved/Table.Rolls');
  const bytes = () => (existsSync(saved) ? readdirSync(saved).reduce((sum, name) => sum + statSync(join(saved, name)).size, 0) : 0);
  const killed = await dsys.run(explore('--jobs', '1', '--resume', 'saved'), {
    cwd: folder,
    started: async (kill) => {
      while (bytes() < 10_000) await new Promise((resolve) => setTimeout(resolve, 5));
      kill('SIGKILL');
    },
  });
  expect(killed.stdout).toBe('');
  writeFileSync(join(folder, 'dice.dsys'), dice(6));
  const other = await dsys.run(explore('--resume', 'saved'), { cwd: folder });
  expect(other).toMatchObject({ code: 2, stdout: '' });
  expect(other.stderr).toContain('the protocol `Dice` has changed since it was saved');
  writeFileSync(join(folder, 'dice.dsys'), `${dice(7)}// A comment changes nothing.\n`);
  const resumed = await dsys.run(explore('--jobs', '2', '--resume', 'saved'), { cwd: folder });
  const timeless = (text: string) => text.replace(/[\d.]+ (milli)?seconds/, 'some time');
  expect({ ...resumed, stdout: timeless(resumed.stdout) }).toEqual({ ...whole, stdout: timeless(whole.stdout) });
  expect(resumed.stdout).toMatch(/No run breaks Small\. Bounds: .* \([\d,]+ states/);
  expect(existsSync(saved)).toBe(false);
});

it('removes nothing but its own files', () => {
  const shared = mkdtempSync(join(folder, 'shared-'));
  for (const name of ['0.search', 'notes.txt']) writeFileSync(join(shared, name), '');
  removeSaved(shared);
  expect(readdirSync(shared)).toEqual(['notes.txt']);
});
