/* The picture of parts, in a browser. */
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { hasBrowser, narrow, openPanel, type Panel } from '../browser-panel.ts';

// The panel remembers the clicks in a system by its name.
const chain = (name: string, sites: number, more = '') => `
  import CometBFT from "dsys/products"
  part Site(home: Zone, spare: Zone) {
    node validator in home
    node sentry[2] in [home, spare]
  }
  system ${name} {
    zone a, b, c
    part site[${sites}] = Site(home: [a, b, c], spare: [b, c, a])
    run CometBFT as chain on site.validator
    faults Sentry { crash 1 of site.sentry }
    ${more}
  }`;

const pods = `
  import LeafSpinePod from "dsys/parts/leaf_spine"
  system Fabric {
    node core[2] (forwards: true)
    part pod[2] = LeafSpinePod(racks: [2, 8], servers: 10)
    link pod.spine -- core
  }`;

describe.skipIf(!hasBrowser)('the picture of parts', () => {
  let panel: Panel;
  beforeAll(async () => {
    panel = await openPanel(narrow);
  }, 120_000);
  afterAll(() => panel.close());

  async function show(name: string, text: string): Promise<void> {
    await panel.showSystem(name, text);
    await panel.page.getByRole('button', { name: 'Parts', exact: true }).click();
    await panel.expectTidyAtBothWidths();
    if (process.env.DSYS_PICTURES) await panel.page.screenshot({ path: `${process.env.DSYS_PICTURES}/${name}.png` });
  }
  const titlesOf = (copy: string) => panel.page.locator(`.copies [data-target="domain ${copy}"]`);
  const count = (selector: string): Promise<number> => panel.page.locator(`.copies ${selector}`).count();
  const listStacked = async (): Promise<number[]> =>
    (await panel.page.locator('.copies .stack text').allTextContents()).map((text: string) => Number.parseInt(text, 10));

  test('a copy is a box in each of its zones, and its title fails it', async () => {
    await show('three-copies', chain('Three', 3));
    expect([await titlesOf('site[0]').count(), await count('.frame.is-copy'), await count('.stack')]).toEqual([2, 6, 0]);
    await titlesOf('site[0]').first().click();
    await panel.expectTidy();
    expect([await count('.frame.is-copy.crash'), await count('.stage-node.crash')]).toEqual([2, 3]);
  });

  test('a large array is a stack, from which a click draws each copy', async () => {
    await show('thirty-copies', chain('Thirty', 30));
    // It opens on the outage of a zone, which touches two thirds of the copies.
    expect(await listStacked()).toEqual([10, 10]);
    await panel.page.getByRole('button', { name: 'Clear the failures' }).click();
    expect(await listStacked()).toEqual([20, 20, 20]);
    await panel.page.locator('.copies .stack').first().click();
    expect([await count('.stack'), await count('.frame.is-copy')]).toEqual([0, 60]);
  });

  test('the copy that a finding names stays out of its stack', async () => {
    await show('touched-copy', chain('Touched', 30, 'service Wallet { needs site[7].sentry }'));
    expect(await titlesOf('site[7]').count()).toBe(2);
    expect(await listStacked()).toEqual([20, 19, 19]);
  });

  test('inner copies are boxes in the outer ones', async () => {
    await show('nested-copies', pods);
    expect([await titlesOf('pod[0].rack[1]').count(), await listStacked()]).toEqual([1, [8]]);
  });
});
