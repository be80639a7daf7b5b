/* The commands that take a variant, or other values for the constants that decide which copies exist. */
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { folderWith, Package } from './dsys.ts';

const text = `import Etcd from "dsys/products"
part Cell(size: Int) {
  node store[size]
  run Etcd as db on store
}
system Production {
  const sizes = [3, 3]
  part cell[sizes.size] = Cell(sizes)
  faults One { crash any cell.store }
  scenario Try under One (duration: 2s, seeds: 1) { at 1s crash(cell[0].store[0]) }
}
system Staging = Production with (sizes: [2])
`;

let dsys: Package;
let folder: string;
beforeAll(() => {
  dsys = new Package();
  folder = folderWith({ 'cells.dsys': text });
});
afterAll(() => {
  dsys.remove();
  rmSync(folder, { recursive: true });
});

const run = (command: string) => dsys.runNext(command.split(' '), folder);
const read = async (command: string) => JSON.parse((await run(`${command} --format json`)).stdout);

test('findings name their systems and copies, also under --set', async () => {
  const listErrors = async (options: string) =>
    (await read(`check cells.dsys${options}`)).findings.flatMap(({ severity, systems, copies }: Record<string, unknown>) =>
      severity === 'error' ? { systems, copies } : [],
    );
  expect(await listErrors('')).toEqual([{ systems: ['Staging'], copies: ['cell[0]'] }]);
  expect(await listErrors(' --set sizes=[3,2,3] --set cell[2].size=2')).toEqual([
    { systems: ['Production', 'Staging'], copies: ['cell[1]', 'cell[2]'] },
  ]);
  expect(await listErrors(' --set cell.size=3')).toEqual([]);
});

test('diff compares two systems of one file', async () => {
  const isWorse = async (old: string, now: string) => (await read(`diff cells.dsys --old ${old} --new ${now}`)).isWorse;
  expect([await isWorse('Production', 'Staging'), await isWorse('Staging', 'Staging')]).toEqual([true, false]);
  expect((await run('diff cells.dsys --old Production --new Stagign')).code).toBe(2);
});

test('a campaign with further copies opens again', async () => {
  await run('run cells.dsys Try --system Production --set sizes=[3,3,3] --search 0 --campaign saved');
  const { scenarios } = await read('merge saved');
  expect(scenarios.map(({ passed }: { passed: boolean }) => passed)).toEqual([true]);
});

test("--save refuses a scenario that doesn't fit a variant", async () => {
  const lacking = text.replace('[3, 3]', '[3, 2]').replace('sizes: [2]', 'sizes: [3]');
  const own = folderWith({ 'cells.dsys': lacking });
  const { code } = await dsys.runNext(['run', 'cells.dsys', '--findings', '--save'], own);
  expect([code, readFileSync(join(own, 'cells.dsys'), 'utf8')]).toEqual([2, lacking]);
  rmSync(own, { recursive: true });
});

test('the summary of a run names a copy that fills its zone, and the nodes of copies that disagree', async () => {
  const own = folderWith({
    'split.dsys': `protocol Pick {
  var choice = 0
  operation Choose(value: Int)
  on op: Choose { choice = op.value  reply }
  invariant Same { forall a, b in members: a.choice == 0 or b.choice == 0 or a.choice == b.choice }
}
part Site(home: Zone) { node host[2] in home }
system S {
  zone east, west
  part site[2] = Site([east, west])
  node user
  run Pick on site.host
  scenario Down (duration: 2s, seeds: 1) { at 1s crash(site[0]) }
  scenario Split (duration: 3s, seeds: 1) {
    at 1s call Choose(value: 1) from user to site[0].host[1]
    at 2s call Choose(value: 2) from user to site[1].host[0]
  }
}`,
  });
  const tell = async (scenario: string): Promise<string> => (await dsys.runNext(['run', 'split.dsys', scenario], own)).stdout;
  const [down, split] = [await tell('Down'), await tell('Split')];
  expect([down.includes('`site[0]`'), down.includes('`east`')]).toEqual([true, false]);
  expect(split).toMatch(/`site\[0\]\.host\[1\]`.*`site\[1\]\.host\[0\]`|`site\[1\]\.host\[0\]`.*`site\[0\]\.host\[1\]`/);
  rmSync(own, { recursive: true });
});
