import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { readCampaignFile } from '../../../src/stored/campaign/campaign-store.ts';
import { type Outcome, Package, type RunSettings } from './dsys.ts';

/* A campaign survives whatever ends its process, and a second process that wants its file. */

let dsys: Package;
let folder = '';
beforeAll(() => {
  dsys = new Package();
});
afterAll(() => dsys.remove());
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'dsys-kills-'));
  // Slow enough to be killed in the middle.
  writeFileSync(
    join(folder, 'pings.dsys'),
    `protocol Pings {
  event Heard
  timer again
  message Ping(n: Int)
  on start { set again after 1ms }
  on timeout again { broadcast Ping(n: random(0..9))  set again after 1ms }
  on m: Ping { if m.n == 0 { emit Heard } }
}
system Ring {
  node a[3]
  run Pings on a
  scenario Long (duration: 12s, seeds: 200) { expect count(Heard) >= 1  expect p90(time_to(Heard)) <= 1s }
}
`,
  );
  return () => rmSync(folder, { recursive: true, force: true });
});

const run = (name: string, settings: RunSettings = {}): Promise<Outcome> =>
  dsys.run(['run', 'pings.dsys', 'Long', '--campaign', name, '--format', 'json'], { cwd: folder, ...settings });

/** Seeds in a campaign file; none before it is there. */
function seedsIn(name: string): number {
  return existsSync(join(folder, name)) ? readCampaignFile(join(folder, name)).record.seeds : 0;
}

/** Calls `act` once more has been saved. */
async function onceSaved(name: string, act: () => unknown): Promise<void> {
  const before = seedsIn(name);
  while (seedsIn(name) === before) await new Promise((resolve) => setTimeout(resolve, 50));
  await act();
}

it('is killed twice and gives the report and the file of one run', async () => {
  const whole = await run('whole.campaign');
  expect(whole.code).toBe(0);
  for (const _ of ['first', 'second']) {
    await run('killed.campaign', { started: (kill) => onceSaved('killed.campaign', () => kill('SIGKILL')) });
    expect(seedsIn('killed.campaign')).toBeLessThan(200);
  }
  expect(await run('killed.campaign')).toEqual(whole);
  expect(readFileSync(join(folder, 'killed.campaign'))).toEqual(readFileSync(join(folder, 'whole.campaign')));
});

it('refuses a second process, which loses nothing of the first', async () => {
  const second: Outcome[] = [];
  const started = (): Promise<void> =>
    onceSaved('one.campaign', async () => {
      second.push(await run('one.campaign'));
    });
  const first = await run('one.campaign', { started });
  expect(first.code).toBe(0);
  expect(second).toMatchObject([{ code: 2, stdout: '' }]);
  expect(second[0]?.stderr).toMatch(
    /^dsys: `one\.campaign` is in use by another dsys \(process \d+ on .*\); wait for it, or name another file\n$/,
  );
  expect(readCampaignFile(join(folder, 'one.campaign')).record.seeds).toBe(200);
});
