// What the pictures of runs and their lanes say, against the words, the trace and Little's law.

import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { viewOf } from '../../../support/run-view.ts';
import { hasBrowser, narrow, openPanel, type Panel, tool, uri } from '../browser-panel.ts';
import { bridge, chord, fork, partition, slowdown } from './figure-systems.ts';

const sum = (counts: readonly number[]) => counts.reduce((total, count) => total + count, 0);

test("the recorded workers obey Little's law, and never exceed their pool", () => {
  const [pool] = viewOf('slow.dsys', 1, slowdown).scene!.pools!;
  const { needs, rate } = pool!.callers.find(({ name }) => name === 'Checkout')!;
  expect(sum(needs[0]!.open.slice(0, 24)) / 24).toBeCloseTo(rate * 0.1, 0);
  for (const node of [0, 1]) {
    const taken = needs[0]!.open.map((_, bin) => sum(pool!.callers.map(({ held }) => held[node]![bin]!)));
    expect(Math.max(...taken)).toBeCloseTo(8, 1);
    expect(taken.at(-1)).toBeLessThan(4);
  }
});

describe.runIf(hasBrowser)('the first picture of', () => {
  let panel: Panel;
  beforeAll(async () => {
    panel = await openPanel(narrow);
  });
  afterAll(() => panel.close());

  const read = (selector: string): Promise<string[]> => panel.page.locator(`.stage ${selector}`).allTextContents();
  const slider = () => panel.page.locator('.stage').getByRole('slider', { name: 'Time' });

  async function play(name: string, text: string) {
    await panel.client.change(uri, text);
    const run = (await panel.showScenario(name))!;
    await panel.expectTidyAtBothWidths();
    return run;
  }

  test('a partition has the votes and the failed calls of each side', async () => {
    await play('sides', partition);
    expect(await read('.heading')).toEqual(['3 of 5, needs 3', '2 of 5, needs 3']);
    const [, counts] = /(\d+ of \d+) Submit calls fail/.exec(await panel.page.locator('h1').innerText())!;
    expect((await read('.tile.leader')).join()).toMatch(/server\[[012]\]leads/);
    await slider().press('End');
    expect(await read('.caller.bad .line')).toEqual(['app', `${counts} calls fail`]);
    expect(await read('.heading')).toEqual(['5 of 5 are up, needs 3']);
  });

  test('a predicted partition has its sides', async () => {
    await panel.showSystem(
      'halves',
      partition.replace('[5] in [east, ', '[4] in [').replace('run Raft', 'faults F { partition }  run Raft'),
    );
    expect(await read('.heading')).toEqual(['2 of 4, needs 3', '2 of 4, needs 3']);
    await panel.expectTidy();
  });

  test('a slowdown shows who holds the workers, while the calls fail', async () => {
    await play('workers', slowdown);
    expect(await read('.worker.warn')).toHaveLength(16);
    expect((await read('.pool-card')).join('\n')).toMatch(/^Checkout.*\nBrowse✗ all calls fail.*doesn't need Payments\nPayments100ms → 3s/);
    expect(await read('.track-name')).toEqual(['workers', 'Browse', 'Checkout']);
    expect(await read('.time-mark.fault text')).toEqual(['Payments is 30 times slower']);
    await (await tool('accessibility')).expectAccessible(panel.page.mainFrame(), 'light');
  });

  test('a bridge has its roles beside its guardians, and counts the expected event, also after a fix', async () => {
    const minted = (await play('roles', bridge)).verdicts[0]!.measured![0]!.value;
    expect(await read('.column-head .is-strong')).toEqual(['others', 'acme', 'target', 'source']);
    expect(await read('.heading')).toEqual(['guardian: 2 of 4 are up, needs 3']);
    expect(await read('.track text')).toEqual(['expected: 12', `stays at ${minted}`]);
    const now = (await play('roles', bridge.replace('k: 3', 'k: 2'))).verdicts[0]!.measured![0]!.value;
    expect(await read('.of-count text')).toEqual(['expected: 12', `previous run: ${minted}`, `now: ${now}`]);
  });

  test('a fork has what is behind its hashes, and only Byzantine nodes in both quorums', async () => {
    const { digest } = await play('decisions', fork);
    expect(await read('.branch')).toEqual(['A', 'B'].map((camp) => expect.stringMatching(`^decided ${camp}15.*requests: `)));
    expect(await read('.between .stage-node title')).toEqual(['bank[0]: Byzantine', 'bank[1]: Byzantine']);
    // Without the recording, the run is the same, and nobody is said to back both.
    expect((await panel.showScenario('plain', { keepsEvents: false }))!.digest).toBe(digest);
    expect((await read('.between')).join()).not.toContain('both');
  });

  test('a ring of successors has an arrow to the crashed node, until it is repaired', async () => {
    await play('arrows', chord);
    const count = () => Promise.all(['plain', 'warn', 'good'].map(async (ink) => (await read(`.pointer.${ink}`)).length));
    expect(await count()).toEqual([6, 1, 0]);
    await slider().press('End');
    expect(await count()).toEqual([6, 0, 1]);
  });
});
