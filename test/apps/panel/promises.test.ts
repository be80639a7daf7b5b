/* The table of promises in the panel, with the real server. */
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { shopWith } from '../../support/tabled-systems.ts';
import { hasBrowser, narrow, openPanel, type Panel, wide } from './browser-panel.ts';

describe.runIf(hasBrowser)('the table of promises', () => {
  let panel: Panel;
  beforeAll(async () => {
    panel = await openPanel(wide);
  });
  afterAll(() => panel.close());

  const cell = (label: string) => panel.page.locator(`.promises .cell[aria-label^="${label}"]`);
  const headline = () => panel.page.locator('h1').innerText();
  async function photograph(name: string) {
    await panel.settle();
    if (process.env.DSYS_PICTURES) await panel.page.screenshot({ path: join(process.env.DSYS_PICTURES, `${name}.png`) });
  }

  test('an open promise leads, and its cell has the reason', async () => {
    const { overview } = await panel.showSystem('open', shopWith('node cache[2]  service Search { needs atleast(1, cache) }'));
    expect(overview.headline.verdict).toBe('not-checked');
    expect(await panel.page.locator('.promises li').count()).toBe(overview.promises!.reasons.length);
    await cell('Under Zone, “Search runs”').click();
    expect(await panel.page.locator('.frame-words').innerText()).toContain('zone outage does to cache');
    await photograph('open-cell');
  });

  test('a click or a key shows the worst case of a cell, which can be simulated', async () => {
    const { page } = panel;
    await panel.showSystem('broken', shopWith('node mail[2] in a  service Mail { needs atleast(1, mail) }'));
    const first = await headline();
    await cell('Under Machine, “Shop runs”').click();
    expect(await headline()).toContain('Under Machine, “Shop runs” holds');
    await page.keyboard.press('ArrowRight');
    await page.keyboard.press('Enter');
    expect(await headline()).toContain('Under Zone, “Shop runs” holds');
    await photograph('holding-cell');
    await page.locator('.frame-bar').getByText('Simulate').click();
    expect(JSON.stringify(await page.evaluate('posted.at(-1)'))).toMatch(/"zones":\["[abc]"\]/);

    await cell('Under Zone, “Shop runs”').click();
    expect(await headline()).toBe(first);
    await cell('Under Zone, “Mail runs”').click();
    expect(await headline()).toContain('Mail stops if zone a fails');
    await page.setViewportSize(narrow);
    await photograph('broken-cell');
  });

  test('generated runs fill in their cells', async () => {
    const { overview } = await panel.showSystem('by-runs', shopWith('faults Lossy { loss 1% }'));
    const cells = overview.promises!.table.rows.flatMap((row) => row.cells);
    expect(cells).toContainEqual({ mark: 'holds', isByRuns: true });
  });

  test('a scenario without a promise only ran', async () => {
    await panel.showSystem(
      'idle',
      shopWith('workload users { call Shop with (rate: 1/s) }  scenario Plain (duration: 5s, seeds: 1) { at 1s crash(web[0]) }'),
    );
    await panel.showScenario('ran');
    expect(await panel.page.locator('.badge').innerText()).toBe('Ran');
  });
});
